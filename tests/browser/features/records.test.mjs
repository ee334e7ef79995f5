// In every picture, a record says where it came from and why it is there, and its copies light up.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { SIX_TOPICS, button, openCanvas, typeDesign } from "../support/canvas.mjs";
import { isStill } from "../support/stage.mjs";
import { readOn } from "../support/steps.mjs";

const lab = await useLab();
const open = (route) => lab.open(route, { inside: false, reducedMotion: true });
const card = (page, hasText) => page.getByRole("dialog").filter({ hasText });

test("a close-up's small records are reached through their log, by keyboard", async () => {
  const page = await open("#/04a/log");
  for (const [step, log, writer, copies] of [
    ["04a/log", /^metadata records on controller 2/, "the controller that was active", 6],
    ["04a/log", /^records on broker 2/, "checkout", 3],
    ["07/agree", /^records of orders-0/, "checkout", 1],
    ["follower-reads/zones", /^records on broker 3/, "checkout", 5],
    ["tiered-storage/copy", /^segment 0, remote store/, "checkout", 3],
    ["why-fast/batch", /^records from batches/, "batches", 1],
  ]) {
    await page.goto(`${lab.address}#/${step}`);
    await page.locator(`.beat.open #beat-${step.split("/")[1]}`).waitFor();
    await readOn(page);
    await isStill(page);
    await page.getByRole("button", { name: log }).press("Enter");
    await card(page, `Written by ${writer}`).getByText("Why is this still here?").waitFor();
    await page.locator(".record-ring").nth(copies - 1).waitFor();
    await page.getByLabel("Record at offset", { exact: true }).fill("9999");
    await card(page, "no record here yet").waitFor();
    await page.locator(".record-ring").first().waitFor({ state: "detached" });
    await page.keyboard.press("Escape");
  }
  await closeClean(page);
});

test("a record of the front page or of an incident has a card", async () => {
  const page = await open("#/");
  const select = async () => {
    await page.locator('.cluster-button[data-entity^="partition"]').first().press("Enter");
    await card(page, /Record at offset/).waitFor();
  };
  await select();
  await card(page, /Written by checkout\. Also on broker 2 and broker 3\./).waitFor();
  await page.goto(`${lab.address}#/incidents`);
  await page.locator('main a[href*="incidents/"]').first().click();
  await page.locator(".player").waitFor();
  await select();
  await closeClean(page);
});

test("on a phone, a record's sheet leaves its copies in view", async () => {
  const page = await lab.open("#/sandbox", { width: 390, reducedMotion: true });
  const settledAt = (time) => page.locator('.live[aria-busy="false"] .live-time', { hasText: time }).waitFor();
  await settledAt("10.0 s");
  await page.getByRole("button", { name: "+10 s" }).tap();
  await settledAt("20.0 s");
  await page.locator('.cluster-button[data-entity^="partition"]').first().tap();
  await page.waitForFunction(() => {
    const { top } = document.querySelector(".live-popup").getBoundingClientRect();
    const rings = [...document.querySelectorAll(".record-ring")].map((ring) => ring.getBoundingClientRect());
    return top > 0 && rings.length === 3 && rings.every((ring) => ring.top > 0 && ring.bottom < top);
  });
  await closeClean(page);
});

test("on the canvas, a record is followed from box to box", async () => {
  const page = await openCanvas(lab, "#/09/payments");
  await typeDesign(page, SIX_TOPICS);
  await page.locator('[data-key="in-topic-0"] .cell-value').first().waitFor();
  await button(page, "Follow a record").click();
  await page.locator("#box-topic-0").click();
  await card(page, /It came from .*until retention/).waitFor();
  await page.locator(".record-ring").first().waitFor();
  assert.equal(await page.locator(".design-inspector").count(), 0);
  await button(page, "Stop following").click();
  await page.locator(".record-ring").first().waitFor({ state: "detached" });
  await closeClean(page);
});

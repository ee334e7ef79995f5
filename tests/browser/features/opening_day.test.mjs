// The closing shop, and opening day: by hand on a phone, and from a wrong part to a shared replay.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();
const open = (route, width = 1440) => lab.open(route, { inside: false, reducedMotion: true, width });
const press = (page, name) => page.getByRole("button", { name }).first().click();
const caption = (page, hasText) => page.locator(".shop .cluster-caption", { hasText }).waitFor();

const verdict = (page, hasText) => page.locator(".day-chapter .verdict", { hasText }).waitFor();
const onward = (page, name) => page.locator(".day-chapter").getByRole("button", { name });

/** Leaves every decision to the code until the day is over. */
async function watchTheRest(page) {
  const moves = onward(page, /^(Open the doors|Play on|Leave it to Kafka|Next chapter|Close the shop)$/);
  for (let label = ""; label !== "Close the shop";) {
    label = await moves.innerText();
    await onward(page, label).click();
    await onward(page, label).waitFor({ state: "detached" });
  }
}

async function retryWith(page, code) {
  await press(page, "Fix the table");
  await page.locator(".day-editor textarea").fill(code);
  await press(page, "Retry this chapter");
}

test("a phone opens on the shop, and one press shows its trouble", async () => {
  const page = await open("#/02/card", 390);
  await caption(page, "builds a table");
  await layoutSettled(page);
  assert.ok((await page.locator(".shop-head").boundingBox()).y >= 0);
  await press(page, "Keep selling");
  await caption(page, "The disk is full");
  await closeClean(page);
});

test("a wrong part is blamed and repaired, and the day's link leaves a reader's parts alone", async () => {
  const page = await open("#/opening-day");
  for (const name of ["Open the doors", "Write your own", "Retry this chapter"]) await press(page, name);
  await verdict(page, "add up to 80, but the table says 30");
  await axeFindsNothing(page);
  await retryWith(page, "fn apply_record(balance, amount) { loop {} }");
  await verdict(page, "A call of apply_record failed");
  await retryWith(page, readFileSync(join(ROOT, "core/crates/parts/reference/apply_record.rhai"), "utf8"));
  await page.locator(".day-chapter", { hasText: /Your table decides.*It returned 60/ }).waitFor();
  await watchTheRest(page);
  await page.getByRole("img", { name: /Your Kafka survived.*1 by your code, 0 by hand, 9 by Kafka/ }).waitFor();
  const [picture] = await Promise.all([page.waitForEvent("download"), press(page, "Save the picture")]);
  assert.equal(readFileSync(await picture.path()).toString("latin1", 1, 4), "PNG");
  await press(page, "Share a replay");
  const link = await page.getByRole("dialog").getByRole("textbox").first().inputValue();
  await closeClean(page);

  const reader = await open(new URL(link).hash);
  for (const name of ["Open the doors", "Edit this part", "Retry this chapter", "Play on", "Next chapter"]) {
    await press(reader, name);
  }
  await reader.getByRole("link", { name: "Open your own shop" }).click();
  await reader.getByText("0 of 10 parts are yours").waitFor();
  await closeClean(reader);
});

// The HTML that Share wrote in earlier releases still shows what it showed.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, partsLoaded, useLab } from "../harness.mjs";
import { labFrame, lastMessage, messages, openEmbed } from "../support/embed.mjs";
import { sample } from "../support/saved.mjs";

const lab = await useLab();
const hosted = (name) => sample(`embeds/${name}`).replaceAll("https://LAB/", lab.address);
const embeds = JSON.parse(hosted("openers.json"));

/** An opener has a picture, and comes before every step. */
async function assertAtOpener(page, frame, scene) {
  await lastMessage(page, "ready", { scene, opener: true });
  await partsLoaded(frame);
  await frame.locator(".toy svg text").first().waitFor({ state: "attached" });
  assert.equal(await frame.locator(".beat.open").count(), 0, scene);
}

async function assertDay(page, frame) {
  await lastMessage(page, "ready", { scene: "opening-day" });
  await frame.locator(".day svg text").first().waitFor({ state: "attached" });
}

async function paste(page, html) {
  await page.evaluate((html) => {
    window.heard = window.heard.filter(({ type }) => type !== "ready");
    document.body.replaceChildren(document.createRange().createContextualFragment(html));
  }, html);
  return labFrame(page);
}

test("each opener, and opening day", async (t) => {
  const { page, frame } = await openEmbed(t, lab, embeds.day.iframe);
  await assertDay(page, frame);
  // These addresses only differ in their fragments, so the frame doesn't load again.
  for (const [scene, { iframe }] of everyNth(6, Object.entries(embeds.openers))) {
    const address = iframe.match(/src="(.*?)"/)[1].replaceAll("&amp;", "&");
    await page.locator("iframe").evaluate((element, address) => { element.src = address; }, address);
    await assertAtOpener(page, frame, scene);
  }
  for (const [scene, { element }] of everyNth(17, Object.entries(embeds.openers))) {
    await assertAtOpener(page, await paste(page, element), scene);
  }
  await assertDay(page, await paste(page, embeds.day.element));
  assert.deepEqual(await messages(page, "error"), []);
  await closeClean(page);
});

test("a step's figure", async (t) => {
  const { page, frame } = await openEmbed(t, lab, hosted("step-figure.html.txt"));
  await lastMessage(page, "ready", { link: "#/04/pull" });
  await frame.locator("svg text", { hasText: /broker 3/i }).first().waitFor({ state: "attached" });
  assert.deepEqual(await messages(page, "error"), []);
  await closeClean(page);
});

test("a script's figure, with its marks and its failover", async (t) => {
  const { page, frame } = await openEmbed(t, lab, hosted("script-figure.html.txt"));
  assert.deepEqual((await lastMessage(page, "ready")).marks, ["write", "fail"]);
  // Without motion, a figure shows its last picture.
  await frame.locator(".stage-words", { hasText: /Broker 2, leader/ }).waitFor({ state: "attached" });
  await closeClean(page);
});

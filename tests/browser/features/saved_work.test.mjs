// Work survives reloads, navigation, other tabs and bad storage, and Back closes replays.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";

import { appRuns, closeClean, useLab } from "../harness.mjs";
import { actInChallenge } from "../support/actions.mjs";
import { button } from "../support/canvas.mjs";
import { openEmbed } from "../support/embed.mjs";
import { openFork } from "../support/stage.mjs";
import { animationFrames, until } from "../support/waiting.mjs";

const lab = await useLab();

const open = (route) => lab.open(route, { reducedMotion: true, clock: "real" });
const press = (scope, name) => button(scope, name).click();
const stored = (page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state, location]));
const viewIsLeft = (page) => page.waitForFunction(() => history.scrollRestoration === "auto");

async function glossaryAndBack(page) {
  await page.goto(`${lab.address}#/glossary`);
  await page.getByRole("heading", { name: "Glossary" }).waitFor();
  await page.goBack();
}

/** The sandbox's time, counters and picture, once its clock has arrived. */
async function cluster(page) {
  // A tab in the background gets few frames.
  await page.bringToFront?.();
  await animationFrames(page);
  await page.locator('.live[aria-busy="false"]').waitFor();
  await animationFrames(page);
  return page.locator(".live-time, .live-counters, .cluster-description").allTextContents();
}

async function crash(page, broker) {
  await cluster(page);
  await page.locator(`.cluster-button[data-entity="broker ${broker}"]`).first().dispatchEvent("click");
  await press(page.locator(".live-popup[open]"), "Crash");
  await page.locator(".live .transport-play").press("ArrowRight");
  return cluster(page);
}

/** After a change of address, the previous cluster is shown until the router has run. */
const clusterBecomes = (page, expected) =>
  until(async () => isDeepStrictEqual(await cluster(page), expected), `the sandbox shows ${expected}`);

async function reloaded(page) {
  await page.reload();
  return cluster(page);
}

test("a link's changes are kept apart from one's own cluster, and a long restore can be stopped", async () => {
  const page = await open("#/sandbox");
  const shared = await cluster(page);
  await press(page, "Share");
  const link = await page.locator("dialog[open] textarea").first().inputValue();
  await page.keyboard.press("Escape");
  const mine = await crash(page, 1);
  await page.goto(link);
  await clusterBecomes(page, shared);
  const changed = await crash(page, 2);
  assert.deepEqual(await reloaded(page), changed);
  await page.goBack();
  await clusterBecomes(page, mine);
  await page.goto(link);
  await clusterBecomes(page, shared);
  await press(page, "Restore my changes");
  assert.deepEqual(await cluster(page), changed);
  await button(page, "+10 s").evaluate((skip) => Array.from({ length: 1_000 }, () => skip.click()));
  await page.reload();
  await press(page.locator(".live-progress"), "Stop");
  await page.locator(".live-progress").waitFor({ state: "detached" });
  await closeClean(page);
});

test("unreadable work is ignored, and the oldest work is evicted", async () => {
  const page = await open("#/glossary");
  await page.evaluate(() => {
    for (let age = 0; age < 99; age += 1) localStorage.setItem(`kafka-lab.work.link.${age}`, `work 1 ${99 - age} `);
  });
  for (const text of ["work 1 5 00000000\n9 0 0\n", "work 2 {}"]) {
    await page.goto(`${lab.address}#/glossary`);
    await page.getByRole("heading", { name: "Glossary" }).waitFor();
    await page.evaluate((text) => localStorage.setItem("kafka-lab.work.sandbox", text), text);
    await page.goto(`${lab.address}#/sandbox`);
    await page.getByText("Your saved cluster is damaged or needs a newer version").waitFor();
  }
  await page.goto(`${lab.address}#/02/challenge-repair`);
  await actInChallenge(page, "actor/c1", "Poll");
  const text = await stored(page);
  assert.deepEqual(["work 2 {}", "link.61", "link.62"].map((part) => text.includes(part)), [true, true, false]);
  await closeClean(page);
});

test("however the sandbox's replay is closed, it leaves no history entry to step through", async () => {
  const page = await open("#/contents");
  await page.goto(`${lab.address}#/sandbox`);
  const mine = await crash(page, 1);
  const back = page.locator(".live-back");
  const closers = [() => page.goBack(), () => back.click(), () => page.reload(), () => glossaryAndBack(page)];
  for (const close of closers) {
    await cluster(page);
    await press(page, close === closers[0] ? "Compare" : "Look inside");
    await back.waitFor();
    await close();
    await viewIsLeft(page);
    assert.deepEqual(await cluster(page), mine);
    await page.goBack();
    assert.match(page.url(), /contents$/);
    await page.locator(".live").waitFor({ state: "detached" });
    await page.goForward();
  }
  await page.goForward();
  await page.waitForURL(/glossary$/);
  await closeClean(page);
});

test("Back closes a lesson's Compare and keeps the fork", async () => {
  const page = await openFork(lab);
  await press(page, "Compare the two runs");
  await page.locator(".compare-both").waitFor();
  await page.goBack();
  await page.locator(".compare-both").waitFor({ state: "detached" });
  await button(page, "Compare the two runs").waitFor();
  await closeClean(page);
});

const EMBEDS = {
  elements: '<kafka-lab scene="sandbox"></kafka-lab>',
  iframes: `<iframe width="900" height="700" src="${lab.address}#/embed/v1/sandbox"></iframe>`,
};
for (const [name, html] of Object.entries(EMBEDS)) {
  test(`identical ${name} keep their own work, and add nothing to the host's history`, async (t) => {
    const { page } = await openEmbed(t, lab, html.repeat(2));
    const frame = async (index) => {
      const element = await page.locator("iframe").nth(index).elementHandle();
      await element.scrollIntoViewIfNeeded();
      await appRuns(await element.contentFrame());
      return element.contentFrame();
    };
    const entries = await page.evaluate(() => history.length);
    const clusters = [await crash(await frame(0), 1), await crash(await frame(1), 2)];
    await press(await frame(1), "Look inside");
    await (await frame(1)).locator(".live-back").waitFor();
    assert.equal(await page.evaluate(() => history.length), entries);
    await page.reload();
    assert.deepEqual([await cluster(await frame(0)), await cluster(await frame(1))], clusters);
    await closeClean(page);
  });
}

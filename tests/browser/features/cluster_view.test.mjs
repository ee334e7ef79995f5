// A playing cluster spreads its updates over several animation frames. None may be lost, or outlast a pause.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { animationFrames } from "../support/waiting.mjs";

const lab = await useLab();

const PARTS = [".cluster .scrolled", ".cluster .fixed", ".cluster-description", ".live-counters", ".live-time"];

/** Plays some frames, 40 ms apart on any machine, and pauses. Returns the parts that changed before the pause. */
const play = (page, count) => page.evaluate(async ([frames, parts]) => {
  const markup = (part) => document.querySelector(part).innerHTML;
  const toggle = [...document.querySelectorAll("button")].find((button) => button.textContent === "Play");
  const before = parts.map(markup);
  let now = performance.now();
  performance.now = () => now;
  Date.now = () => now;
  toggle.click();
  for (let frame = 0; frame < frames; frame += 1) {
    await new Promise(requestAnimationFrame);
    now += 40;
  }
  const changed = parts.filter((part, index) => markup(part) !== before[index]);
  toggle.click();
  return changed;
}, [count, PARTS]);

async function picture(page) {
  await page.locator('.live[aria-busy="false"] .cv-chip').first().waitFor();
  await animationFrames(page, 3);
  return Promise.all(PARTS.map((part) => page.locator(part).innerHTML()));
}

test("every part changes during playback, and a pause on any frame shows the same as seeking there", async () => {
  const page = await lab.open("#/sandbox", { reducedMotion: true, clock: "real" });
  await picture(page);
  for (let pause = 0; pause < 4; pause += 1) {
    // The cluster sees one frame fewer, which is odd, so the pauses fall on different turns.
    assert.deepEqual(await play(page, 34), PARTS);
    const paused = await picture(page);
    await page.keyboard.press("ArrowLeft");
    assert.notDeepEqual(await picture(page), paused);
    await page.keyboard.press("End");
    assert.deepEqual(await picture(page), paused);
  }
  await closeClean(page);
});

test("a record never fades in from the colour of the one that had its place", async () => {
  const page = await lab.open("#/sandbox", { clock: "real" });
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  const before = await picture(page);
  const faded = await page.evaluateHandle(() => {
    const classes = [];
    document.addEventListener("transitionrun", ({ target }) => {
      if (target.matches(".cluster [class*=key-]")) classes.push(target.getAttribute("class"));
    });
    return classes;
  });
  await play(page, 100);
  assert.notEqual((await picture(page))[0], before[0]);
  assert.deepEqual(await faded.jsonValue(), []);
  await closeClean(page);
});

test("a notice that appears above the cluster doesn't restyle its picture", async () => {
  const page = await lab.open("#/sandbox", { reducedMotion: true, clock: "real" });
  await picture(page);
  const browser = page.context().browser();
  await browser.startTracing(page, { categories: ["devtools.timeline"] });
  await page.locator(".live").evaluate((live) => {
    live.before(document.createElement("div"));
    live.getBoundingClientRect();
  });
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const restyled = traceEvents.filter(({ name }) => name === "UpdateLayoutTree").map(({ args }) => args.elementCount);
  assert.ok(restyled.length > 0, "the trace has no style update");
  assert.ok(Math.max(...restyled) < await page.locator(".cluster svg *").count(), `restyled ${restyled} elements`);
  await closeClean(page);
});

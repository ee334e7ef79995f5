// The page keeps drawing while the worker searches or reads a large log, and it responds to a press at once.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SCENES, closeClean, useLab } from "../harness.mjs";
import { LONG_SEARCH, headline, search } from "../support/checker.mjs";
import { bigFolder, chooseFolder, openSegments } from "../support/segments.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep, readOn, stepRoutes } from "../support/steps.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { share } from "./trace.mjs";

const lab = await useLab({ isBenchmark: true });

/** The milliseconds between the frames drawn during `work`, in ascending order. */
async function frameGaps(page, work) {
  const gaps = await page.evaluateHandle(() => {
    const gaps = [];
    let last = performance.now();
    requestAnimationFrame(function tick(now) {
      gaps.push(now - last);
      last = now;
      requestAnimationFrame(tick);
    });
    return gaps;
  });
  await work();
  return (await gaps.jsonValue()).sort((a, b) => a - b);
}

test("during a search", async (t) => {
  const page = await lab.open(LONG_SEARCH, { clock: "real" });
  await search(page);
  await page.locator(".checker-form .checker-progress").getByText(/[1-9][\d,]* states checked/).waitFor();
  const gaps = await frameGaps(page, async () => {
    await animationFrames(page, 60);
    await page.getByRole("button", { name: "Cancel" }).click();
    assert.match(await headline(page), /^You cancelled/);
  });
  t.diagnostic(`longest gap ${Math.round(gaps.at(-1))} ms`);
  assert.ok(gaps.at(-1) < 500);
});

test("while 200 MB are read", async (t) => {
  const { path } = bigFolder();
  const page = await openSegments(lab, "#/segments", { clock: "real" });
  const start = performance.now();
  const gaps = await frameGaps(page, () => chooseFolder(page, path, "big-0"));
  const seconds = (performance.now() - start) / 1000;
  const [p98, longest] = [share(gaps, 0.98), gaps.at(-1)].map(Math.round);
  t.diagnostic(`200 MB in ${seconds.toFixed(1)} s; gaps between frames: p98 ${p98} ms, longest ${longest} ms`);
  assert.ok(longest < 2_000);
  assert.ok(p98 < 250);
});

const PRACTICE = /\/(build|challenge-.*|deployment|search|pipeline|production|myths|card)$/;

/** The milliseconds from a press until the next frame is painted. The fast clock only scales `performance.now`. */
const pressLatency = (control) => control.evaluate(async (element) => {
  const start = Date.now();
  // Requested first, or it would also wait for the work that the press puts off until after that frame.
  const painted = new Promise((resolve) => void requestAnimationFrame(() => setTimeout(resolve)));
  element.click();
  await painted;
  return Date.now() - start;
});

test("after a press in each opener, and an experiment in each step", async (t) => {
  const presses = [];
  for (const scene of SCENES.filter((scene) => scene !== "09")) {
    const page = await lab.open(`#/${scene}`, { inside: false, reducedMotion: true });
    presses.push([await pressLatency(page.locator(".hook button").first()), scene]);
    for (const route of (await stepRoutes(page)).filter((route) => !PRACTICE.test(route))) {
      await goToStep(page, route);
      await readOn(page);
      await isStill(page);
      await animationFrames(page, 5);
      const handle = page.locator(".handle[data-placed]:not(.is-cue)").first();
      if (await handle.count()) presses.push([await pressLatency(handle), route]);
    }
    await closeClean(page);
  }
  const times = presses.sort(([a], [b]) => a - b).map(([ms]) => ms);
  t.diagnostic(`${times.length} presses: median ${share(times, 0.5)} ms, p95 ${share(times, 0.95)} ms`);
  t.diagnostic(`${times.filter((ms) => ms > 100).length} presses over 100 ms, the slowest ${presses.at(-1)}`);
  assert.deepEqual(presses.filter(([ms]) => ms > 100), []);
  assert.ok(share(times, 0.95) <= 50);
});

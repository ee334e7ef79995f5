// The page keeps drawing while the worker searches or reads a large log, and it responds to a press at once.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SCENES, useLab } from "../harness.mjs";
import { LONG_SEARCH, headline, search } from "../support/checker.mjs";
import { bigFolder, chooseFolder, openSegments } from "../support/segments.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { timePresses } from "./presses.mjs";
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

test("after a press in each opener, and an experiment in each step", async (t) => {
  const presses = await timePresses(lab.open, SCENES.filter((scene) => scene !== "09"));
  const times = presses.map(([ms]) => ms);
  t.diagnostic(`${times.length} presses: median ${share(times, 0.5)} ms, p95 ${share(times, 0.95)} ms`);
  t.diagnostic(`${times.filter((ms) => ms > 100).length} presses over 100 ms, the slowest ${presses.at(-1)}`);
  assert.deepEqual(presses.filter(([ms]) => ms > 100), []);
  assert.ok(share(times, 0.95) <= 50);
});

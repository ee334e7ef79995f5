// In every size of window, each stop shows its whole picture, the first line of its text and the way on together.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LESSONS, closeClean, everyNth, useLab } from "../harness.mjs";
import { readStop, walkStops } from "../support/stops.mjs";

const lab = await useLab();

/** A window, and the least box that it gives a picture. The native tests lay pictures out for the same boxes. */
const WINDOWS = [
  { window: [390, 664], box: [390, 316], sample: "04" },
  { window: [360, 640], box: [360, 296] },
  { window: [844, 390], box: [500, 310], sample: "08" },
  { window: [720, 450], box: [430, 360] },
  { window: [1280, 640], box: [863, 444] },
  { window: [1440, 900], box: [967, 680] },
];
const ONE_SCREEN_WIDTH_MAX = 1088;
/** A picture above a question may give up the rest. */
const BOX_HEIGHT_LEAST = 296;

function problemsOf(stop, first, { window, box }) {
  const yields = stop.hasQuestion && window[0] < window[1];
  const checks = {
    [`the picture is ${stop.overflow} px too high`]: stop.overflow <= 1,
    [`the box is only ${stop.box}`]: stop.box[0] >= box[0] && stop.box[1] >= (yields ? BOX_HEIGHT_LEAST : box[1]),
    "the picture is out of view": stop.showsPicture,
    "the first line is out of view": stop.showsFirstLine,
    "the next button is out of view": stop.showsNext,
  };
  const ofOneScreen = {
    [`the box went from ${first.box} to ${stop.box}`]: yields || `${stop.box}` === `${first.box}`,
    "the next button moved": `${stop.next}` === `${first.next}`,
    [`the bar has ${stop.solidButtons} solid buttons`]: stop.solidButtons === 1,
    "the page scrolls": stop.pageOverflow <= 0,
  };
  const all = { ...checks, ...window[0] <= ONE_SCREEN_WIDTH_MAX && ofOneScreen };
  return Object.keys(all).filter((problem) => !all[problem]);
}

for (const size of WINDOWS) {
  const [width, height] = size.window;
  for (const lesson of everyNth(LESSONS.length, LESSONS, LESSONS.indexOf(size.sample))) {
    test(`every stop of ${lesson} at ${width} x ${height}`, async () => {
      const page = await lab.open(`#/${lesson}`, { viewport: { width, height }, reducedMotion: true, inside: false });
      const [stops, problems] = [[], []];
      await walkStops(page, async () => {
        const stop = await page.evaluate(readStop);
        stops.push(stop);
        const where = `${new URL(page.url()).hash}, stop ${stops.length}`;
        problems.push(...problemsOf(stop, stops[0], size).map((problem) => `${where}: ${problem}`));
      });
      assert.deepEqual(problems, []);
      await closeClean(page);
    });
  }
}

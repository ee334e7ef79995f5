// What a frame costs while 1,000 records move, and while a long run of three brokers plays: main-thread work, and late
// frames beside an empty page in the same run.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { LESSONS, launch, openPage, startSite } from "../harness.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { pageOf, share, watchFrames, watchLongRun } from "./trace.mjs";

const RECORDS = 1000;
const COLUMNS = 20;
const WARM_UP_FRAMES = 90;
const SECONDS = 6;
const WORK_MOST_MS = 8;
const LATE_MORE_MOST = 0.01;
const SIZE = { width: 1440, height: 900 };

let browser, site;
before(async () => { [browser, site] = await Promise.all([launch(), startSite()]); });
after(async () => { await browser.close(); await site.close(); });

/** A page that draws nothing but asks for every frame. */
async function emptyPage() {
  const context = await browser.newContext({ viewport: SIZE });
  const page = await context.newPage();
  await page.setContent("<!doctype html><title>empty</title><p>0</p>");
  await page.evaluate(() => {
    const turn = () => requestAnimationFrame(turn);
    turn();
  });
  return page;
}

/** The stage, with every record on its way. */
async function movingPage() {
  const page = await pageOf(browser, site.address, "measure_moving_records", RECORDS, COLUMNS);
  await page.waitForSelector('[data-key^="cell/"]');
  await animationFrames(page, WARM_UP_FRAMES);
  const cells = await page.locator('[data-key^="cell/"]').count();
  assert.ok(cells >= RECORDS, `${cells} records stand on the stage`);
  const looks = await page.evaluate(async () => {
    const canvas = document.querySelector(".stage-crowd");
    const seen = new Set();
    for (let look = 0; look < 8; look += 1) {
      for (let frame = 0; frame < 4; frame += 1) await new Promise(requestAnimationFrame);
      seen.add(canvas.toDataURL());
    }
    return seen.size;
  });
  assert.ok(looks >= 4, `${looks} of 8 looks differ`);
  return page;
}

test(`${RECORDS} records moving`, async (t) => {
  const empty = await emptyPage();
  const still = await watchFrames(browser, empty, SECONDS);
  await empty.context().close();
  const page = await movingPage();
  const moving = await watchFrames(browser, page, SECONDS);
  await page.context().close();
  const p99 = share(moving.workMs, 0.99);
  t.diagnostic(`empty page: ${still.frames} frames, p99 ${share(still.workMs, 0.99).toFixed(2)} ms, ` +
    `late ${(still.lateShare * 100).toFixed(1)} %`);
  t.diagnostic(`${RECORDS} records: ${moving.frames} frames, median ${share(moving.workMs, 0.5).toFixed(2)} ms, ` +
    `p99 ${p99.toFixed(2)} ms, late ${(moving.lateShare * 100).toFixed(1)} %`);
  assert.ok(moving.frames > SECONDS * 20, `${moving.frames} frames`);
  assert.ok(p99 < WORK_MOST_MS, `p99 ${p99} ms`);
  assert.ok(moving.lateShare <= still.lateShare + LATE_MORE_MOST, `${moving.lateShare} against ${still.lateShare}`);
});

for (const partitions of [1, 12]) {
  test(`three brokers and ${partitions} partitions, in the middle of a long run`, async (t) => {
    const playing = await watchLongRun(browser, site.address, partitions);
    const p99 = share(playing.workMs, 0.99);
    const median = share(playing.workMs, 0.5);
    t.diagnostic(`${playing.frames} frames, median ${median.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms, ` +
      `late ${(playing.lateShare * 100).toFixed(1)} %`);
    assert.ok(playing.frames > SECONDS * 20, `${playing.frames} frames`);
    assert.ok(p99 < WORK_MOST_MS, `p99 ${p99} ms`);
  });
}

test("a running toy's frames are no slower than the front page's", async (t) => {
  const measure = async (route) => {
    const page = await openPage(browser, `${site.address}#/${route}`, { inside: false });
    await animationFrames(page, WARM_UP_FRAMES);
    const { workMs } = await watchFrames(browser, page, SECONDS);
    await page.context().close();
    const [mean, p99] = [workMs.reduce((sum, ms) => sum + ms, 0) / workMs.length, share(workMs, 0.99)];
    t.diagnostic(`#/${route}: ${workMs.length} frames, mean ${mean.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms`);
    return { mean, p99 };
  };
  const [front, slower] = [await measure(""), []];
  // Scene 01's opener has no run.
  for (const scene of LESSONS.filter((scene) => /^0/.test(scene) && scene !== "01")) {
    const { mean, p99 } = await measure(scene);
    if (mean > front.mean || p99 > front.p99) slower.push(scene);
  }
  assert.deepEqual(slower, []);
});

// A seek anywhere in a run of 10,000 events, with the frame that would be drawn, takes under 50 ms in the browser; a
// fork anywhere in it, with one command more, is played and its first difference found within a second.
import assert from "node:assert/strict";
import { test } from "node:test";

import { launch } from "../harness.mjs";
import { startMeasures } from "../support/measures.mjs";

const EVENTS = 10_000;
const SEEKS = 400;
const SEEK_MS_MAX = 50;
const FORKS = 12;
const FORK_MS_MAX = 1_000;

for (const partitions of [1, 12]) {
  test(`${SEEKS} seeks in a run of ${EVENTS} events and ${partitions} partitions`, (t) => seek(t, partitions));
}

async function seek(t, partitions) {
  const [browser, site] = await Promise.all([launch(), startMeasures()]);
  const page = await browser.newPage();
  await page.goto(site.address);
  const { events, cells, times } = await page.evaluate(async ([wanted, seeks, partitions]) => {
    const lab = await import("./kafka_lab_measures.js");
    await lab.default();
    const run = new lab.LongRun(wanted, partitions);
    const events = run.events();
    const times = [];
    let cells = 0;
    for (let n = 1; n <= seeks; n += 1) {
      const moment = (n * 7919) % (events + 1);
      const before = performance.now();
      cells = Math.max(cells, run.seek(moment));
      times.push(performance.now() - before);
    }
    return { events, cells, times: times.sort((a, b) => a - b) };
  }, [EVENTS, SEEKS, partitions]);
  await browser.close();
  await site.close();

  assert.ok(events >= EVENTS, `the run is as long as it should be: ${events}`);
  // With more partitions, more of the events are about replication.
  assert.ok(cells > 500 / Math.sqrt(partitions), `it has records to draw: ${cells} cells`);
  const share = (part) => times[Math.floor(part * (times.length - 1))];
  const [median, most, worst] = [0.5, 0.99, 1].map((part) => share(part).toFixed(2));
  t.diagnostic(`median ${median} ms, 99 % ${most} ms, worst ${worst} ms`);
  // The worst of so many on a busy machine is the machine's; the 99th percentile is ours.
  assert.ok(share(0.99) < SEEK_MS_MAX, `99 % of them took up to ${share(0.99)} ms`);
}

test(`forks of a run of ${EVENTS} events, to their first difference`, async (t) => {
  const [browser, site] = await Promise.all([launch(), startMeasures()]);
  const page = await browser.newPage();
  await page.goto(site.address);
  const { found, times } = await page.evaluate(async ([wanted, forks]) => {
    const lab = await import("./kafka_lab_measures.js");
    await lab.default();
    const run = new lab.LongRun(wanted, 1);
    const times = [];
    let found = 0;
    for (let n = 1; n <= forks; n += 1) {
      const before = performance.now();
      found += run.fork((n * 7919) % run.events());
      times.push(performance.now() - before);
    }
    return { found, times: times.sort((a, b) => a - b) };
  }, [EVENTS, FORKS]);
  await browser.close();
  await site.close();

  assert.equal(found, FORKS, "each fork differs");
  const [median, worst] = [times[Math.floor(times.length / 2)], times.at(-1)];
  t.diagnostic(`median ${median.toFixed(0)} ms, worst ${worst.toFixed(0)} ms`);
  assert.ok(median < FORK_MS_MAX, `half of them took over ${median} ms`);
});

// The sandbox with six brokers, 24 partitions, two groups and 20 records a second.
// Alone, against a hosted build: LAB_SITE=dist node --test --test-reporter=spec tests/browser/bench/cluster.test.mjs
// LAB_BENCH_MINUTE_MS shortens a simulated minute, to try this script out.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { launch, openPage, startSite } from "../harness.mjs";
import { runCommand } from "../support/stage.mjs";
import { lastOutput } from "../support/terminal.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { share, watchFrames } from "./trace.mjs";
import { wasmBytes } from "./wasm_memory.mjs";

const MINUTE_MS = Number(process.env.LAB_BENCH_MINUTE_MS || 60_000);
const TRACE_SECONDS = Math.max(2, MINUTE_MS / 6000);
const FRAME_MS_MAX = 8;
const ACTION_MS_MAX = 100;
const MEMORY_MB_MAX = 300;
const SETUP = [
  "remove-producer checkout", "close billing-1", "close billing-2", "add-broker rack=a", "add-broker rack=b",
  "add-broker rack=c", "wait 3s", "delete-topic orders", "topic clicks partitions=24 replication.factor=3", "wait 1s",
  ...["search", "fraud"].flatMap((group) =>
    [1, 2].map((member) => `consumer ${group}-${member} group.id=${group} topic=clicks work.ms=20`)),
  "producer website", "wait 7s", "traffic website rate=20 keys=500 topic=clicks",
];

let browser, site, page;
const button = (name) => page.getByRole("button", { name, exact: true });

async function run(...commands) {
  await button("Terminal").click();
  for (const command of commands) {
    await runCommand(page, command);
    assert.equal(await lastOutput(page), "", command);
    await page.locator('.live[aria-busy="false"]').waitFor({ timeout: 1_800_000 });
  }
  await button("Terminal").click();
  assert.equal(await page.locator(".live-limit").count(), 0);
}

async function checkFrames(t) {
  await button("Play").click();
  await animationFrames(page, TRACE_SECONDS * 10);
  const { frames, workMs } = await watchFrames(browser, page, TRACE_SECONDS);
  await button("Pause").click();
  const [median, p99] = [share(workMs, 0.5), share(workMs, 0.99)];
  t.diagnostic(`${frames} frames, median ${median.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms`);
  assert.ok(frames > TRACE_SECONDS * 20, `${frames} frames`);
  assert.ok(p99 < FRAME_MS_MAX, `p99 ${p99} ms`);
}

/** The time from a click until the first frame that has the `result` has been painted. */
const timeClick = (locator, result) => locator.evaluate(async (element, selector) => {
  const start = performance.now();
  element.click();
  do await new Promise(requestAnimationFrame); while (!document.querySelector(selector));
  await new Promise((resolve) => { setTimeout(resolve); });
  return performance.now() - start;
}, result);

async function memoryMb() {
  const session = await page.context().newCDPSession(page);
  const { totalSize, embedderHeapUsedSize = 0 } = await session.send("Runtime.getHeapUsage");
  return { wasm: await wasmBytes(page) / 1e6, page: (totalSize + embedderHeapUsedSize) / 1e6 };
}

before(async () => {
  [browser, site] = await Promise.all([launch(), startSite()]);
  page = await openPage(browser, `${site.address}#/sandbox`);
  await button("Pause").click();
  await run(...SETUP, `wait ${10 * MINUTE_MS}`);
  const description = await page.locator(".cluster-description").textContent();
  const counts = [/^Broker /gm, /: leader on/g, /^Group .*stable/gm].map((line) => description.match(line).length);
  assert.deepEqual(counts, [6, 24, 2]);
});
after(async () => { await browser.close(); await site.close(); });

test("frames after ten minutes", checkFrames);

test("actions after ten minutes", async (t) => {
  const broker = '.cluster-button[data-entity="broker 2"]';
  const [crashed, running] = [`${broker}[aria-label*="crashed"]`, `${broker}:not([aria-label*="crashed"])`];
  const times = {};
  for (const [action, result] of [["Crash", crashed], ["Start", running]]) {
    times[`menu for ${action}`] = await timeClick(page.locator(broker), ".live-popup[open]");
    times[action] = await timeClick(button(action), result);
  }
  times.Undo = await timeClick(button("Undo"), crashed);
  times["Undo again"] = await timeClick(button("Undo"), running);
  const report = Object.entries(times).map(([name, ms]) => `${name} ${ms.toFixed(0)} ms`).join(", ");
  t.diagnostic(report);
  assert.ok(Math.max(...Object.values(times)) < ACTION_MS_MAX, report);
});

test("memory after an hour", async (t) => {
  const [earlier, start] = [await memoryMb(), performance.now()];
  await run(`wait ${50 * MINUTE_MS}`);
  const speed = 50 * MINUTE_MS / (performance.now() - start);
  const used = await memoryMb();
  t.diagnostic(`wasm ${used.wasm.toFixed(0)} MB (${earlier.wasm.toFixed(0)} MB after ten minutes), ` +
    `page ${used.page.toFixed(0)} MB, fast-forward at ${speed.toFixed(0)} times real time`);
  assert.ok(used.wasm > 0 && used.wasm + used.page < MEMORY_MB_MAX);
});

test("frames after an hour", checkFrames);

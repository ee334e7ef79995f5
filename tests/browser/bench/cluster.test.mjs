// The sandbox with six brokers, 24 partitions, two groups and 20 records a second.
// Alone, against a hosted build: LAB_SITE=dist node --test --test-reporter=spec tests/browser/bench/cluster.test.mjs
// LAB_BENCH_MINUTE_MS shortens a simulated minute, to try this script out.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { launch, startSite } from "../harness.mjs";
import { openSandbox, runCommands, timeActions, watchSandbox } from "./sandbox.mjs";
import { share } from "./trace.mjs";
import { wasmBytes } from "./wasm_memory.mjs";

const MINUTE_MS = Number(process.env.LAB_BENCH_MINUTE_MS || 60_000);
const TRACE_SECONDS = Math.max(2, MINUTE_MS / 6000);
const FRAME_MS_MAX = 8;
const ACTION_MS_MAX = 100;
const MEMORY_MB_MAX = 300;

let browser, site, page;

async function checkFrames(t) {
  const { frames, workMs } = await watchSandbox(browser, page, TRACE_SECONDS);
  const [median, p99] = [share(workMs, 0.5), share(workMs, 0.99)];
  t.diagnostic(`${frames} frames, median ${median.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms`);
  assert.ok(frames > TRACE_SECONDS * 20, `${frames} frames`);
  assert.ok(p99 < FRAME_MS_MAX, `p99 ${p99} ms`);
}

async function memoryMb() {
  const session = await page.context().newCDPSession(page);
  const { totalSize, embedderHeapUsedSize = 0 } = await session.send("Runtime.getHeapUsage");
  return { wasm: await wasmBytes(page) / 1e6, page: (totalSize + embedderHeapUsedSize) / 1e6 };
}

before(async () => {
  [browser, site] = await Promise.all([launch(), startSite()]);
  page = await openSandbox(browser, site.address, 10 * MINUTE_MS);
});
after(async () => { await browser.close(); await site.close(); });

test("frames after ten minutes", checkFrames);

test("actions after ten minutes", async (t) => {
  const times = await timeActions(page);
  const report = Object.entries(times).map(([name, ms]) => `${name} ${ms.toFixed(0)} ms`).join(", ");
  t.diagnostic(report);
  assert.ok(Math.max(...Object.values(times)) < ACTION_MS_MAX, report);
});

test("memory after an hour", async (t) => {
  const [earlier, start] = [await memoryMb(), performance.now()];
  await runCommands(page, `wait ${50 * MINUTE_MS}`);
  const speed = 50 * MINUTE_MS / (performance.now() - start);
  const used = await memoryMb();
  t.diagnostic(`wasm ${used.wasm.toFixed(0)} MB (${earlier.wasm.toFixed(0)} MB after ten minutes), ` +
    `page ${used.page.toFixed(0)} MB, fast-forward at ${speed.toFixed(0)} times real time`);
  assert.ok(used.wasm > 0 && used.wasm + used.page < MEMORY_MB_MAX);
});

test("frames after an hour", checkFrames);

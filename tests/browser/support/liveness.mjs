// Playwright reports the same timeout whether the app hangs or the browser stops rendering.
import { setTimeout as sleep } from "node:timers/promises";

const PROBE_TIMEOUT_MS = 10_000;
const SAMPLING_INTERVAL_US = 500_000;
const TIMED_OUT = Symbol("timed out");

const profilers = new WeakMap();
const within = (ms, promise) => Promise.race([promise.catch(() => undefined), sleep(ms, TIMED_OUT, { ref: false })]);

/** A blocked page accepts no debugger, and one that is attached early slows wasm down. A slow profiler doesn't. */
export async function sampleStacks(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("Profiler.enable");
  await session.send("Profiler.setSamplingInterval", { interval: SAMPLING_INTERVAL_US });
  await session.send("Profiler.start");
  profilers.set(page, session);
}

/** Ends the running script, and returns its last sampled stack, innermost call first. */
async function lastStack(session) {
  await session.send("Runtime.terminateExecution");
  const { nodes, samples } = (await session.send("Profiler.stop")).profile;
  const stackOf = (node) => (node ? [node, ...stackOf(nodes.find(({ children }) => children?.includes(node.id)))] : []);
  // The very last sample may be from after the script ended.
  return stackOf(nodes.find(({ id }) => id === samples.at(-2)))
    .map(({ callFrame: { functionName, url, lineNumber } }) => `    at ${functionName} ${url}:${lineNumber + 1}`);
}

/** Says why a page has stalled, for a failure's message. Returns undefined if it responds, or is closed. */
export async function diagnoseStall(page, timeoutMs = PROBE_TIMEOUT_MS) {
  const timesOut = async (probe) => await within(timeoutMs, page.evaluate(probe)) === TIMED_OUT;
  const isBlocked = await timesOut(() => true);
  if (!isBlocked && !await timesOut(() => new Promise(requestAnimationFrame))) return undefined;
  const cause = isBlocked ? "the page's main thread is blocked" : "scripts run, but the browser draws no frames";
  const stack = profilers.has(page) && await within(PROBE_TIMEOUT_MS, lastStack(profilers.get(page)));
  const heading = `${page.url()} in Chromium ${page.context().browser().version()}: ${cause}`;
  return [heading, ...Array.isArray(stack) ? stack : ["    (no stack: LAB_STACKS=1 samples one)"]].join("\n");
}

// Playwright reports the same timeout whether the app hangs or the browser stops rendering.
import { setTimeout as sleep } from "node:timers/promises";

const PROBE_TIMEOUT_MS = 10_000;

/** Says why a page has stalled, for a failure's message. Returns undefined if it responds, or is closed. */
export async function diagnoseStall(page) {
  const timesOut = (probe) => Promise.race([
    page.evaluate(probe).then(() => false, () => false),
    sleep(PROBE_TIMEOUT_MS, true, { ref: false }),
  ]);
  if (await timesOut(() => true)) return "the page's main thread is blocked";
  if (await timesOut(() => new Promise(requestAnimationFrame))) return "scripts run, but the browser draws no frames";
  return undefined;
}

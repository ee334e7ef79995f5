// Loads a page as a phone would: the processor four times slower, Fast 4G, and nothing in the cache.
import { openPage } from "../harness.mjs";

const SLOWER = 4;
// DevTools' preset of that name: 9 Mbit/s down and 1.5 up, of which a tenth goes to protocols, and 60 ms there and
// back, which it counts 2.75 times, since it delays requests and not packets.
const FAST_4G = {
  offline: false,
  downloadThroughput: (9_000_000 / 8) * 0.9,
  uploadThroughput: (1_500_000 / 8) * 0.9,
  latency: 60 * 2.75,
};

/** Runs in the page. The app says that it runs while it is still drawing, so the mark waits for that frame. */
export function markResponse() {
  const watcher = new MutationObserver(() => {
    if (document.documentElement?.dataset.app !== "running") return;
    requestAnimationFrame(() => setTimeout(() => performance.mark("app-responds")));
    watcher.disconnect();
  });
  watcher.observe(document, { attributes: true, attributeFilter: ["data-app"], subtree: true });
}

/** Milliseconds from the first request: to the first picture, and until the running app has painted a frame. */
export async function load(browser, address, hasApp) {
  const page = await openPage(browser, "about:blank", { width: 390, waitForApp: false });
  await page.addInitScript(markResponse);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", FAST_4G);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: SLOWER });
  await page.goto(address, { waitUntil: "load" });
  const names = ["first-contentful-paint", ...(hasApp ? ["app-responds"] : [])];
  await page.waitForFunction((all) => all.every((name) => performance.getEntriesByName(name).length > 0), names,
    { timeout: 30_000 });
  const times = await page.evaluate((all) => all.map((name) => performance.getEntriesByName(name)[0].startTime), names);
  await page.context().close();
  return times;
}

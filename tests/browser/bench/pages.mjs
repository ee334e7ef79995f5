// Times every page of a hosted build at full speed: its load, and the first button of its content.
// usage: node tests/browser/bench/pages.mjs SITE [FILTER]
import { serve } from "../../../tools/server.mjs";
import { PAGES, launch, openPage } from "../harness.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { markResponse } from "./load.mjs";
import { pressLatency } from "./presses.mjs";

const MAIN_BUTTON = "#main :is(.hero-action, .toy-demo, button.primary):visible:enabled";
const ANY_BUTTON = "#main button:not(.skip):visible:enabled";

const [folder, filter = ""] = process.argv.slice(2);
const [browser, site] = await Promise.all([launch(), serve(folder)]);

for (const name of [...PAGES, "incidents/advertised-address"].filter((name) => name.includes(filter))) {
  const page = await openPage(browser, "about:blank", { waitForApp: false, inside: false });
  await page.addInitScript(markResponse);
  await page.goto(site.address + (name && `${name}/`));
  await page.waitForFunction(() => performance.getEntriesByName("app-responds").length > 0);
  await page.waitForLoadState("networkidle");
  await animationFrames(page, 10);
  const { respondsMs, kib } = await page.evaluate(() => ({
    respondsMs: performance.getEntriesByName("app-responds")[0].startTime,
    kib: performance.getEntriesByType("resource").reduce((sum, file) => sum + file.encodedBodySize, 0) / 1024,
  }));
  const button = page.locator(await page.locator(MAIN_BUTTON).count() ? MAIN_BUTTON : ANY_BUTTON).first();
  const press = await button.count() ? `“${await button.innerText()}” ${await pressLatency(button)} ms` : "no button";
  console.log(`/${name}: responds after ${respondsMs.toFixed(0)} ms, loads ${kib.toFixed(0)} KiB in all; ${press}`);
  await page.context().close();
}
await Promise.all([browser.close(), site.close()]);

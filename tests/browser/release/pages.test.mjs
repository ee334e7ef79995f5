// One visit to each page of the hosted site: it starts, and loads only its own hashed files.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { LESSONS, PAGES, SCENES, SITE, appRuns, closeClean, everyNth, startSite, useLab } from "../harness.mjs";
import { pagesOfEachKind } from "../support/hosted.mjs";
import { goToStep, stepRoutes } from "../support/steps.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();
const nested = await startSite({ base: "/some/sub/path/" });
after(() => nested.close());

/**
 * What a page may download before the reader does anything, with Brotli. It is twice what the largest page needs, so it
 * only catches accidents. The budget is a time, which bench/loading.test.mjs measures.
 */
const MAX_DOWNLOAD_KIB = 6 * 1024;
const MAX_REQUESTS = 35;

const downloadedBytes = (addresses, site) => [...new Set(addresses)]
  .map((address) => join(SITE, address.split("#")[0].slice(site.address.length)))
  .map((path) => (statSync(path).isDirectory() ? join(path, "index.html") : path))
  .reduce((sum, path) => sum + statSync(existsSync(`${path}.br`) ? `${path}.br` : path).size, 0);

/** Runs in the page. Notes which downloads have finished when the app starts to respond. */
function recordStartDownloads() {
  new MutationObserver(() => {
    window.startDownloads ??= [location.href, ...performance.getEntriesByType("resource").map(({ name }) => name)];
  }).observe(document, { attributeFilter: ["data-app"], subtree: true });
}

async function visit(t, site, folder) {
  const page = await lab.open("about:blank", { waitForApp: false });
  await page.addInitScript(recordStartDownloads);
  await page.goto(site.address + (folder && `${folder}/`));
  await appRuns(page);
  const isLesson = LESSONS.includes(folder);
  if (isLesson) await page.locator(".beats").first().waitFor({ state: "attached" });
  if (folder === "segments") await page.locator(".segments-tape svg").waitFor();
  await layoutSettled(page);
  const { requests } = page.diary;
  assert.ok(requests.some((address) => address.endsWith(".wasm")), requests.join("\n"));
  const extraFonts = requests.filter((address) => address.includes("-more-"));
  // Only the canvas and the audit need characters that the main font files lack (tools/fonts.py), such as "$".
  assert.ok(extraFonts.length <= (["09", "audit"].includes(folder) ? 1 : 0), `extra fonts: ${extraFonts}`);
  const size = Math.ceil(downloadedBytes(requests, site) / 1024);
  t.diagnostic(`/${folder}: ${size} KiB, ${requests.length} requests`);
  assert.ok(requests.length <= MAX_REQUESTS, requests.join("\n"));
  assert.ok(size <= MAX_DOWNLOAD_KIB, `${size} KiB:\n${requests.join("\n")}`);
  const heading = await page.locator("h1").first().innerText();

  if (isLesson) {
    const atStart = await page.evaluate(() => window.startDownloads);
    if (SCENES.includes(folder)) assert.ok(atStart.some((address) => address.includes("/pack_")), atStart.join("\n"));
    const routes = await stepRoutes(page, ".beats:not(.deeper)");
    await goToStep(page, routes[0]);
    await page.locator(".drawer").waitFor();
    await goToStep(page, routes.at(-1));
    await page.locator(".beat.open .card").waitFor();
  }
  if (pagesOfEachKind().includes(folder) || site === nested) {
    await page.goto("about:blank");
    await page.goto(`${site.address}#/${folder}`);
    await appRuns(page);
    assert.equal(await page.locator("h1").first().innerText(), heading, "the hash route leads to the same page");
  }
  for (const address of requests) {
    assert.ok(address.startsWith(site.address), address);
    assert.match(address, /(\/|-[0-9a-f]{16}(_bg)?\.\w+)$/);
  }
  await closeClean(page);
}

for (const folder of new Set([...everyNth(8, PAGES), ...pagesOfEachKind()])) {
  test(`/${folder} starts from its own hashed files`, (t) => visit(t, lab, folder));
}

// All pages build their addresses in the same way, so a few are enough here.
for (const folder of ["", "02", "segments"]) test(`/${folder} works under a sub-path`, (t) => visit(t, nested, folder));

test("a lesson loads neither the interpreter nor the teachers' tools", async () => {
  const markers = {
    "the interpreter": "Too many operations",
    "the lesson compiler": "runs too long for a lesson",
    "the lesson editor": "Mark step",
    "the Share dialog": "Copy HTML",
    Present: "Press Next again",
    xAPI: "adlnet.gov",
  };
  const page = await lab.open(lab.address, { inside: false });
  await page.goto(`${lab.address}04/`);
  await appRuns(page);
  await goToStep(page, (await stepRoutes(page))[0]);
  await layoutSettled(page);
  const files = readdirSync(SITE).filter((name) => name.endsWith(".wasm"));
  for (const [feature, marker] of Object.entries(markers)) {
    const own = files.filter((name) => readFileSync(join(SITE, name)).includes(marker));
    assert.notEqual(own.length, 0, `no file contains ${feature}`);
    assert.deepEqual(own.filter((name) => page.diary.requests.includes(lab.address + name)), [], feature);
  }
  await closeClean(page);
});

// A second engine: Firefox ESR, driven over WebDriver BiDi, which it speaks by itself.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { ROOT, TIMEOUT_MS, everyNth, startSite } from "../harness.mjs";
import { figureFollowsPage, serveManualPage } from "../support/figure_hosts.mjs";
import { figuresKeepTheirBoxes } from "../support/figure_layouts.mjs";
import { launchFirefox, skip } from "../support/firefox.mjs";
import { pagesOfEachKind } from "../support/hosted.mjs";
import { recordsCanBePressed } from "../support/picture.mjs";
import { continueToQuestion } from "../support/steps.mjs";

let browser, site;
before(async () => {
  if (skip) return;
  site = await startSite({ base: "/in/firefox/" });
  browser = await launchFirefox();
});
after(async () => { await browser?.close(); await site?.close(); });

async function newPage() {
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  return page;
}

for (const folder of everyNth(3, pagesOfEachKind())) {
  test(`/${folder} starts in Firefox without a complaint`, { skip }, async () => {
    const page = await newPage();
    const errors = [];
    page.on("console", (message) => { if (["error", "warn"].includes(message.type())) errors.push(message.text()); });
    page.on("pageerror", (problem) => errors.push(String(problem)));
    await page.goto(site.address + (folder && `${folder}/`), { waitUntil: "load" });
    await page.waitForFunction(() => document.documentElement.dataset.app === "running");
    assert.ok((await page.$eval("h1", (heading) => heading.textContent)).length > 3);
    assert.deepEqual(errors, []);
    await page.close();
  });
}

test("scene 02 plays in Firefox, from its toy into its first step", { skip }, async () => {
  const page = await newPage();
  const errors = [];
  page.on("pageerror", (problem) => errors.push(String(problem)));
  // Only what is in view runs: both worlds are.
  await page.setViewport({ width: 1440, height: 900 });
  await page.goto(`${site.address}02/`, { waitUntil: "load" });
  await page.waitForFunction(() => document.documentElement.dataset.app === "running");
  await page.locator(".toy-demo").click();
  await page.waitForSelector(".toy-goal.is-won");
  // Into the first step, and on through its sentences to its question.
  await page.locator(".beat-controls a").click();
  await page.waitForSelector(".beat.open");
  await page.waitForFunction(continueToQuestion);
  await page.waitForSelector(".ask-controls");
  await page.waitForSelector(".stage-late .acting");
  await page.click(".transport-inside");
  await page.waitForSelector(".stage-late .drawer");
  await page.locator(".ask-number .button:last-child").click();
  await page.waitForSelector(".ask-controls .button.primary:enabled");
  await page.locator(".ask-controls .button.primary").click();
  await page.waitForSelector(".verdict");
  // The queue is empty by now, but the next step has a log.
  await page.evaluate(() => { location.hash = "#/02/keep"; });
  await page.waitForFunction(recordsCanBePressed);
  assert.deepEqual(errors, []);
  await page.close();
});

test("the page about segments reads a file in Firefox, and goes to a place of it", { skip }, async () => {
  const page = await newPage();
  const errors = [];
  page.on("pageerror", (problem) => errors.push(String(problem)));
  await page.goto(`${site.address}segments/`, { waitUntil: "load" });
  // The built page has a picture before the app runs, and takes no file yet.
  await page.waitForFunction(() => document.documentElement.dataset.app === "running");
  await page.waitForSelector(".segments-tape svg .cell-gap");
  const field = await page.waitForSelector("input[type=file]:not([webkitdirectory])");
  const broken = join(ROOT, "tests/fixtures/kafka-4.3.1/09-corrupted/crc-bit-flipped");
  await field.uploadFile(join(broken, "00000000000000000000.log"));
  await page.waitForFunction(() => /stored CRC is 245a4dcf/.test(document.querySelector("main").innerText));
  await page.locator(".segments-findings button").click();
  await page.waitForFunction(() => /At byte 366/.test(document.querySelector("main").innerText));
  assert.deepEqual(errors, []);
  await page.close();
});

test("the manual's figure plays in Firefox, and is transparent on a light page and a dark one", { skip }, async (t) => {
  const page = await newPage();
  await page.goto(await serveManualPage(t, site.address), { waitUntil: "load" });
  const toggle = () => page.click("#switch");
  await figureFollowsPage(page, { toDark: toggle, toLight: toggle });
  await page.close();
});

test("a copied figure has the same box before and after it loads in Firefox", { skip }, async (t) => {
  let page, viewport;
  await figuresKeepTheirBoxes(t, {
    // Firefox reports a navigation as aborted if a frame of the page before was still loading.
    goto: async (address) => {
      await page?.close();
      page = await newPage();
      await page.setViewport(viewport);
      await page.goto(address, { waitUntil: "load" });
    },
    evaluate: (...call) => page.evaluate(...call),
    resize: (width) => { viewport = { width, height: 900 }; },
  }, site.address);
  await page.close();
});

// The offline file, alone in a folder and opened from file:// with the network off.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { decode, encode } from "../../../web/package/encoding.mjs";
import { SITE, SIZES, TIMEOUT_MS, closeClean, useLab } from "../harness.mjs";
import { launchFirefox, skip } from "../support/firefox.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { continueToQuestion } from "../support/steps.mjs";

const lab = await useLab();
const file = readFileSync(join(SITE, "downloads/kafka-lab-offline.html"));

function save(bytes) {
  const path = join(scratchFolder(), "my course (1).html");
  writeFileSync(path, bytes);
  return pathToFileURL(path).href;
}

/** Uses only what Playwright and Puppeteer have in common. */
async function useTheCourse(page) {
  const goTo = (route) => page.evaluate((hash) => { location.hash = hash; }, route);
  const click = async (selector) => {
    await page.waitForSelector(selector);
    await page.locator(selector).click();
  };
  const press = async (label) => {
    await page.evaluate((label) => { window.label = label; }, label);
    const button = await page.waitForFunction(() =>
      [...document.querySelectorAll("button")].find(({ textContent }) => textContent === window.label));
    await button.click();
  };
  await page.goto(`${save(file)}#/02`);
  await click(".hook-controls .primary");
  await page.waitForFunction(() => /got 6 of 6/.test(document.querySelector("main").textContent));
  await click(".beat-controls a");
  await page.waitForSelector(".beat.open");
  await page.waitForFunction(continueToQuestion);
  await click(".ask-number .button:last-child");
  await click(".ask-controls .primary:enabled");
  await page.waitForSelector(".verdict");
  assert.ok(await page.evaluate(() => [...document.fonts].some(({ status }) => status === "loaded")));

  await goTo("#/sandbox");
  await page.waitForFunction(() => parseFloat(document.querySelector(".live-time")?.textContent) >= 0);
  await page.evaluate(() => { window.counters = document.querySelector(".live-counters").textContent; });
  await page.waitForFunction(() => document.querySelector(".live-counters").textContent !== window.counters);

  await goTo("#/09/payments");
  await press("Attack this design");
  await page.waitForFunction(() => document.querySelector(".canvas-status").textContent.includes("kept"));
  const broken = await page.$$eval("[data-outcome=broken]", (rows) => rows.map((row) => row.dataset.promise));
  assert.deepEqual(broken, ["durable", "ordered", "once", "keeps-up"]);

  await click(".header-search");
  await page.waitForSelector("#search:focus");
  await page.keyboard.type("tombstone");
  await click('.search a[href^="#/05a/"]:is(li:nth-child(-n+2) *)');
  await page.waitForSelector(".beat.open");

  // This search runs in the worker.
  await goTo("#/checker");
  await press("Search");
  await page.waitForSelector(".checker-answer h2");
  assert.match(await page.$eval(".checker-answer h2", ({ textContent }) => textContent), /acknowledged and then lost/);
}

test("the offline file's encoding keeps every byte at every alignment, and is safe in HTML", () => {
  for (let length = 0; length <= 15; length += 1) {
    for (let first = 0; first < 256; first += 1) {
      const bytes = Uint8Array.from({ length }, (_, index) => first + index * 37);
      assert.deepEqual(decode(encode(bytes)), bytes);
      assert.doesNotMatch(encode(bytes), /[\0\r\n<]/);
    }
  }
});

test("in Chromium it plays a scene, runs the sandbox, attacks a design, searches and has its licences", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  await page.context().setOffline(true);
  await useTheCourse(page);

  await page.locator(".header-name").click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator(".offline-footer a").click()]);
  assert.ok(readFileSync(await download.path()).equals(readFileSync(join(SITE, "licences.txt"))));
  assert.deepEqual(page.diary.requests.slice(1).filter((address) => !/^(blob|data):/.test(address)), []);
  await closeClean(page);
});

test("in Firefox it plays a scene, runs the sandbox, attacks a design and searches", { skip }, async (t) => {
  const browser = await launchFirefox();
  t.after(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.setViewport(SIZES[1440]);
  await page.setOfflineMode(true);
  const errors = [];
  page.on("console", (message) => { if (message.type() === "error") errors.push(message.text()); });
  page.on("pageerror", (error) => errors.push(String(error)));
  await useTheCourse(page);
  assert.equal(await page.evaluate(() => navigator.onLine), false);
  assert.deepEqual(errors, []);
});

test("a truncated or altered file says that it is damaged", async () => {
  for (const bytes of [file.subarray(0, 500_000), Buffer.from(file).fill("x", 500_000, 500_020)]) {
    const page = await lab.open(save(bytes), { waitForApp: false });
    await page.getByRole("status").getByText("damaged or incomplete").waitFor();
  }
});

// The offline file, and a tour of the course in it.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { SITE } from "../harness.mjs";
import { scratchFolder } from "./scratch.mjs";
import { continueToQuestion } from "./steps.mjs";

export const file = readFileSync(join(SITE, "downloads/kafka-lab-offline.html"));

export function save(bytes) {
  const path = join(scratchFolder(), "my course (1).html");
  writeFileSync(path, bytes);
  return pathToFileURL(path).href;
}

/** Uses only what Playwright and Puppeteer have in common. */
export async function useTheCourse(page) {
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
  await click(".toy-demo");
  await page.waitForSelector(".toy-goal.is-won");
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

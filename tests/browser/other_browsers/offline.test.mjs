// The offline file in Firefox, opened from file:// with the network off.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SIZES, TIMEOUT_MS } from "../harness.mjs";
import { launchFirefox, skip } from "../support/firefox.mjs";
import { useTheCourse } from "../support/offline.mjs";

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

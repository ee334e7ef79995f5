// What a failed test says about a page that has stalled.
import assert from "node:assert/strict";
import { test } from "node:test";

import { useLab } from "../harness.mjs";
import { diagnoseStall } from "../support/liveness.mjs";

const lab = await useLab();

test("an endless loop is reported with Chromium's version and its stack", async () => {
  const page = await lab.open("#/glossary", { stacks: true });
  assert.equal(await diagnoseStall(page), undefined);
  const started = page.waitForEvent("console");
  await page.evaluate(() => void setTimeout(function spin() {
    console.log("spinning");
    for (;;);
  }, 100));
  await started;
  assert.match(await diagnoseStall(page, 4_000), /Chromium \d+\.[\d.]+: the page's main thread is blocked\n +at spin/);
});

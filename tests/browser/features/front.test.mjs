// The front page's cluster, and the header's links.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SIZES, closeClean, useLab } from "../harness.mjs";
import { animationFrames } from "../support/waiting.mjs";

const lab = await useLab();

async function isRunning(page) {
  await animationFrames(page, 4);
  const before = await page.locator(".counters").textContent();
  await animationFrames(page, 10);
  return before !== await page.locator(".counters").textContent();
}

test("the cluster is on the first screen at every width, and rests when it is out of sight", async () => {
  const page = await lab.open("#/");
  for (const size of Object.values(SIZES).toReversed()) {
    await page.setViewportSize(size);
    await animationFrames(page, 3);
    for (const selector of [".hero-action", ".cluster-caption", '[data-entity="consumer billing-2"]']) {
      const box = await page.locator(selector).boundingBox();
      assert.ok(box.y + box.height <= size.height && box.x + box.width <= size.width, `${selector} at ${size.width}`);
    }
  }
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  assert.equal(await isRunning(page), false);
  await page.evaluate(() => scrollTo(0, 0));
  assert.equal(await isRunning(page), true);
  await page.evaluate(() => void Object.defineProperty(document, "hidden", { value: true }));
  assert.equal(await isRunning(page), false);
  await closeClean(page);
});

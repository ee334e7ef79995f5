// Describing 1,000 partitions in the sandbox's terminal, from Enter until the last row has been painted.
// Alone, against a hosted build: LAB_SITE=dist node --test --test-reporter=spec tests/browser/bench/terminal.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";

import { launch, openPage, startSite } from "../harness.mjs";
import { enter } from "../support/terminal.mjs";
import { share } from "./trace.mjs";

const DESCRIBE_MS_MAX = 100;
const [TOPICS, PARTITIONS] = [10, 100];
const TOOL = "kafka-topics.sh --bootstrap-server localhost:9092";

test("describing 1,000 partitions", async (t) => {
  const [browser, site] = await Promise.all([launch(), startSite()]);
  t.after(() => Promise.all([browser.close(), site.close()]));
  const page = await openPage(browser, `${site.address}#/sandbox`, { reducedMotion: true, clock: "real" });
  page.setDefaultTimeout(300_000);
  await page.getByRole("button", { name: "Terminal", exact: true }).click();
  const topics = Array.from({ length: TOPICS }, (_, index) =>
    `topic wide${index} partitions=${PARTITIONS} replication.factor=3`);
  const clients = ["remove-producer checkout", "close billing-1", "close billing-2", "sleep 1"];
  await enter(page, [...clients, "delete-topic orders", "sleep 1", ...topics, "sleep 1"].join("\n"));
  assert.deepEqual(await page.locator(".shell-log > .is-stderr").allTextContents(), []);
  const [line, times] = [page.locator(".terminal-line"), []];
  for (let round = 0; round < 5; round += 1) {
    await enter(page, "clear");
    await line.fill(`${TOOL} --describe --topic 'wide.*'`);
    times.push(await line.evaluate(async (field) => {
      const start = performance.now();
      field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
      do await new Promise(requestAnimationFrame); while (document.querySelector('.live[aria-busy="true"]'));
      await new Promise((resolve) => { setTimeout(resolve); });
      return performance.now() - start;
    }));
    assert.equal(await page.locator(".shell-log > div", { hasText: "Leader:" }).count(), TOPICS * PARTITIONS);
  }
  t.diagnostic(times.map((ms) => `${ms.toFixed(0)} ms`).join(", "));
  assert.ok(share(times.sort((a, b) => a - b), 0.5) < DESCRIBE_MS_MAX);
});

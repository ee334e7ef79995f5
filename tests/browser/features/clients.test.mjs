// The page with complete client programs. `./lab interop programs` runs the same files.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";

const lab = await useLab();
const PAUSED = { reducedMotion: true, clock: "real" };

test("My Kafka's command names the file that it downloads", async () => {
  const page = await lab.open("#/review", PAUSED);
  const source = "fn high_watermark(current, leader_end, followers, isr_size, min_isr) { leader_end }";
  const file = { name: "mine.rhai", mimeType: "text/plain", buffer: Buffer.from(source) };
  await page.locator(".my-kafka input[type=file]").setInputFiles(file);
  const save = page.locator(".my-clients").getByRole("button", { name: "Download" });
  const [download] = await Promise.all([page.waitForEvent("download"), save.click()]);
  assert.ok(readFileSync(await download.path(), "utf8").includes(source));
  const command = await page.locator(".my-clients code", { hasText: "kafka-lab serve" }).textContent();
  assert.ok(command?.endsWith(` --parts ${download.suggestedFilename()}`));
  await closeClean(page);
});

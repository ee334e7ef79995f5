// Coming back to the course: the search, "Resume" and the progress file.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";
import { configure, readSetting } from "../support/canvas.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { reducedMotion: true, inside: false, ...options });

async function load(page, text, outcome) {
  await page.getByLabel("Load a file").setInputFiles({ name: "progress.json", mimeType: "text/plain", buffer: text });
  await page.locator(".progress-file").getByText(outcome).waitFor();
}

test("loading keeps a newer design, updates the open page, and can be undone", async () => {
  const file = readFileSync(join(ROOT, "web/crates/platform/src/progress_file/version_1.json"));
  const page = await open("#/09/payments");
  const loadAndClose = async (outcome, beforeClosing) => {
    await page.getByLabel("Display settings").click();
    await button(page.locator(".settings-panel"), "Save or load my progress").click();
    await load(page, file, outcome);
    await beforeClosing?.();
    await button(page, "Close").click();
    await page.keyboard.press("Escape");
    return readSetting(page, "source", "acks");
  };
  const undo = () => button(page.locator(".progress-file"), "Undo").click();
  assert.equal(await loadAndClose("Your progress is loaded", undo), "acks=1");
  assert.equal(await page.locator(".course-cell.finished").count(), 0);
  assert.equal(await loadAndClose("Your progress is loaded"), "acks=all");
  assert.equal(await page.locator(".course-cell.finished").count(), 1);
  await configure(page, "source", { acks: "0" });
  assert.equal(await loadAndClose("had a newer version of 1 item"), "acks=0");
  await closeClean(page);
});

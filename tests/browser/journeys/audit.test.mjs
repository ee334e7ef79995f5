// The audit: dropped files, a finding's run, and a paste that is cancelled.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";
import { openAudit } from "../support/canvas.mjs";

const lab = await useLab();
const read = (path) => readFileSync(join(ROOT, "core/tests/audit", path), "utf8");
const verdict = (page) => page.locator("#audit-headline[data-verdict]").getAttribute("data-verdict");

test("dropped files are audited, a finding plays, and a large paste can be cancelled", async () => {
  const page = await openAudit(lab, { width: 390 });
  await page.evaluate((text) => {
    const dataTransfer = new window.DataTransfer();
    dataTransfer.items.add(new window.File([text], "topics.tf"));
    dataTransfer.items.add(new window.File(["class A extends KafkaProducer {}"], "A.java"));
    window.dispatchEvent(new window.DragEvent("drop", { dataTransfer }));
  }, read("configs/03-topics.tf"));
  assert.equal(await verdict(page), "incomplete");
  await page.getByText("A.java, line 1: The audit can't read source code").waitFor();
  await page.locator("#watch-finding-0").click();
  await page.locator(".canvas-watch h2").waitFor();
  await page.keyboard.press("Escape");

  // Pasting and cancelling in one task means that the worker can't finish first.
  await page.locator("#cluster-text").evaluate((field) => {
    const clipboardData = new window.DataTransfer();
    clipboardData.setData("text", "Topic: a Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n".repeat(100_000));
    field.dispatchEvent(new window.ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    [...document.querySelectorAll(".canvas-panel button")].find((it) => it.textContent === "Cancel").click();
  });
  await page.getByText("topics.tf, A.java, pasted text 3").waitFor();
  await page.getByText("The audit was cancelled.").waitFor();
  await closeClean(page);
});

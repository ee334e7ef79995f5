// The segments page, with damaged files.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { broken, choose, goTo, isChosen, openSegments, saved } from "../support/segments.mjs";

const lab = await useLab();

test("records after the damage can be saved, and a finding leads to its byte", async () => {
  const page = await openSegments(lab);
  await choose(page, broken("length-negative"));
  await page.getByRole("button", { name: "Save these records" }).click();
  const lines = (await saved(page, page.getByRole("link", { name: ".jsonl" }))).trim().split("\n");
  const offsets = lines.map((line) => JSON.parse(line).offset);
  assert.deepEqual([offsets.length, offsets[0], offsets.at(-1)], [20, 13, 32]);

  await choose(page, broken("crc-bit-flipped"));
  await page.locator(".segments-findings button").first().click();
  await page.locator("h2", { hasText: "At byte 366" }).waitFor();
  await isChosen(page, 9);
  await goTo(page, "offset", "27");
  await isChosen(page, 27);
  await choose(page, broken("zero-tail"));
  await page.locator(".segments-findings button").click();
  await page.locator("h2", { hasText: "At byte 1,322" }).waitFor();
  assert.match(await page.locator(".segments-tape svg").getAttribute("aria-label"), /to \d+$/, "what stands before it");
  await closeClean(page);
});

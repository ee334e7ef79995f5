// A log that is too large for the unoptimised worker of the development build.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { FOLDER, bigFolder, chooseFolder, goTo, isChosen, openSegments } from "../support/segments.mjs";
import { clickAsSoonAs } from "../support/waiting.mjs";

const lab = await useLab();

test("200 MB can be browsed while being read, cancelled, and read in full without being held in memory", async () => {
  const { path, batches, records } = bigFolder();
  const page = await openSegments(lab);
  const reading = ".segments:has(progress)";
  const firstPage = { selector: `${reading}:has(.segments-tape svg[aria-label*=" 0 to"])`, text: /big-0/ };
  const laterPage = { selector: `${reading}:has(.segments-tape svg:not([aria-label*=" 0 to"]))`, text: /big-0/ };
  await clickAsSoonAs(page, { ...laterPage, button: "Cancel" }, () =>
    clickAsSoonAs(page, { ...firstPage, button: "Later" }, () => page.locator(FOLDER).setInputFiles(path)));
  await page.locator(".segments", { hasText: "reading up to byte" }).waitFor();

  await chooseFolder(page, path, "big-0");
  const facts = page.locator(".segments .note.data").first();
  await facts.filter({ hasText: `${batches.toLocaleString("en")} batches` }).waitFor();
  assert.ok((await facts.innerText()).includes(`${records.toLocaleString("en")} records`));
  await goTo(page, "offset", String(records - 3));
  await isChosen(page, records - 3);
  const heap = await page.evaluate(() => performance.memory.usedJSHeapSize);
  assert.ok(heap < 40e6, `the page's heap: ${heap} bytes`);
  await closeClean(page);
});

// The segments page with whole folders: a partition, two replicas, a data folder.
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { LOOKS, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import {
  FIXTURES, FOLDER, SEGMENT, chooseFolder, findings, goTo, isChosen, isRead, openSegments, saved, verdict,
} from "../support/segments.mjs";

const lab = await useLab();

test("a whole folder is read as one log, with what lies beside it", async () => {
  const page = await openSegments(lab);
  await chooseFolder(page, join(FIXTURES, "01-plain/create-time/plain-0"), "plain-0");
  assert.match(await page.locator("main").innerText(), /Nothing is wrong/);
  assert.equal(await page.locator("[aria-label='Segments'] tbody tr").count(), 3);
  await goTo(page, "offset", "73");
  await isChosen(page, 73);
  await page.locator(".segments-tape", { hasText: "00000000000000000073.log" }).waitFor();
  assert.ok(await page.locator(".index-tick").count() > 0, "entries of the offset index");
  assert.ok(await page.locator(".index-ring").count() > 0, "entries of the time index");
  await page.getByRole("button", { name: /Earlier/ }).click();
  await page.waitForFunction(() => !/ 73 to/.test(document.querySelector(".segments-tape svg").ariaLabel));
  await chooseFolder(page, join(FIXTURES, "09-corrupted/recovery/badindex/before"), "badindex-0");
  const [found] = await findings(page);
  assert.match(found.where, /00000000000000000000\.index · byte 8/);
  assert.match(found.what, /both offset and position must increase/);
  await closeClean(page);
});

test("two folders lie side by side, what differs is marked, and can be listed alone", async () => {
  const page = await openSegments(lab);
  await chooseFolder(page, join(FIXTURES, "06-leader-epochs/epochs/05-diverged"), "epochs-0");
  // Three replicas: the first is open, and another is chosen beside it.
  await page.getByLabel("compared with").selectOption({ label: "broker-2/epochs-0" });
  await isRead(page, "B: broker-2/epochs-0");
  const [found, atStake] = await findings(page);
  assert.match(atStake.what, /truncated to offset 10 and loses 4 records/);
  assert.match(found.what,
    /logs match before offset 10,.*leader epoch 2.*leader epoch 3.*truncate its log at offset 10/s);
  assert.equal(await page.locator(".differs-bar").count(), 4 + 5);
  assert.deepEqual(await page.locator(".segments-tape text.tape-name").allTextContents(), ["A", "B"]);
  await page.locator(".segments-findings button").first().click();
  await isChosen(page, 10);
  await page.getByLabel("only differences").check();
  await page.getByRole("button", { name: "List", exact: true }).click();
  await page.getByText("4 listed").waitFor();
  await page.locator("[aria-label='Records'] tbody button").last().click();
  await isChosen(page, 13);
  await page.getByLabel("compared with").selectOption({ label: "nothing" });
  await isRead(page, "broker-1/epochs-0");
  assert.equal(await page.locator(".differs-bar").count(), 0);
  await closeClean(page);
});

test("a compacted partition is cleaned on a copy, and lies beside it as it was", async () => {
  const page = await openSegments(lab);
  await chooseFolder(page, join(FIXTURES, "05-compaction/keys/00-before/ckeys-0"), "ckeys-0");
  const settings = page.getByLabel("Settings that differ from Kafka’s defaults");
  const clean = page.getByRole("button", { name: "Compact a copy and compare" });
  await settings.fill("delete.retention=1");
  await clean.click();
  assert.match(await page.getByRole("alert").innerText(), /found "delete.retention", expected one of/);
  await settings.fill("delete.retention.ms=4000");
  await clean.click();
  await isRead(page, "after/ckeys-0");
  const said = await page.locator(".segments-about").innerText();
  assert.match(said, /^ckeys-0, cleaned at .* bytes became/);
  assert.match(said, /replaced by later ones with the same key/);
  assert.ok(await page.locator("h2.data", { hasText: "before/ckeys-0" }).isVisible());
  await closeClean(page);
});

/** A data folder: `count` partitions, and one with a flipped bit. `only` limits each partition to one file. */
function dataFolder(name, count, { only = "" } = {}) {
  const path = join(scratchFolder(), name);
  const plain = join(FIXTURES, "01-plain/create-time/plain-0");
  for (let partition = 0; partition < count; partition += 1) {
    cpSync(join(plain, only), join(path, `plain-${partition}`, only), { recursive: true });
  }
  const log = readFileSync(join(plain, SEGMENT));
  log[80] ^= 1;
  writeFileSync(join(path, `plain-${count - 1}`, SEGMENT), log);
  writeFileSync(join(path, "meta.properties"), "version=1\ncluster.id=AAAAAAAAAAAAAAAAAAAAAg\nnode.id=1\n");
  return path;
}

/** The part of the page about a data folder, which is read. */
async function survey(page, path) {
  await page.locator(FOLDER).setInputFiles(path);
  const part = page.getByRole("region", { name: "Data folder" });
  await part.getByRole("status").getByText("partitions.").waitFor();
  return part;
}

test("a data folder is a table of its partitions, what is wrong first, and each can be opened", async () => {
  const page = await openSegments(lab);
  const part = await survey(page, dataFolder("data", 4));
  assert.match(await part.innerText(), /node 1 of cluster AAAAAAAAAAAAAAAAAAAAAg \(KRaft\); 4 partitions/);
  assert.equal(await part.getByRole("status").first().innerText(), "Problems in 1 of 4 partitions.");
  const rows = part.locator("tbody tr");
  assert.match(await rows.first().innerText(), /^plain-3\s.*wrong CRC/);
  assert.equal(await page.locator(".segments-tape").count(), 0, "the example has gone");
  // By keyboard, and the focus stays on the row.
  await rows.first().getByRole("button").focus();
  await page.keyboard.press("Enter");
  await isRead(page, "plain-3");
  assert.match((await findings(page))[0].what, /CRC/);
  assert.equal(await page.evaluate(() => document.activeElement.innerText), "plain-3");
  assert.equal(await rows.first().getByRole("button").getAttribute("aria-current"), "true");
  await rows.getByRole("button", { name: "plain-1" }).click();
  await isRead(page, "plain-1");
  assert.equal(await verdict(page), "Nothing is wrong.");
  await part.getByRole("button", { name: "Save as text" }).click();
  const text = await saved(page, part.getByRole("link", { name: "kafka-lab.txt" }));
  assert.match(text, /problems in 1 of 4 partitions\n {2}plain-3: /);
  await page.getByRole("button", { name: "A torn segment" }).click();
  await part.waitFor({ state: "detached" });
  await closeClean(page);
});

test("of many hundred partitions one is found by a part of its name", async () => {
  const page = await openSegments(lab);
  const part = await survey(page, dataFolder("many", 510, { only: SEGMENT }));
  assert.equal(await part.locator("tbody tr").count(), 500);
  assert.match(await part.innerText(), /10 more partitions not listed/);
  await part.getByLabel("Filter by partition name").fill("plain-50");
  await page.waitForFunction(() => document.querySelectorAll("[aria-label='Partitions'] tbody tr").length === 11);
  await closeClean(page);
});

for (const { width, theme } of everyNth(2, LOOKS)) {
  test(`axe has nothing to say of two logs and of a data folder: ${theme}, ${width}`, async () => {
    const page = await openSegments(lab, "#/segments?example=diverged", { theme, width, reducedMotion: true });
    const assertFine = async (what) => {
      await axeFindsNothing(page, `${what}, ${theme}, ${width}`);
      const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(over <= 0, `${what}: the page is ${over} px wider than the screen`);
    };
    await page.getByRole("button", { name: "List", exact: true }).click();
    await page.getByText("14 listed").waitFor();
    await assertFine("two logs");
    await survey(page, dataFolder(`axe-${theme}`, 4));
    await assertFine("a data folder");
    await closeClean(page);
  });
}

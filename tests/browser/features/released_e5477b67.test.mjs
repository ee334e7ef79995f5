// What release e5477b67 saved still opens whole, for every lesson. See docs/compatibility.md.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { button, tab } from "../support/canvas.mjs";
import { comeBack, samplesOf, testEveryLesson } from "../support/released.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const samples = samplesOf("e5477b67");
const { sample, addresses, storage } = samples;

const open = (address) => lab.open(address, { reducedMotion: true, inside: false });
const visit = (page, address) => page.goto(lab.address + address);

/** Settings that were added since are ignored. */
async function assertDesign(page) {
  await page.getByRole("button", { name: /^retry topic mail-retry/ }).waitFor();
  await tab(page, "As text");
  const shown = (await page.locator("#design-text").inputValue()).split("\n");
  const saved = String(sample("fulfilment.design.txt")).split("\n").slice(1);
  assert.deepEqual(saved.slice(shown.reduce((count, line) => count + Number(line === saved[count]), 0)), []);
}

async function assertFinished(page) {
  await visit(page, "#/06/build");
  await page.locator(".workshop-levels button", { hasText: /Level 1.*✓/ }).waitFor();
  assert.match(await editor(page).inputValue(), /^\/\/ Mine\./);
  assert.equal(await page.locator(".course-cell.finished").count(), 12);
  await visit(page, "#/09/own");
  await assertDesign(page);
  await closeClean(page);
}

// CI opens all of the next release's lessons.
testEveryLesson(lab, samples, 4);

test("a saved fork of a lesson plays as it did", async () => {
  const page = await open("#/glossary");
  for (const address of Object.values(addresses.forks)) {
    await visit(page, address);
    await page.locator(`.beat.open > h2 a[href$="${address.split("?")[0]}"]`).waitFor();
    await page.locator(".compare svg").first().waitFor();
    assert.equal(await page.locator(".share-notes").count(), 0);
  }
  await closeClean(page);
});

test("a browser with every lesson finished has its scenes, levels, code and design", async () => {
  await assertFinished(await comeBack(lab, storage.finished));
});

test("so does its progress file", async () => {
  const page = await open("#/contents");
  await button(page, "Save or load my progress").click();
  const file = { name: "progress.json", mimeType: "", buffer: sample("progress.json") };
  await page.getByLabel("Load a file").setInputFiles(file);
  await page.getByText("7 parts passed the attack again").waitFor();
  await button(page, "Close").click();
  await assertFinished(page);
});

test("a link has a design of version 3", async () => {
  const page = await open(addresses.fulfilment);
  await assertDesign(page);
  await closeClean(page);
});

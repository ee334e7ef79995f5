// What release e5477b67 saved still opens whole, for every lesson. See docs/compatibility.md.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import {
  assertDesignText, assertExperiments, comeBack, loadProgress, samplesOf, testEveryLesson,
} from "../support/released.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const samples = samplesOf("e5477b67");
const { sample, addresses, storage } = samples;

const open = (address) => lab.open(address, { reducedMotion: true, inside: false });
const visit = (page, address) => page.goto(lab.address + address);

async function assertDesign(page) {
  await page.getByRole("button", { name: /^retry topic mail-retry/ }).waitFor();
  await assertDesignText(page, sample("fulfilment.design.txt"));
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

// CI opens more of the next release's lessons.
testEveryLesson(lab, samples, 8);

test("a saved fork of a lesson plays as it did", async () => {
  const page = await open("#/glossary");
  await assertExperiments(lab, page, Object.values(addresses.forks));
  await closeClean(page);
});

test("a browser with every lesson finished has its scenes, levels, code and design", async () => {
  await assertFinished(await comeBack(lab, storage.finished));
});

test("so does its progress file", async () => {
  const page = await loadProgress(lab, sample("progress.json"), "7 parts passed the attack again");
  await assertFinished(page);
});

test("a link has a design of version 3", async () => {
  const page = await open(addresses.fulfilment);
  await assertDesign(page);
  await closeClean(page);
});

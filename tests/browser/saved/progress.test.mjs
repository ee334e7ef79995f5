// A learner's whole course is the same from a browser's storage as from a progress file of each version.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, useLab } from "../harness.mjs";
import { button, tab } from "../support/canvas.mjs";
import { designs, partitions } from "../support/designs.mjs";
import {
  assertDayParts, assertDesign, assertDesignText, assertTally, assertWords, comeBack, sampleBytes, sampleJson,
  survivorsField, visit,
} from "../support/saved.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();

const fromStorage = (release, learner) => {
  const saved = sampleJson(`storage/${release}`);
  return comeBack(lab, learner ? saved[learner] : saved, { inside: false, clock: "fast" });
};

/** Loads a file into an empty browser, and waits for the dialog to say `report`. */
async function fromFile(name, report = "Your progress is loaded") {
  const page = await lab.open("#/contents", { reducedMotion: true, inside: false });
  await button(page, "Save or load my progress").click();
  const buffer = sampleBytes(`progress/${name}.json`);
  await page.getByLabel("Load a file").setInputFiles({ name: "progress.json", mimeType: "", buffer });
  await page.getByText(report).waitFor();
  await button(page, "Close").click();
  return page;
}

async function assertFinished(page) {
  await visit(page, "#/06/build");
  await page.locator(".workshop-levels button", { hasText: /Level 1.*✓/ }).waitFor();
  assert.match(await editor(page).inputValue(), /^\/\/ Mine\./);
  assert.equal(await page.locator(".course-cell.finished").count(), 12);
  await visit(page, "#/09/own");
  await assertDesign(page, "fulfilment");
}

async function assertLibrary(page) {
  await visit(page, "#/09/own");
  await button(await designs(page, 2), "My feed").click();
  await assertWords(page, 2, { title: "My feed", description: "Posts for Zoë's readers.\n|A second line." });
  assert.equal(await partitions(page), 12);
  await button(await designs(page, 2), "Click counts").click();
  await assertDesign(page, "click-counts");
  await assertWords(page, 2, { title: "Click counts", answer: "Invoices must not repeat." });
  await page.getByText("The choice: min.insync.replicas in clicks").waitFor();
  assert.equal(await page.locator(".canvas-claim .is-good").count(), 2);
}

async function assertSurvivor(page) {
  await assertTally(page, /\b1 of \d+ scenes/, /\b2 of \d+ parts/, /survived with 3\b/);
  await visit(page, "#/opening-day");
  await assertDayParts(page, "your");
  await visit(page, "#/02/build");
  assert.equal(await editor(page).inputValue(), survivorsField("part.02", "passed"));
  await visit(page, "#/09/payments");
  await assertDesignText(page, survivorsField("design.payments", "design"));
  await visit(page, "#/09/own");
  await assertDesign(page, "feeds");
  const description = "Seven apps post for Zoë's readers.\n|A second line.";
  await assertWords(page, 1, { title: "Feeds and counts", description, answer: "Each feed stays in order." });
}

async function assertByHand(page) {
  await assertTally(page, /survived with 1 by hand/);
  for (const scene of everyNth(2, ["04", "04a", "05a", "05", "07"])) {
    await visit(page, `#/${scene}/by-hand`);
    await page.locator(`.beat.open > h2 a[href^="#/${scene}/"]`).waitFor({ state: "attached" });
    await page.getByText("Decision 3 of 3").first().waitFor();
  }
  await visit(page, "#/06/by-hand");
  await page.getByText("Decision 2 of 3").first().waitFor();
  await visit(page, "#/08/by-hand");
  await page.getByText("You passed this round").waitFor();
  // This question was missed, and then opened again.
  await visit(page, "#/review");
  await page.getByText("You have 0 of 1 right").waitFor();
  await visit(page, "#/02/keep");
  await button(page, "Check answer").waitFor();
  await visit(page, "#/09/payments");
  await tab(page, "Decision record");
  // A hidden tab names the choice too, once the neighbours have been found.
  const choice = page.locator(".canvas-sheet").getByText("“100 ms linger” instead of “5 ms linger”");
  await choice.filter({ visible: true }).first().waitFor();
  await page.locator(".canvas-sheet blockquote", { hasText: /Nobody waits for a ledger\.\s*Zoë agrees\./ }).waitFor();
}

const check = (name, open, assertWhole) => test(name, async () => {
  const page = await open();
  await assertWhole(page);
  await closeClean(page);
});

// CI opens each learner once, and a file of each version.
const LEARNERS = [
  ["a finished course", assertFinished, [
    ["storage", () => fromStorage("e5477b67", "finished")],
    ["a file of version 1", () => fromFile("version-1-e5477b67", "7 parts passed the attack again")],
  ]],
  ["a library of designs", assertLibrary, [
    ["a file of version 1", () => fromFile("version-1-81ff04e5")],
    ["storage", () => fromStorage("81ff04e5", "finished")],
    ["a file of version 2", () => fromFile("version-2-b0d71e13")],
  ]],
  ["an opening day with edited parts", assertSurvivor, [
    ["a file of version 3", () => fromFile("version-3-b0d71e13", "2 parts passed the attack again")],
    ["storage", () => fromStorage("b0d71e13", "survived")],
  ]],
  ["rounds, a defended choice and a day by hand", assertByHand, [
    ["storage", () => fromStorage("a824dbb6")],
    ["a file of version 3", () => fromFile("version-3-a824dbb6")],
  ]],
];
for (const [learner, assertWhole, sources] of LEARNERS) {
  for (const [source, open] of everyNth(2, sources)) check(`${learner}, from ${source}`, open, assertWhole);
}

// Addresses that earlier releases wrote open whole. The Rust tests compare what each of them plays.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, partsLoaded, useLab } from "../harness.mjs";
import { hasTitle } from "../support/designs.mjs";
import {
  assertDayParts, assertDesign, assertTally, assertTerminals, comeBack, sampleJson, shows, visit,
} from "../support/saved.mjs";

const lab = await useLab();
const RELEASES = ["43066f8", "62dffd37", "e5477b67", "81ff04e5", "b0d71e13"];
const links = Object.fromEntries(RELEASES.map((release) => [release, sampleJson(`links/${release}`)]));

const open = (address) => lab.open(address, { reducedMotion: true, clock: "real" });
const allOf = (kind) => Object.values(links).flatMap((saved) => Object.values(saved[kind] ?? {}));
const stepIsOpen = (page, address) => page.locator(`.beat.open > h2 a[href$="${address.split("?")[0]}"]`).waitFor();

test("a run opens at its moment, with its fork, its code or its lesson", async () => {
  const saved = links["43066f8"];
  const page = await open(saved["at 04"]);
  await shows(page, ".stage-words", /At 33 s.*offsets 0 to 4, high watermark 3/s);
  await visit(page, saved["at 02"]);
  await shows(page, ".stage-words", /At 525 ms.*reporting's position: 4/s);
  await visit(page, saved["fork tracer"]);
  await shows(page, ".compare-side .stage-words", /dee \+10.*bo \+15/s);
  assert.equal(await page.locator(".share-notes").count(), 0);
  await visit(page, saved["run with code"]);
  await shows(page, ".stage-words", /At 100 ms.*: ada 50\./s);
  await page.locator(".track").press("End");
  // Kafka's rule would give 80.
  await shows(page, ".stage-words", /: ada 30\./);
  await visit(page, `${saved.lesson}/healthy`);
  await shows(page, ".beat.open", "Every order is stored on 3 brokers.");
  await visit(page, saved.parts);
  await page.getByText("shared, unproven").nth(1).waitFor();
  await closeClean(page);
});

test("a sandbox has its counters and its terminals", async () => {
  const page = await open(links["43066f8"]["live loss"]);
  await shows(page, ".live-counters", /134 acknowledged.*96 read.*38 lost/s);
  await visit(page, links["62dffd37"].terminal);
  await assertTerminals(page);
  await closeClean(page);
});

test("a design of each version has its boxes, its brief and its title", async () => {
  const page = await open(links["43066f8"].clicks);
  await assertDesign(page, "clicks");
  await visit(page, links["43066f8"].parcels);
  await assertDesign(page, "parcels");
  await shows(page, ".canvas", "New scanners");
  await visit(page, links["62dffd37"].returns);
  await assertDesign(page, "returns");
  await visit(page, links.e5477b67.fulfilment);
  await assertDesign(page, "fulfilment");
  await visit(page, links["81ff04e5"]["click counts"]);
  await hasTitle(page, "Click counts");
  await assertDesign(page, "click-counts");
  await visit(page, links.b0d71e13.feeds);
  await hasTitle(page, "Feeds and counts");
  await assertDesign(page, "feeds");
  await closeClean(page);
});

test("a moment opens its step, and an experiment opens beside its story at the same picture", async () => {
  const page = await open("#/glossary");
  for (const address of everyNth(7, allOf("moments"))) {
    await visit(page, address);
    await stepIsOpen(page, address);
  }
  for (const address of everyNth(7, [...allOf("forks"), ...allOf("experiments")])) {
    await visit(page, address);
    await stepIsOpen(page, address);
    await page.locator(".compare svg").first().waitFor();
    assert.equal(await page.locator(".share-notes").count(), 0, address);
  }
  await closeClean(page);
});

test("a link to an opener leads there, even in a lesson that is half done", async () => {
  const page = await comeBack(lab, sampleJson("storage/81ff04e5")["half done"]);
  for (const [scene, address] of everyNth(8, Object.entries(links.b0d71e13.openers))) {
    await visit(page, address);
    await page.locator(`.beats a[href*="#/${scene}/"]`).first().waitFor({ state: "attached" });
    await partsLoaded(page);
    await page.locator(".toy svg text").first().waitFor({ state: "attached" });
    assert.equal(await page.locator(".beat.open").count(), 0, scene);
  }
  await closeClean(page);
});

test("somebody else's opening day has their parts, and leaves one's own result as it is", async () => {
  const page = await comeBack(lab, sampleJson("storage/b0d71e13").watched);
  await visit(page, links.b0d71e13["survived day"]);
  await assertDayParts(page, "their");
  await visit(page, links.b0d71e13["watched day"]);
  await page.getByText(/^0 of \d+ parts are theirs/).waitFor();
  await assertTally(page, /\b0 of \d+ parts/, /watched/);
  await closeClean(page);
});

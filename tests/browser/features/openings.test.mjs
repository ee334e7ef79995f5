// The toys that open the lessons. The content compiler checks each one's ways to win and to lose in the engine.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { LESSONS, ROOT, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();

const inWords = (page) => page.locator(".stage-words").allTextContents();
const verdict = (page, hasText) => page.locator(".hook-verdict", { hasText }).waitFor();

/** `stops` are the values of the opener's slider, if it has one. */
async function play(page, moves, stops = []) {
  for (const [label, value] of moves.map((move) => move.split(": "))) {
    if (stops.includes(value)) {
      await page.locator(".hook-controls").getByRole("slider").fill(String(stops.indexOf(value)));
      continue;
    }
    if (value) await page.getByRole("textbox").fill(value);
    await button(page, label).click();
  }
}

for (const scene of everyNth(8, LESSONS.filter((scene) => scene !== "01"))) {
  test(`the opener of ${scene} can be lost, and then won`, async () => {
    const source = readFileSync(join(ROOT, "web/content", scene, "scene.toml"), "utf8");
    const list = (name) => JSON.parse(source.match(new RegExp(`^${name} = (.*)`, "m"))[1]);
    const stops = source.includes("input = { slider") ? list("values") : [];
    const page = await lab.open(`#/${scene}`, { reducedMotion: true });
    await play(page, list("lose"), stops);
    await verdict(page, /^Not /);
    await button(page, "Start over").click();
    await play(page, list("win"), stops);
    await verdict(page, "You did it");
    await closeClean(page);
  });
}

test("an opener waits for a move, and makes it in both worlds", async () => {
  const page = await lab.open("#/02", { reducedMotion: true });
  const first = await inWords(page);
  await animationFrames(page, 15);
  assert.deepEqual(await inWords(page), first);
  await play(page, ["Let accounting and reporting read", "Send an order", "Start a third reader"]);
  await verdict(page, "You did it");
  assert.match(String(await page.locator(".hook-outcome").allTextContents()), /Queue.*got 1 of 7.*Log.*got 7 of 7/);
  await axeFindsNothing(page, "an opener");
  await button(page, "Start over").click();
  assert.deepEqual(await inWords(page), first);
  await closeClean(page);
});

test("a key that is typed becomes a partition, and stays text", async () => {
  const page = await lab.open("#/03");
  const said = (words) => page.locator(".stage-words", { hasText: words }).waitFor({ state: "attached" });
  await play(page, ["Send an order: ada"]);
  await page.locator(".hook-outcome", { hasText: "partition 2" }).waitFor();
  await page.locator(".stage-canvas", { hasText: "313,287,821" }).waitFor();
  await play(page, ["Send an order: bo"]);
  await said(/Partition 0[^:]*: no records[^]*Partition 1[^:]*: offset 0/);
  await page.getByLabel("Customer").fill("Zoë #1 {}");
  await page.keyboard.press("Enter");
  await said("Zoë #1 {}");
  await closeClean(page);
});

test("05a opens with a log that shrinks to the same table, and leaves its holes in place", async () => {
  const page = await lab.open("#/05a");
  const texts = async (selector) => (await page.locator(selector).allTextContents()).map((text) => text.trim());
  await play(page, ["Let the cleaner run"]);
  await verdict(page, "Not there yet");
  await page.locator('[data-key^="table-row/c2/"]').nth(3).waitFor();
  assert.deepEqual(await texts('[data-key^="cell/"] .cell-key'), ["cy", "bo", "ada", "dee"]);
  assert.equal((await texts('[data-key^="offset/"]')).slice(0, 10).join(""), "0123456789");
  const table = async (consumer) => (await texts(`[data-key^="table-row/${consumer}/"]`)).sort();
  assert.deepEqual(await table("c2"), await table("c1"));
  await closeClean(page);
});

test("sliding linger.ms plays the orders again", async () => {
  const page = await lab.open("#/why-fast", { reducedMotion: true });
  await page.locator(".hook-controls").getByRole("slider").press("End");
  await verdict(page, "Not this time");
  await page.locator(".hook-controls").getByRole("slider").fill("4");
  await verdict(page, "You did it");
  await closeClean(page);
});

test("on a phone, each picture starts in the upper half of the screen, under its controls and outcome", async () => {
  const page = await lab.open("#/glossary", { width: 390, reducedMotion: true });
  for (const scene of LESSONS) {
    await page.goto(`${lab.address}#/${scene}`);
    await page.locator(`.beats a[href*="#/${scene}/"]`).first().waitFor({ state: "attached" });
    const [controls, outcome, picture] = await Promise.all([".hook-controls", ".hook-outcome", ".hook svg"]
      .map((selector) => page.locator(selector).first().boundingBox()));
    assert.ok(controls.y > 0 && outcome.y > controls.y && picture.y > outcome.y && picture.y < 844 / 2,
      `${scene} starts at ${picture.y}`);
  }
  await closeClean(page);
});

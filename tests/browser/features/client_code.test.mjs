// Scene 01a: the program beside the run, and a batch that can be changed.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { isStill } from "../support/stage.mjs";

const lab = await useLab();

/** The line of the program that runs. */
const running = (page) => page.locator(".program-line.runs");
const goTo = (page, step) => page.evaluate((hash) => { location.hash = hash; }, `#/01a/${step}`);
const nextStep = (page) => page.locator(".beat.open .continue");

test("the line that runs is marked in each language, and the language is remembered", async () => {
  const page = await lab.open("#/01a/connect");
  const waitFor = (line) => page.waitForFunction(
    (text) => document.querySelector(".program-line.runs")?.textContent.includes(text), line);
  await nextStep(page).click();
  await isStill(page);
  await waitFor("var order =");
  await page.locator(".languages").getByText("Python").click();
  await waitFor("producer.produce(");
  assert.equal(await running(page).first().getAttribute("aria-current"), "step");
  await goTo(page, "new");
  await page.waitForSelector(".scene:has(.beat.open #beat-new) .stage-area > .program");
  assert.ok(await page.getByRole("radio", { name: "Python" }).isChecked());
  assert.match(await page.locator(".program pre").innerText(), /consumer\.subscribe/);
  await closeClean(page);
});

test("a changed key changes its own bytes and the checksum, but nothing that the broker fills in", async () => {
  const page = await lab.open("#/01a/bytes");
  const key = page.getByRole("textbox", { name: "Key", exact: true });
  await key.fill("max");
  const changed = () => page.locator(".open-batch .new").allInnerTexts();
  await page.waitForFunction(() => document.querySelectorAll(".open-batch .new").length > 0);
  assert.deepEqual((await changed()).map((field) => field.split("\n").at(-1).trim()), ["CRC", "key"]);
  // A byte more: its lengths change, too, one of them outside the checksum.
  await key.fill("maxi");
  await page.waitForFunction(() => document.querySelectorAll(".open-batch .new").length > 2);
  assert.equal(await page.locator(".open-batch .new.outside").count(), 1);
  await closeClean(page);
});

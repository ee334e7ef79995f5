// The glossary, and the review at the end of the course.
import assert from "node:assert/strict";
import { test } from "node:test";

import { appRuns, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { click } from "../support/input.mjs";
import { goToStep, showAnswer } from "../support/steps.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { reducedMotion: true, inside: false, ...options });

async function reload(page, stored = {}) {
  await page.evaluate((entries) => {
    for (const [key, value] of entries) localStorage.setItem(`kafka-lab.${key}`, value);
  }, Object.entries(stored));
  await page.reload();
  await appRuns(page);
}

async function answer(page, offset) {
  await page.getByRole("spinbutton").fill(offset);
  await page.getByRole("spinbutton").press("Enter");
  return page.locator(".verdict").innerText();
}

test("the glossary is searchable, and separates a word's meanings", async () => {
  const page = await open("#/glossary?q=commit");
  const meanings = page.locator(".glossary > :first-child dd dt");
  assert.deepEqual(await meanings.allInnerTexts(),
    ["Offset commit", "Committed record", "Transaction commit", "Committed metadata"]);
  await page.getByRole("searchbox").fill("Epoch");
  assert.match((await meanings.allInnerTexts()).join(), /Leader epoch.*Producer epoch/);
  await page.getByRole("searchbox").fill("<b>xyzzy");
  await page.getByText("No term matches").waitFor();
  await closeClean(page);
});

test("answers survive a reload, and missed questions can be tried again from the last page", async () => {
  const page = await open("#/02/queue");
  const verdict = await answer(page, "1");
  await reload(page);
  assert.equal(await page.locator(".verdict").innerText(), verdict);
  await goToStep(page, "#/02/keep");
  await reload(page);
  await showAnswer(page, click);
  await page.goto(`${lab.address}#/review`);
  await page.getByText("0 of 2 right").waitFor();
  await axeFindsNothing(page, "missed questions");
  await page.getByRole("link", { name: "Try again" }).first().click();
  await answer(page, "4");
  await page.getByRole("link", { name: "Back to your review" }).click();
  await page.getByText("0 of 2 right").waitFor();
  assert.equal(await page.locator(".review-missed li").count(), 1);
  await page.locator(".review-missed h2:focus").waitFor();
  const { y } = await page.locator(".review-missed li").boundingBox();
  assert.ok(y > 0 && y < page.viewportSize().height, "the missed question is in view");
  assert.deepEqual((await page.locator("main").innerText()).match(/of \d+ scenes/g), ["of 13 scenes"]);
  await closeClean(page);
});

// On a short phone, a question arrives between the picture and the bar, whichever way the reader comes to it.
import assert from "node:assert/strict";
import { test } from "node:test";

import { IS_FULL, LESSONS, closeClean, useLab } from "../harness.mjs";
import { tap } from "../support/input.mjs";
import { isStill } from "../support/stage.mjs";
import { readOn, showAnswer, stepRoutes } from "../support/steps.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();

async function open(route, options) {
  const page = await lab.open(route, { width: 390, inside: false, ...options });
  await page.setViewportSize({ width: 390, height: 664 });
  return page;
}

/** The question's text starts below the picture. It ends above the bar, unless it needs more room than there is. */
async function assertQuestionInView(page) {
  await page.locator(".ask-controls").waitFor();
  await layoutSettled(page);
  const [picture, text, bar] = await page.evaluate(() => [".stage-top", "#ask-text", ".shortcuts"]
    .map((selector) => document.querySelector(selector).getBoundingClientRect().toJSON()));
  const where = `${page.url()}: the question is at ${text.top}..${text.bottom}, the room ${picture.bottom}..${bar.top}`;
  assert.ok(text.top >= picture.bottom, where);
  assert.ok(text.bottom <= bar.top || text.top <= picture.bottom + 40, where);
}

for (const scene of IS_FULL ? LESSONS : ["04", "08"]) {
  test(`every question of ${scene} arrives in view when the reader presses on`, async () => {
    const page = await open(`#/${scene}`, { reducedMotion: scene !== "08" });
    let questions = 0;
    for (const route of await stepRoutes(page, ".beats[aria-label=Steps]")) {
      await tap(page.locator(".beat-controls .continue"));
      await page.locator(`.beat.open:has(> h2 a[href="${route}"]) .piece`).first().waitFor();
      await readOn(page, tap, async () => {
        await assertQuestionInView(page);
        questions += 1;
        await showAnswer(page, tap);
      });
    }
    assert.ok(questions > 0);
    await closeClean(page);
  });
}

test("so does one that is reached with Play, or tried again", async () => {
  const page = await open("#/08");
  await tap(page.locator(".beat-controls .continue"));
  await page.locator(".beat.open .piece").first().waitFor();
  await isStill(page);
  await tap(page.locator(".transport-play"));
  await assertQuestionInView(page);
  await showAnswer(page, tap);
  await tap(page.getByRole("button", { name: "Try again" }));
  await assertQuestionInView(page);
  await closeClean(page);
});

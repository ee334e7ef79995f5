// On a phone and in a narrow column, a scene's title, its questions and their verdicts are in view without scrolling.
import assert from "node:assert/strict";
import { test } from "node:test";

import { IS_FULL, LESSONS, SHORT_PHONE, closeClean, useLab } from "../harness.mjs";
import { click } from "../support/input.mjs";
import { showAnswer } from "../support/steps.mjs";
import { atRest, outOfReach, readStop, walkStops } from "../support/stops.mjs";

const lab = await useLab();
const open = (route, viewport) => lab.open(route, { viewport, reducedMotion: true, inside: false });

/** Its link to the event is only shown with the tools. */
const VERDICT = ".verdict p:not(.verdict-event)";
const COLUMN = { width: 680, height: 700 };
/** Without LAB_FULL, only the samples are walked. */
const PLACES = [
  { name: "390 x 664", viewport: SHORT_PHONE, sample: "05" },
  { name: "360 x 640", viewport: { width: 360, height: 640 }, sample: "07" },
  { name: "680 x 700", viewport: COLUMN },
  { name: "an embed of 680 x 700", viewport: COLUMN, isEmbed: true },
];

/** Runs in the page. The parts of the header that overlap the next one, or cut their own text off. */
function crowdedInHeader() {
  const parts = [...document.querySelectorAll(".kicker, .path-label, .page-tools, .transport-inside, .site-menu")]
    .map((part) => ({ part, box: part.getBoundingClientRect() })).filter(({ box }) => box.width > 0);
  const overlap = (one, other) => one.left < other.right - 1 && other.left < one.right - 1
    && one.top < other.bottom && other.top < one.bottom;
  return parts.filter(({ part, box }) => part.matches(".path-label") && part.scrollWidth > part.clientWidth + 1
    || parts.some((other) => other.part !== part && overlap(box, other.box))).map(({ part }) => part.textContent);
}

/** Gives the first answer on offer. A wrong one has the longer verdict. */
async function guess(page) {
  await page.locator(".ask-number button").first().click();
  await page.getByRole("button", { name: "Check answer" }).click();
}

for (const { name, viewport, sample, isEmbed } of PLACES) {
  for (const lesson of LESSONS.filter((lesson) => IS_FULL || lesson === sample)) {
    test(`the title and the questions of ${lesson} in ${name}`, async () => {
      const page = await open(isEmbed ? `#/embed/v1/${lesson}?panels=prose` : `#/${lesson}`, viewport);
      const problems = [];
      const note = (what, all) => problems.push(...all.map((it) => `${new URL(page.url()).hash}: ${what}: ${it}`));
      const reach = async (selector) => note("out of reach", await page.evaluate(outOfReach, selector));
      await atRest(page);
      await reach(isEmbed ? "h1" : "h1, .lead, .toy-start");
      note("crowded", await page.evaluate(crowdedInHeader));
      let questions = 0;
      const visit = async () => {
        note("crowded", await page.evaluate(crowdedInHeader));
        const { hasQuestion, showsPicture, overflow } = await page.evaluate(readStop);
        if (!hasQuestion) return;
        if (!showsPicture || overflow > 1) note("the picture", [`is covered, or ${overflow} px too high`]);
        await reach(await page.locator(".verdict").count() > 0 ? VERDICT : ".ask");
      };
      await walkStops(page, visit, click, (page) => {
        questions += 1;
        return guess(page);
      });
      assert.deepEqual(problems, []);
      assert.ok(questions > 0);
      await closeClean(page);
    });
  }
}

test("a question's own stop leads back to its text, keeps its verdict, and opens at once for another try", async () => {
  const page = await open("#/04/slow", SHORT_PHONE);
  const [text, question] = [page.locator(".being-read"), page.locator("#ask-text")];
  const shown = async () => {
    await atRest(page);
    return [await text.isVisible(), await question.isVisible()];
  };
  assert.deepEqual(await shown(), [true, false]);
  await page.getByRole("link", { name: "Go to the question" }).tap();
  assert.deepEqual(await shown(), [false, true]);
  await page.locator("#ask-text:focus").waitFor();
  await page.getByRole("button", { name: "Back", exact: true }).tap();
  assert.deepEqual(await shown(), [true, false]);
  await showAnswer(page, click);
  await page.getByRole("button", { name: "Try again" }).tap();
  assert.deepEqual(await shown(), [false, true]);
  await page.reload();
  await page.locator(".ask-controls").waitFor();
  assert.deepEqual(await shown(), [false, true]);

  const check = page.getByRole("button", { name: "Check answer" });
  await check.tap();
  await page.getByText("Answer first").waitFor();
  await page.locator(".ask-words button").first().tap();
  // However slow the machine is, the second press is then part of a double press.
  await page.evaluate(() => document.documentElement.style.setProperty("--double-press", "1000s"));
  await check.dblclick({ delay: 50 });
  await atRest(page);
  assert.equal(new URL(page.url()).hash, "#/04/slow");
  assert.deepEqual(await page.evaluate(outOfReach, VERDICT), []);
  await closeClean(page);
});

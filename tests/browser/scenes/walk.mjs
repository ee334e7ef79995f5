// Walks a scene once, along its path and through its cards, answering every question and trying every exercise.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { LESSONS, ROOT, closeClean, everyNth } from "../harness.mjs";
import { headline, search } from "../support/checker.mjs";
import { click, tabAndEnter } from "../support/input.mjs";
import { LAYOUT_SCENES, areInView, controlsAreInReach } from "../support/layout.mjs";
import { seekToEnd } from "../support/stage.mjs";
import { readOn, walkSteps } from "../support/steps.mjs";
import { attack } from "../support/workshop.mjs";

/** A plain `./lab test` walks these. */
export const SMOKE_LESSONS = ["04", "05a"];

/** Half of the other lessons, dealt alternately so that both test files take about as long. */
export const halfOfLessons = (half) =>
  LESSONS.filter((scene) => !SMOKE_LESSONS.includes(scene)).filter((_, index) => index % 2 === half);

async function playOpening(page) {
  await page.locator(".toy-demo").click();
  await page.locator(".toy-goal.has-result").waitFor();
}

/** Gives the first answer on offer, whether or not it is correct. */
async function guess(page, press) {
  await press(page.locator(".ask-number button:enabled").first());
  await press(page.locator(".ask-controls .primary"));
  assert.match(await page.locator(".beat.open .verdict").innerText(), /^(Right|No), /);
}

/** Presses each button in turn, and returns the outcome of the run that it starts. */
async function outcomesOf(page, buttons) {
  const outcomes = [];
  for (const button of await buttons.all()) {
    await button.click();
    await seekToEnd(page);
    outcomes.push(await page.locator(".stage-outcome p:not(.note)").first().innerText());
    assert.equal(await buttons.and(page.locator("[aria-pressed=true]")).count(), 1, "one is shown at a time");
  }
  return outcomes;
}

/** What to do in each kind of practice step. */
const EXERCISES = {
  async build(page) {
    await page.getByText("This cluster runs on your code.").waitFor();
    await attack(page);
    assert.equal(await page.locator(".workshop .conditions .missed").count(), 1, "the naive version breaks a promise");
    await page.locator(".is-now > .workshop-decision").waitFor();
  },
  async challenge(page) {
    await page.locator(".beat.open .conditions li:not(.holds)").first().waitFor();
    await page.locator(".beat.open button", { hasText: "Show a solution" }).click();
    await seekToEnd(page);
    await page.locator(".verdict", { hasText: "That is one solution." }).waitFor();
  },
  async card(page) {
    assert.notEqual(await page.locator(".beat.open .card").innerText(), "");
  },
  async myths(page) {
    const outcomes = await outcomesOf(page, page.locator(".myths > li > button"));
    assert.ok(outcomes.length >= 3 && outcomes.length <= 5, `${outcomes.length} myths`);
    for (const outcome of outcomes) assert.doesNotMatch(outcome, /\?|^$/);
  },
  async search(page) {
    await search(page);
    assert.match(await headline(page), /^Record m\d was acknowledged and then lost/);
    await page.getByRole("button", { name: "Watch it happen" }).click();
    await seekToEnd(page);
    await page.locator(".stage-svg text", { hasText: "the new leader lacks it" }).waitFor();
  },
  async pipeline(page) {
    await search(page);
    await page.locator(".pipeline-attacks > li", { hasText: /[1-9][\d,]+ states/ }).first().waitFor();
  },
};

/** The ids of the steps that ask a question, according to the scene's source. */
function questionsOf(scene) {
  const source = readFileSync(join(ROOT, "web/content", scene, "scene.toml"), "utf8");
  return [...source.matchAll(/^\[ask\.([\w-]+)\]/gm)].map(([, step]) => step);
}

/** A sample of LAYOUT_SCENES is read by keyboard and with motion, the others by mouse and with reduced motion. */
export async function walkScene(lab, scene) {
  const checksLayout = everyNth(5, LAYOUT_SCENES).includes(scene);
  const press = checksLayout ? tabAndEnter : click;
  const page = await lab.open(`#/${scene}`, { reducedMotion: !checksLayout });
  const answer = async () => {
    if (checksLayout) await areInView(page, ".ask");
    await guess(page, press);
  };
  const asked = [];
  let hasEnded = false;
  await playOpening(page);
  await walkSteps(page, press, async (step) => {
    if (await page.locator(".beat.open .practice").count() > 0) {
      if (checksLayout) await controlsAreInReach(page, step);
      await EXERCISES[step.split("-")[0]]?.(page);
      hasEnded ||= step === "card";
    } else if (await readOn(page, press, answer)) {
      asked.push(step);
    }
  });
  assert.deepEqual(asked.sort(), questionsOf(scene).sort());
  assert.ok(hasEnded);
  await closeClean(page);
}

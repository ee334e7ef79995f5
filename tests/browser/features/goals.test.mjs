// The goals at the end of steps: missed, won, shown and skipped.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, SCENES, closeClean, everyNth, useLab } from "../harness.mjs";
import { handle, onCard } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { openEmbed } from "../support/embed.mjs";
import { click, tabAndEnter, tap } from "../support/input.mjs";
import { isStill } from "../support/stage.mjs";
import { readOn } from "../support/steps.mjs";
import { layoutSettled } from "../support/waiting.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();
const INPUTS = [["mouse", click, 1440], ["touch", tap, 390], ["keyboard", tabAndEnter, 1440]];

function goalsOf(scene) {
  const file = join(ROOT, "web/content", scene, "goals.toml");
  const tables = existsSync(file) ? readFileSync(file, "utf8").split(/^\[/m).slice(1) : [];
  return tables.map((table) => {
    const moves = (key) => JSON.parse(table.match(new RegExp(`^${key} = (.*)`, "m"))[1]);
    return { step: `${scene}/${table.split("]")[0]}`, win: moves("win"), lose: moves("lose") };
  });
}

const verdict = (page, hasText) => page.locator(".step-goal-verdict", { hasText }).waitFor();
const howToAct = (page) => page.viewportSize().width === 390 ? "Tap a machine" : "Use the buttons";
/** On a phone, an experiment's own way back has the place of "Continue". */
const next = (page) => page.locator(".beat-controls .continue:visible, .experiment-controls .primary").first();

async function openGoal(step, options) {
  const page = await lab.open(`#/${step}`, { inside: false, reducedMotion: true, ...options });
  await readOn(page);
  await verdict(page, howToAct(page));
  return page;
}

/** Presses the move's button on the picture, or else on the card of its machine or position. */
async function makeMove(page, name, press) {
  const owner = name.match(/\((?:producer )?([^(']+)[^(]*\)$/)[1];
  const machine = `^(\\w+ )?${owner}($|[,:.]| frozen)`;
  const label = new RegExp(name.startsWith("Move to") ? `^${owner} reads` : machine, "i");
  const shape = page.locator(".stage-area").getByRole("button", { name: label }).first();
  await shape.scrollIntoViewIfNeeded();
  await layoutSettled(page);
  if (await handle(page, name).isVisible()) {
    await press(handle(page, name));
  } else {
    // Within the picture, the arrow keys move the focus instead of Tab.
    await (press === tabAndEnter ? shape.press("Enter") : press(shape));
    await press(onCard(page, name));
  }
  await isStill(page);
  await verdict(page, /^(Not|You did it)/);
}

/** Runs in the page: nothing covers the goal's sentence or its verdict, and the picture is in the window too. */
function isAllInView() {
  const isUncovered = (element) => {
    const { left, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 2, y)));
  };
  return [...document.querySelectorAll(".step-goal h3, .step-goal-verdict")].every(isUncovered)
    && document.querySelector(".stage-area").getBoundingClientRect().top >= 0;
}

const goals = SCENES.filter((scene) => scene !== "09").flatMap(goalsOf);
const cases = goals.flatMap((goal) => INPUTS.map((input) => [goal, input]));
for (const [{ step, win, lose }, [input, press, width]] of everyNth(16, cases)) {
  test(`by ${input}, the goal of ${step} is missed, won and left`, async () => {
    const page = await openGoal(step, { width });
    const state = () => page.evaluate((scene) => [
      location.hash, localStorage.getItem(`kafka-lab.attempt.${scene}`), document.querySelector("figcaption").innerText,
    ], step.split("/")[0]);
    const before = await state();
    for (const name of lose) await makeMove(page, name, press);
    await verdict(page, /^Not/);
    await press(button(page, "Start over"));
    await verdict(page, howToAct(page));
    for (const name of win) await makeMove(page, name, press);
    await verdict(page, "You did it");
    await page.waitForFunction(isAllInView);
    await press(next(page));
    await verdict(page, "back where the story left off");
    assert.deepEqual(await state(), before);
    await press(next(page));
    await page.waitForURL(({ hash }) => hash !== before[0]);
    await closeClean(page);
  });
}

test("Do it for me makes its moves one by one, and Undo hands over to the learner", async () => {
  const page = await openGoal("01/second");
  assert.equal(await page.locator(".beat-controls .primary").count(), 0, "Next doesn't compete with the goal");
  await button(page, "Do it for me").click();
  await verdict(page, "That is one way");
  const { win } = goals.find(({ step }) => step === "01/second");
  assert.deepEqual(await page.locator(".step-goal-moves li").allTextContents(), win);
  await axeFindsNothing(page, "a goal");
  await button(page, "Undo").click();
  await verdict(page, "Not there yet");
  await makeMove(page, win.at(-1), click);
  await verdict(page, "You did it");
  await closeClean(page);
});

test("a goal is skipped with one press", async () => {
  const page = await openGoal("01/second");
  await next(page).click();
  await page.waitForURL(/01\/down$/);
  await closeClean(page);
});

test("an embed only has goals if it allows experiments", async (t) => {
  for (const attribute of ["experiments", ""]) {
    const element = `<kafka-lab scene="01" beat="second" panels="prose" ${attribute}></kafka-lab>`;
    const { page, frame } = await openEmbed(t, lab, element);
    await readOn(frame);
    await frame.locator("figcaption", { hasText: "Both consumers got every record" }).waitFor();
    assert.equal(await frame.locator(".goal-late").count(), attribute ? 1 : 0);
    await closeClean(page);
  }
});

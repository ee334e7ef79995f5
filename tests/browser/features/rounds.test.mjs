// Rounds by hand: played by mouse, touch and keyboard, saved, graded, and carried into the editor.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SHORT_PHONE, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { assertInView, lastMessage, openEmbed, validStatements } from "../support/embed.mjs";
import { click, tabAndEnter, tap } from "../support/input.mjs";
import { layoutSettled } from "../support/waiting.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();
const SCENES = ["04", "04a", "05", "05a", "06", "07", "08"];
const RIGHT_REASON = /Any replica|Outside the ISR|one power cut|is behind has|arrives late|goes unread|zombie.s batch/;

const open = (route, options) => lab.open(route, { inside: false, reducedMotion: true, ...options });
const next = (view) => view.locator(".round .is-next");
const inputs = (view) => view.locator(".board-inputs input");
const verdict = (view, hasText) => view.locator(".round .verdict", { hasText }).waitFor();
const reason = (view, name) => view.locator(".round-reasons").getByRole("button", { name });
const isSolved = (page, scene) =>
  page.evaluate((key) => /solved:by-hand/.test(localStorage.getItem(key)), `kafka-lab.attempt.${scene}`);

const readBoard = (view) => inputs(view).evaluateAll((all) => all.map((input) =>
  ({ type: input.type, value: input.type === "range" ? Number(input.value) : input.checked, max: Number(input.max) })));

/** The middle of a slider's thumb at this value, relative to the input. The thumb is 44 px wide. */
async function thumbAt(input, value, max) {
  const box = await input.boundingBox();
  return { box, position: { x: 22 + (box.width - 44) * value / max, y: box.height / 2 } };
}

const WAYS = {
  mouse: {
    options: { width: 1440 },
    press: click,
    choose: click,
    async slide(page, input, from, to, max) {
      const { box, position: start } = await thumbAt(input, from, max);
      const { position: end } = await thumbAt(input, to, max);
      await page.mouse.move(box.x + start.x, box.y + start.y);
      await page.mouse.down();
      await page.mouse.move(box.x + end.x, box.y + end.y, { steps: 3 });
      await page.mouse.up();
    },
  },
  touch: {
    options: { viewport: SHORT_PHONE },
    press: tap,
    choose: tap,
    slide: async (page, input, from, to, max) => input.tap({ position: (await thumbAt(input, to, max)).position }),
  },
  keyboard: {
    options: { width: 1440, theme: "dark" },
    press: tabAndEnter,
    choose: (input) => input.press("Space"),
    async slide(page, input, from, to) {
      for (let step = 0; step < Math.abs(to - from); step++) await input.press(to > from ? "ArrowRight" : "ArrowLeft");
    },
  },
};

/** Plays a round with "Show me", and returns each board as Kafka sets it. */
async function kafkasAnswers(view) {
  const answers = [];
  for (let turn = 0; turn < 3; turn++) {
    await inputs(view).first().waitFor();
    await button(view, "Show me").click();
    await layoutSettled(view);
    answers.push(await readBoard(view));
    await next(view).click();
    await verdict(view, "Kafka does the same");
    await next(view).click();
  }
  return answers;
}

async function setBoard(page, view, way, wanted) {
  await inputs(view).first().waitFor();
  await layoutSettled(view);
  for (const [index, { type, value, max }] of wanted.entries()) {
    const [input, now] = [inputs(view).nth(index), (await readBoard(view))[index].value];
    if (type === "range") await way.slide(page, input, now, value, max);
    else if (value && !now) await way.choose(input);
  }
  assert.deepEqual(await readBoard(view), wanted);
}

const cases = SCENES.flatMap((scene) => Object.keys(WAYS).map((name) => [scene, name]));
for (const [scene, name] of everyNth(10, cases)) {
  test(`by ${name}, the round of ${scene} is only passed without help`, async () => {
    const [route, way] = [`#/${scene}/by-hand?seed=2`, WAYS[name]];
    const helped = await open(route);
    const answers = await kafkasAnswers(helped);
    await reason(helped, RIGHT_REASON).click();
    await helped.getByText("You needed 3 corrections").waitFor();
    assert.equal(await isSolved(helped, scene), false);
    await closeClean(helped);

    const page = await open(route, way.options);
    for (const wanted of answers) {
      await setBoard(page, page, way, wanted);
      assert.match(await page.locator(".board .stage-words").textContent(), /\d/);
      await assertInView(page, ".board .stage-canvas", ".round-step > p");
      await assertInView(page, ".round .workshop-actions", ".round .is-next");
      if (wanted === answers[0]) await axeFindsNothing(page, `the board of ${scene}`);
      await way.press(next(page));
      await verdict(page, "No harm done");
      await way.press(next(page));
    }
    await way.press(reason(page, RIGHT_REASON));
    await page.getByText("You passed this round").waitFor();
    assert.equal(await isSolved(page, scene), true);
    await closeClean(page);
  });
}

test("an embedded round is graded as a challenge is", async (t) => {
  const html = '<kafka-lab scene="08" beat="by-hand" params="seed=2" activity="urn:course:"></kafka-lab>';
  const helped = await open("#/08/by-hand?seed=2");
  const answers = await kafkasAnswers(helped);
  await closeClean(helped);
  const { page, frame } = await openEmbed(t, lab, html);
  for (const wanted of answers) {
    await setBoard(page, frame, WAYS.mouse, wanted);
    await next(frame).click();
    await verdict(frame, "No harm done");
    await next(frame).click();
  }
  await reason(frame, RIGHT_REASON).click();
  await lastMessage(page, "challenge", { beat: "by-hand", solved: true, moves: 4, par: 4 });
  await lastMessage(page, "completed");
  assert.deepEqual(await validStatements(page),
    ["passed", "completed"].map((verb) => `${verb} urn:course:08/challenge/by-hand 1/1`));
  await closeClean(page);
});

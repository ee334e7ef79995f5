// Wins each toy with its own controls, from what the page shows. The clock only runs while the reader watches.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { LESSONS, SHORT_PHONE, appRuns, closeClean, everyNth, partsLoaded, useLab } from "../harness.mjs";
import { labFrame, openHost } from "../support/embed.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { startToy } from "../support/steps.mjs";

const lab = await useLab();

const WIN_MS_MAX = 45_000;
const FRAME_MS = 100;
const REACTION_MS = 500;

const press = (name) => ({ name, act: (hand, frame) => hand.press(frame.getByRole("button", { name, exact: true })) });
const turn = (name, value) => ({ name, act: (hand, frame) => hand.turn(frame.getByRole("slider", { name }), value) });
const choose = (name) => ({ name, act: (hand, frame) => hand.choose(frame.getByRole("radio", { name, exact: true })) });
const note = (text) => ({ selector: ".toy-note", text });
const caption = (text) => ({ selector: ".toy .stage-caption", text });
const picture = (text) => ({ selector: ".toy > .stage > .stage-words", text });
const TICK = { selector: ".toy-tasks .is-done", text: /./ };
const WON = { selector: ".toy-goal.is-won", text: /./ };

/** Moves, and between them what the reader waits for: something on the page, or a number of milliseconds. */
const PLAYS = {
  "01": [turn("Have data", 8), turn("Need data", 8), press("Put a log in the middle")],
  "01a": [turn("linger.ms", 3), TICK, 1_500, press("flush()"), 2_000, press("End the program")],
  "02": [press("Start a new reader"), TICK, turn("readers' speed", 0)],
  "02a": [picture(/Packing: 3 to finish/), picture(/Packing: 2 to finish/), press("Crash and restart"), TICK,
    choose("before work"), 3_000, picture(/Packing: 3 to finish/), press("Crash and restart")],
  "03": [choose("4"), TICK, turn("ada's share", 5)],
  "04": [press("Crash broker 3"), TICK, press("Start broker 3"), turn("broker 3's delay", 6)],
  "04a": [press("Crash broker 1"), TICK, press("Break or mend broker 2"), press("Cut off broker 2")],
  "05": [press("Freeze followers"), note(/Cut its power/), 2_000, press("Cut its power")],
  "05a": [press("Switch the cleaner on"), TICK, turn("customers", 7)],
  "06": [caption(/Paused: checkout/), press("Crash the leader"), caption(/Paused: a follower/),
    press("Crash the leader")],
  "07": [press("Send a slow order"), note(/is busy/), choose("3"), TICK, choose("cooperative"), choose("2"), 8_000,
    press("Send a slow order"), note(/is busy/), choose("3")],
  "08": [press("Lose a reply"), TICK, choose("on"), 3_000, press("Freeze billing")],
  "failing-work": [press("Take API down"), TICK, 4_000, choose("retry"), press("Take API down"), note(/bad order\?/),
    press("Slip in a bad order")],
  "share-groups": [press("Send a slow video"), TICK, choose("share group"), 3_000, press("Send a slow video")],
  "tiered-storage": [turn("local.retention.ms", 0), TICK, 2_000, press("Add a replica")],
  "follower-reads": [choose("own zone"), TICK, press("Crash broker 2")],
  "why-fast": [turn("linger.ms", 4)],
  "streams-and-tables": [press("Send a click 80 s late"), TICK, turn("grace.ms", 3), press("Send a click 80 s late")],
};

const first = (controls) => controls.filter({ visible: true }).first();

const FINGER = {
  press: (buttons) => first(buttons).tap(),
  choose: (radios) => first(radios.locator("..")).tap(),
  async turn(sliders, position) {
    const { width, height } = await first(sliders).boundingBox();
    const share = position / Number(await first(sliders).getAttribute("max"));
    await first(sliders).tap({ position: { x: 10 + share * (width - 20), y: height / 2 } });
    assert.equal(await first(sliders).inputValue(), String(position));
  },
};

const KEYBOARD = {
  press: (buttons) => first(buttons).press("Enter"),
  choose: (radios) => first(radios).press("Space"),
  async turn(sliders, position) {
    const from = Number(await first(sliders).inputValue());
    for (let presses = Math.abs(position - from); presses > 0; presses -= 1) {
      await first(sliders).press(position > from ? "ArrowRight" : "ArrowLeft");
    }
  },
};

/** Runs in the page. `watch` plays until it sees the cue or its time is up, and returns how long that took. */
function holdClock(frameMs) {
  let now = 0;
  performance.now = () => now;
  window.watch = async (limitMs, { selector, text } = {}) => {
    const [start, matches] = [now, (part) => text.test(part.textContent)];
    while (now - start < limitMs && !(selector && [...document.querySelectorAll(selector)].some(matches))) {
      now += frameMs;
      await new Promise((resolve) => { requestAnimationFrame(() => setTimeout(resolve)); });
    }
    return now - start;
  };
}

/** Returns the same play, with the time that each wait took in its place. */
async function play(frame, hand, steps) {
  const timed = [];
  let spentMs = 0;
  for (const step of steps) {
    if (step.act) {
      await step.act(hand, frame);
      timed.push(step);
      continue;
    }
    const wait = typeof step === "number" ? [step] : [WIN_MS_MAX - spentMs, step];
    timed.push(await frame.evaluate((wait) => window.watch(...wait), wait));
    spentMs += timed.at(-1);
    if (spentMs >= WIN_MS_MAX) assert.fail(`${timed.map((it) => it.name ?? it)}: ${await inWords(frame)}`);
  }
  return timed;
}

const inWords = async (frame) => (await frame.locator(".toy .stage-words, .toy-note").allTextContents()).join("\n");

async function win(scene, hand, options) {
  const page = await lab.open("about:blank", { clock: "real", waitForApp: false, ...options });
  await page.addInitScript(holdClock, FRAME_MS);
  await page.goto(`${lab.address}#/${scene}`);
  await appRuns(page);
  await page.locator(".toy-box .picture svg text").first().waitFor();
  await startToy(page, hand.press);
  if (options.reducedMotion && scene !== "01") await hand.press(page.getByRole("button", { name: "Play" }));
  const steps = PLAYS[scene].flatMap((step) => (step.act ? [REACTION_MS, step] : [step]));
  const timed = await play(page, hand, [...steps, WON]);
  const ending = await page.locator(".toy .stage-caption").textContent();
  await closeClean(page);
  return { timed, ending };
}

const seconds = (timed) => timed.reduce((sum, step) => sum + (step.act ? 0 : step), 0) / 1000;

for (const scene of everyNth(9, LESSONS, 5)) {
  test(`the toy of ${scene} is won by touch on a phone`, async (t) => {
    const { timed } = await win(scene, FINGER, { viewport: SHORT_PHONE });
    t.diagnostic(`${seconds(timed)} s`);
  });

  test(`the toy of ${scene} is won by keyboard under reduced motion, and as a figure`, async (t) => {
    const { timed, ending } = await win(scene, KEYBOARD, { reducedMotion: true });
    t.diagnostic(`${seconds(timed)} s`);
    // A figure has no goal, so the same moves at the same times have to end in the same way.
    const folder = scratchFolder();
    writeFileSync(join(folder, "index.html"), `<!doctype html><link rel="icon" href="data:,">
      <script src="${lab.address}embed.js" defer></script>
      <body style="width: 680px"><kafka-lab figure scene="${scene}" beat="opener"></kafka-lab>`);
    const page = await openHost(t, lab, folder, { clock: "real", reducedMotion: false });
    await page.addInitScript(holdClock, FRAME_MS);
    await page.reload();
    const frame = await labFrame(page);
    await frame.locator(".toy-box .picture svg text").first().waitFor();
    await partsLoaded(frame);
    await play(frame, KEYBOARD, timed);
    assert.equal(await frame.locator(".toy .stage-caption").textContent(), ending);
    await closeClean(page);
  });
}

// An experiment on a lesson's picture, and the way back.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, useLab } from "../harness.mjs";
import { handle, onCard } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { click, tabAndEnter, tap } from "../support/input.mjs";
import { isStill } from "../support/stage.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { inside: false, reducedMotion: true, ...options });
const caption = (page, hasText) => page.locator("figcaption", { hasText }).waitFor();
const inWords = (page) => page.locator(".stage-words").textContent();

const [BROKER, CHECKOUT] = [/^broker 1($|[,:.])/i, /^(producer )?checkout($|[,:.])/i];
const INPUTS = [["keyboard", tabAndEnter, 1440], ["mouse", click, 1440], ["touch", tap, 390]];

for (const [name, press, width] of everyNth(2, INPUTS)) {
  test(`by ${name}, the story goes on from the picture, is left and is returned to`, async () => {
    const page = await open("#/01/append", { width });
    // A phone's picture has no buttons: the story's action is in the bar, and the others are on a machine's card.
    const use = async (label, machine) => {
      const inBar = page.locator(".continue", { hasText: label });
      const shapes = page.locator(".stage").getByRole("button", { name: machine });
      if (width === 390 && machine) await press(shapes.first());
      const control = width !== 390 ? handle(page, label) : machine ? onCard(page, label) : inBar;
      await control.waitFor();
      await press(control);
    };
    await use("Send Bo's order");
    await caption(page, "Bo’s order is the first record");
    await isStill(page);
    const story = await inWords(page);
    await use("Crash (broker 1)", BROKER);
    await use(/^Send .*checkout/, CHECKOUT);
    await caption(page, /(no answer for|yet to send) 1 record: broker 1/);
    await page.locator(".is-set-aside").waitFor();
    await use("Start (broker 1)", BROKER);
    await caption(page, "stored at offset 1");
    if (name !== "keyboard") await axeFindsNothing(page, "an experiment");
    await press(button(page, "Undo"));
    await caption(page, /(no answer for|yet to send) 1 record: broker 1/);
    await press(button(page, "Back to the story"));
    await caption(page, "Bo’s order is the first record");
    assert.equal(await inWords(page), story);
    await use("Send cy +70");
    await page.waitForURL(/01\/next$/);
    await closeClean(page);
  });
}

// Whole scenes on a phone, by touch alone: every step passes axe, and its controls are at most one tap away.
import { test } from "node:test";

import { THEMES, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { tap } from "../support/input.mjs";
import { LAYOUT_SCENES, controlsAreInReach } from "../support/layout.mjs";
import { readOn, showAnswer, walkSteps } from "../support/steps.mjs";
import { animationFrames } from "../support/waiting.mjs";

const lab = await useLab();

async function answer(page) {
  await axeFindsNothing(page, page.url());
  await showAnswer(page, tap);
}

for (const scene of everyNth(5, LAYOUT_SCENES)) {
  test(`scene ${scene} on a phone, along its path and through its cards`, async () => {
    const page = await lab.open(`#/${scene}`, { width: 390, reducedMotion: true });
    await axeFindsNothing(page, page.url());
    let visited = 0;
    await walkSteps(page, tap, async (step) => {
      visited += 1;
      await page.emulateMedia({ colorScheme: THEMES[visited % THEMES.length] });
      await animationFrames(page);
      await controlsAreInReach(page, step);
      const wasAsked = await readOn(page, tap, answer);
      if (!wasAsked) await axeFindsNothing(page, page.url());
    });
    await closeClean(page);
  });
}

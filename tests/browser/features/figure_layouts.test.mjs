// A figure behaves like an image in its page's layout, however late embed.js arrives.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { SHORT_PHONE, closeClean, useLab } from "../harness.mjs";
import {
  GALLERY_STEPS, copyFigures, firstFigureIsLive, measureFigures, serveLayouts,
} from "../support/figure_layouts.mjs";
import { layoutShift } from "../support/embed.mjs";

const lab = await useLab();
const DELAY_MS = 1_000;
const HAND_WRITTEN = '<div><kafka-lab figure scene="04" beat="slow"></kafka-lab></div>';

test("copied figures neither widen nor shift a page, and nor does a hand-written one after them", async (t) => {
  const author = await lab.open("#/contents", { reducedMotion: true });
  const [first, ...others] = await copyFigures(author, lab.address, GALLERY_STEPS);
  await author.context().close();
  // As the manual says, only the first keeps its script.
  const figures = [first, HAND_WRITTEN, ...others.map((html) => html.replace(/^<script src.*\n/, ""))];
  for (const { layout, address } of await serveLayouts(t, figures)) {
    for (const viewport of [SHORT_PHONE, { width: 1280, height: 900 }]) {
      const page = await lab.open("about:blank", { viewport, waitForApp: false });
      await page.route("**/embed.js", (route) => sleep(DELAY_MS).then(() => route.continue()));
      await page.goto(address);
      await page.waitForFunction(firstFigureIsLive);
      await page.getByRole("button", { name: "Replay" }).first().waitFor();
      const [{ overflow, boxes }, shift] = [await page.evaluate(measureFigures), await layoutShift(page)];
      const found = `${layout} at ${viewport.width}: shift ${shift.toFixed(4)}, boxes ${boxes.join(" | ")}`;
      t.diagnostic(found);
      // A phone's browser widens its viewport instead of scrolling.
      const fits = boxes.every(([x, , width, height]) => x + width <= viewport.width && width > 150 && height > 250);
      assert.ok(overflow === 0 && fits && shift < 0.02, found);
      await closeClean(page);
    }
  }
});

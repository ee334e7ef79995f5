// How quickly the design canvas responds, with six topics and the live model running.
import assert from "node:assert/strict";
import { test } from "node:test";

import { useLab } from "../harness.mjs";
import { SIX_TOPICS, button, openCanvas, select, typeDesign } from "../support/canvas.mjs";

const lab = await useLab();

async function openSixTopics() {
  const page = await openCanvas(lab, "#/09/payments", { clock: "real", reducedMotion: false });
  await typeDesign(page, SIX_TOPICS);
  await select(page, "topic-0");
  await page.locator(".design-transfer").first().waitFor();
  return page;
}

/** The milliseconds from a click until a frame has been painted in which `selector` contains `text`. */
const timeUntil = (control, selector, text) => control.evaluate(async (element, [selector, text]) => {
  const start = performance.now();
  element.click();
  do await new Promise(requestAnimationFrame);
  while (!document.querySelector(selector).textContent.includes(text));
  await new Promise((resolve) => { setTimeout(resolve); });
  return Math.round(performance.now() - start);
}, [selector, text]);

test("an edit shows within 100 ms", async (t) => {
  const page = await openSixTopics();
  const times = [];
  for (const count of ["18", "24", "36", "48"]) {
    times.push(await timeUntil(button(page, count), ".design-canvas", `${count} partitions`));
  }
  times.push(await timeUntil(button(page, "+ Consumer"), ".design-canvas", "consumers"));
  t.diagnostic(`edits: ${times.join(", ")} ms`);
  assert.ok(Math.max(...times) < 100);
});

test("an attack on six topics ends within 3 s", async (t) => {
  const page = await openSixTopics();
  const ms = await timeUntil(button(page, "Attack this design"), ".canvas-status", "promises kept");
  t.diagnostic(`${ms} ms`);
  assert.ok(ms < 3_000);
});

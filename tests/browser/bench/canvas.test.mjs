// How quickly the design canvas responds, with a large design and the live model running.
import assert from "node:assert/strict";
import { test } from "node:test";

import { useLab } from "../harness.mjs";
import { SIX_TOPICS, button, dragWire, openCanvas, select, tab, typeDesign } from "../support/canvas.mjs";
import { buildFulfilment } from "../support/fulfilment.mjs";
import { click } from "../support/input.mjs";

const lab = await useLab({ isBenchmark: true });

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
  while (!new RegExp(text).test(document.querySelector(selector).textContent));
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

test("with a join and a retry topic, an edit takes 100 ms, the first verdict 1 s and the last 5 s", async (t) => {
  const page = await openCanvas(lab, "#/09/own", { clock: "real", reducedMotion: false });
  await buildFulfilment(page, { press: click, join: dragWire });
  await select(page, "topic-2");
  const edits = [];
  for (const count of ["18", "24", "12"]) {
    edits.push(await timeUntil(button(page, count), "[data-setting=partitions]", `${count} partitions`));
  }
  const first = await timeUntil(button(page, "Attack now"), ".canvas-promises", "broken");
  const last = first + await timeUntil(page.locator(".canvas-status"), ".canvas-status", "promises kept");
  t.diagnostic(`edits: ${edits.join(", ")} ms; first verdict: ${first} ms; last: ${last} ms`);
  assert.ok(Math.max(...edits) < 100 && first < 1_000 && last < 5_000);
});

const WORKED_DESIGNS = ["Click counts", "Alerts with a lookup", "A news feed", "Change capture", "A job queue",
  "Retried payments", "An archive"];

for (const title of WORKED_DESIGNS) {
  test(`in “${title}”, an edit takes 100 ms and an attack 5 s`, async (t) => {
    const page = await openCanvas(lab, "#/09/own", { clock: "real", reducedMotion: false });
    await page.getByText("Start from a real system").click();
    await button(page, title).click();
    await page.locator(".canvas-title", { hasText: title }).waitFor();
    const ms = await timeUntil(button(page, "Attack this design"), ".canvas-status", "kept");
    const rivalMs = await timeUntil(button(page, "State your trade-off"), ".canvas-panel", "Predict one gain|Pick one");
    await page.keyboard.press("Escape");
    await tab(page, "Consequences");
    await select(page, "topic-0");
    await page.locator(".design-transfer").first().waitFor();
    const edits = [];
    for (const count of ["18", "24", "6"]) {
      edits.push(await timeUntil(button(page, count), "[data-setting=partitions]", `${count} partitions`));
    }
    t.diagnostic(`edits: ${edits.join(", ")} ms; attack: ${ms} ms; trade-off: ${rivalMs} ms`);
    assert.ok(Math.max(...edits) < 100 && ms < 5_000);
  });
}

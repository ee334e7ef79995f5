// How quickly the design canvas responds, with a large design and the live model running.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SHORT_PHONE, useLab } from "../harness.mjs";
import { SIX_BROKERS, SIX_TOPICS, button, dragWire, openCanvas, select, tab, typeDesign } from "../support/canvas.mjs";
import { buildFulfilment } from "../support/fulfilment.mjs";
import { click } from "../support/input.mjs";
import { startDesign, timeEdits, timeUntil } from "./edits.mjs";

const lab = await useLab({ isBenchmark: true });

const openPayments = (options) => openCanvas(lab, "#/09/payments", { clock: "real", reducedMotion: false, ...options });

test("an edit shows within 100 ms", async (t) => {
  const times = await timeEdits(await openPayments(), SIX_TOPICS);
  t.diagnostic(`edits: ${times.join(", ")} ms`);
  assert.ok(Math.max(...times) < 100);
});

test("an attack on six topics ends within 3 s", async (t) => {
  const page = await openPayments();
  await startDesign(page, SIX_TOPICS);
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

/** Runs in the page. Tasks under 50 ms aren't reported. */
function watchLongTasks() {
  window.longestTaskMs = 0;
  new PerformanceObserver((list) => {
    window.longestTaskMs = Math.max(window.longestTaskMs, ...list.getEntries().map(({ duration }) => duration));
  }).observe({ type: "longtask" });
}

for (const [name, options] of Object.entries({ "a desktop": {}, "a phone's screen": { viewport: SHORT_PHONE } })) {
  test(`on ${name}, the plot's first points come within 2 s, and no task takes over 250 ms`, async (t) => {
    const page = await openPayments(options);
    await typeDesign(page, SIX_BROKERS);
    await page.evaluate(watchLongTasks);
    const [status, others] = [page.locator(".canvas-status"), page.getByRole("group", { name: "Other designs" })];
    const attackMs = await timeUntil(button(page, "Attack this design"), ".canvas-status", "kept");
    const firstMs = await timeUntil(status, ".canvas-frontier", "yours");
    const lastMs = firstMs + await timeUntil(status, ".canvas-frontier", "also keeps every promise");
    await others.getByRole("button", { name: /^one zone:/ }).locator("text").click();
    const duelMs = await timeUntil(button(others, "Compare the two"), ".canvas", "Predict one gain");
    const taskMs = Math.round(await page.evaluate(() => window.longestTaskMs));
    t.diagnostic(`attack: ${attackMs} ms; then first points: ${firstMs} ms; all attacked: ${lastMs} ms`);
    t.diagnostic(`comparison: ${duelMs} ms; longest task: ${taskMs || "under 50"} ms`);
    assert.ok(firstMs < 2_000 && taskMs <= 250);
  });
}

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

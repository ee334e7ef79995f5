// How many states a second the checker looks at in the browser, on one thread, compiled as the worker is; and how long
// the question takes that the page begins with, from the press of the button to the answer.
import assert from "node:assert/strict";
import { test } from "node:test";

import { launch, openPage, startSite } from "../harness.mjs";
import { measures, startMeasures } from "../support/measures.mjs";

const STATES = 737_794;
const A_SECOND_WANTED = 1_000_000;
const ANSWER_MS_MAX = 1_000;
const ROUNDS = 5;

test("KIP-320 with three replicas, two records and three epochs", async (t) => {
  const [browser, site] = await Promise.all([launch(), startMeasures(measures.workerWasm)]);
  const page = await browser.newPage();
  await page.goto(site.address);
  const rounds = await page.evaluate(async (count) => {
    const lab = await import("./kafka_lab_measures.js");
    await lab.default();
    const timed = (symmetry) => {
      const before = performance.now();
      return { symmetry, states: lab.count_kip_320(symmetry), ms: performance.now() - before };
    };
    return Array.from({ length: 2 * count }, (_, round) => timed(round % 2 === 1));
  }, ROUNDS);
  await browser.close();
  await site.close();
  assert.ok(rounds.filter(({ symmetry }) => !symmetry).every(({ states }) => states === STATES));
  for (const [symmetry, what] of [[false, "states"], [true, "orbits"]]) {
    const rates = rounds.filter((round) => round.symmetry === symmetry).map(({ states, ms }) => states / ms * 1000);
    const best = Math.max(...rates);
    const median = rates.sort((a, b) => a - b)[Math.floor(ROUNDS / 2)];
    t.diagnostic(`${what}: median ${(median / 1e6).toFixed(2)} million a second, best ${(best / 1e6).toFixed(2)}`);
    assert.ok(best > A_SECOND_WANTED, `${what}: ${best} a second`);
  }
});

test("the question that the page begins with", async (t) => {
  const [browser, site] = await Promise.all([launch(), startSite()]);
  const page = await openPage(browser, `${site.address}#/checker`);
  const button = page.getByRole("button", { name: "Search", exact: true });
  await button.waitFor();
  const times = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    if (round > 0) await page.reload();
    await button.waitFor();
    times.push(await page.evaluate(() => new Promise((done) => {
      const button = [...document.querySelectorAll("button")].find((it) => it.textContent.trim() === "Search");
      const before = performance.now();
      const seen = new MutationObserver(() => {
        if (document.querySelector(".checker-answer h2")) done(performance.now() - before);
      });
      seen.observe(document.body, { childList: true, subtree: true });
      button.click();
    })));
  }
  await browser.close();
  await site.close();
  times.sort((a, b) => a - b);
  t.diagnostic(`${times.map((ms) => Math.round(ms)).join(", ")} ms, the worker's start among it`);
  assert.ok(times[0] < ANSWER_MS_MAX, `${times[0]} ms`);
});

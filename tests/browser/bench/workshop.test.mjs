// For every starting point and subtly wrong solution: the time from "Attack it" to the verdict, and the
// longest task meanwhile.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { BUILD_SCENES, button, editor, solutionOf, startsOf } from "../support/workshop.mjs";

const REFUTED_MS_MAX = 2_000;
const PASSED_MS_MAX = 10_000;
const TASK_MS_MAX = 250;

const SOLUTIONS = join(ROOT, "core/crates/parts/tests/solutions");
const solutions = readdirSync(SOLUTIONS)
  .filter((name) => name.endsWith(".rhai"))
  .map((name) => ({ name, passes: false, code: readFileSync(join(SOLUTIONS, name), "utf8") }));

const lab = await useLab({ isBenchmark: true });

/** Runs in the page. Tasks under 50 ms aren't reported. */
async function timeAttack() {
  const tasks = [];
  const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries()));
  observer.observe({ type: "longtask" });
  await new Promise(requestAnimationFrame);
  const start = performance.now();
  document.querySelector(".workshop-actions .primary").click();
  while (!document.querySelector(".outcome-first")) await new Promise(requestAnimationFrame);
  const ms = performance.now() - start;
  await new Promise(requestAnimationFrame);
  const taskMs = Math.max(0, ...[...tasks, ...observer.takeRecords()].map(({ duration }) => duration));
  observer.disconnect();
  const [passed, refuted] = [".workshop-pass", ".workshop-steps"].map((it) => document.querySelector(it) !== null);
  return { ms, taskMs, passed, refuted };
}

for (const scene of BUILD_SCENES) {
  test(`attacks in scene ${scene}`, async (t) => {
    const page = await lab.open(`#/${scene}/build`, { clock: "real", inside: false });
    const tooSlow = [];
    const [definition] = (await editor(page).inputValue()).match(/fn \w+\(/);
    const [firstLevel, lastLevel] = await page.locator(".workshop-levels button").all();
    const starts = startsOf(scene).map((name) => ({ name, passes: false, code: "" }));
    starts.push({ name: "the solution", passes: true, code: solutionOf(scene) });
    for (const { name, passes, code } of [...starts, ...solutions.filter((it) => it.code.includes(definition))]) {
      await firstLevel?.click();
      // Choosing a starting point also clears the last verdict.
      await button(page, code ? starts[0].name : name).click();
      // The wrong solutions are wrong about the whole rule.
      if (code && !passes) await lastLevel?.click();
      if (code) await editor(page).fill(code);
      await animationFrames(page);
      const { ms, taskMs, passed, refuted } = await page.evaluate(timeAttack);
      const task = taskMs ? Math.round(taskMs) : "under 50";
      const result = `${name}: ${passed ? "passed" : "refuted"} in ${Math.round(ms)} ms, longest task ${task} ms`;
      t.diagnostic(result);
      assert.deepEqual([passed, refuted], [passes, !passes], name);
      if (ms > (passes ? PASSED_MS_MAX : REFUTED_MS_MAX) || taskMs > TASK_MS_MAX) tooSlow.push(result);
    }
    assert.deepEqual(tooSlow, []);
    await closeClean(page);
  });
}

// How long opening day takes to judge with ten parts in the interpreter, and its longest task meanwhile.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";

const lab = await useLab({ isBenchmark: true });

/** Runs in the page. Tasks under 50 ms aren't reported. */
async function timeRetry(button) {
  const tasks = [];
  const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries()));
  observer.observe({ type: "longtask" });
  await new Promise(requestAnimationFrame);
  const start = performance.now();
  button.click();
  do await new Promise(requestAnimationFrame);
  while (!document.querySelector(".day-progress").hidden);
  const ms = performance.now() - start;
  await new Promise(requestAnimationFrame);
  const taskMs = Math.max(0, ...[...tasks, ...observer.takeRecords()].map(({ duration }) => duration));
  observer.disconnect();
  return [ms, taskMs].map(Math.round);
}

test("the whole day is judged within 5 s, and no task takes over 250 ms", async (t) => {
  const page = await lab.open("#/opening-day", { clock: "real", inside: false, reducedMotion: false });
  const [list, editor] = [page.locator("details", { hasText: "Edit a part" }), page.locator(".day-editor textarea")];
  const retry = page.getByRole("button", { name: "Retry this chapter" });
  async function edit(index) {
    await list.evaluate((details) => { details.open = true; });
    await list.getByRole("button").nth(index).click();
  }
  const parts = [];
  for (let index = 0; index < 10; index++) {
    await edit(index);
    const wrong = await editor.inputValue();
    const [, name] = wrong.match(/fn (\w+)\(/);
    const right = readFileSync(join(ROOT, `core/crates/parts/reference/${name}.rhai`), "utf8");
    parts.push({ name, versions: { wrong, right } });
    await editor.fill(right);
    await retry.click();
  }
  await page.getByText("10 of 10 parts are yours").waitFor();
  const tooSlow = [];
  for (const [index, { name, versions }] of parts.entries()) {
    for (const [version, code] of Object.entries(versions)) {
      await edit(index);
      await editor.fill(code);
      const [ms, taskMs] = await retry.evaluate(timeRetry);
      const result = `${name}, ${version}: ${ms} ms, longest task ${taskMs || "under 50"} ms`;
      t.diagnostic(result);
      if (ms > 5_000 || taskMs > 250) tooSlow.push(result);
    }
  }
  assert.deepEqual(tooSlow, []);
  await closeClean(page);
});

// Accessibility checks.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

import { partsLoaded } from "../harness.mjs";
import { animationFrames } from "./waiting.mjs";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** axe-core's rules (WCAG 2.2 A and AA, and its best practices) on what the page shows now; `what` names it. */
export async function axeFindsNothing(page, what) {
  await partsLoaded(page);
  if (!await page.evaluate(() => "axe" in window)) await page.evaluate(axe);
  // Under reduced motion, what has changed in a picture fades in, and has less contrast for a moment.
  await animationFrames(page);
  await page.waitForFunction(() =>
    !matchMedia("(prefers-reduced-motion: reduce)").matches || !document.querySelector(".picture g[opacity]"));
  // Only violations are listed in full. Listing every element that passes takes as long again.
  const { violations, passes } = await page.evaluate(() =>
    window.axe.run(document, { resultTypes: ["violations"] }));
  assert.ok(passes.length > 10, `axe looked at the page: ${passes.length} rules passed`);
  const found = violations.flatMap(({ id, help, nodes }) => nodes.map(({ target, failureSummary }) =>
    `${what}: ${id}: ${help}: ${target.join(" ")}\n    ${failureSummary}`));
  assert.deepEqual(found, []);
}

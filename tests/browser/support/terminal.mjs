// The sandbox's terminal.
import { runCommand } from "./stage.mjs";
import { animationFrames } from "./waiting.mjs";

/** @typedef {import("playwright-core").Page} Page */

/**
 * Waits until the sandbox has stopped simulating.
 * @param {Page} page
 */
export async function settled(page) {
  await page.locator('.live[aria-busy="false"]').waitFor();
  await animationFrames(page);
}

/**
 * What the current tab has printed since its last input.
 * @param {Page} page
 * @returns {Promise<string>}
 */
export const lastOutput = (page) => page.locator(".shell-log > div").evaluateAll((rows) =>
  rows.slice(rows.findLastIndex((row) => row.matches(".is-input")) + 1).map((row) => row.textContent).join("\n"));

/**
 * Enters a line or a block while the clock is paused, and returns the output of its last line.
 * @param {Page} page
 * @param {string} text
 */
export async function enter(page, text) {
  await runCommand(page, text);
  await settled(page);
  return lastOutput(page);
}

// Playing a drill, on its own page or in a frame.
import { enter, settled } from "./terminal.mjs";

/** @typedef {import("./terminal.mjs").Page} Page */

/**
 * The consumer group in the drill's task.
 * @param {Page} page
 */
export async function groupOf(page) {
  await settled(page);
  return page.locator(".drill-task code").first().innerText();
}

/**
 * Asks for a verdict, and returns its text.
 * @param {Page} page
 */
export async function check(page) {
  await page.getByRole("button", { name: "It is fixed" }).click();
  await page.locator(".drill-checks").waitFor();
  await settled(page);
  return page.locator(".drill-result").innerText();
}

/**
 * Solves `late-invoices`, with any seed.
 * @param {Page} page
 */
export async function solveDrill(page) {
  await enter(page, `redeploy ${await groupOf(page)} on.error=skip`);
  return check(page);
}

// Drives scene 09's design canvas.
import { click } from "./input.mjs";

export async function openCanvas(lab, address, options = {}) {
  const page = await lab.open(address, { reducedMotion: true, ...options });
  await page.locator(".canvas, .canvas-late [role=alert]").waitFor();
  return page;
}

export async function openAudit(lab, options = {}) {
  const page = await lab.open("#/audit", { reducedMotion: true, ...options });
  await page.locator("#cluster-text").waitFor();
  return page;
}

/** Follows the audit's first link to the canvas. */
export async function showOnCanvas(page) {
  await page.getByRole("link", { name: "Show it on the canvas" }).first().click();
  await page.getByText("may contain what you pasted").waitFor();
}

export const button = (page, name) => page.getByRole("button", { name, exact: true });
export const tab = (page, name) => page.getByRole("tab", { name }).click();
export const knob = (page, name) => page.locator(`#knob-${name.replaceAll(".", "-")}-0`);

export async function turn(page, name, position, press = click) {
  await press(knob(page, name));
  await press(button(page.locator(".design-dial"), position));
  await press(button(page, "Done"));
}

/** Presses the main button, and returns the promises that broke. */
export async function attack(page, name = "Attack this design", press = click) {
  await press(button(page, name));
  await page.locator(".canvas-status", { hasText: "kept" }).waitFor();
  return page.locator("[data-outcome=broken]").evaluateAll((all) => all.map((row) => row.dataset.promise));
}

// Times edits on the design canvas.
import { button, select, typeDesign } from "../support/canvas.mjs";

/** The milliseconds from a click until a frame has been painted in which `selector` contains `text`. */
export const timeUntil = (control, selector, text) => control.evaluate(async (element, [selector, text]) => {
  const start = performance.now();
  element.click();
  do {
    if (performance.now() - start > 30_000) throw new Error(`${selector} never showed “${text}”`);
    await new Promise(requestAnimationFrame);
  } while (!new RegExp(text).test(document.querySelector(selector).textContent));
  await new Promise((resolve) => { setTimeout(resolve); });
  return Math.round(performance.now() - start);
}, [selector, text]);

/** Leaves the design running, with its first topic's settings open. */
export async function startDesign(page, design) {
  await typeDesign(page, design);
  await select(page, "topic-0");
  await page.locator(".design-transfer").first().waitFor();
}

/** Changes a running design's partitions four times, and then adds a consumer. */
export async function timeEdits(page, design) {
  await startDesign(page, design);
  const times = [];
  for (const count of ["18", "24", "36", "48"]) {
    await page.locator(".design-transfer").first().waitFor();
    times.push(await timeUntil(button(page, count), "[data-setting=partitions]", `${count} partitions`));
  }
  times.push(await timeUntil(button(page, "+ Consumer"), ".design-canvas", "consumers"));
  return times;
}

// How long presses in lessons take.
import { closeClean } from "../harness.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep, readOn, stepRoutes } from "../support/steps.mjs";
import { animationFrames } from "../support/waiting.mjs";

const PRACTICE = /\/(build|challenge-.*|deployment|search|pipeline|production|myths|card|extras)$/;

/** The milliseconds from a press until the next frame is painted. The fast clock only scales `performance.now`. */
export const pressLatency = (control) => control.evaluate(async (element) => {
  const start = Date.now();
  // Requested first, or it would also wait for the work that the press puts off until after that frame.
  const painted = new Promise((resolve) => void requestAnimationFrame(() => setTimeout(resolve)));
  element.click();
  await painted;
  return Date.now() - start;
});

/** Presses a control in each opener, and starts an experiment in each step. Returns [ms, place], the quickest first. */
export async function timePresses(open, scenes, { hasToys = true } = {}) {
  const presses = [];
  for (const scene of scenes) {
    const page = await open(`#/${scene}`, { inside: false, reducedMotion: true, clock: "fast" });
    const routes = await stepRoutes(page);
    if (hasToys) presses.push([await pressLatency(page.locator(".toy-demo")), scene]);
    for (const route of routes.filter((route) => !PRACTICE.test(route))) {
      await goToStep(page, route);
      await readOn(page);
      await isStill(page);
      await animationFrames(page, 5);
      const handle = page.locator(".handle[data-placed]:not(.is-cue)").first();
      if (await handle.count()) presses.push([await pressLatency(handle), route]);
    }
    await closeClean(page);
  }
  return presses.sort(([a], [b]) => a - b);
}

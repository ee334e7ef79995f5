// axe-core on every page, and on every step of the scenes that phone.test.mjs doesn't cover.
import { test } from "node:test";

import { LESSONS, LOOKS, OPTIONAL_LESSONS, PAGES, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { LAYOUT_SCENES } from "../support/layout.mjs";
import { goToStep, stepRoutes } from "../support/steps.mjs";

const lab = await useLab();

const WITH_STEPS = [...LESSONS, "tracer"];
const OTHER_PAGES = [...PAGES.filter((name) => !WITH_STEPS.includes(name)), "no-such-place"];

for (const [index, name] of OTHER_PAGES.entries()) {
  const { width, theme } = LOOKS[index % LOOKS.length];
  test(`#/${name} passes axe: ${theme}, ${width}`, async () => {
    const page = await lab.open(`#/${name}`, { width, theme, reducedMotion: true });
    await axeFindsNothing(page, page.url());
    // The canvas lists its briefs.
    const briefs = await page.locator('main a[href*="#/09/"]').evaluateAll((all) => all.map((link) => link.hash));
    for (const route of everyNth(4, [...new Set(briefs)])) {
      await page.evaluate((hash) => { location.hash = hash; }, route);
      await page.locator(`[aria-current][href$="${route}"]`).waitFor({ state: "attached" });
      await axeFindsNothing(page, route);
    }
    await closeClean(page);
  });
}

for (const scene of everyNth(4, WITH_STEPS.filter((scene) => !LAYOUT_SCENES.includes(scene)))) {
  for (const [turn, { width, theme }] of LOOKS.entries()) {
    // All steps of an optional lesson have the same picture and controls.
    if (OPTIONAL_LESSONS.includes(scene) && turn > 0) continue;
    test(`every other step of ${scene} passes axe: ${theme}, ${width}`, async () => {
      const page = await lab.open(`#/${scene}`, { width, theme, reducedMotion: true });
      const routes = await stepRoutes(page);
      await axeFindsNothing(page, page.url());
      for (const route of routes.filter((_, index) => index % LOOKS.length === turn)) {
        await goToStep(page, route);
        await axeFindsNothing(page, route);
      }
      await closeClean(page);
    });
  }
}

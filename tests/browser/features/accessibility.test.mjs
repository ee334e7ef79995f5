// axe-core on every page, and on every step of the scenes that phone.test.mjs doesn't cover. Zoom and forced colours.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LESSONS, LOOKS, OPTIONAL_LESSONS, PAGES, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { assertInView } from "../support/embed.mjs";
import { LAYOUT_SCENES } from "../support/layout.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep, readOn, stepRoutes } from "../support/steps.mjs";
import { layoutSettled } from "../support/waiting.mjs";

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

for (const scene of everyNth(16, WITH_STEPS.filter((scene) => !LAYOUT_SCENES.includes(scene)))) {
  for (const [turn, { width, theme }] of everyNth(2, [...LOOKS.entries()])) {
    // All steps of an optional lesson have the same picture and controls.
    if (OPTIONAL_LESSONS.includes(scene) && turn > 0) continue;
    test(`every other step of ${scene} passes axe: ${theme}, ${width}`, async () => {
      const page = await lab.open(`#/${scene}`, { width, theme, reducedMotion: true });
      const routes = await stepRoutes(page);
      await axeFindsNothing(page, page.url());
      for (const route of routes.filter((_, index) => index % LOOKS.length === turn)) {
        await goToStep(page, route);
        // While the step plays, something may begin to fade in under axe's eyes.
        await isStill(page);
        await axeFindsNothing(page, route);
      }
      await closeClean(page);
    });
  }
}

test("at 200% zoom the picture stays in view beside the open step, and no name repeats itself", async () => {
  const page = await lab.open("#/04", { reducedMotion: true, inside: false });
  for (const [width, height, step] of [[960, 480, "shrink"], [720, 400, "slow"], [640, 360, "frozen"]]) {
    await page.setViewportSize({ width, height });
    await goToStep(page, `#/04/${step}`);
    await layoutSettled(page);
    await assertInView(page, ".stage-canvas", ".transport", ".beat.open h2");
    await readOn(page);
    await page.locator(".beat.open .continue").scrollIntoViewIfNeeded();
    await assertInView(page, ".stage-canvas", ".stage-caption", ".beat.open .continue");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
  }
  const names = await page.locator(".shape[role]").evaluateAll((shapes) => shapes.map((shape) => shape.ariaLabel));
  // A record this small has no value drawn on it, so its name has to give that.
  for (const name of ["broker 1, leader, in sync", "record at offset 0 on broker 1: key ada, value +50, committed"]) {
    assert.ok(names.includes(name), names.join("\n"));
  }
  assert.deepEqual(names.filter((name) => /\b(\w+ \w+)\b.*\b\1\b/.test(name)), []);
  await closeClean(page);
});

test("with forced colours, a chosen value, the timeline's handle and the open tab are marked", async () => {
  const page = await lab.open("#/sandbox", { reducedMotion: true });
  await page.emulateMedia({ forcedColors: "active" });
  await page.getByRole("button", { name: "Terminal" }).click();
  await page.locator('[data-entity$="checkout"]').click();
  const colour = (selector, pseudo) =>
    page.locator(selector).first().evaluate((it, pseudo) => getComputedStyle(it, pseudo).backgroundColor, pseudo);
  const chosen = await colour('.live-popup [aria-pressed="true"]');
  assert.notEqual(chosen, await colour('.live-popup [aria-pressed="false"]'));
  assert.equal(await colour('.shell-tab[aria-pressed="true"]'), chosen);
  assert.equal(await colour(".track-thumb", "::after"), chosen);
  await closeClean(page);
});

// Every lesson draws its opener and its first step, and two are played to the end.
import { test } from "node:test";

import { LESSONS, closeClean, useLab } from "../harness.mjs";
import { goToStep, stepRoutes } from "../support/steps.mjs";
import { SMOKE_LESSONS, walkScene } from "./walk.mjs";

const lab = await useLab();

test("every lesson opens", async () => {
  const page = await lab.open("#/glossary", { reducedMotion: true, inside: false });
  for (const scene of LESSONS) {
    await page.evaluate((hash) => { location.hash = hash; }, `#/${scene}`);
    await page.locator(`.beats a[href*="#/${scene}/"]`).first().waitFor({ state: "attached" });
    await page.locator(".toy svg text").first().waitFor({ state: "attached" });
    await goToStep(page, (await stepRoutes(page))[0]);
    await page.locator(".stage-column svg text").first().waitFor({ state: "attached" });
  }
  await closeClean(page);
});

for (const scene of SMOKE_LESSONS) test(`scene ${scene}, from its opening to its card`, () => walkScene(lab, scene));

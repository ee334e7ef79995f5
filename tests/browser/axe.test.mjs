// axe-core's rules (WCAG 2.2 A and AA, and its best practices), on every page and every step.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, describe, test } from "node:test";
import { join } from "node:path";

import { DIST, LOOKS, axeFindsNothing, builtPages, hashRoutes, launch, openPage, startSite } from "./harness.mjs";

/** The steps of every scene, as its built page links to them. */
const STEPS = [...new Set(builtPages().flatMap((folder) => {
  const page = readFileSync(join(DIST, folder, "index.html"), "utf8");
  return [...page.matchAll(/href="[^"]*(#\/[\w-]+\/[\w-]+)"/g)].map(([, route]) => route);
}))];
const sceneOf = (route) => route.split("/")[1];
const SCENES = [...new Set(STEPS.map(sceneOf))];
const OTHERS = [...hashRoutes().filter((route) => !SCENES.includes(sceneOf(route))), "#/no-such-place"];

let browser, site;
before(async () => { [browser, site] = await Promise.all([launch(), startSite()]); });
after(async () => { await browser.close(); await site.close(); });

async function assertNothingFound(page) {
  // What is loaded late is part of the page.
  if (await page.locator(".transport").count() > 0) await page.locator(".drawer").waitFor({ state: "attached" });
  if (await page.locator(".practice").count() > 0) await page.locator(".practice > *").first().waitFor();
  if (await page.locator(".canvas-late").count() > 0) await page.locator(".design").waitFor();
  const closed = page.locator(".acts:not([open]) summary");
  if (await page.locator(".conditions").count() > 0 && await closed.count() > 0) await closed.click();
  await axeFindsNothing(page, page.url());
}

test("every scene has steps to look at", () => assert.ok(STEPS.length > 20, STEPS.join(" ")));
// Each is looked at in one of the looks, the next one in another: what all share is seen in all of them.
for (const [turn, { width, theme }] of LOOKS.entries()) {
  const isOurs = (_, place) => place % LOOKS.length === turn;
  for (const route of OTHERS.filter(isOurs)) {
    test(`${route}, ${theme}, ${width}`, async () => {
      const page = await openPage(browser, site.address + route, { width, theme, reducedMotion: true });
      await assertNothingFound(page);
      await page.context().close();
    });
  }
  for (const scene of SCENES) {
    // One page for all steps of a scene: a reader goes from one to the next, too.
    describe(`the steps of ${scene}, ${theme}, ${width}`, () => {
      let page;
      before(async () => {
        page = await openPage(browser, `${site.address}#/${scene}`, { width, theme, reducedMotion: true });
      });
      after(() => page.context().close());
      test(`#/${scene}`, () => assertNothingFound(page));
      for (const route of STEPS.filter((route) => sceneOf(route) === scene).filter(isOurs)) {
        test(route, async () => {
          await page.evaluate((to) => { window.location.hash = to; }, route);
          await page.waitForFunction((to) => document.querySelector(`[aria-current="step"][href$="${to}"]`), route);
          await assertNothingFound(page);
        });
      }
    });
  }
}

// A scene's one path, its ending, and the cards that come after it.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SCENES, SHORT_PHONE, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { assertInView } from "../support/embed.mjs";
import { goToStep, readOn, stepRoutes } from "../support/steps.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { reducedMotion: true, inside: false, ...options });
const link = (scope, name) => scope.getByRole("link", { name, exact: true });
const sectionIs = (page, hasText) => page.locator(".scene-path [aria-current]", { hasText }).waitFor();

test("the path leads past the round and the part to the shop and on, and a card leads back to the cards", async () => {
  const page = await open("#/05");
  const sections = ["Play", "Learn", "By hand", "In code", "Your shop"];
  assert.deepEqual(await page.locator(".scene-path a").allInnerTexts(), sections);
  await sectionIs(page, "Play");
  await goToStep(page, (await stepRoutes(page, ".beats[aria-label=Steps]")).at(-1));
  await sectionIs(page, "Learn");
  await readOn(page);
  await page.locator(".continue").click();
  await sectionIs(page, "By hand");
  await link(page, "Skip for now").click();
  await sectionIs(page, "In code");
  await link(page, "Skip for now").click();
  await sectionIs(page, "Your shop");
  assert.equal(await page.locator(".beat-controls .primary").getAttribute("href"), "#/05a");

  await link(page, "Go deeper").click();
  const cards = page.locator(".extra");
  await cards.first().waitFor();
  await axeFindsNothing(page, "the cards");
  const routes = await cards.evaluateAll((all) => all.map((card) => card.hash));
  assert.deepEqual(routes.slice(-6).map((route) => route.split("/").at(-1)),
    ["challenge-lose", "challenge-save", "challenge-stop", "search", "production", "myths"]);
  assert.equal(await page.locator(".beat-controls .primary").getAttribute("href"), "#/05a");
  for (const card of [cards.first(), cards.last()]) {
    await card.click();
    await cards.first().waitFor({ state: "detached" });
    await link(page, "Back to the cards").or(page.locator(".beat.open .piece")).first().waitFor();
    await readOn(page);
    await link(page, "Back to the cards").click();
  }
  await link(page.locator(".scene-path"), "In code").click();
  await page.locator(".workshop").waitFor();
  await closeClean(page);
});

test("an embed has the cards too, and doesn't complain about their address", async () => {
  const page = await open("#/embed/v1/04?beat=card&panels=prose");
  await page.locator(".to-more").click();
  await page.locator(".extra", { hasText: "Myths" }).click();
  await page.locator(".myths").waitFor();
  await closeClean(page);
});

for (const scene of everyNth(6, SCENES.filter((scene) => scene !== "09"), 5)) {
  test(`the ending of ${scene} is one screen on a phone, before and after its trouble`, async () => {
    const page = await open(`#/${scene}`, { viewport: SHORT_PHONE });
    await goToStep(page, `#/${scene}/card`);
    for (let isLast = false; !isLast;) {
      await layoutSettled(page);
      await assertInView(page, ".scene-path", ".cluster-canvas", ".cluster-caption", ".to-more", ".shop-action");
      const overflows = await page.evaluate(() => [document.documentElement, document.querySelector(".cluster-canvas")]
        .map((box) => box.scrollHeight - box.clientHeight));
      assert.ok(overflows.every((px) => px <= 1), `${overflows}`);
      isLast = await page.locator(".is-trouble").count() === 0;
      if (!isLast) await page.locator(".is-trouble").tap();
    }
    const [path, menu] = await Promise.all([".scene-path a:last-child", ".site-menu > summary"]
      .map((selector) => page.locator(selector).boundingBox()));
    assert.ok(path.x + path.width <= menu.x);
    await closeClean(page);
  });
}

// The front page's cluster, and the header's links.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LOOKS, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { animationFrames } from "../support/waiting.mjs";

const lab = await useLab();
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const says = (page, hasText) => page.locator(".cluster-caption", { hasText }).waitFor();

async function isRunning(page) {
  await animationFrames(page, 4);
  const before = await page.locator(".counters").textContent();
  await animationFrames(page, 10);
  return before !== await page.locator(".counters").textContent();
}

test("a broker can be crashed and brought back, even with reduced motion", async () => {
  const page = await lab.open("#/", { reducedMotion: true });
  assert.equal(await isRunning(page), false);
  await page.locator('[data-entity="broker 2"]').click();
  await press(page, "Crash broker 2");
  await says(page, "flowing again without broker 2. Not one order was lost.");
  await press(page, "Pause");
  assert.equal(await isRunning(page), false);
  await axeFindsNothing(page, "after the crash");
  await press(page, "Bring broker 2 back");
  await says(page, "Broker 2 has caught up");
  await page.getByRole("link", { name: "Break more in the sandbox" }).click();
  await page.locator(".live").waitFor();
  await closeClean(page);
});

for (const look of LOOKS) {
  test(`the header leads to every section and tool at ${look.width}`, async () => {
    const page = await lab.open("#/contents", look);
    // Only the hosted site has the manual, so release/manual.test.mjs follows that link.
    const [menus, links] = ["summary", 'a[href^="#"]'].map((tag) => page.locator(`.header-nav ${tag}:visible`));
    assert.deepEqual(await menus.allInnerTexts(),
      look.width === 390 ? ["Menu"] : ["Learn", "Practise", "Check your cluster", "Teach"]);
    const pages = [];
    for (const menu of await menus.all()) {
      await menu.click();
      pages.push(...await links.evaluateAll((all) => all.map((link) => link.hash.slice(2))));
    }
    assert.deepEqual(pages, ["contents", "review", "opening-day", "glossary", "conformance", "drills", "sandbox", "09",
      "clients", "incidents", "audit", "checker", "segments", "teachers", "author"]);
    await axeFindsNothing(page, "the menu");
    await links.last().press("Escape");
    await page.locator(".header-nav details:not([open]) summary:focus").press("Enter");
    await links.filter({ hasText: "For teachers" }).click();
    await page.waitForURL(/teachers$/);
    assert.equal(await page.locator(".header-nav [open]").count(), 0);
    await closeClean(page);
  });
}

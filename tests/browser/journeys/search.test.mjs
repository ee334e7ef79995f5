// The search.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { reducedMotion: true, inside: false, ...options });

test("the search loads on first use, and leads to a result by keyboard", async () => {
  const page = await open("#/04/shrink");
  const hasIndex = () => page.diary.requests.some((address) => /\/search[^/]*\.bin$/.test(address));
  assert.ok(!hasIndex());
  await page.keyboard.press("/");
  await page.locator("#search:focus").waitFor();
  await page.keyboard.type("dead letter");
  const drill = page.locator('.search li:nth-child(-n+3) a[href="#/drills/late-invoices"]');
  await drill.waitFor();
  assert.ok(hasIndex());
  assert.doesNotMatch(await drill.innerText(), /dead/i, "it doesn't give the drill's fix away");
  await axeFindsNothing(page, "the search");
  while (await drill.and(page.locator(":focus")).count() === 0) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.locator(".drill-task").waitFor();

  await button(page, "Search the course").click();
  await page.getByRole("searchbox").fill("xylophone");
  await page.getByText("Nothing matches").waitFor();
  await page.getByRole("searchbox").fill("tombstone");
  const first = await page.locator(".search a").first().getAttribute("href");
  await page.keyboard.press("Enter");
  await page.waitForURL((url) => url.hash === first);
  await page.locator(".search").waitFor({ state: "detached" });
  await closeClean(page);
});

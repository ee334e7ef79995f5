// A search that is too large for the worker of the development build.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { headline, search, searchFinished, searchResult } from "../support/checker.mjs";

const lab = await useLab();

test("what would have saved it is the answer to the turned question", async () => {
  const page = await lab.open("#/checker");
  await search(page);
  await headline(page);
  await searchFinished(page);
  const saved = page.locator(".checker-turns .saved").first();
  const steps = await page.locator(".checker-answer > .checker-run > li").count();
  const guards = await page.locator(".checker-turns .turn-no").allInnerTexts();
  const kept = page.locator(".checker-turns").first().locator("li");
  assert.equal(guards.length, await kept.count(), "each that saves it has a step that says no");
  for (const said of guards) {
    const step = Number(said.match(/^At step (\d+) .+\.$/)?.[1]);
    assert.ok(step >= 1 && step <= steps, said);
  }
  assert.equal(await kept.count(), await page.locator(".checker-turns").first().locator(".saved").count());
  const faults = (await saved.innerText()).match(/no loss with up to (\d+) failure/)[1];
  const previous = await headline(page);
  await saved.getByRole("button", { name: "Search with up to 3 failures" }).click();
  await searchResult(page).locator("h2", { hasNotText: previous }).waitFor();
  const said = await headline(page);
  const cost = said.startsWith("No acknowledged record is lost") ? Infinity : said.match(/\((\d+) failure/)?.[1];
  assert.ok(Number(cost) > Number(faults), said);
  await closeClean(page);
});

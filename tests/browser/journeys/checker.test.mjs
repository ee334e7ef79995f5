// “Break my settings”: a question, searched in the worker, and its run on the stage.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { headline, search, searchFinished, searchResult } from "../support/checker.mjs";
import { startsPlaying } from "../support/stage.mjs";

const lab = await useLab();

/** Opens the page; the form is there. */
async function open(route = "#/checker", options = {}) {
  const page = await lab.open(route, options);
  await page.getByRole("button", { name: "Search", exact: true }).waitFor();
  return page;
}

test("the question that the page begins with is answered with a run that plays", async () => {
  const page = await open();
  await search(page);
  const said = await headline(page);
  const [, record, faults, steps] =
    said.match(/^Record (m\d) was acknowledged and then lost \((\d+) failures?, (\d+) steps\)/) ?? [];
  assert.ok(record, said);
  assert.match(await searchResult(page).innerText(), /No simpler run was found among [\d,]+ states/);
  const run = page.locator(".checker-part .checker-run, .checker-answer > .checker-run").first();
  assert.equal(await run.locator("li").count(), Number(steps));
  assert.equal(await run.locator("li.fault").count(), Number(faults));
  assert.equal(await run.locator(".step-sign", { hasText: "acknowledged" }).count(), 1);
  assert.equal(await run.locator(".no-return").count(), 1);
  assert.equal(await page.locator(".stage-column .cell-lost").count(), 0, "nothing is lost before it is played");
  await startsPlaying(page, () => page.getByRole("button", { name: "Watch it happen" }).click());
  await page.keyboard.press("End");
  await page.locator(".stage-column .lost-word").waitFor();
  await searchFinished(page);
  await closeClean(page);
});

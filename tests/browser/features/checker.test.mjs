// "Break my settings": a question, searched in the worker, its answer, the run on the stage.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LOOKS, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { LONG_SEARCH, headline, search, searchFinished, searchResult } from "../support/checker.mjs";
import { startsPlaying } from "../support/stage.mjs";
import { animationFrames, clickAsSoonAs } from "../support/waiting.mjs";

const lab = await useLab();

const link = (knobs) => `#/checker?${Object.entries(knobs).map(([name, value]) => `${name}=${value}`).join("&")}`;
/** Small enough to be looked at whole, and nothing is lost. */
const SAFE = { "replication.factor": 2, "min.insync.replicas": 2, "power.loss": false };

/** Opens the page; the form is there. */
async function open(route = "#/checker", options = {}) {
  const page = await lab.open(route, options);
  await page.getByRole("button", { name: "Search", exact: true }).waitFor();
  return page;
}

const knob = (page, name, value) => page.locator(`input[name="knob.${name}"][value="${value}"]`);
const progress = (page) => page.locator(".checker-form .checker-progress");

test("cancelling after the answer makes no claim about changes that weren't tried", async () => {
  const page = await open();
  await clickAsSoonAs(page, { selector: ".checker-answer", button: "Cancel" }, () => search(page));
  await headline(page);
  await searchFinished(page);
  const said = await searchResult(page).innerText();
  assert.match(said, /stopped before it had tried every change/);
  assert.doesNotMatch(said, /No single setting/);
  await closeClean(page);
});

test("while no run is on it the stage shows the settings", async () => {
  const page = await open();
  const stands = (words) => page.waitForFunction((wanted) =>
    document.querySelector(".stage-words").textContent.includes(wanted), words);
  await stands("ISR {1, 2, 3}, min 2");
  await knob(page, "replication.factor", "2").check();
  await knob(page, "min.insync.replicas", "1").check();
  await stands("ISR {1, 2}, min 1");
  await search(page);
  await page.getByRole("button", { name: "Watch it happen" }).click();
  await page.keyboard.press("End");
  await page.locator(".stage-column .lost-word").waitFor();
  await knob(page, "replication.factor", "3").check();
  await animationFrames(page);
  assert.equal(await page.locator(".stage-column .lost-word").count(), 1, "the run stays");
  await page.locator(".stage-column").getByRole("button", { name: "Reset" }).click();
  await stands("ISR {1, 2, 3}, min 1");
  await closeClean(page);
});

test("without one of its faults the same question is put again, and can be asked", async () => {
  // A false alarm does it, and so does a crash.
  const page = await open(link({ acks: 1, "power.loss": false, faults: 1 }));
  await search(page);
  await headline(page);
  await searchFinished(page);
  const without = page.locator(".checker-turns").last().locator("li");
  const said = await without.first().innerText();
  const told = /^without declaring a working broker dead\s+it still happens: (1 failure, \d+ steps)/;
  const [, cost] = said.match(told) ?? [];
  assert.ok(cost, said);
  await without.first().getByRole("button", { name: "Open this search" }).click();
  await page.locator(".checker-answer h2", { hasText: cost }).waitFor();
  assert.ok(await knob(page, "without", "fence").isChecked(), "the form says what is left out");
  assert.match(await searchResult(page).innerText(), /Limits: .*4 leader epochs, no working brokers declared dead\./);
  const faults = await page.locator(".checker-answer > .checker-run .fault").allInnerTexts();
  assert.ok(faults.length > 0 && !faults.some((fault) => fault.includes("though it works")), String(faults));
  await page.getByRole("button", { name: "Share this search" }).click();
  const other = await lab.open(await page.getByLabel("Link", { exact: true }).inputValue());
  await knob(other, "without", "fence").waitFor({ state: "attached" });
  assert.ok(await knob(other, "without", "fence").isChecked());
  assert.equal(await knob(other, "without", "crash").isChecked(), false);
  await closeClean(other);
  await closeClean(page);
});

test("without a run the answer is the number of states that were seen", async () => {
  const page = await open(link(SAFE));
  await search(page);
  assert.equal(await headline(page), "No acknowledged record is lost within these limits.");
  const text = await searchResult(page).innerText();
  const [, seen] = text.match(/All ([\d,]+) states were checked\. Limits: 3 failures, 1 record, 4 leader epochs/);
  await searchResult(page).locator("summary", { hasText: "States checked" }).click();
  const rows = await page.locator(".checker-levels td").allInnerTexts();
  const numbers = rows.flatMap((row) => row.split("\u00b7").map((number) => Number(number.replaceAll(",", ""))));
  assert.equal(numbers.reduce((sum, number) => sum + number), Number(seen.replaceAll(",", "")));
  assert.doesNotMatch(text, /prove/i);
  await searchFinished(page);
  assert.match(await searchResult(page).innerText(), /Writes can stop after 1 failure/);
  await startsPlaying(page, () => page.getByRole("button", { name: "Watch this happen" }).click());
  await closeClean(page);
});

test("a change starts nothing, and a search can be cancelled and restarted", async () => {
  const page = await open(`${LONG_SEARCH}&unclean.leader.election.enable=true`);
  await knob(page, "unclean.leader.election.enable", "false").check();
  await animationFrames(page);
  assert.equal(await searchResult(page).count() + await progress(page).count(), 0);
  const underWay = { selector: ".checker-form .checker-progress", text: /[1-9][\d,]* states checked/ };
  await clickAsSoonAs(page, { ...underWay, button: "Cancel" }, () => search(page));
  assert.equal(await headline(page), "You cancelled the search before it found an answer.");
  assert.match(await searchResult(page).innerText(), /found [1-9][\d,]* states/);
  await search(page);
  await progress(page).waitFor();
  await closeClean(page);
});

test("a link opens the same question, and what of it is wrong is said", async () => {
  const page = await open();
  await knob(page, "acks", "1").check();
  await knob(page, "replication.factor", "2").check();
  await page.getByRole("button", { name: "Share this search" }).click();
  const address = await page.getByLabel("Link", { exact: true }).inputValue();
  const other = await lab.open(address);
  await other.getByRole("button", { name: "Search", exact: true }).waitFor();
  const checked = (on) => on.locator("fieldset.knob input:checked").evaluateAll((all) =>
    all.map((one) => `${one.name}=${one.value}`));
  assert.deepEqual(await checked(other), await checked(page));
  assert.ok((await checked(other)).includes("knob.acks=1"));
  await closeClean(other);
  await closeClean(page);
  const wrong = await open("#/checker?acks=2&min.insync.replicas=1&colour=red");
  const said = await wrong.getByRole("alert").innerText();
  assert.match(said, /acks=2: expected 0, 1, all/);
  assert.match(said, /colour=red: there is no such setting/);
  assert.ok(await knob(wrong, "min.insync.replicas", "1").isChecked(), "the rest is read");
  await closeClean(wrong);
});

test("by keyboard alone: a knob, Enter, the answer has the focus, the run plays", async () => {
  const page = await open();
  await knob(page, "acks", "all").focus();
  await page.keyboard.press("ArrowLeft");
  assert.ok(await knob(page, "acks", "1").isChecked());
  await page.keyboard.press("Enter");
  await headline(page);
  await page.waitForFunction(() => document.activeElement?.matches(".checker-answer h2"));
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.innerText), "Watch it happen");
  await startsPlaying(page, () => page.keyboard.press("Enter"));
  await closeClean(page);
});

test("the run goes to the sandbox with all that happened", async () => {
  const page = await open(link({ acks: 1 }));
  await search(page);
  await headline(page);
  await searchFinished(page);
  await page.getByRole("button", { name: "Open in the sandbox" }).first().click();
  await page.getByRole("heading", { name: "Sandbox", exact: true }).waitFor();
  await page.locator(".stage-column .lost-word").waitFor();
  await closeClean(page);
});

test("the matrix fills in on the page, and a cell leads to the run that decides it", async () => {
  const page = await open();
  const matrix = page.locator(".matrix");
  await matrix.getByRole("button", { name: "Test every combination" }).click();
  const cell = (world, name) =>
    matrix.locator("details", { hasText: world }).first().getByRole("button", { name }).first();
  const world = "power loss · eligible leader replicas · clean elections";
  const loses = cell(world, /^acks=1, 2 failures: an acknowledged record is lost/);
  await loses.waitFor();
  const said = await loses.getAttribute("aria-label");
  assert.match(await loses.innerText(), /loses/);
  const [, cost] = said.match(/is lost: (\d failures?, \d+ steps)/);
  const keeps = cell(`no ${world}`, /^acks=all, min 1, 0 failures: no loss/);
  const [, states] = (await keeps.getAttribute("aria-label")).match(/, ([\d,]+) states/);
  await matrix.getByRole("button", { name: "Cancel" }).click();
  await matrix.getByRole("button", { name: "Resume", exact: true }).waitFor();
  await loses.click();
  assert.ok((await headline(page)).includes(cost), `${said}; ${await headline(page)}`);
  await page.waitForFunction(() => document.activeElement?.matches(".checker-answer h2"));
  await page.getByRole("button", { name: "Watch it happen" }).waitFor();
  await keeps.click();
  await page.locator(".checker-answer h2", { hasText: "No acknowledged record is lost" }).waitFor();
  assert.ok((await searchResult(page).innerText()).includes(`All ${states} states`), states);
  await closeClean(page);
});

test("scene 06 has the question for each rule of truncation", async () => {
  const page = await open("#/06/search");
  assert.deepEqual(await page.locator(".practice fieldset.knob:visible legend").allInnerTexts(), ["truncation"],
    "the bounds are folded away");
  await search(page);
  assert.match(await headline(page), /^Record m0 was acknowledged and then lost \(2 failures/);
  await startsPlaying(page, () => page.getByRole("button", { name: "Watch it happen" }).click());
  await knob(page, "truncation", "kip-320").check();
  await page.getByText("You have changed the settings.").waitFor();
  await search(page);
  await page.locator(".stage-words", { hasText: "ada" }).waitFor({ state: "attached" });
  assert.doesNotMatch(await page.locator(".stage-words").textContent(), /m0/, "a new search takes the old run away");
  await page.getByRole("button", { name: "Share this search" }).click();
  assert.match(await page.getByLabel("Link", { exact: true }).inputValue(), /#\/06\/search\?.*truncation=kip-320/);
  await closeClean(page);
});

for (const { width, theme } of everyNth(2, LOOKS)) {
  test(`axe finds nothing in an answer, and nothing is wider than the page: ${theme}, ${width}`, async () => {
    const page = await open("#/checker", { theme, width, reducedMotion: true });
    await page.locator("summary", { hasText: "Search limits" }).click();
    await search(page);
    await headline(page);
    await searchFinished(page);
    await page.locator(".drawer").waitFor({ state: "attached" });
    for (const summary of await searchResult(page).locator("summary").all()) await summary.click();
    await axeFindsNothing(page, `${theme}, ${width}`);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    assert.ok(wide <= 0, `${wide} px too wide`);
    await closeClean(page);
  });
}

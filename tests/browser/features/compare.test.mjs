// Two runs side by side, kept in step by virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LOOKS, closeClean, everyNth, useLab } from "../harness.mjs";
import { move } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { isStill, openFork, startsPlaying } from "../support/stage.mjs";

const lab = await useLab();

const text = (page, selector) => page.locator(selector).innerText();
const place = (page) => page.locator(".track").getAttribute("aria-valuetext");
const twice = (page) => page.waitForFunction(() => document.querySelectorAll(".compare-side .stage-svg").length === 4);
const keysOf = (page, side, selector) => page.evaluate(([side, selector]) =>
  [...document.querySelectorAll(".compare-side")[side].querySelectorAll(`[data-key^="${selector}"]`)]
    .map((node) => node.dataset.key), [side, selector]);

async function compared(options) {
  const page = await openFork(lab, options);
  await page.getByRole("button", { name: "Compare the two runs" }).click();
  await twice(page);
  return page;
}

test("the key C goes into comparing and out of it, and the run stays where it was", async () => {
  const page = await openFork(lab);
  const before = await page.locator(".stage-words").textContent();
  await page.keyboard.press("c");
  await twice(page);
  assert.match(await text(page, ".compare-first"), /^Difference at \d+\.\d{3} s\. Only in B: Producer p1's program/);
  assert.match(await place(page), /^\d+\.\d{3} s · events \d+ \| \d+/);
  assert.equal(await page.locator(".compare-side .stage-words").last().textContent(), before);
  await page.keyboard.press("c");
  await page.locator(".compare-both").waitFor({ state: "detached" });
  assert.equal(await page.locator(".stage-words").textContent(), before);
  await closeClean(page);
});

test("without two runs the key does nothing", async () => {
  const page = await lab.open("#/tracer/pull");
  await page.locator(".drawer").waitFor({ state: "attached" });
  await page.keyboard.press("c");
  await page.keyboard.press("ArrowRight");
  assert.equal(await page.locator(".compare-both").count(), 0);
  assert.equal(await page.getByRole("tab", { name: "Differences" }).count(), 0);
  await closeClean(page);
});

test("both runs stay at the same virtual time, mark their differences, and seek to them together", async () => {
  const page = await compared();
  await page.keyboard.press("End");
  await page.waitForFunction(() => document.querySelector('.compare-side [data-key^="beside/"]'));
  const times = await page.evaluate(() =>
    [...document.querySelectorAll(".compare-side .stage-words")].map((words) => words.textContent.split("\n")[0]));
  assert.equal(times[0], times[1]);
  const [left, right] = [await keysOf(page, 0, "beside/"), await keysOf(page, 1, "beside/")];
  assert.ok(left.some((key) => /^beside\/b1\/\d+$/.test(key)), left.join(" "));
  assert.ok(right.some((key) => /^beside\/b1\/\d+$/.test(key)), right.join(" "));
  const rows = await page.locator(".compare-rows tbody tr").allInnerTexts();
  assert.ok(rows.some((row) => /offset \d+/.test(row)), rows.join("\n"));
  // Back at the fork nothing differs.
  await page.keyboard.press("Home");
  await page.getByText("the logs are the same in both runs").waitFor({ state: "attached" });
  assert.deepEqual(await keysOf(page, 1, "beside/"), []);

  await page.keyboard.press("Home");
  await page.getByRole("button", { name: "Next difference" }).click();
  const [, at] = (await text(page, ".compare-first")).match(/First difference at (\S+ s)/);
  assert.ok((await place(page)).startsWith(at), `${await place(page)}, the first difference is at ${at}`);
  const first = await place(page);
  await page.getByRole("button", { name: "Next difference" }).click();
  assert.notEqual(await place(page), first);
  await page.getByRole("button", { name: "Previous difference" }).click();
  assert.equal(await place(page), first);
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowLeft");
  await closeClean(page);
});

test("a run that plays is played on both sides to the end", async () => {
  const page = await compared({ reducedMotion: false });
  await page.locator(".transport-select").first().selectOption({ label: "4×" });
  await startsPlaying(page, () => page.locator(".transport-play").click());
  await page.waitForFunction(() => {
    const track = document.querySelector(".track");
    return track.getAttribute("aria-valuenow") === track.getAttribute("aria-valuemax");
  });
  await isStill(page);
  // The drawer tells of the reader's run, at the same moment.
  const [, , right] = (await place(page)).match(/events (\d+) \| (\d+)/);
  await page.keyboard.press("c");
  await page.locator(".compare-both").waitFor({ state: "detached" });
  assert.equal(await page.locator(".track").getAttribute("aria-valuenow"), right);
  await closeClean(page);
});

test("the drawer lists the differences; one that is chosen is sought in both, and shows both", async () => {
  const page = await openFork(lab);
  await page.getByRole("tab", { name: "Differences" }).click();
  const items = page.locator(".compare-difference");
  assert.ok(await items.count() > 3);
  const time = await items.nth(2).locator(".story-time").innerText();
  await items.nth(2).click();
  await twice(page);
  assert.ok((await place(page)).startsWith(time), `${await place(page)}, chosen was ${time}`);
  await items.first().focus();
  await page.keyboard.press("Enter");
  await page.waitForFunction((time) => document.querySelector(".track").getAttribute("aria-valuetext").startsWith(time),
    await items.first().locator(".story-time").innerText());
  await closeClean(page);
});

test("another act makes another run, and it is compared too; back to the lesson leaves", async () => {
  const page = await compared();
  const before = await text(page, ".compare-first");
  // Before the fork something else is done, which shows first.
  await page.keyboard.press("Home");
  for (let steps = 0; steps < 12; steps += 1) await page.keyboard.press("ArrowRight");
  await move(page, "Consumer c1", /^Poll/);
  await page.waitForFunction((before) => document.querySelector(".compare-first").innerText !== before, before);
  await twice(page);
  await isStill(page);
  assert.match(await text(page, ".forked"), /Your own run, from event \d+/);
  await page.keyboard.press("f");
  await page.locator(".compare-both").waitFor({ state: "detached" });
  assert.equal(await page.locator(".forked").count(), 0);
  assert.equal(await page.locator(".stage-top .stage").count(), 1);
  await closeClean(page);
});

test("a link to a fork opens both runs, at the same moment, and one alone leads on from there", async () => {
  const page = await compared();
  await page.keyboard.press("End");
  for (let steps = 0; steps < 5; steps += 1) await page.keyboard.press("ArrowLeft");
  const stood = await place(page);
  await page.getByRole("button", { name: "Share this moment" }).click();
  const link = await page.locator(".share-address").inputValue();
  const other = await lab.open(link, { reducedMotion: true });
  await twice(other);
  assert.equal(await place(other), stood);
  assert.equal(await text(other, ".compare-first"), await text(page, ".compare-first"));
  assert.equal(await other.locator(".share-notes").count(), 0);
  assert.match(await text(other, ".forked"), /Your own run, from event \d+/);
  await other.getByRole("button", { name: "Stop comparing" }).click();
  await other.locator(".compare-both").waitFor({ state: "detached" });
  await other.keyboard.press("f");
  await other.locator(".forked").waitFor({ state: "detached" });
  // Cut, it plays what is whole and says what is not.
  const cut = await lab.open(link.slice(0, -20), { reducedMotion: true });
  await cut.locator(".share-notes li").first().waitFor();
  assert.ok(await cut.locator(".forked").count() > 0);
  for (const opened of [page, other, cut]) await closeClean(opened);
});

test("a difference in something that the scene hasn't explained yet is left out", async () => {
  const page = await lab.open("#/05/cost", { reducedMotion: true });
  await move(page, "Broker 2", /^Crash/);
  await page.locator(".forked").getByRole("button", { name: "Compare" }).click();
  await twice(page);
  await page.getByRole("tab", { name: "Differences" }).click();
  await page.locator(".compare-difference").first().waitFor();
  const said = await page.locator(".compare-first, .compare-difference").allInnerTexts();
  assert.doesNotMatch(said.join("\n"), /Eligible leaders|epoch/);
  await closeClean(page);
});

test("on a phone both captions stay, over A, B or the difference", async () => {
  const page = await openFork(lab, { width: 390 });
  await page.getByRole("button", { name: "Compare the two runs" }).tap();
  await page.waitForFunction(() => document.querySelectorAll(".compare-side").length === 2);
  const seen = () => page.evaluate(() => [...document.querySelectorAll(".compare-side .stage-canvas, .compare-now")]
    .map((part) => part.getBoundingClientRect().height > 40));
  assert.deepEqual(await seen(), [false, true, false]);
  for (const [name, expected] of [["A", [true, false, false]], ["Difference", [false, false, true]]]) {
    await page.locator(".compare-choice").getByRole("button", { name, exact: true }).tap();
    assert.deepEqual(await seen(), expected, name);
    assert.equal(await page.locator(".compare-side .stage-caption:visible").count(), 2);
  }
  await page.locator(".compare-choice").getByRole("button", { name: "A", exact: true }).tap();
  await page.waitForFunction(() => document.querySelector('.compare-side.shown [data-key^="cell/"]'));
  const wide = await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth);
  assert.ok(wide, "the page does not scroll sideways");
  await closeClean(page);
});

for (const { width, theme } of everyNth(2, LOOKS)) {
  test(`axe finds nothing on both panels, ${theme}, ${width}`, async () => {
    const page = await compared({ theme, width });
    await page.keyboard.press("End");
    await axeFindsNothing(page, "compare");
    if (width === 390) await page.locator(".drawer-open").click();
    await page.getByRole("tab", { name: "Differences" }).click();
    await axeFindsNothing(page, "differences");
    await page.getByRole("tab", { name: "Space-time" }).click();
    await page.locator(".spacetime-svg [role=button]").first().waitFor();
    await page.getByText("In words").click();
    await axeFindsNothing(page, "space-time");
    await page.context().close();
  });
}

// Work survives reloads, navigation, other tabs and bad storage.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { actInChallenge } from "../support/actions.mjs";
import { button, configure, readSetting, showOnCanvas } from "../support/canvas.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();

const open = (route) => lab.open(route, { reducedMotion: true, clock: "real" });
const press = (scope, name) => button(scope, name).click();
const stored = (page) => page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state, location]));

async function newTab(page, route) {
  const tab = await page.context().newPage();
  tab.on("pageerror", (error) => page.diary.errors.push(String(error)));
  await tab.goto(lab.address + route);
  return tab;
}

async function glossaryAndBack(page) {
  await page.goto(`${lab.address}#/glossary`);
  await page.getByRole("heading", { name: "Glossary" }).waitFor();
  await page.goBack();
}

/** The sandbox's time, counters and picture, once its clock has arrived. */
async function cluster(page) {
  // A tab in the background gets few frames.
  await page.bringToFront?.();
  await animationFrames(page);
  await page.locator('.live[aria-busy="false"]').waitFor();
  await animationFrames(page);
  return page.locator(".live-time, .live-counters, .cluster-description").allTextContents();
}

async function crash(page, broker) {
  await cluster(page);
  await page.locator(`.cluster-button[data-entity="broker ${broker}"]`).first().dispatchEvent("click");
  await press(page.locator(".live-popup[open]"), "Crash");
  await page.locator(".live .transport-play").press("ArrowRight");
  return cluster(page);
}

async function reloaded(page) {
  await page.reload();
  return cluster(page);
}

test("each tab gets its cluster back with its time and undo history, until it starts over", async () => {
  const page = await open("#/sandbox");
  const [fresh, mine] = [await cluster(page), await crash(page, 1)];
  await glossaryAndBack(page);
  assert.deepEqual(await cluster(page), mine);
  const tab = await newTab(page, "#/sandbox");
  assert.deepEqual(await cluster(tab), mine);
  const theirs = await crash(tab, 2);
  assert.deepEqual([await reloaded(page), await reloaded(tab)], [mine, theirs]);
  for (const earlier of [mine, fresh]) {
    await press(tab, "Undo");
    assert.deepEqual(await cluster(tab), earlier);
  }
  await press(page, "Start over");
  await page.locator(".live-popup[open] div:has(> .note) > .button").first().click();
  assert.deepEqual(await reloaded(page), fresh);
  await closeClean(page);
});

const BAD_STORAGE = {
  full() {
    for (const area of [localStorage, sessionStorage]) {
      for (let size = 1 << 23; size > 0; size >>= 1) {
        try { area.setItem(size, "x".repeat(size)); } catch { /* A smaller one may fit. */ }
      }
    }
  },
  blocked() {
    for (const name of ["localStorage", "sessionStorage"]) {
      Object.defineProperty(window, name, { get() { throw new DOMException("no", "SecurityError"); } });
    }
  },
};
for (const [name, spoil] of Object.entries(BAD_STORAGE)) {
  test(`with ${name} storage, work survives navigation and the page says that it isn't saved`, async () => {
    const page = await open("#/sandbox");
    await page.evaluate(spoil);
    const mine = await crash(page, 1);
    await page.getByText("storage is full or blocked").waitFor();
    await glossaryAndBack(page);
    assert.deepEqual(await cluster(page), mine);
    await closeClean(page);
  });
}

test("a half-done challenge keeps its moves, which are undone one at a time", async () => {
  const page = await open("#/02/challenge-repair");
  for (const move of ["Poll", "Run balances-v2"]) await actInChallenge(page, "actor/c1", move);
  await page.reload();
  await press(page, "Undo");
  await actInChallenge(page, "actor/c1", "Run balances-v2");
  await glossaryAndBack(page);
  await actInChallenge(page, "actor/c1", "Poll");
  await page.locator(".verdict", { hasText: "Solved in 3 moves" }).waitFor();
  await page.reload();
  await page.getByText("You have solved this before.").waitFor();
  assert.ok(await button(page, "Undo").isDisabled());
  await closeClean(page);
});

test("unmarked actions survive a reload, and another tab's new step", async () => {
  const page = await open("#/author");
  await crash(page, 1);
  await press(page, "Mark step");
  const tab = await newTab(page, "#/author");
  await cluster(tab);
  const mine = await crash(page, 2);
  await press(tab, "Mark step");
  await page.getByText("this tab continues in a copy").waitFor();
  assert.deepEqual(await reloaded(page), mine);
  await press(page, "Mark step");
  await press(page, "Source");
  const source = await page.getByRole("textbox", { name: "The lesson's source" }).inputValue();
  assert.deepEqual(source.match(/^(mark step-|crash )\d$/gm), ["mark step-1", "crash 1", "mark step-2", "crash 2"]);
  await closeClean(page);
});

test("two tabs keep their own code and designs", async () => {
  const page = await open("#/03/build");
  await editor(page).fill("// mine");
  const tab = await newTab(page, "#/03/build");
  await editor(tab).fill(`${await editor(tab).inputValue()} and theirs`);
  const tabs = [[page, "// mine", "0"], [tab, "// mine and theirs", "all"]];
  for (const [each, code] of tabs) {
    await each.bringToFront();
    await each.reload();
    assert.equal(await editor(each).inputValue(), code);
    await each.goto(`${lab.address}#/09/payments`);
    await readSetting(each, "source", "acks");
  }
  for (const [each, , acks] of tabs) await configure(each, "source", { acks });
  for (const [each, , acks] of tabs) {
    await each.reload();
    assert.equal(await readSetting(each, "source", "acks"), `acks=${acks}`);
  }
  await closeClean(page);
});

test("a paste survives navigation without being stored, and Back closes its replay", async () => {
  const page = await open("#/audit");
  const [before, text] = [await stored(page), "Topic: payroll Partition: 0 Leader: 1 Replicas: 1 Isr: 1"];
  await page.locator("#cluster-text").fill(text);
  await press(page, "Check this cluster");
  await page.locator("#watch-finding-0").click();
  await page.locator(".canvas-watch").waitFor();
  await page.goBack();
  await page.locator("#watch-finding-0:focus").waitFor();
  await glossaryAndBack(page);
  await page.locator("#watch-finding-0").waitFor();
  assert.equal(await page.locator("#cluster-text").inputValue(), text);
  await showOnCanvas(page);
  await configure(page, "source", { acks: "0" });
  assert.equal(await stored(page), before.replaceAll("#/audit", "#/09/own"));
  await closeClean(page);
});

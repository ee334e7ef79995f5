// The running sandbox. Most tests keep it paused and move its clock in fixed steps.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { click, tap } from "../support/input.mjs";
import { runCommand } from "../support/stage.mjs";
import { enter, settled } from "../support/terminal.mjs";
import { animationFrames, until } from "../support/waiting.mjs";

const lab = await useLab();

const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const entity = (page, name) => page.locator(`.cluster-button[data-entity="${name}"]:not([tabindex="-1"])`).first();
const popup = (page) => page.locator(".live-popup[open]");
const seconds = async (page) => parseFloat(await page.locator(".live-time").textContent());
const description = (page) => page.locator(".cluster-description").textContent();
const counter = (page, name) => page.locator(".live-counters button", { hasText: name });
const count = async (page, name) => parseInt(await counter(page, name).textContent(), 10);

async function openPaused(address = "#/sandbox", options = {}) {
  const page = await lab.open(address, { reducedMotion: true, clock: "real", ...options });
  await settled(page);
  return page;
}

/** The sandbox's controls, operated in one way. */
function controls(page, press) {
  return {
    async choose(opener, item, row) {
      await press(opener);
      await press(button(row ? popup(page).getByRole("group", { name: row }) : popup(page), item));
      await popup(page).waitFor({ state: "detached" });
    },
    async skip(by) {
      for (let done = 0; done < Math.abs(by); done += 10) await press(button(page, by > 0 ? "+10 s" : "−10 s"));
      await settled(page);
    },
  };
}

test("the clock runs by itself, pauses, scrubs, and stops when the page is left", async () => {
  const page = await lab.open("#/sandbox");
  const before = await count(page, "acknowledged");
  await page.getByRole("combobox", { name: "Speed" }).selectOption("4×");
  await until(async () => await count(page, "acknowledged") > before, "more records are acknowledged");
  await button(page, "Pause").click();
  const paused = await seconds(page);
  await animationFrames(page, 5);
  assert.equal(await seconds(page), paused);
  await page.getByRole("slider").press("Home");
  assert.deepEqual([await seconds(page), await count(page, "acknowledged")], [0, 0]);
  await page.getByRole("slider").press("End");
  await settled(page);
  assert.equal(await seconds(page), paused);
  await button(page, "Play").click();
  await controls(page, click).choose(button(page, "Start over"), "A single broker");
  await entity(page, "broker 2").waitFor({ state: "detached" });
  await button(page, "Start over").click();
  await page.getByRole("link", { name: "Write your own script" }).click();
  await page.getByRole("tab", { name: "Script" }).waitFor();
  await animationFrames(page);
  await closeClean(page);
});

test("a hidden tab does no work, and a long wait shows its progress and can be stopped", async () => {
  const page = await openPaused();
  await button(page, "Terminal").click();
  await runCommand(page, "wait 1h");
  await page.getByRole("progressbar", { name: "Simulating" }).waitFor();
  // Headless tabs are always visible, so this one goes on offering frames.
  const work = await page.evaluate(async () => {
    const nextFrame = requestAnimationFrame.bind(window);
    const setHidden = (value) => {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
    };
    setHidden(true);
    await new Promise(nextFrame);
    const seen = [];
    new MutationObserver(() => seen.push("mutation"))
      .observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
    for (const name of ["requestAnimationFrame", "setTimeout"]) {
      const original = window[name].bind(window);
      window[name] = (...args) => seen.push(name) && original(...args);
    }
    for (let frame = 0; frame < 10; frame += 1) await new Promise(nextFrame);
    const whileHidden = [...seen];
    setHidden(false);
    return whileHidden;
  });
  assert.deepEqual(work, []);
  const hiddenAt = await seconds(page);
  await until(async () => await seconds(page) > hiddenAt, "the clock resumes");
  await button(page, "Stop").click();
  await settled(page);
  assert.ok(await seconds(page) < 3600);
  await closeClean(page);
});

test("on a phone, taps change the cluster, undo it, and open a partition and a group", async () => {
  const page = await openPaused("#/sandbox", { width: 390 });
  const { choose } = controls(page, tap);
  const healthy = await description(page);
  await choose(entity(page, "broker 2"), "Lose the zone");
  await settled(page);
  assert.notEqual(await description(page), healthy);
  await tap(button(page, "Undo"));
  await settled(page);
  assert.equal(await description(page), healthy);
  await tap(entity(page, "producer checkout"));
  await popup(page).waitFor();
  await axeFindsNothing(page, "a menu");
  await tap(button(popup(page), "Close"));
  await choose(entity(page, "partition orders-1"), "Show its replicas");
  await page.locator('[data-key="name/b3"]').waitFor();
  await tap(button(page, "Back to the cluster"));
  await choose(entity(page, "group billing"), "Show it over time");
  await page.locator(".stage-words", { hasText: /group billing/i }).waitFor({ state: "attached" });
  await closeClean(page);
});

test("the lost counter explains its records, and leads to the event that lost them", async () => {
  const page = await openPaused();
  const { choose, skip } = controls(page, click);
  await choose(button(page, "Start over"), "Settings that can lose records");
  await choose(entity(page, "broker 1"), "Cut off, except from clients");
  await skip(20);
  assert.ok(await count(page, "lost") > 0);
  await counter(page, "lost").click();
  assert.match(await popup(page).textContent(), /from producer checkout .*acks=1/);
  await button(popup(page), "Show why").first().click();
  await page.getByRole("tab", { name: "Why", selected: true }).waitFor();
  const causes = await page.locator(".chain > li > .event-link, .reasons").allTextContents();
  assert.ok(causes.length > 3, causes.join("\n"));
  assert.doesNotMatch(causes.join("\n"), /__consumer_offsets|__transaction_state/);
  await closeClean(page);
});

test("a damaged link says so, and the terminal helps, completes and runs commands", async () => {
  const page = await openPaused("#/sandbox?live=2.0.zAAAA&ms=x");
  assert.match(await page.locator(".live-status").textContent(), /couldn't be opened/);
  await button(page, "Terminal").click();
  const line = page.locator(".terminal-line");
  await line.fill("traffic ch");
  await line.press("Tab");
  assert.equal(await line.inputValue(), "traffic checkout ");
  const answers = [["help", /add-broker/], ["help send", /^send checkout/], ["step 1", /doesn't support/],
    ["crash 9", /no broker 9/], ["crash 2", /^$/], ["wait 2s", /^$/]];
  for (const [command, answer] of answers) assert.match(await enter(page, command), answer);
  assert.equal(await seconds(page), 12);
  assert.match(await entity(page, "broker 2").getAttribute("aria-label"), /crashed/);
  await closeClean(page);
});

test("commands find their topic, and stay in the run through a rewind, Compare, a fork and both links", async () => {
  const page = await openPaused();
  const { skip } = controls(page, click);
  const answer = (command) => enter(page, command);
  await button(page, "Terminal").click();
  await answer("elect preferred");
  assert.match(await page.locator(".live-status").textContent(), /orders already has its preferred leader/);
  assert.match(await answer("send checkout key=order-42 value=hello"), /^Stored in orders-0 at offset \d+\.$/);
  for (const command of ["traffic checkout rate=0", "config min.insync.replicas=2", "topic payments"]) {
    assert.equal(await answer(command), "");
  }
  assert.match(await answer("elect preferred"), /which topic\? Use `topic=orders` or `topic=payments`/);
  await skip(10);
  const acknowledged = await count(page, "acknowledged");
  await skip(-10);
  assert.match(await answer("send checkout count=7 partition=2"), /^Stored 7 records in orders-2/);
  await skip(10);
  assert.equal(await count(page, "acknowledged"), acknowledged + 7);

  await button(page, "Compare").click();
  await page.locator(".compare-both").waitFor();
  const outcomes = await page.locator(".live-outcomes").textContent();
  assert.match(outcomes, new RegExp(`${acknowledged} acknowledged.*${acknowledged + 7} acknowledged`));
  await button(page, "Back to the cluster").click();
  await settled(page);
  await button(page, "Share").click();
  const live = await openPaused(await page.locator(".share-address").inputValue());
  await closeClean(page);
  assert.equal(await count(live, "acknowledged"), acknowledged + 7);

  await button(live, "Look inside").click();
  await live.locator(".acts summary").click();
  await runCommand(live, "send checkout key=forked partition=3");
  await live.locator(".forked").waitFor();
  await button(live, "Share this moment").click();
  const fork = await lab.open(await live.locator(".share-address").inputValue(), { reducedMotion: true });
  await closeClean(live);
  await fork.getByRole("tab", { name: "Script" }).click();
  const script = await fork.locator(".script-lines").textContent();
  assert.match(script, /count=7 partition=2.*key=forked value=null partition=3/);
  assert.doesNotMatch(script, /t1/);
  await closeClean(fork);
});

test("a remedy is replayed beside the run, and can replace it", async () => {
  const page = await openPaused();
  const { choose, skip } = controls(page, click);
  await choose(button(page, "Start over"), "Settings that can lose records");
  await choose(entity(page, "broker 1"), "Cut off, except from clients");
  await skip(20);
  assert.ok(await count(page, "lost") > 0);
  await counter(page, "lost").click();
  await popup(page).getByRole("button", { name: /^Try this/ }).first().click();
  await page.locator(".remedy-verdict", { hasText: "The harm is gone." }).waitFor();
  await button(page, "Continue with this fix").click();
  await settled(page);
  assert.equal(await count(page, "lost"), 0);
  await closeClean(page);
});

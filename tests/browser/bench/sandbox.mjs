// The sandbox that the benchmarks use: six brokers, 24 partitions, two groups and 20 records a second.
import assert from "node:assert/strict";

import { openPage } from "../harness.mjs";
import { runCommand } from "../support/stage.mjs";
import { lastOutput } from "../support/terminal.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { watchFrames } from "./trace.mjs";

const SETUP = [
  "remove-producer checkout", "close billing-1", "close billing-2", "add-broker rack=a", "add-broker rack=b",
  "add-broker rack=c", "wait 3s", "delete-topic orders", "topic clicks partitions=24 replication.factor=3", "wait 1s",
  ...["search", "fraud"].flatMap((group) =>
    [1, 2].map((member) => `consumer ${group}-${member} group.id=${group} topic=clicks work.ms=20`)),
  "producer website", "wait 7s", "traffic website rate=20 keys=500 topic=clicks",
];

const button = (page, name) => page.getByRole("button", { name, exact: true });

export async function runCommands(page, ...commands) {
  await button(page, "Terminal").click();
  for (const command of commands) {
    await runCommand(page, command);
    assert.equal(await lastOutput(page), "", command);
    await page.locator('.live[aria-busy="false"]').waitFor({ timeout: 1_800_000 });
  }
  await button(page, "Terminal").click();
  assert.equal(await page.locator(".live-limit").count(), 0);
}

/** Paused, after it has run for `ms`. */
export async function openSandbox(browser, address, ms) {
  const page = await openPage(browser, `${address}#/sandbox`);
  await button(page, "Pause").click();
  await runCommands(page, ...SETUP, `wait ${ms}`);
  const description = await page.locator(".cluster-description").textContent();
  const counts = [/^Broker /gm, /: leader on/g, /^Group .*stable/gm].map((line) => description.match(line).length);
  assert.deepEqual(counts, [6, 24, 2]);
  return page;
}

export async function watchSandbox(browser, page, seconds) {
  await button(page, "Play").click();
  await animationFrames(page, seconds * 10);
  const frames = await watchFrames(browser, page, seconds);
  await button(page, "Pause").click();
  return frames;
}

/** The time from a click until the first frame that has the `result` has been painted. */
const timeClick = (locator, result) => locator.evaluate(async (element, selector) => {
  const start = performance.now();
  element.click();
  do await new Promise(requestAnimationFrame); while (!document.querySelector(selector));
  await new Promise((resolve) => { setTimeout(resolve); });
  return performance.now() - start;
}, result);

/** Crashes a broker from its menu, starts it, and undoes both. Returns the milliseconds of each press. */
export async function timeActions(page) {
  const broker = '.cluster-button[data-entity="broker 2"]';
  const [crashed, running] = [`${broker}[aria-label*="crashed"]`, `${broker}:not([aria-label*="crashed"])`];
  const times = {};
  for (const [action, result] of [["Crash", crashed], ["Start", running]]) {
    times[`menu for ${action}`] = await timeClick(page.locator(broker), ".live-popup[open]");
    times[action] = await timeClick(button(page, action), result);
  }
  times.Undo = await timeClick(button(page, "Undo"), crashed);
  times["Undo again"] = await timeClick(button(page, "Undo"), running);
  return times;
}

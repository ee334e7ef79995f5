// The running sandbox. It stays paused, and its clock is moved in fixed steps.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, partsLoaded, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { click, tabAndEnter } from "../support/input.mjs";
import { settled } from "../support/terminal.mjs";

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

for (const [device, press, theme] of everyNth(2, [["mouse", click, "light"], ["keyboard", tabAndEnter, "dark"]])) {
  test(`build, break, rewind, compare and share a cluster with the ${device} alone`, async () => {
    const page = await openPaused("#/sandbox", { theme });
    const { choose, skip } = controls(page, press);
    const state = (name) => entity(page, name).getAttribute("aria-label");
    await choose(button(page, "+ Broker"), "a");
    await choose(entity(page, "partition orders-0"), "Add a partition");
    await choose(entity(page, "partition orders-0"), "Add a partition");
    await choose(entity(page, "group billing"), "Add a member");
    await skip(10);
    for (const name of ["broker 4", "partition orders-5", "consumer billing-3"]) await entity(page, name).waitFor();

    const leaderNow = async () => (await state("partition orders-0")).match(/leader on (broker \d)/)[1];
    const lag = async () =>
      [...(await description(page)).matchAll(/to do (\d+)/g)].reduce((sum, match) => sum + Number(match[1]), 0);
    const [leader, usualLag] = [await leaderNow(), await lag()];
    await choose(entity(page, leader), "Crash");
    await settled(page);
    assert.match(await description(page), /crashed.*session expires/);
    await axeFindsNothing(page, "a crashed broker");
    await skip(10);
    assert.notEqual(await leaderNow(), leader);
    const peakLag = await lag();
    assert.ok(peakLag > usualLag, await description(page));
    await choose(entity(page, leader), "Start");
    await skip(10);
    assert.doesNotMatch(await description(page), /crashed|out of sync/);
    assert.ok(await lag() < peakLag);
    assert.equal(await count(page, "lost"), 0);

    await skip(-30);
    await choose(entity(page, "producer checkout"), "1", "acks");
    await skip(10);
    assert.match(await state("producer checkout"), /acks=1/);
    assert.match(await state(leader), /crashed/, "the crash happens again");
    await skip(10);
    await press(button(page, "Compare"));
    await page.locator(".compare-both").waitFor();
    assert.match(await page.locator(".live-outcomes").textContent(), /without.*acknowledged.*with it.*acknowledged/);
    const [original, changed] = await page.locator(".compare-side .stage-words").allTextContents();
    assert.match(original, /acks=all/);
    assert.match(changed, /acks=1/);
    await partsLoaded(page);
    await axeFindsNothing(page, "the comparison");
    await press(button(page, "Back to the cluster"));
    await settled(page);

    const picture = async (of) =>
      [await seconds(of), await description(of), await of.locator(".live-counters").textContent()];
    const shown = await picture(page);
    await press(button(page, "Share"));
    const other = await openPaused(await page.locator(".share-address").inputValue(), { reducedMotion: false });
    assert.deepEqual(await picture(other), shown);
    await closeClean(other);
    await closeClean(page);
  });
}

// The sandbox's summary of what went wrong.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { seekToEnd } from "../support/stage.mjs";

const lab = await useLab();

const SCRIPT = `version 1\ncluster brokers=2 controllers=1
producer p1 acks=1
wait 1000
cut 1-2
send p1 key=ada value=1
wait 100
crash 1
wait 12000`;

test("a finding names its setting, and its button goes to the deciding event", async () => {
  const page = await lab.open("#/sandbox?view=script");
  const summary = page.locator(".run-summary");
  await page.locator(".story-routine").waitFor();
  assert.equal(await summary.count(), 0, "a healthy run has no findings");

  await page.getByRole("tab", { name: "Script" }).click();
  await page.getByRole("button", { name: "Edit the script" }).click();
  await page.getByRole("textbox", { name: "Script for this run" }).fill(SCRIPT);
  await page.getByRole("button", { name: "Play this script" }).click();
  await seekToEnd(page);
  await page.getByRole("tab", { name: "Story" }).click();
  await summary.getByText("What went wrong in this run (1)").click();
  assert.match(await summary.innerText(), /Lost: 1 acknowledged record from producer p1.*acks=1/s);
  assert.match(await summary.getByRole("row", { name: /^ISR shrinks/ }).innerText(), /\d/);
  assert.match(await summary.getByRole("row", { name: /^Rebalances/ }).innerText(), /none/);

  await page.locator(".track").press("Home");
  const current = page.locator(".story-line[aria-current]", { hasText: "Broker 2 is now the leader" });
  await current.waitFor({ state: "detached" });
  await summary.getByRole("button", { name: /Broker 2 is now the leader/ }).click();
  await current.waitFor();

  await summary.getByRole("button", { name: /^Try this: Set acks=all/ }).click();
  await page.locator(".remedy-verdict", { hasText: "The harm is gone." }).waitFor();
  await closeClean(page);
});

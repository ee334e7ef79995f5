// What a consumer has been doing, and the counter of failed writes, in the paused sandbox.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { enter, settled } from "../support/terminal.mjs";

const lab = await useLab();

const TROUBLE = [
  "process billing-2 service=cards retries=100",
  "service cards down",
  "producer hasty request.timeout.ms=500 delivery.timeout.ms=1000",
  "wait 500",
  "cut hasty-1", "cut hasty-2", "cut hasty-3",
  "send hasty topic=orders value=1",
];

test("a consumer's menu shows what it has been doing, and failed writes have a counter", async () => {
  const page = await lab.open("#/sandbox", { reducedMotion: true, clock: "real" });
  await settled(page);
  const popup = page.locator(".live-popup[open]");
  const select = (name) => page.locator(`.cluster-button[data-entity="${name}"]:not([tabindex="-1"])`).first().click();
  const press = (scope, name) => scope.getByRole("button", { name, exact: true }).click();

  await select("consumer billing-1");
  const chart = popup.getByRole("figure", { name: "What billing-1 has been doing" });
  assert.match(await chart.locator("svg").textContent(), /work.*polls.*owns.*now.*The longest gap between polls is/);
  assert.match(await chart.locator(".unseen").textContent(), /working on orders-\d offset \d+/);
  await chart.getByLabel("Time shown").selectOption("Last 2 s");
  await chart.locator("svg", { hasText: "2 s ago" }).waitFor();
  await axeFindsNothing(page, "a consumer's chart");
  await press(popup, "Pause its partitions");

  await press(page, "Terminal");
  for (const line of TROUBLE) await enter(page, line);
  await page.locator(".live-counters .harm", { hasText: "1 failed" }).click();
  assert.match(await popup.textContent(), /Failed: .*Checked over the whole run/s);
  await page.keyboard.press("Escape");
  assert.match(await page.locator(".cluster-description").textContent(), /billing-1: paused.*cards is down/s);
  await select("group billing");
  await popup.locator("svg", { hasText: /billing-1.*paused.*billing-2/ }).waitFor();
  await closeClean(page);
});

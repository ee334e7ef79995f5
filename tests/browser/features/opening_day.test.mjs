// The closing shop, and opening day from a wrong part to a shared replay.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();
const open = (route, width = 1440) => lab.open(route, { inside: false, reducedMotion: true, width });
const press = (page, name) => page.getByRole("button", { name }).first().click();
const caption = (page, hasText) => page.locator(".shop .cluster-caption", { hasText }).waitFor();

async function retryWith(page, code) {
  await press(page, "Fix the table");
  await page.locator(".day-editor textarea").fill(code);
  await press(page, "Retry this chapter");
}

test("a phone opens on the shop, and one press shows its trouble", async () => {
  const page = await open("#/02/card", 390);
  await caption(page, "builds a table");
  await layoutSettled(page);
  assert.ok((await page.locator(".shop-head").boundingBox()).y >= 0);
  await press(page, "Keep selling");
  await caption(page, "The disk is full");
  await closeClean(page);
});

test("a wrong part is blamed and repaired, and the day's link leaves a reader's parts alone", async () => {
  const page = await open("#/opening-day");
  for (const name of ["the application's table", "Write your own", "Retry this chapter"]) await press(page, name);
  await caption(page, "add up to 80, but the table says 30");
  await axeFindsNothing(page);
  await retryWith(page, "fn apply_record(balance, amount) { loop {} }");
  await caption(page, "A call of apply_record failed");
  await retryWith(page, readFileSync(join(ROOT, "core/crates/parts/reference/apply_record.rhai"), "utf8"));
  for (let chapter = 1; chapter < 8; chapter++) await press(page, "Next chapter");
  await press(page, "Close the shop");
  await page.getByRole("img", { name: /Your Kafka survived.*1 of 10 parts is yours/ }).waitFor();
  const [picture] = await Promise.all([page.waitForEvent("download"), press(page, "Save the picture")]);
  assert.equal(readFileSync(await picture.path()).toString("latin1", 1, 4), "PNG");
  await press(page, "Share a replay");
  const link = await page.getByRole("dialog").getByRole("textbox").first().inputValue();
  await closeClean(page);

  const reader = await open(new URL(link).hash);
  for (const name of ["their table", "Edit", "Retry this chapter", "Next chapter"]) await press(reader, name);
  await reader.getByRole("link", { name: "Open your own shop" }).click();
  await reader.getByText("0 of 10 parts are yours").waitFor();
  await closeClean(reader);
});

// Finding an incident, and playing it beside its fix.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";

const lab = await useLab();

test("a phone switches between problem and fix, and reduced motion opens at the outcome", async () => {
  const page = await lab.open("#/incidents/offsets-expired", { width: 390, theme: "dark", reducedMotion: true });
  await page.locator(".is-chosen .cluster-canvas", { hasText: "6 reprocessed" }).waitFor();
  await axeFindsNothing(page, "the incident");
  await page.getByRole("button", { name: /^Fix:/ }).tap();
  await page.locator(".is-chosen .counters", { hasText: "6 read" }).waitFor();
  await page.getByRole("link", { name: "Open the fix in the sandbox" }).tap();
  await page.locator(".sandbox .stage-svg").first().waitFor();
  await page.evaluate(() => { location.hash = "#/incidents/unknown"; });
  await page.getByRole("heading", { name: "Page not found" }).waitFor();
  await closeClean(page);
});

test("on a phone, Play is to the left of the timeline", async () => {
  const page = await lab.open("#/incidents/rebalance-loop", { width: 390, reducedMotion: true });
  const [play, track] = await Promise.all([".transport-play", ".track"].map((it) => page.locator(it).boundingBox()));
  assert.ok(play.x + play.width <= track.x && play.y < track.y + track.height, JSON.stringify([play, track]));
  await closeClean(page);
});

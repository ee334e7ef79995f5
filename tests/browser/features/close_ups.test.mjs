// The sandbox's starting points for share groups, tiered storage and follower reads, and their close-ups.
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { settled } from "../support/terminal.mjs";

const lab = await useLab();

const button = (scope, name) => scope.getByRole("button", { name, exact: true }).first();

test("each starting point opens on its close-up, whose menus change the cluster", async () => {
  const page = await lab.open("#/sandbox?start=share-group", { reducedMotion: true, clock: "real" });
  const shows = (hasText) => page.locator(".close-up .stage-words", { hasText }).waitFor({ state: "attached" });
  async function choose(opener, item) {
    await button(page, opener).click();
    await button(page.locator(".live-popup[open]"), item).click();
  }
  async function skip() {
    await button(page, "+10 s").click();
    await settled(page);
  }
  await shows(/job slow: locked by workers-\d/);
  await choose("share group workers", "Send a job that always fails");
  await skip();
  await shows("1 archived");

  await choose("Start over", "Tiered storage");
  await shows("left to the store");
  await choose("remote store", "Down");
  await shows("Remote store: down");

  await choose("Start over", "Reading from followers");
  await shows("reports-1: cross-zone");
  await choose("consumer reports-1", "c");
  await skip();
  await shows("reports-1: same zone");
  await button(page, "Overview").click();
  await page.locator(".cluster-canvas").waitFor();
  await closeClean(page);
});

// The page that shows how the lab compares with Kafka.
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";

const lab = await useLab();

test("a scenario that was played on a real cluster opens in the sandbox", async () => {
  const page = await lab.open("#/conformance", { reducedMotion: true });
  await page.getByText("The record is lost.").first().click();
  await axeFindsNothing(page, "the results");
  await page.locator('details[open] a[href*="#/sandbox?run="]').click();
  await page.locator(".stage-words", { hasText: "Broker 1" }).waitFor({ state: "attached" });
  await closeClean(page);
});

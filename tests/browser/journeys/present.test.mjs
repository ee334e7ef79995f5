// Presenting a scene with a clicker.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, partsLoaded, useLab } from "../harness.mjs";
import { goToStep } from "../support/steps.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();
const open = (route) => lab.open(route, { reducedMotion: true });
const button = (page, name) => page.getByRole("button", { name, exact: true });

async function present(page) {
  await button(page, "Present").click();
  await page.locator(":root[data-presenting] .presenter:focus").waitFor();
  await partsLoaded(page);
}

test("a clicker alone gets from a scene's opener to its end, and saves no progress", async () => {
  const page = await open("#/05a");
  await present(page);
  await page.keyboard.press("PageDown");
  await page.locator(".toy-goal.has-result").waitFor();
  for (let presses = 0; !await page.getByText("That was the last step.").isVisible(); presses += 1) {
    assert.ok(presses < 100, `stuck at ${page.url()}`);
    await page.keyboard.press("PageDown");
    await layoutSettled(page);
  }
  assert.match(page.url(), /card$/);
  await page.evaluate(() => document.exitFullscreen());
  await page.locator(".present-button:focus").waitFor();
  await goToStep(page, "#/05a/table");
  assert.equal(await page.evaluate(() => localStorage.getItem("kafka-lab.attempt.05a")), null);
  await closeClean(page);
});

// What is around every page: the course's scenes, the settings, and the page for a wrong address.
import assert from "node:assert/strict";
import { test } from "node:test";

import { appRuns, closeClean, useLab } from "../harness.mjs";

const lab = await useLab();

test("the front page lists thirteen scenes, and leads to the first, which counts connections", async () => {
  const page = await lab.open("#/");
  const cells = page.locator(".course-cell");
  assert.equal(await cells.count(), 13);
  assert.deepEqual(
    await cells.evaluateAll((all) => all.map((cell) => cell.firstElementChild?.innerText ?? cell.innerText)),
    ["01", "01a", "02", "02a", "03", "04", "04a", "05", "05a", "06", "07", "08", "09"],
  );
  assert.equal(await page.locator("a.course-cell").count(), 13);

  await page.getByRole("link", { name: /^Start:/ }).click();
  // The address changes first, then the page.
  await page.waitForFunction(() => location.hash === "#/01"
    && document.querySelector("h1").textContent.startsWith("Foundations"));
  assert.match(await page.title(), /Foundations/);
  // The heading gets the focus, so that a screen reader announces the new page.
  await page.waitForFunction(() => document.activeElement.tagName === "H1");

  const outcome = page.locator(".toy .stage-caption");
  const wires = page.locator(".toy .wire-line");
  assert.match(await outcome.innerText(), /^30 connections/);
  assert.equal(await wires.count(), 30, "5 programs with data, 6 that need it");
  await page.getByLabel("Need data").press("End");
  assert.match(await outcome.innerText(), /^45 connections/);
  await page.getByRole("button", { name: "Put a log in the middle" }).click();
  assert.match(await outcome.innerText(), /^14 connections/);
  await wires.nth(14).waitFor({ state: "detached" });
  assert.equal(await wires.count(), 14);
  await closeClean(page);
});

test("an address that leads nowhere says what was wanted and what there is", async () => {
  const page = await lab.open("#/no/such<place>");
  assert.match(await page.locator("main").innerText(), /\/no\/such/);
  assert.match(await page.locator("h1").innerText(), /Page not found/);
  await page.locator("main a", { hasText: "How a record is written and read" }).click();
  await page.locator("h1", { hasText: "How a record is written and read" }).waitFor();
  await closeClean(page);
});

test("the reader's paper, text and motion hold, also on the next visit", async () => {
  const page = await lab.open("#/tracer", { theme: "light" });
  const paper = () => page.evaluate(() => getComputedStyle(document.body.parentElement).backgroundColor);
  const light = await paper();
  await page.locator(".settings summary").click();
  await page.getByRole("radio", { name: "Dark" }).check();
  await page.getByRole("radio", { name: "Larger" }).check();
  await page.getByRole("radio", { name: "None" }).check();
  assert.notEqual(await paper(), light);
  await page.reload();
  await appRuns(page);
  const kept = await page.evaluate(() => ({ ...document.documentElement.dataset }));
  assert.deepEqual([kept.theme, kept.text, kept.motion], ["dark", "larger", "reduced"]);
  assert.notEqual(await paper(), light);
  await page.locator(".settings summary").click();
  await page.locator("fieldset", { hasText: "Theme" }).getByLabel("Match my system").check();
  assert.equal(await paper(), light, "the system says light");
  await closeClean(page);
});

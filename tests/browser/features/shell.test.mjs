// The shell: front page, course tape, settings, keys, addresses that lead nowhere.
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

test("where the browser keeps nothing, the settings hold for the visit and the page says so", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  await page.addInitScript(() => {
    Object.defineProperty(window, "localStorage", { get() { throw new DOMException("no", "SecurityError"); } });
  });
  await page.goto(lab.address);
  await appRuns(page);
  await page.locator(".settings summary").click();
  await page.getByRole("radio", { name: "Dark" }).check();
  await page.getByText("storage is full or blocked").waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.dataset.theme), "dark");
  await closeClean(page);
});

test("the first Tab skips to the page; the question mark lists the keys and restores focus", async () => {
  const page = await lab.open("#/tracer");
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.className), "skip");
  await page.keyboard.press("Enter");
  assert.equal(await page.evaluate(() => document.activeElement.id), "main");
  assert.equal(await page.locator("h1").innerText(), "How a record is written and read", "the page is still the same");

  await page.locator(".beat.open h2 a").focus();
  await page.keyboard.press("?");
  const dialog = page.getByRole("dialog", { name: "Keyboard shortcuts" });
  await dialog.waitFor();
  await dialog.getByText("Play or pause").waitFor();
  // The app learns that the dialog has closed from this event, which fires a little later.
  await dialog.evaluate((element) => element.addEventListener("close", () => { window.dialogClosed = true; }));
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => window.dialogClosed);
  await dialog.waitFor({ state: "hidden" });
  await page.waitForFunction(() => document.activeElement.closest(".beat.open") !== null);
  await page.keyboard.press("?");
  await dialog.waitFor();
  await closeClean(page);
});

test("content that can't be fetched is said, and can be asked for again", async () => {
  const page = await lab.open("#/no-such-place");
  const content = /\/tracer(-[0-9a-f]{16})?\.bin$/;
  await page.route(content, (route) => route.abort());
  await page.evaluate(() => { location.hash = "#/tracer"; });
  await page.getByRole("alert").waitFor();
  await page.unroute(content);
  await page.getByRole("button", { name: "Try again" }).click();
  await page.locator(".beat.open").waitFor();
});

test("progress can be forgotten, and had back", async () => {
  const page = await lab.open("#/02/repair");
  await page.evaluate(() => localStorage.setItem("kafka-lab.finished", "02"));
  await page.reload();
  const finished = page.locator(".course-cell.finished");
  await finished.waitFor();
  await page.locator(".settings summary").click();
  await page.getByRole("button", { name: "Reset my progress" }).click();
  assert.equal(await finished.count(), 0);
  assert.equal(await page.evaluate(() => localStorage.getItem("kafka-lab.finished")), "");
  await page.getByText("Progress reset.").getByRole("button", { name: "Undo" })
    .or(page.locator(".settings").getByRole("button", { name: "Undo" })).first().click();
  assert.equal(await finished.count(), 1);
  await closeClean(page);
});

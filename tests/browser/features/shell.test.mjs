// The shell: front page, course tape, settings, keys, addresses that lead nowhere.
import assert from "node:assert/strict";
import { test } from "node:test";

import { appRuns, closeClean, useLab } from "../harness.mjs";

const lab = await useLab();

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

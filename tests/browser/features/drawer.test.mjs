// The tabs of the drawer: story, why, bytes, code and script.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { isStill, moment } from "../support/stage.mjs";

const lab = await useLab();

/** The story tells only what has happened: at the end it tells everything. */
async function openAtTheEnd() {
  const page = await lab.open("#/tracer");
  await page.keyboard.press("End");
  await page.waitForFunction(() => {
    const track = document.querySelector(".track");
    return track.getAttribute("aria-valuenow") === track.getAttribute("aria-valuemax");
  });
  return page;
}

test("the story keeps its latest line in view, seeks on a click, and can show routine events", async () => {
  const page = await openAtTheEnd();
  const latest = page.locator(".story-line[aria-current]");
  await latest.waitFor();
  await page.waitForFunction(() => {
    const { top, bottom } = document.querySelector(".story-line[aria-current]").getBoundingClientRect();
    return top > 0 && bottom <= window.innerHeight;
  });

  const commands = page.locator(".story-line", { hasText: "Command:" });
  assert.equal(await commands.count(), 0);
  const asked = "Broker 2 asks broker 1 for records from offset 5";
  await page.locator(".story-line", { hasText: asked }).last().click();
  assert.ok((await page.locator(".story-line[aria-current]").innerText()).includes(asked));
  await page.getByLabel("Show routine events").check();
  assert.ok(await commands.count() > 0);
  await closeClean(page);
});

test("the story does not tell what is still to come", async () => {
  const page = await lab.open("#/tracer/promise");
  assert.equal(await page.locator(".story-line:visible", { hasText: "high watermark to 6" }).count(), 0);
  await page.getByRole("button", { name: "Show me" }).click();
  await isStill(page);
  assert.equal(await page.locator(".story-line:visible", { hasText: "high watermark to 6" }).count(), 1);
  await closeClean(page);
});

test("arrow keys move through the tabs", async () => {
  const page = await lab.open("#/tracer/pull");
  const at = await moment(page);
  await page.getByRole("tab", { name: "Story" }).focus();
  const shown = [];
  for (let step = 0; step < 7; step += 1) {
    const selected = page.locator('[role="tab"][aria-selected="true"]');
    shown.push(await selected.innerText());
    const label = await page.locator("#drawer-panel").getAttribute("aria-labelledby");
    assert.equal(label, await selected.getAttribute("id"));
    await page.keyboard.press("ArrowRight");
  }
  assert.deepEqual(shown, ["Story", "Why", "Bytes", "Code", "Script", "Space-time", "Metrics"]);
  assert.equal(await page.locator('[aria-selected="true"]').innerText(), "Story", "around the end");
  assert.equal(await moment(page), at, "the arrows of a tab do not play");
  await closeClean(page);
});

test("why: the chain goes back to the command, and each link leads there", async () => {
  const page = await openAtTheEnd();
  await page.locator(".story-line", { hasText: "moves the high watermark to 6" }).click();
  const at = await moment(page);
  await page.getByRole("tab", { name: "Why" }).click();
  const links = page.locator(".chain > li");
  assert.match(await links.first().innerText(), /moves the high watermark to 6/);
  assert.match(await links.last().innerText(), /Command: deliver/);
  await links.nth(1).locator(".event-link").first().click();
  assert.ok(await moment(page) < at);
  await closeClean(page);
});

test("code: the rule's source, with the line that decided", async () => {
  const page = await openAtTheEnd();
  await page.locator(".story-line", { hasText: "moves the high watermark to 6" }).click();
  await page.getByRole("tab", { name: "Code" }).click();
  await page.locator(".code-line.marked").waitFor();
  assert.equal(await page.locator(".code-line.marked").count(), 1);
  assert.match(await page.locator(".code-line.marked").innerText(), /Advance::To\(end\)/);
  const caption = await page.locator(".rule figcaption").innerText();
  assert.match(caption, /core\/crates\/model\/src\/rules\/\w+\/high_watermark\.rs:\d+/);
  await page.waitForFunction(() => {
    const [line, panel] = [".code-line.marked", "#drawer-panel"]
      .map((selector) => document.querySelector(selector).getBoundingClientRect());
    return line.top >= panel.top && line.bottom <= Math.min(panel.bottom, innerHeight);
  });
  await closeClean(page);
});

test("bytes: every byte of a batch belongs to a field, and pointing at one shows the other", async () => {
  const page = await lab.open("#/tracer/pull");
  await page.locator('[data-key^="cell/"]').first().click();
  await page.getByRole("tab", { name: "Bytes" }).click();
  await page.locator(".fields tbody tr").first().waitFor();
  const bytes = await page.locator(".byte").count();
  assert.match(await page.locator(".bytes-title").innerText(), new RegExp(`${bytes} bytes`));
  assert.equal(await page.locator('.byte[class*="field-"]').count(), bytes);
  const crc = page.locator(".fields tr", { has: page.getByRole("rowheader", { name: "CRC" }) });
  // The focus scrolls the table, and a row that came to lie under the mouse would be pointed at instead.
  await page.mouse.move(0, 0);
  await crc.focus();
  assert.equal(await page.locator(".byte.pointed").count(), 4);
  const dumped = await page.locator(".byte.pointed").allInnerTexts();
  assert.equal(dumped.join(""), (await crc.locator("td").nth(2).innerText()).trim(), "the value is the bytes");
  await closeClean(page);
});

test("script: the line at work is marked, a changed text says its problems and plays", async () => {
  const page = await lab.open("#/tracer/pull");
  await page.getByRole("tab", { name: "Script" }).click();
  assert.equal(await page.locator(".script-line[aria-current]").innerText(), "mark pull");
  await page.getByRole("button", { name: "Edit the script" }).click();
  const text = page.getByRole("textbox", { name: "Script for this run" });
  await text.fill(`${await text.inputValue()}\nsend p1 key=zoe value=+1\nfrobnicate\n`);
  assert.match(await page.locator(".problems").innerText(), /line \d+, column 1: found `frobnicate`/);
  await page.getByRole("button", { name: "Play this script" }).click();
  assert.match(await page.locator(".forked").innerText(), /This is a separate run/);
  await page.locator(".forked").getByRole("button", { name: "Back to the lesson" }).click();
  await page.locator(".forked").waitFor({ state: "detached" });
  await closeClean(page);
});

test("on a phone it is a sheet", async () => {
  const page = await lab.open("#/tracer", { width: 390 });
  assert.ok(!await page.getByRole("tablist").isVisible());
  await page.getByRole("button", { name: "Look closer" }).tap();
  assert.ok(await page.getByRole("tablist").isVisible());
  await page.getByRole("tab", { name: "Why" }).tap();
  await page.getByRole("button", { name: "Close", exact: true }).tap();
  assert.ok(!await page.getByRole("tablist").isVisible());
  await closeClean(page);
});

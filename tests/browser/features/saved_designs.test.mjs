// A design survives other tabs, embeds, a full storage and its migration.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { button, configure, openCanvas } from "../support/canvas.mjs";
import { designs, draw, hasTitle, partitions } from "../support/designs.mjs";
import { labFrame, openEmbed } from "../support/embed.mjs";

const lab = await useLab();
const OWN = `${lab.address}#/09/own`;

const description = async (page, count) => (await designs(page, count)).getByLabel("Description");
const notice = (page) => page.getByText("storage is full or blocked");
const storedNames = (page) => page.evaluate(() => Object.keys(localStorage)
  .flatMap((key) => key.match(/(?<=^kafka-lab\.)(canvas|design)\..*/)?.[0] ?? []).sort());

async function newTab(page) {
  const tab = await page.context().newPage();
  await tab.goto(OWN);
  return tab;
}

const fillStorage = (page) => page.evaluate(() => {
  for (let size = 1 << 23; size > 0; size >>= 1) {
    try { localStorage.setItem(size, "x".repeat(size)); } catch { /* A smaller one may fit. */ }
  }
});
const makeRoom = (page) => page.evaluate(() => localStorage.removeItem(1 << 22));

test("another tab's description is there after a reload, and is kept beside a conflicting one", async () => {
  const page = await draw(lab, "Mine", "12");
  await (await description(page, 1)).fill("First");
  const other = await newTab(page);
  await (await description(other, 1)).fill("Second");
  await page.reload();
  assert.equal(await (await description(page, 1)).inputValue(), "Second");
  await (await description(other, 1)).fill("Third");
  await other.close();
  await (await description(page, 1)).fill("Fourth");
  await page.getByText("this tab continues in a copy").waitFor();
  for (const [title, text] of [["Mine", "Third"], ["Mine (copy)", "Fourth"]]) {
    await button(await designs(page, 2), title).click();
    await hasTitle(page, title);
    assert.equal(await (await description(page, 2)).inputValue(), text);
  }
  await closeClean(page);
});

test("a design that another tab deleted is saved whole by the next edit", async () => {
  const page = await draw(lab, "Mine", "12");
  await (await description(page, 1)).fill("Why");
  const other = await newTab(page);
  await button(await designs(other, 1), "Delete").click();
  await designs(other, 0);
  await configure(page, "topic-0", { partitions: "3" });
  await other.reload();
  assert.deepEqual([await (await description(other, 1)).inputValue(), await partitions(other)], ["Why", 3]);
  await hasTitle(other, "Mine");
  await closeClean(page);
});

test("an embedded design resumes in a place of its own", async (t) => {
  const teacher = await draw(lab, "Inventory", "24");
  await button(teacher, "Share").click();
  const html = await teacher.locator(".share-html").inputValue();
  await teacher.context().close();
  const { page, frame } = await openEmbed(t, lab, html);
  const own = await newTab(page);
  await configure(own, "topic-0", { partitions: "12" });
  await (await designs(own, 1)).getByLabel("Title").fill("My feed");
  await configure(frame, "topic-0", { partitions: "3" });
  await page.reload();
  assert.equal(await partitions(await labFrame(page)), 3);
  await hasTitle(await labFrame(page), "Inventory");
  const later = await newTab(page);
  await hasTitle(later, "My feed");
  assert.equal(await partitions(later), 12);
  assert.deepEqual(await (await designs(later, 1)).locator("li").allInnerTexts(), ["My feed"]);
  await closeClean(page);
});

test("a design that doesn't fit says so until it is saved, and goes into the progress file", async () => {
  const page = await draw(lab, "Mine", "12");
  await fillStorage(page);
  await button(await designs(page, 1), "Duplicate").click();
  await notice(page).waitFor();
  await page.reload();
  await hasTitle(page, "Mine (copy)");
  assert.ok(await notice(page).isVisible());
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Save my progress to a file").click()]);
  assert.match(readFileSync(await file.path(), "utf8"), /Mine \(copy\)/);
  const other = await newTab(page);
  await designs(other, 1);
  await makeRoom(other);
  await notice(page).waitFor({ state: "detached" });
  await designs(other, 2);
  await closeClean(page);
});

test("a design's old entries stay until the new one is stored", async () => {
  const page = await openCanvas(lab, OWN);
  await page.getByText("only in this browser, which can clear it").waitFor();
  const text = readFileSync(new URL("../../saved/designs/fulfilment.design.txt", import.meta.url), "utf8");
  await page.evaluate((entries) => void Object.assign(localStorage, entries),
    { "kafka-lab.canvas.own.design": text, "kafka-lab.canvas.own.title": "Old" });
  await fillStorage(page);
  await page.reload();
  await hasTitle(page, "Old");
  assert.deepEqual(await storedNames(page), ["canvas.own.design", "canvas.own.title"]);
  await makeRoom(page);
  await page.reload();
  await hasTitle(page, "Old");
  assert.deepEqual(await storedNames(page), ["design.own"]);
  await closeClean(page);
});

// What an operator looks at in the sandbox. The clock is paused, so it only moves for a command or a button.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LOOKS, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { enter, settled } from "../support/terminal.mjs";

/** @typedef {import("../support/terminal.mjs").Page} Page */

const lab = await useLab();

/** @type {(page: Page, ...names: (string | RegExp)[]) => Promise<void>} */
async function press(page, ...names) {
  for (const name of names) {
    await page.getByRole("button", { name, exact: true }).click();
    await settled(page);
  }
}

/** @type {(page: Page, entity: string, ...names: string[]) => Promise<void>} */
async function select(page, entity, ...names) {
  await page.locator(`.cluster-button[data-entity="${entity}"][tabindex="0"]`).press("Enter");
  await page.locator(".live-popup[open]").waitFor();
  await press(page, ...names);
}

/** @type {(page: Page, selector: string) => Promise<string>} */
const text = (page, selector) => page.locator(selector).innerText();

async function openSandbox(options = {}) {
  const page = await lab.open("#/sandbox", { reducedMotion: true, clock: "real", ...options });
  await settled(page);
  return page;
}

for (const look of everyNth(2, LOOKS)) {
  test(`a record is sent, marked and read at ${look.width}, and its text stays text`, async () => {
    const page = await openSandbox(look);
    const value = '<b>"x"</b> \\ # é';
    await select(page, "producer checkout");
    await page.getByLabel("Key", { exact: true }).fill("order-42");
    await page.getByLabel("Value", { exact: true }).fill(value);
    await press(page, "Send one record");
    const [, offset] = (await text(page, ".cluster-caption")).match(/appended to orders-\d at offset (\d+)/);
    await page.locator(".cv-leader .record-ring").scrollIntoViewIfNeeded();
    const mark = await page.locator(".cv-leader .record-ring").boundingBox();
    await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
    await page.locator(".live-popup[open]").waitFor();
    assert.equal(await page.getByLabel("Record at offset").inputValue(), offset);
    assert.deepEqual(await page.locator(".live-record dd").allTextContents(), ["“order-42”", `“${value}”`]);
    await axeFindsNothing(page, "a record");
    await page.getByLabel("Record at offset").fill("999");
    await page.getByText("no record here yet").waitFor();
    await closeClean(page);
  });
}

test("the graphs and a group's table agree with Kafka's tools, and keep an outage after it has ended", async () => {
  const page = await openSandbox();
  await press(page, "Terminal");
  const lines = ["wait 6s", "freeze billing-1", "stop 2", "wait 20s", "traffic checkout rate=0", "wait 10s"];
  for (const line of lines) await enter(page, line);
  const output = await enter(page, "kafka-consumer-groups --bootstrap-server b:1 --describe --group billing");
  const rows = [...output.matchAll(/orders +(\d) +(\d+) +(\d+) +(\d+)/g)].map((row) => row.slice(1));
  const lag = rows.reduce((sum, row) => sum + Number(row[3]), 0);
  assert.ok(lag > 20, output);
  assert.deepEqual(await page.locator(".live-graph b").allTextContents(), [String(lag), "4", "0", "0"]);
  await select(page, "group billing");
  const table = await page.locator(".live-table tbody tr").allInnerTexts();
  assert.deepEqual(table, rows.map((row) => `orders-${row.join("\t")}`).sort());
  await axeFindsNothing(page, "a group's offsets");
  await press(page, "Close");
  for (const line of ["start 2", "wait 20s"]) await enter(page, line);
  await press(page, /^under-repl.* 0$/, /^Rewind to the peak: 4/);
  assert.match(await text(page, ".cluster-caption"), /broker 2/i);
  await closeClean(page);
});

test("transactions and compaction are run from the menus, and drawn", async () => {
  const page = await openSandbox();
  await select(page, "producer checkout", "Remove this producer", "+ Topic");
  await page.getByRole("textbox", { name: "Partitions" }).fill("1");
  await page.getByLabel("Replicas").fill("7");
  await press(page, "Create");
  assert.match(await text(page, ".live-form p"), /broker/);
  await page.getByLabel("Replicas").fill("3");
  await press(page, "Create", "+ Producer", "orders, in transactions");
  await select(page, "group billing", "read_committed", "+10 s", "+10 s");
  for (const call of ["Begin", "Commit", "Begin", "Abort", "Begin"]) {
    await select(page, "producer checkout", call, "+10 s");
  }
  assert.match(await text(page, ".cluster-caption"), /An open transaction holds consumer billing-\d at/);
  for (const mark of ["record-open", "aborted-strike", "marker-diamond"]) {
    assert.ok(await page.locator(`.${mark}`).count(), mark);
  }
  await select(page, "producer checkout", "Commit");
  await select(page, "partition orders-0", "Compact", "+ Producer", "orders", "+10 s", "+10 s");
  assert.ok(await page.locator(".cv-removed").count());
  await closeClean(page);
});

test("twelve brokers with 144 partitions are all in view, with totals", async () => {
  const page = await openSandbox();
  await press(page, "Terminal");
  const brokers = [..."abcabcabc"].map((rack) => `add-broker rack=${rack}`);
  const topics = [..."xyz"].map((name) => `topic ${name} partitions=48 replication.factor=3`);
  for (const line of [...brokers, "wait 3s", ...topics, "wait 1s", "crash 12", "wait 11s"]) await enter(page, line);
  const canvas = await page.locator(".cluster-canvas").boundingBox();
  const last = await page.locator('.cluster-button[data-entity="broker 12"]').boundingBox();
  assert.ok(last.y + last.height <= canvas.y + canvas.height, JSON.stringify([last, canvas]));
  const output = await enter(page, "kafka-topics --bootstrap-server b:1 --describe --under-replicated-partitions");
  const total = await page.locator(".live-graph b").nth(1).textContent();
  assert.equal(Number(total), output.match(/Topic: [xyz]\s/g).length);
  await closeClean(page);
});

test("Undo passes over queries and typos, and a stopped group can be resumed", async () => {
  const page = await openSandbox();
  await press(page, "Terminal", "+10 s");
  await select(page, "group billing", "Remove this group", "+10 s", "+ Group", "billing", "+10 s");
  for (const line of ["crash 1", "heal", "kafka-topics --bootstrap-server b:1 --list"]) await enter(page, line);
  await press(page, "Undo");
  const picture = await page.locator(".cluster-description").textContent();
  assert.match(picture, /Group billing: stable/);
  assert.doesNotMatch(picture, /crashed/);
  await closeClean(page);
});

test("a menu that has just opened does nothing on Space, and a new topic only has its form", async () => {
  const page = await openSandbox();
  await select(page, "broker 2");
  await page.locator("#live-popup-title:focus").waitFor();
  await page.keyboard.press("Space");
  await page.keyboard.press("Shift+Tab");
  await page.locator(".live-popup-close:focus").press("Enter");
  assert.doesNotMatch(await text(page, ".live-status"), /crash 2/);
  await press(page, "+ Topic");
  assert.deepEqual(await page.locator(".live-popup button").allInnerTexts(), ["Create", "Close"]);
  await page.getByLabel("Name").fill("orders");
  await press(page, "Create");
  assert.match(await text(page, ".live-form p"), /already exists/);
  await closeClean(page);
});

// The segments page with single files and its examples: findings, navigation, export.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import {
  FIXTURES, SEGMENT, broken, choose, findings, goTo, isChosen, openSegments, saved,
} from "../support/segments.mjs";
import { until } from "../support/waiting.mjs";

const lab = await useLab();

/** Feeds the page a file that is dropped on it. */
async function drop(page, path, name = SEGMENT) {
  const base64 = readFileSync(path).toString("base64");
  await page.evaluate(([base64, name]) => {
    const dropped = new DataTransfer();
    dropped.items.add(new File([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))], name));
    document.querySelector("main").dispatchEvent(
      new DragEvent("drop", { dataTransfer: dropped, bubbles: true, cancelable: true }));
  }, [base64, name]);
}

test("why retention keeps a segment, why a compacted log grows, and how a transaction is ended by hand", async () => {
  const page = await openSegments(lab, "#/segments?example=transactions");
  const segments = page.locator("[aria-label='Segments'] tbody tr");
  await segments.first().waitFor();
  assert.match(await segments.first().innerText(), /latest record: 2026-01-01T00:00:00\.011Z at offset 4, key account/);
  assert.match(await segments.last().innerText(), /latest transaction marker: .* at offset 37, by producer 4/);
  const command = page.locator(".segments-findings code", { hasText: "kafka-transactions.sh" });
  assert.match(await command.innerText(), /abort --topic txn --partition 0 --start-offset 33$/);
  await page.getByRole("button", { name: "A compacted log" }).click();
  await page.getByRole("heading", { name: "Compaction" }).waitFor();
  assert.match(await page.locator(".segments-lines").innerText(), /cleaned up to offset \d+.*\n.*cleaner stops at/);
  await closeClean(page);
});

test("a file can be dropped, and one that is no segment is said to be none", async () => {
  const page = await openSegments(lab);
  await drop(page, broken("truncated-in-header"));
  await page.locator(".segments-findings", { hasText: "ends 9 bytes into a batch" }).waitFor();
  await drop(page, broken("empty"), "00000000000000000000.timeindex");
  assert.match(await page.getByRole("alert").innerText(), /a time index.*Choose one of those/);
  assert.equal((await findings(page)).length, 1, "the file that was open still is");
  await closeClean(page);
});

test("examples ship with the site, and an address may name one", async () => {
  const page = await openSegments(lab, "#/segments?example=torn");
  assert.match((await findings(page))[0].what, /is 772 bytes long.*only has 398/);
  await page.getByRole("button", { name: "A compacted log" }).click();
  await page.locator(".segments-tape [data-key^='cell/']", { hasText: "k16" }).waitFor();
  assert.ok(await page.locator(".segments-tape .cell-gap").count() > 3, "gaps are drawn");
  await page.getByRole("button", { name: "Transactions" }).click();
  await page.getByRole("heading", { name: "Transactions", exact: true }).waitFor();
  const rows = page.locator("[aria-label='Transactions'] tbody tr");
  assert.equal(await rows.count(), 11);
  assert.match(await rows.filter({ hasText: "still open" }).innerText(), /33/);
  const lines = (kind) => page.locator(`.segments-tape .transaction-${kind}`).count();
  assert.deepEqual(await Promise.all(["committed", "aborted", "open"].map(lines)), [5, 5, 1]);
  await closeClean(page);
});

test("records are filtered, and what was found is saved as text and as JSON", async () => {
  const page = await openSegments(lab, "#/segments?example=transactions");
  await page.getByLabel("Kind").selectOption({ label: "aborted" });
  await page.getByRole("button", { name: "List", exact: true }).click();
  await page.getByText("11 listed").waitFor();
  await page.getByLabel("Producer id", { exact: true }).fill("5");
  await page.getByRole("button", { name: "List", exact: true }).click();
  await page.getByText("6 listed").waitFor();
  await page.getByLabel("Producer id", { exact: true }).fill("five");
  await page.getByRole("button", { name: "List", exact: true }).click();
  assert.match(await page.getByRole("alert").innerText(), /“five” is not a whole number/);
  const written = async (button, file) => {
    await page.getByRole("button", { name: button }).click();
    return saved(page, page.getByRole("link", { name: file }));
  };
  const text = await written("Save as text", "kafka-lab.txt");
  assert.match(text, /open transaction: Producer 6 began a transaction at offset 33/);
  assert.match(text, /records in view: 6/);
  const json = JSON.parse(await written("Save as JSON", "kafka-lab.json"));
  assert.equal(json.sides[0].transactions.length, 11);
  assert.equal(json.records.length, 6);
  assert.equal(json.findings[0].kind, "open transaction");
  await closeClean(page);
});

test("one goes to an offset, a time, a key, a producer", async () => {
  const page = await openSegments(lab);
  await goTo(page, "offset", "27");
  await isChosen(page, 27);
  await goTo(page, "time", "2026-01-01T00:01:40");
  await isChosen(page, 34);
  await goTo(page, "key", "k9");
  await isChosen(page, 27);
  await goTo(page, "producer id", "9");
  await isChosen(page, 35);
  await page.getByRole("button", { name: "Go", exact: true }).click();
  assert.match(await page.getByRole("alert").innerText(), /No more matches/);
  await goTo(page, "offset", "soon");
  assert.match(await page.getByRole("alert").innerText(), /Invalid offset: “soon”. Expected: a whole number/);
  await goTo(page, "offset", "4000");
  await page.getByRole("alert").getByText("This log has no record at or after this offset.").waitFor();
  await closeClean(page);
});

test("aborted records are struck through, and compressed batches are decoded", async () => {
  const page = await openSegments(lab);
  await choose(page, join(FIXTURES, "04-transactions/txn-0/00000000000000000005.log"));
  await page.locator("[aria-label*='aborted record at offset 11']").waitFor();
  assert.equal(await page.locator(".segments-tape .aborted-strike").count(), 5);
  assert.equal(await page.locator(".segments-tape [aria-label*='abort marker']").count(), 3);

  await choose(page, join(FIXTURES, "02-compressed/zstd/zstd-0", SEGMENT));
  assert.equal(await page.locator(".segments-findings li").count(), 0);
  assert.match(await page.locator("main").innerText(), /Nothing is wrong/);
  await page.locator(".fields th", { hasText: "value · record 0" }).waitFor();
  await closeClean(page);
});

test("by keyboard alone: choose an example, read the tape, go on, look at the bytes", async () => {
  const page = await openSegments(lab);
  await page.locator("h1").focus();
  const press = async (key, times = 1) => { for (let n = 0; n < times; n += 1) await page.keyboard.press(key); };
  await press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.type), "file");
  await press("Tab", 6);
  await press("Enter");
  await page.locator(".segments-findings", { hasText: "772" }).waitFor();
  await press("Tab");
  await press("Enter");
  await page.locator("h2", { hasText: "At byte 550" }).waitFor();
  await press("Tab");
  const focused = () => page.evaluate(() => document.activeElement.getAttribute("data-key"));
  assert.match(await focused(), /^cell\//);
  const first = await focused();
  await press("ArrowLeft");
  assert.notEqual(await focused(), first);
  await press("ArrowLeft", 20);
  assert.match(await focused(), /\/0$/, "the file's first record, and no further");
  await press("Enter");
  await page.locator("h2", { hasText: "At byte 0" }).waitFor();
  await press("Tab", 3);
  assert.equal(await page.evaluate(() => document.activeElement.tagName), "SELECT");
  await press("Tab");
  await page.keyboard.type("9");
  await press("Enter");
  await isChosen(page, 9);
  await closeClean(page);
});

test("a worker that can't be loaded is said, and a second attempt may do", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  const wasm = /worker[^/#]*\.wasm$/;
  await page.route(wasm, (route) => route.abort());
  await page.goto(`${lab.address}#/segments`);
  await page.getByRole("alert").getByText("couldn’t start").waitFor();
  await page.unroute(wasm);
  await page.getByRole("button", { name: "Try again" }).click();
  await page.locator(".segments-tape svg").waitFor();
  assert.equal(await page.getByRole("alert").count(), 0);
});

test("one may leave the page at any moment", async () => {
  const page = await openSegments(lab);
  const leave = async () => {
    await page.evaluate(() => { location.hash = "#/no-such-place"; });
    await page.getByRole("heading", { name: "Page not found" }).waitFor();
  };
  const stages = [
    () => page.locator(".segments").waitFor(),
    () => page.waitForEvent("worker"),
    () => page.locator("h2.data").waitFor(),
    () => page.locator(".segments-findings", { hasText: "772" }).waitFor(),
  ];
  for (const reached of stages) {
    await leave();
    await Promise.all([reached(), page.evaluate(() => { location.hash = "#/segments?example=torn"; })]);
  }
  await leave();
  await until(() => page.workers().length === 0, "the workers have stopped");
  assert.equal(await page.locator(".panic").count(), 0);
  await closeClean(page);
});

test("nothing of a file is sent anywhere", async () => {
  const page = await openSegments(lab);
  const sent = [];
  page.on("request", (request) => sent.push(`${request.method()} ${request.url()}`));
  await choose(page, broken("zero-tail"));
  await goTo(page, "key", "nobody");
  await page.getByRole("alert").waitFor();
  // A letter that no text of the page has may need more of the typeface.
  assert.deepEqual(sent.filter((request) => !/^GET \S+\.woff2$/.test(request)), []);
  assert.match(await page.locator("main").innerText(), /never leave your machine/);
  await closeClean(page);
});

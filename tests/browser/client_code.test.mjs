// Scene 01a: the program beside the run, and a batch that can be changed. One page for all of it.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { closeClean, launch, openPage, startSite } from "./harness.mjs";

let browser, site;
before(async () => { [browser, site] = await Promise.all([launch(), startSite()]); });
after(async () => { await browser.close(); await site.close(); });

/** The line of the program that runs. */
const running = (page) => page.locator(".program-line.runs");
const goTo = (page, step) => page.evaluate((hash) => { location.hash = hash; }, `#/01a/${step}`);
const nextStep = (page) => page.locator(".beat.open .beat-controls").getByText("Continue", { exact: true });

test("the line that runs is marked in each language, and the language is remembered", async () => {
  const page = await openPage(browser, `${site.address}#/01a/connect`, { width: 1440 });
  const waitFor = (line) => page.waitForFunction(
    (text) => document.querySelector(".program-line.runs")?.textContent.includes(text), line, { timeout: 20_000 });
  await nextStep(page).click();
  await waitFor("var order =");
  await page.locator(".languages").getByText("Python").click();
  await waitFor("producer.produce(");
  assert.equal(await running(page).first().getAttribute("aria-current"), "step");
  await goTo(page, "new");
  await page.waitForSelector("#beat-new ~ .beat-body .program");
  assert.ok(await page.getByRole("radio", { name: "Python" }).isChecked());
  assert.match(await page.locator(".program pre").innerText(), /consumer\.subscribe/);
  await closeClean(page);
});

test("a changed key changes its own bytes and the checksum, but nothing that the broker fills in", async () => {
  const page = await openPage(browser, `${site.address}#/01a/bytes`, { width: 1440 });
  const key = page.getByRole("textbox", { name: "Key", exact: true });
  await key.fill("max");
  const changed = () => page.locator(".open-batch .new").allInnerTexts();
  await page.waitForFunction(() => document.querySelectorAll(".open-batch .new").length > 0);
  assert.deepEqual((await changed()).map((field) => field.split("\n").at(-1).trim()), ["CRC", "key"]);
  // A byte more: its lengths change, too, one of them outside the checksum.
  await key.fill("maxi");
  await page.waitForFunction(() => document.querySelectorAll(".open-batch .new").length > 2);
  assert.equal(await page.locator(".open-batch .new.outside").count(), 1);
  await closeClean(page);
});

test("an order is lost with its program, though no broker fails", async () => {
  const page = await openPage(browser, `${site.address}#/01a/challenge-lost`, { width: 1440 });
  const act = (name) => page.locator(".acts-at-hand").getByRole("button", { name }).first();
  await act(/^Send dee/).click();
  await act("p1: end the program").click();
  await page.getByText(/^Solved/).first().waitFor({ timeout: 20_000 });
  await closeClean(page);
});

test("the copies of a partition are shown when they are asked for", async () => {
  const page = await openPage(browser, `${site.address}#/sandbox`, { width: 1440 });
  await page.getByRole("tab", { name: "Script" }).click();
  await page.getByRole("button", { name: "Edit the script" }).click();
  const script = "cluster brokers=2 partitions=2\nproducer p1\nsend p1 key=fay value=1\nwait 50";
  await page.getByRole("textbox", { name: "Script for this run" }).fill(script);
  await page.getByRole("button", { name: "Play this script" }).click();
  const lane = page.locator('[data-key="name/t1-0"]');
  await lane.waitFor({ timeout: 20_000 });
  await lane.click();
  await page.getByRole("button", { name: "Show all copies of partition 0" }).click();
  await page.locator('[data-key="name/b2"]').waitFor();
  await page.getByRole("button", { name: "Back to all partitions" }).click();
  await lane.waitFor();
  await closeClean(page);
});

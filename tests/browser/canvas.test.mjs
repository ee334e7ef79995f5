// Scene 09: a brief is solved by mouse, touch and keyboard; designs travel as text and links; a real cluster goes in.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { serve } from "../../tools/server.mjs";
import { ROOT, axeFindsNothing, closeClean, isStill, launch, openPage, startSite } from "./harness.mjs";

let browser, site;
before(async () => { [browser, site] = await Promise.all([launch(), startSite()]); });
after(async () => { await browser.close(); await site.close(); });

async function open(address, options = {}) {
  const page = await openPage(browser, new URL(address, site.address).href, { reducedMotion: true, ...options });
  page.setDefaultTimeout(90_000);
  await page.locator(".canvas, .canvas-late [role=alert]").waitFor();
  return page;
}
const button = (page, name) => page.getByRole("button", { name, exact: true });
const tab = (page, name) => page.getByRole("tab", { name }).click();
const knob = (page, name) => page.locator(`#knob-${name.replaceAll(".", "-")}-0`);
const click = (element) => element.click();

async function turn(page, name, position, press = click) {
  await press(knob(page, name));
  await press(button(page.locator(".design-dial"), position));
  await press(button(page, "Done"));
}

/** Presses the main button, and returns the promises that broke. */
async function attack(page, name = "Attack this design", press = click) {
  await press(button(page, name));
  await page.locator(".canvas-status", { hasText: "kept" }).waitFor();
  return page.locator("[data-outcome=broken]").evaluateAll((all) => all.map((row) => row.dataset.promise));
}

test("the first brief is solved, surprise and all, and ends in a one-page decision record", async () => {
  const page = await open("09/", { theme: "dark" });
  assert.deepEqual(await attack(page), ["durable", "ordered", "once", "keeps-up"]);
  assert.match(await knob(page, "acks").textContent(), /breaks a promise/);
  await axeFindsNothing(page, "attacked");

  await button(page, "Watch it happen").first().click();
  await page.locator(".canvas-watch .stage svg").first().waitFor();
  await page.keyboard.press("End");
  await isStill(page);
  assert.match(await page.locator(".canvas-watch .stage").textContent(), /lost/);
  await axeFindsNothing(page, "a run");
  await button(page, "Back to the design").click();

  const places = () => page.locator(".design-knob").evaluateAll((all) =>
    all.map((knob) => knob.getBoundingClientRect()).map(({ x, y }) => [x, Math.round(y + scrollY)]));
  const before = await places();
  const repairs = { "enable.idempotence": "idempotent", key: "account", upsert: "upserts", consumers: "12" };
  for (const [name, position] of Object.entries(repairs)) await turn(page, name, position);
  assert.equal(await knob(page, "acks").innerText(), "acks=all", "idempotence has taken acks along");
  assert.deepEqual(await attack(page), ["durable"]);
  await turn(page, "min.insync.replicas", "2");
  assert.deepEqual(await attack(page), []);
  assert.match(await page.locator("[data-promise=durable]").textContent(), /all [\d,]+ states.*Limits: 2 failures/);

  assert.deepEqual(await attack(page, "Put it into production"), ["zone"]);
  await turn(page, "zones", "3");
  assert.deepEqual(await attack(page), ["zone"]);
  assert.equal(await page.locator(".design-broker.is-down").count(), 2);
  await turn(page, "rack-aware", "broker.rack set");
  assert.deepEqual(await attack(page), []);
  assert.deepEqual(await places(), before, "no knob has moved");
  assert.equal(await page.locator(".course-cell.finished").innerText(), "09");

  await button(page, "Write the decision record").click();
  assert.equal(await page.locator(".trade-off").count(), 3);
  await page.locator(".trade-off textarea").first().fill("We add <b>partitions</b> early.");
  assert.match(await page.locator(".canvas-sheet").innerText(), /We add <b>partitions<\/b> early/);
  await axeFindsNothing(page, "the record");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByText("Save as Markdown").click()]);
  assert.match(readFileSync(await saved.path(), "utf8"), /^# Decision record: A payments ledger.*We add.*zones=3/s);
  const printed = await page.pdf({ format: "A4", margin: { top: "1cm", bottom: "1cm", left: "1cm", right: "1cm" } });
  assert.equal(printed.toString("latin1").match(/\/Type \/Page\b/g).length, 1);
  await closeClean(page);
});

test("picture and text are one document, which is undone, kept, and passed on by a link", async () => {
  const page = await open("#/09/clicks", { width: 390 });
  await turn(page, "brokers", "9", (element) => element.tap());
  assert.equal(await page.locator(".design-broker").count(), 9);
  await tab(page, "As text");
  const field = page.locator("#design-text");
  const text = (await field.inputValue()).replace("partitions=12", "partitions=7");
  assert.match(text, /brokers=9/);
  await field.fill(text);
  await field.fill(text.replace("acks=all", "acks=2"));
  await page.getByText("line 3: found `2`").waitFor();
  assert.equal(await knob(page, "partitions").innerText(), "7 partitions");
  await button(page, "Undo").tap();
  assert.match(await field.inputValue(), /acks=all.*partitions=12/s);
  await button(page, "Redo").tap();

  for (const name of ["Consequences", "Configuration", "Compare"]) {
    await tab(page, name);
    if (name === "Compare") await button(page, "Starting design").tap();
    await axeFindsNothing(page, name);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, name);
  }
  assert.match(await page.locator(".canvas-compare").innerText(), /brokers\s+9\s+6/);

  await page.reload();
  await button(page, "Link to this design").tap();
  const link = await page.locator(".share-address").inputValue();
  const other = await open(link);
  await tab(other, "As text");
  assert.equal(await other.locator("#design-text").inputValue(), text);
  await other.goto(link.slice(0, -20));
  assert.match(await other.getByRole("alert").innerText(), /design in this link can't be opened: the link is cut off/);
  await Promise.all([page, other].map(closeClean));
});

test("by keyboard, a broken promise leads to its knob and back", async () => {
  const page = await open("#/09/notifications", { width: 820 });
  const isFocused = (element) => element.evaluate((it) => it === document.activeElement);
  const press = async (element) => {
    for (let tabs = 0; !await isFocused(element); tabs += 1) {
      assert.ok(tabs < 60, "Tab reaches it");
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
  };
  assert.ok((await attack(page, "Attack this design", press)).includes("ordered"));
  await press(page.locator("#blame-0"));
  await page.locator(".design-dial [aria-pressed=true]:focus").waitFor();
  await axeFindsNothing(page, "a knob");
  await press(button(page, "user"));
  await page.keyboard.press("Escape");
  await page.locator("#blame-0:focus").waitFor();
  assert.ok(!(await attack(page, "Attack this design", press)).includes("ordered"));
  await page.keyboard.press("Control+z");
  assert.equal(await knob(page, "key").innerText(), "no key");
  await closeClean(page);
});

test("a real cluster's worst setting comes first, and nothing leaves the page", async () => {
  const page = await open("#/09/own");
  const described = "Topic: mail\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=2\n" +
    "\tTopic: mail\tPartition: 0\tLeader: 101\tReplicas: 101,207\tIsr: 101,207\n";
  await page.locator("#cluster-text").fill(described);
  const buffer = Buffer.from("\ufeffacks=1\r\n", "utf16le");
  await page.locator("input[type=file]").setInputFiles({ name: "producer.properties", mimeType: "text/plain", buffer });
  assert.match(await page.locator(".canvas-findings li").first().innerText(), /^acks=1 in mail.*Watch it happen/s);
  assert.match(await page.locator(".design").innerText(), /topic mail.*broker 101.*broker 207/s);
  await axeFindsNothing(page, "findings");
  assert.deepEqual(page.diary.requests.filter((to) => !to.startsWith(site.address) || to.includes("mail")), []);
  await closeClean(page);
});

test("a teacher's brief is embedded, and tells its host of promises and the decision record", async (t) => {
  const teacher = await open("09/");
  await teacher.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await tab(teacher, "Edit the brief");
  const [, example] = readFileSync(join(ROOT, "BRIEFS.md"), "utf8").match(/```toml\n(.*?)```/s);
  await teacher.locator("#brief-text").fill(example);
  await button(teacher, "Copy the embed code").click();
  await teacher.getByText("Copied.").waitFor();
  const html = await teacher.evaluate(() => navigator.clipboard.readText());
  await teacher.getByRole("link", { name: "Use this brief" }).click();
  await teacher.getByRole("heading", { name: "Parcel tracking" }).waitFor();
  await closeClean(teacher);

  const folder = mkdtempSync(join(tmpdir(), "course-"));
  writeFileSync(join(folder, "index.html"), `<!doctype html><link rel="icon" href="data:,">${html}`);
  const course = await serve(folder, { headers: { "content-security-policy": `default-src data: ${site.address}` } });
  t.after(() => course.close().then(() => rmSync(folder, { recursive: true })));
  const page = await openPage(browser, course.address, { waitForApp: false });
  await page.evaluate(() => {
    window.heard = { promises: [], completed: [], decision: [] };
    for (const type in window.heard) addEventListener(`kafka-lab-${type}`, (it) => window.heard[type].push(it.detail));
  });
  const frame = page.frameLocator("iframe");
  await turn(frame, "key", "parcel");
  await attack(frame);
  await attack(frame, "Put it into production");
  await turn(frame, "partitioner", "murmur2_random");
  await attack(frame);
  await button(frame, "Write the decision record").click();
  await frame.locator(".trade-off textarea").first().fill("Scans are sent again anyway.");
  await button(frame, "Submit to the course page").click();
  await page.waitForFunction(() => window.heard.decision.length > 0);
  const { promises, completed, decision } = await page.evaluate(() => window.heard);
  assert.deepEqual(promises.map(({ promises: [{ id, kept }], points, solved }) => [id, kept, points, solved]),
    [["ordered", true, 3, false], ["ordered", false, 0, false], ["ordered", true, 3, true]]);
  assert.equal(completed.length, 1);
  assert.match(decision[0].markdown, /Parcel tracking.*Scans are sent again anyway/s);
  await closeClean(page);
});

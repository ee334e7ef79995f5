// The formats that release 62dffd37 added still open whole. See docs/compatibility.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { Scorm12API } from "scorm-again/scorm12";

import { workOf } from "../../../web/package/attempt.mjs";
import { LearnerRecord } from "../../../web/package/record.mjs";
import { Session } from "../../../web/package/scorm.mjs";
import { readWork } from "../../../web/package/work_file.mjs";
import { closeClean, useLab } from "../harness.mjs";
import { actInChallenge } from "../support/actions.mjs";
import { attack, button, tab } from "../support/canvas.mjs";
import { check } from "../support/drills.mjs";
import { lastMessage, openEmbed } from "../support/embed.mjs";
import { settled } from "../support/terminal.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const bytes = (name) => readFileSync(new URL(`../../released/samples/62dffd37/${name}`, import.meta.url));
const sample = (name) => bytes(name).toString();
const [addresses, storage, scorm] = ["addresses", "storage", "scorm"].map((it) => JSON.parse(sample(`${it}.json`)));

const open = (address) => lab.open(address, { reducedMotion: true, clock: "real" });
const visit = (page, address) => page.goto(lab.address + address);
const shows = (page, selector, hasText) => page.locator(selector, { hasText }).first().waitFor({ state: "attached" });

/** Opens an address in a browser that has the release's storage. */
async function comeBack(address, saved = storage) {
  const page = await open("#/glossary");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), saved);
  await page.reload();
  await visit(page, address);
  return page;
}

/** Settings that were added since are ignored. */
async function assertSystem(page, name) {
  await page.getByRole("button", { name: name === "outbox" ? /^topic orders/ : /^topic by-customer/ }).waitFor();
  await tab(page, "As text");
  const shown = (await page.locator("#design-text").inputValue()).split("\n");
  const saved = sample(`${name}.design.txt`).split("\n");
  const found = shown.reduce((count, line) => count + Number(line === saved[count]), 0);
  assert.deepEqual(saved.slice(found), []);
}

async function assertTerminals(page) {
  await shows(page, ".live-counters", /177 acknowledged.*175 read.*0 lost/s);
  await shows(page, ".cluster-description", /Broker 2: crashed.*greetings-0: leader on broker 3.*log end 2/s);
  await button(page, "Terminal 2").click();
  await shows(page, ".shell-log", /Hello, Zoë.*second line/s);
}

test("a saved sandbox has its cluster, terminals and undo history, and so does its link but for Undo", async () => {
  const page = await comeBack("#/sandbox");
  await assertTerminals(page);
  await button(page, "Undo").click();
  await shows(page, ".live-counters", /127 acknowledged/);
  await shows(page, ".cluster-description", /greetings-0: leader on broker 2/);
  await visit(page, "#/sandbox?start=pipeline");
  await button(page, "Restore my changes").click();
  await shows(page, ".cluster-description", /Broker 3: crashed.*ledger: 97 rows/s);
  const linked = await open(addresses.terminal);
  await assertTerminals(linked);
  await Promise.all([page, linked].map(closeClean));
});

test("a half-done challenge has its move, and a draft its unmarked action", async () => {
  const page = await comeBack("#/02/challenge-repair");
  await actInChallenge(page, "actor/c1", "Poll");
  await shows(page, ".verdict", "Solved in 2 moves");
  await visit(page, "#/author");
  await shows(page, ".cluster-description", /Broker 1: crashed.*Broker 2: crashed/s);
  await closeClean(page);
});

test("a drill in progress has its hints and its commands, which still fix it", async () => {
  const page = await comeBack("#/drills/late-invoices?seed=3");
  await settled(page);
  await shows(page, ".shell-log", /--create --topic rejected.*redeploy ledger dead\.letter\.topic=rejected/s);
  await button(page, "Hint").click();
  await page.locator(".drill-hints details").nth(2).waitFor();
  assert.equal(await page.locator(".drill-hints details").count(), 3);
  assert.match(await check(page), /^It is fixed\./);
  await closeClean(page);
});

test("systems open from storage and from a link, with their launch and the guide's step", async () => {
  const page = await comeBack("#/09/outbox");
  await assertSystem(page, "outbox");
  // It was launched with three partitions, and now has six.
  assert.deepEqual(await attack(page), ["ordered"]);
  await visit(page, "#/09/first-system");
  await shows(page, ".canvas-guide h3", "Step 2 of");
  await visit(page, addresses["returns brief"]);
  await assertSystem(page, "returns");
  const linked = await open(addresses.returns);
  await assertSystem(linked, "returns");
  await Promise.all([page, linked].map(closeClean));
});

test("a recording has its clients, its share group and its lost record", async () => {
  const page = await open("#/sandbox?view=recording");
  const file = { name: "failover", mimeType: "", buffer: bytes("failover.kafka-recording") };
  await page.getByLabel("Open a recording").setInputFiles(file);
  await button(page, "0 lost").waitFor();
  await page.getByRole("slider").press("End");
  for (const text of [/Producer checkout: .*acks=1, 3 sent/, /Consumer invoices/, /Group workers: share group/]) {
    await shows(page, ".cluster-description", text);
  }
  await button(page, "1 lost").click();
  await shows(page, ".live-popup[open]", /checkout.*orders-0.*acks=1.*2\s*Zoë\s*gone/s);
  await closeClean(page);
});

test("a package's suspend data has its score, every item's result, and the work of its downloaded file", async (t) => {
  const platform = new Scorm12API({ logLevel: 5 });
  platform.loadFromJSON({ cmi: scorm.cmi });
  const record = LearnerRecord.restore(scorm.course, Session.start(platform));
  const items = Object.fromEntries(scorm.course.items.map((item) => [item.id, item]));
  assert.deepEqual([record.position, record.total()], ["04", { score: 72, complete: false }]);
  assert.deepEqual(Object.fromEntries(Object.values(items).map((it) => [it.id, Math.round(record.percent(it))])),
    { "02/challenge-repair": 100, "03/build": 100, "04": 17, "09/outbox": 45, "drills/late-invoices": 100 });
  const attempt = (id) => record.attempt(items[id]);
  assert.deepEqual(readWork(sample("scorm.work.txt")),
    new Map([["03", workOf(attempt("03/build"))], ["09/outbox", workOf(attempt("09/outbox"))]]));

  async function resume(id, attributes, result) {
    const embed = await openEmbed(t, lab, `<kafka-lab ${attributes} attempt="${attempt(id)}">`);
    await lastMessage(embed.page, "attempt", result);
    return embed;
  }
  const lesson = await resume("04", 'scene="04" panels="prose"', { score: 1 });
  await lastMessage(lesson.page, "state", { beat: "slow" });
  const code = await resume("03/build", 'scene="03" beat="build" only', { passed: true });
  assert.match(await editor(code.frame).inputValue(), /^\/\/ Zoë's partitioner\n.*fn partition_for_key/s);
  const drill = await resume("drills/late-invoices", 'scene="drills" beat="late-invoices" only', { passed: true });
  const brief = await resume("09/outbox", 'scene="09" beat="outbox" only', { score: 19 });
  await assertSystem(brief.frame, "outbox");
  await Promise.all([lesson, code, drill, brief].map(({ page }) => closeClean(page)));
});

const scenes = JSON.parse(sample("scenes.json"));

for (const [name, { storage: saved, attempts, suspendData, total }] of Object.entries(scenes.learners)) {
  test(`scenes 05a and 06, ${name} before they were rewritten, keep their scores`, async (t) => {
    const record = LearnerRecord.restore(scenes.course, { suspendData, score: 0, status: "" });
    for (const [scene, { attempt, ...grade }] of Object.entries(attempts)) {
      const { page } = await openEmbed(t, lab, `<kafka-lab scene="${scene}" panels="prose" attempt="${attempt}">`);
      const report = await lastMessage(page, "attempt", grade);
      // The step, the steps seen and the answers.
      assert.deepEqual(report.full.split(";").slice(0, 5), attempt.split(";").slice(0, 5));
      await lastMessage(page, "progress", { seen: attempt.split(";")[3].replaceAll("0", "").length });
      record.update(scenes.course.items.find(({ id }) => id === scene), report);
      await closeClean(page);
    }
    assert.deepEqual(record.total(), total);

    const page = await comeBack("#/06/two-histories", saved);
    // Its question has another answer now, and it is still right.
    await shows(page, ".verdict.right", "Right, it’s 2.");
    const finished = await page.locator(".course-cell.finished").allTextContents();
    assert.deepEqual(finished, total.complete ? ["05a", "06"] : []);
    if (total.complete) {
      await visit(page, "#/06/build");
      await shows(page, ".workshop-levels [aria-pressed=true]", /Level 2.*✓/);
      assert.match(await editor(page).inputValue(), /^\/\/ Mine\./);
    }
    await closeClean(page);
  });
}

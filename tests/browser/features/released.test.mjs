// What release 43066f8 left in browsers, addresses and gradebooks still opens whole. See docs/compatibility.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { Scorm12API } from "scorm-again/scorm12";

import { Session } from "../../../web/package/scorm.mjs";
import { closeClean, useLab } from "../harness.mjs";
import { button, tab } from "../support/canvas.mjs";
import { lastMessage, openEmbed } from "../support/embed.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const sample = (name) => readFileSync(new URL(`../../released/samples/43066f8/${name}`, import.meta.url), "utf8");
const [addresses, storage, attempts] =
  ["addresses", "storage", "attempts"].map((it) => JSON.parse(sample(`${it}.json`)));
const [, unfinishedCode, passedCode] = sample("my-kafka.rhai").split(/\n?\/\/ kafka-lab part.*\n/);

const open = (address) => lab.open(address, { reducedMotion: true, clock: "real" });
const visit = (page, address) => page.goto(lab.address + address);
const shows = (page, selector, hasText) => page.locator(selector, { hasText }).first().waitFor({ state: "attached" });

/** Settings that were added since are ignored. */
async function assertDesign(page, name) {
  await page.getByRole("button", { name: name === "clicks" ? /^topic clicks/ : /^topic scans/ }).waitFor();
  await tab(page, "As text");
  const saved = sample(`${name}.design.txt`).split("\n");
  const shown = (await page.locator("#design-text").inputValue()).split("\n");
  assert.deepEqual(shown.filter((line) => saved.includes(line)), saved);
}

test("saved addresses open at their moment, with their code, lesson or design", async () => {
  const page = await open(addresses["at 04"]);
  await shows(page, ".stage-words", /At 33 s.*offsets 0 to 4, high watermark 3/s);
  await visit(page, addresses["at 02"]);
  await shows(page, ".stage-words", /At 525 ms.*reporting's position: 4/s);
  await visit(page, addresses["fork tracer"]);
  await shows(page, ".compare-side .stage-words", /dee \+10.*bo \+15/s);
  assert.equal(await page.locator(".share-notes").count(), 0);
  await visit(page, addresses["run with code"]);
  await shows(page, ".stage-words", /At 100 ms.*: ada 50\./s);
  await page.locator(".track").press("End");
  // Kafka's rule would give 80.
  await shows(page, ".stage-words", /: ada 30\./);
  await visit(page, addresses["live loss"]);
  await shows(page, ".live-counters", /134 acknowledged.*96 read.*38 lost/s);
  await visit(page, `${addresses.lesson}/healthy`);
  await shows(page, ".beat.open", "Every order is stored on 3 brokers.");
  await visit(page, addresses.parts);
  await page.getByText("shared, unproven").nth(1).waitFor();
  for (const name of ["clicks", "parcels"]) {
    await visit(page, addresses[name]);
    await assertDesign(page, name);
  }
  await shows(page, ".canvas", "New scanners");
  await closeClean(page);
});

test("stored progress, parts, designs and drafts are all there", async () => {
  const page = await open("#/glossary");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), storage);
  await page.reload();
  await visit(page, "#/");
  await page.locator('.contents .primary[href="#/04/slow"]').waitFor();
  await visit(page, "#/02/queue");
  await page.locator(".verdict.right").waitFor({ state: "attached" });
  await visit(page, "#/02/challenge-repair");
  await page.getByText("You have solved this before.").waitFor();
  await visit(page, "#/02/build");
  assert.equal(await editor(page).inputValue(), unfinishedCode);
  await visit(page, "#/review");
  await page.getByText("yours, passed").click();
  assert.equal(await editor(page).inputValue(), passedCode);

  await visit(page, "#/09/clicks");
  await assertDesign(page, "clicks");
  await visit(page, addresses.brief);
  await assertDesign(page, "parcels");
  await shows(page, ".canvas", "New scanners");
  await button(page, "Attack this design").click();
  // Its one consumer can handle 1,500 of the 8,000 scans a second.
  await shows(page, ".canvas-status", "can't carry its load");
  await tab(page, "Decision record");
  assert.equal(await page.locator(".trade-off textarea").first().inputValue(), "Scans are sent again anyway.");

  await visit(page, "#/author");
  await button(page, "Source").click();
  const source = page.getByRole("textbox", { name: "The lesson's source" });
  assert.equal(await source.inputValue(), sample("failover.lesson.txt"));
  await button(page, "Lessons").click();
  await button(page, "Zoë's lost orders (1 step)").click();
  assert.equal(await source.inputValue(), sample("recorded.lesson.txt"));
  await closeClean(page);
});

test("a host's attempts restore the place, the score and the design", async (t) => {
  const lesson = await openEmbed(t, lab, `<kafka-lab scene="02" panels="prose" attempt="${attempts["02"].full}">`);
  await lastMessage(lesson.page, "state", { beat: "keep" });
  await lastMessage(lesson.page, "attempt", { score: attempts["02"].score });
  const canvas = await openEmbed(t, lab, `<kafka-lab scene="09" beat="clicks" attempt="${attempts["09"].full}">`);
  await lastMessage(canvas.page, "attempt", { score: attempts["09"].score });
  await assertDesign(canvas.frame, "clicks");
  await Promise.all([lesson.page, canvas.page].map(closeClean));
});

test("SCORM suspend data restores the learner's code and result", async (t) => {
  const platform = new Scorm12API({ logLevel: 5 });
  platform.loadFromJSON({ cmi: attempts.scorm });
  const { suspendData, score, status } = Session.start(platform);
  assert.deepEqual([score, status], [100, "completed"]);
  const { page, frame } = await openEmbed(t, lab, `<kafka-lab scene="03" beat="build" attempt="${suspendData}">`);
  await lastMessage(page, "attempt", { passed: true });
  assert.equal(await editor(frame).inputValue(), passedCode);
  await closeClean(page);
});

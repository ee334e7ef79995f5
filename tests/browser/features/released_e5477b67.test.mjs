// What release e5477b67 saved still opens whole, for every lesson. See docs/compatibility.md.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { Scorm12API } from "scorm-again/scorm12";

import { LearnerRecord } from "../../../web/package/record.mjs";
import { Session } from "../../../web/package/scorm.mjs";
import { closeClean, useLab } from "../harness.mjs";
import { button, tab } from "../support/canvas.mjs";
import { lastMessage, openEmbed } from "../support/embed.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const sample = (name) => readFileSync(new URL(`../../released/samples/e5477b67/${name}`, import.meta.url));
const [addresses, storage, { course, learners }] =
  ["addresses", "storage", "scenes"].map((name) => JSON.parse(sample(`${name}.json`)));

const open = (address) => lab.open(address, { reducedMotion: true, inside: false });
const visit = (page, address) => page.goto(lab.address + address);
const share = ({ score, max }) => (max > 0 ? score / max : 0);

async function comeBack(saved) {
  const page = await open("#/glossary");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), saved);
  await page.reload();
  return page;
}

/** Settings that were added since are ignored. */
async function assertDesign(page) {
  await page.getByRole("button", { name: /^retry topic mail-retry/ }).waitFor();
  await tab(page, "As text");
  const shown = (await page.locator("#design-text").inputValue()).split("\n");
  const saved = String(sample("fulfilment.design.txt")).split("\n").slice(1);
  assert.deepEqual(saved.slice(shown.reduce((count, line) => count + Number(line === saved[count]), 0)), []);
}

async function assertFinished(page) {
  await visit(page, "#/06/build");
  await page.locator(".workshop-levels button", { hasText: /Level 1.*✓/ }).waitFor();
  assert.match(await editor(page).inputValue(), /^\/\/ Mine\./);
  assert.equal(await page.locator(".course-cell.finished").count(), 12);
  await visit(page, "#/09/own");
  await assertDesign(page);
  await closeClean(page);
}

for (const [name, { attempts, cmi, total }] of Object.entries(learners)) {
  test(`every lesson, ${name} and handed in, keeps its step, its score and its status`, async (t) => {
    const platform = new Scorm12API({ logLevel: 5, mastery_override: false });
    platform.loadFromJSON({ cmi });
    const session = Session.start(platform);
    const record = LearnerRecord.restore(course, session);
    assert.deepEqual(record.total(), total);
    for (const item of course.items) {
      const saved = attempts[item.id];
      const html = `<kafka-lab scene="${item.id}" panels="prose" attempt="${record.attempt(item)}">`;
      const { page } = await openEmbed(t, lab, html);
      await lastMessage(page, "state", { beat: saved.attempt.split(";")[2] });
      const report = await lastMessage(page, "attempt");
      assert.ok(share(report) >= share(saved) && report.complete >= saved.complete && report.passed >= saved.passed,
        JSON.stringify({ saved, report }));
      record.update(item, report);
      await closeClean(page);
    }
    session.update({ ...record.suspend(), ...record.total() });
    assert.deepEqual([session.status, session.score >= total.score], [cmi.core.lesson_status, true]);
  });
}

test("a browser with every lesson half done has its answers, and each link to a moment opens its step", async () => {
  const saved = storage["half done"];
  const page = await comeBack(saved);
  for (const [scene, address] of Object.entries(addresses.moments)) {
    await visit(page, address);
    await page.locator(`.beat.open > h2 a[href$="${address.split("?")[0]}"]`).waitFor();
    for (const [, step] of saved[`kafka-lab.attempt.${scene}`]?.matchAll(/right:([\w-]+)/g) ?? []) {
      const manifest = readFileSync(new URL(`../../../web/content/${scene}/scene.toml`, import.meta.url), "utf8");
      const asking = manifest.match(new RegExp(`^replaces.* (\\w+) = "${step}"`, "m"))?.[1] ?? step;
      await visit(page, `#/${scene}/${asking}`);
      await page.locator(`.beat.open:has(#beat-${asking}) .verdict.right`).waitFor();
    }
  }
  await closeClean(page);
});

test("a saved fork of a lesson plays as it did", async () => {
  const page = await open("#/glossary");
  for (const address of Object.values(addresses.forks)) {
    await visit(page, address);
    await page.locator(`.beat.open > h2 a[href$="${address.split("?")[0]}"]`).waitFor();
    await page.locator(".compare svg").first().waitFor();
    assert.equal(await page.locator(".share-notes").count(), 0);
  }
  await closeClean(page);
});

test("a browser with every lesson finished has its scenes, levels, code and design", async () => {
  await assertFinished(await comeBack(storage.finished));
});

test("so does its progress file", async () => {
  const page = await open("#/contents");
  await button(page, "Save or load my progress").click();
  const file = { name: "progress.json", mimeType: "", buffer: sample("progress.json") };
  await page.getByLabel("Load a file").setInputFiles(file);
  await page.getByText("7 parts passed the attack again").waitFor();
  await button(page, "Close").click();
  await assertFinished(page);
});

test("a link has a design of version 3", async () => {
  const page = await open(addresses.fulfilment);
  await assertDesign(page);
  await closeClean(page);
});

// The checks that are the same for each release's samples of every lesson.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { Scorm12API } from "scorm-again/scorm12";

import { LearnerRecord } from "../../../web/package/record.mjs";
import { Session } from "../../../web/package/scorm.mjs";
import { closeClean, everyNth } from "../harness.mjs";
import { button, tab } from "./canvas.mjs";
import { lastMessage, openEmbed } from "./embed.mjs";

const share = ({ score, max }) => (max > 0 ? score / max : 0);

export const readSample = (path) => readFileSync(new URL(`../../released/samples/${path}`, import.meta.url));

export function samplesOf(release) {
  const sample = (name) => readSample(`${release}/${name}`);
  const [addresses, storage, scenes] = ["addresses", "storage", "scenes"].map((it) => JSON.parse(sample(`${it}.json`)));
  return { sample, addresses, storage, ...scenes };
}

/** Opens the lab in a browser that has these entries in its storage. */
export async function comeBack(lab, saved) {
  const page = await lab.open("#/glossary", { reducedMotion: true, inside: false });
  await page.evaluate((entries) => void Object.assign(localStorage, entries), saved);
  await page.reload();
  return page;
}

/** Opens the lab in an empty browser, loads this progress file, and waits for the dialog to say `report`. */
export async function loadProgress(lab, buffer, report = "Your progress is loaded") {
  const page = await lab.open("#/contents", { reducedMotion: true, inside: false });
  await button(page, "Save or load my progress").click();
  await page.getByLabel("Load a file").setInputFiles({ name: "progress.json", mimeType: "", buffer });
  await page.getByText(report).waitFor();
  await button(page, "Close").click();
  return page;
}

/** The open design has every line of this text. Settings that were added since are ignored. */
export async function assertDesignText(page, text) {
  await tab(page, "As text");
  const shown = (await page.locator("#design-text").inputValue()).split("\n");
  const saved = String(text).split("\n").slice(1);
  assert.deepEqual(saved.slice(shown.reduce((count, line) => count + Number(line === saved[count]), 0)), []);
}

/** Each link opens its step, with the experiment beside the story and no note that the picture has changed. */
export async function assertExperiments(lab, page, addresses) {
  for (const address of addresses) {
    await page.goto(lab.address + address);
    await page.locator(`.beat.open > h2 a[href$="${address.split("?")[0]}"]`).waitFor();
    await page.locator(".compare svg").first().waitFor();
    assert.equal(await page.locator(".share-notes").count(), 0, address);
  }
}

/** Unless the run is full, it only opens every nth lesson, and the learners take turns at those. */
export function testEveryLesson(lab, { addresses, storage, course, learners }, nth = 1) {
  const turns = Object.entries(learners);
  for (const [turn, [name, { attempts, cmi, total }]] of turns.entries()) {
    test(`every lesson, ${name} and handed in, keeps its step, its score and its status`, async (t) => {
      const platform = new Scorm12API({ logLevel: 5, mastery_override: false });
      platform.loadFromJSON({ cmi });
      const session = Session.start(platform);
      const record = LearnerRecord.restore(course, session);
      assert.deepEqual(record.total(), total);
      for (const item of everyNth(turns.length, everyNth(nth, course.items), turn)) {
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
    const page = await comeBack(lab, saved);
    for (const [scene, address] of everyNth(nth, Object.entries(addresses.moments))) {
      await page.goto(lab.address + address);
      await page.locator(`.beat.open > h2 a[href$="${address.split("?")[0]}"]`).waitFor();
      for (const [, step] of saved[`kafka-lab.attempt.${scene}`]?.matchAll(/right:([\w-]+)/g) ?? []) {
        const manifest = readFileSync(new URL(`../../../web/content/${scene}/scene.toml`, import.meta.url), "utf8");
        const asking = manifest.match(new RegExp(`^replaces.* (\\w+) = "${step}"`, "m"))?.[1] ?? step;
        await page.goto(`${lab.address}#/${scene}/${asking}`);
        await page.locator(`.beat.open:has(#beat-${asking}) .verdict.right`).waitFor();
      }
    }
    await closeClean(page);
  });
}

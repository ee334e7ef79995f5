// What release 81ff04e5 saved still opens whole, for every lesson. See docs/compatibility.md.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, useLab } from "../harness.mjs";
import { button, tab } from "../support/canvas.mjs";
import { designs, hasTitle, partitions } from "../support/designs.mjs";
import {
  assertDesignText, assertExperiments, comeBack, loadProgress, readSample, samplesOf, testEveryLesson,
} from "../support/released.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep } from "../support/steps.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const samples = samplesOf("81ff04e5");
const { sample, addresses, storage } = samples;

// Release b0d71e13 saves the same. CI opens every other lesson here, and the challenges and experiments of the rest.
testEveryLesson(lab, samples, 2);

test("a half-done challenge in every scene has its move, and the goals that it had met", async () => {
  const page = await comeBack(lab, storage["half done"]);
  for (const [address, met] of everyNth(2, Object.entries(addresses.challenges), 1)) {
    await goToStep(page, address);
    await button(page, "Undo").and(page.locator(":enabled")).waitFor();
    await isStill(page);
    const goals = page.locator(".beat.open .conditions li");
    assert.deepEqual(await goals.evaluateAll((all) => all.map((goal) => goal.matches(".holds"))), met, address);
    await button(page, "Undo").click();
    assert.ok(await button(page, "Undo").isDisabled(), address);
  }
  await closeClean(page);
});

test("a link to an experiment in every lesson opens beside its story, at the same picture", async () => {
  const page = await comeBack(lab, {});
  await assertExperiments(lab, page, everyNth(2, Object.values(addresses.experiments), 1));
  await closeClean(page);
});

async function assertClickCounts(page) {
  await hasTitle(page, "Click counts");
  await assertDesignText(page, sample("click-counts.design.txt"));
}

async function assertLibrary(page) {
  await page.goto(`${lab.address}#/09/own`);
  await button(await designs(page, 2), "My feed").click();
  await hasTitle(page, "My feed");
  assert.equal(await partitions(page), 12);
  const description = await (await designs(page, 2)).getByLabel("Description").inputValue();
  assert.equal(description, "Posts for Zoë's readers.\n|A second line.");
  await button(await designs(page, 2), "Click counts").click();
  await assertClickCounts(page);
  await tab(page, "Decision record");
  assert.equal(await page.locator(".trade-off textarea").first().inputValue(), "Invoices must not repeat.");
  await page.getByText("The choice: min.insync.replicas in clicks").waitFor();
  assert.equal(await page.locator(".canvas-claim .is-good").count(), 2);
  await closeClean(page);
}

test("a browser with every lesson finished has its scenes, its code, and its designs with their answers", async () => {
  const page = await comeBack(lab, storage.finished);
  await goToStep(page, "#/04/build");
  assert.match(await editor(page).inputValue(), /^\/\/ Mine\./);
  assert.equal(await page.locator(".course-cell.finished").count(), 12);
  await assertLibrary(page);
});

test("a progress file has the same designs", async () => {
  await assertLibrary(await loadProgress(lab, sample("progress.json")));
});

test("so does that file in version 2, which has one entry for each design", async () => {
  await assertLibrary(await loadProgress(lab, readSample("b0d71e13/progress-2.json")));
});

test("a link has a design of version 4 and its title", async () => {
  const page = await lab.open(addresses["click counts"], { reducedMotion: true });
  await assertClickCounts(page);
  await closeClean(page);
});

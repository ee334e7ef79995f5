// What earlier releases left in a browser's storage is all there.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, everyNth, useLab } from "../harness.mjs";
import { actInChallenge } from "../support/actions.mjs";
import { attack, button, tab } from "../support/canvas.mjs";
import { check } from "../support/drills.mjs";
import {
  PASSED_CODE, UNFINISHED_CODE, assertDesign, assertTerminals, comeBack, sample, sampleJson, shows, visit,
} from "../support/saved.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep } from "../support/steps.mjs";
import { settled } from "../support/terminal.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const returnTo = (release) => comeBack(lab, sampleJson(`storage/${release}`));

test("answers, solved challenges, parts, designs and lesson drafts", async () => {
  const page = await returnTo("43066f8");
  await visit(page, "#/");
  await page.locator('.contents .primary[href="#/04/slow"]').waitFor();
  await visit(page, "#/02/queue");
  await page.locator(".verdict.right").waitFor({ state: "attached" });
  await visit(page, "#/02/challenge-repair");
  await page.getByText("You have solved this before.").waitFor();
  await visit(page, "#/02/build");
  assert.equal(await editor(page).inputValue(), UNFINISHED_CODE);
  await visit(page, "#/review");
  await page.getByText("yours, passed").click();
  assert.equal(await editor(page).inputValue(), PASSED_CODE);

  await visit(page, "#/09/clicks");
  await assertDesign(page, "clicks");
  await visit(page, sampleJson("links/43066f8").brief);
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
  const upgraded = (name) => sample(`lessons/${name}.lesson.txt`).replace("lesson 1", "lesson 2");
  assert.equal(await source.inputValue(), upgraded("failover"));
  await button(page, "Lessons").click();
  await button(page, "Zoë's lost orders (1 step)").click();
  assert.equal(await source.inputValue(), upgraded("recorded"));
  await closeClean(page);
});

test("sandboxes with their terminals and undo history, a challenge's move and a draft's unmarked action", async () => {
  const page = await returnTo("62dffd37");
  await visit(page, "#/sandbox");
  await assertTerminals(page);
  await button(page, "Undo").click();
  await shows(page, ".live-counters", /127 acknowledged/);
  await shows(page, ".cluster-description", /greetings-0: leader on broker 2/);
  await visit(page, "#/sandbox?start=pipeline");
  await button(page, "Restore my changes").click();
  await shows(page, ".cluster-description", /Broker 3: crashed.*ledger: 97 rows/s);
  await visit(page, "#/02/challenge-repair");
  await actInChallenge(page, "actor/c1", "Poll");
  await shows(page, ".verdict", "Solved in 2 moves");
  await visit(page, "#/author");
  await shows(page, ".cluster-description", /Broker 1: crashed.*Broker 2: crashed/s);
  await closeClean(page);
});

test("a drill in progress has its hints and its commands, which still fix it", async () => {
  const page = await returnTo("62dffd37");
  await visit(page, "#/drills/late-invoices?seed=3");
  await settled(page);
  await shows(page, ".shell-log", /--create --topic rejected.*redeploy ledger dead\.letter\.topic=rejected/s);
  await button(page, "Hint").click();
  await page.locator(".drill-hints details").nth(2).waitFor();
  assert.equal(await page.locator(".drill-hints details").count(), 3);
  assert.match(await check(page), /^It is fixed\./);
  await closeClean(page);
});

test("systems with their launch, and the guide's step", async () => {
  const page = await returnTo("62dffd37");
  await visit(page, "#/09/outbox");
  await assertDesign(page, "outbox");
  // It was launched with three partitions, and now has six.
  assert.deepEqual(await attack(page), ["ordered"]);
  await visit(page, "#/09/first-system");
  await shows(page, ".canvas-guide h3", "Step 2 of");
  await visit(page, sampleJson("links/62dffd37")["returns brief"]);
  await assertDesign(page, "returns");
  await closeClean(page);
});

for (const release of ["e5477b67", "81ff04e5"]) {
  test(`the right answers of every lesson that was half done in ${release}`, async () => {
    const saved = sampleJson(`storage/${release}`)["half done"];
    const page = await comeBack(lab, saved);
    for (const scene of everyNth(6, Object.keys(sampleJson(`links/${release}`).moments))) {
      for (const [, step] of saved[`kafka-lab.attempt.${scene}`]?.matchAll(/right:([\w-]+)/g) ?? []) {
        const manifest = readFileSync(join(ROOT, "web/content", scene, "scene.toml"), "utf8");
        const asking = manifest.match(new RegExp(`^replaces.* (\\w+) = "${step}"`, "m"))?.[1] ?? step;
        await visit(page, `#/${scene}/${asking}`);
        await page.locator(`.beat.open:has(#beat-${asking}) .verdict.right`).waitFor();
      }
    }
    await closeClean(page);
  });
}

test("a half-done challenge in every scene has its move, and the goals that it had met", async () => {
  const page = await comeBack(lab, sampleJson("storage/81ff04e5")["half done"]);
  for (const [address, met] of everyNth(6, Object.entries(sampleJson("links/81ff04e5").challenges), 1)) {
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

test("scenes 05a and 06, as they were before they were rewritten", async () => {
  for (const { storage, total } of Object.values(sampleJson("attempts/62dffd37").learners)) {
    const page = await comeBack(lab, storage);
    await visit(page, "#/06/two-histories");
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
  }
});

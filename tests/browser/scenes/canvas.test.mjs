// Scene 09, from the first attack to the decision record.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { attack, button, knob, openCanvas, turn } from "../support/canvas.mjs";
import { isStill } from "../support/stage.mjs";

const lab = await useLab();

test("scene 09: the first brief is solved, surprise and all, and ends in a one-page decision record", async () => {
  const page = await openCanvas(lab, "#/09", { theme: "dark" });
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

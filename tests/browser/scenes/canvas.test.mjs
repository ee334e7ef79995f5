// Scene 09, from the first attack to the decision record.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { attack, button, knob, openCanvas, turn } from "../support/canvas.mjs";

const lab = await useLab();

async function guess(page, setting, feedback) {
  await knob(page, setting).click();
  await page.getByText(feedback).first().waitFor();
}

test("scene 09: the first brief is solved, surprise and all, and ends in a one-page decision record", async () => {
  const page = await openCanvas(lab, "#/09", { theme: "dark" });
  assert.deepEqual(await attack(page), ["durable", "ordered", "once", "keeps-up"]);
  assert.equal(await page.locator(".is-blamed").count(), 0, "the learner gets to think first");
  const pins = (box) => page.locator(`${box} > .design-pins`).first().getByRole("button").allTextContents();
  assert.deepEqual(await Promise.all([".design-machines", ".design-group", ".design-sink"].map(pins)),
    [["1"], ["2", "4"], ["3"]]);
  await axeFindsNothing(page, "attacked");

  await button(page, "Watch it happen").first().click();
  await page.locator(".canvas-watch svg", { hasText: "payments-0" }).first().waitFor();
  assert.match(await page.locator(".canvas-watch").innerText(), /1\s+lost.*payment-service.*3 of your 6 brokers/s);
  await axeFindsNothing(page, "a run");
  await button(page, "Name the cause").click();
  await guess(page, "compression.type", "alone doesn't help");
  await guess(page, "acks", "Yes, it's the acks setting");
  await button(page, "Done").click();
  assert.match(await page.locator(".is-blamed").textContent(), /acks=1, breaks a promise/);
  await button(page, "Name the cause").first().click();
  await button(page, "Just tell me").click();
  await page.locator(".design-dial", { hasText: "key: account" }).waitFor();
  await page.locator("#blame-3").click();
  await page.locator(".design-dial", { hasText: "With 12 consumers, this promise is kept" }).waitFor();
  assert.equal(await page.locator(".is-blamed").count(), 3);
  assert.equal(await page.locator(".design-dial .step-link").getAttribute("href"), "#/03/hot");
  await button(page, "Done").click();

  const places = () => page.locator(".design-knob").evaluateAll((all) =>
    all.map((knob) => knob.getBoundingClientRect()).map(({ x, y }) => [x, Math.round(y + scrollY)]));
  const before = await places();
  const repairs = { "enable.idempotence": "idempotent", key: "account", upsert: "upserts", consumers: "12" };
  for (const [name, position] of Object.entries(repairs)) await turn(page, name, position);
  assert.equal(await knob(page, "acks").innerText(), "acks=all", "idempotence has taken acks along");
  assert.deepEqual(await attack(page), ["durable"]);
  assert.deepEqual(await page.locator(".canvas-effect").allTextContents(),
    ["That hole is closed, but the attack found another.", ...Array(3).fill("Fixed by your last change.")]);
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
  assert.equal(await page.locator(".model-answer:visible").count(), 0);
  await page.locator(".trade-off textarea").first().fill("We add <b>partitions</b> early.");
  await page.locator(".model-answer:visible summary").click();
  assert.match(await page.locator(".model-answer[open]").innerText(), /A customer can try|each account's payments/);
  assert.match(await page.locator(".canvas-sheet").innerText(), /We add <b>partitions<\/b> early/);
  await axeFindsNothing(page, "the record");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByText("Save as Markdown").click()]);
  assert.match(readFileSync(await saved.path(), "utf8"), /^# Decision record: A payments ledger.*We add.*zones=3/s);
  const printed = await page.pdf({ format: "A4", margin: { top: "1cm", bottom: "1cm", left: "1cm", right: "1cm" } });
  assert.equal(printed.toString("latin1").match(/\/Type \/Page\b/g).length, 1);
  await page.getByRole("link", { name: "Finish the course" }).click();
  await page.locator(".review").getByRole("link", { name: "A payments ledger" }).waitFor();
  await page.getByRole("link", { name: "Design another system" }).click();
  assert.notEqual(await page.locator(".canvas-title").innerText(), "A payments ledger");
  await page.goto(`${lab.address}#/09/payments`);
  await page.reload();
  await page.getByText("Solved: every promise is kept").waitFor();
  await closeClean(page);
});

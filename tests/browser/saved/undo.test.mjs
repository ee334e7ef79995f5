// No control discards work for good: Undo brings it back, even after a reload.
import assert from "node:assert/strict";
import { test } from "node:test";

import { appRuns, closeClean, useLab } from "../harness.mjs";
import { actInChallenge } from "../support/actions.mjs";
import { button, configure, openCanvas, useTool } from "../support/canvas.mjs";
import { designs, draw, hasTitle, partitions } from "../support/designs.mjs";
import { solveDrill } from "../support/drills.mjs";
import { shows } from "../support/saved.mjs";
import { goToStep } from "../support/steps.mjs";
import { settled } from "../support/terminal.mjs";

const lab = await useLab();
const open = (route) => lab.open(route, { reducedMotion: true, clock: "real" });

test("the canvas's Reset leaves a titled design in the list, and deleting it can be undone", async () => {
  const page = await draw(lab, "Parcels", "24");
  await useTool(page, "Reset");
  await page.reload();
  await button(await designs(page, 2), "Parcels").click();
  await hasTitle(page, "Parcels");
  assert.equal(await partitions(page), 24);
  await button(await designs(page, 2), "Delete").click();
  await page.reload();
  await page.getByRole("status").filter({ hasText: "Parcels" }).getByRole("button").click();
  await hasTitle(page, "Parcels");
  assert.equal(await partitions(page), 24);
  await closeClean(page);
});

test("a brief's Reset", async () => {
  const page = await openCanvas(lab, "#/09/payments");
  await configure(page, "topic-0", { partitions: "24" });
  await useTool(page, "Reset");
  await page.reload();
  assert.notEqual(await partitions(page), 24);
  await useTool(page, "Undo");
  assert.equal(await partitions(page), 24);
  await closeClean(page);
});

test("another starting point in the sandbox", async () => {
  const page = await open("#/sandbox");
  await settled(page);
  await page.locator('.cluster-button[data-entity="broker 2"]').first().dispatchEvent("click");
  await button(page.locator(".live-popup[open]"), "Crash").click();
  await button(page, "Start over").click();
  await button(page, "A single broker").click();
  await page.locator(".cluster-description", { hasText: "Broker 2" }).waitFor({ state: "detached" });
  await page.reload();
  await settled(page);
  await button(page, "Undo").click();
  await shows(page, ".cluster-description", "Broker 2: crashed");
  await closeClean(page);
});

test("a solved drill reopens with its debrief, and starting it over can be undone", async () => {
  const page = await open("#/drills/late-invoices?seed=3");
  await solveDrill(page);
  const time = await page.locator(".live-time").innerText();
  await page.reload();
  await shows(page, ".drill-result", /^It is fixed\.[^]*What happened/);
  await settled(page);
  assert.match(await page.locator(".drill-alert").innerText(), /The alert has cleared/);
  assert.equal(await page.locator(".live-time").innerText(), time);

  await button(page, "Start again").click();
  await page.reload();
  await settled(page);
  assert.doesNotMatch(await page.locator(".drill-alert").innerText(), /The alert has cleared/);
  await button(page, "Undo").click();
  await shows(page, ".drill-result", /^It is fixed\./);
  await closeClean(page);
});

test("a challenge's Start over", async () => {
  const page = await open("#/02/challenge-repair");
  await actInChallenge(page, "actor/c1", "Run balances-v2");
  await button(page, "Start over").click();
  await page.reload();
  await button(page, "Undo").click();
  await actInChallenge(page, "actor/c1", "Poll");
  await shows(page, ".verdict", "Solved in 2 moves");
  await closeClean(page);
});

test("an edit of a lesson, and a script that was typed", async () => {
  const page = await open("#/author");
  await button(page, "Mark step").click();
  await page.getByText("Step 1").first().waitFor();
  await page.reload();
  await button(page, "Undo edit").click();
  await page.getByText("Step 1").first().waitFor({ state: "detached" });

  const edit = async () => {
    await page.getByRole("tab", { name: "Script" }).click();
    await button(page, "Edit the script").click();
    return page.getByRole("textbox", { name: "Script for this run" });
  };
  await page.goto(`${lab.address}#/sandbox?view=script`);
  await (await edit()).fill("cluster brokers=2 # mine");
  await page.reload();
  const text = await edit();
  await button(page, "Back to my previous text").click();
  assert.equal(await text.inputValue(), "cluster brokers=2 # mine");
  await closeClean(page);
});

test("opening day keeps a decision by hand", async () => {
  const page = await lab.open("#/opening-day", { inside: false, reducedMotion: true });
  await page.getByRole("button", { name: "Only the leader is left" }).first().click();
  await page.getByRole("radio", { name: "Acknowledge" }).click();
  await page.locator(".is-next").click();
  await shows(page, ".day-chapter .verdict", "Your decision is to blame");
  await page.reload();
  await shows(page, ".day-chapter .verdict", "Your decision is to blame");
  await closeClean(page);
});

test("a reset of one's progress", async () => {
  const page = await open("#/02/card");
  await page.evaluate(() => localStorage.setItem("kafka-lab.attempt.02", "2 finished"));
  await page.reload();
  const finished = page.locator(".course-cell.finished");
  await appRuns(page);
  await finished.waitFor();
  await page.locator(".settings summary").click();
  await button(page, "Reset my progress").click();
  await finished.waitFor({ state: "detached" });
  await page.reload();
  await goToStep(page, "#/02/queue");
  await page.locator(".settings summary").click();
  await button(page.locator(".settings"), "Undo").click();
  await finished.waitFor();
  await closeClean(page);
});

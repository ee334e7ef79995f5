// Challenges and the pipeline search.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { actOn, handle, onCard } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { search } from "../support/checker.mjs";
import { isOneTapAway } from "../support/layout.mjs";
import { runCommand } from "../support/stage.mjs";
import { clickAsSoonAs, pauseClock } from "../support/waiting.mjs";

const lab = await useLab();

const conditions = (page) => page.locator(".conditions li");
const reached = (page) => page.locator(".verdict.right", { hasText: "Solved in" });
const outcome = (page) => page.locator(".stage-outcome");

describe("a challenge", () => {
  test("gives its hints one at a time, and a way that is shown solves nothing", async () => {
    const page = await lab.open("#/02/challenge-no-repair");
    const hint = page.getByRole("button", { name: /^Hint 1 of 3/ });
    await hint.click();
    assert.equal(await page.locator(".hints li:visible").count(), 1);
    await page.getByRole("button", { name: /^Hint 2 of 3/ }).click();
    await page.getByRole("button", { name: /^Hint 3 of 3/ }).click();
    assert.equal(await page.locator(".hints li:visible").count(), 3);
    await page.getByRole("button", { name: "Show a solution" }).click();
    await page.locator(".verdict").getByText("That is one solution.").waitFor();
    await page.getByRole("button", { name: "Start over" }).click();
    await page.locator(".verdict").getByText("That is one solution.").waitFor({ state: "detached" });
    assert.equal(await page.getByText("You have solved this before.").count(), 0);
    await closeClean(page);
  });

  test("is solved by commands, on another way than the stored one", async () => {
    const page = await lab.open("#/02/challenge-part");
    await page.locator(".acts-at-hand").waitFor();
    for (const line of ["deploy c2 program=balances-v2", "deploy c1 program=balances-v1"]) await runCommand(page, line);
    for (const consumer of ["c2", "c1"]) {
      for (let time = 0; time < 3; time += 1) {
        await runCommand(page, `poll ${consumer}`);
        await runCommand(page, "wait 40");
      }
    }
    await reached(page).waitFor();
    assert.match(await reached(page).innerText(), /Solved in 8 moves /);
    await closeClean(page);
  });
});

test("a goal is reached in three ways, by the knobs on the stage, and each is kept", async () => {
  const page = await lab.open("#/05/challenge-save", { reducedMotion: true, clock: "manual" });
  const ways = page.locator(".ways");
  const found = async (count) => {
    await page.locator(".track").press("End");
    await ways.getByText(`Solutions found: ${count} of 3.`).waitFor();
    assert.equal(await ways.locator("li:visible").count(), count);
  };
  const turn = async (key, act) => {
    await page.locator(`.stage [data-key="${key}"]`).focus();
    await page.keyboard.press("Enter");
    await page.locator(".explanation:focus").waitFor();
    await pauseClock(page);
    await onCard(page, act).click();
  };
  await conditions(page).first().waitFor();
  await found(0);
  const knobs = [
    ["isr", "min.insync.replicas=2"],
    ["actor/k1", "unclean.leader.election.enable=false"],
    ["name/b4", "Add a replica"],
  ];
  for (const [at, [key, act]] of knobs.entries()) {
    await page.getByRole("button", { name: "Start over" }).click();
    await turn(key, act);
    assert.equal(await reached(page).count(), 0, "nothing has happened yet");
    await page.clock.resume();
    await found(at + 1);
    await reached(page).waitFor();
    assert.match(await reached(page).innerText(), /Solved in 1 move /);
  }
  await page.goto(`${lab.address}#/05/myths`);
  await page.locator(".myth").first().waitFor();
  await page.goto(`${lab.address}#/05/challenge-save`);
  await page.getByText("You have solved this before.").waitFor();
  await closeClean(page);
});

test("messages are delivered by hand, on the picture", async () => {
  const page = await lab.open("#/04/challenge-everywhere", { reducedMotion: true, inside: false });
  const copy = (broker) => [`Fetch (broker ${broker})`, `Deliver (broker ${broker} to`, "Deliver (broker 1 to"];
  for (const name of [/^Send/, "Deliver (checkout", ...copy(2), ...copy(3)]) await handle(page, name).click();
  await reached(page).waitFor();
  await closeClean(page);
});

test("on a phone a shortcut leads to the result", async () => {
  const page = await lab.open("#/05/challenge-save", { width: 390, reducedMotion: true });
  await actOn(page, "name/b4", "Add a replica");
  await page.locator(".terminal-line").focus();
  await page.locator(".terminal-line").tap({ trial: true });
  await page.locator(".track").press("End");
  await isOneTapAway(page, ".beat.open .verdict", "Result");
  await closeClean(page);
});

test("the search of a pipeline counts its states, and a run that it found plays to its verdict", async () => {
  const page = await lab.open("#/08/pipeline", { reducedMotion: true });
  // A run can be watched while the rows that name it are still being drawn anew.
  await clickAsSoonAs(page, { selector: '[aria-busy="true"] .pipeline-broken' }, () => search(page));
  const rows = page.locator('[aria-busy="false"] > .pipeline-attacks > li');
  await rows.first().waitFor();
  assert.match(await rows.first().innerText(), /[1-9][\d,]+ states/);
  assert.deepEqual(await rows.first().locator("dd").allInnerTexts(), ["kept", "kept", "kept", "kept"]);
  await axeFindsNothing(page, page.url());
  await rows.nth(1).getByRole("button", { name: /No duplicates/ }).click();
  await page.locator(".track").press("End");
  await outcome(page).getByText("an order has two results").waitFor();
  await outcome(page).getByText("a batch was sent again").waitFor();
  const delayed = [[/Nothing lost/, "to end a transaction was sent again"],
    [/Offset matches/, "an offset was sent again"]];
  for (const [promise, cause] of delayed) {
    await rows.last().getByRole("button", { name: promise }).click();
    await page.locator(".track").press("End");
    await outcome(page).getByText(cause).waitFor();
  }
  await closeClean(page);
});

test("an order is lost with its program, though no broker fails", async () => {
  const page = await lab.open("#/01a/challenge-lost");
  await handle(page, /^Send/).click();
  await actOn(page, "actor/p1", "End the program");
  await page.getByText(/^Solved/).first().waitFor();
  await closeClean(page);
});

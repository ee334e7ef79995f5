// A challenge, solved with its buttons.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { actOn, handle } from "../support/actions.mjs";

const lab = await useLab();

const conditions = (page) => page.locator(".conditions li");
const holding = (page) => page.locator(".conditions .holds").count();
const reached = (page) => page.locator(".verdict.right", { hasText: "Solved in" });

/** Waits until a screen reader is given this text, all in one element. */
const announces = (page, text) => page.locator("[role=status]:not(:has(*))", { hasText: text }).waitFor();

describe("a challenge", () => {
  test("is solved by buttons, counted against its par, and stays solved", async () => {
    const page = await lab.open("#/02/challenge-repair");
    await conditions(page).first().waitFor();
    assert.ok(await holding(page) < await conditions(page).count(), "it is not solved before it begins");
    await handle(page, "Poll (accounting)").click();
    assert.equal(await reached(page).count(), 0, "to poll repairs nothing");
    await page.getByRole("button", { name: "Undo" }).first().click();
    await actOn(page, "actor/c1", "Run balances-v2");
    await handle(page, "Poll (accounting)").click();
    await reached(page).waitFor();
    assert.match(await reached(page).innerText(), /Solved in 2 moves /);
    await announces(page, /^Solved in 2 moves .+ The log still had every record/);
    await page.goto(`${lab.address}#/02/myths`);
    await page.locator(".myth").first().waitFor();
    await page.goto(`${lab.address}#/02/challenge-repair`);
    await page.getByText("You have solved this before.").waitFor();
    await closeClean(page);
  });
});

// The sandbox's script page and its terminal.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { runCommand } from "../support/stage.mjs";

const lab = await useLab();

const answers = (page) => page.locator(".terminal-answer").allTextContents();

describe("the terminal", () => {
  test("completes, keeps a history, and points at what is wrong", async () => {
    const page = await lab.open("#/sandbox?view=script");
    await page.locator(".acts summary").click();
    const line = page.locator(".terminal-line");
    await line.focus();
    await page.keyboard.type("dep");
    await page.keyboard.press("Tab");
    assert.equal(await line.inputValue(), "deploy ");
    await page.keyboard.type("c1 program=bal");
    await page.keyboard.press("Tab");
    assert.equal(await line.inputValue(), "deploy c1 program=balances-v");
    assert.match(await page.locator(".shell-candidates").innerText(), /balances-v1.*balances-v2/s);
    await page.keyboard.press("Escape");
    await runCommand(page, "send p1 kex=ada value=1");
    assert.equal(await line.inputValue(), "send p1 kex=ada value=1", "a line that is wrong stays");
    const [wrong] = await answers(page);
    assert.match(wrong, /column 9: found .kex/);
    assert.equal(await page.locator(".terminal-points").textContent(), `${" ".repeat(8)}^\n`);
    await line.fill("");
    await runCommand(page, "poll c7");
    assert.match((await answers(page)).at(-1), /there is no consumer c7/);
    await line.fill("");
    await runCommand(page, "send p1 key=ada value=+1");
    assert.match((await answers(page)).at(-1), /^done$/);
    await page.keyboard.press("ArrowUp");
    assert.equal(await line.inputValue(), "send p1 key=ada value=+1");
    await page.keyboard.press("ArrowUp");
    assert.equal(await line.inputValue(), "poll c7");
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowDown");
    assert.equal(await line.inputValue(), "");
    await page.keyboard.press("Tab");
    assert.notEqual(await page.evaluate(() => document.activeElement.className), "terminal-line", "Tab leads on");
    await closeClean(page);
  });

  test("takes any line without harm", async () => {
    const page = await lab.open("#/sandbox?view=script");
    await page.locator(".acts summary").click();
    const lines = ["<b>x</b>", "\"", "deliver \u{1f600}", "wait 99999999999999999999", "mark ", "cluster brokers=9"];
    for (const line of lines) await runCommand(page, line);
    const said = await answers(page);
    assert.equal(said.length, 6);
    assert.ok(said.every((answer) => answer.length > 0));
    assert.equal(await page.locator(".terminal b").count(), 0, "nothing is read as HTML");
    await closeClean(page);
  });
});

test("the sandbox opens from a moment with what has happened so far, and the way back leads there again", async () => {
  // Where a lesson leaves nothing out any more, the sandbox shows the same.
  const page = await lab.open("#/06/kept");
  await page.locator(".stage-words").waitFor({ state: "attached" });
  const words = await page.locator(".stage-words").textContent();
  await page.getByRole("button", { name: "Open in the sandbox" }).click();
  await page.getByRole("heading", { name: "Sandbox" }).waitFor();
  // The sandbox also shows what the course has not explained yet.
  const logs = (text) => text.split("copy of the metadata log")[0];
  const records = (text) => logs(text).split("\n").filter((line) => /^ {2}\d+: /.test(line)).join();
  await page.waitForFunction((words) => document.querySelector(".stage-words").textContent.includes(words),
    words.split("\n").find((line) => /^ {2}2: /.test(line)));
  assert.equal(records(await page.locator(".stage-words").textContent()), records(words));
  const track = page.locator(".track");
  const at = (name) => track.getAttribute(`aria-value${name}`);
  assert.equal(await at("now"), await at("max"), "nothing is to come");
  await page.goBack();
  await page.getByRole("heading", { name: /^Leader epoch/ }).waitFor();
  await closeClean(page);
});

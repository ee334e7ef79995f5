// The canvas's drawing: editing its structure, the live model, replays, large designs, the export and presenting.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import {
  BAND, SIX_TOPICS, act, assertLegible, attack, box, button, connect, dragWire, openCanvas, select, tab, typeDesign,
  useTool,
} from "../support/canvas.mjs";
import { openEmbed } from "../support/embed.mjs";
import { animationFrames, clickAsSoonAs, until } from "../support/waiting.mjs";

const lab = await useLab();
const says = (page, hasText) => page.locator(".canvas-message", { hasText }).waitFor();

test("boxes are renamed, disconnected and removed, a refusal says why, and keys undo it all", async () => {
  const page = await openCanvas(lab, "#/09");
  assert.equal((await attack(page)).length, await page.locator("[data-promise]").count());
  assert.equal(await page.locator(".design-pins button").count(), 1, "a gap is reported once");
  await button(page, "+ Topic").dragTo(page.locator(".design"));
  await dragWire(page, "source", "topic-0");
  await connect(page, "topic-0", "destination-0");
  await says(page, "Put a consumer group in between");

  await select(page, "topic-0");
  await button(page, "Rename").click();
  for (const [name, reply] of [["<b>", /^Use /], ["sales", "topic sales"]]) {
    await page.getByRole("textbox", { name: "Name" }).fill(name);
    await page.keyboard.press("Enter");
    await page.locator(".design-inspector").getByText(reply).waitFor();
  }
  await button(page, "Disconnect from checkout").click();
  await select(page, "topic-0");
  await button(page, "Remove").click();
  await page.locator("#box-source:focus").press("Delete");
  await says(page, "can't be removed");
  for (const [key, name] of [["z", /^topic sales.*copy$/], ["z", /^topic sales.*fed/], ["y", /^topic sales.*copy$/]]) {
    await page.keyboard.press(`Control+${key}`);
    await page.getByRole("button", { name }).waitFor();
  }
  await page.getByText("Choose another brief").click();
  await axeFindsNothing(page, "the gallery");
  await page.getByRole("link", { name: "A payments ledger" }).click();
  await box(page, "worker-1").waitFor();
  await closeClean(page);
});

test("a selection shares its settings and moves as one, and shortcuts leave selected text alone", async () => {
  const page = await openCanvas(lab, "#/09/own");
  await select(page, "topic-0");
  await page.locator(".design-heading .design-says").selectText();
  await page.keyboard.press("Control+c");
  await animationFrames(page, 2);
  assert.equal(await button(page, "Paste").count(), 0);
  await page.locator(".design-inspector").dispatchEvent("keydown", { key: "\u0432", code: "KeyD", ctrlKey: true });
  await box(page, "topic-1").waitFor();
  await box(page, "topic-0").click({ ...BAND, modifiers: ["Shift"] });
  await button(page, "Shared settings").click();
  await button(page, "24").click();
  await page.getByRole("button", { name: /^topic .*24 partitions/ }).nth(1).waitFor();
  await button(page, "Done").click();

  const pair = ["source", "topic-0"];
  const top = async (node) => (await box(page, node).boundingBox()).y;
  for (const node of pair) await box(page, node).click({ ...BAND, modifiers: ["Shift"] });
  await page.keyboard.press("Shift+ArrowDown");
  await says(page, "Moved the selected boxes");
  for (const node of pair) await until(async () => await top(node) > await top("worker-0") + 80, `${node} moves`);
  await page.getByText("2 boxes selected").waitFor();

  for (let added = 0; added < 6; added += 1) await button(page, "+ Source").click();
  await page.locator("#box-source-6:focus").waitFor();
  assert.ok((await button(page, "+ Source").boundingBox()).y > 0, "the palette stays on screen");
  await closeClean(page);
});

test("records move and lag piles up, except while paused or off the screen, and a replay can be scrubbed", async () => {
  const page = await openCanvas(lab, "#/09/payments", { reducedMotion: false });
  const moves = async () => {
    const before = await page.locator(".design-canvas").innerHTML();
    await animationFrames(page, 15);
    return before !== await page.locator(".design-canvas").innerHTML();
  };
  await page.locator(".design-records").getByText(/^\+\d/).first().waitFor();
  await button(page, "Pause").click();
  assert.equal(await moves(), false);
  await button(page, "Play").click();
  await until(moves, "the model runs");
  await useTool(page, "Export");
  await until(async () => !await moves(), "the model rests");

  await clickAsSoonAs(page, { selector: ".design-harm", button: "Skip" }, async () => {
    const hasBegun = () => /Attacking promise 1/.test(document.querySelector(".canvas-show")?.textContent);
    await Promise.all([page.waitForFunction(hasBegun), attack(page)]);
  });
  await page.locator(".design-pins button").first().waitFor();
  await act(page, "once", "Watch it happen");
  await page.locator(".design-bookmark").first().waitFor();
  await page.locator(".design-harm").waitFor();
  await page.locator(".canvas-transport").getByRole("slider").press("Home");
  await page.locator(".design-harm").waitFor({ state: "detached" });
  await button(page, "Open in the sandbox").click();
  await page.locator(".stage-words").waitFor({ state: "attached" });
  await page.goBack();
  await button(page, "Open in the sandbox").click();
  await page.locator(".live-picture", { hasText: "payments" }).waitFor();
  await closeClean(page);
});

test("six topics are legible at every width, and each is in the exported picture and configuration", async () => {
  const page = await openCanvas(lab, "#/09/payments");
  await typeDesign(page, SIX_TOPICS);
  await tab(page, "Export");
  await page.getByRole("link", { name: "Save the decision record" }).waitFor();
  for (const width of [390, 820, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    await animationFrames(page, 3);
    await assertLegible(page);
  }
  await button(page, "Share").click();
  const [saved] = await Promise.all([page.waitForEvent("download"), button(page, "Save as SVG").click()]);
  for (const text of [readFileSync(await saved.path(), "utf8"), await page.locator("#canvas-panel").textContent()]) {
    for (const name of ["stage-1", "stage-6", "step-5", "ledger"]) assert.ok(text.includes(name), name);
  }
  await closeClean(page);
});

test("a clicker attacks the design and steps to the harm", async () => {
  const page = await openCanvas(lab, "#/09/payments");
  await button(page, "Present").click();
  await page.locator(".presenter").press("PageDown");
  await page.locator(".canvas-status", { hasText: "kept" }).waitFor();
  await until(() => page.keyboard.press("PageDown").then(() => page.locator(".design-harm").count()), "the harm shows");
  await assertLegible(page);
  await page.keyboard.press("PageDown");
  await page.locator(".canvas-replay", { hasText: "stay in order" }).waitFor();
  await closeClean(page);
});

test("an embed that names no brief still shows the payments ledger", async (t) => {
  const { page, frame } = await openEmbed(t, lab, '<kafka-lab scene="09"></kafka-lab>');
  await frame.getByRole("heading", { name: "A payments ledger" }).waitFor();
  await closeClean(page);
});

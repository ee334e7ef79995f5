// A system of one's own: built on an empty canvas, attacked, repaired, moved, kept and shared.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import {
  BAND, act, assertLegible, attack, box, button, configure, connect, dragWire, enter, openCanvas, select, setting, tab,
  useTool,
} from "../support/canvas.mjs";
import { MEETS, buildFulfilment } from "../support/fulfilment.mjs";
import { click, tabAndEnter, tap } from "../support/input.mjs";

const lab = await useLab();

const INPUTS = {
  mouse: { press: click, join: dragWire, look: {} },
  keyboard: { press: tabAndEnter, join: connect, look: { theme: "dark" } },
  touch: { press: tap, join: connect, look: { width: 390 } },
};

async function asText(page) {
  await tab(page, "As text");
  return page.locator("#design-text").inputValue();
}

for (const [name, input] of everyNth(3, Object.entries(INPUTS))) {
  test(`by ${name}, two faults of a drawn system are found, replayed, fixed and survived`, async () => {
    const page = await openCanvas(lab, "#/09/own", input.look);
    const { press } = input;
    const watch = async (id, action, ending) => {
      await act(page, id, action, press);
      await page.locator(ending).waitFor();
      await assertLegible(page);
      await press(button(page, "Back to the design"));
    };
    await buildFulfilment(page, input);
    const broken = await attack(page, "Attack this design", press);
    assert.deepEqual(broken, [MEETS, "exactly-once-destination-stock", "basic-keeps-up"]);
    await axeFindsNothing(page, "a system of one's own");
    for (const id of [MEETS, "basic-keeps-up"]) await watch(id, "Watch it happen", ".design-harm");

    await configure(page, "source-1", { partitioner: "murmur2_random" }, press);
    await configure(page, "worker-0", { "new-key": "keep the key" }, press);
    assert.deepEqual(await attack(page, "Attack this design", press), []);
    for (const id of [MEETS, "basic-keeps-up"]) await watch(id, "Watch it survive", ".design-survived");

    const text = await asText(page);
    await page.reload();
    assert.equal(await asText(page), text);
    await useTool(page, "Share", press);
    const other = await openCanvas(lab, await page.locator(".share-address").inputValue());
    assert.equal(await asText(other), text);
    await Promise.all([page, other].map(closeClean));
  });
}

test("boxes move by dragging, by keys and by buttons, which changes no verdict, and Tidy puts them back", async () => {
  const page = await openCanvas(lab, "#/09/payments");
  const left = async (node) => (await box(page, node).boundingBox()).x;
  const home = { source: await left("source"), topic: await left("topic-0") };
  await attack(page);
  await box(page, "source").dragTo(box(page, "topic-0"), { sourcePosition: BAND.position });
  assert.deepEqual([await left("source"), await left("topic-0")], [home.topic, home.source]);
  await box(page, "source").press("Shift+ArrowLeft");
  await page.locator("#box-source:focus").waitFor();
  assert.equal(await left("source"), home.source);
  await select(page, "source");
  await button(page, "Move right").click();
  await page.locator(".canvas-status", { hasText: "promises kept" }).waitFor();
  await page.reload();
  assert.equal(await left("source"), home.topic);
  await useTool(page, "Tidy");
  await page.getByText("Tidied.").waitFor();
  assert.equal(await left("source"), home.source);
  await closeClean(page);
});

test("an overloaded design gets no all-clear, and a value that can't be read says why", async () => {
  const page = await openCanvas(lab, "#/09/own");
  await configure(page, "topic-0", { "min.insync.replicas": "2" });
  await enter(page, "source", { peak: "300k" });
  assert.deepEqual((await attack(page)).slice(-2), ["basic-fits", "basic-keeps-up"]);
  assert.doesNotMatch(await page.locator(".canvas-status").innerText(), /Every promise/);
  await select(page, "source");
  await setting(page, "peak").click();
  await page.getByRole("textbox", { name: "Another value for peak" }).fill("lots");
  await button(page, "Set").click();
  await page.locator(".design-choices .canvas-bad", { hasText: "100,000,000" }).waitFor();
  assert.equal(await setting(page, "peak").innerText(), "peak: 300,000/s");
  await closeClean(page);
});

test("a needed setting isn't dismissed because something else fails first", async () => {
  const page = await openCanvas(lab, "#/09/payments");
  await attack(page);
  await act(page, "durable", "Name the cause");
  await select(page, "topic-0");
  await setting(page, "min.insync.replicas").click();
  await page.getByText("Needed, but something else fails first").waitFor();
  await closeClean(page);
});

test("a standby shows which records are missing when the source region is lost", async () => {
  const page = await openCanvas(lab, "#/09/standby-region");
  await page.getByRole("button", { name: /^standby region/ }).click();
  await button(page, "Lose the source region").click();
  await page.locator(".design-harm", { hasText: "missing" }).waitFor();
  assert.ok(await page.locator(".cell-lost").count() > 0);
  await closeClean(page);
});

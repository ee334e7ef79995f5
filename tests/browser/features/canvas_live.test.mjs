// The canvas's running picture: the knobs on its boxes, crashing its parts, and its traffic.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SHORT_PHONE, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { act, assertLegible, attack, box, button, openCanvas, select, typeDesign } from "../support/canvas.mjs";
import { openEmbed } from "../support/embed.mjs";
import { tabAndEnter, tap } from "../support/input.mjs";

const lab = await useLab();
const says = (page, hasText) => page.locator(".canvas-caption", { hasText }).waitFor();
const knob = (page, name) => page.getByRole("combobox", { name, exact: true });

test("by keyboard, a knob edits the design, but a crash and more traffic leave it and its verdicts alone", async () => {
  const page = await openCanvas(lab, "#/09/payments");
  await knob(page, "min. in sync of payments").press("ArrowDown");
  await page.getByText("Changed to “at least 2 in sync”.").waitFor();
  await knob(page, "min. in sync of payments").and(page.locator(":focus")).waitFor();
  await attack(page);
  const verdicts = await page.locator(".canvas-status").innerText();

  await tabAndEnter(button(page, "Crash broker 1 in payments"));
  await says(page, /^Broker 1 is down\. Every partition still has 2 copies in sync.*proves nothing/);
  await tabAndEnter(button(page, "Crash broker 2 in payments"));
  await says(page, "has 1 copy in sync and needs 2");
  assert.equal(await page.locator(".design-site.is-down").count(), 2);
  await page.getByRole("slider", { name: "Traffic in the picture" }).press("End");
  await page.getByRole("button", { name: /^consumer group fraud.*250% busy/ }).waitFor();
  await Promise.all([assertLegible(page), axeFindsNothing(page, "a broken picture")]);
  assert.equal(await page.locator(".canvas-status").innerText(), verdicts);

  await tabAndEnter(button(page, "Repair it all"));
  await page.getByRole("button", { name: /^consumer group fraud.*83.3% busy/ }).waitFor();
  assert.equal(await page.locator(".design-site.is-down").count(), 0);
  await button(page, "Undo").click();
  assert.equal(await knob(page, "min. in sync of payments").inputValue(), "1");

  await attack(page);
  await act(page, "durable", "Watch it happen");
  await page.locator(".design-harm").waitFor();
  await page.locator('[data-key="copies-topic-0"]', { hasText: /crashed|lost power|declared dead/ }).waitFor();
  await closeClean(page);
});

test("on a phone, the selected box unfolds, and a destination counts what a crash has put out of order", async () => {
  const page = await openCanvas(lab, "#/09/payments", { viewport: SHORT_PHONE });
  assert.equal(await page.locator(".design select, .design-site").count(), 0);
  await select(page, "topic-0", tap);
  await tap(button(page, "Done"));
  await knob(page, "copies of payments").selectOption("2");
  await page.getByRole("button", { name: /^topic payments.*2 copies/ }).waitFor();
  await tap(button(page, "Crash fraud"));
  await says(page, /^Every consumer in fraud is down\. Kafka keeps \d+ records/);
  const [caption, dock] = await Promise.all([".canvas-caption", ".canvas-next"].map((it) =>
    page.locator(it).boundingBox()));
  assert.ok(caption.y > 0 && caption.y + caption.height <= dock.y + 1, "the caption is in view, above the bar");
  await tap(button(page, "Start fraud"));
  await box(page, "destination-1").and(page.getByLabel(/0 missing · 0 twice, [1-9]\d* out of order/)).waitFor();
  await Promise.all([assertLegible(page), axeFindsNothing(page, "an unfolded box")]);
  await closeClean(page);
});

test("in a narrow embed, a zone is crashed and started again", async (t) => {
  const { page, frame } = await openEmbed(t, lab, '<kafka-lab scene="09" beat="payments"></kafka-lab>');
  await page.evaluate(() => { document.body.style.width = "680px"; });
  await button(frame, "Crash zone A").click();
  await says(frame, "Every broker is down.");
  await button(frame, "Start zone A").click();
  await says(frame, /^The (records are flowing|\w+ group is \d+ records behind)/);
  await closeClean(page);
});

test("on a phone, the guide's red numbers are in view after an attack's replays", async () => {
  const page = await openCanvas(lab, "#/09", { viewport: SHORT_PHONE, reducedMotion: false, clock: "real" });
  await typeDesign(page, "[producer]\n[topic orders]\npartitions=6\n[group ledger]\nconsumers=6");
  await attack(page, "Attack this design", tap);
  await tap(button(page, "Skip"));
  await page.getByText("Watch a promise break").waitFor();
  await page.locator(".canvas-strip:focus").waitFor();
  await page.waitForFunction(() => {
    const pin = document.querySelector(".design .canvas-pin");
    const box = pin?.getBoundingClientRect();
    return box && pin.contains(document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2));
  });
  await closeClean(page);
});

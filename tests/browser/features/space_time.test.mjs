// The space-time diagram, by mouse, keyboard and touch.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";

const lab = await useLab();

const place = (page) => page.locator(".track").getAttribute("aria-valuetext");
const things = (page) => page.locator(".spacetime-svg [role=button]");

async function diagram(options) {
  const page = await lab.open("#/tracer/pull", { reducedMotion: true, ...options });
  if (options?.width === 390) await page.locator(".drawer-open").click();
  await page.getByRole("tab", { name: "Space-time" }).click();
  await things(page).first().waitFor();
  return page;
}

test("the diagram tells what has happened, grows with the run and shows where the stage stands", async () => {
  const page = await diagram();
  const names = await page.locator(".spacetime-names li").allInnerTexts();
  assert.deepEqual(names, ["producer p1", "broker 1", "broker 2", "consumer c1", "consumer c2"]);
  const count = await things(page).count();
  const now = await page.locator(".spacetime-svg .now").getAttribute("d");
  await page.keyboard.press("Escape");
  await page.locator(".track").focus();
  for (let steps = 0; steps < 6; steps += 1) await page.keyboard.press("ArrowRight");
  await page.waitForFunction((now) => document.querySelector(".spacetime-svg .now").getAttribute("d") !== now, now);
  assert.ok(await things(page).count() > count);
  // What was seen stays; the line goes back.
  const grown = await things(page).count();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  assert.equal(await things(page).count(), grown);
  await page.getByLabel("Show routine events").check();
  await page.waitForFunction((grown) =>
    document.querySelectorAll(".spacetime-svg [role=button]").length > grown, grown);
  await closeClean(page);
});

test("a message that is clicked is where the stage goes, its chain lights up, and Why tells it", async () => {
  const page = await diagram();
  const message = page.locator(".spacetime-svg .message").last();
  const label = await message.getAttribute("aria-label");
  await message.locator(".hit").dispatchEvent("click");
  await page.waitForFunction(() => document.querySelector(".spacetime-svg [aria-current]"));
  const [, sent] = label.match(/sent at ([\d.]+ s)/);
  assert.equal(await page.locator(".spacetime-svg [aria-current]").first().getAttribute("aria-label"), label);
  assert.ok(await page.locator(".spacetime-svg .in-chain").count() > 1);
  assert.ok((await place(page)).startsWith(sent), `${await place(page)}, ${label}`);
  const said = await page.locator(".spacetime-said > span").innerText();
  await page.getByRole("button", { name: "Why?" }).click();
  assert.ok((await page.locator(".chain .event-link").first().innerText()).includes(said));
  await closeClean(page);
});

test("the diagram has a text version and can be explored by keyboard", async () => {
  const page = await diagram();
  await page.getByText("In words").click();
  await page.waitForFunction(() => document.querySelector(".spacetime-told").textContent !== "");
  const told = await page.locator(".spacetime-told").innerText();
  assert.match(told, /^Participants: producer p1, broker 1, broker 2, consumer c1, consumer c2\./);
  for (const label of await page.locator(".spacetime-svg .message").evaluateAll((all) =>
    all.map((one) => one.getAttribute("aria-label")))) assert.ok(told.includes(label), label);

  const focused = () => page.evaluate(() => document.activeElement.dataset.key ?? "");
  const roles = await page.locator("svg:has([role=button])").evaluateAll((all) => all.map((svg) => svg.role));
  assert.deepEqual(new Set(roles), new Set(["none"]), "Orca is silent in a stage or diagram whose svg has a role");
  await page.locator(".spacetime-svg [tabindex='0']").focus();
  const newest = await focused();
  await page.keyboard.press("ArrowLeft");
  const before = await focused();
  assert.notEqual(before, newest);
  await page.keyboard.press("ArrowUp");
  assert.notEqual(await focused(), before);
  await page.keyboard.press("Home");
  const stood = await place(page);
  await page.keyboard.press("Enter");
  assert.notEqual(await place(page), stood);
  assert.equal(await page.locator(".spacetime-svg [aria-current]").first().getAttribute("data-key"), await focused());
  await page.keyboard.press("Escape");
  assert.equal(await focused(), "");
  await closeClean(page);
});

test("a long run has few nodes, and its beginning can be looked at", async () => {
  const page = await lab.open("#/sandbox?view=script", { reducedMotion: true });
  await page.locator(".drawer").waitFor();
  await page.getByRole("tab", { name: "Script" }).click();
  await page.getByRole("button", { name: "Edit the script" }).click();
  const lines = ["version 1", "seed 1", "cluster brokers=2", "producer p1 acks=all linger.ms=5",
    "consumer c1 poll=loop"];
  for (let n = 0; n < 400; n += 1) lines.push(`send p1 key=ada value=+${n}`, "wait 100");
  await page.locator(".script-text").fill(lines.join("\n"));
  await page.getByRole("button", { name: "Play this script" }).click();
  await page.keyboard.press("Escape");
  await page.locator(".track").focus();
  await page.keyboard.press("End");
  assert.ok(Number(await page.locator(".track").getAttribute("aria-valuemax")) > 8_000);
  await page.getByRole("tab", { name: "Space-time" }).click();
  await things(page).first().waitFor();
  const nodes = await page.evaluate(() => document.querySelector(".spacetime-svg").querySelectorAll("*").length);
  assert.ok(nodes > 100 && nodes < 1_500, `${nodes} nodes`);
  const first = await things(page).first().getAttribute("data-key");
  await page.getByRole("button", { name: "Earlier" }).click();
  await page.waitForFunction((first) =>
    document.querySelector(".spacetime-svg [role=button]").dataset.key !== first, first);
  await closeClean(page);
});

test("on a phone time goes down, and a tap chooses", async () => {
  const page = await diagram({ width: 390 });
  const size = await page.locator(".spacetime-svg").boundingBox();
  assert.ok(size.height > size.width && size.width <= 390, JSON.stringify(size));
  const stood = await place(page);
  await page.locator(".spacetime-svg .event .hit").first().tap();
  assert.notEqual(await place(page), stood);
  await closeClean(page);
});

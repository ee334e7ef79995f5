// Acting on a running cluster (faults, settings, undo) and seeing the effects.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { isStill, moment, seekToEnd } from "../support/stage.mjs";

const lab = await useLab();

const SCRIPT = `cluster brokers=3 controllers=1 min.insync.replicas=2
producer p1 linger.ms=0
send p1 key=ada value=+50
wait 1000
`;

const act = (page, name) => page.locator(".acts-list").getByRole("button", { name, exact: true });

/** The sandbox with a cluster of three and its controller, at its end. */
async function cluster(options = {}) {
  const page = await lab.open("#/sandbox?view=script", { reducedMotion: true, ...options });
  await page.locator(".drawer").waitFor({ state: "attached" });
  const open = page.locator(".drawer-open");
  if (await open.isVisible()) await open.click();
  await page.getByRole("tab", { name: "Script" }).click();
  await page.getByRole("button", { name: "Edit the script" }).click();
  await page.locator(".drawer textarea").fill(SCRIPT);
  await page.getByRole("button", { name: "Play this script" }).click();
  await seekToEnd(page);
  return page;
}

test("a broker is chosen by keyboard, dies, comes back, and all of it is undone", async () => {
  const page = await cluster();
  await page.locator(".acts summary").first().click();
  const choice = page.locator(".acts-choice").getByRole("button", { name: "broker 3" });
  await choice.focus();
  await page.keyboard.press("Enter");
  assert.equal(await choice.getAttribute("aria-pressed"), "true");
  assert.equal(await act(page, "broker 3: start").count(), 0, "what runs can't be started");
  await act(page, "broker 3: crash").focus();
  await page.keyboard.press("Enter");
  await isStill(page);
  await act(page, "broker 3: start").waitFor();
  assert.equal(await act(page, "broker 3: crash").count(), 0, "what is down can't die");
  await act(page, "broker 3: start").click();
  await isStill(page);
  await act(page, "broker 3: crash").waitFor();
  const undo = page.getByRole("button", { name: "Undo" });
  await undo.click();
  await act(page, "broker 3: start").waitFor();
  await undo.click();
  await act(page, "broker 3: crash").waitFor();
  assert.equal(await page.locator(".acts-choice").count(), 1, "one thing at a time");
  await axeFindsNothing(page, "acting");
  // A broker can also be selected on the stage.
  await page.locator('[data-key="name/b2"]').first().click();
  await act(page, "broker 2: freeze").waitFor();
  await closeClean(page);
});

test("why a record is not acknowledged, and what helps, is told and done", async () => {
  const page = await cluster();
  await page.locator(".acts summary").first().click();
  await page.locator(".acts-choice").getByRole("button", { name: "broker 3" }).click();
  await act(page, "broker 3: freeze").click();
  await isStill(page);
  await page.locator(".acts-list").getByRole("button", { name: /^Send / }).first().click();
  await isStill(page);
  await page.getByRole("tab", { name: "Why" }).click();
  const reasons = page.locator(".reasons");
  assert.match(await reasons.innerText(), /Broker 3 is frozen\./);
  await axeFindsNothing(page, "why");
  await reasons.getByRole("button", { name: "thaw 3" }).first().click();
  // Where the stage is off the screen its end is shown at once: what is read here does not wait for it.
  await isStill(page);
  assert.doesNotMatch(await page.locator(".drawer-panel").innerText(), /Broker 3 is frozen\.\s*To make it happen/);
  await closeClean(page);
});

test("the metrics are read, one is plotted, and a place on the plot is gone to", async () => {
  const page = await cluster();
  await page.getByRole("tab", { name: "Metrics" }).click();
  const row = page.locator(".metric-table tr", { hasText: "MessagesInPerSec" });
  assert.equal(await row.locator(".metric-total").innerText(), "1");
  await row.getByRole("button").click();
  const slider = page.getByRole("slider", { name: /^The metric over time/ });
  const now = () => slider.getAttribute("aria-valuenow").then(Number);
  const end = await now();
  await slider.focus();
  await page.keyboard.press("ArrowLeft");
  const appended = await now();
  assert.ok(appended < end, `${appended} is before ${end}`);
  assert.match(await slider.getAttribute("aria-valuetext"), new RegExp(`^After event ${appended} .*: 1$`));
  await page.keyboard.press("Home");
  assert.equal(await row.count(), 0, "no message has arrived at the start");
  const box = await slider.boundingBox();
  await page.mouse.click(box.x + box.width - 2, box.y + 10);
  assert.ok(await now() > appended, "a click seeks");
  await axeFindsNothing(page, "metrics");
  await closeClean(page);
});

test("on a phone each act can be touched", async () => {
  const page = await cluster({ width: 390 });
  const close = page.locator(".drawer-open");
  if ((await close.textContent()).includes("Close")) await close.click();
  await page.locator(".acts summary").first().click();
  await page.locator(".acts-choice").getByRole("button", { name: "broker 2" }).click();
  await act(page, "broker 2: crash").waitFor();
  const small = await page.locator(".acts-list button").evaluateAll((buttons) =>
    buttons.map((button) => [button.textContent, button.getBoundingClientRect().height])
      .filter(([, height]) => height < 44));
  assert.deepEqual(small, []);
  await closeClean(page);
});

test("a knob on the stage is turned where it stands, and turned back", async () => {
  const page = await lab.open("#/05/floor", { reducedMotion: true });
  const isr = page.locator('.stage [data-key="isr"]');
  await isr.waitFor();
  const words = () => page.locator(".stage-words").textContent();
  assert.match(await words(), /ISR \{1\}, min 2/);
  await isr.focus();
  await page.keyboard.press("Enter");
  const act = (name) => page.locator(".acts-list").getByRole("button", { name, exact: true }).click();
  await act("ISR: min.insync.replicas=3");
  await page.waitForFunction(() => /min 3/.test(document.querySelector(".stage-words").textContent));
  await act("Undo");
  await page.waitForFunction(() => /min 2/.test(document.querySelector(".stage-words").textContent));
  const unclean = page.locator(".acts-list").getByRole("button", { name: /unclean/ });
  assert.equal(await unclean.count(), 0, "it has not been explained yet");
  await page.evaluate(() => { location.hash = "#/05/cost"; });
  await page.locator('.stage [data-key="actor/k1"]').focus();
  await page.keyboard.press("Enter");
  await act("controller k1: unclean.leader.election.enable=true");
  await page.waitForFunction(() => /unclean elections on/.test(document.querySelector(".stage-words").textContent));
  await page.locator('.stage [data-key="actor/p1"]').focus();
  await page.keyboard.press("Enter");
  await act("producer p1: start p4 with acks=1");
  await page.waitForFunction(() => /producer p4: acks=1/.test(document.querySelector(".stage-words").textContent));
  await closeClean(page);
});

test("acting forks the run, says the first difference, and leaves the lesson as it was", async () => {
  const page = await lab.open("#/tracer/pull");
  const at = await moment(page);
  const words = await page.locator(".stage-words").textContent();
  await page.locator(".acts summary").click();
  await page.locator(".acts-list").getByRole("button", { name: /^Send / }).click();
  await isStill(page);
  const forked = page.locator(".forked");
  assert.match(await forked.innerText(), /Your own run, from event \d+/);
  assert.match(await forked.innerText(), /First difference in your run: .+ Without your change/);
  assert.notEqual(await page.locator(".stage-words").textContent(), words);
  await page.keyboard.press("Escape");
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("f");
  await forked.waitFor({ state: "detached" });
  assert.equal(await moment(page), at);
  assert.equal(await page.locator(".stage-words").textContent(), words);
  await closeClean(page);
});

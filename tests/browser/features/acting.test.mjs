// Acting on a running cluster (faults, settings, undo) and seeing the effects.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { actOn, handle, move, onCard } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { isStill, moment, seekToEnd } from "../support/stage.mjs";
import { goToStep, readOn } from "../support/steps.mjs";

const lab = await useLab();

const SCRIPT = `version 1\ncluster brokers=3 controllers=1 min.insync.replicas=2
producer p1 linger.ms=0
send p1 key=ada value=+50
wait 1000
`;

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
  await handle(page, "Crash (broker 3)").press("Enter");
  await handle(page, "Start (broker 3)").press("Enter");
  await isStill(page);
  for (const name of ["Start (broker 3)", "Crash (broker 3)"]) {
    await page.getByRole("button", { name: "Undo" }).click();
    await handle(page, name).waitFor();
  }
  await page.locator('[data-key="name/b2"]').first().click();
  await onCard(page, "Freeze (broker 2)").waitFor();
  assert.equal(await onCard(page, /^Start/).count(), 0, "what runs can't be started");
  await axeFindsNothing(page, "acting");
  await closeClean(page);
});

test("why a record is not acknowledged, and what helps, is told and done", async () => {
  const page = await cluster();
  await move(page, "Broker 3", /^Freeze/);
  await handle(page, /^Send /).click();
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
  await page.getByRole("button", { name: "More…" }).click();
  await onCard(page, "Broker 2").click();
  await onCard(page, /^Crash/).waitFor();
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
  await readOn(page);
  await actOn(page, "isr", "min.insync.replicas=3");
  await page.waitForFunction(() => /min 3/.test(document.querySelector(".stage-words").textContent));
  await page.getByRole("button", { name: "Undo" }).click();
  await page.waitForFunction(() => /min 2/.test(document.querySelector(".stage-words").textContent));
  await goToStep(page, "#/05/cost");
  await readOn(page);
  await actOn(page, "actor/k1", "unclean.leader.election.enable=true");
  await page.waitForFunction(() => /unclean elections on/.test(document.querySelector(".stage-words").textContent));
  await actOn(page, "actor/p1", "Start p4 with acks=1");
  await page.waitForFunction(() => /producer p4: acks=1/.test(document.querySelector(".stage-words").textContent));
  await closeClean(page);
});

test("acting forks the run, says the first difference, and leaves the lesson as it was", async () => {
  const page = await lab.open("#/tracer/pull");
  const at = await moment(page);
  const words = await page.locator(".stage-words").textContent();
  await move(page, "Producer", /^Send /);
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

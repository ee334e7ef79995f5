// Kafka's tools in the sandbox's terminal. The clock is paused, so it only moves for a command or a button.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { enter, lastOutput, settled } from "../support/terminal.mjs";

/** @typedef {import("../support/terminal.mjs").Page} Page */

const lab = await useLab();
const SERVER = "--bootstrap-server localhost:9092";
const PAUSED = { reducedMotion: true, clock: "real" };

/** @type {(page: Page, name: string) => Promise<void>} */
async function press(page, name) {
  await page.getByRole("button", { name, exact: true }).click();
  await settled(page);
}

async function openTerminal(options = {}) {
  const page = await lab.open("#/sandbox", { ...PAUSED, ...options });
  await press(page, "Terminal");
  await page.locator(".terminal-line:focus").waitFor();
  return page;
}

test("the quickstart runs in two tabs, and survives a crash, a rewind, Undo, a reload and a link", async () => {
  const page = await openTerminal();
  const topic = `--topic quickstart-events ${SERVER}`;
  const description = () => page.locator(".cluster-description").textContent();
  assert.equal(await enter(page, `$ bin/kafka-topics.sh --create ${topic}`), "Created topic quickstart-events.");
  const [, leader] = (await enter(page, `$ bin/kafka-topics.sh --describe ${topic}`)).match(/Leader: (\d)/);
  const events = ["This is my first event", "This is my second event"];
  await enter(page, `$ bin/kafka-console-producer.sh ${topic}\n>${events.join("\n>")}`);
  await press(page, "New tab");
  const consume = `$ bin/kafka-console-consumer.sh --topic quickstart-events --from-beginning ${SERVER}`;
  const read = async (from = page) =>
    (await from.locator(".shell-log > .is-stdout").allTextContents()).filter((row) => row.startsWith("This"));
  await enter(page, consume);
  assert.deepEqual(await read(), events);
  assert.match(await description(), /Producer terminal 1.*Consumer terminal 2/s);

  // The quickstart's topic has one replica, so its leader has to come back.
  for (const action of ["Crash", "Start"]) {
    await page.locator(`.cluster-button[data-entity="broker ${leader}"]`).press("Enter");
    await press(page, action);
    await press(page, "+10 s");
  }
  assert.match(await lastOutput(page), new RegExp(`Connection to node ${leader} .* could not be established`));
  await page.locator('.cluster-button[data-entity="producer terminal 1"]').click();
  await enter(page, "This is my third event");
  await press(page, "Terminal 2");
  const all = [...events, "This is my third event"];
  assert.deepEqual(await read(), all);

  await press(page, "−10 s");
  assert.deepEqual(await read(), events);
  await press(page, "+10 s");
  await page.locator(".terminal-line").press("Control+c");
  await settled(page);
  assert.equal(await lastOutput(page), "Processed a total of 3 messages");
  assert.doesNotMatch(await description(), /terminal 2/);

  await page.reload();
  await press(page, "Terminal 2");
  await press(page, "Undo");
  assert.match(await description(), /Consumer terminal 2/);
  await press(page, "Share");
  const other = await lab.open(await page.locator(".share-address").inputValue(), PAUSED);
  await press(other, "Terminal 2");
  assert.deepEqual(await read(other), all);
  assert.equal(await other.locator(".cluster-description").textContent(), await description());
  await press(other, "Make a lesson");
  assert.match(await other.locator(".live-status").textContent(), /can't include Kafka's tools/);
  await other.getByRole("button", { name: "Look inside" }).click();
  await other.getByText("To share a run that uses Kafka's tools").waitFor();
  await closeClean(other);
  await closeClean(page);
});

// Kafka's tools in the sandbox's terminal. The clock is paused, so it only moves for a command or a button.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { enter, settled } from "../support/terminal.mjs";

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

test("console clients follow a new leader, and a record's text stays text", async () => {
  const page = await openTerminal();
  const [topic, markup] = [`${SERVER} --topic events`, "<b>bold</b> &amp;"];
  const described = await enter(page,
    `kafka-topics.sh ${topic} \\\n  --create --replication-factor 3\nsleep 1\nkafka-topics.sh ${topic} --describe`);
  await enter(page, `kafka-console-producer.sh ${topic}\nbefore`);
  await press(page, "New tab");
  await enter(page, `kafka-console-consumer.sh ${topic} --from-beginning &`);
  for (const line of ["wait 5s", `crash ${described.match(/Leader: (\d)/)[1]}`, "wait 12s"]) await enter(page, line);
  await press(page, "Terminal 1");
  await enter(page, markup);
  await press(page, "Close tab");
  assert.deepEqual((await page.locator(".shell-log > .is-stdout").allTextContents()).slice(-2), ["before", markup]);
  await enter(page, "seq 50000");
  assert.equal(await page.locator(".shell-log > div").count(), 1200);
  await page.getByText("Earlier output isn't shown.").waitFor();
  await closeClean(page);
});

test("words complete, commands are recalled, and rows, columns and menus explain themselves", async () => {
  const page = await openTerminal({ theme: "dark" });
  const line = page.locator(".terminal-line");
  for (const start of ["kafka-consumer-g", "--boot", "localhost:9092", "--desc", "--group b"]) {
    await line.pressSequentially(start);
    await line.press("Tab");
  }
  const command = `kafka-consumer-groups.sh ${SERVER} --describe --group billing `;
  assert.equal(await line.inputValue(), command);
  await enter(page, command);
  await line.press("ArrowUp");
  assert.equal(await line.inputValue(), command);
  await page.locator(".shell-log > div", { hasText: /orders +2 / }).locator('[data-column="LAG"]').hover();
  await page.locator('.is-selected[data-entity="partition orders-2"]').first().waitFor();
  assert.match(await page.locator("#shell-hint").textContent(), /^LAG: LOG-END-OFFSET minus/);
  await line.fill("kafka-topics.sh --de");
  await line.press("Tab");
  await axeFindsNothing(page, "the terminal");
  await page.getByRole("button", { name: /^--describe \w/ }).click();
  await line.pressSequentially("--topic o");
  await line.press("Tab");
  assert.equal(await line.inputValue(), "kafka-topics.sh --describe --topic orders ");

  await press(page, "+ Topic");
  await page.getByText("The same with Kafka's tools").click();
  const create = await page.locator(".live-popup dd").first().textContent();
  await press(page, "Close");
  assert.match(await enter(page, create), /^Created topic/);
  await closeClean(page);
});

test("on a phone, a whole broker stays in view above the terminal", async () => {
  const page = await openTerminal({ width: 390 });
  await enter(page, "help");
  const [picture, broker, caption, line] = await Promise.all(
    [".cluster-canvas", '[data-entity="broker 1"]', ".cluster-caption", ".terminal-line"]
      .map((selector) => page.locator(selector).boundingBox()));
  assert.ok(picture.y >= 0 && broker.y >= picture.y && broker.y + broker.height <= picture.y + picture.height);
  assert.ok(caption.y + caption.height <= (await page.locator(".shell").boundingBox()).y);
  assert.ok(line.y + line.height <= 844);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await axeFindsNothing(page, "the terminal on a phone");
  await closeClean(page);
});

// What every lesson's page has: the shop's names, the score, pinned buttons, and all of its text on paper.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { handle } from "../support/actions.mjs";
import { isStill, runCommand } from "../support/stage.mjs";
import { readOn } from "../support/steps.mjs";
import { layoutSettled } from "../support/waiting.mjs";
import { attack, button } from "../support/workshop.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { inside: false, reducedMotion: true, ...options });

test("a card shows a program's id, and the terminal takes its name or its id", async () => {
  const page = await open("#/02/challenge-part");
  await page.locator(".acts-at-hand").waitFor();
  await page.locator('[data-key="actor/c1"]', { hasText: "accounting" }).click();
  await page.getByRole("dialog").getByText("Its id in scripts: c1").waitFor();
  await page.keyboard.press("Escape");
  for (const line of ["send Checkout key=checkout value=+1", "send p1 key=c1 value=+2"]) await runCommand(page, line);
  await page.locator(".stage-words", { hasText: /: checkout \+1.*: c1 \+2/s }).waitFor({ state: "attached" });
  await closeClean(page);
});

test("the score follows the run, a record's copies light up, and print has every step", async () => {
  const page = await open("#/04/slow");
  await readOn(page);
  await page.locator(".score", { hasText: /3 acknowledged\s*2 waiting\s*3 read/ }).waitFor();
  await page.locator('[data-key="cell/b2/0"]').click();
  await page.getByRole("dialog").getByText("Written by checkout.").waitFor();
  await page.locator(".is-copy").nth(2).waitFor();
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  await page.getByText("refuses a write from a second producer").waitFor();
  for (const id of ["build", "myths", "production"]) await page.locator(`#beat-${id} ~ .beat-text p`).first().waitFor();
  await closeClean(page);
});

test("in a low window, a report leaves room for the picture", async () => {
  const page = await open("#/04/build", { viewport: { width: 1280, height: 640 } });
  await attack(page);
  await isStill(page);
  await layoutSettled(page);
  const { y, height } = await page.locator(".stage-canvas").boundingBox();
  assert.ok(height >= 160 && y + height <= 640, `${height} px at ${y}`);
  await closeClean(page);
});

test("in scene 08, the learner's payment gets a receipt, and an aborted one says where it came from", async () => {
  const page = await open("#/08/fences");
  await page.getByRole("button", { name: /of receipts-0: eve 30 aborted/ }).click();
  await page.getByRole("dialog").getByText("Written by billing 2.").waitFor();
  await page.keyboard.press("Escape");
  await handle(page, /^Send .*checkout/).click();
  await page.locator('[data-key^="read/"]').nth(6).waitFor();
  await closeClean(page);
});

test("a longer grace period, chosen on the slider, catches the late click", async () => {
  const page = await open("#/streams-and-tables/late");
  await readOn(page);
  await page.locator('[data-key^="result/"]').waitFor();
  await page.getByRole("slider", { name: "Grace period" }).fill("75");
  await page.locator(".stage-words", { hasText: /minute 0 has 4.*grace 75 s/ }).waitFor({ state: "attached" });
  await closeClean(page);
});

test("in the sandbox, one partition opens on a ruler, and Escape goes back", async () => {
  const page = await open("#/sandbox");
  const replicas = page.locator('[data-entity^="partition"]');
  await replicas.first().click();
  await button(page, "Show only this partition").click();
  await page.locator(".ruler-number").first().waitFor();
  assert.equal(await replicas.count(), 3);
  await page.keyboard.press("Escape");
  await replicas.nth(11).waitFor();
  await closeClean(page);
});

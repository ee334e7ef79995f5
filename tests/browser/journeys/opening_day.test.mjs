// Opening day, by hand on a phone.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SHORT_PHONE, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { assertInView } from "../support/embed.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();
const press = (page, name) => page.getByRole("button", { name }).first().click();

const verdict = (page, hasText) => page.locator(".day-chapter .verdict", { hasText }).waitFor();
const onward = (page, name) => page.locator(".day-chapter").getByRole("button", { name });

/** Leaves every decision to the code until the day is over. */
async function watchTheRest(page) {
  const moves = onward(page, /^(Open the doors|Play on|Leave it to Kafka|Next chapter|Close the shop)$/);
  for (let label = ""; label !== "Close the shop";) {
    label = await moves.innerText();
    await onward(page, label).click();
    await onward(page, label).waitFor({ state: "detached" });
  }
}

test("on a phone, a decision by hand is blamed and made again, and the day is passed without code", async () => {
  const page = await lab.open("#/opening-day", { inside: false, reducedMotion: true, viewport: SHORT_PHONE });
  await press(page, "Only the leader is left");
  const decide = async (option, expected) => {
    await page.getByRole("radio", { name: option }).tap();
    await layoutSettled(page);
    await assertInView(page, ".board .stage-canvas", ".day-chapter > p", ".day-chapter .workshop-actions", ".is-next");
    await page.locator(".is-next").tap();
    await verdict(page, expected);
    await layoutSettled(page);
    await assertInView(page, ".stage-canvas", ".stage-caption", ".day-chapter .verdict > :first-child", ".is-next");
  };
  await decide("Acknowledge", /dee \+40.*is lost.*Your decision is to blame/);
  await page.locator(".stage svg text", { hasText: "acknowledged, then lost" }).waitFor();
  await axeFindsNothing(page);
  await press(page, "Decide again");
  await decide("Refuse", /No harm done.*Kafka does the same/);
  await watchTheRest(page);
  const certificate = page.getByRole("img", { name: /You survived.*0 by your code, 1 by hand, 9 by Kafka/ });
  await certificate.waitFor();
  await layoutSettled(page);
  const area = await page.locator(".day-certificate").boundingBox();
  const last = await certificate.locator("text", { hasText: "The nightly clean-up" }).boundingBox();
  assert.ok(last.y + last.height <= area.y + area.height, "all nine chapters are in view");

  await page.reload();
  await certificate.waitFor();
  await page.getByRole("button", { name: "Back to the day" }).tap();
  await page.locator(".day-chapters").waitFor({ state: "attached" });
  assert.equal(await page.locator('.day-chapters [data-state="passed"]').count(), 9);
  await page.goto(`${lab.address}#/contents`);
  await page.getByText("survived with 1 by hand").first().waitFor();
  await closeClean(page);
});

test("a cut that drops more than it has to gets its round's verdict", async () => {
  const page = await lab.open("#/opening-day", { inside: false, reducedMotion: true });
  await press(page, "Two leaders crash in a row");
  await page.getByRole("slider", { name: "cut at" }).fill("3");
  await press(page, "Cut at offset 3");
  await verdict(page, /^No harm done.*Kafka would cut at offset 4/);
  await closeClean(page);
});

// Only a question's first answer counts, and only for the question that it was given to.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";
import { button } from "../support/canvas.mjs";
import { lastMessage, openEmbed } from "../support/embed.mjs";
import { readOn } from "../support/steps.mjs";

const lab = await useLab();
const EXAMPLE = readFileSync(join(ROOT, "web/content/example.lesson.txt"), "utf8");

async function answer(view, number) {
  await view.locator(".ask-controls input").fill(String(number));
  await button(view, "Check answer").click();
}

/** The name of this lesson in its link. */
async function publish(text) {
  const page = await lab.open("#/author", { reducedMotion: true });
  await button(page, "Lessons").click();
  await page.getByLabel("Open a file").setInputFiles({ name: "a.txt", mimeType: "", buffer: Buffer.from(text) });
  await page.getByText("Broker 1 crashes").first().waitFor();
  await button(page, "Share").click();
  const link = await page.locator("dialog[open] textarea").first().inputValue();
  await closeClean(page);
  return new URL(link).hash.slice(2);
}

test("a deleted number isn't submitted, and a second try doesn't change the score", async () => {
  const page = await lab.open("#/02/keep", { reducedMotion: true });
  const field = page.locator(".ask-controls input");
  await field.fill("7");
  await field.press("Backspace");
  assert.ok(await button(page, "Check answer").isDisabled());
  await answer(page, 7);
  await page.goto(`${lab.address}#/review`);
  await page.getByRole("link", { name: "Try again" }).click();
  await answer(page, 8);
  await page.locator(".verdict.right").waitFor();
  await page.goto(`${lab.address}#/review`);
  await page.getByText("You have 0 of 1 right").waitFor();
  await closeClean(page);
});

test("a question that the teacher has edited is asked again, and the others keep their point", async (t) => {
  const embed = async (text, attempt = "") =>
    openEmbed(t, lab, `<kafka-lab scene="${await publish(text)}" beat="crash" panels="prose" attempt="${attempt}">`);
  const first = await embed(EXAMPLE);
  await readOn(first.frame, undefined, (frame) => answer(frame, 2));
  const { full } = await lastMessage(first.page, "attempt", { score: 1 });

  const retitled = await embed(EXAMPLE.replace("Three copies", "Copies"), full);
  assert.equal((await lastMessage(retitled.page, "attempt")).score, 1);
  const edited = await embed(EXAMPLE.replace(/wait 12s(\s+mark after)/, "wait 2s$1\nwait 10s"), full);
  assert.equal((await lastMessage(edited.page, "attempt")).score, 0);
  assert.ok(await readOn(edited.frame, undefined, (frame) => answer(frame, 3)));
  await lastMessage(edited.page, "attempt", { score: 1 });
  await Promise.all([first, retitled, edited].map(({ page }) => closeClean(page)));
});

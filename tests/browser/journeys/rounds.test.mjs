// A round by hand, from its first decision to the editor.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { button, editor, solutionOf } from "../support/workshop.mjs";

const lab = await useLab();
const RIGHT_REASON = /Any replica|Outside the ISR|one power cut|is behind has|arrives late|goes unread|zombie.s batch/;

const open = (route, options) => lab.open(route, { inside: false, reducedMotion: true, ...options });
const next = (view) => view.locator(".round .is-next");
const verdict = (view, hasText) => view.locator(".round .verdict", { hasText }).waitFor();
const reason = (view, name) => view.locator(".round-reasons").getByRole("button", { name });

test("a harmful cut is played to its harm, a myth gets its run, and the decisions lead to the editor", async () => {
  const page = await open("#/06/by-hand?seed=0", { reducedMotion: false });
  const decide = async (cut, expected) => {
    await page.getByRole("slider", { name: "cut at" }).fill(String(cut));
    await page.getByRole("button", { name: /^(Cut at offset|Keep the whole log)/ }).click();
    await verdict(page, expected);
  };
  await decide(2, /No harm done.*Kafka would cut at offset 4/);
  await next(page).click();
  await decide(1, /That did harm.*was acknowledged to checkout.*so it is lost/);
  await page.locator(".stage-caption", { hasText: "You chose to cut at offset 1" }).waitFor();
  await page.locator(".stage svg text", { hasText: "the new leader lacks it" }).waitFor();
  await page.reload();
  await page.getByText("Decision 2 of 3").first().waitFor();
  for (let turn = 1; turn < 3; turn++) {
    await button(page, "Show me").click();
    await next(page).click();
    await verdict(page, "No harm done");
    await next(page).click();
  }
  await reason(page, /cut at its high watermark/).click();
  await verdict(page, "That's a myth");
  await page.locator(".stage-caption", { hasText: "its log still has 2 records" }).waitFor();
  await next(page).click();
  await reason(page, RIGHT_REASON).click();
  await page.getByRole("link", { name: "Continue" }).click();

  const examples = page.locator(".round-examples > ul > li");
  await examples.filter({ hasText: /You chose to keep the whole log. Your code would cut at offset/ }).waitFor();
  await page.getByRole("button", { name: /Write|Type/ }).first().click();
  await editor(page).fill(solutionOf("06"));
  await examples.nth(2).filter({ hasText: "Your code does the same" }).waitFor();
  assert.match(await examples.first().innerText(), /cut at offset 2. Your code would cut at offset 4/);
  assert.equal(await page.evaluate(() => /solved:build/.test(localStorage.getItem("kafka-lab.attempt.06"))), false);

  await page.goBack();
  await button(page, "Again, with new decisions").click();
  await page.getByText("Decision 1 of 3").first().waitFor();
  await closeClean(page);
});

test("a round that was saved with an older script keeps its answers", async () => {
  const page = await open("#/contents");
  const saved = "work 1 1799510645568 d343a87b\n7 3 0\n0 0 0 10\nfba2703f 31 0 0 10\n5c729406 42 0 0 10\nc538a754 2";
  await page.evaluate((text) => localStorage.setItem("kafka-lab.work.challenge.04.by-hand", text), saved);
  await page.goto(`${lab.address}#/04/by-hand`);
  await reason(page, RIGHT_REASON).click();
  await page.getByText("You needed 3 corrections").waitFor();
  await closeClean(page);
});

test("a part that was built shows its promises as kept on the next visit, until its code changes", async () => {
  const page = await open("#/03/build");
  const kept = page.locator(".workshop > .conditions .holds");
  await page.getByRole("button", { name: "Write the code" }).click();
  await editor(page).fill("fn partition_for_key(hash, partitions) { (hash & 0x7fffffff) % partitions }");
  await button(page, "Attack it").click();
  await page.getByText("Your code kept every promise").first().waitFor();
  await page.reload();
  await page.getByText("You have built this part").waitFor();
  assert.equal(await kept.count(), 3);
  await editor(page).fill("fn partition_for_key(hash, partitions) { 0 }");
  await kept.first().waitFor({ state: "detached" });
  await closeClean(page);
});

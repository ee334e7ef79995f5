// A link that is made today opens at the same moment, and a damaged one says so.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { moment, openFork } from "../support/stage.mjs";

const lab = await useLab();

// Of two runs beside each other, the reader's own is the last.
const words = (page) => page.locator(".stage-words").last().textContent();

async function linkOf(page) {
  await page.getByRole("button", { name: "Share this moment" }).click();
  const link = await page.locator(".share-address").inputValue();
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  return link;
}

test("a link to a moment of the lesson leads there", async () => {
  const page = await lab.open("#/tracer/promise");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction(() => document.querySelector(".transport-play").textContent.trim() === "Play");
  const link = await linkOf(page);
  assert.match(link, /#\/tracer\/promise\?at=\d+\.\d+\.\d+$/);
  const other = await lab.open(link);
  assert.equal(await moment(other), await moment(page));
  assert.equal(await words(other), await words(page));
  await closeClean(page);
  await closeClean(other);
});

test("a link to a run of one's own plays that run, and stands where it was made", async () => {
  const page = await openFork(lab);
  const link = await linkOf(page);
  assert.match(link, /\?run=2\./);
  const other = await lab.open(link);
  await other.locator(".compare-side").last().waitFor();
  assert.equal(await words(other), await words(page));
  assert.equal(await other.locator(".share-notes").count(), 0);
  // Beside the run that it was forked from; alone, it stands at its own event.
  await other.keyboard.press("c");
  await other.locator(".compare-both").waitFor({ state: "detached" });
  assert.equal(await moment(other), await moment(page));
  assert.equal(await words(other), await words(page));
  await other.keyboard.press("f");
  await other.locator(".forked").waitFor({ state: "detached" });
  await closeClean(page);
  await closeClean(other);
});

test("a link to a run with no other beside it stands where it was made", async () => {
  const page = await lab.open("#/sandbox?view=script");
  const [link, shown] = [await linkOf(page), await moment(page)];
  assert.ok(shown > 0);
  const other = await lab.open(link);
  await other.locator(".forked").waitFor();
  assert.equal(await moment(other), shown);
  await Promise.all([page, other].map(closeClean));
});

test("of a damaged link the good part plays, and the page says what is wrong with the rest", async () => {
  const page = await openFork(lab);
  const link = await linkOf(page);
  for (const damaged of [link.slice(0, -40), link.replace(/.{9}$/, "AAAAAAAAA")]) {
    const other = await lab.open(damaged);
    await other.locator(".share-notes li").first().waitFor();
    assert.notEqual((await other.locator(".share-notes li").first().innerText()).trim(), "");
    assert.ok(await other.locator(".forked").count() > 0, "something of it plays");
    await closeClean(other);
  }
  const nothing = await lab.open(link.replace(/run=.*/, "run=hello"));
  await nothing.locator(".share-notes li").first().waitFor();
  assert.equal(await nothing.locator(".forked").count(), 0, "the lesson stays");
  await closeClean(nothing);
  await closeClean(page);
});

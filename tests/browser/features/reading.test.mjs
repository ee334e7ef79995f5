// Moving through a lesson: by the column's button and by address.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { appRuns, closeClean, useLab } from "../harness.mjs";
import { areInView } from "../support/layout.mjs";
import { isStill, moment } from "../support/stage.mjs";
import { readOn } from "../support/steps.mjs";

const lab = await useLab();

test("the steps are walked through with Continue, and every step is reached by its address", async () => {
  const page = await lab.open("#/tracer", { reducedMotion: true });
  const ends = [];
  for (;;) {
    await readOn(page);
    await isStill(page);
    ends.push([new URL(page.url()).hash, await moment(page)]);
    const on = page.locator(".beat-controls a.continue");
    if (await on.count() === 0) break;
    await on.click();
    await page.waitForFunction((hash) => location.hash !== hash, ends.at(-1)[0]);
    // For a screen reader, the focus goes to the step's heading, or to its question if it opens with that.
    await page.waitForFunction(() =>
      document.activeElement.matches(document.querySelector(".answer-place") ? "#ask-text" : ".beat.open h2"));
  }
  assert.equal(ends.length, 7);
  assert.deepEqual(ends.map(([, at]) => at), ends.map(([, at]) => at).toSorted((a, b) => a - b));
  for (const [at, [hash]] of ends.entries()) {
    if (at === 0) continue;
    // An answered step would open at its end.
    await page.evaluate(() => localStorage.clear());
    await page.goto("about:blank");
    await page.goto(lab.address + hash);
    await appRuns(page);
    const stands = await moment(page);
    assert.ok(stands >= ends[at - 1][1] && stands < ends[at][1], `${hash} stands at ${stands}`);
  }
  await closeClean(page);
});

test("a link may name an event, and stands there", async () => {
  const page = await lab.open("#/tracer/pull?at=120");
  assert.equal(await moment(page), 120);
  assert.match(await page.locator(".beat.open h2").innerText(), /The follower asks/);
  await closeClean(page);
  const beyond = await lab.open("#/tracer?at=99999");
  assert.equal(await moment(beyond),
    await beyond.evaluate(() => Number(document.querySelector(".track").ariaValueMax)));
  await closeClean(beyond);
});

describe("a step is read", () => {
  /** At the second of its sentences, with room to scroll. */
  const begin = async (options) => {
    const page = await lab.open("#/04/pull", options);
    await page.locator(".beat.open .piece.to-come").first().waitFor({ state: "attached" });
    return page;
  };

  test("as it plays, although all of it is printed", async () => {
    const page = await begin();
    const shown = page.locator(".beat.open .piece:visible");
    assert.equal(await shown.count(), 1);
    await page.getByRole("link", { name: "Send cy +70" }).click();
    await shown.nth(1).waitFor();
    assert.equal(await shown.count(), 2);
    await page.emulateMedia({ media: "print" });
    assert.equal(await shown.count(), 3);
    await closeClean(page);
  });

  test("only as far as its question: Play leads to the answer", async () => {
    const page = await lab.open("#/04/majority");
    await page.locator(".ask-controls").waitFor();
    const at = await moment(page);
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await page.waitForFunction(() => document.activeElement.matches(".ask-controls *"));
    assert.equal(await moment(page), at);
    await closeClean(page);
  });
});

test("the front page leads back to where the reader was", async () => {
  const page = await lab.open("#/04/commit");
  await page.evaluate(() => { location.hash = "#/"; });
  await page.getByRole("link", { name: /^Continue:/ }).click();
  await page.waitForFunction(() => location.hash === "#/04/commit");
  await page.locator(".ask-controls").waitFor();
  await closeClean(page);
});

test("a link to an event of an older engine opens at its step", async () => {
  const page = await lab.open("#/04/shrink?at=5");
  assert.match(await page.locator(".beat.open h2").innerText(), /^The ISR shrinks/);
  const words = await page.locator(".stage-words").textContent();
  assert.match(words, /offsets 0 to 4/, "what the step is about is on the stage");
  await closeClean(page);
});

test("the story's latest line is in view, also when the latest event can't be told yet", async () => {
  const page = await lab.open("#/04/pull", { reducedMotion: true });
  await page.locator(".story-line[aria-current]").waitFor();
  await page.locator(".beat-controls a.continue").click();
  await page.locator(".story-line[aria-current]", { hasText: "Broker 1 writes 1 record" }).waitFor();
  await areInView(page, ".story-line[aria-current]");
  await closeClean(page);
});

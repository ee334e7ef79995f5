// Links: to a moment of the lesson, to a run of one's own, and what a damaged one still shows.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, partsLoaded, useLab } from "../harness.mjs";
import { moment, openFork, runCommand, seekToEnd } from "../support/stage.mjs";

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

test("a link whose run has a share group loads the code for it", async () => {
  const page = await lab.open("#/share-groups/challenge-give-up", { reducedMotion: true });
  await runCommand(page, "poll c1");
  await runCommand(page, "wait 700");
  await seekToEnd(page);
  const other = await lab.open(`#/sandbox?${(await linkOf(page)).split("?")[1]}`);
  await other.locator(".stage-words", { hasText: "c3" }).last().waitFor({ state: "attached" });
  assert.equal(await other.locator(".share-notes").count(), 0);
  await closeClean(page);
  await closeClean(other);
});

test("a link that is opened on a page that is there already is followed too", async () => {
  const page = await openFork(lab);
  const link = await linkOf(page);
  for (const from of ["#/tracer/pull", "#/tracer/caught-up"]) {
    const other = await lab.open(from);
    await other.locator(".drawer").waitFor({ state: "attached" });
    await other.evaluate((fragment) => { location.hash = fragment; }, link.slice(link.indexOf("#")));
    await other.locator(".compare-side").last().waitFor();
    assert.equal(await words(other), await words(page), from);
    await other.evaluate(() => { location.hash = "#/tracer/promise?at=150"; });
    await other.waitForFunction(() => document.querySelector(".track").getAttribute("aria-valuenow") === "150");
    await closeClean(other);
  }
  await closeClean(page);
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

/** CRC-32C, as links have it. */
function crc32c(text) {
  let crc = ~0;
  for (const byte of new TextEncoder().encode(text)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  }
  return ~crc >>> 0;
}

test("a link that shows something else than when it was made says so", async () => {
  const lines = ["version 1", "seed 1", "cluster brokers=1", "producer p1", "send p1 key=a value=1", "wait 20"];
  let text = `at 3.0.1 000000ff\n${lines.join("\n")}\n`;
  text += `#${(crc32c(text) & 0xffff).toString(16).padStart(4, "0")}\n`;
  const link = `2.${crc32c(text).toString(16).padStart(8, "0")}.t${Buffer.from(text).toString("base64url")}`;
  const page = await lab.open(`${lab.address}#/02/queue?run=${link}`);
  const said = await page.locator(".share-notes").innerText();
  assert.match(said, /^This link was made with a different version of the lab\./);
  await closeClean(page);
});

test("many damaged links on one page: each has an answer, and the page plays on", async () => {
  const made = await openFork(lab);
  const link = await linkOf(made);
  await closeClean(made);
  const [, run] = link.split("?run=");
  const page = await lab.open("#/tracer/pull");
  await page.locator(".share").waitFor();
  const answers = await page.evaluate(async (run) => {
    const letters = "abcXYZ019-_.%";
    // A generator of our own, so that a failure can be had again.
    let seed = 7;
    const below = (bound) => { seed = (seed * 1103515245 + 12345) % 2147483648; return seed % bound; };
    const navigate = (hash) => new Promise((resolve) => {
      if (location.hash === hash) resolve();
      // The app's listener was added first, so it has already run.
      addEventListener("hashchange", resolve, { once: true });
      location.hash = hash;
    });
    let answered = 0;
    for (let trial = 0; trial < 80; trial += 1) {
      const damaged = [...run];
      for (let hit = 0; hit <= below(3); hit += 1) damaged[below(damaged.length)] = letters[below(letters.length)];
      if (below(4) === 0) damaged.length = below(damaged.length);
      if (damaged.join("") === run) { answered += 1; continue; }
      await navigate(`#/tracer/pull?run=${encodeURIComponent(damaged.join(""))}`);
      if (document.querySelector(".share-notes li, .forked")) answered += 1;
    }
    return answered;
  }, run);
  assert.equal(answers, 80);
  assert.equal(await page.locator("#panic").count(), 0);
  await page.goto(`${lab.address}#/tracer/pull`);
  await page.keyboard.press("ArrowRight");
  await closeClean(page);
});

test("should the lab itself fail, a calm notice has the link that plays the same run again", async () => {
  const page = await openFork(lab);
  const own = await page.locator(".forked").innerText();
  // The document refuses, as none does: what the app then does is a panic.
  await page.evaluate(() => {
    const create = Document.prototype.createTextNode;
    Document.prototype.createTextNode = () => {
      Document.prototype.createTextNode = create;
      throw new Error("refused");
    };
  });
  await page.keyboard.press("Home");
  await page.keyboard.press("End");
  const notice = page.getByRole("alert").filter({ hasText: "the lab has crashed" });
  await notice.waitFor();
  await notice.getByRole("link").click();
  await page.waitForFunction(() => !document.querySelector("#panic") && document.querySelector(".forked"));
  await partsLoaded(page);
  const difference = (text) => text.slice(text.indexOf("First difference"));
  assert.equal(difference(await page.locator(".forked").innerText()), difference(own));
  assert.equal(await page.locator(".share-notes").count(), 0);
  await page.context().close();
});

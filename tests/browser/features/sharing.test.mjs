// Links: to a moment of the lesson, to a run of one's own, and what a damaged one still shows.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, partsLoaded, useLab } from "../harness.mjs";
import { openFork, runCommand, seekToEnd } from "../support/stage.mjs";

const lab = await useLab();

// Of two runs beside each other, the reader's own is the last.
const words = (page) => page.locator(".stage-words").last().textContent();

async function linkOf(page) {
  await page.getByRole("button", { name: "Share this moment" }).click();
  const link = await page.locator(".share-address").inputValue();
  await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  return link;
}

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

// Drives the page that inspects log segments.
import { closeSync, mkdirSync, openSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";

import { ROOT } from "../harness.mjs";
import { scratchFolder } from "./scratch.mjs";

export const FIXTURES = join(ROOT, "tests/fixtures/kafka-4.3.1");
export const SEGMENT = "00000000000000000000.log";
export const broken = (name) => join(FIXTURES, "09-corrupted", name, SEGMENT);

/** Opens the page; the example that it begins with has been read. */
export async function openSegments(lab, route = "#/segments", options = {}) {
  const page = await lab.open(route, options);
  await page.locator(".segments-tape svg").waitFor();
  await page.locator(".segments progress").waitFor({ state: "detached" });
  return page;
}

/** The field for files, and the one for a folder. */
const FILES = "input[type=file]:not([webkitdirectory])";
export const FOLDER = "input[webkitdirectory]";

export async function choose(page, file) {
  await page.locator(FILES).setInputFiles(file);
  await isRead(page, file.split("/").pop());
}

export async function chooseFolder(page, path, name) {
  await page.locator(FOLDER).setInputFiles(path);
  await isRead(page, name);
}

export async function isRead(page, name) {
  await page.locator("h2.data", { hasText: name }).waitFor();
  await page.locator(".segments progress").waitFor({ state: "detached" });
}

export const findings = (page) => page.locator(".segments-findings li").evaluateAll((all) =>
  all.map((item) => ({ where: item.querySelector("button")?.innerText, what: item.querySelector("p").innerText })));

/** What the page says of everything that is open, once it was read. */
export const verdict = (page) => page.locator("section", { has: page.getByRole("heading", { name: "Findings" }) })
  .getByRole("status").first().innerText();

/** Saves the file that a link leads to. */
export async function saved(page, link) {
  const [download] = await Promise.all([page.waitForEvent("download"), link.click()]);
  return readFileSync(await download.path(), "utf8");
}

export async function goTo(page, kind, text) {
  await page.getByLabel("Go to").selectOption({ label: kind });
  await page.getByLabel("What to search for").fill(text);
  await page.getByRole("button", { name: "Go", exact: true }).click();
}

/** Waits until this record, or batch, is the one that is chosen. */
export const isChosen = (page, offset) =>
  page.waitForFunction((wanted) => {
    const chosen = document.querySelector(".segments-tape .is-selected")?.getAttribute("data-key");
    return chosen?.endsWith(`/${wanted}`);
  }, offset);

/**
 * Four segments of one real batch, again and again, each with the base offset that is its turn. The CRC does not cover
 * it.
 */
export function bigFolder(segmentMegabytes = 50) {
  const path = join(scratchFolder(), "big-0");
  mkdirSync(path);
  const source = readFileSync(join(FIXTURES, "01-plain/create-time/plain-0", SEGMENT));
  const batch = source.subarray(93, 93 + 12 + source.readInt32BE(93 + 8));
  const records = batch.readInt32BE(23) + 1;
  const times = Math.floor(1_000_000 / batch.length);
  const piece = Buffer.alloc(times * batch.length);
  for (let at = 0; at < times; at += 1) batch.copy(piece, at * batch.length);
  let base = 0;
  for (let segment = 0; segment < 4; segment += 1) {
    const file = openSync(join(path, `${String(base).padStart(20, "0")}.log`), "w");
    for (let megabyte = 0; megabyte < segmentMegabytes; megabyte += 1) {
      for (let at = 0; at < times; at += 1, base += records) {
        piece.writeBigInt64BE(BigInt(base), at * batch.length);
      }
      writeSync(file, piece);
    }
    closeSync(file);
  }
  return { path, batches: 4 * segmentMegabytes * times, records: base };
}

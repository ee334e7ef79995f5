// Reads an article of six figures to its end, and then the same article with embeds, and compares their memory.
// It uses Puppeteer, because Playwright has the renderer keep every response for inspection.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import puppeteer from "puppeteer-core";

import { findChromium } from "../../../tools/browsers.mjs";
import { serve } from "../../../tools/server.mjs";
import { speedUpPlayback, startSite } from "../harness.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { article } from "./article.mjs";

const ROUNDS = 3;
const RATIO_MAX = 0.5;
const REST_MS = 4_000;
const skip = process.platform !== "linux" && "it reads Linux's /proc";

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/** The private memory of the page's renderer. Its frames are on the same site, so they share that process. */
async function settledMib(browser, page) {
  const [inBrowser, inPage] = [await browser.target().createCDPSession(), await page.createCDPSession()];
  // Left to itself, Chromium gets to the same size within half a minute.
  for (let pass = 0; pass < 2; pass += 1) {
    await sleep(REST_MS);
    await inPage.send("HeapProfiler.collectGarbage");
  }
  await sleep(REST_MS);
  const { processInfo } = await inBrowser.send("SystemInfo.getProcessInfo");
  const kibOf = ({ id }) => Number(/^RssAnon:\s+(\d+)/m.exec(readFileSync(`/proc/${id}/status`, "utf8"))[1]);
  return Math.round(Math.max(...processInfo.filter(({ type }) => type === "renderer").map(kibOf)) / 1024);
}

/** Runs in the page. */
function playToEnd(element) {
  element.scrollIntoView({ block: "center" });
  return new Promise((resolve, reject) => {
    let hasPlayed = false;
    element.addEventListener("kafka-lab-error", ({ detail }) => reject(new Error(detail.message)));
    element.addEventListener("kafka-lab-state", ({ detail }) => {
      hasPlayed ||= detail.playing;
      if (hasPlayed && !detail.playing) resolve();
    });
    element.play();
  });
}

/** Runs in the page. */
function scrollToEnd(footerHeight) {
  document.body.style.paddingBottom = footerHeight;
  scrollTo(0, document.body.scrollHeight);
}

/** Each reading has its own browser, so that none inherits another's memory. */
async function read(address) {
  const browser = await puppeteer.launch({
    executablePath: findChromium("chromium-headless-shell"),
    args: ["--no-sandbox", "--disable-gpu", "--disable-component-update"],
    defaultViewport: { width: 1280, height: 800 },
    networkEnabled: false,
  });
  try {
    const page = await browser.newPage();
    await page.evaluateOnNewDocument(speedUpPlayback);
    await page.goto(address);
    for (const element of await page.$$("kafka-lab")) await element.evaluate(playToEnd);
    await page.evaluate(scrollToEnd, "0");
    const atEnd = await settledMib(browser, page);
    await page.evaluate(scrollToEnd, "200vh");
    return { atEnd, twoScreensOn: await settledMib(browser, page) };
  } finally {
    await browser.close();
  }
}

test("a page of figures takes at most half the memory of embeds of the same steps", { skip }, async (t) => {
  const folder = scratchFolder();
  const [lab, host] = [await startSite(), await serve(folder, { headers: { "content-security-policy": "" } })];
  t.after(() => Promise.all([lab.close(), host.close()]));
  const readings = { figures: [], embeds: [] };
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const kind of Object.keys(readings)) {
      writeFileSync(join(folder, `${kind}.html`), article(lab.address, kind));
      readings[kind].push(await read(`${host.address}${kind}.html`));
    }
  }
  const [ratioAtEnd] = ["atEnd", "twoScreensOn"].map((place) => {
    const [figures, embeds] = Object.values(readings).map((rounds) => rounds.map((reading) => reading[place]));
    const ratio = median(figures) / median(embeds);
    t.diagnostic(`${place}: figures ${figures} MiB, embeds ${embeds} MiB, ratio of medians ${ratio.toFixed(2)}`);
    return ratio;
  });
  assert.ok(ratioAtEnd <= RATIO_MAX, `the figures take ${ratioAtEnd.toFixed(2)} of the embeds' memory`);
});

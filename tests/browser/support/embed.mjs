// Host pages for embeds, and the messages that they receive.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import xapi from "@learninglocker/xapi-validation";

import { serve } from "../../../tools/server.mjs";
import { appRuns } from "../harness.mjs";
import { scratchFolder } from "./scratch.mjs";

/** Serves a folder on its own origin until the test ends, opens it, and records the messages in `window.heard`. */
export async function openHost(t, lab, folder, { path = "", policy, ...options } = {}) {
  policy ??= `default-src 'self' 'unsafe-inline' data: ${lab.address}`;
  const site = await serve(folder, { headers: { "content-security-policy": policy } });
  t.after(() => site.close());
  const page = await lab.open("about:blank", { reducedMotion: true, ...options, waitForApp: false });
  await page.addInitScript(() => {
    window.heard = [];
    addEventListener("message", ({ data }) => window.heard.push(data));
  });
  await page.goto(site.address + path);
  return page;
}

/** Opens a page that has `html` in a column of this width. */
export async function openEmbed(t, lab, html, width = 900) {
  const folder = scratchFolder();
  writeFileSync(join(folder, "index.html"), `<!doctype html><link rel="icon" href="data:,">
    <script src="${lab.address}embed.js" defer></script><body style="width: ${width}px">${html}`);
  const page = await openHost(t, lab, folder);
  return { page, frame: await labFrame(page) };
}

export async function labFrame(page) {
  await lastMessage(page, "ready");
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  await appRuns(frame);
  return frame;
}

export const messages = (page, type) =>
  page.evaluate((type) => window.heard.filter((message) => message.type === type), type);

/** Waits until the latest message of this type has these fields, and returns it. */
export async function lastMessage(page, type, fields = {}) {
  const found = await page.waitForFunction(([type, fields]) => {
    const last = window.heard.findLast((message) => message.type === type);
    return last && Object.entries(fields).every(([name, value]) => last[name] === value) && last;
  }, [type, fields]);
  return found.jsonValue();
}

/** Forgets the messages so far, and calls a method of the element. */
export const call = (page, method, ...values) => page.locator("kafka-lab").evaluate((element, [method, values]) => {
  window.heard = [];
  element[method](...values);
}, [method, values]);

/** Validates every statement so far, and returns each as "verb activity score/max". */
export async function validStatements(page) {
  const statements = (await messages(page, "statement")).map(({ statement }) => statement);
  const actor = { objectType: "Agent", mbox: "mailto:student@example.org" };
  for (const statement of statements) {
    assert.deepEqual(xapi.default({ actor, ...statement }), [], JSON.stringify(statement));
    assert.ok(statement.id && statement.timestamp && statement.object.definition.name.en);
  }
  assert.equal(new Set(statements.map(({ id }) => id)).size, statements.length);
  return statements.map(({ verb, object, result: { score } }) =>
    `${verb.display.en} ${object.id}${score ? ` ${score.raw}/${score.max}` : ""}`);
}

/** Checks that these elements are inside the frame and inside the host's window, at the same time. */
export async function assertInView(frame, ...selectors) {
  const ratios = await frame.evaluate((selectors) => new Promise((resolve) => {
    const observer = new IntersectionObserver((entries) => {
      observer.disconnect();
      resolve(entries.map((entry) => entry.intersectionRatio));
    });
    for (const selector of selectors) observer.observe(document.querySelector(selector));
  }), selectors);
  assert.deepEqual(selectors.filter((_, index) => ratios[index] < 0.98), [], `out of view at ${frame.url()}`);
}

/** The sum of the page's layout shifts so far. */
export const layoutShift = (page) => page.evaluate(() => {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: "layout-shift", buffered: true });
  return observer.takeRecords().reduce((sum, shift) => sum + shift.value, 0);
});

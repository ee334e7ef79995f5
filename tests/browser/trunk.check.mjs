// What Trunk made (./lab trunk) is the whole lab: scenes, late parts, examples, the worker with its searches, frames.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { serve } from "../../tools/server.mjs";
import { launch, openPage } from "./harness.mjs";

// Trunk starts the app by an inline script, and its own server sets no policy.
const headers = { "content-security-policy": "script-src 'self' 'unsafe-inline' 'wasm-unsafe-eval'" };

let browser, site;
before(async () => { [browser, site] = await Promise.all([launch(), serve(process.env.LAB_TRUNK, { headers })]); });
after(async () => { await browser.close(); await site.close(); });

const open = (route) => openPage(browser, site.address + route);
/** Nothing was asked for that is not there, and nothing failed. */
async function close(page) {
  assert.deepEqual(page.diary.errors.filter((text) => !text.startsWith("warning:")), []);
  await page.context().close();
}

test("the front page leads to a scene, which plays, with its drawer", async () => {
  const page = await open("");
  await page.locator(".cluster .cv-chip").first().waitFor();
  await page.goto(`${site.address}#/04`);
  await page.locator("button.kicker").click();
  await page.locator(".beat a").nth(1).click();
  await page.locator(".stage-svg .cell").first().waitFor();
  await page.getByRole("tab", { name: "Metrics" }).click();
  await page.locator(".metric-table td").first().waitFor();
  await close(page);
});

test("the first example of the segments is read in the worker", async () => {
  const page = await open("#/segments");
  await page.locator(".segments-tape svg").waitFor();
  await close(page);
});

test("a search finds the shortest run that loses a record", async () => {
  const page = await open("#/checker?power.loss=true&min.insync.replicas=1");
  await page.getByRole("button", { name: "Search", exact: true }).click();
  await page.locator(".checker-answer h2").waitFor();
  await close(page);
});

test("the example course page shows its figures", async () => {
  const page = await openPage(browser, `${site.address}example-course/`, { waitForApp: false });
  for (const id of ["stored", "lost"]) {
    await page.locator(`#${id}`).scrollIntoViewIfNeeded();
    await page.locator(`#${id} iframe`).contentFrame().locator(".stage-svg").first().waitFor();
  }
  await close(page);
});

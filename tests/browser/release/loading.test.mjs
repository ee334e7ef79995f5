// How the hosted site fetches its wasm: chunks on demand, and one copy for several frames.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { frameOf, useCourse } from "../support/course.mjs";

const lab = await useLab();

const course = await useCourse(lab);

const CHUNK = /\/pack_\w+-[0-9a-f]{16}\.wasm$/;
const stageIsDrawn = (page) =>
  page.waitForFunction(() => document.querySelectorAll(".stage svg *").length >= 10);

/** Intercepts the packs that are requested after the page has started. */
const routeLatePacks = (page, handle) => page.route(CHUNK, async (route) => {
  const isRunning = await page.evaluate(() => document.documentElement.dataset.app === "running");
  return isRunning ? handle(route) : route.continue();
});

test("a lesson starts before the code of its panels has arrived", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  let release;
  const released = new Promise((resolve) => { release = resolve; });
  await routeLatePacks(page, (route) => released.then(() => route.continue()));
  await page.goto(`${lab.address}#/tracer`);
  await page.locator("html[data-app=running]").waitFor();
  await stageIsDrawn(page);
  assert.equal(await page.locator(".stage-late .drawer").count(), 0, "the stage is there before the panels");
  release();
  await page.locator(".stage-late .drawer").waitFor();
  await closeClean(page);
});

test("a lesson whose own code fails to load offers a retry", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  await page.route(CHUNK, (route) => route.fulfill({ status: 503 }));
  await page.goto(`${lab.address}#/02`);
  const retry = page.getByRole("alert").getByRole("button");
  await retry.waitFor();
  await page.unroute(CHUNK);
  await retry.click();
  await stageIsDrawn(page);
  assert.equal(await retry.count(), 0);
});

test("a chunk may fail: the page says so and still plays, and a second attempt may do", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  await routeLatePacks(page, (route) => route.abort());
  await page.goto(`${lab.address}#/tracer`);
  await page.locator("html[data-app=running]").waitFor();
  await stageIsDrawn(page);
  const notice = page.locator(".stage-late").getByRole("alert");
  await notice.waitFor();
  const place = () => page.locator(".transport-place").textContent();
  const first = await place();
  await page.locator(".transport-play").click();
  await page.waitForFunction((was) => document.querySelector(".transport-place").textContent !== was, first);
  // The browser and the loader say what could not be fetched; nothing else went wrong.
  const other = page.diary.errors.filter((text) => !/ERR_FAILED|Failed to fetch/.test(text));
  assert.deepEqual(other, []);
  await page.unroute(CHUNK);
  await notice.getByRole("button").click();
  await page.locator(".stage-late .drawer").waitFor();
  assert.equal(await notice.count(), 0);
});

for (const [folder, name, result] of [
  ["", "Crash a broker", (page) => page.getByRole("button", { name: /^Bring broker . back/ })],
  ["04/", "Start", (page) => page.locator(".toy-pause", { hasText: "Pause" })],
  ["glossary/", "Search the lab", (page) => page.locator("dialog[open] input")],
]) {
  test(`on /${folder}, a press on “${name}” before the app runs is shown at once, and answered later`, async () => {
    const [page, wasm] = [await lab.open("about:blank", { waitForApp: false, width: 390 }), Promise.withResolvers()];
    await page.route(/_bg\.wasm$/, (route) => wasm.promise.then(() => route.continue()));
    await page.goto(lab.address + folder, { waitUntil: "commit" });
    const button = page.getByRole("button", { name, exact: true });
    // An impatient reader's second press doesn't undo the first.
    await button.dblclick();
    await button.and(page.locator("[data-pressed]")).waitFor();
    wasm.resolve();
    await result(page).waitFor();
    await closeClean(page);
  });
}

test("a toy answers a fault without any later pack", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  await routeLatePacks(page, () => {});
  await page.goto(`${lab.address}04/`);
  await page.locator("html[data-app=running]").waitFor();
  await page.locator(".toy-crash").first().click();
  await page.locator(".toy .stage-caption", { hasText: /down|crash/ }).waitFor();
  await closeClean(page);
});

test("the wasm is fetched once for both stages", async () => {
  const page = await lab.open(course.address, { waitForApp: false });
  const fetched = [];
  for (const id of ["first", "second"]) {
    const frame = await frameOf(page, id);
    fetched.push(await frame.evaluate(() => {
      const wasm = performance.getEntriesByType("resource").filter(({ name }) => name.endsWith("_bg.wasm"));
      return Math.max(...wasm.map(({ transferSize }) => transferSize));
    }));
  }
  // Whichever was quicker: the other takes it from the cache.
  const [none, all] = fetched.sort((a, b) => a - b);
  assert.equal(none, 0);
  assert.ok(all > 100_000, `${all} bytes`);
  await closeClean(page);
});

test("a page fetches its first packs beside the main wasm, and only once", async () => {
  for (const folder of ["", "04/", "why-fast/"]) {
    const [page, packs] = [await lab.open("about:blank", { waitForApp: false }), []];
    page.on("request", (request) => CHUNK.test(request.url()) && packs.push(request.url()));
    const firstPack = page.waitForRequest(CHUNK);
    await page.route(/_bg\.wasm$/, (route) => firstPack.then(() => route.continue()));
    await page.goto(lab.address + folder);
    await page.locator("html[data-app=running]").waitFor();
    assert.deepEqual(packs, [...new Set(packs)]);
    await closeClean(page);
  }
});

// Coming back to the course: the search, "Resume" and the progress file.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { configure, readSetting } from "../support/canvas.mjs";
import { solveDrill } from "../support/drills.mjs";
import { assertInView } from "../support/embed.mjs";
import { goToStep, readOn } from "../support/steps.mjs";
import { PASSED, attack, button, editor } from "../support/workshop.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { reducedMotion: true, inside: false, ...options });
const goTo = (page, route) => page.evaluate((hash) => { location.hash = hash; }, route);
const storage = (page) => page.evaluate(() => ({ ...localStorage }));

test("the search loads on first use, and leads to a result by keyboard", async () => {
  const page = await open("#/04/shrink");
  const hasIndex = () => page.diary.requests.some((address) => /\/search[^/]*\.bin$/.test(address));
  assert.ok(!hasIndex());
  await page.keyboard.press("/");
  await page.locator("#search:focus").waitFor();
  await page.keyboard.type("dead letter");
  const drill = page.locator('.search li:nth-child(-n+3) a[href="#/drills/late-invoices"]');
  await drill.waitFor();
  assert.ok(hasIndex());
  assert.doesNotMatch(await drill.innerText(), /dead/i, "it doesn't give the drill's fix away");
  await axeFindsNothing(page, "the search");
  while (await drill.and(page.locator(":focus")).count() === 0) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.locator(".drill-task").waitFor();

  await button(page, "Search the course").click();
  await page.getByRole("searchbox").fill("xylophone");
  await page.getByText("Nothing matches").waitFor();
  await page.getByRole("searchbox").fill("tombstone");
  const first = await page.locator(".search a").first().getAttribute("href");
  await page.keyboard.press("Enter");
  await page.waitForURL((url) => url.hash === first);
  await page.locator(".search").waitFor({ state: "detached" });
  await closeClean(page);
});

async function load(page, text, outcome) {
  await page.getByLabel("Load a file").setInputFiles({ name: "progress.json", mimeType: "text/plain", buffer: text });
  await page.locator(".progress-file").getByText(outcome).waitFor();
}

test("a progress file restores everything in a fresh browser, and loading it again changes nothing", async () => {
  const code = "fn partition_for_key(hash, partitions) {\n    (hash & 0x7fffffff) % partitions // Zoë\n}\n";
  const before = await open("#/03/build");
  await editor(before).fill(code);
  assert.equal(await attack(before), PASSED);
  await goTo(before, "#/09/payments");
  await configure(before, "source", { "enable.idempotence": "idempotent" });
  await goTo(before, "#/drills/late-invoices?seed=1");
  await solveDrill(before);
  await goToStep(before, "#/04/shrink");
  await readOn(before);
  await goTo(before, "#/contents");
  await button(before, "Save or load my progress").click();
  const [download] = await Promise.all([before.waitForEvent("download"), button(before, "Save to a file").click()]);
  const file = readFileSync(await download.path());
  // Without the thumbnails, which only load once they are on screen.
  const contents = (page) => page.locator(".ten-parts, .contents > :not(ol), .course-cards p").allInnerTexts();
  const expected = await contents(before);
  await closeClean(before);

  const page = await open("#/", { width: 390 });
  await button(page, "Save or load my progress").click();
  await load(page, file.subarray(0, 300), "That file is damaged");
  await load(page, Buffer.alloc(11 << 20), "larger than 10 MiB");
  assert.deepEqual(await storage(page), {});
  await load(page, file, "1 part passed the attack again");
  await axeFindsNothing(page, "the progress file");
  const loaded = await storage(page);
  await load(page, file, "Nothing has changed");
  assert.deepEqual(await storage(page), loaded);
  await button(page, "Close").click();
  assert.deepEqual(await contents(page), expected);

  await page.evaluate(() => scrollTo(0, 0));
  await assertInView(page, ".hero-intro .button");
  await page.getByRole("link", { name: "Resume “Replication" }).click();
  await page.locator(".beat.open:has(#beat-shrink) .verdict").waitFor();
  await goTo(page, "#/03/build");
  assert.equal(await editor(page).inputValue(), code);
  await goTo(page, "#/drills/late-invoices?seed=1");
  await page.locator(".drill-result").getByText("on.error=skip").first().waitFor();
  await goTo(page, "#/09/payments");
  assert.equal(await readSetting(page, "source", "acks"), "acks=all");
  await closeClean(page);
});

test("loading keeps a newer design, updates the open page, and can be undone", async () => {
  const file = readFileSync(join(ROOT, "web/crates/platform/src/progress_file/version_1.json"));
  const page = await open("#/09/payments");
  const loadAndClose = async (outcome, beforeClosing) => {
    await page.getByLabel("Display settings").click();
    await button(page.locator(".settings-panel"), "Save or load my progress").click();
    await load(page, file, outcome);
    await beforeClosing?.();
    await button(page, "Close").click();
    await page.keyboard.press("Escape");
    return readSetting(page, "source", "acks");
  };
  const undo = () => button(page.locator(".progress-file"), "Undo").click();
  assert.equal(await loadAndClose("Your progress is loaded", undo), "acks=1");
  assert.equal(await page.locator(".course-cell.finished").count(), 0);
  assert.equal(await loadAndClose("Your progress is loaded"), "acks=all");
  assert.equal(await page.locator(".course-cell.finished").count(), 1);
  await configure(page, "source", { acks: "0" });
  assert.equal(await loadAndClose("had a newer version of 1 item"), "acks=0");
  await closeClean(page);
});

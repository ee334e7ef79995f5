// The shell: front page, course tape, settings, keys, addresses that lead nowhere.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { appRuns, launch, openPage, startSite } from "./harness.mjs";

let browser, site;
before(async () => { [browser, site] = await Promise.all([launch(), startSite()]); });
after(async () => { await browser.close(); await site.close(); });

const close = (page) => page.context().close();
const open = (route, options) => openPage(browser, site.address + route, options);

const inWords = (page) => page.locator(".stage-words").allTextContents();

test("the front page counts connections, a log makes them few, and it leads to the first scene", async () => {
  const page = await open("#/");
  const outcome = page.locator(".hook-outcome");
  const wires = page.locator(".wires line");
  assert.match(await outcome.innerText(), /^30 connections/);
  assert.equal(await wires.count(), 30, "5 programs with data, 6 that need it");
  await page.getByLabel("Programs that need it").fill("9");
  assert.match(await outcome.innerText(), /^45 connections/);
  await page.getByRole("button", { name: "Put a log in the middle" }).click();
  assert.match(await outcome.innerText(), /^14 connections/);
  assert.equal(await wires.count(), 14);
  await page.locator("main a.primary").click();
  // The address changes first, then the page.
  await page.waitForFunction(() => location.hash === "#/01"
    && document.querySelector("h1").textContent.startsWith("Foundations"));
  assert.match(await page.title(), /Foundations/);
  // The heading gets the focus, so that a screen reader announces the new page.
  await page.waitForFunction(() => document.activeElement.tagName === "H1");
  await close(page);
});

test("what opens a scene plays in two worlds, and the button does what surprises", async () => {
  const page = await open("#/02");
  await page.getByRole("button", { name: "Start three readers, one of them late" }).click();
  await page.waitForFunction(() => {
    const outcomes = [...document.querySelectorAll(".hook-outcome")].map((outcome) => outcome.textContent);
    return outcomes.length === 2 && outcomes[0].includes("got 0 of 6") && outcomes[1].includes("got 6 of 6");
  }, null, { timeout: 30_000 });
  const [queue, log] = await inWords(page);
  assert.match(queue, /no records, next offset 6/, "the queue has nothing");
  assert.match(log, /offsets 0 to 5/, "the log has everything");
  await close(page);
});

test("with reduced motion what opens a scene stands still", async () => {
  const page = await open("#/02", { reducedMotion: true });
  const first = await inWords(page);
  await page.waitForTimeout(1_500);
  assert.deepEqual(await inWords(page), first);
  await close(page);
});

test("a key that is typed becomes a partition, and the record goes there", async () => {
  const page = await open("#/03");
  const send = async (key) => {
    await page.getByLabel("Customer").fill(key);
    await page.getByRole("button", { name: "Send an order" }).click();
  };
  await send("ada");
  assert.match(await page.locator(".hook-outcome").innerText(), /313,287,821.*partition 2/s);
  const said = (words) => page.locator(".stage-words", { hasText: words }).waitFor({ state: "attached" });
  await said(/Partition 2[^:]*: offset 0/);
  await send("bo");
  await said(/Partition 0[^:]*: no records[^]*Partition 1[^:]*: offset 0/);
  await close(page);
});

test("the course tape has thirteen records, and those that are not written say so and can't be entered", async () => {
  const page = await open("#/");
  const cells = page.locator(".course-cell");
  assert.equal(await cells.count(), 13);
  assert.deepEqual(
    await cells.evaluateAll((all) => all.map((cell) => cell.firstElementChild?.innerText ?? cell.innerText)),
    ["01", "01a", "02", "02a", "03", "04", "04a", "05", "05a", "06", "07", "08", "09"],
  );
  assert.equal(await page.locator("a.course-cell").count(), 13);
  await close(page);
});

test("an address that leads nowhere says what was wanted and what there is", async () => {
  const page = await open("#/no/such<place>");
  assert.match(await page.locator("main").innerText(), /\/no\/such/);
  assert.match(await page.locator("h1").innerText(), /Page not found/);
  await page.locator("main a", { hasText: "How a record is written and read" }).click();
  assert.equal(await page.locator("h1").innerText(), "How a record is written and read");
  await close(page);
});

test("the reader's paper, text and motion hold, also on the next visit", async () => {
  const page = await open("#/tracer", { theme: "light" });
  const paper = () => page.evaluate(() => getComputedStyle(document.body.parentElement).backgroundColor);
  const light = await paper();
  await page.locator(".settings summary").click();
  await page.getByRole("radio", { name: "Dark" }).check();
  await page.getByRole("radio", { name: "Larger" }).check();
  await page.getByRole("radio", { name: "None" }).check();
  assert.notEqual(await paper(), light);
  await page.reload();
  await appRuns(page);
  const kept = await page.evaluate(() => ({ ...document.documentElement.dataset }));
  assert.deepEqual([kept.theme, kept.text, kept.motion], ["dark", "larger", "reduced"]);
  assert.notEqual(await paper(), light);
  await page.locator(".settings summary").click();
  await page.locator("fieldset", { hasText: "Theme" }).getByLabel("Match my system").check();
  assert.equal(await paper(), light, "the system says light");
  await close(page);
});

test("where the browser keeps nothing, the settings hold for the visit and the page says so", async () => {
  const context = await browser.newContext();
  const page = await context.newPage();
  await page.addInitScript(() => {
    Object.defineProperty(window, "localStorage", { get() { throw new DOMException("no", "SecurityError"); } });
  });
  await page.goto(site.address);
  await appRuns(page);
  await page.locator(".settings summary").click();
  assert.match(await page.locator(".settings-panel").innerText(), /doesn't let the page save anything/);
  await page.getByRole("radio", { name: "Dark" }).check();
  assert.equal(await page.evaluate(() => document.documentElement.dataset.theme), "dark");
  await context.close();
});

test("the question mark lists the keys, and gives the focus back", async () => {
  const page = await open("#/tracer");
  await page.locator(".beat.open h2 a").focus();
  await page.keyboard.press("?");
  const dialog = page.getByRole("dialog", { name: "Keyboard shortcuts" });
  await dialog.waitFor();
  assert.match(await dialog.innerText(), /Play or pause/);
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "hidden" });
  await page.waitForFunction(() => document.activeElement.closest(".beat.open") !== null);
  await page.waitForTimeout(100);
  await page.keyboard.press("?");
  await dialog.waitFor();
  await close(page);
});

test("the first Tab offers to skip to the page", async () => {
  const page = await open("#/tracer");
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.className), "skip");
  await page.keyboard.press("Enter");
  assert.equal(await page.evaluate(() => document.activeElement.id), "main");
  assert.equal(await page.locator("h1").innerText(), "How a record is written and read", "the page is still the same");
  await close(page);
});

test("content that can't be fetched is said, and can be asked for again", async () => {
  const page = await open("#/no-such-place");
  await page.route("**/tracer-*.bin", (route) => route.abort());
  await page.evaluate(() => { location.hash = "#/tracer"; });
  await page.getByRole("alert").waitFor();
  await page.unroute("**/tracer-*.bin");
  await page.getByRole("button", { name: "Try again" }).click();
  await page.locator(".beat.open").waitFor();
  await close(page);
});

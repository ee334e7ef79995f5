// Figures in somebody else's page: their size, and the prose that drives them.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { call, lastMessage, layoutShift, messages, openHost } from "../support/embed.mjs";
import { scratchFolder } from "../support/scratch.mjs";

const lab = await useLab();

const SCRIPT = `version 4
cluster brokers=3
topic rides partitions=1 replication.factor=3
producer taxi
wait 200
mark first
send taxi key=zoë value=+50
wait 100
mark second
wait 10
mark last
`;
const CHILD = `<script type="text/plain">\n${SCRIPT}</script>`;
const STILL = '<a href="still.svg"><img src="still.svg" alt="Three logs."></a>';
const GAP = '<div class="gap"></div>';
const STYLE = "main { max-width: 680px; margin: auto; } .gap { height: 3000px; }";

/** Opens an article that loads embed.js in its head, under a policy that allows nothing inline. */
function openArticle(t, html, { files, style = "", ...options } = {}) {
  const folder = scratchFolder();
  const all = {
    "index.html": `<!doctype html><html lang="en"><meta charset="utf-8"><title>Rides</title>
      <meta name="viewport" content="width=device-width"><link rel="icon" href="still.svg">
      <link rel="stylesheet" href="page.css"><script src="${lab.address}embed.js"></script>
      <main><h1>Rides</h1>${html}</main>`,
    "page.css": STYLE + style,
    "still.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="50" height="900"/>',
    ...files,
  };
  for (const [name, content] of Object.entries(all)) writeFileSync(join(folder, name), content);
  const policy = `default-src 'self'; script-src ${lab.address}; frame-src ${lab.address}`;
  return openHost(t, lab, folder, { policy, reducedMotion: false, ...options });
}

const stateIs = (page, fields) => lastMessage(page, "state", fields);
const button = (page, name) => page.getByRole("button", { name, exact: true });
const captionIs = (page, text) => page.locator(".caption", { hasText: text }).waitFor();
const scrollTo = (page, top) => page.evaluate((top) => window.scrollTo(0, top), top);
const frameOf = async (page) => (await page.waitForSelector(".is-live iframe")).contentFrame();

test("a step plays to its end at one size, offers Replay, and leaves the wheel and Tab to the page", async (t) => {
  const html = `<kafka-lab figure scene="04" beat="pull" label="Fetching">${STILL}</kafka-lab><a href="#">On</a>${GAP}`;
  const page = await openArticle(t, html);
  await button(page, "Replay").waitFor();
  assert.deepEqual(await page.locator("kafka-lab").evaluate((it) => [it.offsetWidth, it.offsetHeight]), [680, 400]);
  const shifts = await layoutShift(page);
  assert.ok(shifts < 0.005, `the layout shifted by ${shifts}`);
  assert.deepEqual(new Set((await messages(page, "state")).map(({ beat }) => beat)), new Set(["pull"]));
  assert.ok(await page.getByRole("figure", { name: "Fetching" }).isVisible());
  assert.equal(await page.locator("[role=figure] > #description").textContent(), "Three logs.");
  const link = page.getByRole("link", { name: "Open in the lab" });
  assert.equal(await link.getAttribute("href"), `${lab.address}#/04/pull`);
  await axeFindsNothing(page, "a figure");

  for (const next of [button(page, "Replay"), page.getByRole("slider")]) {
    await page.keyboard.press("Tab");
    assert.ok(await next.evaluate((element) => element.matches(":focus")));
  }
  await page.keyboard.press("Home");
  await stateIs(page, { fraction: 0, playing: false });
  const line = await page.getByRole("slider").boundingBox();
  await page.mouse.click(line.x + line.width / 2, line.y + line.height / 2);
  await page.waitForFunction(() => Math.abs(window.heard.at(-1).fraction - 0.5) < 0.3);

  await page.mouse.move(line.x + 300, line.y - 150);
  await page.mouse.wheel(0, 100);
  await page.waitForFunction(() => scrollY === 100);

  assert.ok(await page.locator("img").isHidden());
  await page.emulateMedia({ media: "print" });
  assert.deepEqual([await page.locator("img").isVisible(), await page.locator("iframe").isVisible()], [true, false]);
  await closeClean(page);
});

test("links and buttons in the prose drive a figure, whose names and captions stay text", async (t) => {
  const html = `<p><a href="#ride" data-kafka-play="second">Send</a>
    <button aria-controls="ride" data-kafka-from="second" data-kafka-do="cut 1-Paris both=true; wait 100">Cut</button>
    <button data-kafka-do="crash 7">Break</button></p>${GAP}
    <kafka-lab figure id="ride" autoplay="0" names="broker 1=<b>L</b>, broker 3=Paris" caption="<i>Rides</i>"
      caption-second="<img src=x> is sent">${CHILD}</kafka-lab>`;
  const page = await openArticle(t, html, { reducedMotion: true });
  const isLeftAlone = await page.getByText("Send", { exact: true }).evaluate((link) => new Promise((resolve) => {
    addEventListener("click", (event) => resolve(!event.defaultPrevented, event.preventDefault()), { once: true });
    link.dispatchEvent(new MouseEvent("click", { ctrlKey: true, bubbles: true, cancelable: true }));
  }));
  assert.ok(isLeftAlone);
  await captionIs(page, "<i>Rides</i>");

  await page.getByText("Send", { exact: true }).click();
  await stateIs(page, { mark: "second", playing: false });
  await captionIs(page, "<img src=x> is sent");
  const { y, height } = await page.locator("#ride").boundingBox();
  assert.ok(y >= 0 && y + height <= 900 && !page.url().includes("#"), `${y} in ${page.url()}`);
  const frame = await frameOf(page);
  await frame.locator(".stage-svg text", { hasText: "<b>L</b>" }).first().waitFor();

  await button(page, "Break").click();
  await captionIs(page, /no broker 7/);
  await button(page, "Cut").click();
  await stateIs(page, { forked: true, ended: true });
  await captionIs(page, "<i>Rides</i>");
  await button(page, "Replay").click();
  await stateIs(page, { forked: false, ended: true, mark: "last" });
  await captionIs(page, "<img src=x> is sent");
  await call(page, "seek", { beat: "first" });
  await stateIs(page, { fraction: 0 });
  await scrollTo(page, 0);
  await page.locator("iframe").waitFor({ state: "detached" });
  await closeClean(page);
});

test("on a phone, figures fit a grid, and show an author's records and a long caption whole", async (t) => {
  const caption = "The leader has the order, and both of its followers have fetched it. ".repeat(3).trim();
  const script = CHILD.replace("key=zoë value=+50", "key=customer-1042 value=order_cancelled");
  const html = `<kafka-lab figure caption="${caption}">${script}</kafka-lab>${GAP}
    <section><kafka-lab figure></kafka-lab><kafka-lab figure height="300"></kafka-lab></section>`;
  const style = "body, main { display: grid } section { display: grid; grid-template-columns: 1fr 1fr }";
  const page = await openArticle(t, html, { style, width: 390, reducedMotion: true });
  const frame = await frameOf(page);
  const sizes = (all) => all.map((it) => [it.offsetWidth, it.offsetHeight]);
  assert.deepEqual(await page.locator("kafka-lab").evaluateAll(sizes), [[374, 380], [187, 380], [187, 300]]);
  for (const text of ["customer-1042", "order_cancelled"]) {
    await frame.locator(".stage-svg text", { hasText: text }).first().waitFor();
  }
  const isWhole = (it) => it.scrollHeight === it.clientHeight
    && it.getBoundingClientRect().bottom <= it.getRootNode().host.getBoundingClientRect().bottom;
  assert.ok(await page.locator(".caption", { hasText: caption }).evaluate(isWhole));
  await closeClean(page);
});

// Figures in somebody else's page: their size, when they load and play, their look, and the prose that drives them.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, useLab } from "../harness.mjs";
import { labFrame, lastMessage, messages, openHost } from "../support/embed.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { animationFrames } from "../support/waiting.mjs";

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
const scrollTo = (page, top) => page.evaluate((top) => window.scrollTo(0, top), top);
const frameOf = async (page) => (await page.waitForSelector(".is-live iframe")).contentFrame();
const forget = (page) => page.evaluate(() => { window.heard = []; });

test("a figure holds a frame only near the viewport, pauses out of view, and returns to its place", async (t) => {
  const hidden = '<details><kafka-lab figure></kafka-lab></details><div hidden><kafka-lab figure></kafka-lab></div>';
  const html = `${hidden}${GAP}<kafka-lab figure id="far" scene="04" beat="slow">${STILL}</kafka-lab>${GAP}`;
  const page = await openArticle(t, html);
  const [figure, iframe] = [page.locator("#far"), page.locator("iframe")];
  await figure.evaluate((element) => element.pause());
  await animationFrames(page, 20);
  assert.deepEqual([await iframe.count(), page.diary.requests.filter((url) => url.endsWith(".wasm"))], [0, []]);
  const { y: top, height } = await figure.boundingBox();
  assert.deepEqual(await page.locator("img").boundingBox(), { x: 380, y: top, width: 680, height: height - 60 });

  // A call loads it where it is, but it only plays where it can be seen.
  await figure.evaluate((element) => element.play());
  await page.waitForFunction(() => window.heard.some(({ playing }) => playing));
  await scrollTo(page, top + height + 50);
  await stateIs(page, { playing: false, ended: false });
  // The page does the scrolling, so that the step can't be over by then.
  await page.evaluate((top) => new Promise((resolve) => {
    document.addEventListener("kafka-lab-state", ({ detail }) => {
      if (detail.playing && !window.hasLeft) resolve(window.scrollTo(0, top + 450), window.hasLeft = true);
    });
    window.scrollTo(0, top);
  }), top);
  const { moment } = await stateIs(page, { playing: false, ended: false });

  await scrollTo(page, 0);
  await iframe.waitFor({ state: "detached" });
  assert.ok(await page.locator("img").isVisible());
  await forget(page);
  await scrollTo(page, top + height + 50);
  await stateIs(page, { moment, playing: false, drawn: true });
  assert.ok(await page.locator("img").isVisible(), "the still stays until the frame has been on screen");
  await page.evaluate((top) => {
    const press = ({ target, detail }) => detail.playing && target.shadowRoot.querySelector("[title=Pause]").click();
    document.addEventListener("kafka-lab-state", press);
    window.scrollTo(0, top);
  }, top);
  await page.waitForFunction(() => window.heard.some(({ playing }) => playing));
  await stateIs(page, { playing: false, ended: false });

  // This time the reader has paused it.
  await forget(page);
  for (const place of [top + height + 50, top]) {
    await scrollTo(page, place);
    await animationFrames(page, 10);
  }
  assert.deepEqual(await messages(page, "state"), []);
  await closeClean(page);
});

test("a loop starts again by itself, but under reduced motion a figure waits on its last picture", async (t) => {
  const html = `<kafka-lab figure loop from="second">${CHILD}</kafka-lab>`;
  const page = await openArticle(t, html, { reducedMotion: true, width: 390 });
  await frameOf(page);
  await stateIs(page, { ended: true, mark: "last" });
  assert.deepEqual((await messages(page, "state")).filter(({ playing }) => playing), []);
  await button(page, "Play").click();
  await button(page, "Replay").waitFor();

  await page.emulateMedia({ reducedMotion: "no-preference" });
  await forget(page);
  await button(page, "Replay").click();
  await page.waitForFunction(() => {
    const ended = window.heard.findIndex((state) => state.ended);
    return ended >= 0 && window.heard.slice(ended).some(({ playing }) => playing);
  });
  await closeClean(page);
});

test("a figure follows the page's real background and the author's colours, however they change", async (t) => {
  const style = `:root { color-scheme: light; --brand: rebeccapurple; --kafka-lab-leader: var(--brand); }
    .night { background: oklch(0 0 0); --kafka-lab-leader: light-dark(red, lime); }
    :checked ~ section { background: rgb(0 0 0 / 80%); transition: background 50ms; }
    .photo section { background: linear-gradient(navy, black); color: white; }`;
  const html = '<input type="checkbox"><section><kafka-lab figure autoplay="0" scene="04"></kafka-lab></section>';
  const files = { "other.css": "body { background: navy }" };
  const page = await openArticle(t, html, { style, files, theme: "dark" });
  const frame = await frameOf(page);
  const looks = (...expected) => frame.waitForFunction((expected) => {
    const { dataset, style } = document.documentElement;
    const found = [dataset.theme, style.getPropertyValue("--stage"), style.getPropertyValue("--band-leader")];
    return expected.every((value, index) => value === found[index]);
  }, expected);
  const setClass = (name) => page.evaluate((name) => { document.body.className = name; }, name);
  await looks("light", "#ffffff", "#663399");
  await setClass("night");
  await looks("dark", "#000000", "#00ff00");
  assert.equal(await page.locator("iframe").evaluate((iframe) => getComputedStyle(iframe).colorScheme), "dark");
  await setClass("");
  await page.getByRole("checkbox").check();
  await looks("dark", "#333333");
  await page.getByRole("checkbox").uncheck();
  await looks("light", "#ffffff");
  await setClass("photo");
  await looks("dark");
  await page.locator("link[rel=stylesheet]").evaluate((link) => { link.href = "other.css"; });
  await looks("dark", "#000080", "");
  assert.equal((await stateIs(page, { playing: false })).fraction, 0);
  await closeClean(page);
});

test("a script can be a file in any usual encoding, and what is wrong with one is said in the figure", async (t) => {
  const windows = `\ufeff${SCRIPT.replaceAll("\n", "\r\n")}`;
  const files = {
    "utf-8.lab": windows,
    "utf-16be.lab": Buffer.from(windows, "utf16le").swap16(),
    "utf-16le.lab": Buffer.from(windows, "utf16le"),
    "unmarked.lab": Buffer.from(SCRIPT, "utf16le"),
    "windows-1252.lab": Buffer.from("version 4\r\n# für Ada\r\n", "latin1"),
    "large.lab": "# A comment.\n".repeat(50_000),
  };
  const child = '<script type="text/plain">\nversion 4\nclustre brokers=3\n</script>';
  const page = await openArticle(t, `<kafka-lab figure script="large.lab">${child}</kafka-lab>`, { files });
  const figure = page.locator("kafka-lab");
  const use = (file) => figure.evaluate((element, file) => element.setAttribute("script", file), file);
  await page.getByRole("alert").filter({ hasText: /large\.lab.*64 KiB\. Shorten it/ }).waitFor();
  await use("missing.lab");
  await page.getByRole("alert").filter({ hasText: /missing\.lab.*404\. Check the name/ }).waitFor();
  assert.match(page.diary.errors.pop(), /404/);
  await use("unmarked.lab");
  await page.getByRole("alert").filter({ hasText: /unmarked\.lab.*line 1.*Save the file as UTF-8/ }).waitFor();
  await use("windows-1252.lab");
  await page.getByRole("alert").filter({ hasText: /windows-1252\.lab.*line 2.*Save the file as UTF-8/ }).waitFor();

  for (const file of ["utf-8.lab", "utf-16be.lab", "utf-16le.lab"]) {
    await use(file);
    const address = await page.locator("iframe").getAttribute("src");
    assert.equal(new URLSearchParams(address.split("?")[1]).get("script"), SCRIPT, file);
  }
  assert.deepEqual((await lastMessage(page, "ready")).marks, ["first", "second", "last"]);

  await figure.evaluate((element) => element.removeAttribute("script"));
  await lastMessage(page, "error", { fatal: true, line: 2 });
  assert.match(await (await frameOf(page)).getByRole("alert").textContent(), /line 2.*clustre brokers=3/is);
  assert.ok(await page.locator("kafka-lab button").isDisabled());
  assert.equal((await figure.boundingBox()).height, 400);
  await closeClean(page);
});

test("a toy is a figure with its dials, which pauses off screen", async (t) => {
  const page = await openArticle(t, `<kafka-lab figure scene="04" beat="opener"></kafka-lab>${GAP}`);
  await stateIs(page, { beat: "opener", playing: true });
  const frame = await labFrame(page);
  await frame.getByRole("slider", { name: "broker 3's delay" }).press("End");
  await page.locator("kafka-lab .caption", { hasText: "Broker 3 is slow but in sync" }).waitFor();
  await frame.getByRole("button", { name: "Crash broker 3" }).click();
  await frame.getByRole("button", { name: "Start broker 3" }).waitFor();
  assert.equal(await page.getByRole("slider").count(), 0, "it has no timeline");
  await page.evaluate(() => scrollTo(0, 700));
  await stateIs(page, { playing: false });
  assert.deepEqual(await messages(page, "error"), []);
  await closeClean(page);
});

/** Only the hosted site's pages report a failed download, so this gives the development build their script. */
async function addRecovery(page) {
  const body = readFileSync(join(ROOT, "web/site/recovery.js"));
  await page.route(`${lab.address}recovery.js`, (route) => route.fulfill({ contentType: "text/javascript", body }));
  await page.route(lab.address, async (route) => {
    const response = await route.fetch();
    const html = (await response.text()).replace('src="./early.js"', '$& data-recovery="recovery.js"');
    await route.fulfill({ response, body: html });
  });
}

test("after a failed download, a link in the text, Play or the network's return loads a figure again", async (t) => {
  const page = await openArticle(t, '<a href="#" data-kafka-play="second">Send</a>', { files: { "own.lab": SCRIPT } });
  await addRecovery(page);
  for (const [blocked, tryAgain] of [
    ["**/*.wasm", () => page.getByText("Send", { exact: true }).click()],
    ["**/own.lab", () => button(page, "Play").click()],
    ["**/*.wasm", () => page.evaluate(() => dispatchEvent(new Event("online")))],
  ]) {
    await page.route(blocked, (route) => route.abort());
    await page.evaluate(() => {
      document.querySelector("kafka-lab")?.remove();
      document.querySelector("main").insertAdjacentHTML("beforeend", '<kafka-lab figure script="own.lab"></kafka-lab>');
      window.heard = [];
    });
    const notice = page.locator(".caption", { hasText: "Press Play to try again" });
    await notice.waitFor();
    await page.unroute(blocked);
    await tryAgain();
    await frameOf(page);
    await page.waitForFunction(() => window.heard.some(({ mark }) => mark === "second"));
    assert.equal(await notice.count(), 0);
  }
});

test("a renamed topic has its new name in each view, and a script's last caption is about its logs", async (t) => {
  const page = await openArticle(t, "", { reducedMotion: true });
  const show = async (html) => {
    await page.locator("main").evaluate((main, html) => { main.innerHTML = html; }, html);
    return frameOf(page);
  };
  for (const [scene, beat, topic] of [
    ["01", "cluster", "orders"], ["04a", "silent", "orders"], ["08", "transaction", "receipts"],
    ["streams-and-tables", "table", "views"],
  ]) {
    const frame = await show(`<kafka-lab figure scene="${scene}" beat="${beat}" names="${topic}=rides"></kafka-lab>`);
    await frame.locator("svg text", { hasText: "rides" }).first().waitFor();
    assert.deepEqual(await frame.locator("svg text", { hasText: topic }).allTextContents(), [], scene);
  }
  const sends = "send taxi partition=0 key=bob\nsend taxi partition=1 key=dave\nwait 5s";
  const keyed = CHILD.replace("partitions=1", "partitions=3").replace("mark second", sends);
  const frame = await show(`<kafka-lab figure>${keyed}</kafka-lab>`);
  await frame.locator("svg text", { hasText: "bob" }).first().waitFor();
  await page.locator(".caption", { hasText: "its own offsets" }).waitFor();
  await closeClean(page);
});

test("an unknown scene and a value without quotes get the usual box, with what to write", async (t) => {
  const page = await openArticle(t, '<kafka-lab figure scene="4"></kafka-lab>');
  await (await frameOf(page)).getByRole("alert").filter({ hasText: /no 4 here.*03, 04, 04a/ }).waitFor();
  const html = `<kafka-lab figure>${CHILD.replace("+50", "two words")}</kafka-lab>`;
  await page.locator("main").evaluate((main, html) => { main.innerHTML = html; }, html);
  await (await frameOf(page)).getByRole("alert").filter({ hasText: 'Write value="two words"' }).waitFor();
  await closeClean(page);
});

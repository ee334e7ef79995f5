// A third engine: WebKit as GTK has it, driven over W3C WebDriver. It has no mode without a screen, so it gets one that
// nobody sees. Where driver or screen is missing these tests are skipped: not every system has them to install.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer as createHttpServer, get } from "node:http";
import { createServer } from "node:net";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import { findProgram } from "../../../tools/browsers.mjs";
import { ROOT, TIMEOUT_MS, everyNth, startSite } from "../harness.mjs";
import { figureFollowsPage, serveManualPage } from "../support/figure_hosts.mjs";
import { figuresKeepTheirBoxes } from "../support/figure_layouts.mjs";
import { pagesOfEachKind } from "../support/hosted.mjs";
import { recordsCanBePressed } from "../support/picture.mjs";
import { continueToQuestion } from "../support/steps.mjs";
import { until } from "../support/waiting.mjs";

// What WebDriver calls an element in its answers.
const ELEMENT = "element-6066-11e4-a52e-4f735466cecf";

const driverProgram = findProgram("WebKitWebDriver");
const screenProgram = findProgram("Xvfb");
const missing = [["WebKitWebDriver", driverProgram], ["Xvfb", screenProgram]].filter(([, place]) => !place);
const skip = missing.length > 0 && `not installed: ${missing.map(([name]) => name).join(", ")}`;

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await new Promise((done) => { server.close(done); });
  return port;
}

// Each test is skipped individually, because the runner doesn't count the tests of a skipped suite.
describe("in WebKit", () => {
  let site, screen, driver, address, session;

  /** One command of WebDriver. */
  async function ask(method, path, body) {
    const answer = await fetch(`${address}${path}`, {
      method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${method} ${path}: ${value.error}: ${value.message}`);
    return value;
  }
  /** Runs a function in the page; it must stand by itself. */
  const run = (code, ...args) =>
    ask("POST", `${session}/execute/sync`, { script: `return (${code}).apply(null, arguments)`, args });
  /** Opens a page and waits until the app has taken it over. */
  const go = async (path) => {
    await ask("POST", `${session}/url`, { url: new URL(path, site.address).href });
    const state = await until(() => run(() => document.documentElement.dataset.app), "the app says how it is");
    assert.equal(state, "running");
  };
  const find = async (selector) =>
    (await ask("POST", `${session}/element`, { using: "css selector", value: selector }))[ELEMENT];
  const click = async (selector) => ask("POST", `${session}/element/${await find(selector)}/click`, {});
  const there = (selector) =>
    until(() => run((wanted) => document.querySelector(wanted) !== null, selector), `${selector} is there`);
  const says = (text) =>
    until(() => run((wanted) => document.querySelector("main").innerText.includes(wanted), text), `it says ${text}`);

  before(async () => {
    if (skip) return;
    site = await startSite({ base: "/in/webkit/" });
    screen = spawn(screenProgram, ["-displayfd", "3", "-screen", "0", "1600x1000x24", "-nolisten", "tcp"],
      { stdio: ["ignore", "ignore", "ignore", "pipe"] });
    const [display] = await once(screen.stdio[3], "data", { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const port = await freePort();
    address = `http://127.0.0.1:${port}`;
    driver = spawn(driverProgram, [`--port=${port}`], {
      env: { ...process.env, DISPLAY: `:${String(display).trim()}`, GDK_BACKEND: "x11" }, stdio: "ignore",
    });
    await until(() => ask("GET", "/status").then(({ ready }) => ready, () => false), "the driver is ready");
    const { sessionId } = await ask("POST", "/session", { capabilities: {} });
    session = `/session/${sessionId}`;
  });
  after(async () => {
    if (session) await ask("DELETE", session);
    driver?.kill();
    screen?.kill();
    await site?.close();
  });

  for (const folder of everyNth(3, pagesOfEachKind())) {
    test(`/${folder} starts`, { skip }, async () => {
      await go(folder && `${folder}/`);
      assert.ok((await run(() => document.querySelector("h1").textContent)).length > 3);
    });
  }

  test("a scene downloads each of its preloaded files once", { skip }, async (t) => {
    const requested = [];
    const proxy = createHttpServer((request, response) => {
      requested.push(request.url);
      // Without a cache, only the preload itself can save a second download.
      get(new URL(request.url, site.address), (file) =>
        file.pipe(response.writeHead(file.statusCode, { ...file.headers, "cache-control": "no-cache" })));
    }).listen(0, "127.0.0.1");
    t.after(() => proxy.close().closeAllConnections());
    await once(proxy, "listening");
    await go(`http://127.0.0.1:${proxy.address().port}${new URL(site.address).pathname}04/`);
    const files = requested.filter((path) => /\.(wasm|bin)$/.test(path));
    assert.ok(files.length >= 3, files.join("\n"));
    assert.deepEqual(files, [...new Set(files)]);
  });

  test("scene 02 plays from its toy into its first step, and judges an answer", { skip }, async () => {
    // Only what is in view runs: both worlds are.
    await ask("POST", `${session}/window/rect`, { x: 0, y: 0, width: 1500, height: 1000 });
    await go("02/");
    await there(".toy-slot:not([hidden])");
    await click(".toy-demo");
    await there(".toy-goal.is-won");
    // Into the first step, and on through its sentences to its question.
    await there(".beat-controls a");
    await click(".beat-controls a");
    await there(".beat.open");
    await until(() => run(continueToQuestion), "the question is asked");
    await there(".ask-controls");
    await click(".ask-number .button:last-child");
    await there(".ask-controls .button.primary:enabled");
    await click(".ask-controls .button.primary");
    await there(".verdict");
    // The queue is empty by now, but the next step has a log.
    await run(() => { location.hash = "#/02/keep"; });
    await until(() => run(recordsCanBePressed), "the records can be pressed");
  });

  test("a scene is drawn, plays, and has its panels", { skip }, async () => {
    await go("tracer/");
    await there(".stage-late .acting");
    await click(".transport-inside");
    await there(".stage-late .drawer");
    // WebDriver has no diary of the console. What goes wrong from here on is noted by the page itself.
    await run(() => {
      window.noted = [];
      for (const kind of ["error", "unhandledrejection", "securitypolicyviolation"]) {
        addEventListener(kind, (event) => {
          window.noted.push(`${kind}: ${event.message ?? event.reason ?? event.blockedURI}`);
        });
      }
    });
    assert.ok(await run(() => document.querySelectorAll(".stage svg *").length) >= 10);
    const place = () => run(() => document.querySelector(".transport-place").textContent);
    const first = await place();
    await click(".transport-play");
    await until(async () => (await place()) !== first, "the scene plays");
    assert.deepEqual(await run(() => window.noted), []);
  });

  test("the page about segments reads a file, and goes to a place of it", { skip }, async () => {
    await go("segments/");
    await there(".segments-tape svg .cell-gap");
    const broken = join(ROOT, "tests/fixtures/kafka-4.3.1/09-corrupted/crc-bit-flipped/00000000000000000000.log");
    const field = await find("input[type=file]:not([webkitdirectory])");
    await ask("POST", `${session}/element/${field}/value`, { text: broken });
    await says("stored CRC is 245a4dcf");
    await click(".segments-findings button");
    await says("At byte 366");
  });

  test("the manual's figure plays, and is transparent on a light page and a dark one", { skip }, async (t) => {
    await ask("POST", `${session}/url`, { url: await serveManualPage(t, site.address) });
    const screenshot = async () => Buffer.from(await ask("GET", `${session}/screenshot`), "base64");
    const toggle = () => click("#switch");
    await figureFollowsPage({ evaluate: run, click, screenshot }, { toDark: toggle, toLight: toggle });
  });

  test("a copied figure has the same box before and after it loads", { skip }, async (t) => {
    await figuresKeepTheirBoxes(t, {
      goto: (url) => ask("POST", `${session}/url`, { url }),
      evaluate: run,
      resize: (width) => ask("POST", `${session}/window/rect`, { x: 0, y: 0, width, height: 1000 }),
    }, site.address);
  });
});

// The lab in a plain iframe: its messages and its address options.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { move } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { ours, useCourse } from "../support/course.mjs";
import { moment } from "../support/stage.mjs";
import { readOn } from "../support/steps.mjs";
import { layoutSettled, pauseClock } from "../support/waiting.mjs";

const lab = await useLab();

const course = await useCourse(lab);

/** A page of the course's origin that holds nothing but one bare frame; its messages are kept in `window.heard`. */
async function bareHost(query, options = {}) {
  const page = await lab.open(`${course.address}other/`, { ...options, waitForApp: false });
  await page.evaluate((address) => {
    window.heard = [];
    addEventListener("message", (event) => window.heard.push(event.data));
    const frame = document.createElement("iframe");
    frame.id = "frame";
    frame.src = address;
    frame.width = 360;
    frame.height = 420;
    document.body.append(frame);
  }, `${lab.address}#/embed/v1/${query}`);
  const frame = await (await page.waitForSelector("#frame")).contentFrame();
  await frame.waitForSelector(".embed-page > *", { state: "attached" });
  return { page, frame };
}
const say = (page, message) => page.evaluate((said) => {
  document.getElementById("frame").contentWindow.postMessage(said, "*");
}, message);
const bareHeard = (page, type) => page.evaluate((type) => window.heard.filter((said) => said.type === type), type);
const bareUntil = (page, test, words) => page.waitForFunction(
  ([test, words]) => window.heard.some((said) => Object.entries({ ...test, ...words }).every(([k, v]) =>
    said[k] === v)),
  [test, words]);

describe("messages", () => {
  test("of another frame on the host's page change nothing, though it has the host's origin", async () => {
    const { page, frame } = await bareHost("tracer");
    await bareUntil(page, { type: "ready" });
    await say(page, ours("seek", { moment: 12 }));
    await frame.waitForFunction(() => document.querySelector(".track").getAttribute("aria-valuenow") === "12");
    await page.evaluate(async (address) => {
      const sibling = document.createElement("iframe");
      sibling.src = address;
      document.body.append(sibling);
      await new Promise((done) => { sibling.onload = done; });
    }, `${course.address}other/`);
    const sibling = page.frames().find((other) => other !== page.mainFrame() && other.url().endsWith("/other/"));
    await frame.evaluate(() => addEventListener("message", ({ data }) => { window.lastMessage = data; }));
    const reached = await sibling.evaluate((order) => {
      parent.frames[0].postMessage(order, "*");
      return parent.frames.length;
    }, ours("seek", { moment: 1 }));
    assert.equal(reached, 2, "the lab's frame is one that the sibling can list");
    await frame.waitForFunction(() => window.lastMessage?.moment === 1);
    assert.equal(await moment(frame), 12);
    // The host itself is still heard.
    await say(page, ours("seek", { moment: 14 }));
    await frame.waitForFunction(() => document.querySelector(".track").getAttribute("aria-valuenow") === "14");
    await closeClean(page);
  });

  test("can bring a script with a share group", async () => {
    const { page, frame } = await bareHost("tracer");
    await bareUntil(page, { type: "ready" });
    await say(page, ours("load", { script: "version 3\ncluster brokers=1\nshare-consumer c7 group=g1\nwait 1s" }));
    await bareUntil(page, { type: "state", forked: true });
    await say(page, ours("play"));
    await frame.locator(".stage-words", { hasText: "c7" }).waitFor({ state: "attached" });
    assert.deepEqual(await bareHeard(page, "error"), []);
    await closeClean(page);
  });

  test("to pause stop two runs that are compared", async () => {
    const { page, frame } = await bareHost("tracer?panels=drawer", { clock: "manual" });
    await move(frame, "Producer", /^Send /);
    await frame.getByRole("button", { name: "Compare the two runs" }).click();
    await frame.waitForFunction(() => document.querySelectorAll(".compare-side").length === 2);
    // With the clock paused, the run can't stop by reaching its end.
    await pauseClock(page);
    await say(page, ours("pause"));
    await say(page, ours("seek", { moment: 0 }));
    await say(page, ours("play"));
    const says = (word) => frame.waitForFunction((word) =>
      document.querySelector(".transport-play").textContent.trim() === word, word);
    await says("Pause");
    await say(page, ours("pause"));
    await says("Play");
    await closeClean(page);
  });

  test("of an H5P resizer and of Canvas are spoken too", async () => {
    const { page, frame } = await bareHost("tracer");
    await bareUntil(page, { type: "ready" });
    await layoutSettled(frame);
    await bareUntil(page, { context: "h5p", action: "hello" });
    await page.waitForFunction(() => window.heard.some(({ subject, height }) => subject === "lti.frameResize" &&
      height > 300));
    await say(page, { context: "h5p", action: "hello" });
    await bareUntil(page, { context: "h5p", action: "prepareResize" });
    await say(page, { context: "h5p", action: "resizePrepared" });
    await bareUntil(page, { context: "h5p", action: "resize" });
    // The height may have changed while the page was loading, so compare the latest message of each kind.
    const heights = await page.evaluate(() => Object.values(Object.fromEntries(window.heard
      .map((message) => [message.type ?? message.subject ?? `h5p.${message.action}`, message])))
      .flatMap(({ height, scrollHeight }) => height ?? scrollHeight ?? []));
    assert.equal(new Set(heights).size, 1, `one height, whoever asks: ${heights}`);
    assert.deepEqual(await bareHeard(page, "error"), []);
    await closeClean(page);
  });
});

describe("an address", () => {
  test("of an unknown version or scene shows what was expected", async () => {
    for (const [route, found] of [["#/embed/v2/02", "/v2/02"], ["#/embed/v1/99", "99"], ["#/embed", "#/embed"]]) {
      const page = await lab.open(route);
      await page.getByRole("heading", { level: 1 }).waitFor();
      const text = await page.locator("main").innerText();
      assert.ok(text.includes(`${found} here`) && text.includes("02, 02a"), text);
      assert.equal(await page.locator(".header").count(), 0);
      await closeClean(page);
    }
  });

  test("says what is shown", async () => {
    const page = await lab.open("#/embed/v1/02?panels=prose&controls=0&text=1.5&lang=fr&theme=dark");
    await page.locator(".beats").first().waitFor();
    assert.equal(await page.locator(".transport").count(), 0);
    assert.equal(await page.locator(".drawer").count(), 0);
    assert.match(await page.locator(".embed-note").innerText(), /fr/);
    const [theme, size] = await page.evaluate(() =>
      [document.documentElement.dataset.theme, getComputedStyle(document.documentElement).fontSize]);
    assert.deepEqual([theme, size], ["dark", "24px"]);
    const next = await page.locator(".beat-controls a").first().getAttribute("href");
    assert.match(next, /^#\/embed\/v1\/02\?.*beat=/);
    await readOn(page);
    await page.locator(".beat-controls a").first().click();
    await page.waitForFunction(() => document.querySelectorAll(".beat")[1].classList.contains("open"));
    await closeClean(page);
  });

  test("fits the smallest frame without a sideways scroll", async () => {
    for (const query of ["tracer", "02?panels=prose,drawer"]) {
      const { page, frame } = await bareHost(query);
      await frame.waitForSelector(".stage svg", { state: "attached" });
      const [scroll, inner] = await frame.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
      assert.ok(scroll <= inner, `${query}: ${scroll} in ${inner}`);
      const play = await frame.locator(".transport-play").boundingBox();
      const at = await page.locator("#frame").boundingBox();
      if (query === "tracer") assert.ok(play.y + play.height <= at.y + at.height, "the transport is in sight");
      await closeClean(page);
    }
  });

  for (const [query, theme] of [["tracer", "light"], ["02?panels=prose,drawer", "dark"], ["99", "light"]]) {
    test(`${query} passes axe, ${theme}`, async () => {
      const page = await lab.open(`${lab.address}#/embed/v1/${query}`, { width: 390, theme,
        reducedMotion: true });
      await page.locator(".embed-page > *").first().waitFor();
      if (query.includes("drawer")) await page.locator(".drawer").waitFor({ state: "attached" });
      await axeFindsNothing(page, query);
      await page.context().close();
    });
  }
});

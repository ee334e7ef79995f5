// The <kafka-lab> element on a course's page: its methods, its events and its theme.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { closeClean, partsLoaded, useLab } from "../harness.mjs";
import { frameOf, ours, useCourse } from "../support/course.mjs";
import { moment } from "../support/stage.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();

const course = await useCourse(lab);

/** Opens the course page and records every message of every stage in `window.heard`, as [element id, message]. */
async function host(options = {}) {
  const page = await lab.open("about:blank", { ...options, waitForApp: false });
  await page.addInitScript(() => {
    window.heard = [];
    window.heights = new Set();
    const sizes = new ResizeObserver((entries) => entries.forEach((it) => window.heights.add(it.contentRect.height)));
    addEventListener("DOMContentLoaded", () => {
      for (const element of document.querySelectorAll("kafka-lab")) sizes.observe(element);
    });
    for (const type of ["ready", "resize", "state", "progress", "completed", "error"]) {
      document.addEventListener(`kafka-lab-${type}`, ({ target, detail }) => window.heard.push([target.id, detail]));
    }
  });
  await page.goto(course.address);
  return page;
}
const heard = (page, id, type) => page.evaluate(([id, type]) =>
  window.heard.filter(([of, message]) => of === id && message.type === type).map(([, message]) => message), [id, type]);
const until = (page, id, type, count = 1) => page.waitForFunction(([id, type, count]) =>
  window.heard.filter(([of, message]) => of === id && message.type === type).length >= count, [id, type, count]);
const call = (page, id, method, ...words) =>
  page.evaluate(([id, method, words]) => document.getElementById(id)[method](...words), [id, method, words]);
const lastState = async (page, id) => (await heard(page, id, "state")).at(-1);

describe("a course's page", () => {
  test("a stage plays, pauses, is sought, and reports; played through, it is completed", async () => {
    const page = await host({ reducedMotion: false });
    const frame = await frameOf(page, "first");
    await page.waitForFunction(() => document.querySelector("#reports").textContent.includes("first ready"));
    await call(page, "first", "seek", 20);
    await frame.waitForFunction(() => document.querySelector(".track").getAttribute("aria-valuenow") === "20");
    await page.locator("#play").click();
    await frame.waitForFunction(() => Number(document.querySelector(".track").getAttribute("aria-valuenow")) > 24);
    await page.locator("#pause").click();
    await page.waitForFunction(() => window.heard.filter(([of, { type }]) => of === "first" &&
      type === "state").at(-1)[1]
      .playing === false);
    const state = await lastState(page, "first");
    assert.equal(state.moment, await moment(frame));
    assert.deepEqual([state.scene, state.forked, state.playing], ["tracer", false, false]);
    assert.equal((await heard(page, "first", "completed")).length, 0);

    await call(page, "first", "seek", 0);
    // As fast as it goes.
    await frame.locator(".transport-more").click();
    await frame.locator(".transport select").first().selectOption({ index: 4 });
    // Only what is in view runs.
    await page.evaluate(() => scrollTo(0, 0));
    await call(page, "first", "play");
    await page.waitForFunction(() => window.heard.some(([of, { type }]) => of === "first" &&
      type === "completed"));
    const [{ scene, statement }] = await heard(page, "first", "completed");
    assert.equal(scene, "tracer");
    assert.equal(statement.verb.id, "http://adlnet.gov/expapi/verbs/completed");
    assert.equal(statement.object.id, "urn:kafka-lab:tracer/");
    assert.equal(statement.result.completion, true);
    assert.match(statement.result.duration, /^PT[\d.]+S$/);
    assert.equal(statement.actor, undefined);
    const progress = (await heard(page, "first", "progress")).at(-1);
    assert.equal(progress.seen, progress.beats);
    // The last state is told when the stage has come to rest.
    await page.waitForFunction(() => {
      const states = window.heard.filter(([of, { type }]) => of === "first" && type === "state");
      const [, { moment, end, playing }] = states.at(-1);
      return moment === end && !playing;
    });
    assert.equal((await heard(page, "first", "error")).length, 0);
    await closeClean(page);
  });

  test("the theme follows the host, and what the host says", async () => {
    const page = await host({ theme: "dark" });
    const frame = await frameOf(page, "first");
    const theme = (frame) => frame.evaluate(() => document.documentElement.dataset.theme);
    assert.equal(await theme(frame), "dark");
    await page.emulateMedia({ colorScheme: "light" });
    await frame.waitForFunction(() => document.documentElement.dataset.theme === "light");
    // A host that states no scheme, but paints its background.
    await page.evaluate(() => { document.body.style.background = "navy"; });
    await frame.waitForFunction(() => document.documentElement.dataset.theme === "dark");
    await page.evaluate(() => { document.documentElement.style.colorScheme = "light"; });
    await frame.waitForFunction(() => document.documentElement.dataset.theme === "light");
    // A host with a switch of its own.
    await page.evaluate(() => { document.documentElement.style.colorScheme = "dark"; });
    await frame.waitForFunction(() => document.documentElement.dataset.theme === "dark");
    await page.evaluate(() => document.getElementById("first").setAttribute("theme", "light"));
    await frame.waitForFunction(() => document.documentElement.dataset.theme === "light");
    await closeClean(page);
  });
});

test("messages from a foreign window change nothing", async () => {
  const page = await host();
  const frame = await frameOf(page, "first");
  await until(page, "first", "ready");
  await call(page, "first", "seek", 30);
  await frame.waitForFunction(() => document.querySelector(".track").getAttribute("aria-valuenow") === "30");
  await partsLoaded(frame);
  await layoutSettled(page);
  await page.evaluate(() => {
    window.forged = 0;
    addEventListener("message", ({ data }) => { if (data.height === 5_000) window.forged += 1; });
  });
  const height = () => page.evaluate(() => document.getElementById("first").shadowRoot.querySelector(
    "iframe").style.height);
  const high = await height();
  const strangers = await page.evaluate(async (address) => {
    const sibling = document.createElement("iframe");
    sibling.src = address;
    document.body.append(sibling);
    await new Promise((done) => { sibling.onload = done; });
    return frames.length;
  }, `${course.address}other/`);
  assert.ok(strangers >= 1);
  const sibling = page.frames().find((other) => other.url().endsWith("/other/"));
  const attack = ([order, lie]) => {
    // Every window that can be reached: the host, and each frame of it.
    const above = window.opener ?? parent;
    for (let at = 0; at < above.frames.length; at += 1) above.frames[at].postMessage(order, "*");
    above.postMessage(lie, "*");
  };
  const order = ours("seek", { moment: 1 });
  const lie = ours("resize", { height: 5_000 });
  await sibling.evaluate(attack, [order, lie]);
  const [popup] = await Promise.all([
    page.context().waitForEvent("page"),
    page.evaluate((address) => { window.open(address); }, `${course.address}other/`),
  ]);
  await popup.waitForLoadState();
  await popup.evaluate(attack, [order, lie]);
  // A frame in a shadow root is not among window.frames: what a stranger would say to it is said to it directly.
  await frame.evaluate((order) => {
    window.dispatchEvent(new MessageEvent("message", { data: order, origin: "https://evil.example", source:
      parent }));
    window.dispatchEvent(new MessageEvent("message", { data: order, origin: location.origin, source: window }));
  }, order);
  await page.waitForFunction(() => window.forged === 2);
  assert.equal(await moment(frame), 30);
  assert.equal(await height(), high);
  const relayed = await page.evaluate(() => window.heard.map(([, message]) => message));
  assert.deepEqual(relayed.filter((message) => message.height === lie.height || message.type === "error"), []);
  await popup.close();
  await page.context().close();
});

// The <kafka-lab> element on a course's page.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { frameOf, useCourse } from "../support/course.mjs";
import { moment } from "../support/stage.mjs";
import { animationFrames } from "../support/waiting.mjs";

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
  test("two stages load from the other origin, each into the place that was kept for it", async () => {
    for (const width of [390, 1440]) {
      const page = await host({ width });
      for (const id of ["first", "second"]) {
        const frame = await frameOf(page, id);
        assert.ok(frame.url().startsWith(lab.address), frame.url());
        await until(page, id, "resize");
        await frame.waitForFunction(() => innerHeight === 700);
        const wide = await frame.evaluate(() => document.documentElement.scrollWidth > innerWidth);
        assert.ok(!wide, `${id} at ${width} scrolls sideways`);
      }
      assert.deepEqual(await page.evaluate(() => [...window.heights]), [700]);
      await closeClean(page);
    }
  });

  test("a stage out of view does not run, and goes on where it was", async () => {
    const page = await host();
    const frame = await frameOf(page, "first");
    await call(page, "first", "seek", 0);
    await call(page, "first", "play");
    await frame.waitForFunction(() => Number(document.querySelector(".track").getAttribute("aria-valuenow")) > 3);
    await page.locator("#reports").scrollIntoViewIfNeeded();
    await frame.locator(".stage").evaluate((stage) => new Promise((resolve) => {
      new IntersectionObserver((entries) => entries.at(-1).isIntersecting || resolve()).observe(stage);
    }));
    await animationFrames(page);
    const stood = await moment(frame);
    await animationFrames(page, 30);
    assert.equal(await moment(frame), stood);
    assert.equal((await lastState(page, "first")).playing, true);
    await page.evaluate(() => scrollTo(0, 0));
    await frame.waitForFunction((stood) => Number(document.querySelector(".track").getAttribute(
      "aria-valuenow")) > stood,
      stood);
    await closeClean(page);
  });

  test("a method call loads a stage that is far from the viewport", async () => {
    const page = await host();
    await page.evaluate(() => document.body.insertAdjacentHTML("beforeend",
      `${"<p>Further reading.</p>".repeat(100)}<kafka-lab id="far"></kafka-lab>`));
    await until(page, "first", "ready");
    assert.equal(await page.locator("#far iframe").count(), 0);
    await call(page, "far", "seek", 20);
    await page.waitForFunction(() => window.heard.some(([id, { moment }]) => id === "far" && moment === 20));
    await closeClean(page);
  });

  test("`only` stays within its step at one height, ends on Replay, and counts moments as the scene does", async () => {
    const page = await host();
    await page.evaluate(() => document.body.insertAdjacentHTML("afterbegin",
      '<kafka-lab id="step" scene="04" beat="majority" only></kafka-lab>'));
    const frame = await frameOf(page, "step");
    const stateIs = (fields) => page.waitForFunction((fields) => {
      const [, state] = window.heard.findLast(([id, { type }]) => id === "step" && type === "state") ?? [];
      return state && Object.entries(fields).every(([name, value]) => state[name] === value);
    }, fields);
    await stateIs({ playing: false });
    const { moment: start, end } = await lastState(page, "step");
    assert.ok(start > 0 && end > 1_000, `${start} of ${end}`);
    await call(page, "step", "seek", start + 1);
    await stateIs({ moment: start + 1 });
    await call(page, "step", "seek", 0);
    await stateIs({ moment: start });
    await call(page, "step", "seek", end);
    await frame.getByRole("button", { name: "Replay" }).waitFor();
    await page.waitForFunction((start) => window.heard.findLast(([id, { type }]) =>
      id === "step" && type === "state")[1].moment > start, start);
    const { moment: last } = await lastState(page, "step");
    assert.ok(last < end, `${last} of ${end}`);
    const earlier = (await heard(page, "step", "state")).length;
    await frame.getByRole("button", { name: "Replay" }).click();
    await until(page, "step", "state", earlier + 2);
    await stateIs({ moment: last, playing: false });
    const states = await heard(page, "step", "state");
    assert.deepEqual(states.filter((state) => state.beat !== "majority" || state.end !== end), []);
    assert.deepEqual((await heard(page, "step", "resize")).map(({ height }) => height), [700]);
    await closeClean(page);
  });

  test("without script the link stands in the stage's place", async () => {
    const page = await lab.open(course.address, { script: false });
    assert.ok(await page.locator("#first a").isVisible());
    await page.context().close();
  });
});

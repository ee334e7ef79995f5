// Everything that can be embedded, and how it fits its frame.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { button } from "../support/canvas.mjs";
import { headline, search } from "../support/checker.mjs";
import { assertInView, call, lastMessage, messages, openEmbed, validStatements } from "../support/embed.mjs";
import { until } from "../support/waiting.mjs";

const lab = await useLab();

test("the tools, an incident and an opener work in a frame", async (t) => {
  const html = '<kafka-lab scene="checker" params="acks=1" height="560"></kafka-lab>';
  const { page, frame } = await openEmbed(t, lab, html);
  await search(frame);
  assert.match(await headline(frame), /los/i);
  for (const [scene, beat, ...parts] of [
    ["sandbox", undefined, ".live-picture", ".live-controls"],
    ["incidents", "rebalance-loop", ".player-controls", ".player-picture"],
    ["segments", undefined, ".segments h1"],
    ["04", "opener", ".toy-goal", ".toy-area", ".toy-bar"],
  ]) {
    await call(page, "load", { scene, beat });
    await lastMessage(page, "ready", { scene });
    await frame.locator(parts[0]).waitFor();
    await assertInView(frame, ...parts);
    assert.deepEqual(await messages(page, "error"), []);
  }
  await frame.locator(".toy-demo").click();
  await frame.locator(".toy-goal.has-result").waitFor();
  await closeClean(page);
});

test("a stage fills the element's CSS height, and a visit to the sandbox stays embedded", async (t) => {
  const html = '<kafka-lab scene="04" panels="drawer" text="1.6" style="height: 520px"></kafka-lab>';
  const { page, frame } = await openEmbed(t, lab, html);
  await frame.locator("[data-fit]").waitFor();
  await assertInView(frame, ".stage", ".transport");
  const entries = await page.evaluate(() => history.length);
  for (const leave of [() => button(frame, "Leave the sandbox").click(), () => call(page, "load", { beat: "told" })]) {
    await button(frame, "Open in the sandbox").click();
    await frame.locator(".embed .sandbox").waitFor();
    await leave();
    await frame.locator(".embed-stage").waitFor();
  }
  await lastMessage(page, "state", { scene: "04", beat: "told" });
  assert.equal(await page.evaluate(() => history.length), entries);
  await closeClean(page);
});

test("in a plain iframe, a lesson keeps its height and its stage, and waits for a late H5P resizer", async (t) => {
  const html = `<iframe src="${lab.address}#/embed/v1/04?panels=prose&beat=shrink" width="900" height="700"></iframe>`;
  const { page, frame } = await openEmbed(t, lab, html);
  await frame.locator(".ask-controls").scrollIntoViewIfNeeded();
  await assertInView(frame, ".stage", ".transport", ".ask-controls");
  const forCanvas = await page.evaluate(() => window.heard.splice(0).filter(({ subject }) => subject));
  assert.deepEqual(forCanvas, [{ subject: "lti.frameResize", height: 700 }]);
  await page.waitForFunction(() => window.heard.some(({ action }) => action === "hello"));
  await closeClean(page);
});

test("“Continue” advances while the host has scrolled the stage out of view", async (t) => {
  const html = '<kafka-lab scene="04" panels="prose" style="width: 390px"></kafka-lab>';
  const { page, frame } = await openEmbed(t, lab, html);
  await page.locator("kafka-lab").evaluate((element) => { element.style.marginTop = "-420px"; });
  await until(async () => {
    await frame.locator(".continue").press("Enter");
    return frame.locator(".ask-controls").isVisible();
  }, "the first question is asked");
  await closeClean(page);
});

test("a teacher's run is shown alone, with its marks as steps", async (t) => {
  const teacher = await lab.open("#/sandbox?view=script");
  await teacher.getByRole("tab", { name: "Script" }).click();
  await button(teacher, "Edit the script").click();
  await teacher.locator(".script-text")
    .fill("cluster brokers=1\nproducer p1\nmark write\nsend p1 key=a value=1\nwait 50\nmark fail\ncrash 1\nwait 5");
  await button(teacher, "Play this script").click();
  await button(teacher, "Share this moment").click();
  const [, run] = (await teacher.locator(".share-address").inputValue()).split("run=");
  await closeClean(teacher);

  const { page, frame } = await openEmbed(t, lab, `<kafka-lab run="${run}"></kafka-lab>`);
  const { scene, beats } = await lastMessage(page, "ready");
  assert.deepEqual([beats, await frame.locator(".stage").count()], [["write", "fail"], 1]);
  await button(frame, "write").click();
  await lastMessage(page, "progress", { seen: 1 });
  await call(page, "seek", { beat: "fail" });
  await call(page, "play");
  await lastMessage(page, "completed", { scene });
  assert.match((await validStatements(page))[0], /^completed urn:kafka-lab:scenario-[\da-f]{8}\/$/);
  await closeClean(page);
});

test("src may name the lab's folder, with or without a slash, or its page", async (t) => {
  const { page } = await openEmbed(t, lab, `<kafka-lab src="${lab.address}index.html"></kafka-lab>`);
  const paths = await page.locator("kafka-lab").evaluate((element) => {
    const paths = ["/lab", "/lab/", "/lab/embed.js", "/lab/index.html"].map((src) => {
      element.setAttribute("src", src);
      return new URL(element.shadowRoot.firstChild.src).pathname;
    });
    element.remove();
    return paths;
  });
  assert.deepEqual(paths, ["/lab/", "/lab/", "/lab/", "/lab/index.html"]);
});

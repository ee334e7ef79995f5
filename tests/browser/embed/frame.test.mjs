// The lab in a plain iframe, and its messages.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { ours, useCourse } from "../support/course.mjs";
import { moment } from "../support/stage.mjs";
import { animationFrames } from "../support/waiting.mjs";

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
  test("from another origin than the first that spoke are not heard", async () => {
    const { page, frame } = await bareHost("tracer");
    await bareUntil(page, { type: "ready" });
    await say(page, ours("seek", { moment: 12 }));
    await frame.waitForFunction(() => document.querySelector(".track").getAttribute("aria-valuenow") === "12");
    await frame.evaluate((order) => {
      window.dispatchEvent(new MessageEvent("message", { data: order, origin: "https://evil.example", source:
        parent }));
    }, ours("seek", { moment: 1 }));
    await animationFrames(page);
    assert.equal(await moment(frame), 12);
    await closeClean(page);
  });

  test("that are not understood are ignored and reported once", async () => {
    const { page } = await bareHost("tracer?theme=neon&colour=red");
    await bareUntil(page, { type: "ready" });
    for (const round of [1, 2, 3]) {
      for (const said of [ours("jump"), ours("seek", { moment: "x" }), ours("seek", { beat: "nowhere" }), ours("theme"),
        { ...ours("play"), v: 2 }, { something: "else", round }, "text", null, 7, [1, 2], ours("load", { scene:
          "99" })]) {
        await say(page, said);
      }
    }
    await say(page, ours("load", { script: "nonsense\nsend p1\n" }));
    await bareUntil(page, { type: "error", place: "load.script" });
    const errors = await bareHeard(page, "error");
    const count = (place) => errors.filter((error) => error.place === place).length;
    for (const place of ["?theme", "?colour", "type", "seek.moment", "seek.beat", "theme.theme", "v", "ns",
      "load.scene"]) {
      assert.equal(count(place), 1, `${place}: ${JSON.stringify(errors)}`);
    }
    const line = errors.find((error) => error.place === "load.script");
    assert.deepEqual([line.line, line.column], [1, 1]);
    assert.match(line.message, /nonsense/);
    await closeClean(page);
  });

  test("bring a script, another scene, and the lesson back", async () => {
    const { page, frame } = await bareHost("tracer");
    await bareUntil(page, { type: "ready" });
    await say(page, ours("load", { script: "cluster brokers=1\nproducer p1\nsend p1 a 1\n" }));
    await bareUntil(page, { type: "state", forked: true });
    const beats = (await bareHeard(page, "ready"))[0].beats;
    await say(page, ours("load", { beat: beats[1] }));
    await bareUntil(page, { type: "state", forked: false, beat: beats[1] });
    await say(page, ours("load", { scene: "02" }));
    await bareUntil(page, { type: "ready", scene: "02" });
    assert.match(frame.url(), /#\/embed\/v1\/02/);
    await page.context().close();
  });
});

// Presenting: full screen, the size of labels, the clicker, and answers that wait.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, partsLoaded, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { layoutSettled, pauseClock } from "../support/waiting.mjs";

const lab = await useLab();
const open = (route) => lab.open(route, { reducedMotion: true });
const button = (page, name) => page.getByRole("button", { name, exact: true });

async function present(page) {
  await button(page, "Present").click();
  await page.locator(":root[data-presenting] .presenter:focus").waitFor();
  await partsLoaded(page);
}

async function exit(page) {
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => !document.fullscreenElement && !document.querySelector("[data-presenting]"));
}

/** Labels are at least 1/60 of the screen's height, and nothing has to be scrolled to. */
async function assertReadable(t, page, what) {
  await page.locator(".stage-svg text").first().waitFor();
  await layoutSettled(page);
  const { smallest, overflow } = await page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    const size = (label) => parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a;
    const hidden = (box) => box.scrollHeight - box.clientHeight;
    return {
      smallest: Math.min(...all(".stage-svg text").map(size)),
      overflow: Math.max(...all("html, .stage-canvas, .cluster-canvas").map(hidden)),
    };
  });
  const { height } = page.viewportSize();
  t.diagnostic(`${what}: ${smallest.toFixed(1)} px of ${height}`);
  assert.ok(smallest >= height / 60 - 0.1, `${what}: ${smallest} px`);
  assert.ok(overflow <= 2, `${what}: ${overflow} px are out of view`);
}

for (const [width, height] of everyNth(2, [[1920, 1080], [1024, 768]])) {
  test(`labels grow with a projector of ${width} by ${height}`, async (t) => {
    const page = await open("#/contents");
    await page.setViewportSize({ width, height });
    const pages = { "04": ".toy", "04/shrink": ".ask", sandbox: ".live", "incidents/lost-after-failover": ".player" };
    for (const [route, selector] of Object.entries(pages)) {
      await page.goto(`${lab.address}#/${route}`);
      await page.locator(selector).waitFor();
      await present(page);
      await assertReadable(t, page, route);
      await exit(page);
    }
    await closeClean(page);
  });
}

test("labels grow with a large embed", async (t) => {
  const page = await open("#/embed/v1/04?beat=shrink&fit=1");
  await page.setViewportSize({ width: 1920, height: 1080 });
  await assertReadable(t, page, "embed");
  await closeClean(page);
});

test("an answer waits until it is asked for, and the presenter's own answers are left alone", async () => {
  const page = await open("#/04/shrink");
  const stored = () => page.evaluate(() => ({ ...localStorage }));
  await page.locator(".ask-controls input").fill("0");
  await button(page, "Check answer").click();
  const [verdict, saved] = [await page.locator(".verdict-first").innerText(), await stored()];
  await present(page);
  await page.waitForFunction(() => document.fullscreenElement);
  await page.locator(".ask-controls").waitFor();
  await page.keyboard.press("PageDown");
  await page.getByText("Press Next again").waitFor();
  assert.equal(await page.locator(".ask .verdict").count(), 0);
  await axeFindsNothing(page, "presenting");

  await page.keyboard.press("b");
  await page.locator(".presenter-blank").waitFor();
  await page.keyboard.press("PageDown");
  await page.locator(".presenter-blank").waitFor({ state: "hidden" });
  assert.equal(await page.locator(".ask .verdict").count(), 0, "the key only brings the picture back");

  await page.keyboard.press("ArrowRight");
  await page.locator(".ask:has(.verdict.shown) + .being-read").waitFor();
  await page.keyboard.press("PageUp");
  await page.locator(".ask-controls").waitFor();
  await button(page, "Show me").click();
  await page.locator(".verdict.shown").waitFor();
  await exit(page);
  await page.getByText(verdict).waitFor();
  assert.deepEqual(await stored(), saved);
  await closeClean(page);
});

test("the clicker plays an incident sentence by sentence, and pauses the sandbox", async () => {
  const page = await lab.open("#/incidents/lost-after-failover");
  await present(page);
  const cue = () => page.locator(".player-cue").innerText();
  const first = await cue();
  await page.keyboard.press("PageDown");
  await button(page, "Play").waitFor();
  assert.notEqual(await page.locator(".player-controls .track").getAttribute("aria-valuenow"), "0");
  assert.equal(await cue(), first);
  await page.keyboard.press("PageDown");
  await page.locator(".player-cue", { hasNotText: first }).waitFor();
  await page.keyboard.press("PageUp");
  assert.equal(await cue(), first);

  await page.goto(`${lab.address}#/sandbox`);
  await page.locator(".transport-play", { hasText: "Pause" }).waitFor();
  await page.waitForFunction(() => !document.fullscreenElement);
  await present(page);
  await page.keyboard.press("PageDown");
  await button(page, "Play").waitFor();
  await closeClean(page);
});

test("the hint about the keys leaves a toy's goal in view", async () => {
  const page = await lab.open("#/04", { reducedMotion: true, clock: "manual" });
  await page.locator(".toy-goal").waitFor();
  await pauseClock(page);
  await button(page, "Present").click();
  const hint = await page.getByText("Use a clicker").boundingBox();
  const goal = await page.locator("[data-presenting] .toy-goal").boundingBox();
  assert.ok(hint.y >= goal.y + goal.height - 1, JSON.stringify({ hint, goal }));
  await closeClean(page);
});

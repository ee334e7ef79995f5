// What the one host promises for every picture, and that a press in the sandbox is painted before anything else.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep } from "../support/steps.mjs";
import { animationFrames } from "../support/waiting.mjs";

const lab = await useLab();

/** Runs in the page. Records each frame's camera, how far buttons are from their machines, and what measures. */
function watchPicture() {
  const seen = { frames: [], measured: [], resized: 0 };
  const measure = Element.prototype.getBoundingClientRect;
  const spy = (name, original) => function (...args) {
    if (this.closest(".picture")) seen.measured.push(name);
    return original.apply(this, args);
  };
  Element.prototype.getBoundingClientRect = spy("getBoundingClientRect", measure);
  for (const name of ["clientWidth", "clientHeight", "scrollLeft", "scrollWidth"]) {
    const property = Object.getOwnPropertyDescriptor(Element.prototype, name);
    Object.defineProperty(Element.prototype, name, { ...property, get: spy(name, property.get) });
  }
  const observer = new MutationObserver((changes) => { seen.resized += changes.length; });
  for (const plane of document.querySelectorAll(".picture svg")) observer.observe(plane, { attributes: true });
  const sample = () => {
    const boxes = (selector) => [...document.querySelectorAll(selector)].map((found) => measure.call(found));
    const [bodies, [plane]] = [boxes(".picture .machine-body"), boxes(".picture svg")];
    const outside = ({ left, right, top, bottom }, body) =>
      Math.max(0, body.left - left, right - body.right, body.top - top, bottom - body.bottom);
    const buttons = boxes('.handle[data-placed][aria-label*="(broker"]');
    const strays = buttons.map((button) => Math.min(...bodies.map((body) => outside(button, body))));
    seen.frames.push({ scale: plane.width, buttons: buttons.length, stray: Math.max(0, ...strays) });
    requestAnimationFrame(() => setTimeout(sample));
  };
  sample();
  return seen;
}

test("the camera moves without resizing or measuring the picture, and buttons stay on their machines", async () => {
  const page = await lab.open("#/04", { inside: false, clock: "real" });
  // In a window this large, these steps have different scales.
  await page.setViewportSize({ width: 1920, height: 1080 });
  // A step that plays on into its question would take its buttons away.
  await goToStep(page, "#/04/pull");
  await page.locator(".handle[data-placed]").first().waitFor();
  const watch = await page.evaluateHandle(watchPicture);
  for (const route of ["#/04/commit", "#/04/shrink", "#/04/frozen"]) {
    await goToStep(page, route);
    await animationFrames(page, 25);
  }
  const { frames, measured, resized } = await watch.jsonValue();
  assert.ok(new Set(frames.map(({ scale }) => scale)).size > 3, "the scale glides");
  assert.ok(frames.filter(({ buttons }) => buttons > 0).length > frames.length / 2, "there are buttons");
  assert.deepEqual({ measured, resized, strays: frames.filter(({ stray }) => stray > 2) },
    { measured: [], resized: 0, strays: [] });
  await closeClean(page);
});

test("a button's press doesn't select the machine under it", async () => {
  const page = await lab.open("#/04", { inside: false, reducedMotion: true });
  await goToStep(page, "#/04/pull");
  await isStill(page);
  await page.getByRole("button", { name: "Crash (broker 2)" }).click();
  await page.getByRole("button", { name: "Start (broker 2)" }).waitFor();
  assert.equal(await page.locator(".explanation, .shape.is-selected").count(), 0);
  assert.equal(await page.locator(":focus").getAttribute("aria-label"), "Start (broker 2)");
  await closeClean(page);
});

const broker = (page, id) => page.locator(`.cluster-button[data-entity="broker ${id}"]`);
const menuOf = (page, id) =>
  page.locator(".live-popup[open]", { has: page.locator("h2", { hasText: `Broker ${id}` }) });
const focused = (page) =>
  page.evaluate(() => document.activeElement.dataset.entity ?? document.activeElement.textContent);

test("a sandbox menu is a popover that keeps the keyboard, and lets a press through to the page", async () => {
  const page = await lab.open("#/sandbox", { reducedMotion: true });
  await broker(page, 1).press("Enter");
  await menuOf(page, 1).waitFor();
  assert.equal(await page.locator(":modal").count(), 0);
  const stops = [await focused(page)];
  for (const key of ["Shift+Tab", "Tab", "Tab", "Escape"]) {
    await page.keyboard.press(key);
    stops.push(await focused(page));
  }
  assert.deepEqual(stops, ["Crash", "Close", "Crash", "Freeze", "broker 1"]);

  const press = (id) => broker(page, id).click({ position: { x: 560, y: 12 } });
  await press(3);
  await menuOf(page, 3).waitFor();
  await press(1);
  await menuOf(page, 1).waitFor();
  await press(1);
  await page.locator(".live-popup[open]").waitFor({ state: "detached" });
  await closeClean(page);
});

test("an action is saved after it is painted, or at once if the page is left before that", async () => {
  const page = await lab.open("#/sandbox", { reducedMotion: true });
  /** Whether the crash is in storage when its frame begins, and after `event` or else by itself. */
  const crash = async (id, event) => {
    await broker(page, id).press("Enter");
    return menuOf(page, id).getByRole("button", { name: "Crash", exact: true }).evaluate(async (button, leaving) => {
      const stored = () => localStorage.getItem("kafka-lab.work.sandbox");
      const frame = () => new Promise(requestAnimationFrame);
      const before = stored();
      button.click();
      if (!leaving) await frame();
      const early = stored() !== before;
      if (leaving) dispatchEvent(new Event(leaving));
      for (let frames = 0; !leaving && stored() === before && frames < 600; frames++) await frame();
      return [early, stored() !== before];
    }, event);
  };
  assert.deepEqual(await crash(1), [false, true]);
  assert.deepEqual(await crash(2, "pagehide"), [false, true]);
  await broker(page, 3).press("Enter");
  await menuOf(page, 3).getByRole("button", { name: "Crash", exact: true }).evaluate((button) => {
    window.requestAnimationFrame = () => 0;
    button.click();
  });
  await page.reload();
  await page.locator('.cluster-button[data-entity="broker 3"][aria-label*="crashed"]').waitFor();
  await closeClean(page);
});

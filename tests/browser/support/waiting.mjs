// Ways to wait that don't depend on the machine's speed.
import { setTimeout as sleep } from "node:timers/promises";

import { TIMEOUT_MS, partsLoaded } from "../harness.mjs";

/** Polls `check` until it returns something truthy, and returns that. For conditions that Playwright can't wait on. */
export async function until(check, what) {
  const deadline = Date.now() + TIMEOUT_MS;
  while (Date.now() < deadline) {
    const found = await check();
    if (found) return found;
    await sleep(50);
  }
  throw new Error(`timed out waiting until ${what}`);
}

/** Lets the page draw `count` frames. With the fast clock, each is 100 ms of playback. */
export const animationFrames = (page, count = 2) => page.evaluate(async (count) => {
  for (let frame = 0; frame < count; frame += 1) await new Promise(requestAnimationFrame);
}, count);

/** Waits until the page has stopped growing and scrolling. The app scrolls up to two frames after a change. */
export async function layoutSettled(page) {
  await partsLoaded(page);
  await page.evaluate(async () => {
    const layout = () => `${scrollY} ${document.body.scrollHeight}`;
    for (let unchanged = 0; unchanged < 4;) {
      const before = layout();
      await new Promise(requestAnimationFrame);
      unchanged = layout() === before ? unchanged + 1 : 0;
    }
  });
}

/** Stops the manual clock. Playwright can only pause at a time that is still ahead when the call arrives. */
export const pauseClock = async (page) => page.clock.pauseAt(await page.evaluate(() => Date.now()) + TIMEOUT_MS);

/**
 * Runs `action`, and clicks the moment that `selector` matches an element (containing `text`, if given). It clicks the
 * button labelled `button`, or else the element itself. The page does the watching, so a brief state isn't missed.
 */
export async function clickAsSoonAs(page, { selector, text = /^/, button }, action) {
  const watch = await page.evaluateHandle(({ selector, text, button }) => {
    const watch = { clicked: false };
    new MutationObserver((_, observer) => {
      const element = document.querySelector(selector);
      if (!element || !text.test(element.textContent)) return;
      const buttons = [...document.querySelectorAll("button:enabled")];
      const target = button ? buttons.find(({ textContent }) => textContent.includes(button)) : element;
      if (!target) return;
      observer.disconnect();
      target.click();
      watch.clicked = true;
    }).observe(document.body, { attributes: true, characterData: true, childList: true, subtree: true });
    return watch;
  }, { selector, text, button });
  await action();
  await page.waitForFunction(({ clicked }) => clicked, watch);
}

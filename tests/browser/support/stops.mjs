// Walks a lesson's main steps by pressing what a reader would, and reads what each stop shows.
import { partsLoaded } from "../harness.mjs";
import { click } from "./input.mjs";
import { isStill } from "./stage.mjs";
import { showAnswer, stepRoutes } from "./steps.mjs";
import { layoutSettled } from "./waiting.mjs";

/** Waits until the run has stopped, and the picture and the text have too. */
export async function atRest(page) {
  await partsLoaded(page);
  await isStill(page);
  await layoutSettled(page);
}

/** Starts at the opener. `visit` is called at rest at every stop, and at a question before it is answered. */
export async function walkStops(page, visit, press = click) {
  const next = page.locator(".beat-controls .continue");
  const unread = page.locator(".beat.open .to-come");
  for (const route of await stepRoutes(page, ".beats[aria-label=Steps]")) {
    await press(next);
    await page.locator(`.beat.open:has(> h2 a[href="${route}"]) .being-read`).waitFor();
    for (let isLast = false; !isLast;) {
      await atRest(page);
      await visit();
      const before = await unread.count();
      if (await page.locator(".answer-place").count() > 0) {
        await showAnswer(page, press);
        await page.locator(".beat.open .verdict").waitFor({ state: "attached" });
      } else if (before > 0) {
        await press(next);
        await unread.nth(before - 1).waitFor({ state: "detached" });
      } else {
        isLast = true;
      }
    }
  }
}

/** Runs in the page. What a reader has in view without scrolling anything. */
export function readStop() {
  const one = (selector) => [...document.querySelectorAll(selector)].find((it) => it.checkVisibility());
  /** Whether the element is what a finger would touch at this point. */
  const isAt = (element, x, y) => element.contains(document.elementFromPoint(x, y));
  const isUncovered = (element, { left, top, right, bottom } = element.getBoundingClientRect()) =>
    [top + 3, bottom - 3].every((y) => isAt(element, (left + right) / 2, y));

  const picture = one(".stage-top :is(.stage-canvas, .cluster-canvas)");
  const text = one(".beat.open .being-read") ?? one(".beat.open .ask");
  const line = document.createRange();
  line.selectNodeContents(text.querySelector("p, li"));
  const next = [...document.querySelectorAll(".ask-controls > .primary, .beat-controls > :is(.continue, .primary)")]
    .find((button) => button.checkVisibility() && button.closest("[hidden]") === null
      && (button.matches(".beat-controls *") || getComputedStyle(button).position === "fixed"));
  const bar = next.getBoundingClientRect();
  const ink = getComputedStyle(document.documentElement).color;
  const solid = [...document.querySelectorAll("#main .button")].filter((button) => button.checkVisibility()
    && getComputedStyle(button).backgroundColor === ink && Math.abs(button.getBoundingClientRect().top - bar.top) < 20);
  const { left, top, right, bottom } = picture.getBoundingClientRect();
  return {
    // In a large window, a step's client code has half of the picture's side.
    box: [one(".stage-area:has(> .program)")?.clientWidth ?? right - left, bottom - top].map(Math.round),
    overflow: picture.scrollHeight - picture.clientHeight,
    showsPicture: left >= 0 && right <= innerWidth + 1 && isUncovered(picture, { left, top, right, bottom }),
    showsFirstLine: isUncovered(text, line.getClientRects()[0]),
    showsNext: isUncovered(next),
    next: [bar.left, bar.top, bar.right].map(Math.round),
    solidButtons: solid.length,
    pageOverflow: document.documentElement.scrollHeight - innerHeight,
  };
}

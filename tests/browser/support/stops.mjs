// Walks a lesson's main steps by pressing what a reader would, and reads what each stop shows.
import { partsLoaded } from "../harness.mjs";
import { click } from "./input.mjs";
import { isStill } from "./stage.mjs";
import { goToQuestion, isQuestionWaiting, showAnswer, startToy, stepRoutes } from "./steps.mjs";
import { layoutSettled } from "./waiting.mjs";

/** Waits until the run has stopped, and the picture and the text have too. */
export async function atRest(page) {
  await partsLoaded(page);
  await isStill(page);
  await layoutSettled(page);
}

/**
 * Starts at the opener, or at an embed's first step. `visit` is called at rest at every stop, and at a question before
 * `answer` deals with it.
 */
export async function walkStops(page, visit, press = click, answer = showAnswer) {
  const next = page.locator(".beat-controls .continue");
  const unread = page.locator(".beat.open .to-come");
  const routes = await stepRoutes(page, ".beats[aria-label=Steps]");
  await startToy(page, press);
  for (const route of routes) {
    const step = page.locator(`.beat.open:has(> h2 a[href="${route}"])`);
    if (await step.count() === 0) await press(next);
    await step.locator(".being-read").waitFor({ state: "attached" });
    for (let isLast = false; !isLast;) {
      await atRest(page);
      await visit();
      const before = await unread.count();
      if (await isQuestionWaiting(page)) {
        await goToQuestion(page, press);
      } else if (await page.locator(".answer-place").count() > 0) {
        await answer(page, press);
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
    hasQuestion: one(".beat.open .ask") !== undefined,
    overflow: picture.scrollHeight - picture.clientHeight,
    showsPicture: left >= 0 && right <= innerWidth + 1 && isUncovered(picture, { left, top, right, bottom }),
    showsFirstLine: isUncovered(text, line.getClientRects()[0]),
    showsNext: isUncovered(next),
    next: [bar.left, bar.top, bar.right].map(Math.round),
    solidButtons: solid.length,
    pageOverflow: document.documentElement.scrollHeight - innerHeight,
  };
}

/** Runs in the page. The lines and the controls inside these elements that a tap would miss, without any scrolling. */
export function outOfReach(selector) {
  const roots = [...document.querySelectorAll(selector)];
  if (roots.length === 0) return [`there is no ${selector}`];
  const isHit = (element, { left, top, right, bottom, width, height }) => width > 1 && height > 1
    && [left + 4, (left + right) / 2, right - 4].every((x) =>
      [top + 3, bottom - 3].every((y) => element.contains(document.elementFromPoint(x, y))));
  const linesOf = (element) => {
    const range = document.createRange();
    range.selectNodeContents(element);
    return [...range.getClientRects()].filter(({ width }) => width > 8);
  };
  const parts = roots.flatMap((root) => [root, ...root.querySelectorAll("*")]).filter((part) =>
    part.matches("h1, p, button, input") && !part.matches(".note:empty, p *"));
  return parts.filter((part) => {
    const boxes = part.matches("button, input") ? [part.getBoundingClientRect()] : linesOf(part);
    return boxes.length === 0 || !boxes.every((box) => isHit(part, box));
  }).map((part) => part.textContent.trim() || part.outerHTML);
}

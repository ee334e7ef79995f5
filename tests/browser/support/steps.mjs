// Moves through the steps of a scene.
import assert from "node:assert/strict";

import { partsLoaded } from "../harness.mjs";
import { click } from "./input.mjs";
import { isStill } from "./stage.mjs";
import { animationFrames, layoutSettled } from "./waiting.mjs";

/** The routes of the scene's steps, in the order in which the page lists them. */
export async function stepRoutes(page, lists = ".beats") {
  const links = page.locator(`${lists} > .beat > h2 a`);
  await links.first().waitFor({ state: "attached" });
  return links.evaluateAll((all) => all.map((link) => link.hash));
}

async function stepIsOpen(page, route) {
  await page.waitForFunction((route) => document.querySelector(".beat.open > h2 a")?.hash === route, route);
  await partsLoaded(page);
  await page.waitForFunction(() => !document.querySelector(".shop") || document.querySelector(".shop svg g"));
}

export async function goToStep(page, route) {
  await page.evaluate((hash) => { location.hash = hash; }, route);
  await stepIsOpen(page, route);
}

const continueControl = (page) => page.locator(".beat-controls .continue");

/** On one screen, a toy waits until its scene's title has been read. Call it once the scene is on the page. */
export async function startToy(page, press = click) {
  if (await page.locator(".toy-start").isVisible()) await press(page.locator(".toy-start"));
}

export const isQuestionWaiting = async (page) => await page.locator('[data-question="waiting"]').count() > 0;

/** Goes from a question's text to its controls, which may be a stop of their own on one screen. */
export async function goToQuestion(page, press = click) {
  await page.locator(".ask-controls").waitFor({ state: "attached" });
  if (await page.locator(".bar-back").count() > 0) await layoutSettled(page);
  if (await isQuestionWaiting(page)) await press(continueControl(page));
  await page.locator(".ask-controls").waitFor();
}

export async function showAnswer(page, press) {
  await goToQuestion(page, press);
  await press(page.locator(".ask-controls button", { hasText: "Show me" }));
}

/**
 * Reads the open step to its end, so that "Continue" leads to the next step. `answer` deals with its question.
 * Returns whether there was one.
 */
export async function readOn(page, press = click, answer = showAnswer) {
  let wasAsked = false;
  for (;;) {
    // On one screen, a question that arrives takes the place of "Continue".
    if (await page.evaluate(() => document.querySelector(".bar-back") !== null)) await isStill(page);
    const { unread, isAsking } = await page.evaluate(() => ({
      unread: document.querySelectorAll(".beat.open .piece.to-come").length,
      isAsking: document.querySelector(".beat.open .answer-place") !== null,
    }));
    if (isAsking) {
      wasAsked = true;
      await partsLoaded(page);
      await goToQuestion(page, press);
      await answer(page, press);
      await page.locator(".beat.open .verdict").waitFor({ state: "attached" });
      // A wrong choice plays its own run, and the lesson waits.
      if (await page.locator(".choice-result").count() > 0) await press(continueControl(page));
      // The next paragraph starts by itself, but counts as unread until its first event is shown.
      await page.waitForFunction(() => document.querySelector(".beat.open .verdict")
        && !document.querySelector(".beat.open .ask + .piece.to-come"));
    } else if (unread > 0) {
      await press(continueControl(page));
      await page.waitForFunction((unread) =>
        document.querySelectorAll(".beat.open .piece.to-come").length < unread, unread);
    } else {
      return wasAsked;
    }
  }
}

/**
 * Goes along a scene's path to its ending, and then into each of its cards and back. `visit` is called with each
 * step's id, and has to read the step to its end.
 */
export async function walkSteps(page, press, visit) {
  const path = await stepRoutes(page, ".beats:not(.deeper)");
  const [cards, ...extras] = await stepRoutes(page, ".beats.deeper");
  assert.match(path.at(-1), /\/card$/);
  const go = async (control, route, then = visit) => {
    try {
      await press(control);
      await stepIsOpen(page, route);
      // The app moves the focus to the step in the next frame.
      await animationFrames(page, 1);
      await then(route.split("/").at(-1));
    } catch (cause) {
      throw new Error([`${route} failed`, ...page.diary.errors].join("\n"), { cause });
    }
  };
  await startToy(page, press);
  for (const route of path) await go(continueControl(page), route);
  await go(page.locator(".to-more"), cards);
  for (const route of extras) {
    await go(page.locator(`.extra[href="${route}"]`), route);
    await go(continueControl(page), cards, () => {});
  }
}

/** Runs in the page, for drivers other than Playwright: poll it to press "Continue" until the question appears. */
export function continueToQuestion() {
  if (document.querySelector(".answer-place")) return true;
  const unread = document.querySelectorAll(".beat.open .piece.to-come").length;
  if (unread !== window.unreadAtLastPress) document.querySelector(".beat.open .beat-controls a").click();
  window.unreadAtLastPress = unread;
  return false;
}

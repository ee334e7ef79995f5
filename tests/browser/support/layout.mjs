// Checks that a reader can see what a step asks them to use.
import { layoutSettled } from "./waiting.mjs";

/** The scenes whose layout is checked at every step, on a desktop and on a phone. */
export const LAYOUT_SCENES = ["02", "04", "05", "06", "08"];

/** Waits until the page has brought all of these into the window, together with the whole stage. */
export async function areInView(page, ...selectors) {
  await page.waitForFunction((all) => all.every((selector) => {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    return box && box.top >= document.querySelector(".header").offsetHeight - 1 && box.bottom <= innerHeight;
  }), [".stage", ...selectors]).catch((cause) => {
    throw new Error(`${page.url()}: not in view together with the stage: ${selectors}`, { cause });
  });
}

/** On a phone, all of this is in the text's area or fills it, or one tap on a shortcut brings it there. */
export async function isOneTapAway(page, selector, label) {
  const isSeen = (wanted) => {
    const [text, part] = [".prose", wanted].map((one) => document.querySelector(one).getBoundingClientRect());
    const seen = Math.min(part.bottom, text.bottom) - Math.max(part.top, text.top);
    return seen >= Math.min(part.height, text.height - 40) - 1;
  };
  const shortcut = page.locator(".shortcut", { hasText: new RegExp(`^${label}`) });
  await page.locator(selector).waitFor();
  // The page first scrolls by itself, as far as it can without hiding what has to be read.
  await layoutSettled(page);
  if (await shortcut.isVisible()) await shortcut.tap();
  await page.waitForFunction(isSeen, selector);
  await shortcut.waitFor({ state: "hidden" });
}

/** A challenge's goals and controls are in view together, or on a phone, one tap apart in both directions. */
async function challengeIsAtHand(page) {
  const parts = { Controls: ".acts-at-hand .acts-list", Goals: ".beat.open .conditions" };
  await page.locator(`${parts.Goals} li`).first().waitFor();
  if (page.viewportSize().width === 1440) return areInView(page, ...Object.values(parts));
  for (const [label, selector] of Object.entries(parts)) await isOneTapAway(page, selector, label);
}

/** Checks that the controls of the open step are in view, or one tap away on a phone. */
export async function controlsAreInReach(page, step) {
  const isPhone = page.viewportSize().width === 390;
  if (step.startsWith("challenge-")) {
    await challengeIsAtHand(page);
  } else if (step === "build") {
    const parts = { Choices: ".workshop .choices", Attack: ".workshop-actions" };
    if (!isPhone) return areInView(page, ...Object.values(parts));
    await isOneTapAway(page, parts.Choices, "Choices");
    await page.locator(".workshop-actions .primary").tap({ trial: true });
  } else if (isPhone && ["search", "pipeline"].includes(step)) {
    await isOneTapAway(page, ".beat.open :is(.checker-controls, .pipeline) > .primary", "Search");
  }
}

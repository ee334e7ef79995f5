// Drives the stage and its transport.
import { move } from "./actions.mjs";

/** How many events of the run have been shown. */
export const moment = async (page) => Number(await page.locator(".track").getAttribute("aria-valuenow"));

/** Waits until nothing plays. A scene's opening has no transport. */
export const isStill = (page) =>
  page.waitForFunction(() => document.querySelector(".transport-play")?.textContent.trim() !== "Pause"
    && !document.querySelector('.experiment-controls[aria-busy="true"], [data-pressed]'));

/** Skips the animation: seeks to the end of the run, or to an open question before it. */
export const seekToEnd = (page) => page.locator(".track").press("End");

/** Checks that the stage plays after `action`, even if the run is over before the test gets to look. */
export async function startsPlaying(page, action) {
  const watch = await page.evaluateHandle(() => {
    const watch = { played: false };
    new MutationObserver((_, observer) => {
      watch.played = document.querySelector(".transport-play")?.textContent.trim() === "Pause";
      if (watch.played) observer.disconnect();
    }).observe(document.body, { characterData: true, childList: true, subtree: true });
    return watch;
  });
  await action();
  await page.waitForFunction(({ played }) => played, watch);
}

/** Runs a line in the terminal. */
export async function runCommand(page, line) {
  await page.locator(".terminal-line").fill(line);
  await page.locator(".terminal-line").press("Enter");
}

/** Opens a lesson and forks its run by sending one more record. */
export async function openFork(lab, options = {}) {
  const page = await lab.open("#/tracer/pull", { reducedMotion: true, ...options });
  await move(page, "Producer", /^Send /);
  await page.locator(".forked").waitFor();
  await isStill(page);
  return page;
}

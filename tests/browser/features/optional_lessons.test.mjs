// The optional lessons' place beside the course. The scene walk covers their steps.
import assert from "node:assert/strict";
import { test } from "node:test";

import { OPTIONAL_LESSONS, closeClean, useLab } from "../harness.mjs";
import { handle, onCard } from "../support/actions.mjs";
import { goToQuestion, goToStep, readOn, stepRoutes } from "../support/steps.mjs";

const lab = await useLab();
const open = (route) => lab.open(route, { reducedMotion: true, inside: false });

test("a scene's claim leads to a lesson, and finishing that leaves the course where it was", async () => {
  const page = await open("#/07/details");
  await page.locator('.beat.open a[href="#/share-groups"]').click();
  await page.locator("h1", { hasText: "Share groups" }).waitFor();
  for (const route of await stepRoutes(page, ".beats:not(.deeper)")) {
    await goToStep(page, route);
    await readOn(page);
  }
  assert.equal(await page.locator(".beat-controls .primary").getAttribute("href"), "#/tiered-storage");
  await page.goto(`${lab.address}#/contents`);
  assert.match(await page.locator(".contents [data-state=finished]").innerText(), /Share groups/);
  await page.getByText("You have finished 0 of 13 scenes.").waitFor();
  assert.equal(await page.locator(".contents .primary").getAttribute("href"), "#/07/details");
  await page.goto(`${lab.address}#/review`);
  for (const slug of OPTIONAL_LESSONS) await page.locator(`.review-next a[href="#/${slug}"]`).waitFor();
  await closeClean(page);
});

test("an embedded challenge is solved with its own buttons", async () => {
  const page = await open("#/embed/v1/follower-reads?beat=challenge-two");
  await page.getByRole("button", { name: "Replicas: move to brokers 2 and 3" }).click();
  await page.locator("[data-node=c2]").press("Enter");
  await onCard(page, "Restart with client.rack=c").click();
  await page.locator(".verdict.right", { hasText: "2 moves" }).waitFor();
  await closeClean(page);
});

test("the package builder lists them apart from the scenes", async () => {
  const page = await open("#/teachers");
  await page.getByRole("button", { name: "Build a package" }).click();
  await page.getByRole("group", { name: "Scenes", exact: true }).getByLabel("Select all").check();
  await page.locator(".package summary", { hasText: "Optional lessons" }).click();
  for (const slug of OPTIONAL_LESSONS) await page.locator(`[value="${slug}"]:not(:checked)`).click();
  await page.getByText("18 items count").waitFor();
  await closeClean(page);
});

test("a count is crashed and restored by hand, and a longer grace period catches the late click", async () => {
  const page = await open("#/streams-and-tables/table");
  const shows = (text) => page.locator(".close-up .stage-words", { hasText: text }).waitFor({ state: "attached" });
  await readOn(page);
  await handle(page, /^Crash.*counter/).click();
  await shows("crashed, home has nothing");
  await handle(page, /^Start.*counter/).click();
  await shows("home has 3, shop has 2, help has 1");

  await goToStep(page, "#/streams-and-tables/late");
  await readOn(page);
  await shows("0:20 (dropped)");
  await page.getByRole("group", { name: "Grace period" }).getByRole("button", { name: "120 s" }).click();
  await shows("minute 0 has 4 (closes at 3:00)");
  await closeClean(page);
});

test("a wrong choice plays its own run beside its code, and the lesson goes on with the right one", async () => {
  const page = await open("#/07/stuck");
  await page.locator("#beat-pause").waitFor();
  const caption = (text) => page.locator(".stage-column").getByText(text).first().waitFor();
  await goToQuestion(page);
  await page.getByRole("button", { name: "Pause, and keep polling", exact: true }).click();
  await page.getByRole("button", { name: "Check answer" }).click();
  await page.locator(".choice-result", { hasText: "already polled" }).waitFor();
  await page.locator(".program-line.is-discarded", { hasText: "pauseWithoutRewinding" }).waitFor();
  await caption("which was never charged");
  await page.getByRole("link", { name: "See what works" }).click();
  await page.locator(".program-line.is-new", { hasText: "pauseAndRewind" }).waitFor();
  await caption("charged Eve once");
  assert.match(await page.locator(".program-line.runs").innerText(), /consumer\.poll/);
  await closeClean(page);
});

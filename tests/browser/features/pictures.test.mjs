// Every stop of every lesson: the stage's share of the window, the subject in view, and no overlapping labels.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { LESSONS, ROOT, SCENES, closeClean, everyNth, useLab } from "../harness.mjs";
import { openerCoverage, pictureProblems } from "../support/picture.mjs";
import { goToStep, stepRoutes } from "../support/steps.mjs";
import { attack } from "../support/workshop.mjs";

const lab = await useLab();

/** Widths and heights. */
const WINDOWS = new Map([[390, 844], [1366, 768], [1440, 900], [1920, 1080]]);

async function openAt(route, width) {
  const page = await lab.open(route, { width: width === 390 ? 390 : 1440, reducedMotion: true, inside: false });
  await page.setViewportSize({ width, height: WINDOWS.get(width) });
  return page;
}

/** Runs in the page: moves on to the open step's next stop, if it has one. */
function playToNextStop() {
  const showMe = [...document.querySelectorAll(".ask-controls button")].find((one) => one.textContent === "Show me");
  const control = showMe ?? document.querySelector(".beat.open:has(.piece.to-come) .continue");
  control?.click();
  return Boolean(control);
}

/** Checks the picture at every stop, with the controls that a newcomer has. */
async function walkPictures(scene, width) {
  const page = await openAt(`#/${scene}`, width);
  const problems = await pictureProblems(page, { needsSubject: false });
  // The page of cards has no picture.
  const routes = (await stepRoutes(page)).filter((route) => !route.endsWith("/extras"));
  for (const [index, route] of routes.entries()) {
    await goToStep(page, route);
    if (index === 0) await page.getByLabel("Speed").selectOption({ label: "4×" }, { force: true });
    const needsSubject = !/\/(build|challenge-.*|deployment)$/.test(route);
    do problems.push(...await pictureProblems(page, { needsSubject }));
    while (await page.evaluate(playToNextStop));
    if (route.endsWith("/build") && width > 390) {
      await attack(page);
      problems.push(...await pictureProblems(page, { needsSubject }));
    }
  }
  assert.deepEqual([...new Set(problems)], []);
  await closeClean(page);
}

test("a link to a scene's first step opens on the picture that its text describes", async () => {
  const page = await lab.open("#/", { reducedMotion: true, inside: false });
  for (const scene of LESSONS) {
    const [first] = readFileSync(join(ROOT, "web/content", scene, "frames.txt"), "utf8").split("\n== ");
    const [, step] = first.match(/^== (.+)/);
    const [beforeQuestion, question] = first.split("\n? ");
    // A stage is known by its clock, and a close-up by the first two lines of its description.
    const starts = beforeQuestion.match(/^At .+?s\./gm) ?? beforeQuestion.match(/(?<=^\[.*\]\n).+\n.+/gm);
    const start = starts.at(question ? -1 : 0);
    await goToStep(page, `#/${scene}/${step}`);
    assert.equal((await page.locator(".stage-words").textContent()).slice(0, start.length), start, scene);
  }
  await closeClean(page);
});

test("each scene's opener covers about half of its stage", async () => {
  const [page, small] = [await openAt("#/", 1440), []];
  for (const scene of SCENES.filter((scene) => scene !== "09")) {
    await page.goto(`${lab.address}#/${scene}`);
    await page.locator(`.course-cell[aria-current]:text-is("${scene}")`).waitFor();
    await page.locator(".toy .machine-band").first().waitFor();
    for (const [width, height] of [...WINDOWS].slice(1)) {
      await page.setViewportSize({ width, height });
      assert.deepEqual(await pictureProblems(page, { needsSubject: false }), []);
      const share = await openerCoverage(page);
      if (share < 0.45) small.push(`${scene} at ${width}: ${share.toFixed(2)}`);
    }
  }
  assert.deepEqual(small, []);
  await closeClean(page);
});

// The app's Rust tests check the labels and the height of every stop at all of these sizes.
for (const [scene, width] of everyNth(17, LESSONS.flatMap((scene) => [...WINDOWS.keys()].map((it) => [scene, it])))) {
  test(`pictures of ${scene} at ${width}`, () => walkPictures(scene, width));
}

// Measures hosted builds in turn, so that a change in the machine's speed affects all of them alike.
// usage: node tests/browser/bench/against.mjs OLD NEW [FILTER]
import { serve } from "../../../tools/server.mjs";
import { launch, openPage } from "../harness.mjs";
import { SIX_BROKERS, SIX_TOPICS } from "../support/canvas.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep, showAnswer, stepRoutes } from "../support/steps.mjs";
import { animationFrames } from "../support/waiting.mjs";
import { timeEdits } from "./edits.mjs";
import { load } from "./load.mjs";
import { timePresses } from "./presses.mjs";
import { openSandbox, timeActions, watchSandbox } from "./sandbox.mjs";
import { share, traceFrames, watchFrames, watchLongRun } from "./trace.mjs";

const ROUNDS = Number(process.env.LAB_BENCH_ROUNDS || 3);
const [old, current, filter = ""] = process.argv.slice(2);
const browser = await launch();
const median = (numbers) => share(numbers.toSorted((a, b) => a - b), 0.5);
const frameTimes = ({ workMs }) => ({ median: share(workMs, 0.5), p99: share(workMs, 0.99) });

/** Watches the first steps of a lesson play, as a reader who presses "Continue" at each stop. */
async function lesson(address, scene) {
  const page = await openPage(browser, `${address}#/${scene}`, { inside: false });
  const routes = (await stepRoutes(page)).slice(0, 3);
  const press = (locator) => locator.dispatchEvent("click");
  return frameTimes(await traceFrames(browser, page, async () => {
    for (const route of routes) {
      await goToStep(page, route);
      for (await isStill(page); await page.locator(".beat.open .piece.to-come").count(); await isStill(page)) {
        if (await page.locator(".beat.open .answer-place").count()) await showAnswer(page, press);
        else await press(page.locator(".beat-controls .continue"));
      }
    }
  }));
}

/** The main thread's mean work in each frame of a toy that is left running. */
async function toy(address, scene) {
  const page = await openPage(browser, `${address}#/${scene}`, { inside: false });
  await animationFrames(page, 60);
  const { workMs } = await watchFrames(browser, page, 5);
  await page.context().close();
  return workMs.reduce((sum, ms) => sum + ms, 0) / workMs.length;
}

async function edits(address, design) {
  const times = await timeEdits(await openPage(browser, `${address}#/09/payments`), design);
  return { median: median(times), slowest: Math.max(...times) };
}

const BENCHMARKS = {
  "frames of scene 04": (address) => lesson(address, "04"),
  async "frames of the toys"(address) {
    const means = {};
    for (const scene of ["02a", "03", "04", "05", "05a", "07"]) means[`mean of ${scene}`] = await toy(address, scene);
    return means;
  },
  "frames of a long run": async (address) => frameTimes(await watchLongRun(browser, address, 1)),
  "frames of twelve partitions": async (address) => frameTimes(await watchLongRun(browser, address, 12)),
  async sandbox(address) {
    const page = await openSandbox(browser, address, 600_000);
    const frames = frameTimes(await watchSandbox(browser, page, 10));
    const times = await timeActions(page);
    const mean = (one, other) => (times[one] + times[other]) / 2;
    const [menu, action] = [mean("menu for Crash", "menu for Start"), mean("Crash", "Start")];
    return { ...frames, menu, action, undo: mean("Undo", "Undo again") };
  },
  async presses(address) {
    const open = (route, options) => openPage(browser, address + route, options);
    // Older builds have no toys.
    const times = (await timePresses(open, ["03", "04", "07"], { hasToys: false })).map(([ms]) => ms);
    return { median: share(times, 0.5), p95: share(times, 0.95) };
  },
  "edits of the payments design": (address) => edits(address, SIX_BROKERS),
  "edits of six topics": (address) => edits(address, SIX_TOPICS),
  async loading(address) {
    const times = {};
    for (const folder of ["", "04/", "share-groups/", "incidents/advertised-address/"]) {
      [, times[`/${folder}`]] = await load(browser, address + folder, true);
    }
    return times;
  },
};

const sites = await Promise.all([old, current].map((folder) => serve(folder)));
for (const [name, measure] of Object.entries(BENCHMARKS).filter(([name]) => name.includes(filter))) {
  const results = sites.map(() => []);
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [index, site] of sites.entries()) {
      results[index].push(await measure(site.address));
      await Promise.all(browser.contexts().map((context) => context.close()));
    }
  }
  for (const figure of Object.keys(results[0][0])) {
    const [before, after] = results.map((rounds) => median(rounds.map((result) => result[figure])));
    const ratio = (after / before).toFixed(2);
    console.log(`${name}, ${figure}: ${before.toFixed(1)} ms, now ${after.toFixed(1)} ms, ratio ${ratio}`);
  }
}
await Promise.all([browser, ...sites].map((part) => part.close()));

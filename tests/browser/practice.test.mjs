// A scene from its hook to its card: what there is to do after the beats, the terminal, the sandbox, progress.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axeFindsNothing, closeClean, launch, openPage, readOn, startSite } from "./harness.mjs";

let browser, site;
before(async () => { [browser, site] = await Promise.all([launch(), startSite()]); });
after(async () => { await browser.close(); await site.close(); });

const open = (route, options) => openPage(browser, site.address + route, options);
const conditions = (page) => page.locator(".conditions li");
const holding = (page) => page.locator(".conditions .holds").count();
const reached = (page) => page.locator(".verdict.right", { hasText: "Solved in" });
const acts = async (page) => {
  // A challenge opens with what can be done.
  await page.locator(".acts-at-hand").waitFor();
  return (name) => page.locator(".acts-list").getByRole("button", { name, exact: true });
};
/** Types a line into the terminal and carries it out. */
const type = async (page, line) => {
  await page.locator(".terminal-line").fill(line);
  await page.locator(".terminal-line").press("Enter");
};
const answers = (page) => page.locator(".terminal-answer").allTextContents();
const outcome = (page) => page.locator(".stage-outcome");

/** Waits until a screen reader is given this text, all in one element. */
const announces = (page, text) => page.locator("[role=status]:not(:has(*))", { hasText: text }).waitFor();

describe("a challenge", () => {
  test("is solved by buttons, counted against its par, and stays solved", async () => {
    const page = await open("#/02/challenge-repair");
    await conditions(page).first().waitFor();
    assert.ok(await holding(page) < await conditions(page).count(), "it is not solved before it begins");
    const act = await acts(page);
    await act("Let c1 poll").click();
    assert.equal(await reached(page).count(), 0, "to poll repairs nothing");
    await page.getByRole("button", { name: "Undo" }).first().click();
    await act("Let c1 run balances-v2").click();
    await act("Let c1 poll").click();
    await reached(page).waitFor();
    assert.match(await reached(page).innerText(), /Solved in 2 moves /);
    await announces(page, /^Solved in 2 moves .+ The log still had every record/);
    await page.goto(`${site.address}#/02/myths`);
    await page.goto(`${site.address}#/02/challenge-repair`);
    await page.getByText("You have solved this before.").waitFor();
    await closeClean(page);
  });

  test("gives its hints one at a time, and a way that is shown solves nothing", async () => {
    const page = await open("#/02/challenge-no-repair");
    const hint = page.getByRole("button", { name: /^Hint 1 of 3/ });
    await hint.click();
    assert.equal(await page.locator(".hints li:visible").count(), 1);
    await page.getByRole("button", { name: /^Hint 2 of 3/ }).click();
    await page.getByRole("button", { name: /^Hint 3 of 3/ }).click();
    assert.equal(await page.locator(".hints li:visible").count(), 3);
    await page.getByRole("button", { name: "Show a solution" }).click();
    await page.locator(".verdict").getByText("That is one solution.").waitFor({ timeout: 20_000 });
    await page.getByRole("button", { name: "Start over" }).click();
    await page.locator(".verdict").getByText("That is one solution.").waitFor({ state: "detached" });
    assert.equal(await page.getByText("You have solved this before.").count(), 0);
    await closeClean(page);
  });

  test("is solved by commands, on another way than the stored one", async () => {
    const page = await open("#/02/challenge-part");
    await page.locator(".acts-at-hand").waitFor();
    for (const line of ["deploy c2 program=balances-v2", "deploy c1 program=balances-v1"]) await type(page, line);
    for (const consumer of ["c2", "c1"]) {
      for (let time = 0; time < 3; time += 1) {
        await type(page, `poll ${consumer}`);
        await type(page, "wait 40");
      }
    }
    await reached(page).waitFor();
    assert.match(await reached(page).innerText(), /Solved in 8 moves /);
    await closeClean(page);
  });
});

test("a goal is reached in three ways, by the knobs on the stage, and each is kept", async () => {
  const page = await open("#/05/challenge-save", { reducedMotion: true });
  const ways = page.locator(".ways");
  const found = async (count) => {
    await page.locator(".track").press("End");
    await ways.getByText(`Solutions found: ${count} of 3.`).waitFor();
    assert.equal(await ways.locator("li:visible").count(), count);
  };
  const turn = async (key, act) => {
    await page.locator(`.stage [data-key="${key}"]`).focus();
    await page.keyboard.press("Enter");
    await page.locator(".acts-list").getByRole("button", { name: act, exact: true }).click();
  };
  await conditions(page).first().waitFor();
  await found(0);
  const knobs = [
    ["isr", "ISR: min.insync.replicas=2"],
    ["actor/k1", "controller k1: unclean.leader.election.enable=false"],
    ["name/b4", "broker 4: add a replica"],
  ];
  for (const [at, [key, act]] of knobs.entries()) {
    await page.getByRole("button", { name: "Start over" }).click();
    await turn(key, act);
    assert.equal(await reached(page).count(), 0, "nothing has happened yet");
    await found(at + 1);
    await reached(page).waitFor();
    assert.match(await reached(page).innerText(), /Solved in 1 move /);
  }
  await page.goto(`${site.address}#/05/myths`);
  await page.locator(".myth").first().waitFor();
  await page.goto(`${site.address}#/05/challenge-save`);
  await page.getByText("You have solved this before.").waitFor();
  await closeClean(page);
});

test("the wrong version of the rule breaks its promise, Kafka's keeps it", async () => {
  const page = await open("#/02/build");
  await page.getByRole("button", { name: "delete on commit", exact: true }).click();
  await outcome(page).getByText("The promise is broken.").waitFor({ timeout: 30_000 });
  await announces(page, /^The promise is broken\. Achieved: ?c1 got .+\. Failed: ?c2 got .+\. c1 committed before/);
  await page.getByRole("button", { name: "keep everything", exact: true }).click();
  await outcome(page).getByText("The promise is kept. This is what Kafka does.").waitFor({ timeout: 30_000 });
  await closeClean(page);
});

test("choosing whom to act on leaves the story in view", async () => {
  const page = await open("#/04/challenge-one-answers", { reducedMotion: true });
  const story = page.getByRole("tab", { name: "Story" });
  await story.waitFor();
  await page.locator(".acts-choice").getByRole("button", { name: "broker 2", exact: true }).click();
  await page.getByRole("button", { name: "broker 2: crash" }).waitFor();
  assert.equal(await story.getAttribute("aria-selected"), "true");
  await closeClean(page);
});

test("of several things that can happen each is put to each version of the rule", async () => {
  const page = await open("#/06/build");
  const choose = (name) => page.getByRole("button", { name, exact: true }).click();
  const verdict = page.locator(".stage-outcome .outcome-first");
  const versions = ["truncate at its high watermark", "ask where its epoch ended (KIP-101)",
    "also check which epoch the answer is for (KIP-279)", "send its epochs with every fetch (KIP-320, KIP-595)"];
  const kept = new Map(versions.map((version) => [version, 0]));
  const told = new Set();
  for (const trouble of ["Two leaders die", "There and back", "Late news"]) {
    await choose(trouble);
    told.add(await page.locator(".build-trouble p:visible").innerText());
    for (const version of versions) {
      await choose(version);
      await verdict.waitFor({ state: "detached" });
      await page.keyboard.press("End");
      await verdict.waitFor({ timeout: 30_000 });
      if (/The promise is kept/.test(await verdict.innerText())) kept.set(version, kept.get(version) + 1);
    }
  }
  assert.equal(told.size, 3, "each failure is described while it is chosen");
  const always = versions.filter((version) => kept.get(version) === 3);
  assert.deepEqual(always, versions.slice(3), JSON.stringify([...kept]));
  await closeClean(page);
});

for (const scene of ["02", "05", "06"]) test(`${scene}: each myth is refuted on the stage`, async () => {
  const page = await open(`#/${scene}/myths`);
  const shows = page.getByRole("button", { name: "Show me" });
  await shows.first().waitFor();
  const count = await shows.count();
  assert.ok(count >= 3 && count <= 5, `${count} myths`);
  for (let at = 0; at < count; at += 1) {
    await shows.nth(at).click();
    // The first is watched, of the others the end is sought: what is judged is the run.
    if (at > 0) await page.keyboard.press("End");
    const said = outcome(page).locator("p");
    await said.waitFor({ timeout: 30_000 });
    assert.doesNotMatch(await said.innerText(), /\?|^$/);
    const shown = page.locator("[aria-pressed=true]", { hasText: "Show me" });
    assert.equal(await shown.count(), 1, "one is shown at a time");
  }
  await closeClean(page);
});

describe("the terminal", () => {
  test("completes, keeps a history, and points at what is wrong", async () => {
    const page = await open("#/sandbox");
    await page.locator(".acts summary").click();
    const line = page.locator(".terminal-line");
    await line.focus();
    await page.keyboard.type("dep");
    await page.keyboard.press("Tab");
    assert.equal(await line.inputValue(), "deploy ");
    await page.keyboard.type("c1 program=bal");
    await page.keyboard.press("Tab");
    assert.equal(await line.inputValue(), "deploy c1 program=balances-v");
    assert.match(await page.locator(".terminal-ways").innerText(), /balances-v1.*balances-v2/);
    await page.keyboard.press("Escape");
    await type(page, "send p1 kex=ada value=1");
    assert.equal(await line.inputValue(), "send p1 kex=ada value=1", "a line that is wrong stays");
    const [wrong] = await answers(page);
    assert.match(wrong, /column 9: found .kex/);
    assert.equal(await page.locator(".terminal-points").textContent(), `${" ".repeat(8)}^\n`);
    await line.fill("");
    await type(page, "poll c7");
    assert.match((await answers(page)).at(-1), /there is no consumer c7/);
    await line.fill("");
    await type(page, "send p1 key=ada value=+1");
    assert.match((await answers(page)).at(-1), /^done$/);
    await page.keyboard.press("ArrowUp");
    assert.equal(await line.inputValue(), "send p1 key=ada value=+1");
    await page.keyboard.press("ArrowUp");
    assert.equal(await line.inputValue(), "poll c7");
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowDown");
    assert.equal(await line.inputValue(), "");
    await page.keyboard.press("Tab");
    assert.notEqual(await page.evaluate(() => document.activeElement.className), "terminal-line", "Tab leads on");
    await closeClean(page);
  });

  test("takes any line without harm", async () => {
    const page = await open("#/sandbox");
    await page.locator(".acts summary").click();
    const lines = ["<b>x</b>", "\"", "deliver \u{1f600}", "wait 99999999999999999999", "mark ", "cluster brokers=9"];
    for (const line of lines) await type(page, line);
    const said = await answers(page);
    assert.equal(said.length, 6);
    assert.ok(said.every((answer) => answer.length > 0));
    assert.equal(await page.locator(".terminal b").count(), 0, "nothing is read as HTML");
    await closeClean(page);
  });
});

test("the sandbox opens from a moment with what has happened so far, and the way back leads there again", async () => {
  // Where a lesson leaves nothing out any more, the sandbox shows the same.
  const page = await open("#/06/kept");
  await page.locator(".stage-words").waitFor({ state: "attached" });
  const words = await page.locator(".stage-words").textContent();
  await page.getByRole("button", { name: "Open in the sandbox" }).click();
  await page.getByRole("heading", { name: "Sandbox" }).waitFor();
  // The sandbox also shows what the course has not explained yet.
  const logs = (text) => text.split("copy of the metadata log")[0];
  const records = (text) => logs(text).split("\n").filter((line) => /^ {2}\d+: /.test(line)).join();
  await page.waitForFunction((words) => document.querySelector(".stage-words").textContent.includes(words),
    words.split("\n").find((line) => /^ {2}2: /.test(line)));
  assert.equal(records(await page.locator(".stage-words").textContent()), records(words));
  const track = page.locator(".track");
  const at = (name) => track.getAttribute(`aria-value${name}`);
  assert.equal(await at("now"), await at("max"), "nothing is to come");
  await page.goBack();
  await page.getByRole("heading", { name: /^Leader epoch/ }).waitFor();
  await closeClean(page);
});

test("progress can be forgotten, and had back", async () => {
  const page = await open("#/02/repair");
  await page.evaluate(() => localStorage.setItem("kafka-lab.finished", "02"));
  await page.reload();
  const finished = page.locator(".course-cell.finished");
  await finished.waitFor();
  await page.locator(".settings summary").click();
  await page.getByRole("button", { name: "Reset my progress" }).click();
  assert.equal(await finished.count(), 0);
  assert.equal(await page.evaluate(() => localStorage.getItem("kafka-lab.finished")), "");
  await page.getByText("Progress reset.").getByRole("button", { name: "Undo" })
    .or(page.locator(".settings").getByRole("button", { name: "Undo" })).first().click();
  assert.equal(await finished.count(), 1);
  await closeClean(page);
});

/** Waits until the page has brought all of these into the window, together with the whole stage. */
async function areInView(page, ...selectors) {
  const outside = (all) => all.filter((selector) => {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    return !box || box.top < document.querySelector(".header").offsetHeight - 1 || box.bottom > innerHeight;
  });
  let left;
  for (let tries = 0; tries < 100; tries += 1) {
    left = await page.evaluate(outside, [".stage", ...selectors]);
    if (left.length === 0) return;
    await page.waitForTimeout(100);
  }
  assert.fail(`${page.url()}: out of view: ${left}`);
}

/** On a phone, all of this is between the stage and the transport, or one tap on the strip brings it there. */
async function isOneTapAway(page, selector, label) {
  const isSeen = (wanted) => {
    const [stage, part, strip] = [".stage-top", wanted, ".shortcuts"]
      .map((one) => document.querySelector(one).getBoundingClientRect());
    return part.top >= stage.bottom - 1 && part.bottom <= strip.top + 1;
  };
  const shortcut = page.locator(".shortcut", { hasText: new RegExp(`^${label}`) });
  await page.locator(selector).waitFor();
  // The page first scrolls by itself, as far as it can without hiding what has to be read.
  await page.waitForTimeout(300);
  if (!await page.evaluate(isSeen, selector)) await shortcut.tap();
  await page.waitForFunction(isSeen, selector);
  await shortcut.waitFor({ state: "hidden" });
}

/** A challenge's goals and controls are in view together, or on a phone, one tap apart in both directions. */
async function challengeIsAtHand(page) {
  const parts = { Controls: ".acts-everyday", "More controls": ".acts-more", Goals: ".beat.open .conditions" };
  await page.locator(`${parts.Goals} li`).first().waitFor();
  if (page.viewportSize().width === 1440) return areInView(page, ...Object.values(parts));
  for (const [label, selector] of Object.entries(parts)) await isOneTapAway(page, selector, label);
}

/** Scenes, and how many steps everybody takes: the hook, the beats, what comes after them. */
const SCENES = [["#/02", 1 + 9 + 7], ["#/04", 1 + 9 + 7], ["#/05", 1 + 6 + 8], ["#/06", 1 + 7 + 8],
  ["#/08", 1 + 6 + 8]];
for (const [route, count] of SCENES) describe(`${route} from its hook to its card`, () => {
  /** Goes from step to step with `press`, having each question shown, until there is no way on. */
  async function through(page, { press, route }) {
    const steps = [];
    for (let count = 0; count < 40; count += 1) {
      steps.push(await page.evaluate(() => location.hash));
      // However one comes to a challenge, it begins: its goals are judged on its own run.
      if (steps.at(-1).includes("/challenge-")) await challengeIsAtHand(page);
      if (steps.at(-1).endsWith("/build")) {
        const choices = ".choices:has(+ .build-why)";
        await (page.viewportSize().width === 390 ? isOneTapAway(page, choices, "Choices") : areInView(page, choices));
      }
      if (/\/(search|pipeline)$/.test(steps.at(-1)) && page.viewportSize().width === 390) {
        await isOneTapAway(page, ".beat.open :is(.checker-controls, .pipeline) > .primary", "Search");
      }
      const on = page.locator(".beat-controls").getByRole("link", { name: /^(Begin|Continue)$/ });
      if (await on.count() === 0) break;
      await readOn(page, press);
      await press(on);
      // The address changes first, then the page.
      await page.waitForFunction((was) => location.hash !== was
        && document.querySelector("[aria-current=step]")?.getAttribute("href") === location.hash, steps.at(-1));
    }
    assert.equal(steps[0], route);
    assert.equal(steps.at(-1), `${route}/card`);
    assert.equal(new Set(steps).size, steps.length);
    return steps;
  }

  test("with keys alone", async () => {
    const page = await open(route);
    const press = async (element) => {
      await element.waitFor();
      if (await element.evaluate((wanted) => wanted.matches(".ask-controls *"))) await areInView(page, ".ask");
      const isThere = () => element.evaluate((wanted) => wanted === document.activeElement);
      // What was pressed last may still lead the focus elsewhere, a moment later.
      for (let tabs = 0; !(await isThere() && await isThere()); tabs += 1) {
        assert.ok(tabs < 160, "Tab leads there");
        await page.keyboard.press("Tab");
      }
      await element.press("Enter");
    };
    const steps = await through(page, { press, route });
    assert.equal(steps.length, count, steps.join(" "));
    await closeClean(page);
  });

  test("with touch alone, on a phone", async () => {
    const page = await open(route, { width: 390, reducedMotion: true });
    const press = async (element) => {
      if (await element.evaluate((wanted) => wanted.matches(".ask-controls *"))) {
        await isOneTapAway(page, ".ask-controls", "Question");
      }
      await element.tap();
    };
    const steps = await through(page, { press, route });
    assert.equal(steps.length, count, steps.join(" "));
    await closeClean(page);
  });
});

test("on a phone the strip covers neither the focus nor what was just chosen, and leads to the result", async () => {
  const page = await open("#/05/challenge-save", { width: 390, reducedMotion: true });
  const isClear = (selector) => page.waitForFunction((wanted) => {
    const [part, strip] = [wanted, ".shortcuts"].map((one) => document.querySelector(one).getBoundingClientRect());
    return part.bottom <= strip.top;
  }, selector);
  await page.locator(".acts-choice").getByRole("button", { name: "broker 4" }).tap();
  await isClear(".acts-more");
  await page.getByRole("button", { name: "broker 4: add a replica" }).tap();
  await page.locator(".terminal-line").focus();
  await isClear(".terminal-line");
  await page.locator(".track").press("End");
  await isOneTapAway(page, ".beat.open .verdict", "Result");
  await closeClean(page);
});

test("the story's latest line is in view, also when the latest event can't be told yet", async () => {
  const page = await open("#/04/pull", { reducedMotion: true });
  await page.locator(".story-line[aria-current]").waitFor();
  await page.locator(".beat-controls").getByRole("link", { name: "Continue" }).click();
  await page.locator(".story-line[aria-current]", { hasText: "Broker 1 writes 1 record" }).waitFor();
  await areInView(page, ".story-line[aria-current]");
  await closeClean(page);
});

test("the search of a pipeline counts its states, and a run that it found plays to its verdict", async () => {
  const page = await open("#/08/pipeline", { reducedMotion: true });
  await page.getByRole("button", { name: "Search", exact: true }).click();
  // A run can be watched while the rows that name it are still being drawn anew.
  await page.locator('[aria-busy="true"] .pipeline-broken').first().dispatchEvent("click");
  const rows = page.locator('[aria-busy="false"] > .pipeline-attacks > li');
  await rows.first().waitFor({ timeout: 120_000 });
  assert.match(await rows.first().innerText(), /[1-9][\d,]+ states/);
  assert.deepEqual(await rows.first().locator("dd").allInnerTexts(), ["kept", "kept", "kept", "kept"]);
  await axeFindsNothing(page, page.url());
  await rows.nth(1).getByRole("button", { name: /No duplicates/ }).click();
  await page.locator(".track").press("End");
  await outcome(page).getByText("an order has two results").waitFor();
  await outcome(page).getByText("a batch was sent again").waitFor();
  const delayed = [[/Nothing lost/, "to end a transaction was sent again"],
    [/Offset matches/, "an offset was sent again"]];
  for (const [promise, cause] of delayed) {
    await rows.last().getByRole("button", { name: promise }).click();
    await page.locator(".track").press("End");
    await outcome(page).getByText(cause).waitFor();
  }
  await closeClean(page);
});

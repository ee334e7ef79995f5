// Each kind of question, answered correctly and incorrectly by mouse, touch and keyboard.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { isStill, moment } from "../support/stage.mjs";
import { goToQuestion } from "../support/steps.mjs";

const lab = await useLab();

/** What the stage says of broker 1 and 2: their marks, as a screen reader hears them. */
const marks = async (page) => {
  const words = await page.locator(".stage-words").textContent();
  return [...words.matchAll(/high watermark (\d+)/g)].map((found) => Number(found[1]));
};
const verdict = (page) => page.locator(".verdict");
/** The button that answers with the next offset. */
const more = (page) => page.getByRole("button", { name: "Next offset", exact: true });

describe("a question about an offset", () => {
  /** Presses the answer on the tape at a place of its width, and lets go a little further on. */
  const press = async (page, at, by) => {
    const { x, y, width, height } = await page.locator('[data-key="answer"]').boundingBox();
    await page.mouse.move(x + width * at, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width * at + by, y + height / 2, { steps: 3 });
    await page.mouse.up();
  };
  const field = (page) => page.getByRole("spinbutton", { name: /offset/i });

  for (const [route, what] of [["#/02/queue", "a cell"], ["#/04/majority", "a flag"]]) {
    test(`is answered where the answer stands, wherever it is held: ${what}`, async () => {
      const page = await lab.open(route, { reducedMotion: true });
      const answer = page.locator('[data-key="answer"]');
      await answer.waitFor();
      const stands = await answer.getAttribute("aria-valuenow");
      assert.equal(await field(page).inputValue(), "", "nothing is chosen at first");
      await press(page, 0.5, 2);
      assert.equal(await field(page).inputValue(), stands);
      await press(page, 0.9, -3);
      assert.equal(await field(page).inputValue(), stands);
      await closeClean(page);
    });
  }
});

describe("a question about brokers", () => {
  /** Who leads and who is in sync, as the stage says it in words. */
  const brokers = async (page) => {
    const words = await page.locator(".stage-words").textContent();
    return { leader: words.match(/Broker (\d), leader/)?.[1], inSync: words.match(/ISR \{([^}]*)\}/)?.[1] };
  };
  const name = (page, id) => page.locator(`[data-key="name/b${id}"], [data-key="actor/${id}"]`)
    .or(page.locator(".close-up .cluster-button").and(page.getByLabel(`broker ${id}`, { exact: true })));
  const choice = (page, id) => page.locator(".ask-controls").getByRole("button", { name: `broker ${id}` });
  const chosen = async (page) => {
    const pressed = page.locator('.ask-controls [aria-pressed="true"]');
    return (await pressed.allTextContents()).join(", ");
  };
  const ask = async (route, options) => {
    const page = await lab.open(route, options);
    await goToQuestion(page);
    await name(page, 3).waitFor();
    return page;
  };
  const judged = async (page) => {
    await page.getByRole("button", { name: "Check answer" }).click();
    await verdict(page).waitFor();
    await page.keyboard.press("End");
    const said = await verdict(page).innerText();
    const right = await verdict(page).evaluate((it) => it.classList.contains("right"));
    return { said, right };
  };

  test("is answered by clicks on their names: a set, wrongly", async () => {
    const page = await ask("#/04/slow", { reducedMotion: true });
    const inSync = (await brokers(page)).inSync;
    assert.equal(await chosen(page), "", "nobody is chosen yet");
    assert.ok(await page.getByRole("button", { name: "Check answer" }).isDisabled());
    for (const id of [1, 2]) await name(page, id).click();
    assert.equal(await chosen(page), "1, 2");
    await page.waitForFunction(() => document.querySelectorAll('[data-key^="answer/"]').length === 2);
    const answer = await judged(page);
    assert.ok(!answer.right);
    assert.match(answer.said, /^No, it’s brokers 1, 2 and 3\.\s+You said brokers 1 and 2\./);
    assert.equal(inSync, "1, 2, 3");
    assert.match(answer.said, /the leader only checks every 15 s/, "in the author's words");
    await closeClean(page);
  });

  test("by the buttons beside it, rightly, on a phone", async () => {
    const page = await ask("#/04/frozen", { width: 390, reducedMotion: true });
    for (const id of [1, 2]) await choice(page, id).tap();
    const answer = await judged(page);
    assert.ok(answer.right, answer.said);
    assert.match(answer.said, /^Right, it’s brokers 1 and 2\./);
    assert.doesNotMatch(answer.said, /Controller 1 fences/, "the deciding event isn't quoted");
    await closeClean(page);
  });

  test("when brokers are drawn without their logs", async () => {
    const page = await ask("#/04a/silent", { width: 390, reducedMotion: true });
    assert.match(await page.locator(".stage-words").textContent(), /Broker 1: crashed, fenced in \d s/);
    await name(page, 3).tap();
    assert.equal(await chosen(page), "3");
    await choice(page, 2).tap();
    const answer = await judged(page);
    assert.ok(answer.right, answer.said);
    await closeClean(page);
  });

  test("with keys on the stage: one broker instead of another", async () => {
    const page = await ask("#/04/survive", { reducedMotion: true });
    assert.equal(await chosen(page), "", "nobody is chosen yet");
    for (const id of [3, 2]) {
      await name(page, id).focus();
      await page.keyboard.press("Enter");
      assert.equal(await chosen(page), String(id));
    }
    const answer = await judged(page);
    const { leader } = await brokers(page);
    assert.equal(answer.right, leader === "2");
    assert.match(answer.said, new RegExp(`^Right, it’s broker ${leader}`));
    await closeClean(page);
  });
});

describe("a question about what comes of a record", () => {
  /** The answer as the run has it, once the step was played: read from the story, never written down here. */
  const told = async (page) => {
    await page.keyboard.press("End");
    const said = await verdict(page).innerText();
    return { said, right: await verdict(page).evaluate((it) => it.classList.contains("right")) };
  };
  const chosen = (page) => page.locator('.ask-controls [aria-pressed="true"]').allTextContents();

  test("is answered by clicks on the producer's name", async () => {
    const page = await lab.open("#/05/cost", { reducedMotion: true });
    await page.locator(".ask-controls").waitFor();
    assert.deepEqual(await chosen(page), [], "nothing is chosen yet");
    const name = page.locator('[data-key="actor/p1"]');
    const words = [];
    for (let clicks = 0; clicks < 4; clicks += 1) {
      await name.focus();
      await page.keyboard.press("Enter");
      words.push(...await chosen(page));
    }
    assert.deepEqual(words, ["It waits", "It is acknowledged", "It fails", "It waits"]);
    await page.waitForFunction(() => document.querySelector('[data-key="answer/p1"]'));
    await page.getByRole("button", { name: "Check answer" }).click();
    await verdict(page).waitFor();
    const { said, right } = await told(page);
    assert.ok(!right);
    assert.match(said, /^No, it fails/);
    // This is what a screen reader announces.
    await page.getByRole("group", { name: "No, it fails." }).and(page.locator(":focus")).waitFor();
    assert.match(said, /See where that is decided/);
    await closeClean(page);
  });

  test("by the words beside it, on a phone", async () => {
    const page = await lab.open("#/05/cost", { width: 390, reducedMotion: true });
    await goToQuestion(page);
    await page.locator(".ask-controls").getByRole("button", { name: "It fails" }).tap();
    await page.getByRole("button", { name: "Check answer" }).tap();
    await verdict(page).waitFor();
    const { said, right } = await told(page);
    assert.ok(right, said);
    assert.match(said, /^Right, it fails\./);
    await page.locator(".beat.open").getByText("With one of three").waitFor();
    await closeClean(page);
  });
});

describe("the question of the second beat's mark", () => {
  /** The mark before the question; the engine's answer is never written down here, it is read from the stage after. */
  async function openQuestion(options) {
    const page = await lab.open("#/tracer/promise", options);
    await page.locator(".ask-controls").waitFor();
    assert.equal(await page.locator(".ask input").inputValue(), "", "nothing is chosen yet");
    return page;
  }

  async function assertJudged(page, answer) {
    await verdict(page).waitFor();
    await isStill(page);
    const [leader] = await marks(page);
    const right = answer === leader;
    assert.equal(await verdict(page).evaluate((it) => it.classList.contains("right")), right);
    const said = await verdict(page).innerText();
    if (right) assert.match(said, new RegExp(`Right, it’s ${leader}`));
    else assert.match(said, new RegExp(`No, it’s ${leader}.\\s+You said ${answer}`));
  }

  test("End stops at the question, and \"Show me\" reveals the answer", async () => {
    const page = await openQuestion();
    const asked = await moment(page);
    await page.locator(".track").press("Home");
    assert.ok(await moment(page) < asked);
    await page.locator(".track").press("End");
    assert.equal(await moment(page), asked);

    await page.getByRole("button", { name: "Show me" }).click();
    await verdict(page).waitFor();
    await isStill(page);
    assert.match(await verdict(page).innerText(), new RegExp(`^It’s ${(await marks(page))[0]}`));
    await closeClean(page);
  });

  test("rightly, with the mouse", async () => {
    const page = await openQuestion();
    const before = (await marks(page))[0];
    // The first press chooses where it is now.
    for (let press = 0; press < 2; press += 1) await more(page).click();
    await page.getByRole("button", { name: "Check answer" }).click();
    await assertJudged(page, before + 1);
    await closeClean(page);
  });

  test("wrongly, with the mouse, and again", async () => {
    const page = await openQuestion();
    const before = (await marks(page))[0];
    await more(page).click();
    await page.getByRole("button", { name: "Check answer" }).click();
    await assertJudged(page, before);
    const at = await moment(page);
    await verdict(page).getByRole("button").click();
    assert.equal(await moment(page), at, "to look at the event that decided does not move the run");
    await page.getByRole("tab", { name: "Why" }).click();
    assert.match(await page.locator(".chain li").first().innerText(), /moves the high watermark/);
    await page.getByRole("button", { name: "Try again" }).click();
    await page.locator(".ask-controls").waitFor();
    assert.ok(await moment(page) < at, "it stands where it asks again");
    await closeClean(page);
  });

  test("by dragging the flag on the stage", async () => {
    const page = await openQuestion();
    const answer = page.locator('[data-key="answer"]');
    await answer.waitFor();
    const cell = await page.locator('[data-key^="cell/"]').first().boundingBox();
    const flag = await answer.boundingBox();
    await page.mouse.move(flag.x + 12, flag.y + 8);
    await page.mouse.down();
    await page.mouse.move(flag.x + 12 - 2 * cell.width, flag.y + 8, { steps: 8 });
    await page.mouse.up();
    const chosen = Number(await page.locator(".ask input").inputValue());
    assert.ok(chosen > 0, `the flag was moved, and stands at ${chosen}`);
    await page.getByRole("button", { name: "Check answer" }).click();
    await assertJudged(page, chosen);
    await closeClean(page);
  });

  test("by touch, on a phone", async () => {
    const page = await openQuestion({ width: 390 });
    await goToQuestion(page);
    const before = (await marks(page))[0];
    for (let press = 0; press < 3; press += 1) await more(page).tap();
    await page.getByRole("button", { name: "Check answer" }).tap();
    await assertJudged(page, before + 2);
    await closeClean(page);
  });

  test("with keys alone, from the address bar on", async () => {
    const page = await openQuestion();
    const before = (await marks(page))[0];
    const isOn = (name) => page.evaluate((name) => document.activeElement?.getAttribute("aria-label") === name, name);
    for (let tabs = 0; tabs < 60 && !await isOn("Your answer (an offset)"); tabs += 1) await page.keyboard.press("Tab");
    assert.ok(await isOn("Your answer (an offset)"), "Tab leads to the answer");
    await page.keyboard.type(String(before + 1));
    assert.equal(Number(await page.locator(".ask input").inputValue()), before + 1);
    await page.keyboard.press("Enter");
    await assertJudged(page, before + 1);
    await closeClean(page);
  });

  test("on the stage, with keys alone", async () => {
    const page = await openQuestion();
    const before = (await marks(page))[0];
    await page.locator('[data-key="answer"]').focus();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
    await assertJudged(page, before + 1);
    await closeClean(page);
  });
});

test("a mark that stays is answered with what told it", async () => {
  const page = await lab.open("#/tracer/one-fetch-late");
  for (let press = 0; press < 2; press += 1) await more(page).click();
  await page.getByRole("button", { name: "Check answer" }).click();
  await verdict(page).waitFor();
  assert.match(await verdict(page).innerText(), /No, it’s 5\.\s+You said 6/);
  await verdict(page).getByRole("button", { name: "See where that is decided" }).click();
  const told = /Broker 1 sends 1 record to broker 2, along with its high watermark, 5/;
  await page.locator(".drawer").filter({ hasText: told }).waitFor();
  await closeClean(page);
});

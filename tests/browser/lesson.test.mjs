// One beat, played, answered wrongly and rightly, by mouse, by touch and by keys alone; the drawer; acting.
import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { closeClean, isStill, launch, openPage, readOn, startSite } from "./harness.mjs";

let browser, site;
before(async () => { [browser, site] = await Promise.all([launch(), startSite()]); });
after(async () => { await browser.close(); await site.close(); });

const open = (route, options) => openPage(browser, site.address + route, options);
const moment = (page) => page.evaluate(() => Number(document.querySelector(".track").getAttribute("aria-valuenow")));
/** What the stage says of broker 1 and 2: their marks, as a screen reader hears them. */
const marks = async (page) => {
  const words = await page.locator(".stage-words").textContent();
  return [...words.matchAll(/high watermark (\d+)/g)].map((found) => Number(found[1]));
};
const verdict = (page) => page.locator(".verdict");
/** The button that answers with the next offset. */
const more = (page) => page.getByRole("button", { name: "Next offset", exact: true });

/** The story tells only what has happened: at the end it tells everything. */
async function openAtTheEnd() {
  const page = await open("#/tracer");
  await page.keyboard.press("End");
  await page.waitForFunction(() => {
    const track = document.querySelector(".track");
    return track.getAttribute("aria-valuenow") === track.getAttribute("aria-valuemax");
  });
  return page;
}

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
      const page = await open(route, { reducedMotion: true });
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
  const name = (page, id) => page.locator(`[data-key="name/b${id}"]`);
  const choice = (page, id) => page.locator(".ask-controls").getByRole("button", { name: `broker ${id}` });
  const chosen = async (page) => {
    const pressed = page.locator('.ask-controls [aria-pressed="true"]');
    return (await pressed.allTextContents()).join(", ");
  };
  const ask = async (route, options) => {
    const page = await open(route, options);
    await page.locator(".ask-controls").waitFor();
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
    assert.match(answer.said, /The deciding event came at [\d.]+ s:\s+Controller k1 fences broker 3\./);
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
    const page = await open("#/05/everybody", { reducedMotion: true });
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
    assert.match(said, /^No, it is acknowledged/);
    // This is what a screen reader announces.
    await page.getByRole("group", { name: "No, it is acknowledged." }).and(page.locator(":focus")).waitFor();
    assert.match(said, /The deciding event came earlier, at [\d.]+ s:\s+Broker 1 learns that it is now the only/);
    await closeClean(page);
  });

  test("by the words beside it, on a phone", async () => {
    const page = await open("#/05/cost", { width: 390, reducedMotion: true });
    await page.locator(".ask-controls").getByRole("button", { name: "It fails" }).tap();
    await page.getByRole("button", { name: "Check answer" }).tap();
    await verdict(page).waitFor();
    const { said, right } = await told(page);
    assert.ok(right, said);
    assert.match(said, /NOT_ENOUGH_REPLICAS/);
    await closeClean(page);
  });
});

test("a knob on the stage is turned where it stands, and turned back", async () => {
  const page = await open("#/05/floor", { reducedMotion: true });
  const isr = page.locator('.stage [data-key="isr"]');
  await isr.waitFor();
  const words = () => page.locator(".stage-words").textContent();
  assert.match(await words(), /ISR \{1\}, min 2/);
  await isr.focus();
  await page.keyboard.press("Enter");
  const act = (name) => page.locator(".acts-list").getByRole("button", { name, exact: true }).click();
  await act("ISR: min.insync.replicas=3");
  await page.waitForFunction(() => /min 3/.test(document.querySelector(".stage-words").textContent));
  await act("Undo");
  await page.waitForFunction(() => /min 2/.test(document.querySelector(".stage-words").textContent));
  assert.equal(await page.getByRole("button", { name: /unclean/ }).count(), 0, "it has not been explained yet");
  await page.evaluate(() => { location.hash = "#/05/cost"; });
  await page.locator('.stage [data-key="actor/k1"]').focus();
  await page.keyboard.press("Enter");
  await act("controller k1: unclean.leader.election.enable=true");
  await page.waitForFunction(() => /unclean elections on/.test(document.querySelector(".stage-words").textContent));
  await page.locator('.stage [data-key="actor/p1"]').focus();
  await page.keyboard.press("Enter");
  await act("producer p1: start p4 with acks=1");
  await page.waitForFunction(() => /producer p4: acks=1/.test(document.querySelector(".stage-words").textContent));
  await closeClean(page);
});

describe("the question of the second beat's mark", () => {
  /** The mark before the question; the engine's answer is never written down here, it is read from the stage after. */
  async function openQuestion(options) {
    const page = await open("#/tracer/promise", options);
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
    assert.match(said, /The deciding event came at [\d.]+ s:\s+Broker 1 moves the high watermark/);
  }

  test("End goes no further than the question", async () => {
    const page = await openQuestion();
    const asked = await moment(page);
    await page.locator(".track").press("Home");
    assert.ok(await moment(page) < asked);
    await page.locator(".track").press("End");
    assert.equal(await moment(page), asked);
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

  test("or be shown", async () => {
    const page = await openQuestion();
    await page.getByRole("button", { name: "Show me" }).click();
    await verdict(page).waitFor();
    await isStill(page);
    assert.match(await verdict(page).innerText(), new RegExp(`^It’s ${(await marks(page))[0]}`));
    await closeClean(page);
  });
});

test("a mark that stays is answered with what told it", async () => {
  const page = await open("#/tracer/one-fetch-late");
  for (let press = 0; press < 2; press += 1) await more(page).click();
  await page.getByRole("button", { name: "Check answer" }).click();
  await verdict(page).waitFor();
  assert.match(await verdict(page).innerText(), /No, it’s 5\.\s+You said 6/);
  const told = /Broker 1 sends 1 record to broker 2, along with its high watermark, 5/;
  assert.match(await verdict(page).innerText(), told);
  await closeClean(page);
});

test("the steps are walked through with Continue, and every step is reached by its address", async () => {
  const page = await open("#/tracer", { reducedMotion: true });
  const ends = [];
  for (;;) {
    await readOn(page);
    await isStill(page);
    ends.push([new URL(page.url()).hash, await moment(page)]);
    const on = page.getByRole("link", { name: "Continue" });
    if (await on.count() === 0) break;
    await on.click();
    await page.waitForFunction((hash) => location.hash !== hash, ends.at(-1)[0]);
    // The step's heading has the focus, so that who reads with the ears hears where they are.
    await page.waitForFunction(() => document.activeElement.matches(".beat.open h2"));
  }
  assert.equal(ends.length, 7);
  assert.deepEqual(ends.map(([, at]) => at), ends.map(([, at]) => at).toSorted((a, b) => a - b));
  for (const [at, [hash]] of ends.entries()) {
    if (at === 0) continue;
    const fresh = await open(hash);
    const stands = await moment(fresh);
    await closeClean(fresh);
    assert.ok(stands >= ends[at - 1][1] && stands < ends[at][1], `${hash} stands at ${stands}`);
  }
  await closeClean(page);
});

test("a link may name an event, and stands there", async () => {
  const page = await open("#/tracer/pull?at=120");
  assert.equal(await moment(page), 120);
  assert.match(await page.locator(".beat.open h2").innerText(), /The follower asks/);
  await closeClean(page);
  const beyond = await open("#/tracer?at=99999");
  assert.equal(await moment(beyond),
    await beyond.evaluate(() => Number(document.querySelector(".track").ariaValueMax)));
  await closeClean(beyond);
});

describe("a step is read", () => {
  const isToCome = (page) => page.locator(".beat.open .piece.to-come").count();
  /** At the second of its sentences, with room to scroll. */
  const begin = async (options) => {
    const page = await open("#/04/pull", options);
    await page.locator(".beat.open .piece.to-come").first().waitFor();
    return page;
  };

  test("on by scrolling to its next sentence", async () => {
    const page = await begin({ width: 820 });
    const left = await isToCome(page);
    await isStill(page);
    // A picture stands a moment before scrolling leads on.
    await page.waitForTimeout(700);
    await page.mouse.move(400, 900);
    for (let turn = 0; turn < 12 && await isToCome(page) === left; turn += 1) {
      await page.mouse.wheel(0, 60);
      await page.waitForTimeout(60);
    }
    assert.equal(await isToCome(page), left - 1);
    await closeClean(page);
  });

  test("and stays where the reader has scrolled to, while its parts still come", async () => {
    const page = await begin({ width: 390 });
    await page.locator(".beat-controls").getByRole("link", { name: "Continue" }).waitFor();
    await page.evaluate(() => { location.hash = "#/04/majority"; });
    await page.waitForFunction(() => document.activeElement.matches(".beat.open h2"));
    await page.evaluate(() => window.scrollTo(0, document.body.scrollHeight));
    // The page may grow above it; what is read stays where it is.
    const read = () => page.locator(".beat-controls").evaluate((controls) => controls.getBoundingClientRect().top);
    const at = await read();
    await page.waitForTimeout(1_100);
    assert.ok(Math.abs(await read() - at) < 120, `${at} has become ${await read()}`);
    await closeClean(page);
  });

  test("only as far as its question: Play leads to the answer", async () => {
    const page = await open("#/04/majority");
    await page.locator(".ask-controls").waitFor();
    const at = await moment(page);
    await page.getByRole("button", { name: "Play", exact: true }).click();
    await page.waitForFunction(() => document.activeElement.matches(".ask-controls *"));
    assert.equal(await moment(page), at);
    await closeClean(page);
  });
});

test("the front page leads back to where the reader was", async () => {
  const page = await open("#/04/commit");
  await page.evaluate(() => { location.hash = "#/"; });
  await page.getByRole("link", { name: /^Continue:/ }).click();
  await page.waitForFunction(() => location.hash === "#/04/commit");
  await page.locator(".ask-controls").waitFor();
  await closeClean(page);
});

test("a link to an event of an older engine opens at its step", async () => {
  const page = await open("#/04/shrink?at=5");
  assert.match(await page.locator(".beat.open h2").innerText(), /^The ISR shrinks/);
  const words = await page.locator(".stage-words").textContent();
  assert.match(words, /offsets 0 to 4/, "what the step is about is on the stage");
  await closeClean(page);
});

describe("the drawer", () => {
  test("the story follows the run: its latest sentence is in view", async () => {
    const page = await openAtTheEnd();
    const latest = page.locator(".story-line[aria-current]");
    await latest.waitFor();
    await page.waitForFunction(() => {
      const { top, bottom } = document.querySelector(".story-line[aria-current]").getBoundingClientRect();
      return top > 0 && bottom <= window.innerHeight;
    });
    await closeClean(page);
  });

  test("does not tell what is still to come", async () => {
    const page = await open("#/tracer/promise");
    assert.equal(await page.locator(".story-line:visible", { hasText: "high watermark to 6" }).count(), 0);
    await page.getByRole("button", { name: "Show me" }).click();
    await isStill(page);
    assert.equal(await page.locator(".story-line:visible", { hasText: "high watermark to 6" }).count(), 1);
    await closeClean(page);
  });

  test("has tabs that the arrows walk through", async () => {
    const page = await open("#/tracer/pull");
    const at = await moment(page);
    await page.getByRole("tab", { name: "Story" }).focus();
    const shown = [];
    for (let step = 0; step < 7; step += 1) {
      const selected = page.locator('[role="tab"][aria-selected="true"]');
      shown.push(await selected.innerText());
      const label = await page.locator("#drawer-panel").getAttribute("aria-labelledby");
      assert.equal(label, await selected.getAttribute("id"));
      await page.keyboard.press("ArrowRight");
    }
    assert.deepEqual(shown, ["Story", "Why", "Bytes", "Code", "Script", "Space-time", "Metrics"]);
    assert.equal(await page.locator('[aria-selected="true"]').innerText(), "Story", "around the end");
    assert.equal(await moment(page), at, "the arrows of a tab do not play");
    await closeClean(page);
  });

  test("a sentence of the story leads to its moment, and routine events are told when asked", async () => {
    const page = await openAtTheEnd();
    const commands = page.locator(".story-line", { hasText: "Command:" });
    assert.equal(await commands.count(), 0);
    const asked = "Broker 2 asks broker 1 for records from offset 5";
    await page.locator(".story-line", { hasText: asked }).last().click();
    assert.ok((await page.locator(".story-line[aria-current]").innerText()).includes(asked));
    await page.getByLabel("Show routine events").check();
    assert.ok(await commands.count() > 0);
    await closeClean(page);
  });

  test("why: the chain goes back to the command, and each link leads there", async () => {
    const page = await openAtTheEnd();
    await page.locator(".story-line", { hasText: "moves the high watermark to 6" }).click();
    const at = await moment(page);
    await page.getByRole("tab", { name: "Why" }).click();
    const links = page.locator(".chain > li");
    assert.match(await links.first().innerText(), /moves the high watermark to 6/);
    assert.match(await links.last().innerText(), /Command: deliver/);
    await links.nth(1).locator(".event-link").first().click();
    assert.ok(await moment(page) < at);
    await closeClean(page);
  });

  test("code: the rule's source, with the line that decided", async () => {
    const page = await openAtTheEnd();
    await page.locator(".story-line", { hasText: "moves the high watermark to 6" }).click();
    await page.getByRole("tab", { name: "Code" }).click();
    await page.locator(".code-line.marked").waitFor();
    assert.equal(await page.locator(".code-line.marked").count(), 1);
    assert.match(await page.locator(".code-line.marked").innerText(), /Advance::To\(end\)/);
    assert.match(await page.locator(".rule figcaption").innerText(), /core\/src\/rules\/high_watermark\.rs:\d+/);
    await page.waitForFunction(() => {
      const [line, panel] = [".code-line.marked", "#drawer-panel"]
        .map((selector) => document.querySelector(selector).getBoundingClientRect());
      return line.top >= panel.top && line.bottom <= Math.min(panel.bottom, innerHeight);
    });
    await closeClean(page);
  });

  test("bytes: every byte of a batch belongs to a field, and pointing at one shows the other", async () => {
    const page = await open("#/tracer/pull");
    await page.locator('[data-key^="cell/"]').first().click();
    await page.getByRole("tab", { name: "Bytes" }).click();
    await page.locator(".fields tbody tr").first().waitFor();
    const bytes = await page.locator(".byte").count();
    assert.match(await page.locator(".bytes-title").innerText(), new RegExp(`${bytes} bytes`));
    assert.equal(await page.locator('.byte[class*="field-"]').count(), bytes);
    const crc = page.locator(".fields tr", { has: page.getByRole("rowheader", { name: "CRC" }) });
    await crc.focus();
    assert.equal(await page.locator(".byte.pointed").count(), 4);
    const dumped = await page.locator(".byte.pointed").allInnerTexts();
    assert.equal(dumped.join(""), (await crc.locator("td").nth(2).innerText()).trim(), "the value is the bytes");
    await closeClean(page);
  });

  test("script: the line at work is marked, a changed text says its problems and plays", async () => {
    const page = await open("#/tracer/pull");
    await page.getByRole("tab", { name: "Script" }).click();
    assert.equal(await page.locator(".script-line[aria-current]").innerText(), "mark pull");
    await page.getByRole("button", { name: "Edit the script" }).click();
    const text = page.getByRole("textbox", { name: "Script for this run" });
    await text.fill(`${await text.inputValue()}\nsend p1 key=zoe value=+1\nfrobnicate\n`);
    assert.match(await page.locator(".problems").innerText(), /line \d+, column 1: found `frobnicate`/);
    await page.getByRole("button", { name: "Play this script" }).click();
    assert.match(await page.locator(".forked").innerText(), /This is a separate run/);
    await page.locator(".forked").getByRole("button", { name: "Back to the lesson" }).click();
    await page.locator(".forked").waitFor({ state: "detached" });
    await closeClean(page);
  });

  test("on a phone it is a sheet", async () => {
    const page = await open("#/tracer", { width: 390 });
    assert.ok(!await page.getByRole("tablist").isVisible());
    await page.getByRole("button", { name: "Look closer" }).tap();
    assert.ok(await page.getByRole("tablist").isVisible());
    await page.getByRole("tab", { name: "Why" }).tap();
    await page.getByRole("button", { name: "Close", exact: true }).tap();
    assert.ok(!await page.getByRole("tablist").isVisible());
    await closeClean(page);
  });
});

test("acting forks the run, says the first difference, and leaves the lesson as it was", async () => {
  const page = await open("#/tracer/pull");
  const at = await moment(page);
  const words = await page.locator(".stage-words").textContent();
  await page.locator(".acts summary").click();
  await page.locator(".acts-list").getByRole("button", { name: /^Send / }).click();
  await isStill(page);
  const forked = page.locator(".forked");
  assert.match(await forked.innerText(), /Your own run, from event \d+/);
  assert.match(await forked.innerText(), /First difference in your run: .+ Without your change/);
  assert.notEqual(await page.locator(".stage-words").textContent(), words);
  await page.keyboard.press("Escape");
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("f");
  await forked.waitFor({ state: "detached" });
  assert.equal(await moment(page), at);
  assert.equal(await page.locator(".stage-words").textContent(), words);
  await closeClean(page);
});

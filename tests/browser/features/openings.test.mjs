// The toys that open the lessons, on the page. web/src/toy_tests.rs plays each one's goal, dials and faults.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LESSONS, SHORT_PHONE, closeClean, everyNth, partsLoaded, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { animationFrames, layoutSettled } from "../support/waiting.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();

const inWords = (page) => page.locator(".toy > .stage > .stage-words").textContent();
const said = (page, hasText) =>
  page.locator(".toy > .stage > .stage-words", { hasText }).waitFor({ state: "attached" });
const caption = (page, hasText) => page.locator(".toy > .stage > .stage-caption", { hasText }).waitFor();
const note = (page, hasText) => page.locator(".toy-note", { hasText }).waitFor();
const dial = (page, name) => page.getByRole("slider", { name });

for (const scene of everyNth(8, LESSONS, 1)) {
  test(`"Do it for me" wins the toy of ${scene}, and "Start over" takes that back`, async () => {
    const page = await lab.open(`#/${scene}`, { reducedMotion: true });
    await button(page, "Do it for me").click();
    await page.locator(".toy-goal.is-won").waitFor();
    if (scene !== "01") {
      await button(page, "Start over").click();
      await page.locator(".toy-goal:not(.is-won)").waitFor();
    }
    await closeClean(page);
  });
}

test("04 is won with its Crash button and the keyboard, and then leads on", async () => {
  const page = await lab.open("#/04", { reducedMotion: true });
  const onward = page.getByRole("link", { name: "Find out why" });
  const fill = () => onward.evaluate((link) => getComputedStyle(link).backgroundColor);
  await button(page, "Crash broker 3").waitFor();
  const outlined = await fill();
  await button(page, "Crash broker 3").click();
  await note(page, "Start that broker again");
  assert.equal(await page.locator(".toy-tasks .is-done").count(), 1);
  assert.notEqual(await fill(), outlined);
  await button(page, "Start broker 3").click();
  await caption(page, "once all three brokers have the order");
  await dial(page, "broker 3's delay").press("End");
  await page.locator(".toy-goal.is-won").waitFor();
  await onward.click();
  await page.locator(".beat.open").waitFor();
  assert.equal(await page.locator(".toy, .toy-goal").count(), 0);
  await closeClean(page);
});

test("a toy's card starts it over with a fresh stage", async () => {
  const page = await lab.open("#/02", { reducedMotion: true });
  await button(page, "Start a new reader").click();
  await dial(page, "readers' speed").waitFor();
  // Only a dead end shows this button, and web/src/toy_tests/goals.rs plays to one.
  await page.locator(".toy-retry").dispatchEvent("click");
  await dial(page, "readers' speed").waitFor({ state: "hidden" });
  await page.locator(".toy-goal:not(.has-result)").waitFor();
  await button(page, "Start a new reader").click();
  await page.locator(".toy-goal.has-result").waitFor();
  await closeClean(page);
});

test("under reduced motion a toy waits, and Pause stops it again", async () => {
  const page = await lab.open("#/05a", { reducedMotion: true });
  const staysStill = async () => {
    const before = await inWords(page);
    await animationFrames(page, 15);
    assert.equal(await inWords(page), before);
  };
  await button(page, "Switch the cleaner on").waitFor();
  assert.equal(await dial(page, "customers").count(), 0, "it appears once the log has been cleaned");
  await staysStill();
  await axeFindsNothing(page, "a toy");
  await button(page, "Play").click();
  await said(page, /log: 2\d/);
  await button(page, "Pause").click();
  await staysStill();
  await closeClean(page);
});

test("a machine's menu works by keyboard, and gives the focus back", async () => {
  const page = await lab.open("#/04a", { reducedMotion: true });
  const machine = button(page, "Break or mend broker 1");
  await machine.press("Enter");
  await page.locator(".toy-menu button:focus").press("Escape");
  await machine.and(page.locator(":focus")).press("Enter");
  await page.locator(".toy-menu button:focus").press("Tab");
  await page.keyboard.press("Enter");
  await said(page, /Acting as leader: 2.*Broker 1 is cut off/);
  await closeClean(page);
});

test("a key that is typed stays text, and partitions can't be taken away", async () => {
  const page = await lab.open("#/03", { reducedMotion: true, clock: "real" });
  const partitions = (name) => page.getByRole("radiogroup", { name: "partitions" }).getByRole("radio", { name });
  await partitions("2").press("ArrowRight");
  await partitions("3").and(page.locator(":checked")).waitFor();
  assert.ok(await partitions("2").isDisabled());
  await page.getByLabel("Customer").waitFor();
  await button(page, "Pause").click();
  await page.getByLabel("Customer").fill("<b>Zoë #1 {}");
  await page.keyboard.press("Enter");
  await caption(page, /^The key “<b>Zoë #1 \{\}” goes to partition \d/);
  await closeClean(page);
});

test("a dial that needs a restart acts on release, and the restart shows", async () => {
  const page = await lab.open("#/01a", { reducedMotion: true });
  const slider = dial(page, "linger.ms");
  await slider.hover({ position: { x: 6, y: 12 } });
  const { x, y, width } = await slider.boundingBox();
  await page.mouse.down();
  await page.mouse.move(x + width, y + 12, { steps: 4 });
  assert.equal(await slider.getAttribute("aria-valuetext"), "5 s");
  await caption(page, "in a batch of its own");
  await page.evaluate(() => {
    const caption = document.querySelector(".stage-caption");
    new MutationObserver(() => { window.captions += caption.textContent; })
      .observe(caption, { characterData: true, childList: true, subtree: true });
  });
  await page.mouse.up();
  await caption(page, "for up to 5 s");
  assert.match(await page.evaluate(() => window.captions), /Checkout restarts/);
  await closeClean(page);
});

test("on a phone, each toy is one screen with its controls and its goal, and a dial works by touch", async () => {
  const page = await lab.open("#/glossary", { viewport: SHORT_PHONE, reducedMotion: true });
  for (const scene of [...everyNth(3, LESSONS.filter((scene) => scene !== "04")), "04"]) {
    await page.goto(`${lab.address}#/${scene}`);
    await page.locator(`.beats a[href*="#/${scene}/"]`).first().waitFor({ state: "attached" });
    await page.locator(".toy-box .picture svg text").first().waitFor();
    await partsLoaded(page);
    await page.getByRole("button", { name: "Start", exact: true }).tap();
    await page.locator(".continue").tap({ trial: true });
    await layoutSettled(page);
    const hidden = await page.evaluate(() => {
      const parts = document.querySelectorAll(".toy :is(input, .button), .toy-demo, .toy-tasks, .toy-note, .continue");
      return [...parts].filter((part) => part.checkVisibility({ visibilityProperty: true })).filter((part) => {
        const { x, y, width, height } = part.getBoundingClientRect();
        return !part.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      }).map((part) => part.outerHTML);
    });
    assert.deepEqual(hidden, [], scene);
  }
  await dial(page, "broker 3's delay").tap();
  await caption(page, "Broker 3 is slow");
  await closeClean(page);
});

// Handling a lesson's picture: the story's own actions, experiments, and the way back.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LESSONS, LOOKS, closeClean, everyNth, useLab } from "../harness.mjs";
import { actOn, handle, onCard } from "../support/actions.mjs";
import { lastMessage, openEmbed } from "../support/embed.mjs";
import { pictureProblems } from "../support/picture.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep, readOn, stepRoutes } from "../support/steps.mjs";
import { clickAsSoonAs, until } from "../support/waiting.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { inside: false, reducedMotion: true, ...options });
const caption = (page, hasText) => page.locator("figcaption", { hasText }).waitFor();
const inWords = (page) => page.locator(".stage-words").textContent();


test("experiments wait for a prediction, which the story's action then checks", async () => {
  const page = await open("#/01/pull");
  await page.locator('[data-key="actor/c1"]').click();
  await page.getByRole("dialog").getByText("Answer the question first").waitFor();
  assert.equal(await page.locator(".handle, .card-actions").count(), 0);
  await page.getByRole("spinbutton").fill("0");
  await handle(page, "Let packing poll").click();
  await page.locator(".verdict.right").waitFor();
  const saved = () => page.evaluate(() => localStorage.getItem("kafka-lab.attempt.01"));
  const before = await saved();
  await handle(page, "Crash (broker 1)").click();
  await handle(page, "Start (broker 1)").waitFor();
  await isStill(page);
  await page.getByRole("link", { name: "End the experiment" }).click();
  await page.getByRole("link", { name: "Start mailing" }).waitFor();
  assert.equal(await saved(), before);
  await handle(page, "Poll (packing)").click();
  await caption(page, "polls, and gets nothing new");
  assert.equal(await handle(page, /packing/).count(), 0, "nothing else takes the button's place");
  await closeClean(page);
});

test("a position is dragged, or moved from its card", async () => {
  const page = await open("#/02/fold");
  const position = page.locator('[data-key="position/b1/c1"]');
  await handle(page, "Let accounting poll").waitFor();
  await position.dragTo(page.locator('[data-key="cell/b1/6"]'));
  await caption(page, /Accounting.* 4 to 6/);
  await position.press("Enter");
  await button(page, "Move to offset 7 (accounting)").click();
  await handle(page, "Poll (accounting)").click();
  await caption(page, "read offset 7");
  await closeClean(page);
});

test("a record's key is deleted, a wire is cut and restored, and a box opens its card anywhere", async () => {
  const page = await open("#/05a/worth");
  await page.locator('[data-key="cell/b1/5"]').click();
  await button(page, "Delete bo (checkout)").click();
  await caption(page, "offset 8");
  await goToStep(page, "#/04/pull");
  await isStill(page);
  await page.locator('[data-key="wire/1-3"]').click();
  await page.getByRole("button", { name: /^Cut both ways/ }).click();
  await handle(page, /^Send/).click();
  await caption(page, "no answer for 1 record: the leader waits for broker 3");
  await handle(page, "Restore link 1–3").click();
  await isStill(page);
  assert.equal(await page.locator(".wire.cut").count(), 0);
  const box = await page.locator('[data-key="body/2"]').boundingBox();
  await page.mouse.click(box.x + box.width * 0.75, box.y + 8);
  await page.getByRole("dialog", { name: /^Broker 2/ }).getByRole("button", { name: /^Freeze/ }).waitFor();
  await closeClean(page);
});

test("a button works while the story plays, and keeps its slot when Crash becomes Start", async () => {
  const page = await open("#/01/append", { reducedMotion: false });
  const offset = (name) => handle(page, name).evaluate((button) => {
    const [own, body] = [button, document.querySelector('[data-key="body/1"]')].map((it) => it.getBoundingClientRect());
    return [body.right - own.right, own.top - body.top].map((length) => Math.round(10 * length / own.height));
  });
  const slot = await offset("Crash (broker 1)");
  const selector = '.handle.is-in-motion[data-placed][aria-label="Crash (broker 1)"]';
  await clickAsSoonAs(page, { selector }, () => handle(page, "Send Bo's order").click());
  assert.deepEqual(await offset("Start (broker 1)"), slot);
  await closeClean(page);
});

test("the list of steps is one press away, a skip link leads to the picture, and a picture at rest idles", async () => {
  const page = await open("#/04/pull", { reducedMotion: false });
  const other = page.getByRole("link", { name: "Back in sync" });
  assert.equal(await other.count(), 0);
  await button(page, "Scene 04 · step 1 of 9").click();
  await other.click();
  await button(page, "Scene 04 · step 7 of 9").and(page.locator('[aria-expanded="false"]')).waitFor();
  await isStill(page);
  await button(page, "Skip to the picture").press("Enter");
  await page.locator(".stage-canvas :focus").waitFor();
  await until(() => page.evaluate(async () => {
    const request = window.requestAnimationFrame;
    let requests = 0;
    window.requestAnimationFrame = (callback) => { requests += 1; return request(callback); };
    for (let frame = 0; frame < 10; frame += 1) await new Promise(request);
    window.requestAnimationFrame = request;
    return requests === 0;
  }), "the app requests no frames");
  await closeClean(page);
});

test("a client's wire is cut on the wire itself", async () => {
  const page = await open("#/02/fold");
  await handle(page, "Let accounting poll").waitFor();
  await actOn(page, await page.locator('[data-key^="wire/"][data-key*="c1"]').getAttribute("data-key"), /^Cut/);
  await caption(page, "Accounting can't get new records");
  await closeClean(page);
});

for (const [step, name, outcome] of [["07/eager", "cooperative", "2 of 6"], ["08/fences", "epoch", "for dee."]]) {
  test(`a switch replays ${step}, and Undo restores the story`, async () => {
    const page = await open(`#/${step}`);
    await readOn(page);
    await isStill(page);
    const story = await inWords(page);
    await button(page.locator(".switches"), name).click();
    await isStill(page);
    await caption(page, outcome);
    await button(page, "Undo").click();
    assert.equal(await inWords(page), story);
    await closeClean(page);
  });
}

test("an embed only has experiments if it asks for them", async (t) => {
  const plain = await openEmbed(t, lab, '<kafka-lab scene="01" panels="prose"></kafka-lab>');
  assert.equal(await plain.frame.locator(".handles").count(), 0);
  const { page, frame } = await openEmbed(t, lab, '<kafka-lab scene="01" panels="prose" experiments></kafka-lab>');
  await handle(frame, "Crash (broker 1)").click();
  await lastMessage(page, "state", { forked: true });
  await button(frame, "Back to the story").click();
  await lastMessage(page, "state", { forked: false });
  await Promise.all([plain.page, page].map(closeClean));
});

/** Runs in the page: every button is inside the picture, and covers no text and no other button. */
function handlesAreClear() {
  const boxes = (selector) => [...document.querySelectorAll(selector)].map((found) => found.getBoundingClientRect());
  const [handles, [area]] = [".handle[data-placed]", ".stage-area"].map(boxes);
  const overlaps = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  return handles.length > 0 && handles.every((own) => own.left >= area.left && own.right <= area.right
    && ![...handles, ...boxes(".stage-area svg text")].some((other) => overlaps(own, other)));
}

/** Acts on the first machine whose card allows it. A small picture has no buttons of its own. */
async function crashOrStartOnCard(page) {
  await isStill(page);
  const machines = page.locator('.stage-area :is([data-key^="name/"], [data-key^="actor/"])[role], .cluster-button');
  for (const machine of await machines.all()) {
    await machine.press("Enter");
    await page.locator(".explanation:focus").waitFor();
    const action = onCard(page, /^(Crash|Start)/);
    if (await action.count() > 0) return action.tap();
    await button(page, "Close").tap();
  }
  assert.fail("no machine can be crashed or started");
}

for (const [scene, look] of everyNth(9, LESSONS.flatMap((scene) => LOOKS.map((look) => [scene, look])))) {
  test(`experiments in ${scene} leave its picture legible at ${look.width}`, async () => {
    const page = await open(`#/${scene}`, look);
    await goToStep(page, (await stepRoutes(page))[2]);
    await readOn(page);
    await isStill(page);
    const offered = page.locator(".handle[data-placed]:not(.is-cue)");
    for (const turn of [1, 0]) {
      if (look.width === 390) {
        await crashOrStartOnCard(page);
      } else {
        await offered.first().waitFor();
        await offered.nth(turn % await offered.count()).click();
      }
      await button(page, "Undo").waitFor();
      assert.deepEqual(await pictureProblems(page, { needsSubject: false }), []);
      if (await offered.count() > 0 || look.width !== 390) await page.waitForFunction(handlesAreClear);
    }
    await closeClean(page);
  });
}

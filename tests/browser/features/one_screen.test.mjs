// What a stop does as one screen, on a phone and in a narrow embed, and what a screen reader hears of it.
import assert from "node:assert/strict";
import { test } from "node:test";

import { SHORT_PHONE, closeClean, useLab } from "../harness.mjs";
import { openEmbed } from "../support/embed.mjs";
import { moment, startsPlaying } from "../support/stage.mjs";
import { atRest, readStop } from "../support/stops.mjs";

const lab = await useLab();

async function open(route, options) {
  const page = await lab.open(route, { viewport: SHORT_PHONE, inside: false, ...options });
  await atRest(page);
  return page;
}

const button = (page, name) => page.getByRole("button", { name, exact: true });
const shownText = (page) => page.locator(".beat.open .piece:visible").allInnerTexts();
const pictureBox = (page) => page.locator(".stage-canvas").boundingBox();

async function press(page, control) {
  await control.click();
  await atRest(page);
}

test("only the stop's text is shown, and the bar replays it and goes back stop by stop", async () => {
  const page = await open("#/04/pull");
  const first = await shownText(page);
  await press(page, page.locator(".continue"));
  const [second, end] = [await shownText(page), await moment(page)];
  assert.equal(second.length, 1);
  assert.notDeepEqual(second, first);
  await startsPlaying(page, () => button(page, "Replay").tap());
  await atRest(page);
  assert.deepEqual([await shownText(page), await moment(page)], [second, end]);
  await press(page, button(page, "Back"));
  assert.deepEqual(await shownText(page), first);

  await page.evaluate(() => { location.hash = "#/04/majority"; });
  await page.locator("#beat-majority:focus").waitFor();
  await atRest(page);
  await press(page, button(page, "Back"));
  await page.locator(".beat.open > #beat-pull").waitFor({ state: "attached" });
  assert.equal(await page.locator(".to-come").count(), 0, "the step before opens at its last stop");
  await closeClean(page);
});

test("a machine's card, an experiment and the tools leave the picture as it is", async () => {
  const page = await open("#/04/pull", { reducedMotion: true });
  const box = await pictureBox(page);
  await page.locator('.stage g[role=button][data-label^="broker 2" i]').first().tap();
  const card = await page.locator(".explanation:focus").boundingBox();
  assert.ok(card.y >= box.y + box.height - 1, "the card is below the picture");
  await press(page, page.locator(".card-actions").getByRole("button", { name: /^Crash/ }));
  assert.deepEqual(await pictureBox(page), box);
  await press(page, button(page, "Undo"));
  await press(page, button(page, "Look inside"));
  assert.deepEqual(await pictureBox(page), box);
  await closeClean(page);
});

test("an attack's failure is shown with the code", async () => {
  const page = await open("#/03/build", { reducedMotion: true });
  const box = await pictureBox(page);
  await button(page, "Attack it").tap();
  await page.locator(".workshop-failure:focus").waitFor();
  await atRest(page);
  const [line, failure, text] = await Promise.all([".source-line.has-error", ".workshop-failure", ".prose"]
    .map((selector) => page.locator(selector).boundingBox()));
  assert.ok(line.y >= text.y && failure.y + failure.height <= text.y + text.height);
  await press(page, button(page, "Watch it happen"));
  assert.deepEqual(await pictureBox(page), box);
  await closeClean(page);
});

test("a narrow embed is the same card, and leaves the wheel to its host", async (t) => {
  const html = `<kafka-lab scene="05" beat="floor" panels="prose"></kafka-lab><div style="height: 3000px"></div>`;
  const { page, frame } = await openEmbed(t, lab, html, 390);
  await atRest(frame);
  const stop = await frame.evaluate(readStop);
  assert.ok(stop.showsPicture && stop.showsFirstLine && stop.showsNext && stop.pageOverflow <= 0, JSON.stringify(stop));
  const text = frame.locator(".prose");
  await text.hover();
  await page.mouse.wheel(0, 50);
  await page.waitForFunction(() => scrollY > 0);
  assert.equal(await text.evaluate((text) => text.scrollTop), 0);
  await frame.locator(".text-cue:last-child").click();
  await frame.locator(".text-cue.is-up").waitFor();
});

test("a screen reader hears each new paragraph and caption once, and is taken to a new question", async () => {
  const page = await open("#/04/pull", { viewport: undefined });
  const heard = await page.evaluateHandle(() => {
    const [heard, last] = [[], new Map()];
    new MutationObserver(() => {
      for (const region of document.querySelectorAll("[role=status], [aria-live=polite]")) {
        const text = region.textContent.trim();
        if (text && text !== last.get(region)) heard.push(text);
        last.set(region, text);
      }
    }).observe(document.body, { characterData: true, childList: true, subtree: true });
    return heard;
  });
  await press(page, page.locator(".continue"));
  const shown = await Promise.all([".being-read", ".stage-caption"].map((it) => page.locator(it).textContent()));
  const plain = (texts) => texts.map((text) => text.replaceAll("\u2060", "").replace(/\s+/g, " ").trim());
  assert.deepEqual(plain(await heard.jsonValue()), plain(shown));

  await page.evaluate(() => { location.hash = "#/04/commit"; });
  await page.locator("#beat-commit:focus").waitFor();
  await atRest(page);
  await page.locator(".transport-play").click();
  await page.locator("#ask-text:focus").waitFor();
  await closeClean(page);
});

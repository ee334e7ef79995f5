// The lab under a browser's translator, which support/translator.js imitates.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { SITE, closeClean, useLab } from "../harness.mjs";
import { attack, configure, openCanvas, select, setting } from "../support/canvas.mjs";
import { groupOf, solveDrill } from "../support/drills.mjs";
import { readOn } from "../support/steps.mjs";
import { enter, settled } from "../support/terminal.mjs";
import { animationFrames, layoutSettled, until } from "../support/waiting.mjs";
import { editor, solutionOf } from "../support/workshop.mjs";

const lab = await useLab();
const translator = readFileSync(new URL("../support/translator.js", import.meta.url), "utf8");
const open = (route) => lab.open(route, { reducedMotion: true });

/** It leaves out its quotation marks, so that the usual helpers still find their controls. */
async function translate(page) {
  await page.evaluate(`window.__translateOptions = { pre: true }; ${translator.replace("$1«$2»$3", "$1$2$3")}`);
  return page;
}

/** A lesson announces each paragraph and clears it seconds later, so two pages may not show it at the same moment. */
const recordAnnouncements = (page) => page.evaluate(() => {
  window.lastAnnouncement = "";
  new MutationObserver(() => {
    window.lastAnnouncement = document.querySelector(".paragraph-announced")?.textContent || window.lastAnnouncement;
  }).observe(document.body, { characterData: true, childList: true, subtree: true });
});

/** What the page says, to eyes and to ears. */
const textOf = async (page) => {
  await page.locator(".transport-play", { hasText: "Pause" }).waitFor({ state: "detached" });
  await page.waitForFunction(() => !document.querySelector(".paragraph-announced")?.textContent);
  await layoutSettled(page);
  return page.locator("main").evaluate((main) => `${window.lastAnnouncement}\n${main.textContent}`);
};

async function assertTranslatedAndCurrent(page) {
  const { stale, texts } = await page.evaluate(() =>
    ({ stale: window.__translate.stale(), texts: window.__translate.texts().map(({ text }) => text) }));
  assert.ok(texts.length > 20, `${texts.length} texts are translated`);
  assert.deepEqual(stale, []);
  assert.equal(await page.locator("option:not([value])").count(), 0, "an option's value would be its translation");
  assert.deepEqual(texts.filter((text) => /kafka-[\w-]+\.sh|^acks\b|\b[a-z]{2,}\.[a-z]{2,}|[a-z]=\w/.test(text)), []);
}

/** Takes the same steps on a translated page and on a plain one, which must then say the same. */
function testSteps(name, openPage, ...steps) {
  test(`${name} says the same when it is translated`, async () => {
    const pages = await Promise.all([openPage().then(translate), openPage()]);
    await Promise.all(pages.map(recordAnnouncements));
    for (const step of steps) {
      await Promise.all(pages.map(step));
      const texts = () => Promise.all(pages.map(textOf));
      // A late announcement may still be on its way to one of them.
      for (let tries = 0; tries < 5 && new Set(await texts()).size > 1; tries += 1);
      assert.equal(...await texts());
      await assertTranslatedAndCurrent(pages[0]);
    }
    await Promise.all(pages.map(closeClean));
  });
}

const pressFirst = (name) => (page) => page.getByRole("button", { name }).first().click();

test("the front page's numbers and labels keep moving", async () => {
  const page = await translate(await lab.open("#/"));
  const counters = await page.locator(".counters").textContent();
  await pressFirst("Crash a broker")(page);
  await page.getByRole("button", { name: /^Bring broker \d back$/ }).waitFor();
  await page.locator(".cluster-description", { hasText: "crashed" }).waitFor({ state: "attached" });
  await until(async () => await page.locator(".counters").textContent() !== counters, "the counters move");
  await assertTranslatedAndCurrent(page);
  await closeClean(page);
});

const hasAnnounced = (page, start) =>
  page.waitForFunction((start) => window.lastAnnouncement.startsWith(start), start);

testSteps("a lesson", () => open("#/04/shrink"), async (page) => {
  await readOn(page);
  await hasAnnounced(page, "One. The leader stops waiting for broker 3");
}, async (page) => {
  await page.locator(".continue").click();
  await hasAnnounced(page, "The link is fixed.");
});

testSteps("an exercise", () => open("#/03/build"), async (page) => {
  await editor(page).fill(solutionOf("03").replace("0x7fffffff", "0xff"));
  await pressFirst("Attack it")(page);
  await page.locator(".outcome-first").waitFor();
});

testSteps("the sandbox", () => open("#/sandbox"), async (page) => {
  await pressFirst("Terminal")(page);
  await enter(page, "stop 2\nwait 10s\nkafka-topics.sh --bootstrap-server localhost:9092 --describe");
}, (page) => page.locator('[data-entity$="checkout"]').click());

testSteps("a drill", () => open("#/drills/late-invoices?seed=1"), groupOf, pressFirst("Hint"), async (page) => {
  await solveDrill(page);
  await settled(page);
});

testSteps("the canvas", () => openCanvas(lab, "#/09/payments"), async (page) => {
  await configure(page, "cluster", { brokers: "9" });
  await attack(page);
}, async (page) => {
  await select(page, "source");
  await setting(page, "acks").click();
});

test("a sentence whose pieces were reordered comes back whole, and an untouched page isn't intercepted", async () => {
  const page = await open("#/teachers");
  const isNative = () => page.evaluate(() => String(Node.prototype.insertBefore).includes("[native code]"));
  const parts = await page.evaluateHandle(() => {
    const [sentence, noun] = ["p", "b"].map((tag) => document.createElement(tag));
    const [verb, count] = [new Text(" has lost "), new Text("2 records")];
    noun.append("Broker 1");
    sentence.append(noun, verb, count);
    document.body.append(sentence);
    return { sentence, noun, verb, count };
  });
  await animationFrames(page);
  assert.ok(await isNative());
  await parts.evaluate(({ sentence, noun, verb }) => {
    document.documentElement.lang = "de";
    verb.data = "2 Einträge verlor ";
    sentence.replaceChildren(verb, noun);
  });
  const after = await parts.evaluate(({ sentence, count }) => {
    count.nodeValue = "3 records";
    return sentence.innerHTML;
  });
  assert.deepEqual([after, await isNative()], ["<b>Broker 1</b> has lost 3 records", false]);
});

test("the app only changes the page in ways that are intercepted", () => {
  const glue = readFileSync(join(SITE, readdirSync(SITE).find((name) => /^kafka-lab-web.*\.js$/.test(name))), "utf8");
  const methods = "append|prepend|before|after|replace(With|Child|Children)|insertAdjacent\\w+|normalize|splitText";
  assert.match(glue, /\.insertBefore\(/);
  assert.doesNotMatch(glue, new RegExp(`\\.(${methods})\\(|\\.(innerText|outerHTML|data) ?=[^=]`));
});

// What release b0d71e13 saved still opens whole, where it differs from what 81ff04e5 saved. See docs/compatibility.md.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, everyNth, partsLoaded, useLab } from "../harness.mjs";
import { tab } from "../support/canvas.mjs";
import { designs, hasTitle } from "../support/designs.mjs";
import { labFrame, lastMessage, messages, openEmbed } from "../support/embed.mjs";
import { assertDesignText, assertExperiments, comeBack, loadProgress, readSample } from "../support/released.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const sample = (name) => readSample(`b0d71e13/${name}`);
const addresses = JSON.parse(sample("addresses.json"));
const storage = JSON.parse(sample("storage.json"));
const embeds = JSON.parse(String(sample("embeds.json")).replaceAll("https://LAB/", lab.address));

/** The parts that were edited on opening day, by their names there, with the scenes that they are stored under. */
const EDITED = { table: "02", election: "04a", cleaner: "05a" };

const visit = (page, address) => page.goto(lab.address + address);

/** One field of a part or a design in the sampled storage. */
function savedField(entry, field) {
  const [, lines] = storage.survived[`kafka-lab.${entry}`].match(new RegExp(`\\n${field}((?:\\n\\|.*)+)`));
  return lines.replaceAll("\n|", "\n").slice(1);
}

/** An opener has a picture, and comes before every step. `view` is a page or a frame. */
async function assertAtOpener(view, scene) {
  await partsLoaded(view);
  await view.locator(".toy svg text").first().waitFor({ state: "attached" });
  assert.equal(await view.locator(".beat.open").count(), 0, scene);
}

async function assertTally(page, ...achievements) {
  await visit(page, "#/contents");
  const tally = await page.locator(".tally").innerText();
  for (const achievement of achievements) assert.match(tally, achievement);
}

/** Opening day runs the edited code, as `whose` parts, and Kafka's partitioner. */
async function assertDayParts(page, whose) {
  const part = (name) => page.locator(".day-actions").getByRole("button", { name });
  for (const [name, scene] of Object.entries(EDITED)) {
    await page.getByText("Edit a part").click();
    await part("Kafka's partitioner").waitFor();
    await part(`${whose} ${name}`).click();
    const code = await page.locator(".day-editor textarea").inputValue();
    assert.equal(code.trim(), savedField(`part.${scene}`, "day"));
    await part("Back to the day").click();
  }
}

async function assertSurvivor(page) {
  await assertTally(page, /\b1 of \d+ scenes/, /\b2 of \d+ parts/, /survived with 3\b/);
  await visit(page, addresses.day);
  await assertDayParts(page, "your");
  await visit(page, "#/02/build");
  assert.equal(await editor(page).inputValue(), savedField("part.02", "passed"));

  await visit(page, "#/09/payments");
  await assertDesignText(page, savedField("design.payments", "design"));
  await visit(page, "#/09/own");
  await hasTitle(page, "Feeds and counts");
  const description = await (await designs(page, 1)).getByLabel("Description").inputValue();
  assert.equal(description, "Seven apps post for Zoë's readers.\n|A second line.");
  await assertDesignText(page, sample("feeds.design.txt"));
  await tab(page, "Decision record");
  assert.equal(await page.locator(".trade-off textarea").first().inputValue(), "Each feed stays in order.");
  await closeClean(page);
}

test("a browser that survived opening day has that result, its edits, its reading and its designs", async () => {
  await assertSurvivor(await comeBack(lab, storage.survived));
});

test("so does its progress file of version 3", async () => {
  await assertSurvivor(await loadProgress(lab, sample("progress-3.json"), "2 parts passed the attack again"));
});

test("links have a design of version 5, a day's parts and experiments, and leave a watched day as it is", async () => {
  const page = await comeBack(lab, storage.watched);
  await visit(page, addresses["survived day"]);
  await assertDayParts(page, "their");
  await visit(page, addresses["watched day"]);
  await page.getByText(/^0 of \d+ parts are theirs/).waitFor();
  await assertTally(page, /\b0 of \d+ parts/, /watched/);
  await visit(page, addresses.feeds);
  await hasTitle(page, "Feeds and counts");
  await assertDesignText(page, sample("feeds.design.txt"));
  await assertExperiments(lab, page, everyNth(2, Object.values(addresses.experiments)));
  await closeClean(page);
});

// scenes/opening.test.mjs opens every lesson for a newcomer.
test("a link to an opener leads there, even in a lesson that is half done", async () => {
  const page = await comeBack(lab, JSON.parse(readSample("81ff04e5/storage.json"))["half done"]);
  for (const [scene, address] of everyNth(4, Object.entries(addresses.openers))) {
    await visit(page, address);
    await page.locator(`.beats a[href*="#/${scene}/"]`).first().waitFor({ state: "attached" });
    await assertAtOpener(page, scene);
  }
  await closeClean(page);
});

test("the HTML that Share wrote embeds each opener, and opening day", async (t) => {
  const { page, frame } = await openEmbed(t, lab, embeds.day.iframe);
  const assertDay = async (view) => {
    await lastMessage(page, "ready", { scene: "opening-day" });
    await view.locator(".day svg text").first().waitFor({ state: "attached" });
  };
  const paste = async (html) => {
    await page.evaluate((html) => {
      window.heard = window.heard.filter(({ type }) => type !== "ready");
      document.body.replaceChildren(document.createRange().createContextualFragment(html));
    }, html);
    return labFrame(page);
  };
  await assertDay(frame);
  // These addresses only differ in their fragments, so the frame doesn't load again.
  for (const [scene, { iframe }] of Object.entries(embeds.openers)) {
    const address = iframe.match(/src="(.*?)"/)[1].replaceAll("&amp;", "&");
    await page.locator("iframe").evaluate((element, address) => { element.src = address; }, address);
    await lastMessage(page, "ready", { scene, opener: true });
    await assertAtOpener(frame, scene);
  }
  // Each element loads the app again, so CI only tries one.
  for (const [scene, { element }] of everyNth(17, Object.entries(embeds.openers))) {
    await assertAtOpener(await paste(element), scene);
    await lastMessage(page, "ready", { scene, opener: true });
  }
  await assertDay(await paste(embeds.day.element));
  assert.deepEqual(await messages(page, "error"), []);
  await closeClean(page);
});

// A teacher's own lesson: making it in the editor, keeping drafts, and what a learner gets from its link.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, partsLoaded, useLab } from "../harness.mjs";

const lab = await useLab();
const EXAMPLE = readFileSync(join(ROOT, "web/content/example.lesson.txt"), "utf8");

const open = (address) => lab.open(address, { reducedMotion: true, clock: "real", inside: false });
const press = (scope, name) => scope.getByRole("button", { name, exact: true }).click();
const field = (page, name) => page.getByRole("textbox", { name, exact: true });
const select = (page, name) => page.locator(`.cluster-button[data-entity="${name}"]`).first().dispatchEvent("click");
const settled = (page) => page.locator('.live[aria-busy="false"]').waitFor();

async function actAndWait(page, entity, action) {
  await settled(page);
  await select(page, entity);
  await press(page.locator(".live-popup[open]"), action);
  await press(page, "+10 s");
  await settled(page);
}

/** Returns the link and the HTML. */
async function share(page) {
  await press(page, "Share");
  const shared = await Promise.all([0, 1].map((at) => page.locator("dialog[open] textarea").nth(at).inputValue()));
  await page.keyboard.press("Escape");
  return shared;
}

const openFile = (page, buffer) =>
  page.getByLabel("Open a file").setInputFiles({ name: "a.lesson.txt", mimeType: "text/plain", buffer });

test("a recording becomes a draft that survives undo, a reload and opening another lesson", async () => {
  const page = await open("#/sandbox");
  await actAndWait(page, "broker 2", "Crash");
  await press(page, "Make a lesson");
  await field(page, "Title").fill("Mine");
  await press(page, "Remove this step");
  await press(page, "Undo edit");
  await page.reload();
  await press(page, "Source");
  const source = field(page, "The lesson's source");
  const mine = await source.inputValue();
  assert.match(mine, /title = "Mine".*mark step-1\ncrash 2\n.*wait 10s/s);
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, "Save as file")]);
  assert.equal(readFileSync(await download.path(), "utf8"), mine);

  await press(page, "Lessons");
  await openFile(page, Buffer.alloc(1 << 20, "a"));
  await page.getByText("The limit is 64 KiB").waitFor();
  await openFile(page, Buffer.from(EXAMPLE, "utf16le"));
  await page.getByText(/a\.lesson\.txt.*line 1.*save the file as UTF-8/).waitFor();
  await openFile(page, Buffer.from(`\ufeff${EXAMPLE.replaceAll("\n", "\r\n")}`, "utf16le"));
  await page.getByText("Your other drafts").waitFor();
  assert.equal(await source.inputValue(), EXAMPLE);
  await source.fill(EXAMPLE.replace("crash 1", "crsh 1"));
  assert.equal((await page.locator(".source-line.has-error").textContent()).trim(), "crsh 1");
  await press(page, "Lessons");
  await press(page, "Mine (1 step)");
  assert.equal(await source.inputValue(), mine);
  await closeClean(page);
});

test("removing a step says which challenge still starts with its commands", async () => {
  const page = await open("#/sandbox");
  await actAndWait(page, "broker 2", "Crash");
  await press(page, "Make a lesson");
  await press(page, "Sandbox");
  await actAndWait(page, "broker 2", "Start");
  await press(page, "Make it a challenge");
  await page.locator(".author-outline h2 button").first().click();
  await press(page, "Remove this step");
  await page.locator(".author-warning", { hasText: /Challenge 1.*still starts with the commands/ }).waitFor();
  await closeClean(page);
});

test("markup stays text in every field, and a damaged link says so", async () => {
  const markup = "<img/src=injected/onerror=alert(1)>";
  const fields = ["When a", "A partition", "Three copies", "Every order", "How many", "A broker that", "The controller",
    "All three", "A broker rejoins", "Repair the", "Broker 1 is", "Select broker"];
  const lesson = fields.reduce((text, start) => text.replace(start, `${markup} <script>x</script> ${start}`), EXAMPLE)
    .replace('view = "logs"', `view = "logs"\ncaption = "${markup}"\nbutton = "${markup}"`)
    .replace("mark after", `mark after\nsend checkout topic=orders partition=0 key="<img>" value="<img>"`);
  const page = await open("#/author");
  await press(page, "Lessons");
  await openFile(page, Buffer.from(lesson));
  const [link, html] = await share(page);
  assert.doesNotMatch(html, /<img/);
  for (const step of ["healthy", "crash", "after", "challenge-repair"]) {
    await page.goto(`${link}/${step}`);
    await page.locator(`.beat.open #beat-${step}`).waitFor();
    await partsLoaded(page);
    if (step === "crash") {
      await page.locator(".ask input").fill("3");
      await page.locator(".ask .primary").click();
      await page.locator(".verdict", { hasText: markup }).waitFor();
    }
    if (step === "after") {
      await page.locator(".beat.open .beat-controls button").click();
      await page.locator(".stage-caption", { hasText: markup }).waitFor();
    }
    const manualLink = ".header-nav [href$='/manual/index.html']";
    assert.equal(await page.locator(`#app :is(img, script, a:not([href^='#'], ${manualLink}))`).count(), 0, step);
  }
  assert.ok((await page.locator("h1").textContent()).startsWith(markup));
  assert.deepEqual(page.diary.requests.filter((url) => url.includes("/injected")), []);
  await page.goto(link.slice(0, -40));
  await page.getByRole("alert").getByText("damaged or cut off").waitFor();
  await closeClean(page);
});

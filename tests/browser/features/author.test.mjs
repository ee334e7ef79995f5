// A teacher's own lesson: making it in the editor, keeping drafts, and what a learner gets from its link.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { serve } from "../../../tools/server.mjs";
import { ROOT, closeClean, partsLoaded, useLab } from "../harness.mjs";
import { move } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { validStatements } from "../support/embed.mjs";
import { scratchFolder } from "../support/scratch.mjs";

const lab = await useLab();
const EXAMPLE = readFileSync(join(ROOT, "web/content/example.lesson.txt"), "utf8");

const open = (address) => lab.open(address, { reducedMotion: true, clock: "real", inside: false });
const press = (scope, name) => scope.getByRole("button", { name, exact: true }).click();
const field = (page, name) => page.getByRole("textbox", { name, exact: true });
const menu = (page, name) => page.getByRole("combobox", { name, exact: true });
const select = (page, name) => page.locator(`.cluster-button[data-entity="${name}"]`).first().dispatchEvent("click");
const settled = (page) => page.locator('.live[aria-busy="false"]').waitFor();
const proceed = (scope) => scope.locator(".beat.open .continue").click();

const isInItsStep = (controls) => controls.evaluate((element) => {
  const [inner, outer] = [element, element.closest(".beat")].map((it) => it.getBoundingClientRect());
  return inner.left >= outer.left && inner.right <= outer.right && inner.bottom <= outer.bottom;
});

async function actAndWait(page, entity, action) {
  await settled(page);
  await select(page, entity);
  await press(page.locator(".live-popup[open]"), action);
  await press(page, "+10 s");
  await settled(page);
}

async function markStep(page, number, heading, text) {
  await press(page, "Mark step");
  await page.locator(".is-open:focus-within", { hasText: `Step ${number}` }).waitFor();
  await field(page, "Text").pressSequentially(text);
  await field(page, "Heading").fill(heading);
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

test("a lesson is made in the page, and completed in an embed on another origin", async (t) => {
  const page = await open("#/author");
  await field(page, "Title").fill("Failover");
  await markStep(page, 1, "Healthy", "All is well.");
  await actAndWait(page, "broker 1", "Crash");
  await markStep(page, 2, "A crash", "It is gone.");
  await page.getByText("Your draft is saved").waitFor();
  await menu(page, "Ask about").selectOption({ label: "Number of in-sync replicas of orders-0: 3 → 2" });
  await page.getByText("The simulator's answer: 2").waitFor();
  await field(page, "After the answer").fill("The controller fenced it.");
  await markStep(page, 3, "Afterwards", "Orders flow.");
  await actAndWait(page, "broker 1", "Start");
  await press(page, "Make it a challenge");
  await press(page, "Preview");
  await field(page, "Task").fill("Get back to three copies.");
  await page.locator(".author-preview").getByText("Get back to three copies.").waitFor();
  await axeFindsNothing(page, "the editor");
  assert.ok(await isInItsStep(page.locator(".author-preview .beat > .beat-body > .beat-controls")));
  const [link, html] = await share(page);
  await page.goto(link);
  await page.locator(".one-step .beat.open", { hasText: "All is well." }).waitFor();
  assert.ok((await page.getByRole("heading", { name: "Failover" }).boundingBox()).width > 50, "the title is shown");
  await closeClean(page);

  const folder = scratchFolder();
  writeFileSync(join(folder, "index.html"), `<!doctype html><title>Course</title><link rel="icon" href="data:,">
    <script>window.heard = []; addEventListener("message", ({ data }) => heard.push(data));</script>${html}`);
  const course = await serve(folder, { headers: { "content-security-policy": `frame-src ${lab.address}` } });
  t.after(() => course.close());
  const host = await lab.open(course.address, { waitForApp: false });
  const frame = host.frameLocator("iframe");
  const heard = (type) => host.waitForFunction((it) => window.heard.find((message) => message.type === it), type)
    .then((handle) => handle.jsonValue());
  await frame.getByText("All is well.").waitFor();
  assert.ok(await isInItsStep(frame.locator(".beat > .beat-body > .beat-controls")));
  await proceed(frame);
  await frame.locator(".transport").getByText("13.000 s").first().waitFor();
  await proceed(frame);
  await frame.getByText("In 10 seconds, how many replicas of orders-0 will be in sync?").waitFor();
  await frame.locator(".ask input").fill("2");
  await frame.locator(".ask .primary").click();
  await frame.locator(".verdict.right").waitFor();
  await frame.getByText("The controller fenced it.").and(frame.locator(".being-read p")).waitFor();
  await proceed(frame);
  const name = link.match(/lesson-\w+/)[0];
  assert.equal((await heard("completed")).scene, name);
  assert.match((await heard("statement")).statement.object.id, new RegExp(`:${name}/`));
  await proceed(frame);
  await move(frame, "Broker 1", /^Start$/);
  await Promise.all([host.waitForEvent("framenavigated"), host.frames()[1].evaluate(() => location.reload())]);
  await press(frame, "Wait 10 s");
  assert.equal((await heard("challenge")).solved, true);
  assert.equal((await heard("challenge")).par, null);
  assert.ok((await validStatements(host)).includes(`completed urn:kafka-lab:${name}/ 1/1`));

  await host.reload();
  await frame.getByRole("link", { name: "A crash" }).click();
  await frame.locator(".verdict.right").waitFor();
  await closeClean(host);
});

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

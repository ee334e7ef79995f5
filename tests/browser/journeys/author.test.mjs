// A teacher's own lesson, from the editor to a learner's grade.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { serve } from "../../../tools/server.mjs";
import { closeClean, useLab } from "../harness.mjs";
import { move } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { validStatements } from "../support/embed.mjs";
import { scratchFolder } from "../support/scratch.mjs";

const lab = await useLab();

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
  for (const name of ["Lessons", "New lesson", "Lessons"]) await press(page, name);
  await page.getByRole("button", { name: /^Failover \(/ }).click();
  await page.locator(".author-library").waitFor({ state: "detached" });
  assert.equal(await field(page, "Title").inputValue(), "Failover");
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

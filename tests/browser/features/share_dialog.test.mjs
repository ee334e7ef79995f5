// The Share dialog: its link, its HTML, its preview and the pictures that it saves. Also the teachers' page.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { SITE, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { useCourse } from "../support/course.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();
const course = await useCourse(lab);
const open = (route, options) => lab.open(route, { reducedMotion: true, inside: false, ...options });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const preview = (page) => page.frameLocator(".share-preview iframe");

/** Pastes the dialog's HTML into a page on another origin. */
async function paste(page) {
  const host = await lab.open(`${course.address}other/`, { waitForApp: false, reducedMotion: true });
  await host.evaluate((html) => document.body.append(document.createRange().createContextualFragment(html)),
    await page.locator(".share-html").inputValue());
  return host;
}

test("a step's link is copied, and both kinds of HTML work on another site at the chosen height", async () => {
  const page = await open("#/04/shrink");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await button(page, "Share").press("Enter");
  await button(page, "Copy link").click();
  await page.getByText("Copied.").waitFor();
  const folder = existsSync(join(SITE, "04")) ? "04/" : "";
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), `${lab.address}${folder}#/04/shrink`);
  await button(preview(page), "Show me").click();
  await preview(page).locator(".verdict.shown").waitFor();
  assert.equal(await page.evaluate(() => localStorage.getItem("kafka-lab.attempt.04")), null);
  await axeFindsNothing(page, "the dialog");

  await page.getByLabel("Height in pixels").fill("560");
  for (const format of ["Plain iframe", "Element"]) {
    await page.getByLabel(format, { exact: true }).check();
    const host = await paste(page);
    await host.frameLocator("iframe").locator(".ask-controls").waitFor();
    assert.equal(await host.locator("iframe").evaluate((frame) => frame.clientHeight), 560, format);
    await host.context().close();
  }
  await page.keyboard.press("Escape");
  await page.locator(".share-dialog").waitFor({ state: "detached" });
  assert.equal(await page.locator(":focus").innerText(), "Share");
  await closeClean(page);
});

test("every kind of page previews itself", async () => {
  const page = await open("#/contents");
  for (const [route, selector, choice] of [
    ["04", ".toy-area", "This opener"],
    ["04/challenge-freeze", ".goals-heading", "This challenge"],
    ["sandbox", ".live-picture"],
    ["incidents/lost-after-failover", ".player"],
    ["checker?acks=1", '[name="knob.acks"][value="1"]:checked'],
    ["09/clicks", ".canvas-title", "Only the brief"],
  ]) {
    await page.goto(`${lab.address}#/${route}`);
    await page.locator(selector).waitFor({ state: "attached" });
    await button(page, /^Share( this search)?$/).click();
    if (choice) await page.getByLabel(choice).check();
    await preview(page).locator(selector).waitFor({ state: "attached" });
    assert.equal(await preview(page).getByRole("alert").filter({ hasText: /\w/ }).count(), 0, route);
    await button(page.locator(".share-dialog"), "Close").click();
  }
  await closeClean(page);
});

async function save(page, format) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, `Save as ${format}`).click()]);
  assert.match(download.suggestedFilename(), new RegExp(`^kafka-lab-[a-z-]+\\.${format.toLowerCase()}$`));
  return readFileSync(await download.path());
}

/** Runs in the page: the fraction of a screenshot that differs from the saved PNG, ignoring antialiasing. */
async function difference(files) {
  const [BLUR, SCALE, MARGIN] = [4, 2, 16];
  const [shot, saved] = await Promise.all(files.map((file) =>
    createImageBitmap(new Blob([Uint8Array.from(atob(file), (char) => char.charCodeAt(0))]))));
  const [width, height] = [shot.width, shot.height].map((size) => Math.floor(size / BLUR));
  const [left, right] = [[shot, 0, 1], [saved, MARGIN, SCALE]].map(([image, top, scale]) => {
    const context = new OffscreenCanvas(width, height).getContext("2d");
    context.imageSmoothingQuality = "high";
    context.drawImage(image, 0, top * scale, shot.width * scale, shot.height * scale, 0, 0, width, height);
    return context.getImageData(0, 0, width, height).data;
  });
  return left.filter((value, index) => Math.abs(value - right[index]) > 32).length / left.length;
}

for (const [route, look] of [["#/04/shrink", { width: 1440 }], ["#/sandbox", { theme: "dark" }]]) {
  test(`the saved picture of ${route} is self-contained and looks like the page`, async (t) => {
    const page = await open(route, look);
    await layoutSettled(page);
    // The picture is painted at the nearest pixel, but an element's screenshot starts at the one above.
    const box = await page.locator(".picture").boundingBox();
    const shot = await page.screenshot({ clip: { ...box, y: Math.round(box.y) } });
    await button(page, "Share").click();
    const svg = String(await save(page, "SVG"));
    assert.match(svg, />broker 1</);
    assert.match(svg, /Lab Mono[^}]*data:font\/woff2/);
    assert.doesNotMatch(svg, /var\(|url\((?!#|data:)|href/);
    const files = [shot, await save(page, "PNG")].map((file) => file.toString("base64"));
    const fraction = await page.evaluate(difference, files);
    t.diagnostic(`${(100 * fraction).toFixed(2)}% differs`);
    assert.ok(fraction < 0.01);
    await closeClean(page);
  });
}

test("a page that is marked as the offline file says what can't be shared", async () => {
  const page = await open("#/04");
  await page.evaluate(() => { document.documentElement.dataset.package = "offline"; });
  await button(page, "Share").click();
  assert.match(await page.getByRole("dialog").innerText(), /only works on this computer[^]*Save as PNG/);
  assert.equal(await page.locator(".share-html, .share-preview").count(), 0);
  await page.goto(`${lab.address}#/teachers`);
  await page.getByText("has no downloads").first().waitFor();
  assert.equal(await page.locator('.teachers a:not([href^="#"])').count(), 0);
  await closeClean(page);
});

test("the teachers' page offers the downloads that this build has, and no dead links", async () => {
  const page = await open("#/teachers");
  assert.equal(await page.locator(".teachers [download]").count(), existsSync(join(SITE, "downloads")) ? 2 : 0);
  for (const address of await page.locator(".teachers a").evaluateAll((links) => links.map((link) => link.href))) {
    assert.ok((await page.request.head(address)).ok(), address);
  }
  await axeFindsNothing(page, "the teachers' page");
  await page.getByRole("link", { name: "Write a lesson" }).click();
  await page.locator("h1", { hasText: "Write a lesson" }).waitFor();
  await closeClean(page);
});

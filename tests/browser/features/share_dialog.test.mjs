// The Share dialog: its link, its HTML, its preview and the pictures that it saves. Also the teachers' page.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { layoutSettled } from "../support/waiting.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { reducedMotion: true, inside: false, ...options });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const preview = (page) => page.frameLocator(".share-preview iframe");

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

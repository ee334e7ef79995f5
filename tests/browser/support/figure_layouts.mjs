// The HTML that an author copies for a figure, in the layouts that pages have, in any browser.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { serve } from "../../../tools/server.mjs";
import { launch, openPage } from "../harness.mjs";
import { scratchFolder } from "./scratch.mjs";
import { until } from "./waiting.mjs";

/** Steps from the gallery, of different views and heights. */
export const GALLERY_STEPS = ["04/pull", "01/cluster", "02/fold", "04a/silent", "07/eager", "08/transaction"];

export const LAYOUTS = {
  block: "main { max-width: 680px; margin: auto }",
  grid: "body { display: grid; place-items: center } main { display: grid }",
  flex: "body { display: flex; justify-content: center } main { flex: 1; max-width: 900px }",
  "side by side": `main { max-width: 1000px }
    section { display: flex; gap: 16px } section + section { display: grid; grid-template-columns: 1fr 1fr }`,
};

/** What Share gives for these steps. The gallery has the same, but only on the hosted site. */
export async function copyFigures(page, labAddress, steps) {
  const copied = [];
  for (const step of steps) {
    await page.goto("about:blank");
    await page.goto(`${labAddress}#/${step}`);
    await page.locator(".beat.open").waitFor();
    await page.getByRole("button", { name: "Share", exact: true }).click();
    await page.getByLabel("This step").check();
    await page.getByLabel("Figure", { exact: true }).check();
    const field = page.locator(".share-html");
    await until(async () => (await field.inputValue()).includes(" figure "), "Share has the figure's HTML");
    copied.push(await field.inputValue());
    assert.ok(copied.at(-1).includes(`beat="${step.split("/")[1]}"`), step);
  }
  return copied;
}

/** Serves a page for each layout, with the figures in pairs. Returns each layout's address. */
export async function serveLayouts(t, figures) {
  const folder = scratchFolder();
  const text = "<p>A leader appends each record to its log, and its followers fetch it from there.</p>";
  const pairs = figures.filter((_, index) => index % 2 === 0).map((_, pair) => figures.slice(2 * pair, 2 * pair + 2));
  const article = pairs.map((pair) => `<section>${pair.join("\n")}</section>`).join("\n");
  for (const [index, css] of Object.values(LAYOUTS).entries()) {
    writeFileSync(join(folder, `${index}.html`), `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
      <meta name="viewport" content="width=device-width, initial-scale=1"><style>${css}</style>
      <main><h1>Replication</h1>${text}${article}${text}</main>`);
  }
  const site = await serve(folder, { headers: { "content-security-policy": "" } });
  t.after(() => site.close());
  return Object.keys(LAYOUTS).map((layout, index) => ({ layout, address: `${site.address}${index}.html` }));
}

/** Runs in the page. */
export function measureFigures() {
  const { scrollWidth, clientWidth } = document.documentElement;
  const boxes = [...document.querySelectorAll("kafka-lab")].map((figure) => {
    const { x, y, width, height } = figure.getBoundingClientRect();
    return [x + scrollX, y + scrollY, width, height].map(Math.round);
  });
  return { overflow: scrollWidth - clientWidth, boxes };
}

/** Runs in the page. */
export const firstFigureIsLive = () => !!document.querySelector("kafka-lab").shadowRoot?.querySelector(".is-live");

const figuresAreDefined = () => !document.querySelector("kafka-lab:not(:defined)");

/** Checks that each figure's box is the same before and after it loads. `driver` can `goto`, `evaluate`, `resize`. */
export async function figuresKeepTheirBoxes(t, driver, labAddress) {
  const chromium = await launch({ headlessShell: true });
  t.after(() => chromium.close());
  const copied = await copyFigures(await openPage(chromium, labAddress, { reducedMotion: true }), labAddress,
    GALLERY_STEPS.slice(0, 3));
  await chromium.close();
  const pages = await serveLayouts(t, copied.map((html) => html.replace(/^<script src.*\n/, "")));
  for (const width of [390, 1280]) {
    await driver.resize(width);
    for (const { layout, address } of pages) {
      await driver.goto(address);
      const before = await driver.evaluate(measureFigures);
      assert.ok(before.overflow === 0 && before.boxes.every(([, , width, height]) => width > 150 && height > 250),
        `${layout} at ${width}: ${JSON.stringify(before)}`);
      await driver.evaluate((src) => {
        document.head.append(Object.assign(document.createElement("script"), { src }));
      }, `${labAddress}embed.js`);
      // Starting the simulator is slow, and nothing in its frame depends on the layout.
      await until(() => driver.evaluate(layout === "grid" ? firstFigureIsLive : figuresAreDefined), "it has loaded");
      assert.deepEqual(await driver.evaluate(measureFigures), before, `${layout} at ${width}`);
    }
  }
}

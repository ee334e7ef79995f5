// Draws each page's link preview: its title, over the picture that the engine prerendered for it.
// usage: node tools/package/previews.mjs SITE
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

import { Resvg, initWasm } from "@resvg/resvg-wasm";

import { PREVIEW, pagesOf } from "../public_address.mjs";
import { Site } from "./site.mjs";

const MARGIN = 48;
const HEADING_HEIGHT = 150;
/** The site's own subsets of these have no names, which resvg needs. */
const FONTS = [["ibm-plex-mono", 400], ["ibm-plex-sans", 400], ["source-serif-4", 600]];
const FAMILIES = ':root{--mono:"IBM Plex Mono";--sans:"IBM Plex Sans";--serif:"Source Serif 4"}';

/** @param {string} path */
const readPackaged = (path) => readFileSync(createRequire(import.meta.url).resolve(path));

/** resvg has no custom properties, `:is()`, `color-mix()` or `paint-order`. @param {string} sheet */
function forResvg(sheet) {
  // The light theme comes first.
  const tokens = new Map([...sheet.matchAll(/(--[\w-]+):([^;}]+)/g)].reverse().map(([, name, value]) => [name, value]));
  /** @type {(selector: string) => string[]} */
  const expand = (selector) => {
    const [, before, choices, after] = /^(.*?):is\(([^()]*)\)(.*)$/.exec(selector) ?? [];
    return choices ? choices.split(",").flatMap((choice) => expand(before + choice + after)) : [selector];
  };
  const rules = [...sheet.replace(/@[^{]*\{(?:[^{}]|\{[^{}]*\})*\}/g, "").matchAll(/([^{}]+)\{([^{}]*)\}/g)];
  /** @type {(selectors: string) => string[]} */
  const simpleOnes = (selectors) => selectors.split(/,(?![^(]*\))/).flatMap(expand).map((selector) => selector.trim())
    .filter((selector) => /^[\w.\s>-]+$/.test(selector));
  /** @type {(rule: RegExpExecArray) => string[][]} A rule that reads a class's colours is repeated for each class. */
  const specialise = ([, selectors, declarations]) => {
    const name = /var\((--(?:on-band|band|key|key-edge))\)/.exec(declarations)?.[1];
    if (!name) return [[selectors, declarations]];
    return rules.filter(([rule]) => rule.includes(`${name}:`)).map(([, classes, colours]) => [
      simpleOnes(classes).flatMap((outer) => simpleOnes(selectors).map((it) => `${outer} ${it},${outer}${it}`)).join(),
      declarations.replace(/var\((--[\w-]+)\)/g, (all, used) => RegExp(`${used}:([^;]+)`).exec(colours)?.[1] ?? all),
    ]);
  };
  const painting = rules.filter(([rule]) => /fill|stroke|opacity|font[-:]|--(tone|sender):/.test(rule));
  return painting.flatMap(specialise).map(([selectors, declarations]) => {
    const plain = (declarations.includes("paint-order") ? `${declarations};stroke:none` : declarations)
      .replace(/font:\s*(?:600 )?(\d+px) /, "font-size:$1;font-family:")
      // A shape's colour is inherited, and so is `color`.
      .replace(/--(tone|sender):/g, "color:")
      .replace(/color-mix\(.*?%,\s*(var\([^)]*\))\)/g, "$1")
      .replace(/var\(--(tone|sender)\)/g, "currentColor")
      .replace(/var\((--[\w-]+)\)/g, (_, name) => tokens.get(name) ?? "none");
    const simple = simpleOnes(selectors);
    return simple.length > 0 ? `${simple.join(",")}{${plain}}` : "";
  }).join("\n");
}

/**
 * The last of a page's widest pictures that has machines: of two worlds, the one that is Kafka. A toy's picture has
 * others inside it.
 * @param {string} html
 */
function pictureIn(html) {
  const found = html.matchAll(/class="first-picture wide"[^>]*>(<svg.*?<\/svg>)<\/div>/gs);
  const pictures = [...found].map(([, svg]) => svg);
  return pictures.findLast((svg) => svg.includes("machine-band")) ?? pictures.at(-1);
}

/** @type {(title: string, picture: string, style: string) => string} */
function card(title, picture, style) {
  const [heading, course = ""] = title.split(" · ");
  const [width, height] = [PREVIEW.width - 2 * MARGIN, PREVIEW.height - HEADING_HEIGHT - MARGIN / 2];
  const box = `x="${MARGIN}" y="${HEADING_HEIGHT}" width="${width}" height="${height}"`;
  // A serif letter is about half as wide as it is high.
  const size = Math.min(52, Math.floor(2 * width / heading.length));
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${PREVIEW.width}" height="${PREVIEW.height}">
    <style><![CDATA[${style}]]></style>
    <rect class="preview" width="100%" height="100%"/>
    <text class="preview-course" x="${MARGIN}" y="60">${course}</text>
    <text class="preview-title" x="${MARGIN}" y="118" font-size="${size}">${heading}</text>
    ${picture.replace(/ width="[^"]*" height="[^"]*"/, ` ${box}`)}
  </svg>`;
}

const site = new Site(process.argv[2]);
const sheets = site.assets.filter((name) => name.endsWith(".css"));
const style = forResvg(FAMILIES + [site.hashed("style.css"), ...sheets].map((name) => site.text(name)).join("")
  + ".preview{fill:var(--stage)}.preview-course{fill:var(--quiet);font-family:var(--sans);font-size:24px}"
  + ".wire-grip{opacity:0}.preview-title{fill:var(--ink);font-family:var(--serif);font-weight:600}");
const fontBuffers = FONTS.map(([name, weight]) =>
  readPackaged(`@fontsource/${name}/files/${name}-latin-${weight}-normal.woff2`));
await initWasm(readPackaged("@resvg/resvg-wasm/index_bg.wasm"));
for (const page of pagesOf(site.folder)) {
  const html = site.text(page);
  const picture = pictureIn(html) ?? pictureIn(site.text("index.html")) ?? "";
  const svg = card(/<title>(.*?)<\/title>/.exec(html)?.[1] ?? "", picture, style);
  const png = new Resvg(svg, { font: { fontBuffers } }).render().asPng();
  writeFileSync(site.path(join(dirname(page), PREVIEW.file)), png);
}

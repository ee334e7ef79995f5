// Records the README's moving picture: the front page's cluster, while a broker crashes and the others take over.
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import gifenc from "gifenc";
import { PNG } from "pngjs";

import { ROOT, launch, openPage, startSite } from "./harness.mjs";
import { pauseClock } from "./support/waiting.mjs";

const FILE = "docs/images/lab.gif";
const FRAME_MS = 100;
/** Also the index of the transparent colour, which follows the others. */
const COLOURS = 63;

/** Each frame only stores the pixels that have changed. */
function encode(frames) {
  const { width, height } = frames[0];
  const sample = Buffer.concat(frames.filter((_, index) => index % 20 === 0).map(({ data }) => data));
  const palette = gifenc.quantize(new Uint8Array(sample), COLOURS);
  const gif = gifenc.GIFEncoder();
  let previous;
  for (const { data } of frames) {
    const pixels = gifenc.applyPalette(new Uint8Array(data), palette);
    const changes = pixels.map((colour, index) => (colour === previous?.[index] ? COLOURS : colour));
    const options = previous ? { transparent: true, transparentIndex: COLOURS } : { palette: [...palette, [0, 0, 0]] };
    gif.writeFrame(changes, width, height, { ...options, delay: FRAME_MS, dispose: 1 });
    previous = pixels;
  }
  gif.finish();
  return gif.bytes();
}

const [site, browser] = await Promise.all([startSite(), launch()]);
const page = await openPage(browser, site.address, { clock: "manual" });
await page.setViewportSize({ width: 1200, height: 860 });
await page.waitForFunction(() => Number(document.querySelector(".counters b")?.textContent) >= 20);
await pauseClock(page);
const clip = await page.locator(".hero-picture").boundingBox();
const frames = [];

async function record(ms) {
  for (let elapsed = 0; elapsed < ms; elapsed += FRAME_MS) {
    await page.clock.runFor(FRAME_MS);
    frames.push(PNG.sync.read(await page.screenshot({ clip, animations: "disabled" })));
  }
}

await record(2_000);
await page.getByRole("button", { name: "Crash a broker" }).dispatchEvent("click");
await record(13_000);
await Promise.all([browser.close(), site.close()]);
const bytes = encode(frames);
writeFileSync(join(ROOT, FILE), bytes);
console.log(`${FILE}: ${frames.length} frames, ${Math.round(bytes.length / 1000)} kB`);

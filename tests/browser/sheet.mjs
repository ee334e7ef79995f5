// Puts a scene's opener and every stop of its main steps on one contact sheet, in tests/screenshots/.
// usage: node tests/browser/sheet.mjs SCENE… [WIDTH…]
import { join } from "node:path";

import { LESSONS, ROOT, SHORT_PHONE, SIZES, launch, openPage, startSite } from "./harness.mjs";
import { atRest, walkStops } from "./support/stops.mjs";

const words = process.argv.slice(2);
const [scenes, widths] = [words.filter((word) => !(word in SIZES)), words.filter((word) => word in SIZES)];
if (scenes.length === 0 || !scenes.every((scene) => LESSONS.includes(scene))) {
  console.error(`lab: name one or more of ${LESSONS.join(", ")}`);
  process.exit(2);
}

async function capture(page) {
  return `<img width="100%" src="data:image/png;base64,${(await page.screenshot()).toString("base64")}">`;
}

const site = await startSite();
const browser = await launch({ headlessShell: true });
const sheet = await browser.newPage({ viewport: { width: 2400, height: 400 } });
for (const scene of scenes) {
  for (const width of widths.length > 0 ? widths.map(Number) : [1440, 390]) {
    const viewport = width === SHORT_PHONE.width ? SHORT_PHONE : SIZES[width];
    const options = { viewport, reducedMotion: true, clock: "fast", inside: false };
    const page = await openPage(browser, `${site.address}#/${scene}`, options);
    await atRest(page);
    const images = [await capture(page)];
    await walkStops(page, async () => images.push(await capture(page)));
    await page.context().close();
    const grid = `display: grid; grid: auto / repeat(${width > 1000 ? 3 : 6}, 1fr); gap: 8px; background: gray`;
    const path = `tests/screenshots/sheet-${scene}-${width}.png`;
    await sheet.setContent(`<body style="${grid}">${images.join("")}`);
    await sheet.screenshot({ path: join(ROOT, path), fullPage: true });
    console.log(path);
  }
}
await browser.close();
await site.close();

// Reads scenes along their path and through their cards, and takes a picture at each stop, into tests/screenshots/.
// usage: node tests/browser/tour.mjs SCENE… [WIDTH…]
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";

import { ROOT, SIZES, THEMES, launch, openPage, startSite } from "./harness.mjs";
import { isStill } from "./support/stage.mjs";
import { startToy } from "./support/steps.mjs";
import { layoutSettled } from "./support/waiting.mjs";

const words = process.argv.slice(2);
const scenes = words.filter((word) => !(word in SIZES));
const chosen = words.filter((word) => word in SIZES);
const widths = (chosen.length > 0 ? chosen : Object.keys(SIZES)).map(Number);

async function settle(page) {
  await layoutSettled(page);
  await isStill(page);
  await layoutSettled(page);
}

/** Presses without scrolling, so that the picture shows where the page itself has scrolled to. */
const press = (button) => button.evaluate((element) => element.click());

/** Gives the first answer that the controls offer. It is often wrong, and a wrong answer gets the longer reply. */
async function answer(page) {
  await press(page.locator(".ask-number button").first());
  await press(page.getByRole("button", { name: "Check answer" }));
}

/** Presses what the open step offers to watch: the attack in "Build it", a challenge's solution, each myth. */
async function watchAll(page, shoot) {
  const offers = page.locator(".beat.open :is(.workshop-actions .primary, .myths button)")
    .or(page.getByRole("button", { name: "Show a solution" }));
  for (const button of await offers.all()) {
    await button.scrollIntoViewIfNeeded();
    await press(button);
    await shoot();
  }
}

async function tour(page, shoot) {
  await shoot();
  await startToy(page, press);
  const opening = page.locator(".toy-demo");
  await press(opening);
  await page.locator(".toy-goal.is-won").waitFor();
  await shoot();
  await press(page.locator(".prose .beat-controls a").first());
  const on = page.locator(".beat.open .continue");
  const more = page.locator(".to-more");
  let cardsOpened = 0;
  for (;;) {
    await shoot();
    await watchAll(page, shoot);
    const card = page.locator(".extra").nth(cardsOpened);
    if (await page.locator(".ask-controls").isVisible()) await answer(page);
    else if (await more.count() > 0) await press(more);
    else if (await card.count() > 0) await press(card).then(() => { cardsOpened += 1; });
    else if (await on.count() > 0) await press(on);
    else return;
  }
}

const site = await startSite();
const browser = await launch();
let complaints = 0;
for (const scene of scenes) {
  await Promise.all(widths.map(async (width) => {
    const folder = join(ROOT, "tests/screenshots", `tour-${scene}-${width}`);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    const options = { width, reducedMotion: true, clock: "fast", inside: false };
    const page = await openPage(browser, `${site.address}#/${scene}`, options);
    let taken = 0;
    await tour(page, async () => {
      await settle(page);
      const step = new URL(page.url()).hash.split(/[/?]/)[2] ?? "opening";
      taken += 1;
      for (const colorScheme of THEMES) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({ path: join(folder, `${String(taken).padStart(2, "0")}-${step}-${colorScheme}.png`) });
      }
    });
    console.log(`tests/screenshots/tour-${scene}-${width}/: ${taken} stops`);
    for (const line of [...page.diary.errors, ...page.diary.blocked]) {
      complaints += 1;
      console.error(`  ${scene} ${width}: ${line}`);
    }
    await page.context().close();
  }));
}
await browser.close();
await site.close();
process.exit(complaints > 0 ? 1 : 0);

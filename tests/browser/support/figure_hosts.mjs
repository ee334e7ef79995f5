// The manual's own figure on other people's pages, and what it should look like there, in any browser.
import { writeFileSync } from "node:fs";
import { join } from "node:path";

import { PNG } from "pngjs";

import { Page } from "../../../tools/manual/pages.mjs";
import { serve } from "../../../tools/server.mjs";
import { scratchFolder } from "./scratch.mjs";
import { until } from "./waiting.mjs";

const MANUAL_PAGE = new Page("docs/figures.md").codeBlocks.find(({ text }) => text.startsWith("<!doctype")).text;

/** A paragraph with links, and the figure that they drive. Its id is `fare`, and its last mark `lost`. */
export const MANUAL_FIGURE = /<p>.*<\/div>/s.exec(MANUAL_PAGE)[0];

/** Serves the manual's complete page on its own origin. It gains a tinted background, and a button for a dark one. */
export async function serveManualPage(t, labAddress) {
  const folder = scratchFolder();
  writeFileSync(join(folder, "index.html"), `${MANUAL_PAGE.replace("https://LAB/", labAddress)}
    <link rel="icon" href="data:,">
    <style>body { background: #e8f0ff } body.dark { background: #102030; color: #eee }</style>
    <button id="switch" onclick="document.body.classList.toggle('dark')">Switch</button>`);
  const site = await serve(folder, { headers: { "content-security-policy": "" } });
  t.after(() => site.close());
  return site.address;
}

/** Runs in the page. The box of the figure's picture in a screenshot, once that is live. */
function livePicture() {
  const frame = document.querySelector("#fare").shadowRoot?.querySelector(".is-live:not(:has(.row[inert])) iframe");
  if (!frame) return null;
  frame.scrollIntoView({ block: "center", behavior: "instant" });
  const { left, top, right, bottom } = frame.getBoundingClientRect();
  return [left + 1, top + 1, right - 1, bottom - 1].map((edge) => Math.round(edge * devicePixelRatio));
}

/** What keeps the picture from belonging to a page of this theme, if anything. */
function mismatch(png, [left, top, right, bottom], theme) {
  const pixel = (x, y) => png.data.subarray(4 * (y * png.width + x), 4 * (y * png.width + x) + 3);
  const isOpposite = ([red, green, blue]) => (theme === "dark" ? red + green + blue > 660 : red + green + blue < 180);
  const ground = pixel(left - 4, top);
  if (isOpposite(ground)) return `the page isn't ${theme}`;
  const corners = [pixel(left, top), pixel(right, top), pixel(left, bottom), pixel(right, bottom)];
  if (!corners.every((corner) => corner.equals(ground))) return "the frame isn't transparent";
  let [drawn, opposite] = [0, 0];
  for (let y = top; y < bottom; y += 1) {
    for (let x = left; x < right; x += 1) {
      drawn += !pixel(x, y).equals(ground);
      opposite += isOpposite(pixel(x, y));
    }
  }
  if (drawn < (right - left) * (bottom - top) / 10) return "nothing is drawn";
  return opposite > drawn / 10 ? `the picture isn't ${theme}` : undefined;
}

/** Waits until the figure is drawn in this theme, on the page's own background. A Playwright page is a `driver`. */
export async function figureBlendsIn(driver, theme) {
  let problem = "the figure isn't live";
  await until(async () => {
    const box = await driver.evaluate(livePicture);
    if (box) problem = mismatch(PNG.sync.read(Buffer.from(await driver.screenshot())), box, theme);
    return !problem;
  }, `the figure blends into a ${theme} page`).catch((cause) => { throw new Error(problem, { cause }); });
}

/** Follows the text's last link, and then the page's switch from light to dark and back. */
export async function figureFollowsPage(driver, { toDark, toLight }) {
  await figureBlendsIn(driver, "light");
  await driver.click('[data-kafka-play="lost"]');
  const caption = () => document.querySelector("#fare").shadowRoot.querySelector(".caption").textContent;
  await until(async () => await driver.evaluate(caption) === "The new leader never had it.", "it plays to the mark");
  await toDark();
  await figureBlendsIn(driver, "dark");
  await toLight();
  await figureBlendsIn(driver, "light");
}

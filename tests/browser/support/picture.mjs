// Checks that a lesson's picture is large, shows its subject and has readable labels.
import { isStill } from "./stage.mjs";
import { layoutSettled } from "./waiting.mjs";

/** Runs in the page. */
function findProblems(needsSubject) {
  const all = (selector, within = document) => [...within.querySelectorAll(selector)];
  const box = (element) => element.getBoundingClientRect();
  const intersect = (a, b) => {
    const [left, top] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
    const [width, height] = [Math.min(a.right, b.right) - left, Math.min(a.bottom, b.bottom) - top];
    return new DOMRect(left, top, Math.max(0, width), Math.max(0, height));
  };
  const area = ({ width, height }) => width * height;
  const screen = new DOMRect(0, 0, innerWidth, innerHeight);
  const problems = [];

  const parts = all(".stage-area, .toy > .stage").map((part) => area(intersect(box(part), screen)));
  const share = parts.reduce((sum, part) => sum + part, 0) / area(screen);
  // "Build it" also needs room for the code and its inputs.
  const least = document.querySelector(".workshop") ? 0.35 : 0.45;
  if (innerWidth === 1440 && share < least) problems.push(`the picture has ${Math.floor(share * 100)}% of the window`);
  if (document.documentElement.scrollWidth > innerWidth) problems.push("the page scrolls sideways");

  // Beside the stage, the prose scrolls between the header and its pinned buttons. Nothing else may be in front.
  const isWide = innerWidth > 1100;
  const header = box(document.querySelector(".header"));
  const floating = all(".scene *").filter((element) => isWide && getComputedStyle(element).position === "fixed");
  const foot = floating.find((it) => it.matches(".beat-controls"));
  const isDocked = (it) => box(it).bottom <= header.bottom
    || (it === foot && box(it).bottom === innerHeight && box(it).height < 60)
    || (it.matches(".shortcuts") && box(it).top >= innerHeight - (foot?.offsetHeight ?? 0) - 32);
  for (const element of floating.filter((it) => it.checkVisibility() && !isDocked(it))) {
    if (area(intersect(box(element), box(document.querySelector(".prose")))) > 0) {
      problems.push(`${element.className} covers the prose`);
    }
  }
  for (const canvas of all(".stage-canvas").filter(() => isWide)) {
    const isCropped = (body) => area(intersect(box(body), box(canvas))) < 0.98 * area(box(body));
    problems.push(...all('[data-key^="body/"]', canvas).filter(isCropped).map((it) => `${it.dataset.key} is cropped`));
  }

  for (const canvas of all(".stage-canvas, .cluster-canvas")) {
    const subject = canvas.querySelector(".is-subject");
    if (needsSubject && !subject) {
      problems.push("the subject isn't drawn");
    } else if (needsSubject) {
      // A subject that is larger than the picture has to fill it.
      const [whole, room] = [box(subject), intersect(box(canvas), screen)];
      const fits = Math.min(whole.width, room.width) * Math.min(whole.height, room.height);
      if (area(intersect(whole, room)) <= 0.9 * fits) problems.push("the subject is out of view");
    }
    const caption = needsSubject ? canvas.parentElement.querySelector(".stage-caption")?.textContent : "";
    for (const name of all('[data-key^="actor/p"], [data-key^="actor/c"]', canvas)) {
      const client = name.dataset.label?.split(":")[0].replace(/^(producer|consumer) /, "");
      const body = canvas.querySelector(`[data-key="${name.dataset.key.replace("actor", "body")}"]`);
      const isNamed = client && caption?.toLowerCase().includes(client);
      const isCropped = isNamed && area(intersect(box(body), box(canvas))) < 0.9 * area(box(body));
      if (isCropped) problems.push(`${client} is cropped in "${caption}"`);
    }
    // Each plane is checked by itself, because the front one covers what scrolls under it.
    for (const plane of all("svg", canvas)) {
      const labels = all("text", plane).filter((text) => text.checkVisibility({ opacityProperty: true }))
        .map((text) => ({ text: text.textContent, at: box(text) }));
      labels.forEach((first, index) => labels.slice(index + 1).forEach((second) => {
        // A text's box includes empty space above and below its letters.
        const { width, height } = intersect(first.at, second.at);
        const overlaps = width > 1 && height > (first.at.height + second.at.height) / 5;
        if (overlaps) problems.push(`"${first.text}" overlaps "${second.text}"`);
      }));
    }
  }
  return problems;
}

/** What is wrong with the picture once it has stopped, each with the page's route. */
export async function pictureProblems(page, { needsSubject }) {
  await isStill(page);
  await layoutSettled(page);
  return (await page.evaluate(findProblems, needsSubject)).map((problem) => `${new URL(page.url()).hash}: ${problem}`);
}

/** The share of the toy's box that its picture and its controls span. */
export const openerCoverage = (page) => page.evaluate(() => {
  const box = (element) => element.getBoundingClientRect();
  const parts = ".toy :is(.shape, .toy-slot)";
  const drawn = [...document.querySelectorAll(parts)].map(box).filter((it) => it.width > 0);
  const span = (low, high) => Math.max(...drawn.map((it) => it[high])) - Math.min(...drawn.map((it) => it[low]));
  const { width, height } = box(document.querySelector(".toy-area"));
  return span("left", "right") * span("top", "bottom") / (width * height);
});

/** Runs in the page. Records lie outside their SVG's own box, and a press on each must still reach it. */
export function recordsCanBePressed() {
  const records = [...document.querySelectorAll('.picture [data-key^="cell/"]')];
  return records.length > 0 && records.every((record) => {
    const { x, y, width, height } = record.getBoundingClientRect();
    return width > 24 && record.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
}

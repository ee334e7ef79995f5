// A course's page with two embeds, on an origin of its own, embedding the lab from another.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";

import { serve } from "../../../tools/server.mjs";
import { scratchFolder } from "./scratch.mjs";

const coursePage = (lab) => `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title>
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <link rel="icon" href="course.css"><link rel="stylesheet" href="course.css">
  <script src="${lab.address}embed.js" defer></script><script src="course.js" defer></script>
  <kafka-lab id="first" scene="tracer"><a href="${lab.address}tracer/">How a record is written and read</a></kafka-lab>
  <p><button id="play">Play</button> <button id="pause">Pause</button></p>
  <kafka-lab id="second" scene="02" panels="prose"><a href="${lab.address}02/">The log is the database</a></kafka-lab>
  <pre id="reports"></pre>`;

const COURSE_STYLE = "body { max-width: 880px; margin: 16px auto; } #reports { height: 600px; }";

const COURSE_SCRIPT = `
  for (const method of ["play", "pause"]) {
    document.getElementById(method).addEventListener("click", () => document.getElementById("first")[method]());
  }
  document.addEventListener("kafka-lab-ready", ({ target }) => {
    document.getElementById("reports").append(target.id, " ready\\n");
  });`;

/** Serves the course page under a strict policy of its own until the test file ends. */
export async function useCourse(lab) {
  const folder = scratchFolder();
  writeFileSync(join(folder, "index.html"), coursePage(lab));
  writeFileSync(join(folder, "course.css"), COURSE_STYLE);
  writeFileSync(join(folder, "course.js"), COURSE_SCRIPT);
  mkdirSync(join(folder, "other"));
  writeFileSync(join(folder, "other/index.html"),
    '<!doctype html><title>Another window</title><link rel="icon" href="../course.css">');
  const origin = new URL(lab.address).origin;
  const policy =
    `default-src 'none'; script-src 'self' ${origin}; style-src 'self'; img-src 'self'; frame-src 'self' ${origin}`;
  const course = await serve(folder, { headers: { "content-security-policy": policy } });
  after(() => course.close());
  return course;
}

/** The frame inside a <kafka-lab>, once its app runs. */
export async function frameOf(page, id) {
  await page.locator(`#${id}`).scrollIntoViewIfNeeded();
  const element = await page.waitForSelector(`#${id} iframe`);
  const frame = await element.contentFrame();
  await frame.waitForSelector(".stage svg .cell-box, .stage svg .ruler-number", { state: "attached" });
  return frame;
}

/** A message of the embedding protocol. */
export const ours = (type, fields = {}) => ({ ns: "kafka-lab", v: 1, id: 1, type, ...fields });

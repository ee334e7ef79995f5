// The example course on an origin of its own, embedding the lab from another.
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";

import { serve } from "../../../tools/server.mjs";
import { SITE } from "../harness.mjs";
import { scratchFolder } from "./scratch.mjs";

/** Serves the course page under a strict policy of its own until the test file ends. */
export async function useCourse(lab) {
  const folder = scratchFolder();
  cpSync(join(SITE, "example-course"), folder, { recursive: true, filter: (name) => !/\.(br|gz)$/.test(name) });
  const page = join(folder, "index.html");
  const html = readFileSync(page, "utf8").replace("../embed.js", `${lab.address}embed.js`);
  writeFileSync(page, html.replace(/<link rel="icon"[^>]*>/, '<link rel="icon" href="course.css">'));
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

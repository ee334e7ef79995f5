// "Build it": its content, and its controls.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { ROOT, SCENES } from "../harness.mjs";

const contentFile = (scene, name) => join(ROOT, "web/content", scene, name);

export const BUILD_SCENES = SCENES.filter((scene) => existsSync(contentFile(scene, "build.toml")));

/** Values from a scene's first level. */
function settings(scene, pattern) {
  const [firstLevel] = readFileSync(contentFile(scene, "build.toml"), "utf8").split("[level_two]");
  return [...firstLevel.matchAll(pattern)].map(([, value]) => value);
}

/** The names of a scene's starting points. The first is the naive one. */
export const startsOf = (scene) => settings(scene, /^name = "(.*)"/gm);

export const solutionOf = (scene) => readFileSync(
  join(ROOT, "core/crates/parts/starts", scene, `${settings(scene, /^\[solution\]\nid = "(.*)"/gm)[0]}.rhai`), "utf8");

export async function chooseRightLines(page, scene) {
  await button(page, "Choose the lines").click();
  for (const [gap, right] of settings(scene, /^right = (\d+)/gm).entries()) {
    await page.locator(`[name=line-${gap}]`).nth(Number(right)).check();
  }
}

export const button = (page, name) => page.getByRole("button", { name, exact: true });
export const editor = (page) => page.getByRole("textbox", { name: "Your code" });

/** Attacks the code in the editor, and returns the verdict's headline. */
export async function attack(page) {
  await button(page, "Attack it").click();
  await button(page, "Attack it").waitFor();
  return page.locator(".outcome-first").innerText();
}

export const PASSED = "Your code kept every promise.";

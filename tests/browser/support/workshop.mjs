// "Build it": its content, and its controls.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { ROOT, SCENES } from "../harness.mjs";

const contentFile = (scene, name) => join(ROOT, "web/content", scene, name);

export const BUILD_SCENES = SCENES.filter((scene) => existsSync(contentFile(scene, "build.toml")));

/** A scene's starting points. The first is the naive one. */
export function startsOf(scene) {
  const tables = readFileSync(contentFile(scene, "build.toml"), "utf8").split("[[start]]").slice(1);
  return tables.map((table) => ({ name: table.match(/^name = "(.*)"/m)[1], passes: /^passes = true/m.test(table) }));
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

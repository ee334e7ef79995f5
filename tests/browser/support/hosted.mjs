// The prerendered pages of the hosted site.
import { readFileSync, readdirSync } from "node:fs";
import { join, relative, sep } from "node:path";

import { SITE } from "../harness.mjs";

/** Folders of the app's pages that the site was built with: "" for the front page, "02", … */
export function builtPages() {
  return readdirSync(SITE, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.name === "index.html")
    .map((entry) => entry.parentPath ?? entry.path)
    // The example course page is not the app's.
    .filter((folder) => readFileSync(join(folder, "index.html"), "utf8").includes("kafka-lab-page"))
    .map((folder) => relative(SITE, folder).split(sep).join("/"))
    .sort();
}

/** The same with one scene for all, since scenes differ only in their content and each page takes seconds to open. */
export function pagesOfEachKind() {
  const [, ...otherScenes] = builtPages().filter((folder) => /^\d/.test(folder));
  return builtPages().filter((folder) => !otherScenes.includes(folder));
}

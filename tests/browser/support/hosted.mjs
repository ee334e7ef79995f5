// The prerendered pages of the hosted site.
import { readFileSync, readdirSync } from "node:fs";
import { join, relative, sep } from "node:path";

import { OPTIONAL_LESSONS, SITE } from "../harness.mjs";

/** Folders of the app's pages that the site was built with: "" for the front page, "02", … */
export function builtPages() {
  return readdirSync(SITE, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.name === "index.html")
    .map((entry) => entry.parentPath)
    // The example course page is not the app's.
    .filter((folder) => readFileSync(join(folder, "index.html"), "utf8").includes("kafka-lab-page"))
    .map((folder) => relative(SITE, folder).split(sep).join("/"))
    .sort();
}

/** The same with one scene and one incident, since the others differ only in content and each takes seconds to open. */
export function pagesOfEachKind() {
  const others = [/^\d/, /^incidents\//]
    .flatMap((kind) => builtPages().filter((folder) => kind.test(folder)).slice(1));
  return builtPages().filter((folder) => ![...others, ...OPTIONAL_LESSONS].includes(folder));
}

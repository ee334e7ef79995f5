// Adds the manual to a hosted build, as plain pages in manual/ that load none of the app.
// usage: node tools/manual/main.mjs SITE
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname } from "node:path";

import { Site, render } from "../package/site.mjs";
import { INDEX, Page, readSource } from "./pages.mjs";
import { renderPage, sitePath } from "./render.mjs";
import { searchLines } from "./search.mjs";

const site = new Site(process.argv[2]);

/** @type {(path: string, content: string | Buffer) => void} */
function write(path, content) {
  mkdirSync(dirname(site.path(path)), { recursive: true });
  writeFileSync(site.path(path), content);
}

// The set grows as links are followed.
const sources = new Set([INDEX]);
const sections = [];
for (const source of sources) {
  const path = sitePath(source);
  if (!path) continue;
  if (!source.endsWith(".md")) {
    write(path, readSource(source));
    continue;
  }
  const page = new Page(source);
  write(path, renderPage(page, site, path));
  sections.push(...searchLines(page, basename(path)));
  for (const { href } of page.links) sources.add(page.resolve(href)?.path ?? INDEX);
}
write("manual/search.txt", sections.join("\n"));
write("manual/manual.css", render("manual.css"));
// A released address. It is a copy, because a redirect without a script would lose the anchor.
write("teaching-guide.html", renderPage(new Page("docs/teaching.md"), site, "teaching-guide.html"));

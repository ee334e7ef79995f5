// The repository's Markdown has no dead link. release/manual.test.mjs follows those on the site.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { INDEX, Page, isManualPage, navigation } from "../../../tools/manual/pages.mjs";
import { ROOT, startSite } from "../harness.mjs";

const site = await startSite({ base: "/some/sub/path/" });
after(() => site.close());

test("every link in the repository's Markdown leads to a file, and to a heading if it names one", () => {
  // The course's content has its own kind of link, and the packages' READMEs link into their packages.
  const listing = ["ls-files", "--", "*.md", ":!web/content", ":!tools/release"];
  const paths = execFileSync("git", listing, { cwd: ROOT, encoding: "utf8" }).trim().split("\n");
  assert.ok(paths.includes(INDEX));
  const pages = new Map(paths.map((path) => [path, new Page(path)]));
  const leadsNowhere = ({ path, anchor }) =>
    !existsSync(join(ROOT, path)) || (anchor && !pages.get(path)?.headings.some(({ id }) => id === anchor));
  const dead = [...pages.values()].flatMap((page) => page.links
    .filter(({ href }) => page.resolve(href) && leadsNowhere(page.resolve(href)))
    .map(({ href }) => `${page.path}: ${href}`));
  assert.deepEqual(dead, []);
});

test("the manual's first page lists all of the others", () => {
  const pages = readdirSync(join(ROOT, "docs")).map((name) => `docs/${name}`).filter(isManualPage);
  const listed = navigation().flatMap((group) => group.pages).map(({ path }) => path);
  assert.deepEqual([INDEX, ...listed].sort(), pages.sort());
});

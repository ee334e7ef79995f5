// Saving a file updates the open page. The sources are a copy without a Cargo workspace, so no Rust can be compiled.
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { startDevServer } from "../../../tools/dev/server.mjs";
import { ROOT, SITE, launch, openPage } from "../harness.mjs";

const root = mkdtempSync(join(tmpdir(), "kafka-lab-"));
let browser, server, page;

before(async () => {
  for (const name of ["web", "index.html"]) cpSync(join(ROOT, name), join(root, name), { recursive: true });
  for (const name of ["core", "tests"]) symlinkSync(join(ROOT, name), join(root, name));
  const site = join(root, "site");
  cpSync(SITE, site, { recursive: true });
  const paths = { root, target: process.env.LAB_TARGET, site };
  [browser, server] = await Promise.all([launch(), startDevServer(paths, 0)]);
  page = await openPage(browser, `${server.address}#/tracer`);
});

after(async () => {
  await Promise.all([browser.close(), server.close()]);
  rmSync(root, { recursive: true });
});

/** Saves as many editors do, by renaming a new file over the old one. */
function edit(path, change) {
  const file = join(root, path);
  writeFileSync(`${file}~`, change(readFileSync(file, "utf8")));
  renameSync(`${file}~`, file);
}

test("a style sheet is replaced without reloading the page", async () => {
  const loadedAt = await page.evaluate(() => performance.timeOrigin);
  edit("web/style/base.css", (css) => `${css}\nbody { tab-size: 13; }`);
  await page.waitForFunction(() => getComputedStyle(document.body).tabSize === "13");
  assert.equal(await page.evaluate(() => performance.timeOrigin), loadedAt);
});

test("a mistake in the prose is shown on the page, and fixing it shows the new text", async () => {
  const prose = "web/content/tracer/prose.md";
  edit(prose, (text) => text.replace("\n\n", "\n\nA [new](no-such-noun) sentence. "));
  await page.locator("#build-status", { hasText: /tracer: prose\.md: line 3: `no-such-noun`/ }).waitFor();
  edit(prose, (text) => text.replace("no-such-noun", "data"));
  await page.locator(".beat.open", { hasText: "A new sentence." }).waitFor();
  assert.equal(await page.locator("#build-status").textContent(), "");
});

// The files of the hosted site, checked without a browser.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { describe, test } from "node:test";

import { PAGES, ROOT, SITE } from "../harness.mjs";
import { builtPages } from "../support/hosted.mjs";
import { TARGET } from "../support/measures.mjs";

test("the table of sizes finds every part of the site", () => {
  const table = execFileSync("node", [join(ROOT, "tools/sizes.mjs"), "--table", SITE], { encoding: "utf8" });
  assert.match(table, /^downloads \(2\).*^main wasm \(1\)/ms);
  assert.doesNotMatch(table, /\(0\)/);
});

test("the site has the licences of the lab, its fonts and its crates", () => {
  const licences = readFileSync(join(SITE, "licences.txt"), "utf8");
  const fonts = readdirSync(join(ROOT, "web/assets/fonts")).filter((name) => name.endsWith(".txt"));
  for (const path of ["LICENSE", ...fonts.map((name) => `web/assets/fonts/${name}`)]) {
    assert.ok(licences.includes(readFileSync(join(ROOT, path), "utf8").replaceAll("\r", "").trim()), path);
  }
  // Crates of the app, the interpreter and the worker.
  for (const name of ["leptos", "rhai", "snap"]) assert.ok(licences.includes(`/crates/${name}/`), name);
  for (const terms of ["Permission is hereby granted", "Redistributions in binary form"]) {
    assert.ok(licences.includes(terms), terms);
  }
});

test("a page names the loader, and of the packs only the few that it starts with", () => {
  const chunks = readdirSync(SITE).filter((name) => /^pack_.*\.wasm$/.test(name));
  const loader = readdirSync(SITE).find((name) => /^later-.*\.js$/.test(name));
  assert.ok(chunks.length > 0 && loader, "there are both");
  for (const folder of builtPages()) {
    const html = readFileSync(join(SITE, folder, "index.html"), "utf8");
    const [attribute, early] = html.match(/data-packs="(.*?)"/);
    assert.ok(early.split(" ").length < chunks.length / 3, `/${folder} starts with ${early}`);
    for (const chunk of chunks) assert.ok(!html.replace(attribute, "").includes(chunk), `/${folder} names ${chunk}`);
    assert.ok(html.includes(`/${loader}"`), `/${folder} names ${loader}`);
  }
});

test("the page for missing files loads nothing, and isn't taken for a new build", () => {
  assert.doesNotMatch(readFileSync(join(SITE, "404.html"), "utf8"), /<link|<script|kafka-lab-page/);
});

test("every page is prerendered", () => {
  const incidents = builtPages().filter((folder) => folder.startsWith("incidents/"));
  assert.deepEqual(builtPages().filter((folder) => !incidents.includes(folder)), PAGES);
  assert.equal(incidents.length, readdirSync(join(ROOT, "web/content/incidents")).length);
});

describe("the files", () => {
  test("name no place on the machine that they were built on", () => {
    const places = [ROOT, TARGET, process.env.CARGO_HOME ?? join(homedir(), ".cargo"), join(homedir(), ".rustup")];
    for (const entry of readdirSync(SITE, { withFileTypes: true, recursive: true })) {
      if (!entry.isFile() || /\.(br|gz)$/.test(entry.name)) continue;
      const bytes = readFileSync(join(entry.parentPath, entry.name));
      for (const place of places) assert.ok(!bytes.includes(place), `${entry.name} has ${place} in it`);
    }
  });

  for (const folder of builtPages()) {
    const html = readFileSync(join(SITE, folder, "index.html"), "utf8");

    test(`/${folder} has no inline script, no style attribute and no handler`, () => {
      assert.doesNotMatch(html, /<[^>]+\sstyle=/);
      assert.doesNotMatch(html, /<style/);
      assert.doesNotMatch(html, /<[^>]+\son\w+=/);
      for (const [script] of html.matchAll(/<script[^>]*>[^<]*/g)) assert.match(script, /src="[^"]+">$/);
    });

    test(`/${folder} names no other origin`, () => {
      const named = [...html.matchAll(/(?:src|href)="([^"]*)"/g)].map((found) => found[1]);
      const outside = named.filter((address) => /^(\w+:|\/)/.test(address));
      // A link is the reader's own step; everything that a page loads by itself is relative.
      const links = [...html.matchAll(/<a [^>]*href="([^"]*)"/g)].map((found) => found[1]);
      assert.deepEqual(outside.filter((address) => !links.includes(address)), []);
    });
  }
});

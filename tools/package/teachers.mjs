// Adds what the teachers' page needs to a hosted build: the package builder and the teaching guide.
// usage: node tools/package/teachers.mjs SITE
import { readFileSync, writeFileSync } from "node:fs";

import { Marked } from "marked";

import { bundle } from "./bundle.mjs";
import { Site, render, templatePath } from "./site.mjs";

const markdown = new Marked({
  renderer: {
    heading({ depth, text, tokens }) {
      const id = text.toLowerCase().replace(/\W+/g, "-");
      return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>`;
    },
    // The rest of the manual isn't hosted.
    link({ href, tokens }) {
      const file = /^[\w-]+\.md/.exec(href);
      return file ? `${this.parser.parseInline(tokens)} (<code>docs/${file[0]}</code> in the repository)` : false;
    },
    codespan: ({ text }) => /^#\/[\w/-]+$/.test(text) && `<a href="./${text}"><code>${text}</code></a>`,
  },
});

const site = new Site(process.argv[2]);
const body = await markdown.parse(readFileSync(new URL("../../docs/teaching.md", import.meta.url), "utf8"));
const [icon, style, early] = ["icon.svg", "style.css", "early.js"].map((name) => site.hashed(name));
writeFileSync(site.path("teaching-guide.html"), render("guide.html", { body, icon, style, early }));
writeFileSync(site.path("teaching-guide.css"), render("guide.css"));
writeFileSync(site.path("scorm-builder.js"), bundle(templatePath("builder.mjs"), "iife"));

// The manual's Markdown: its pages, their headings, and where their links lead.
import { readFileSync } from "node:fs";
import { posix } from "node:path";

import { Marked } from "marked";

/** @import { Token, Tokens } from "marked" */

/** The manual's first page. Its lists of links are the navigation of every other page. */
export const INDEX = "docs/README.md";

/** @param {string} path From the root of the repository, as are all paths here. */
export const readSource = (path) => readFileSync(new URL(`../../${path}`, import.meta.url));

/** @param {Token[]} tokens Every token, at any depth. */
function flatten(tokens) {
  /** @type {Token[]} */
  const all = [];
  new Marked().walkTokens(tokens, (token) => { all.push(token); });
  return all;
}

/** @type {(tokens: Token[]) => string} */
const plainText = (tokens) =>
  tokens.map((token) => ("tokens" in token && token.tokens ? plainText(token.tokens) : "text" in token && token.text))
    .filter(Boolean).join("");

export class Page {
  /** @param {string} path */
  constructor(path) {
    this.path = path;
    this.tokens = new Marked().lexer(readSource(path).toString());
    const all = flatten(this.tokens);
    this.links = /** @type {(Tokens.Link | Tokens.Image)[]} */
      (all.filter(({ type }) => type === "link" || type === "image"));
    this.codeBlocks = /** @type {Tokens.Code[]} */ (all.filter(({ type }) => type === "code"));
    /** @type {string[]} */
    const slugs = [];
    /** The ids are GitHub's, so that one link works there and on the site. */
    this.headings = /** @type {Tokens.Heading[]} */ (all.filter(({ type }) => type === "heading")).map((token) => {
      const text = plainText(token.tokens);
      const slug = text.toLowerCase().replace(/[^\p{L}\p{N}_ -]/gu, "").replaceAll(" ", "-");
      const repeats = slugs.filter((earlier) => earlier === slug).length;
      slugs.push(slug);
      return { token, text, id: repeats > 0 ? `${slug}-${repeats}` : slug };
    });
  }

  /**
   * The file and the anchor that a link names, or undefined if it leaves the repository.
   * @param {string} href
   */
  resolve(href) {
    if (/^\w+:/.test(href)) return undefined;
    const [file, anchor = ""] = href.split("#");
    return { path: file ? posix.join(posix.dirname(this.path), file) : this.path, anchor };
  }
}

/**
 * Whether a file is a page for users. Those for contributors, in docs/dev/, stay in the repository.
 * @param {string} path
 */
export const isManualPage = (path) => /^docs\/[\w-]+\.md$/.test(path);

/** The pages in the index's tables, by the heading that they are under. */
export function navigation() {
  const index = new Page(INDEX);
  /** @type {{ heading: string, pages: { path: string, name: string }[] }[]} */
  const groups = [];
  for (const token of index.tokens) {
    if (token.type === "heading") groups.push({ heading: token.text, pages: [] });
    if (token.type !== "table") continue;
    for (const [cell] of /** @type {Tokens.Table} */ (token).rows) {
      const link = /** @type {Tokens.Link | undefined} */ (cell.tokens.find(({ type }) => type === "link"));
      const path = link && index.resolve(link.href)?.path;
      if (path && isManualPage(path)) groups.at(-1)?.pages.push({ path, name: link.text });
    }
  }
  return groups.filter(({ pages }) => pages.length > 0);
}

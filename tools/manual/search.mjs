// The manual's sections, for the site's search (web/compiler/src/search/).
import { Marked } from "marked";

/** @import { Token } from "marked" */
/** @import { Page } from "./pages.mjs" */

/** A section's start says what it is about. The search reads its whole index for each key, so the rest is left out. */
const SUMMARY_CHARS_MAX = 400;

/** @type {(tokens: Token[], type: string) => string[]} */
function textsOf(tokens, type) {
  /** @type {string[]} */
  const texts = [];
  new Marked().walkTokens(tokens, (token) => {
    if (token.type === type && "text" in token) texts.push(token.text);
  });
  return texts;
}

/**
 * A line for each section: its address, its title, its start and its names in code, with tabs between them.
 * @param {Page} page
 * @param {string} address The page's, from the manual's folder.
 */
export function searchLines(page, address) {
  const starts = page.headings.map(({ token }) => page.tokens.indexOf(token));
  return page.headings.map(({ id, text }, index) => {
    const tokens = page.tokens.slice(starts[index] + 1, starts[index + 1]);
    const prose = textsOf(tokens, "paragraph").join(" ").replace(/!\[.*?\]\(.*?\)|\]\(.*?\)|[[*`]/gs, "");
    const summary = prose.slice(0, SUMMARY_CHARS_MAX).replace(/(\.) [^.]*$/s, "$1");
    const names = [...new Set(textsOf(tokens, "codespan"))].join(" ");
    const [target, title] = index === 0 ? [address, text] : [`${address}#${id}`, `${page.headings[0].text}: ${text}`];
    return [target, title, summary, names].map((field) => field.replace(/\s+/g, " ").trim()).join("\t");
  });
}

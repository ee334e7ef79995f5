// Tells a built site its public address, for link previews and the link on its 404 page. It may only use Node.
import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { basename, join, sep } from "node:path";
import { brotliCompressSync, gzipSync } from "node:zlib";

/** The picture in each page's folder. */
export const PREVIEW = { file: "preview.png", width: 1200, height: 630 };

/** @param {string} site The paths of the lab's own pages, within the site. */
export const pagesOf = (site) => readdirSync(site, { recursive: true, encoding: "utf8" }).sort()
  .filter((path) => basename(path) === "index.html")
  .filter((path) => readFileSync(join(site, path), "utf8").includes('name="kafka-lab-page"'));

/**
 * The address of the site's folder, ending in a slash. Throws if the text can't be one.
 * @param {string} text
 */
export function parseAddress(text) {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.search || url.hash || url.username) {
    throw new Error(`--url takes the site's public address, such as https://example.org/lab/, found '${text}'`);
  }
  return url.origin + url.pathname.replace(/(\/index\.html|\/)?$/, "/");
}

/** @type {(path: string, html: string) => void} Updates its compressed copies too, if it has any. */
function writePage(path, html) {
  writeFileSync(path, html);
  if (existsSync(`${path}.gz`)) writeFileSync(`${path}.gz`, gzipSync(html));
  if (existsSync(`${path}.br`)) writeFileSync(`${path}.br`, brotliCompressSync(html));
}

/** @type {(site: string, address: string) => void} Replaces any earlier address. */
export function setAddress(site, address) {
  for (const page of pagesOf(site)) {
    const url = (address + page.replaceAll(sep, "/").replace("index.html", "")).replaceAll("&", "&amp;");
    const { file, width, height } = PREVIEW;
    const tags = Object.entries({ url, image: url + file, "image:width": width, "image:height": height })
      .map(([name, value]) => `<meta property="og:${name}" content="${value}">`);
    const path = join(site, page);
    const html = readFileSync(path, "utf8")
      .replace(/<meta property="og:(url|image)[^>]*>/g, "")
      .replace('<meta property="og:title"', (title) => tags.join("") + title);
    writePage(path, html);
  }
  const notFound = join(site, "404.html");
  const link = `<a href="${address.replaceAll("&", "&amp;")}"`;
  writePage(notFound, readFileSync(notFound, "utf8").replace(/<a href="[^"]*"/, () => link));
}

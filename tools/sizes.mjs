// Compresses the built site's files, or prints their sizes. What a page downloads depends on the code that it runs, so
// that is measured in a browser (tests/browser/release/pages.test.mjs).
// usage: node tools/sizes.mjs (--compress | --table) FOLDER
import { existsSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

/** A file belongs to the first part that matches its path. */
const PARTS = {
  downloads: /^downloads\//,
  manual: /^manual\//,
  pages: /\.html$/,
  "main wasm": /_bg\.wasm$/,
  "wasm packs": /^pack_/,
  worker: /^worker-/,
  content: /\.bin$/,
  scripts: /\.js$/,
  "style sheets": /\.css$/,
  fonts: /\.woff2$/,
  "link previews": /preview\.png$/,
  other: /./,
};
const COMPRESSIBLE = /\.(html|js|css|wasm|json|svg|txt|bin)$/;

/**
 * Writes a file's compressed copies. The work runs in Node's thread pool, so concurrent calls use several cores.
 * @param {string} path
 */
async function compress(path) {
  const raw = readFileSync(path);
  // Small blocks follow a wasm's sections more closely, and short distances get their own codes: 0.1 to 0.2 % less.
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY,
    [constants.BROTLI_PARAM_SIZE_HINT]: raw.length,
    [constants.BROTLI_PARAM_LGBLOCK]: 16,
    [constants.BROTLI_PARAM_NDIRECT]: 15,
  };
  const [br, gz] = await Promise.all([promisify(brotliCompress)(raw, { params }), promisify(gzip)(raw, { level: 9 })]);
  if (br.length < raw.length) writeFileSync(`${path}.br`, br);
  if (gz.length < raw.length) writeFileSync(`${path}.gz`, gz);
}

/** @param {string} folder */
const filesIn = (folder) =>
  readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && !/\.(br|gz)$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();

/** @param {string} folder */
function printTable(folder) {
  /** @type {(name: string, cells: string[]) => void} */
  const printRow = (name, cells) => console.log(name.padEnd(24) + cells.map((cell) => cell.padStart(9)).join(""));
  /** @param {string} path */
  const partOf = (path) => Object.entries(PARTS).find(([, pattern]) => pattern.test(relative(folder, path)))?.[0];
  const files = filesIn(folder);
  printRow("size in KiB", ["raw", "gzip", "brotli"]);
  for (const part of Object.keys(PARTS)) {
    const paths = files.filter((path) => partOf(path) === part);
    const totals = ["", ".gz", ".br"].map((ending) =>
      paths.reduce((sum, path) => sum + statSync(existsSync(path + ending) ? path + ending : path).size, 0));
    printRow(`${part} (${paths.length})`, totals.map((bytes) => (bytes / 1024).toFixed(1)));
  }
}

const [mode, folder] = process.argv.slice(2);
if (folder && mode === "--table") {
  printTable(folder);
} else if (folder && mode === "--compress") {
  const paths = filesIn(folder).filter((path) => COMPRESSIBLE.test(path));
  // Largest first, so that the last file doesn't keep one core busy while the others are idle.
  await Promise.all(paths.sort((a, b) => statSync(b).size - statSync(a).size).map(compress));
} else {
  console.error("usage: node tools/sizes.mjs (--compress | --table) FOLDER");
  process.exit(2);
}

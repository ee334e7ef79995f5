// Prints the licences of everything in the hosted site: the lab, its fonts, and the crates that its wasm depends on.
// With --program, it prints those of the native program instead.
// usage: node tools/licences.mjs [--program]      from the root of the repository
import { execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * @typedef {object} Crate A package from `cargo metadata`.
 * @property {string} name
 * @property {string} version
 * @property {string | null} source Null for the lab's own crates.
 * @property {string | null} license
 * @property {string[]} authors
 * @property {string} manifest_path
 */

const IS_PROGRAM = process.argv.includes("--program");
const TARGET = IS_PROGRAM
  ? execFileSync("rustc", ["--print", "host-tuple"], { encoding: "utf8" }).trim()
  : "wasm32-unknown-unknown";
const PACKAGES = IS_PROGRAM ? ["kafka-lab"] : ["kafka-lab-web", "kafka-lab-worker"];
const FEATURES = IS_PROGRAM ? "kafka-lab/cli" : "kafka-lab-web/csr";
const FONTS = "web/assets/fonts";
/** Licences whose standard terms are printed once, for crates that are published without a licence file. */
const STANDARD_TERMS = /\b(MIT|Apache-2\.0)\b/;

/** @param {string[]} words */
const cargo = (...words) => execFileSync("cargo", [...words, "--locked", "--quiet", `--features=${FEATURES}`],
  { encoding: "utf8", maxBuffer: Infinity });

/** @returns {Crate[]} */
function bundledCrates() {
  // Only `cargo tree` resolves features for the chosen packages, and only `cargo metadata` says where a crate is.
  const tree = cargo("tree", ...PACKAGES.map((name) => `--package=${name}`), `--target=${TARGET}`,
    "--edges=normal,no-proc-macro", "--prefix=none");
  const used = new Set(tree.match(/^\S+ v\S+/gm));
  /** @type {{ packages: Crate[] }} */
  const { packages } = JSON.parse(cargo("metadata", "--format-version=1", `--filter-platform=${TARGET}`));
  return packages.filter(({ name, version, source }) => source && used.has(`${name} v${version}`));
}

/** @param {string} folder */
const licenceFiles = (folder) => readdirSync(folder, { withFileTypes: true })
  .filter((entry) => entry.isFile() && /^(licen[cs]e|unlicense|copying|copyright|notice)/i.test(entry.name))
  .map((entry) => entry.name)
  .sort();

/** @param {string[]} path */
const read = (...path) => readFileSync(join(...path), "utf8").replaceAll("\r", "").trimEnd();

/** @type {(heading: string, text: string) => string} */
const section = (heading, text) => ["=".repeat(80), heading, "=".repeat(80), "", text, ""].join("\n");

/** @param {Crate} crate */
const credit = ({ name, version, license, authors }) => [
  `${name} ${version} (${license ?? "see its licence below"})`,
  ...authors.map((author) => `  by ${author.replace(/\s*<.*/, "")}`),
  `  source: https://crates.io/crates/${name}/${version}`,
].join("\n");

/**
 * One section for each distinct text, headed by the crates that use it.
 * @param {Crate[]} crates
 */
function crateSections(crates) {
  /** @type {Map<string, { text: string, users: Set<string> }>} */
  const texts = new Map();
  for (const { name, license, manifest_path } of crates) {
    const files = licenceFiles(dirname(manifest_path));
    if (files.length === 0 && !STANDARD_TERMS.test(license ?? "")) throw new Error(`${name} has no licence text`);
    for (const text of files.map((file) => read(dirname(manifest_path), file))) {
      const key = text.replace(/\s/g, "");
      texts.set(key, { text, users: (texts.get(key)?.users ?? new Set()).add(name) });
    }
  }
  const mit = [...texts.values()].find(({ text }) => text.startsWith("Permission is hereby granted"));
  if (!mit) throw new Error("no crate has the MIT licence's standard terms");
  mit.users.add("any MIT-licensed crate without a text of its own (copyright its authors, listed above)");
  return [...texts.values()].map(({ text, users }) => section([...users].join("\n"), text));
}

const siteSections = () => [
  ...licenceFiles(FONTS).map((file) => section(`Font: ${file.replace(/^LICENCE-|\.txt$/g, "")}`, read(FONTS, file))),
  section("Icons: Lucide", read("web/crates/drawing/icons/LICENCE-lucide.txt")),
  section("fflate, in SCORM packages and their builder", read("tools/node_modules/fflate/LICENSE")),
];

const crates = bundledCrates();
const standardLibrary = "The Rust standard library (MIT OR Apache-2.0)\n  by The Rust Project Developers";
console.log([
  section("Build Kafka: the visual lab", read("LICENSE")),
  ...IS_PROGRAM ? [] : siteSections(),
  section("Rust crates, followed by their licences", [standardLibrary, ...crates.map(credit)].join("\n\n")),
  ...crateSections(crates),
].join("\n"));

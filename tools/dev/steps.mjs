// The steps of the development build, and the sources that each depends on.
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";

import { run } from "./command.mjs";
import { writePage } from "./page.mjs";

/**
 * @typedef {object} Paths
 * @property {string} root The repository.
 * @property {string} target Cargo's target folder.
 * @property {string} site The output folder.
 * @property {string} [prebuiltPacker] A content compiler to use instead of building one.
 *
 * @typedef {object} Step
 * @property {string} name
 * @property {RegExp[]} inputs Match the step's sources, by their paths in the repository.
 * @property {() => Promise<"page" | "style" | undefined>} run Resolves with what an open page has to reload.
 */

/** Every step's inputs are below these. */
export const SOURCES = [
  "core", "web", "index.html", "Cargo.toml", "Cargo.lock", "tests/results", "tests/interop/scripts",
];

const SHARED_CRATES = /^core\/(src|crates)\/|^web\/compiler\/|(^|\/)Cargo\.(toml|lock)$/;
const APP = /^web\/(src|worker)\/|^web\/content\/[^/]+\.(rs|lab)$/;
const PACKER = /^web\/pack\//;
const CONTENT = /^web\/content\/|^tests\//;

/** @param {string} path */
const modifiedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/**
 * Returns the steps, most urgent first: after a change to a rule, the page reloads before the content is refreshed.
 * @param {Paths} paths
 * @returns {Step[]}
 */
export function createSteps({ root, target, site, prebuiltPacker }) {
  /** @param {string} args */
  const cargoBuild = (args) => run(root, ["cargo", "build", ...args.split(" ")], (text) => process.stderr.write(text));

  const packer = () => prebuiltPacker || join(target, "tool/kafka-lab-pack");

  /** The first build compiles these beside the app, whose largest crates keep only one core busy. */
  async function buildTools() {
    await cargoBuild("--quiet --profile tool -p kafka-lab-bindgen");
    if (!existsSync(packer())) await buildPacker();
  }

  /** @type {(name: string) => Step["run"]} */
  const buildWasm = (name) => async () => {
    const compiled = cargoBuild(`--target wasm32-unknown-unknown -p kafka-lab-web --features dev --bin ${name}`);
    await Promise.all([compiled, buildTools()]);
    const wasm = join(target, `wasm32-unknown-unknown/debug/${name}.wasm`);
    if (modifiedAt(wasm) < modifiedAt(join(site, `${name}_bg.wasm`))) return undefined;
    await run(root, [join(target, "tool/kafka-lab-bindgen"), "--no-demangle", `--out-dir=${site}`, wasm]);
    return "page";
  };

  /** @type {Step["run"]} */
  async function buildPacker() {
    if (!prebuiltPacker) await cargoBuild("--profile tool -p kafka-lab-pack");
    return undefined;
  }

  /** @type {Step["run"]} */
  async function packContent() {
    const changed = await run(root, [packer(), join(site, "content"), `${site}-cache`]);
    return changed ? "page" : undefined;
  }

  /** @param {"page" | "style"} reload */
  const copyAssets = (reload) => async () => {
    writePage(root, site);
    return reload;
  };

  return [
    { name: "styles", inputs: [/^web\/style\//], run: copyAssets("style") },
    { name: "page", inputs: [/^index\.html$|^web\/(assets\/|embed\/|site\/boot\.js$)/], run: copyAssets("page") },
    { name: "app", inputs: [SHARED_CRATES, APP], run: buildWasm("kafka-lab-web") },
    { name: "worker", inputs: [SHARED_CRATES, /^web\/worker\//], run: buildWasm("dev-worker") },
    { name: "content compiler", inputs: [SHARED_CRATES, PACKER], run: buildPacker },
    { name: "content", inputs: [SHARED_CRATES, PACKER, CONTENT], run: packContent },
  ];
}

// The steps of the development build, and the sources that each depends on.
import { statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { run } from "./command.mjs";
import { Packer } from "./packer.mjs";
import { writePage } from "./page.mjs";

/**
 * @typedef {object} Paths
 * @property {string} root The repository.
 * @property {string} target Cargo's target folder.
 * @property {string} site The output folder.
 *
 * @typedef {object} Step
 * @property {string} name
 * @property {RegExp[]} inputs Match the step's sources, by their paths in the repository.
 * @property {string[]} [after] The steps that have to finish first, if they are due too.
 * @property {() => Promise<"page" | "style" | undefined>} run Resolves with what an open page has to reload.
 */

/** Every step's inputs are below these. */
export const SOURCES = [
  "core", "web", "index.html", "Cargo.toml", "Cargo.lock", "tests/results", "tests/interop/scripts",
];

/** A scene can run once these steps are done. */
export const SCENE_STEPS = ["styles", "page", "content", "app"];

const MANIFESTS = /(^|\/)Cargo\.(toml|lock)$/;
const CORE = /^core\/crates\//;
const COMPILER = /^web\/compiler\//;
const PACKER = /^web\/pack\//;
const WORKER = /^web\/worker\//;
const APP = /^web\/(src|crates|pages)\/|^web\/content\/[^/]+\.(rs|lab|rhai)$/;
const CONTENT = /^web\/content\/|^tests\//;
const EMBED = /^web\/embed\/(?!example-course\/)/;
const EXAMPLE = /^web\/embed\/example-course\//;

/** Where these tools are. A test may build from a copy of the sources that lacks them. */
const REPOSITORY = fileURLToPath(new URL("../..", import.meta.url));

/** Every wasm is built with the features that these packages select together, so the core is compiled once. */
const WASM = "--target wasm32-unknown-unknown --features kafka-lab-web/dev " +
  "-p kafka-lab-web -p kafka-lab-pack -p kafka-lab-worker";

/** @param {string} path */
const modifiedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/**
 * @param {Paths} paths
 * @returns {Step[]}
 */
export function createSteps({ root, target, site }) {
  const packerFolder = join(target, "lab-packer");
  const packer = new Packer(root, packerFolder);

  /** @param {string} args */
  async function cargoBuild(args) {
    await run(root, ["cargo", "build", ...args.split(" ")], (text) => process.stderr.write(text));
    return undefined;
  }

  /**
   * Runs wasm-bindgen unless its output is up to date, and resolves with whether it ran.
   * @param {string} binary
   * @param {string} folder
   */
  async function bind(binary, folder, name = binary) {
    const wasm = join(target, `wasm32-unknown-unknown/debug/${binary}.wasm`);
    if (modifiedAt(wasm) < modifiedAt(join(folder, `${name}_bg.wasm`))) return false;
    const flags = ["--no-demangle", `--out-dir=${folder}`, `--out-name=${name}`];
    await run(root, [join(target, "tool/kafka-lab-bindgen"), ...flags, wasm]);
    return true;
  }

  /** @type {Step["run"]} */
  async function buildContent() {
    await bind("kafka-lab-pack", packerFolder, "packer");
    return (await packer.pack(join(site, "content"))) ? "page" : undefined;
  }

  /** @type {Step["run"]} */
  async function buildApp() {
    await cargoBuild(`${WASM} --bin kafka-lab-web`);
    return (await bind("kafka-lab-web", site)) ? "page" : undefined;
  }

  /** @type {Step["run"]} */
  async function buildWorker() {
    // A page that asks for the first worker waits for it, so that page needs no reload.
    const existed = modifiedAt(join(site, "dev-worker_bg.wasm")) > 0;
    await cargoBuild(`${WASM} --bin kafka-lab-worker`);
    return (await bind("kafka-lab-worker", site, "dev-worker")) && existed ? "page" : undefined;
  }

  /** @type {Step["run"]} */
  async function bundleEmbed() {
    const script = 'for name in common tools build; do source "tools/lib/$name.sh"; done; bundle_embed "$@"';
    await run(REPOSITORY, ["bash", "-c", script, "bash", join(root, "web/embed/embed.js"), site]);
    return "page";
  }

  /** @param {"page" | "style"} reload */
  const copyAssets = (reload) => async () => {
    writePage(root, site);
    return reload;
  };

  const tools = ["bindings tool", "content compiler"];
  return [
    { name: "styles", inputs: [/^web\/style\//], run: copyAssets("style") },
    { name: "page", inputs: [/^index\.html$|^web\/(assets\/|site\/boot\.js$)/, EXAMPLE], run: copyAssets("page") },
    { name: "embed.js", inputs: [EMBED], run: bundleEmbed },
    {
      name: "bindings tool",
      inputs: [MANIFESTS, /^web\/bindgen\//],
      run: () => cargoBuild("--quiet --profile tool -p kafka-lab-bindgen"),
    },
    {
      name: "content compiler",
      inputs: [MANIFESTS, CORE, COMPILER, PACKER],
      run: () => cargoBuild(`${WASM} --bin kafka-lab-pack`),
    },
    { name: "app", inputs: [MANIFESTS, CORE, COMPILER, WORKER, APP], after: tools, run: buildApp },
    { name: "content", inputs: [MANIFESTS, CORE, COMPILER, PACKER, CONTENT], after: tools, run: buildContent },
    { name: "worker", inputs: [MANIFESTS, CORE, WORKER], after: ["app"], run: buildWorker },
  ];
}

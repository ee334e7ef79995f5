// The steps of the development build, and the sources that each depends on.
import { statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { cargoBuild } from "./cargo.mjs";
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
 * @property {(report: (progress: string) => void) => Promise<"page" | "style" | undefined>} run Resolves with what an
 *   open page has to reload.
 */

/** Every step's inputs are below these. */
export const SOURCES = [
  "core", "web", "index.html", "Cargo.toml", "Cargo.lock", "tests/results", "tests/interop/scripts",
];

/** A scene can run once these steps are done, and either the course or the app. */
const SCENE_STEPS = ["styles", "page", "content"];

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

/** @type {(target: string, binary: string) => string} */
const wasmOf = (target, binary) => join(target, `wasm32-unknown-unknown/debug/${binary}.wasm`);

/**
 * Whether the app has never been compiled. The server then shows the course by itself in the meantime.
 * @param {string} target
 */
export const isFirstBuild = (target) => modifiedAt(wasmOf(target, "kafka-lab-web")) === 0;

/** @param {boolean} hasCourseFirst */
export const sceneSteps = (hasCourseFirst) => [...SCENE_STEPS, hasCourseFirst ? "course" : "app"];

/**
 * @param {Paths} paths
 * @param {{ hasCourseFirst?: boolean }} [options]
 * @returns {Step[]}
 */
export function createSteps({ root, target, site }, { hasCourseFirst = false } = {}) {
  const packerFolder = join(target, "lab-packer");
  const packer = new Packer(root, packerFolder);

  /**
   * Runs wasm-bindgen unless its output is up to date, and resolves with whether it ran.
   * @param {string} binary
   * @param {string} folder
   */
  async function bind(binary, folder, name = binary) {
    const wasm = wasmOf(target, binary);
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
  async function buildCourse(report) {
    await cargoBuild(root, `${WASM} -p kafka-lab-web-app --bin kafka-lab-course`, report);
    await bind("kafka-lab-course", site, "kafka-lab-web");
    return "page";
  }

  /** @type {Step["run"]} */
  async function buildApp(report) {
    // A reader who has started the course keeps their place. reload.js reloads the pages that were missing.
    const replacesCourse = hasCourseFirst && isFirstBuild(target);
    await cargoBuild(root, `${WASM} --bin kafka-lab-web`, report);
    return (await bind("kafka-lab-web", site)) && !replacesCourse ? "page" : undefined;
  }

  /** @type {Step["run"]} */
  async function buildWorker(report) {
    // A page that asks for the first worker waits for it, so that page needs no reload.
    const existed = modifiedAt(join(site, "dev-worker_bg.wasm")) > 0;
    await cargoBuild(root, `${WASM} --bin kafka-lab-worker`, report);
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
      run: (report) => cargoBuild(root, "--profile tool -p kafka-lab-bindgen", report),
    },
    {
      name: "content compiler",
      inputs: [MANIFESTS, CORE, COMPILER, PACKER],
      run: (report) => cargoBuild(root, `${WASM} --bin kafka-lab-pack`, report),
    },
    ...(hasCourseFirst ? [{ name: "course", inputs: [], after: tools, run: buildCourse }] : []),
    { name: "app", inputs: [MANIFESTS, CORE, COMPILER, WORKER, APP], after: [...tools, "course"], run: buildApp },
    { name: "content", inputs: [MANIFESTS, CORE, COMPILER, PACKER, CONTENT], after: tools, run: buildContent },
    { name: "worker", inputs: [MANIFESTS, CORE, WORKER], after: ["app"], run: buildWorker },
  ];
}

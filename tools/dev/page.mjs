// Writes the development build's page and static files. index.html lists them for Trunk, so both builds read that list.
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";

const TRUNK_ELEMENT = /<link data-trunk[^>]*>|<script data-trunk[^>]*><\/script>/g;

/** The app starts the worker by the name that Trunk gives this file. */
export const WORKER_LOADER = {
  name: "dev-worker_loader.js",
  script: 'import init from "./dev-worker.js";\nawait init();\n',
};

/**
 * @param {string} root The repository.
 * @param {string} site The output folder.
 */
export function writePage(root, site) {
  /** @param {string} source */
  const copy = (source, destination = basename(source)) => {
    cpSync(join(root, source), join(site, destination), { recursive: true });
    return `./${destination}`;
  };

  /** @param {string} element */
  const expand = (element) => {
    const attributes = Object.fromEntries([...element.matchAll(/([\w-]+)="([^"]*)"/g)].map((match) => match.slice(1)));
    const { rel, href, src, "data-target-path": folder = "" } = attributes;
    if (src) return `<script src="${copy(src)}"></script>`;
    switch (rel) {
      case "icon":
        return `<link rel="icon" href="${copy(href)}">`;
      case "css":
        // Sheets go beside `fonts/`, which they refer to. Their folders become part of the name.
        return `<link rel="stylesheet" href="${copy(href, href.replaceAll("/", "-"))}">`;
      case "copy-dir":
      case "copy-file":
        // What Trunk's hook generates under target/ has a build step of its own here.
        if (!href.startsWith("target/")) copy(href, join(folder, basename(href)));
        return "";
      case "rust":
        return "";
      default:
        throw new Error(`index.html: tools/dev/page.mjs doesn't support ${element}`);
    }
  };

  /** @param {string} path */
  const read = (path) => readFileSync(join(root, path), "utf8");
  const head = '<script type="module" src="./boot.js"></script>';
  const page = read("index.html").replace(TRUNK_ELEMENT, expand).replace("<!-- site:head -->", head);
  const boot = read("web/site/boot.js")
    .replace("{glue}", "kafka-lab-web.js")
    .replace("{wasm}", "kafka-lab-web_bg.wasm");
  writeFileSync(join(site, "index.html"), page);
  writeFileSync(join(site, "boot.js"), boot);
  writeFileSync(join(site, WORKER_LOADER.name), WORKER_LOADER.script);
}

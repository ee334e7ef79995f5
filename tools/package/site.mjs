// Reads a hosted build, and the templates in web/package.
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";

/** A mistake in the command's arguments, reported without a stack trace. */
export class UsageError extends Error {}

/** @param {string} name */
export const templatePath = (name) => fileURLToPath(new URL(`../../web/package/${name}`, import.meta.url));

/**
 * Replaces each `{{key}}` in a template. The values must already be escaped.
 * @param {string} name
 * @param {Record<string, string>} values
 */
export const render = (name, values = {}) =>
  readFileSync(templatePath(name), "utf8").replace(/\{\{(\w+)\}\}/g, (_, key) => {
    if (!(key in values)) throw new Error(`${name} needs a value for ${key}`);
    return values[key];
  });

export class Site {
  /** @param {string} folder */
  constructor(folder) {
    this.folder = folder;
    if (!existsSync(this.path("licences.txt"))) throw new UsageError(`${folder} isn't a site made by ./lab build`);
    this.names = readdirSync(folder).sort();
    /** The hashed files, which is everything that a page loads. */
    this.assets = this.names.filter((name) => /-[0-9a-f]{16}(_bg)?\.\w+$/.test(name));
  }

  /** @param {string} name */
  path(name) {
    return join(this.folder, name);
  }

  /** @param {string} name */
  read(name) {
    return readFileSync(this.path(name));
  }

  /** @param {string} name */
  text(name) {
    return this.read(name).toString();
  }

  /** @param {string} name */
  gzipped(name) {
    return this.names.includes(`${name}.gz`) ? this.read(`${name}.gz`) : gzipSync(this.read(name));
  }

  /**
   * The hashed name of a file such as `style.css`.
   * @param {string} name
   */
  hashed(name) {
    const found = this.assets.filter((asset) => asset.replace(/-[0-9a-f]{16}/, "") === name);
    if (found.length !== 1) throw new UsageError(`${this.folder} has ${found.length} versions of ${name}; expected 1`);
    return found[0];
  }

  /** @param {RegExp} pattern */
  #extract(pattern) {
    const match = pattern.exec(this.text("index.html"));
    if (!match) throw new Error(`index.html doesn't match ${pattern}`);
    return match[1];
  }

  /** The site's title. */
  title() {
    return this.#extract(/<title>(.*?)(?: · .*?)?<\/title>/);
  }

  /** The content security policy. */
  policy() {
    return this.#extract(/http-equiv="content-security-policy" content="([^"]*)"/);
  }

  /** The files that the app loads by name, as pairs of name and hashed name. */
  fileTable() {
    return this.#extract(/name="kafka-lab-files" content="([^"]*)"/).split(" ").map((entry) => entry.split("=./"));
  }

  /** JavaScript that the wasm's glue imports from Rust crates. */
  snippets() {
    if (!this.names.includes("snippets")) return [];
    const names = readdirSync(this.path("snippets"), { recursive: true, encoding: "utf8" });
    return names.filter((name) => /\.m?js$/.test(name)).sort().map((name) => `snippets/${name}`);
  }
}

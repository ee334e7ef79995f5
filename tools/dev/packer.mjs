// Compiles the content with the packer's wasm. Its thread is kept between edits, so that V8 optimises it only once.
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { Worker } from "node:worker_threads";

export class Packer {
  /** @type {{ worker: Worker, buildId: string } | undefined} */
  #thread;
  #root;
  #folder;

  /**
   * @param {string} root The repository.
   * @param {string} folder Has the packer's wasm and glue, and its cache.
   */
  constructor(root, folder) {
    this.#root = root;
    this.#folder = folder;
  }

  /**
   * Writes the content files to `out`, and resolves with whether any of them changed.
   * @param {string} out
   */
  async pack(out) {
    const worker = this.#currentWorker();
    worker.ref();
    worker.postMessage("pack");
    /** @type {(Map<string, Uint8Array> | Error)[]} */
    const [reply] = await once(worker, "message");
    worker.unref();
    if (reply instanceof Error) throw new Error(reply.message.replaceAll(this.#root + sep, ""));
    mkdirSync(out, { recursive: true });
    const changed = [...reply].filter(([name, bytes]) => !hasBytes(join(out, name), bytes));
    for (const [name, bytes] of changed) writeFileSync(join(out, name), bytes);
    return changed.length > 0;
  }

  /** Starts a thread if there is none, or if the wasm has been rebuilt. */
  #currentWorker() {
    const [root, folder] = [this.#root, this.#folder];
    const buildId = String(statSync(join(folder, "packer_bg.wasm")).mtimeMs);
    if (this.#thread?.buildId !== buildId) {
      this.#thread?.worker.terminate();
      mkdirSync(join(folder, "cache"), { recursive: true });
      writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
      const workerData = { root, folder, buildId };
      const worker = new Worker(new URL("packer_thread.mjs", import.meta.url), { workerData });
      worker.on("error", () => (this.#thread = undefined));
      this.#thread = { worker, buildId };
    }
    return this.#thread.worker;
  }
}

/** @type {(path: string, bytes: Uint8Array) => boolean} */
const hasBytes = (path, bytes) => existsSync(path) && readFileSync(path).equals(bytes);

// Runs the steps whose sources have changed, each as soon as those before it are done, and reports the build's state.
import { EventEmitter, once } from "node:events";

/**
 * @import { Step } from "./steps.mjs"
 *
 * @typedef {object} Status
 * @property {number} page Changes when open pages have to reload.
 * @property {number} style Changes when they have to reload their style sheets.
 * @property {string[]} building The steps that are running.
 * @property {Record<string, string>} progress How far some of those have got.
 * @property {string} [error] The output of a step that failed and hasn't succeeded since.
 */

export class Builder {
  /** @type {Status} */
  status = { page: Date.now(), style: Date.now(), building: [], progress: {} };
  /** @type {Set<string>} */
  #stale = new Set();
  /** @type {Set<string>} */
  #running = new Set();
  /** @type {Map<string, string>} */
  #errors = new Map();
  #events = new EventEmitter().setMaxListeners(0);
  #steps;

  /**
   * @param {Step[]} steps
   * @param {() => void} onStatus Called whenever `status` has changed.
   */
  constructor(steps, onStatus) {
    this.#steps = steps;
    this.#events.on("status", onStatus);
  }

  /** Runs every step. Resolves when nothing is left to run. */
  buildAll() {
    return this.#enqueue(this.#steps);
  }

  /** @param {string} path A source that has changed. */
  invalidate(path) {
    return this.#enqueue(this.#steps.filter((step) => step.inputs.some((pattern) => pattern.test(path))));
  }

  /**
   * Resolves when none of these steps is running or waiting to run.
   * @param {string[]} names
   */
  async settled(names) {
    while (this.#isAnyPending(names)) await once(this.#events, "status");
  }

  /** @param {string[]} names */
  #isAnyPending(names) {
    return names.some((name) => this.#stale.has(name) || this.#running.has(name));
  }

  /** @param {Step[]} steps */
  #enqueue(steps) {
    for (const step of steps) this.#stale.add(step.name);
    this.#startReadySteps();
    return this.settled(this.#steps.map((step) => step.name));
  }

  #startReadySteps() {
    for (const step of this.#steps) {
      const isDue = this.#stale.has(step.name) && !this.#running.has(step.name);
      if (isDue && !this.#isAnyPending(step.after ?? [])) this.#run(step);
    }
    this.status.building = [...this.#running];
    [this.status.error] = this.#errors.values();
    this.#events.emit("status");
  }

  /**
   * @param {string} name
   * @param {string} progress
   */
  #report(name, progress) {
    if (this.status.progress[name] === progress) return;
    this.status.progress[name] = progress;
    this.#events.emit("status");
  }

  /** @param {Step} step */
  async #run({ name, run }) {
    // Cleared first, so that a save during the step runs it again.
    this.#stale.delete(name);
    this.#running.add(name);
    const started = performance.now();
    try {
      const reload = await run((progress) => this.#report(name, progress));
      this.#errors.delete(name);
      if (reload) this.status[reload] += 1;
      console.log(`· ${name}: ${((performance.now() - started) / 1000).toFixed(1)} s`);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      this.#errors.set(name, message);
      console.error(`· ${name} failed:\n${message}`);
    }
    this.#running.delete(name);
    delete this.status.progress[name];
    this.#startReadySteps();
  }
}

// Runs the steps whose sources have changed, one at a time, and reports the state of the build.

/**
 * @import { Step } from "./steps.mjs"
 *
 * @typedef {object} Status
 * @property {number} page Changes when open pages have to reload.
 * @property {number} style Changes when they have to reload their style sheets.
 * @property {string} [building] The step that is running.
 * @property {string} [error] The output of a step that failed and hasn't succeeded since.
 */

export class Builder {
  /** @type {Status} */
  status = { page: Date.now(), style: Date.now() };
  /** @type {Set<Step>} */
  #stale = new Set();
  /** @type {Map<Step, string>} */
  #errors = new Map();
  #queue = Promise.resolve();
  #steps;
  #onStatus;

  /**
   * @param {Step[]} steps
   * @param {() => void} onStatus Called whenever `status` has changed.
   */
  constructor(steps, onStatus) {
    this.#steps = steps;
    this.#onStatus = onStatus;
  }

  /** Runs every step. Resolves when nothing is left to run. */
  buildAll() {
    return this.#enqueue(this.#steps);
  }

  /** @param {string} path A source that has changed. */
  invalidate(path) {
    return this.#enqueue(this.#steps.filter((step) => step.inputs.some((pattern) => pattern.test(path))));
  }

  /** @param {Step[]} steps */
  #enqueue(steps) {
    for (const step of steps) this.#stale.add(step);
    this.#queue = this.#queue.then(async () => {
      let step;
      while ((step = this.#steps.find((step) => this.#stale.has(step)))) await this.#run(step);
    });
    return this.#queue;
  }

  /** @param {Step} step */
  async #run(step) {
    // Cleared first, so that a save during the step runs it again.
    this.#stale.delete(step);
    this.status.building = step.name;
    this.#onStatus();
    const started = performance.now();
    try {
      const reload = await step.run();
      this.#errors.delete(step);
      if (reload) this.status[reload] += 1;
      console.log(`· ${step.name}: ${((performance.now() - started) / 1000).toFixed(1)} s`);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      this.#errors.set(step, message);
      console.error(`· ${step.name} failed:\n${message}`);
    }
    this.status.building = undefined;
    [this.status.error] = this.#errors.values();
    this.#onStatus();
  }
}

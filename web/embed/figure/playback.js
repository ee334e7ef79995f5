// Decides when a figure plays, and remembers its place while it has no frame.
import { isOn } from "../address.js";
import { reducedMotion } from "./motion.js";

/**
 * @import { Fields, Frame } from "../frame.js"
 * @import { Viewport } from "./viewport.js"
 *
 * @typedef {object} State The frame's `state` message.
 * @property {number} moment
 * @property {number} end It is 0 for a toy, which has no timeline.
 * @property {boolean} playing
 * @property {boolean} forked
 * @property {number} fraction
 * @property {number} remainingMs
 * @property {boolean} ended
 * @property {string} caption
 * @property {string | null} mark
 * @property {boolean} drawn
 */

/** How long the last picture of a loop stays. */
const LOOP_REST_MS = 2_500;

export class Playback {
  /** @type {State | undefined} */
  state;
  #element;
  #frame;
  #viewport;
  #onChange;
  /** It plays as soon as it is mostly in view. */
  #isDue;
  /** The reader or the page has stopped it. */
  #isHeld = false;
  #hasPlayed = false;
  /** The mark that it is playing to. */
  #goal = /** @type {string | undefined} */ (undefined);
  /** A new frame starts at the beginning. Its states are ignored until one passes this test. */
  #isRestored = /** @type {((state: State) => boolean) | undefined} */ (undefined);
  /** @type {number | undefined} */
  #rest;

  /**
   * @param {Element} element
   * @param {Frame} frame
   * @param {Viewport} viewport
   * @param {() => void} onChange Called when a loop's rest is over.
   */
  constructor(element, frame, viewport, onChange) {
    this.#element = element;
    this.#frame = frame;
    this.#viewport = viewport;
    this.#onChange = onChange;
    this.#isDue = isOn(element, "autoplay", true) && !reducedMotion.matches;
  }

  /** What the button should do. A loop can be paused during its rest. */
  get action() {
    if (this.state?.playing || this.#rest !== undefined) return "pause";
    return this.state?.ended && this.#hasPlayed ? "replay" : "play";
  }

  /**
   * Takes note of what the reader or the page has asked for, which replaces any plan of its own.
   * @param {string} type
   * @param {Fields} fields
   */
  commanded(type, fields) {
    this.cancelLoop();
    this.#isDue = false;
    this.#isHeld = type === "pause" || type === "seek";
    this.#goal = fields.to;
  }

  /** Sends a new frame to where the last one was. Under reduced motion, the first one shows what the still does. */
  restore() {
    const moment = this.state?.moment;
    if (moment !== undefined) {
      this.#frame.send("seek", { moment });
      this.#isRestored = (state) => state.moment === moment || state.ended;
    } else if (reducedMotion.matches) {
      this.#frame.send("seek", { fraction: 1 });
      this.#isRestored = (state) => state.ended || state.end === 0;
    }
  }

  /** Call this before the frame is closed. */
  suspend() {
    if (this.state?.playing) this.#isDue = !this.#isHeld;
    // The next frame won't have the experiment that this one shows.
    this.state = this.state && !this.state.forked ? { ...this.state, playing: false, drawn: false } : undefined;
    this.#isRestored = undefined;
  }

  /** @param {State} state */
  receive(state) {
    if (this.#isRestored && !this.#isRestored(state) && !state.playing) return;
    this.#isRestored = undefined;
    const hasArrived = this.state?.playing && !state.playing && (state.ended || state.mark === this.#goal);
    this.state = state;
    this.#hasPlayed ||= state.playing;
    if (state.playing) this.cancelLoop();
    if (hasArrived) {
      this.#isDue = false;
      if (this.#shouldLoop(state)) this.#rest = window.setTimeout(() => this.#loop(), LOOP_REST_MS);
      this.#goal = undefined;
    }
    this.followViewport();
  }

  followViewport() {
    if (!this.#frame.isReady || !this.state?.drawn) return;
    if (this.#isDue && this.#viewport.isMostlyInView) {
      this.#isDue = false;
      this.#frame.send("play", this.#goal ? { to: this.#goal } : {});
    } else if (this.state.playing && this.#viewport.isOffScreen && !this.#isDue && !this.#isHeld) {
      this.#isDue = true;
      this.#frame.send("pause");
    }
  }

  cancelLoop() {
    clearTimeout(this.#rest);
    this.#rest = undefined;
  }

  /** @param {State} state */
  #shouldLoop({ ended, forked }) {
    const playedThrough = ended && !forked && !this.#goal && !this.#isHeld;
    return playedThrough && isOn(this.#element, "loop") && !reducedMotion.matches;
  }

  #loop() {
    this.#rest = undefined;
    this.#isDue = isOn(this.#element, "loop") && !reducedMotion.matches;
    this.followViewport();
    this.#onChange();
  }
}

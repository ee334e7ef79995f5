// The progress line, which can be dragged and moved with the keyboard.
import { create, setAttributes } from "./dom.js";
import { reducedMotion } from "./motion.js";

/** @import { State } from "./playback.js" */

/** @type {Record<string, number>} */
const KEY_STEPS = {
  ArrowRight: 0.05, ArrowUp: 0.05, ArrowLeft: -0.05, ArrowDown: -0.05, PageUp: 0.2, PageDown: -0.2, End: 1, Home: -1,
};
/** A finger that has moved this far sideways isn't scrolling the page. */
const DRAG_MIN_PX = 6;
/** The line doesn't jump back for a frame that is this little behind it. */
const LAG_MAX = 0.04;

/** @param {number} fraction */
const clamp = (fraction) => Math.min(1, Math.max(0, fraction));
/** @param {number} fraction */
const transformAt = (fraction) => `translateX(${(fraction - 1) * 100}%)`;

export class Slider {
  #fill = create("div", { class: "fill" });
  element = create("div", {
    class: "slider", role: "slider", tabindex: "0", "aria-label": "Progress", "aria-valuenow": "0",
  }, create("div", { class: "line" }, this.#fill));
  #onSeek;
  /** @type {State | undefined} */
  #state;
  /** @type {{ from: number, animation: Animation } | undefined} */
  #glide;
  /** @type {{ startX: number, isDragging: boolean } | undefined} */
  #press;
  /** The frame rounds to a moment, so a key that stepped from the frame's answer could get stuck on a long one. */
  #stepped = /** @type {number | undefined} */ (undefined);

  /** @param {(fraction: number) => void} onSeek */
  constructor(onSeek) {
    this.#onSeek = onSeek;
    this.element.addEventListener("keydown", (event) => this.#onKey(event));
    this.element.addEventListener("blur", () => (this.#stepped = undefined));
    this.element.addEventListener("pointerdown", (event) => this.#onPress(event));
    this.element.addEventListener("pointermove", (event) => this.#onMove(event));
    this.element.addEventListener("pointerup", (event) => this.#press && this.#dragTo(event));
    // Also follows `pointercancel`, when the browser takes a swipe to scroll the page.
    this.element.addEventListener("lostpointercapture", () => {
      this.#press = undefined;
      this.#draw();
    });
    this.#draw();
  }

  /**
   * @param {State | undefined} state
   * @param {string} caption
   */
  show(state, caption) {
    if (state?.playing) this.#stepped = undefined;
    // A screen reader would read out every change of a focused slider.
    if (!state?.playing || !this.element.matches(":focus")) {
      const percent = String(Math.round((state?.fraction ?? 0) * 100));
      setAttributes(this.element, { "aria-valuenow": percent, "aria-valuetext": `${percent}%. ${caption}`.trim() });
    }
    if (state === this.#state) return;
    this.#state = state;
    if (!this.#press?.isDragging) this.#draw();
  }

  /** States can be seconds apart, so the line moves on by itself. */
  #draw() {
    const { fraction = 0, playing = false, remainingMs = 0 } = this.#state ?? {};
    if (!playing || remainingMs <= 0 || reducedMotion.matches) return this.#place(fraction);
    const lead = this.#shownFraction() - fraction;
    const from = lead > 0 && lead < LAG_MAX ? fraction + lead : fraction;
    this.#place(from);
    const keyframes = { transform: [transformAt(from), transformAt(1)] };
    this.#glide = { from, animation: this.#fill.animate(keyframes, { duration: remainingMs, fill: "forwards" }) };
  }

  #shownFraction() {
    if (!this.#glide) return this.#state?.fraction ?? 0;
    const { from, animation } = this.#glide;
    return from + (1 - from) * (animation.effect?.getComputedTiming().progress ?? 0);
  }

  /** @param {number} fraction */
  #place(fraction) {
    this.#glide?.animation.cancel();
    this.#glide = undefined;
    this.#fill.style.transform = transformAt(fraction);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const step = KEY_STEPS[event.key];
    if (!step || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    // Books and slides turn their pages with these keys.
    event.stopPropagation();
    this.#stepped = clamp((this.#stepped ?? this.#shownFraction()) + step);
    this.#onSeek(this.#stepped);
  }

  /** @param {PointerEvent} event */
  #onPress(event) {
    if (event.button !== 0) return;
    this.element.setPointerCapture(event.pointerId);
    this.#press = { startX: event.clientX, isDragging: event.pointerType === "mouse" };
    this.#onMove(event);
  }

  /** @param {PointerEvent} event */
  #onMove(event) {
    if (!this.#press) return;
    this.#press.isDragging ||= Math.abs(event.clientX - this.#press.startX) >= DRAG_MIN_PX;
    if (this.#press.isDragging) this.#dragTo(event);
  }

  /** @param {PointerEvent} event */
  #dragTo({ clientX }) {
    const { left, width } = this.element.getBoundingClientRect();
    const fraction = clamp((clientX - left) / width);
    this.#stepped = undefined;
    this.#place(fraction);
    this.#onSeek(fraction);
  }
}

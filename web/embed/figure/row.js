// The row under a figure's picture: progress, play, the caption and the link to the lab.
import { ICONS, create, createIcon, setAttributes, setText } from "./dom.js";
import { Slider } from "./slider.js";

/**
 * @import { Fields } from "../frame.js"
 * @import { State } from "./playback.js"
 *
 * @typedef {object} RowContent
 * @property {State} [state]
 * @property {keyof typeof ACTION_NAMES} action
 * @property {string} caption
 * @property {string} [refusal] Why the last command did nothing. It takes the caption's place.
 * @property {string} [link]
 * @property {boolean} isDisabled
 */

const ACTION_NAMES = { play: "Play", pause: "Pause", replay: "Replay" };
const OPEN = "Open in the lab";

export class Row {
  element;
  #slider;
  #icon = createIcon(ICONS.play);
  #button = create("button", { type: "button" }, create("span", { class: "disc" }, this.#icon));
  #caption = create("p", { class: "caption" });
  /** Captions change too often to be announced. Only the answer to a reader's own press is. */
  #status = create("span", { class: "unseen", role: "status" });
  #link = create("a", { target: "_blank", rel: "noopener", title: OPEN, "aria-label": OPEN }, createIcon(ICONS.open));
  /** @type {RowContent["action"]} */
  #action = "play";
  /** The width at which it last kept its height. */
  #widthPx = 0;

  /** @param {(type: string, fields?: Fields) => void} command */
  constructor(command) {
    this.#slider = new Slider((fraction) => command("seek", { fraction }));
    this.#button.addEventListener("click", () => command(this.#action === "pause" ? "pause" : "play"));
    // Slides would take the space bar for themselves.
    this.#button.addEventListener("keydown", (event) => event.key === " " && event.stopPropagation());
    const parts = [this.#button, this.#slider.element, this.#caption, this.#link, this.#status];
    this.element = create("div", { class: "row" }, ...parts);
  }

  /** @param {RowContent} content */
  show({ state, action, caption, refusal, link, isDisabled }) {
    this.#action = action;
    this.element.inert = this.#button.disabled = isDisabled;
    setAttributes(this.#button, { "aria-label": ACTION_NAMES[action], title: ACTION_NAMES[action] });
    setAttributes(this.#icon.children[0], { d: ICONS[action] });
    this.#slider.show(state, caption);
    this.#slider.element.style.visibility = state?.end === 0 ? "hidden" : "";
    this.#setCaption(refusal ?? caption);
    setText(this.#status, refusal ?? "");
    if (link) setAttributes(this.#link, { href: link });
    this.#link.hidden = !link;
  }

  focus() {
    this.#button.focus({ preventScroll: true });
  }

  /**
   * Keeps the height that a longer caption has needed, so that the picture doesn't change its size with each one.
   * @param {string} text
   */
  #setCaption(text) {
    if (text === this.#caption.textContent) return;
    const { offsetWidth, offsetHeight, style } = this.element;
    style.minHeight = offsetWidth === this.#widthPx ? `${offsetHeight}px` : "";
    this.#widthPx = offsetWidth;
    this.#caption.textContent = text;
  }
}

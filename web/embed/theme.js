// Finds out what the page around an element looks like, and notices when that changes.
import { BLACK, WHITE, hex, isDark, over, parseColor } from "./color.js";

/**
 * @import { Color } from "./color.js"
 *
 * @typedef {object} Look
 * @property {string} theme
 * @property {string} [colors] For a figure's frame: `background=#ffffff,leader=#6a35d0`.
 * @property {string} [onAccent] The colour of the icon on a figure's play button.
 */

/** The custom properties that an author can set, without `--kafka-lab-`. */
const COLOR_NAMES = ["leader", "follower", "producer", "consumer", "machine", "high-watermark", "danger",
  "key-1", "key-2", "key-3", "key-4", "key-5", "body", "track"];
/** No event tells of every change of style, such as a disabled sheet or a `:checked` rule. */
const POLL_MS = 250;
const POLL_MARGIN = { rootMargin: "600px" };
const RESOLVED_MAX = 200;

const darkSystem = matchMedia("(prefers-color-scheme: dark)");

/**
 * The element and all that it is drawn inside, through slots and shadow roots.
 * @param {Element} element
 * @returns {Element[]}
 */
function ancestry(element) {
  const parent = element.assignedSlot ?? element.parentElement ?? /** @type {ShadowRoot} */ (element.parentNode)?.host;
  return parent instanceof Element ? [element, ...ancestry(parent)] : [element];
}

export class PageTheme {
  #element;
  #onChange;
  #mutations;
  #nearness;
  /** @type {number | undefined} */
  #poll;
  /** @type {Map<string, Color | undefined>} */
  #resolved = new Map();

  /**
   * @param {HTMLElement} element
   * @param {() => void} onChange Called whenever the look may have changed.
   */
  constructor(element, onChange) {
    this.#element = element;
    this.#onChange = onChange;
    this.#mutations = new MutationObserver(onChange);
    this.#nearness = new IntersectionObserver((entries) => {
      clearInterval(this.#poll);
      if (!entries.at(-1)?.isIntersecting) return;
      this.#poll = window.setInterval(onChange, POLL_MS);
      onChange();
    }, POLL_MARGIN);
  }

  watch() {
    darkSystem.addEventListener("change", this.#onChange);
    // Most theme switches change an attribute of an ancestor, and are followed at once.
    for (const ancestor of ancestry(this.#element)) this.#mutations.observe(ancestor, { attributes: true });
    this.#nearness.observe(this.#element);
  }

  unwatch() {
    darkSystem.removeEventListener("change", this.#onChange);
    this.#mutations.disconnect();
    this.#nearness.disconnect();
    clearInterval(this.#poll);
  }

  /**
   * An embed paints its own background, so the page's stated scheme counts for more than what is behind it.
   * @returns {Look}
   */
  ofEmbed() {
    const schemes = getComputedStyle(this.#element).colorScheme.match(/\b(light|dark)\b/g);
    const theme = this.#chosenTheme() ?? (schemes?.length === 1 ? schemes[0] : undefined);
    if (theme) return { theme };
    const background = this.#paintedBackground();
    return { theme: (background ? isDark(background) : darkSystem.matches) ? "dark" : "light" };
  }

  /**
   * A figure is transparent, so only what is behind it counts.
   * @returns {Look}
   */
  ofFigure() {
    const style = getComputedStyle(this.#element);
    const background = this.#paintedBackground() ?? this.#canvas();
    const theme = this.#chosenTheme() ?? (isDark(background) ? "dark" : "light");
    /** @param {string} value */
    const opaque = (value) => {
      const color = this.#resolve(value.replace(/currentcolor/gi, style.color), theme);
      return color && over(color, background);
    };
    const colors = [`background=${hex(background)}`];
    for (const name of COLOR_NAMES) {
      const color = opaque(style.getPropertyValue(`--kafka-lab-${name}`));
      if (color) colors.push(`${name}=${hex(color)}`);
    }
    const accent = opaque(style.getPropertyValue("--kafka-lab-accent") || style.color) ?? BLACK;
    const extreme = isDark(accent) ? WHITE : BLACK;
    const onAccent = isDark(accent) === isDark(background) ? extreme : background;
    return { theme, colors: colors.join(), onAccent: hex(onAccent) };
  }

  #chosenTheme() {
    const theme = this.#element.getAttribute("theme") ?? "auto";
    return theme === "auto" ? undefined : theme;
  }

  /** The backgrounds behind the element as one colour, unless there are none. */
  #paintedBackground() {
    /** @type {Color[]} */
    const layers = [];
    let hasImage = false;
    for (const ancestor of ancestry(this.#element)) {
      const { backgroundColor, backgroundImage } = getComputedStyle(ancestor);
      const layer = this.#resolve(backgroundColor);
      hasImage ||= /\(/.test(backgroundImage);
      if (layer && layer[3] > 0) layers.push(layer);
      if (layer?.[3] === 1) break;
    }
    if (layers.length === 0 && !hasImage) return undefined;
    const painted = layers.reduceRight((ground, layer) => over(layer, ground), this.#canvas());
    if (!hasImage) return painted;
    // An image can't be measured, but the author chose the text's colour to be read on it.
    const hasDarkText = isDark(this.#resolve(getComputedStyle(this.#element).color) ?? BLACK);
    return hasDarkText === isDark(painted) ? this.#canvas(hasDarkText ? "light" : "dark") : painted;
  }

  /** What the browser paints where the page paints nothing. */
  #canvas(scheme = getComputedStyle(document.documentElement).colorScheme) {
    // A <meta> element's scheme isn't part of the computed style.
    const stated = document.querySelector('meta[name="color-scheme"]')?.getAttribute("content");
    return this.#resolve("Canvas", (scheme === "normal" && stated) || scheme) ?? WHITE;
  }

  /**
   * Has the browser convert any CSS colour to sRGB.
   * @param {string} value
   */
  #resolve(value, scheme = "normal") {
    if (!value) return undefined;
    const key = `${value} ${scheme} ${darkSystem.matches}`;
    if (this.#resolved.has(key)) return this.#resolved.get(key);
    const probe = document.createElement("span");
    probe.hidden = true;
    const backgroundColor = `color-mix(in srgb, ${value}, ${value})`;
    Object.assign(probe.style, { colorScheme: scheme, backgroundColor, forcedColorAdjust: "none" });
    this.#element.shadowRoot?.append(probe);
    const color = probe.style.backgroundColor ? parseColor(getComputedStyle(probe).backgroundColor) : undefined;
    probe.remove();
    if (this.#resolved.size >= RESOLVED_MAX) this.#resolved.clear();
    // Some browsers compute nothing inside a hidden frame, so a failure isn't final.
    if (color) this.#resolved.set(key, color);
    return color;
  }
}

// Colours as numbers.

/** @typedef {[red: number, green: number, blue: number, alpha: number]} Color In sRGB, each from 0 to 1. */

/** @type {Color} */
export const WHITE = [1, 1, 1, 1];
/** @type {Color} */
export const BLACK = [0, 0, 0, 1];
/** Black and white have the same contrast with a colour of this luminance. */
const LUMINANCE_MIDDLE = 0.179;

/**
 * Reads the two forms that browsers compute sRGB colours to.
 * @param {string} text
 * @returns {Color | undefined}
 */
export function parseColor(text) {
  const [, form, numbers] = /^(rgba?\(|color\(srgb )(.*)\)$/.exec(text) ?? [];
  if (!form) return undefined;
  const [red, green, blue, alpha = 1] = numbers.split(/[\s,/]+/).map((number) => Number(number) || 0);
  /** @param {number} channel */
  const scaled = (channel) => Math.min(1, Math.max(0, form.startsWith("rgb") ? channel / 255 : channel));
  return [scaled(red), scaled(green), scaled(blue), alpha];
}

/**
 * @param {Color} top
 * @param {Color} ground Opaque.
 * @returns {Color}
 */
export function over(top, ground) {
  /** @param {number} index */
  const blend = (index) => top[index] * top[3] + ground[index] * (1 - top[3]);
  return [blend(0), blend(1), blend(2), 1];
}

/**
 * WCAG's relative luminance, with a plain gamma in place of sRGB's curve.
 * @param {Color} color
 */
export const isDark = ([red, green, blue]) =>
  0.2126 * red ** 2.2 + 0.7152 * green ** 2.2 + 0.0722 * blue ** 2.2 < LUMINANCE_MIDDLE;

/** @param {Color} color */
export const hex = (color) =>
  `#${color.slice(0, 3).map((channel) => Math.round(channel * 255).toString(16).padStart(2, "0")).join("")}`;

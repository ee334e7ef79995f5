// Reads the parts of an embed's attempt that the launcher needs. web/crates/embed/src/attempt.rs defines the format.
import { deflateSync, inflateSync, strFromU8, strToU8 } from "../../tools/package/compression.mjs";

/** @type {(attempt: string) => string} The packed code or design. */
export const workOf = (attempt) => attempt.split(";")[5] ?? "";

/** @type {(attempt: string, work: string) => string} */
export const withWork = (attempt, work) => attempt.slice(0, attempt.length - workOf(attempt).length) + work;

/** @type {(attempt: string) => string[]} Such as `c:build` for a solved exercise, and `s:build` for a revealed one. */
export const marksOf = (attempt) => attempt.split(";")[4]?.split(",") ?? [];

/**
 * Packs text as a link does. The result has no characters that a platform would escape.
 * @param {string} text
 */
export const pack = (text) => `z${btoa(strFromU8(deflateSync(strToU8(text), { level: 9 }), true))}`
  .replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");

/** @param {string} packed Throws if it is damaged. */
export function unpack(packed) {
  const bytes = strToU8(atob(packed.slice(1).replaceAll("-", "+").replaceAll("_", "/")), true);
  return strFromU8(packed.startsWith("z") ? inflateSync(bytes) : bytes);
}

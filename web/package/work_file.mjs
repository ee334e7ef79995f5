// A learner's code and designs as a text file. It has no answers, so loading it can't reopen a question.
import { unpack, workOf } from "./attempt.mjs";
import { WORK_FILE_HEADER } from "./words.mjs";

const PREFIX = "kafka-lab work 1";

/** @param {string} work Throws if it is damaged. */
const readable = (work) => unpack(work.split(".")[2]).replaceAll("\x1e", "\n\n").replace(/^\|?/gm, "  ");

/** @param {Map<string, string>} attempts By key. */
export function writeWork(attempts) {
  const entries = [...attempts].map(([key, attempt]) => [key, workOf(attempt)]).filter(([, work]) => work);
  const sections = entries.map(([key, work]) => `=== ${key}\n${readable(work)}\n\n${PREFIX} ${key} ${work}\n`);
  return [`${WORK_FILE_HEADER}\n`, ...sections].join("\n");
}

/** @type {(text: string) => Map<string, string>} Packed work by key. A damaged file has none. */
export function readWork(text) {
  const lines = [...text.matchAll(new RegExp(`^${PREFIX} (\\S+) ([\\w.-]+)$`, "gm"))];
  try {
    return new Map(lines.filter(([, , work]) => readable(work)).map(([, key, work]) => [key, work]));
  } catch {
    return new Map();
  }
}

// The address that opens a script in the sandbox. core/crates/play/src/link/mod.rs defines the format.

/** @type {Record<string, number>} */
const MS_PER_UNIT = { "": 1, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** The running sandbox would take too long to reach a later time. */
const RUNNING_MS_MAX = 600_000;

/** @param {Uint8Array} bytes */
function crc32c(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  }
  return ~crc >>> 0;
}

/** @type {(format: number, text: string) => string} */
function pack(format, text) {
  const bytes = Buffer.from(text);
  return `${format}.${crc32c(bytes).toString(16).padStart(8, "0")}.t${bytes.toString("base64url")}`;
}

/**
 * Opens a running cluster at the script's end, or else the finished run.
 * @param {string} script
 */
export function sandboxRoute(script) {
  const waits = [...script.matchAll(/^wait ([\d.]+)(\w*)/gm)];
  const ms = waits.reduce((sum, [, number, unit]) => sum + Math.round(Number(number) * MS_PER_UNIT[unit]), 0);
  const canKeepRunning = /^version 4\b/m.test(script) && !/^(schedule hand|step)\b/m.test(script);
  if (canKeepRunning && ms <= RUNNING_MS_MAX) return `#/sandbox?live=${pack(2, `${script}\n`)}&ms=${ms}`;
  // Format 2 names its moment by a picture that only the engine can compute. Format 1 counts events, up to the last.
  // Without "skips", it would count those of an engine that plays idle time.
  return `#/sandbox?run=${pack(1, `at ${2 ** 31 - 1} 0 skips\n${script}\n`)}`;
}

// Runs `cargo build`, and turns its progress bar into reports.
import { run } from "./command.mjs";

/** Cargo only draws the bar for a terminal, unless it is told to. */
const SHOW_BAR = ["--config", 'term.progress.when="always"', "--config", "term.progress.width=100"];
const ERASE_LINE = "\x1b[K";
const ROUTINE = /^ *((Building )?\[[=> ]+\] .*\r|Compiling .*\n|Finished .*\n|Blocking .* package cache\n)/gm;

/**
 * Separates the latest progress in Cargo's standard error from what is worth reading.
 * @param {string} text
 * @returns {{ progress: string | undefined, rest: string }}
 */
export function readOutput(text) {
  const bar = [...text.matchAll(/\[[=> ]+\] (\d+)\/(\d+)/g)].at(-1);
  const rest = text.replaceAll(ERASE_LINE, "").replace(ROUTINE, "");
  return { progress: bar && `${bar[1]} of ${bar[2]} crates`, rest };
}

/**
 * @param {string} root The repository.
 * @param {string} args
 * @param {(progress: string) => void} report
 */
export async function cargoBuild(root, args, report) {
  let unread = "";
  /** @param {string} text A line may arrive in pieces. */
  function onStderr(text) {
    unread += text;
    const end = Math.max(unread.lastIndexOf("\r"), unread.lastIndexOf("\n")) + 1;
    const { progress, rest } = readOutput(unread.slice(0, end));
    unread = unread.slice(end);
    if (progress) report(progress);
    process.stderr.write(rest);
  }
  try {
    await run(root, ["cargo", "build", ...SHOW_BAR, ...args.split(" ")], onStderr);
  } catch (error) {
    throw new Error(readOutput(error instanceof Error ? error.message : String(error)).rest, { cause: error });
  }
  return undefined;
}

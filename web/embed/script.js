// Reads an author's script, from a child of the element or from a file.

/** The same limit as the frame's, which would only see the script after it has been put into an address. */
const SCRIPT_BYTES_MAX = 64 * 1024;
/** UTF-16 takes up to twice as much, after its byte order mark. */
const FILE_BYTES_MAX = 2 * SCRIPT_BYTES_MAX + 2;
const TOO_LARGE = "is larger than 64 KiB. Shorten it, or split it into several figures.";
const UTF_16_MARKS = new Map([[0xfffe, "utf-16le"], [0xfeff, "utf-16be"]]);

/** Its message tells the author what to do. */
export class ScriptError extends Error {}
/** The file may be there at the next try. */
export class DownloadError extends ScriptError {}

/** @param {Element} element */
const scriptChild = (element) => element.querySelector(':scope > script[type="text/plain" i]');

/** @param {Element} element */
export const hasScript = (element) => element.hasAttribute("script") || scriptChild(element) !== null;

/**
 * Line 1 is the first line under the tag.
 * @param {Element} element
 */
export function inlineScript(element) {
  const text = scriptChild(element)?.textContent;
  return typeof text === "string" ? normalized(text, "The script").replace(/^[ \t]*\n/, "") : undefined;
}

/**
 * @param {string} file
 * @param {AbortSignal} signal
 */
export async function fetchScript(file, signal) {
  const subject = `The script “${file}”`;
  try {
    const response = await fetch(file, { signal });
    // Some servers answer with a page of their own, and status 200, for a file that they don't have.
    if (!response.ok || response.headers.get("content-type")?.startsWith("text/html")) {
      const answer = response.ok ? "a web page" : `status ${response.status}`;
      throw new ScriptError(`${subject} wasn't found: ${response.url} answered with ${answer}. ` +
        "Check the name, which is relative to this page, and publish the file with the page.");
    }
    return normalized(decode(await readBytes(response, subject), subject), subject);
  } catch (error) {
    if (error instanceof ScriptError) throw error;
    const advice = location.protocol === "file:"
      ? "Open this page from a web server"
      : "Check the connection, and that this page's content security policy lets it fetch the file";
    throw new DownloadError(`${subject} couldn't be loaded. ${advice}, ` +
      'or put the script inside the element, in <script type="text/plain">.');
  }
}

/**
 * Stops as soon as there is too much.
 * @param {Response} response
 * @param {string} subject
 */
async function readBytes(response, subject) {
  const bytes = new Uint8Array(FILE_BYTES_MAX);
  const reader = response.body?.getReader();
  let length = 0;
  for (let chunk; (chunk = (await reader?.read())?.value); length += chunk.length) {
    if (length + chunk.length > FILE_BYTES_MAX) {
      await reader?.cancel();
      throw new ScriptError(`${subject} ${TOO_LARGE}`);
    }
    bytes.set(chunk, length);
  }
  return bytes.subarray(0, length);
}

/**
 * Reads the encoding that a byte order mark names, or else UTF-8, as `text::decode` does in the core.
 * @param {Uint8Array} bytes
 * @param {string} subject
 */
function decode(bytes, subject) {
  const encoding = UTF_16_MARKS.get(bytes[0] * 0x100 + bytes[1]) ?? "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    // UTF-16 without a mark, and UTF-32, decode without an error, but with zeros between their letters.
    if (!text.includes("\0")) return text;
  } catch {
    // The error doesn't say where.
  }
  const [before] = new TextDecoder(encoding).decode(bytes).replaceAll("\0", "\ufffd").split("\ufffd");
  const line = before.split(/\r\n?|\n/).length;
  throw new ScriptError(`${subject} has bytes in line ${line} that aren't text in UTF-8. Save the file as UTF-8.`);
}

/**
 * @param {string} text
 * @param {string} subject
 */
function normalized(text, subject) {
  const script = text.replace(/\r\n?/g, "\n");
  if (new Blob([script]).size > SCRIPT_BYTES_MAX) throw new ScriptError(`${subject} ${TOO_LARGE}`);
  return script;
}

// What `./lab serve` and the npm package's command share: announcing the lab, and explaining a port that can't be used.
import { spawn } from "node:child_process";

/** @type {Record<string, string>} */
const OPENERS = { darwin: "open", win32: "explorer" };
/** @type {Record<string, string>} */
const PORT_PROBLEMS = { EADDRINUSE: "is taken", EACCES: "is reserved" };

/** @param {string} address */
function openBrowser(address) {
  const opener = OPENERS[process.platform] ?? "xdg-open";
  const browser = spawn(opener, [address], { stdio: "ignore", detached: true });
  browser.on("error", () => console.error(`lab: '${opener}' was not found; open the address by hand`));
  browser.unref();
}

/**
 * Starts a server, which runs until the process is signalled.
 * @param {() => Promise<string>} start Resolves with the lab's address once there is something to see.
 * @param {{ open?: boolean }} options
 */
export async function launch(start, { open }) {
  // A regular exit also stops a compiler that is still running.
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit());
  try {
    const address = await start();
    console.log(`\n  The lab is at ${address}     (Ctrl-C ends it)\n`);
    if (open) openBrowser(address);
  } catch (error) {
    const { syscall, code = "", port } = /** @type {NodeJS.ErrnoException & { port: number }} */ (error);
    if (syscall !== "listen" || !(code in PORT_PROBLEMS)) throw error;
    console.error(`lab: port ${port} ${PORT_PROBLEMS[code]}. Name another with --port, or use --port 0 for a free one`);
    process.exit(1);
  }
}

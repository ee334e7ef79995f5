// The server behind `./lab serve`. With --target it builds SITE there and keeps it up to date.
// usage: node tools/serve.mjs --site SITE --port N [--open] [--target CARGO-TARGET-FOLDER]
import { spawn } from "node:child_process";
import { parseArgs } from "node:util";

import { serve } from "./server.mjs";

const { site, port, open, target } = parseArgs({
  options: {
    site: { type: "string", default: "dist" },
    port: { type: "string", default: "8080" },
    open: { type: "boolean" },
    target: { type: "string" },
  },
}).values;

/** Resolves with the lab's address once there is something to see. */
async function start() {
  if (!target) return (await serve(site, { port: Number(port) })).address;
  const { startDevServer } = await import("./dev/server.mjs");
  const { address, builder } = await startDevServer({ root: process.cwd(), target, site }, Number(port));
  await builder.buildAll();
  if (builder.status.error) console.error("\nlab: the build failed. Fix the error above and save to build again.");
  return address;
}

/** @param {string} address */
function openBrowser(address) {
  const opener = process.platform === "darwin" ? "open" : "xdg-open";
  const browser = spawn(opener, [address], { stdio: "ignore", detached: true });
  browser.on("error", () => console.error(`lab: '${opener}' was not found; open the address by hand`));
  browser.unref();
}

// A regular exit also stops a compiler that is still running.
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit());
try {
  const address = await start();
  console.log(`\n  The lab is at ${address}     (Ctrl-C ends it)\n`);
  if (open) openBrowser(address);
} catch (error) {
  if (/** @type {NodeJS.ErrnoException} */ (error).code !== "EADDRINUSE") throw error;
  console.error(`lab: port ${port} is taken. Name another: ./lab serve --port ${Number(port) + 1}`);
  process.exit(1);
}

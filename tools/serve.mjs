// The server behind `./lab serve`. With --target it builds SITE there and keeps it up to date.
// usage: node tools/serve.mjs --site SITE --port N [--open] [--target CARGO-TARGET-FOLDER]
import { parseArgs } from "node:util";

import { launch } from "./launch.mjs";
import { serve } from "./server.mjs";

const { site, port, open, target } = parseArgs({
  options: {
    site: { type: "string", default: "dist" },
    port: { type: "string", default: "8080" },
    open: { type: "boolean" },
    target: { type: "string" },
  },
}).values;

const PROGRESS_INTERVAL_MS = 15_000;

/** @param {import("./dev/builder.mjs").Status} status */
function printProgress({ progress }) {
  const steps = Object.entries(progress).map(([name, done]) => `${name}: ${done}`);
  if (steps.length > 0) console.log(`  ${steps.join("; ")}`);
}

/** Resolves with the lab's address once there is something to see. */
async function start() {
  if (!target) return (await serve(site, { port: Number(port) })).address;
  const { startDevServer } = await import("./dev/server.mjs");
  const { address, builder, scenesReady } = await startDevServer({ root: process.cwd(), target, site }, Number(port));
  setInterval(() => printProgress(builder.status), PROGRESS_INTERVAL_MS);
  builder.buildAll();
  await scenesReady();
  const { error, building } = builder.status;
  if (error) console.error("\nlab: the build failed. Fix the error above and save to build again.");
  else if (building.includes("app")) console.log("· the lessons are ready; the other pages are still being built");
  else if (building.includes("worker")) console.log("· still building the worker; searches and log files wait for it");
  return address;
}

await launch(start, { open });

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

/** Resolves with the lab's address once there is something to see. */
async function start() {
  if (!target) return (await serve(site, { port: Number(port) })).address;
  const { startDevServer } = await import("./dev/server.mjs");
  const { SCENE_STEPS } = await import("./dev/steps.mjs");
  const { address, builder } = await startDevServer({ root: process.cwd(), target, site }, Number(port));
  builder.buildAll();
  await builder.settled(SCENE_STEPS);
  const { error, building } = builder.status;
  if (error) console.error("\nlab: the build failed. Fix the error above and save to build again.");
  else if (building.includes("worker")) console.log("· still building the worker; searches and log files wait for it");
  return address;
}

await launch(start, { open });

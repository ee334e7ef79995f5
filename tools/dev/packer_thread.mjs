// Runs the content packer (web/pack) in a thread of its own, so that the server keeps answering.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parentPort, workerData } from "node:worker_threads";

/** @type {{ root: string, folder: string, buildId: string }} */
const { root, folder, buildId } = workerData;
const packer = await import(pathToFileURL(join(folder, "packer.js")).href);
packer.initSync({ module: readFileSync(join(folder, "packer_bg.wasm")) });

parentPort?.on("message", () => {
  try {
    parentPort?.postMessage(packer.pack(root, join(folder, "cache"), buildId));
  } catch (error) {
    // After a panic, the wasm's memory can't be trusted, so the thread ends.
    if (error instanceof WebAssembly.RuntimeError) throw error;
    parentPort?.postMessage(error);
  }
});

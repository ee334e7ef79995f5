// Writes a package from a hosted build. `./lab package` and `./lab build` run this.
// usage: node tools/package/main.mjs (scorm | offline) SITE OUT [ITEM…] [OPTION…]      OUT is a file or a folder
import { existsSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";

import { offlineFile } from "./offline.mjs";
import { scormPackage } from "./scorm.mjs";
import { Site, UsageError } from "./site.mjs";

const text = /** @type {const} */ ({ type: "string" });
const { values: options, positionals: [kind, folder, out, ...items] } = parseArgs({
  allowPositionals: true,
  options: { title: text, completion: text, seed: text, separate: { type: "boolean" } },
});
const stem = ["kafka-lab-scorm", ...new Set(items)].join("-").replaceAll("/", "-").slice(0, 100);
try {
  const site = new Site(folder);
  const [name, bytes] = kind === "scorm"
    ? [`${stem}.zip`, scormPackage(site, items, options)]
    : ["kafka-lab-offline.html", offlineFile(site)];
  const path = out.endsWith("/") || (existsSync(out) && statSync(out).isDirectory()) ? join(out, name) : out;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, bytes);
  console.log(`· wrote ${path} (${(bytes.length / 1e6).toFixed(1)} MB)`);
  if (kind === "scorm" && !options.separate) {
    console.log("· it reports one score. To update a package that has one per scene, add --separate");
  }
} catch (error) {
  if (!(error instanceof UsageError || (error instanceof Error && "syscall" in error))) throw error;
  console.error(`lab: ${error.message}`);
  process.exitCode = error instanceof UsageError ? 2 : 1;
}

// Writes a release's files from a built site and a compiled program. `./lab release` runs this.
// usage: node tools/release/assemble.mjs SITE PROGRAM OUT      from the root of the repository, with absolute paths
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { zipSync } from "../package/compression.mjs";
import { Site, UsageError } from "../package/site.mjs";

/** The tarball comes with its site, so it needs no `prepare` script. */
const manifest = { ...JSON.parse(readFileSync("package.json", "utf8")), scripts: undefined };
/** A fixed date makes the zip reproducible. */
const MODIFIED = new Date(2000, 0, 1);

/** @type {(program: string, words: string[], options?: { cwd?: string, env?: NodeJS.ProcessEnv }) => string} */
const run = (program, words, options) =>
  execFileSync(program, words, { encoding: "utf8", maxBuffer: Infinity, ...options });

/** @param {string} program */
function checkVersion(program) {
  const [found, expected] = [run(program, ["--version"]).trim(), `kafka-lab ${manifest.version}`];
  if (found === expected) return;
  throw new UsageError(`the program is '${found}', not '${expected}'. Give Cargo.toml and package.json one version`);
}

/** @type {(site: Site, scratch: string) => [string, Uint8Array]} */
function npmTarball(site, scratch) {
  const folder = join(scratch, "npm");
  for (const path of [...manifest.files, "LICENSE"]) {
    cpSync(path === "dist" ? site.folder : path, join(folder, path), { recursive: true, dereference: true });
  }
  // The repository's README links to files that a package lacks.
  cpSync("tools/release/npm.md", join(folder, "README.md"));
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
  const name = run("npm", ["pack", "--loglevel=error", `--cache=${join(scratch, "cache")}`], { cwd: folder }).trim();
  return [name, readFileSync(join(folder, name))];
}

/** @param {Site} site */
function siteZip(site) {
  const names = readdirSync(site.folder, { recursive: true, encoding: "utf8" }).sort();
  const entries = names.filter((name) => statSync(site.path(name)).isFile())
    .map((name) => [name, [site.read(name), { level: /\.(br|gz|zip|woff2)$/.test(name) ? 0 : 6 }]]);
  return zipSync(Object.fromEntries(entries), { mtime: MODIFIED });
}

/** @type {(site: Site, program: string, scratch: string) => [string, Uint8Array]} */
function programArchive(site, program, scratch) {
  const name = `kafka-lab-${manifest.version}-${process.platform}-${process.arch}`;
  const folder = join(scratch, name);
  // The program looks for this folder (core/src/cli/site.rs), and doesn't send compressed copies.
  const filter = (/** @type {string} */ path) => !/\.(br|gz)$/.test(path);
  cpSync(site.folder, join(folder, "site"), { recursive: true, dereference: true, filter });
  cpSync(program, join(folder, "kafka-lab"), { dereference: true });
  cpSync("tools/release/archive.md", join(folder, "README.md"));
  writeFileSync(join(folder, "licences.txt"), run(process.execPath, ["tools/licences.mjs", "--program"]));
  // The variable keeps macOS's extended attributes out.
  const env = { ...process.env, COPYFILE_DISABLE: "1" };
  run("tar", ["--numeric-owner", "-czf", `${name}.tar.gz`, name], { cwd: scratch, env });
  return [`${name}.tar.gz`, readFileSync(`${folder}.tar.gz`)];
}

const [siteFolder, program, out] = process.argv.slice(2);
const scratch = mkdtempSync(join(tmpdir(), "kafka-lab-"));
try {
  const site = new Site(siteFolder);
  checkVersion(program);
  mkdirSync(out, { recursive: true });
  /** @type {[string, Uint8Array][]} */
  const files = [
    npmTarball(site, scratch),
    programArchive(site, program, scratch),
    [`kafka-lab-site-${manifest.version}.zip`, siteZip(site)],
    ["kafka-lab-offline.html", site.read("downloads/kafka-lab-offline.html")],
    ["kafka-lab-scorm.zip", site.read("downloads/kafka-lab-scorm.zip")],
  ];
  for (const [name, bytes] of files) {
    writeFileSync(join(out, name), bytes);
    console.log(`· wrote ${join(out, name)} (${(bytes.length / 1e6).toFixed(1)} MB)`);
  }
  const sums = files.map(([name, bytes]) => `${createHash("sha256").update(bytes).digest("hex")}  ${name}\n`);
  writeFileSync(join(out, "SHA256SUMS"), sums.join(""));
  console.log(`· wrote ${join(out, "SHA256SUMS")}`);
} catch (error) {
  if (!(error instanceof UsageError || (error instanceof Error && "syscall" in error))) throw error;
  console.error(`lab: ${error.message}`);
  process.exitCode = error instanceof UsageError ? 2 : 1;
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

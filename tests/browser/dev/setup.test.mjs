// What ./lab does on other people's machines, with stand-ins for their programs.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, readdirSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { findProgram } from "../../../tools/browsers.mjs";
import { OPTIONAL_LESSONS, ROOT } from "../harness.mjs";
import { scratchFolder } from "../support/scratch.mjs";

const BASICS = ["awk", "bash", "cat", "cut", "head", "mkdir", "sed", "sort", "uname"];
const RUST = { cargo: 'echo "$@"', rustc: "echo rustc 1.100.0" };
const NODE = { node: `exec "${process.execPath}" "$@"`, npm: 'echo "$@"' };

/** Runs shell code as a user who isn't root, and has only the basics and these scripts. Returns what it prints. */
function onMachine(family, programs, code) {
  const home = scratchFolder();
  for (const name of BASICS) symlinkSync(findProgram(name), join(home, name));
  for (const [name, body] of Object.entries({ id: "echo 1000", ...programs })) {
    writeFileSync(join(home, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  }
  const script = `for name in common tools build; do source tools/lib/$name.sh; done
    system_family() { echo ${family}; }; ${code}`;
  const { stdout, stderr } = spawnSync("bash", ["-c", script], { cwd: ROOT, env: { HOME: home, PATH: home } });
  return `${stdout}${stderr}`.trim();
}

test("advice about a missing linker fits the system", () => {
  const advice = {
    debian: /apt-get install build-essential$/, fedora: /dnf install gcc$/, arch: /pacman -S base-devel$/,
    macos: /xcode-select --install$/, "": /your system's package manager/,
  };
  for (const [family, expected] of Object.entries(advice)) assert.match(onMachine(family, RUST, "need_rust"), expected);
});

test("advice never leads to a package that is too old or doesn't exist", () => {
  for (const programs of [{}, { ...NODE, node: "echo v24.11.0" }]) {
    assert.match(onMachine("debian", programs, "need_node"), /Node 26 or newer.*nodejs\.org/);
  }
  assert.doesNotMatch(onMachine("ubuntu", {}, "install_advice firefox; install_advice chromium"), /apt-get/);
});

test("an old Python or Maven is refused, and 3.9 counts as older than 3.10", () => {
  const check = (program, version, need) => onMachine("debian", { [program]: `echo ${version}` }, need);
  assert.match(check("python3", "Python 3.9.2", "need_pip"), /Python 3\.15 or newer.*found 3\.9\.2.*python\.org/);
  assert.match(onMachine("debian", {}, "need_pip"), /Python 3\.15 or newer.*found none/);
  assert.equal(check("python3", "Python 3.15.1", "need_pip"), "");
  assert.match(check("mvn", "Apache Maven 3.9.9", "need_maven"), /Maven 3\.10 or newer.*found 3\.9\.9.*apache\.org/);
  assert.match(onMachine("debian", {}, "need_maven"), /Maven 3\.10 or newer.*found none/);
  assert.equal(check("mvn", "Apache Maven 3.10.3", "need_maven"), "");
});

test("any Firefox will do, a snap is the last choice, and a variable overrides both", () => {
  assert.equal(onMachine("ubuntu", { ...NODE, firefox: "" }, "need_firefox"), "");
  const programs = { ...NODE, "chromium-browser": "exec /snap/bin/chromium", "google-chrome": "", brave: "" };
  assert.match(onMachine("ubuntu", programs, "browser_path Chromium"), /google-chrome$/);
  assert.match(onMachine("ubuntu", programs, "LAB_CHROMIUM=brave browser_path Chromium"), /brave$/);
});

test("a missing browser is reported before anything is compiled", () => {
  const env = { ...process.env, LAB_CHROMIUM: "no-such-browser" };
  const { status, stdout, stderr } = spawnSync("./lab", ["test"], { cwd: ROOT, env, encoding: "utf8" });
  assert.deepEqual([status, stdout.includes("==")], [1, false]);
  assert.match(stderr, /LAB_CHROMIUM is 'no-such-browser'/);
});

test("lints only fail on CI's version of Rust", () => {
  assert.match(onMachine("debian", RUST, "clippy_native"), /-Dwarnings$/);
  assert.match(onMachine("debian", { ...RUST, rustc: "echo rustc 1.101.0" }, "clippy_native"), /--cap-lints=warn$/);
});

test("npm gets a folder's real path", () => {
  const folder = realpathSync(scratchFolder());
  mkdirSync(join(folder, "real"));
  symlinkSync("real", join(folder, "link"));
  assert.ok(onMachine("debian", NODE, `npm_in "${folder}/link/cache" ci`).endsWith(`${folder}/real/cache ci`));
});

test("optional lessons are items that can be packaged", () => {
  // The flag at the end stops the command once the items have been checked.
  const refusal = (...items) => String(spawnSync("./lab", ["package", "scorm", ...items, "-x"], { cwd: ROOT }).stderr);
  assert.match(refusal(...OPTIONAL_LESSONS, "04/build", "09/payments"), /does not know '-x'/);
  assert.match(refusal("share-grups"), /no item 'share-grups'/);
});

test("the scripts avoid what macOS's bash 3.2 lacks", () => {
  for (const folder of ["tools/lab", "tools/lib"]) {
    for (const name of readdirSync(join(ROOT, folder))) {
      const newer = /\b(mapfile|readarray|wait -n|(declare|local) -[An])\b|\[-\d+\]\}|(,,|\^\^)\}|\|&|&>>/;
      assert.doesNotMatch(readFileSync(join(ROOT, folder, name), "utf8"), newer, name);
    }
  }
});

// Cargo ignores a `--skip` that matches nothing, so a renamed test would silently slow the quick tier down.
test("every test that ./lab test leaves to CI exists", () => {
  const [, names] = /^left_to_ci=\(([^)]+)\)/m.exec(readFileSync(join(ROOT, "tools/lab/test.sh"), "utf8"));
  const exists = (name) => spawnSync("grep", ["-rq", "--include=*.rs", `fn ${name}(`, join(ROOT, "core")]).status === 0;
  assert.deepEqual(names.trim().split(/\s+/).filter((name) => !exists(name)), []);
});

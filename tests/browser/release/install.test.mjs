// The files of `./lab release`, used as their manual says: outside the clone, and without Rust.
import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { brotliDecompressSync } from "node:zlib";

import { serve } from "../../../tools/server.mjs";
import { findProgram } from "../../../tools/browsers.mjs";
import { PAGES, ROOT, SITE, appRuns, closeClean, useLab } from "../harness.mjs";
import { attack, openCanvas } from "../support/canvas.mjs";
import { labFrame, openHost } from "../support/embed.mjs";
import { TARGET } from "../support/measures.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { goToStep, stepRoutes } from "../support/steps.mjs";
import { until } from "../support/waiting.mjs";

const { name: COMMAND, version, files } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
const ARCHIVE = `kafka-lab-${version}-${process.platform}-${process.arch}`;

const release = scratchFolder();
execFileSync(join(ROOT, "lab"),
  ["release", "--site", SITE, "--program", join(TARGET, "debug/kafka-lab"), "--out", release]);

/** A new user, who has only these programs, and a browser that writes its address to `opened` in their home folder. */
function userWith(...programs) {
  const home = scratchFolder();
  const bin = join(home, "bin");
  mkdirSync(bin);
  for (const name of programs) symlinkSync(findProgram(name), join(bin, name));
  for (const name of ["open", "xdg-open"]) {
    writeFileSync(join(bin, name), '#!/bin/sh\necho "$1" >"$HOME/opened"\n', { mode: 0o755 });
  }
  const env = { HOME: home, PATH: bin, npm_config_prefix: home, npm_config_offline: "true" };
  const attempt = (program, ...words) => spawnSync(program, words, { cwd: home, env, encoding: "utf8" });
  return {
    home,
    attempt,
    run(...words) {
      const { status, stdout, stderr, error } = attempt(...words);
      assert.equal(status, 0, error ?? stderr);
      return stdout;
    },
    /** Starts a program for the rest of the test, and returns the first line with this pattern and those before it. */
    async start(t, pattern, program, ...words) {
      const child = spawn(program, words, { cwd: home, env, stdio: ["ignore", "pipe", "inherit"] });
      t.after(() => child.kill("SIGKILL"));
      let output = "";
      for await (const line of createInterface(child.stdout)) {
        output += `${line}\n`;
        if (pattern.test(line)) return output;
      }
      throw new Error(`${program} ended after printing: ${output}`);
    },
  };
}

/** Starts a command that opens the lab, and returns the address that it printed and gave to the browser. */
async function openedBy(t, user, ...words) {
  const [address] = /http:\/\/127\.0\.0\.1:\d+\//.exec(await user.start(t, /The lab is at/, ...words, "--port", "0"));
  const opened = join(user.home, "opened");
  await until(() => existsSync(opened) && readFileSync(opened, "utf8") === `${address}\n`, "the browser is opened");
  return address;
}

const listing = (folder) => readdirSync(folder, { recursive: true }).sort();

const lab = await useLab();

async function showsScene04AndAttacks(address) {
  const scene = await lab.open(`${address}04/`);
  assert.match(await scene.locator("h1").first().innerText(), /Replication/);
  await goToStep(scene, (await stepRoutes(scene))[0]);
  await scene.waitForFunction(() => document.querySelectorAll(".stage svg *").length >= 10);
  await closeClean(scene);
  const canvas = await openCanvas(lab, `${address}#/09/payments`);
  assert.ok((await attack(canvas)).includes("durable"));
  await closeClean(canvas);
}

const nodeUser = userWith("node", "npm");
nodeUser.run("npm", "install", "--global", join(release, `${COMMAND}-${version}.tgz`));

const programUser = userWith("tar", "gzip");
programUser.run("tar", "-xzf", join(release, `${ARCHIVE}.tar.gz`));

test("the checksums cover every file, and the downloads are the site's", () => {
  const verified = execFileSync("sha256sum", ["--check", "--strict", "SHA256SUMS"], { cwd: release, encoding: "utf8" });
  const names = readdirSync(release).filter((name) => name !== "SHA256SUMS");
  assert.deepEqual(verified.trim().split("\n").sort(), names.map((name) => `${name}: OK`).sort());
  assert.equal(names.length, 5);
  for (const name of ["kafka-lab-offline.html", "kafka-lab-scorm.zip"]) {
    assert.ok(readFileSync(join(release, name)).equals(readFileSync(join(SITE, "downloads", name))), name);
  }
});

test("the zip is the site", () => {
  const folder = scratchFolder();
  execFileSync("python3", ["-m", "zipfile", "--extract", join(release, `kafka-lab-site-${version}.zip`), folder]);
  execFileSync("diff", ["-rq", folder, SITE]);
});

test("the npm package and the archive have the manual, and their READMEs have no dead link", () => {
  for (const folder of [join(nodeUser.home, "lib/node_modules", COMMAND), join(programUser.home, ARCHIVE)]) {
    const links = [...readFileSync(join(folder, "README.md"), "utf8").matchAll(/\]\(([^)#]+)/g)].map(([, to]) => to);
    assert.deepEqual(links.filter((path) => !existsSync(join(folder, path))), []);
    const manual = join(folder, links.find((path) => path.endsWith("manual/index.html")), "..");
    const originals = (path) => listing(path).filter((name) => !/\.(br|gz)$/.test(name));
    assert.deepEqual(originals(manual), originals(join(SITE, "manual")));
  }
});

test("the installed tarball shows scene 04 and attacks a design", async (t) => {
  await showsScene04AndAttacks(await openedBy(t, nodeUser, COMMAND, "--open"));
});

test("its command says what to do about mistakes and a taken port", async (t) => {
  const taken = await serve(scratchFolder());
  t.after(() => taken.close());
  assert.match(nodeUser.run(COMMAND, "--help"), /--copy FOLDER/);
  for (const [words, exitCode, advice] of [
    [["--port", new URL(taken.address).port], 1, /is taken\. Name another with --port/],
    [["--port", "65536"], 2, /from 0 to 65535/],
    [["--prot", "0"], 2, /--prot.*usage:/s],
    [["--copy", "lab", "--open"], 2, /no other option/],
    [["--embeds-only"], 2, /needs --copy/],
    [["--copy", "."], 1, /has other files.*such as lab/],
    [["--copy", "bin/open"], 1, /Name a folder/],
  ]) {
    const { status, stderr } = nodeUser.attempt(COMMAND, ...words);
    assert.equal(status, exitCode, stderr);
    assert.match(stderr, advice);
  }
});

test("a copy of the site can be updated, given an address, and cut down to what embeds need", () => {
  const copy = join(scratchFolder(), "static/lab");
  const read = (path) => readFileSync(join(copy, path));
  nodeUser.run(COMMAND, "--copy", copy, "--embeds-only");
  const small = listing(copy);
  assert.deepEqual(small.filter((path) => /\.(br|gz|zip|png|gif)$|^downloads/.test(path)), []);
  writeFileSync(join(copy, "embed.js"), "// An earlier version.");
  nodeUser.run(COMMAND, "--copy", copy, "--url", "https://example.org/lab/");
  assert.deepEqual(listing(copy), listing(SITE));
  for (const path of ["embed.js", "manual/index.html"]) assert.ok(read(path).equals(readFileSync(join(SITE, path))));
  assert.match(read("04/index.html").toString(), /og:image/);
  assert.ok(brotliDecompressSync(read("04/index.html.br")).equals(read("04/index.html")));

  const kept = ["boot-0123456789abcdef.js", "downloads/own.pdf"];
  for (const path of [...kept, `${kept[0]}.gz`]) writeFileSync(join(copy, path), "");
  assert.match(nodeUser.run(COMMAND, "--copy", copy, "--embeds-only"), /\(\d+\.\d MB\)/);
  assert.deepEqual(listing(copy), [...small, ...kept, "downloads"].sort());
  assert.doesNotMatch(read("04/index.html").toString(), /og:image/);
});

test("a course shows a figure from its own small copy, whose links all lead somewhere", async (t) => {
  const [course, copy] = [scratchFolder(), scratchFolder()];
  nodeUser.run(COMMAND, "--copy", copy, "--embeds-only");
  const host = await serve(copy, { base: "/static/lab/" });
  t.after(() => host.close());
  const wanted = [...PAGES.map((page) => page && `${page}/`), "licences.txt", "figures/",
    ...listing(join(SITE, "figures")).filter((name) => name.endsWith(".svg")).map((name) => `figures/${name}`)];
  for (const path of wanted) {
    const original = readFileSync(join(SITE, path.replace(/(^|\/)$/, "$1index.html")), "utf8");
    assert.ok(await (await fetch(host.address + path)).text() === original, path);
  }
  writeFileSync(join(course, "index.html"), `<!doctype html><link rel="icon" href="data:,">
    <script src="${host.address}embed.js" defer></script><kafka-lab figure scene="04" beat="pull"></kafka-lab>`);
  const page = await openHost(t, { ...lab, address: host.address }, course);
  const frame = await labFrame(page);
  assert.ok(frame.url().startsWith(host.address), frame.url());
  await frame.waitForFunction(() => document.querySelectorAll(".stage svg *").length >= 10);
  await page.goto(await page.locator("kafka-lab a").getAttribute("href"));
  await appRuns(page);
  await page.locator(".beat.open #beat-pull").waitFor();
  await page.getByRole("button", { name: "Keyboard shortcuts" }).click();
  await page.getByRole("link", { name: "in the manual" }).click();
  await page.getByRole("heading", { name: "Not in this copy" }).waitFor();
  assert.equal(await page.getByRole("link").evaluate((link) => link.href), host.address);
});

test("an installation from Git builds the site, and packs it although Git ignores it", () => {
  const user = userWith("node", "npm", "git", "sh", "bash", "basename", "cp", "mkdir", "sed", "uname");
  const clone = join(user.home, "clone");
  const others = ["package.json", ".gitignore", "README.md", "tools/release"];
  for (const path of [...files.filter((path) => path !== "dist"), ...others]) {
    cpSync(join(ROOT, path), join(clone, path), { recursive: true });
  }
  // Stands in for the build, which takes minutes. Like the build, it runs npm for a folder of tools.
  writeFileSync(join(clone, "lab"), `set -e; [[ $1 == build ]]; mkdir -p dist tools/own
    echo {} >tools/own/package.json
    echo '{"lockfileVersion": 3, "packages": {"": {}}}' >tools/own/package-lock.json
    npm ci --prefix "$(pwd -P)/tools/own"
    echo '<meta name="kafka-lab-files">' >dist/index.html`);
  for (const words of [["init"], ["add", "."], ["commit", "--message=The package"]]) {
    user.run("git", "-C", clone, "-c", "user.name=Test", "-c", "user.email=test@example.org", ...words);
  }
  user.run("npm", "install", "--global", "--install-links", "--allow-git=root", `git+file://${clone}`);
  user.run(COMMAND, "--copy", "lab");
  assert.deepEqual(listing(join(user.home, "lab")), ["index.html"]);
  const readme = (folder) => readFileSync(join(folder, "README.md"), "utf8");
  const installed = ({ home }) => readme(join(home, "lib/node_modules", COMMAND));
  assert.equal(installed(user), installed(nodeUser));
  user.run("npm", "--prefix", clone, "run", "prepare");
  assert.equal(readme(clone), readme(ROOT), "a contributor's clone keeps its README");
});

test("the unpacked archive opens the lab, and has the licences of the program's crates", async (t) => {
  await showsScene04AndAttacks(await openedBy(t, programUser, `./${ARCHIVE}/kafka-lab`, "open"));
  const licences = readFileSync(join(programUser.home, ARCHIVE, "licences.txt"), "utf8");
  for (const name of ["clap", "tokio"]) assert.ok(licences.includes(`/crates/${name}/`), name);
});

test("the unpacked archive shows a real client in the sandbox, through a link to the program", async (t) => {
  symlinkSync(`../${ARCHIVE}/kafka-lab`, join(programUser.home, "bin/kafka-lab"));
  const output = await programUser.start(t, /^sandbox=/, "kafka-lab", "serve", "--port", "0");
  const [, bootstrap, sandbox] = /^bootstrap\.servers=(\S+)\nhttp=\S+\nsandbox=(\S+)\n$/.exec(output);
  const page = await lab.open(sandbox, { clock: "real", reducedMotion: true });
  const kcat = spawn("kcat", ["-b", bootstrap, "-P", "-t", "orders", "-X", "client.id=checkout"]);
  t.after(() => kcat.kill("SIGKILL"));
  kcat.stdin.end("hello\n");
  assert.deepEqual(await once(kcat, "exit"), [0, null]);
  await page.getByRole("button", { name: "1 acknowledged", exact: true }).waitFor();
  await page.locator(".cluster-description", { hasText: "Producer checkout" }).waitFor({ state: "attached" });
  await closeClean(page);
});

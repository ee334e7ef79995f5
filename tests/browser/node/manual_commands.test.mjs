// The manual's scripts play, and the guides' commands print what the guides say.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { test } from "node:test";

import { Page, readSource } from "../../../tools/manual/pages.mjs";
import { sandboxRoute } from "../../../tools/manual/sandbox_link.mjs";
import { ROOT, TIMEOUT_MS } from "../harness.mjs";
import { TARGET } from "../support/measures.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { until } from "../support/waiting.mjs";

const env = { ...process.env, PATH: join(TARGET, "debug") + delimiter + process.env.PATH, no_proxy: "127.0.0.1" };
const run = (program, words, options) =>
  spawnSync(program, words, { env, encoding: "utf8", timeout: TIMEOUT_MS, maxBuffer: Infinity, ...options });
const blocks = (page, language) => page.codeBlocks.filter(({ lang }) => lang === language).map(({ text }) => text);

/** A guide's `text` blocks are excerpts of its output, wrapped to fit the page. */
function assertPrinted(page, output) {
  const squeeze = (text) => ` ${text.trim().replace(/\s+/g, " ")} `;
  for (const excerpt of blocks(page, "text")) {
    assert.ok(squeeze(output).includes(squeeze(excerpt)), `${excerpt}\nis not in:\n${output}`);
  }
}

test("every script plays, and so does its link to the sandbox", () => {
  const pages = readdirSync(join(ROOT, "docs")).filter((name) => name.endsWith(".md"));
  const scripts = pages.flatMap((name) => blocks(new Page(`docs/${name}`), "lab"));
  assert.ok(scripts.length >= 20, `only ${scripts.length} scripts`);
  for (const script of scripts) {
    const [direct, linked] = ["-", sandboxRoute(script)]
      .map((source) => run("kafka-lab", ["run", source, "--summary"], { input: source === "-" ? script : "" }));
    for (const { status, stderr } of [direct, linked]) assert.deepEqual([status, stderr], [0, ""], script);
    assert.equal(linked.stdout.split("\n")[0], direct.stdout.split("\n")[0], script);
  }
});

for (const guide of ["learn", "experiment"]) {
  test(`the commands of ${guide}.md run`, () => {
    const [page, cwd] = [new Page(`docs/${guide}.md`), scratchFolder()];
    const saved = /Save (?:it|this) as\s+`([\w.]+)`.*?```lab\n(.*?)```/gs;
    for (const [, name, script] of readSource(page.path).toString().matchAll(saved)) {
      writeFileSync(join(cwd, name), script);
    }
    const lines = blocks(page, "sh").flatMap((block) => block.split("\n"));
    assert.notEqual(lines.length, 0);
    assertPrinted(page, lines.map((line) => {
      const { status, stdout, stderr } = run("bash", ["-o", "pipefail", "-c", line], { cwd });
      assert.equal(status, Number(/# exits with (\d)/.exec(line)?.[1] ?? 0), `${line}\n${stderr}`);
      return stdout;
    }).join(""));
  });
}

test("the commands of test-your-client.md duplicate a record and lose one", async (t) => {
  const page = new Page("docs/test-your-client.md");
  const [start, ...commands] = blocks(page, "sh");
  const server = spawn("bash", ["-c", `exec ${start} --port 0`], { env, stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => server.kill("SIGKILL"));
  let printed = "";
  server.stdout.setEncoding("utf8").on("data", (text) => { printed += text; });
  await until(() => /^http=.*\n/m.test(printed), "the cluster is ready");
  const [, broker, http] = /^bootstrap\.servers=([^,]+).*\nhttp=(.*)/.exec(printed);
  const script = commands.join("\n").replaceAll("127.0.0.1:9092", broker).replaceAll("http://127.0.0.1:8092", http);
  const { status, stdout, stderr } = run("bash", ["-ec", script]);
  assert.equal(status, 0, stderr);
  assert.doesNotMatch(stdout, /"error"/);
  assert.equal(stdout.match(/order-2/g).length, 1, stdout);
  server.kill("SIGINT");
  await once(server, "close");
  assertPrinted(page, stdout + printed);
});

// `./lab interop faults` runs that file, because it needs a Python client.
test("the guide's pytest example is one of the tested examples", () => {
  const examples = readSource("tests/interop/faults/test_examples.py").toString();
  const [, ...definitions] = blocks(new Page("docs/test-your-client.md"), "python")[0].split("\n\n\n");
  assert.deepEqual(definitions.map((definition) => examples.includes(definition)), [true, true]);
});

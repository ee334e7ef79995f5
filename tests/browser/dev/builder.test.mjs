// Which steps of the development build a change runs.
import assert from "node:assert/strict";
import { mock, test } from "node:test";

import { Builder } from "../../../tools/dev/builder.mjs";
import { readOutput } from "../../../tools/dev/cargo.mjs";
import { createSteps, sceneSteps } from "../../../tools/dev/steps.mjs";

for (const method of ["log", "error"]) mock.method(console, method, () => {});

/** A builder with the real steps' inputs, which calls `run` with a step's name instead of building. */
function dryBuilder(run, options) {
  const steps = createSteps({ target: "target" }, options);
  return new Builder(steps.map((step) => ({ ...step, run: async () => void (await run(step.name)) })), () => {});
}

for (const [path, expected] of [
  ["web/content/02/prose.md", ["content"]],
  ["web/content/01a/code/send.rs", ["content"]],
  ["web/content/sandbox.lab", ["app", "content"]],
  ["web/style/late/drawer.css", ["styles"]],
  ["web/embed/figure/row.js", ["embed.js"]],
  ["web/embed/example-course/index.html", ["page"]],
  ["web/src/lib.rs", ["app"]],
  ["web/pages/canvas/src/board.rs", ["app"]],
  ["web/crates/widgets/src/menu.rs", ["app"]],
  ["web/pack/src/rules.rs", ["content compiler", "content"]],
  ["core/crates/model/src/rules/mod.rs", ["content compiler", "app", "content", "worker"]],
  ["core/tests/it/main.rs", []],
]) {
  test(`${path} rebuilds: ${expected.join(", ") || "nothing"}`, async () => {
    const ran = [];
    await dryBuilder((name) => ran.push(name)).invalidate(path);
    assert.deepEqual(ran, expected);
  });
}

test("saves during a build cause one more build", async () => {
  let builds = 0;
  const builder = dryBuilder(() => {
    if (++builds === 1) for (const path of ["web/src/main.rs", "web/src/lib.rs"]) builder.invalidate(path);
  });
  await builder.invalidate("web/src/lib.rs");
  assert.equal(builds, 2);
});

test("a scene can run while the worker is still being built", async () => {
  let finishWorker;
  const builder = dryBuilder((name) => name === "worker" && new Promise((resolve) => (finishWorker = resolve)));
  const built = builder.buildAll();
  await builder.settled(sceneSteps(false));
  assert.deepEqual(builder.status.building, ["worker"]);
  finishWorker();
  await built;
  assert.deepEqual(builder.status.building, []);
});

test("the first time, a scene can run while the app is still being built, and the course is built once", async () => {
  const [ran, app] = [[], Promise.withResolvers()];
  const builder = dryBuilder((name) => ran.push(name) && name === "app" && app.promise, { hasCourseFirst: true });
  const built = builder.buildAll();
  await builder.settled(sceneSteps(true));
  assert.deepEqual(builder.status.building, ["app"]);
  app.resolve();
  await built;
  await builder.invalidate("web/crates/app/src/lib.rs");
  assert.deepEqual(ran.filter((name) => ["course", "app"].includes(name)), ["course", "app", "app"]);
});

test("Cargo's progress is reported, and its errors are kept", () => {
  const output = "   Compiling a v1.0.0\n    Building [=>   ] 3/40: a, b    \r[==>  ] 9/40: b\r" +
    "\x1b[Kerror: mismatched types\n";
  assert.deepEqual(readOutput(output), { progress: "9 of 40 crates", rest: "error: mismatched types\n" });
  assert.deepEqual(readOutput("warning: unused\n"), { progress: undefined, rest: "warning: unused\n" });
});

test("an error stays until its own step succeeds", async () => {
  let broken = "app";
  const builder = dryBuilder((name) => {
    if (name === broken) throw new Error("mismatched types");
  });
  await builder.buildAll();
  assert.equal(builder.status.error, "mismatched types");
  broken = undefined;
  await builder.invalidate("web/src/lib.rs");
  assert.equal(builder.status.error, undefined);
});

// The core gives the same results natively and as wasm, byte for byte.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, before, test } from "node:test";

import { IS_FULL, launch, openPage } from "../harness.mjs";
import { measures, startMeasures } from "../support/measures.mjs";

const SCRIPTS = IS_FULL ? 1000 : 100;
const QUESTIONS = 50;

let browser, site, core;
before(async () => {
  site = await startMeasures();
  browser = await launch();
  const page = await openPage(browser, site.address, { waitForApp: false });
  core = await page.evaluateHandle(async () => {
    const core = await import("./kafka_lab_measures.js");
    await core.default();
    return core;
  });
});
after(() => Promise.all([browser?.close(), site?.close()]));

const runNative = (argument) => execFileSync(measures.native, [argument], { encoding: "utf8", maxBuffer: 1 << 26 });

test(`${SCRIPTS} random scripts give the same hashes natively and in the browser`, async () => {
  const native = runNative(String(SCRIPTS)).trim().split("\n");
  assert.equal(native.length, SCRIPTS);
  assert.ok(new Set(native).size > SCRIPTS * 0.9, "different scripts end in different worlds");
  const inBrowser = await core.evaluate((core, length) =>
    Array.from({ length }, (_, seed) => String(BigInt.asUintN(64, core.sample_hash(seed)))), SCRIPTS);
  const pairs = native.map((hash, seed) => ({ seed, native: hash, inBrowser: inBrowser[seed] }));
  assert.deepEqual(pairs.filter((pair) => pair.native !== pair.inBrowser), []);
});

test(`${QUESTIONS} questions to the checker have the same answers natively and in the browser`, async () => {
  const answers = await core.evaluate((core) =>
    Array.from({ length: core.checker_questions() }, (_, number) => core.checker_answer(number)));
  assert.equal(answers.length, QUESTIONS);
  assert.ok(answers.filter((answer) => answer.includes("an acknowledged record is lost")).length >= 20);
  assert.equal(answers.join(""), runNative("answers"));
});

test("what breaks a transactional pipeline is the same natively and in the browser", async () => {
  const answers = await core.evaluate((core) => core.pipeline_answers());
  assert.match(answers, /NoDuplicate/);
  assert.equal(answers, runNative("pipelines"));
});

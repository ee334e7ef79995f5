// The totals and the exit status of `./lab test` (tools/lib/report.sh).
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";

import { ROOT } from "../harness.mjs";

/** Runs the checks, and returns the exit status and the closing line. */
function report(checks, CI = "") {
  const script = `source tools/lib/common.sh; source tools/lib/report.sh; ${checks}; summarize`;
  const { status, stdout } = spawnSync("bash", ["-c", script], { cwd: ROOT, env: { ...process.env, CI } });
  return [status, String(stdout).trim().split("\n").at(-1)];
}

test("the totals add up what Cargo and Node report", () => {
  const cargo = "run_tests cargo echo 'test result: ok. 7 passed; 0 failed; 2 ignored; 0 measured'";
  const node = "run_tests node printf 'ℹ pass 3\nℹ fail 1\nℹ cancelled 1\nℹ skipped 4\n'";
  assert.deepEqual(report(`${cargo}; ${node}`), [1, "10 passed, 2 failed, 6 skipped"]);
});

test("a failure in the middle of a build counts, and later checks still run", () => {
  const checks = "build() { false; true; }; check build build; optional_test later true";
  assert.deepEqual(report(checks), [1, "1 passed, 1 failed, 0 skipped"]);
});

test("a test runner that ran no test fails, but a quiet linter passes", () => {
  for (const runner of ["true", "echo 'ℹ pass 0'", "echo 'test result: ok. 0 passed; 0 failed; 0 ignored'"]) {
    assert.deepEqual(report(`check linter true; run_tests empty ${runner}`), [1, "0 passed, 1 failed, 0 skipped"]);
  }
});

test("a missing tool is a skip, which fails only in CI", () => {
  assert.deepEqual(report("optional_test kafka exit 3"), [0, "0 passed, 0 failed, 1 skipped"]);
  assert.deepEqual(report("optional_test kafka exit 3", "true"), [1, "0 passed, 0 failed, 1 skipped"]);
});

// The SCORM launcher's rules, against scorm-again and without a browser.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Scorm12API } from "scorm-again/scorm12";

import { Session, findApi, timespan } from "../../../web/package/scorm.mjs";

/** What a platform has after a visit that starts with `stored` and reports these attempts. */
function visit(stored, ...attempts) {
  const api = new Scorm12API({ logLevel: 5, mastery_override: false });
  api.loadFromJSON({ cmi: stored });
  const session = Session.start(api);
  for (const attempt of attempts) {
    session.update({ suspendData: "full", score: 0, complete: false, ...attempt });
    if (attempt.handIn) session.handIn();
    assert.ok(session.commit(), api.LMSGetLastError());
  }
  session.finish();
  return [api.cmi.core.lesson_status, api.cmi.core.score.raw, api.cmi.suspend_data];
}

test("a score is reported once there is one", () => {
  assert.deepEqual(visit({}, {}), ["incomplete", "", "full"]);
  assert.deepEqual(visit({}, { score: 67 }), ["incomplete", "67", "full"]);
  assert.deepEqual(visit({}, { complete: true }), ["completed", "0", "full"]);
});

test("a finished status and a better score are never lowered", () => {
  for (const status of ["completed", "passed", "failed"]) {
    const stored = { core: { lesson_status: status, score: { raw: "80" } } };
    assert.deepEqual(visit(stored, { score: 1 }), [status, "80", "full"]);
  }
  assert.equal(visit({ core: { lesson_status: "passed" } }, { complete: true })[0], "passed");
});

test("a platform's mastery score decides between passed and failed", () => {
  const statusAt = (score) => visit({ student_data: { mastery_score: "67" } }, { score, complete: true })[0];
  assert.deepEqual([66, 67].map(statusAt), ["failed", "passed"]);
});

test("handing in at 55 points finishes the attempt, and a later visit can raise it", () => {
  const cases = [[{}, "completed", "completed"], [{ mastery_score: "60" }, "failed", "passed"]];
  for (const [student_data, first, later] of cases) {
    assert.deepEqual(visit({ student_data }, { score: 55, handIn: true }), [first, "55", "full"]);
    const stored = { student_data, core: { lesson_status: first, score: { raw: "55" } } };
    assert.deepEqual(visit(stored, { score: 58 }), [first, "58", "full"]);
    assert.deepEqual(visit(stored, { score: 70 }), [later, "70", "full"]);
  }
});

test("suspend data is never too long or truncated", () => {
  const [fits, tooLong] = [4096, 4097].map((length) => "x".repeat(length));
  assert.equal(visit({}, { suspendData: fits })[2], fits);
  assert.equal(visit({}, {}, { suspendData: tooLong })[2], "full");
});

test("a review changes neither the grade nor the answers", () => {
  for (const mode of [{ lesson_mode: "review" }, { credit: "no-credit" }]) {
    const stored = { core: { ...mode, lesson_status: "failed", score: { raw: "10" } }, suspend_data: "old" };
    assert.deepEqual(visit(stored, { score: 100, complete: true }), ["failed", "10", "old"]);
  }
});

test("times are in SCORM's format", () => {
  assert.deepEqual([0, 59_600, 3_723_000, 1e12].map(timespan), ["00:00:00", "00:01:00", "01:02:03", "9999:59:59"]);
});

test("the API is found through openers and past other origins, and may refuse to start", () => {
  const API = { LMSInitialize: () => "false" };
  const otherOrigin = { get API() { throw new Error("blocked"); }, opener: { parent: { API } } };
  otherOrigin.parent = otherOrigin;
  assert.equal(findApi({ parent: otherOrigin }), API);
  assert.equal(Session.start(API), undefined);
});

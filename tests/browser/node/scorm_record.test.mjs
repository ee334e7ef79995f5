// A package's score and suspend data, with the development build's catalogue and without a browser.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { finishedRecord, hasRoom } from "../../../web/package/archive.mjs";
import { workOf } from "../../../web/package/attempt.mjs";
import { LearnerRecord } from "../../../web/package/record.mjs";
import { readWork, writeWork } from "../../../web/package/work_file.mjs";
import { ROOT, SITE } from "../harness.mjs";

const catalogue = JSON.parse(readFileSync(join(SITE, "content/catalogue.json"), "utf8"));
const released = JSON.parse(readFileSync(join(ROOT, "tests/saved/attempts/43066f8.json"), "utf8"));
const item = (id) => catalogue.find((item) => item.id === id);
const course = (ids, completion = 0) => ({ items: ids.map(item), completion });
const noise = (seed, outputLength) => createHash("shake128", { outputLength }).update(seed).digest("base64url");
const reopen = (record) => LearnerRecord.restore(record.course, record.suspend());

function report(record, id, { marks = "", ...grade }) {
  const attempt = `1;${id.split("/")[0]};;;${marks};`;
  record.update(item(id), { attempt, full: attempt, score: 0, max: 4, complete: false, ...grade });
  return reopen(record).total().score;
}

test("items count equally, and neither starting one nor doing worse lowers the score", () => {
  const record = new LearnerRecord(course(["04", "09/payments"]));
  const steps = [["04", 4], ["09/payments", 0], ["09/payments", 2], ["09/payments", 1]];
  assert.deepEqual(steps.map(([id, score]) => report(record, id, { score })), [50, 50, 75, 75]);
});

test("finishing a lesson earns the credit that the teacher chose", () => {
  const scores = (grade) => [0, 50, 100].map((share) => report(new LearnerRecord(course(["04"], share)), "04", grade));
  assert.deepEqual(scores({ score: 2 }), [50, 25, 0]);
  assert.deepEqual(scores({ score: 2, complete: true }), [50, 75, 100]);
  assert.deepEqual(scores({ max: 0, complete: true }), [100, 100, 100]);
});

test("code that is solved or revealed inside its scene counts for the exercise", () => {
  for (const [marks, score, complete] of [["", 0, false], ["s:build", 0, true], ["c:build", 50, true]]) {
    const record = new LearnerRecord(course(["04", "04/build"]));
    report(record, "04", { marks, complete: true });
    assert.deepEqual(record.total(), { score, complete });
  }
});

test("with everything selected and done, the scores, answers and position fit, with the newest work", (t) => {
  assert.equal(new Set(catalogue.map(({ kind }) => kind)).size, 5);
  const record = finishedRecord({ items: catalogue, completion: 0 });
  t.diagnostic(`${catalogue.length} items take ${record.suspend().suspendData.length} characters`);
  assert.ok(hasRoom(record.course));
  record.position = "08/build";
  const briefs = catalogue.filter(({ kind }) => kind === "brief");
  for (const brief of briefs) record.setWork(brief, noise(brief.id, 450));
  const [{ suspendData, unsaved }, restored] = [record.suspend(), reopen(record)];
  assert.match(suspendData, /^2;[\w-]{1,4094}$/);
  assert.deepEqual([restored.total(), restored.position], [record.total(), "08/build"]);
  assert.ok(unsaved.includes(briefs[0].id) && !unsaved.includes(briefs.at(-1).id));
  for (const [key, attempt] of record.attempts) {
    assert.equal(restored.attempts.get(key) + (unsaved.includes(key) ? workOf(attempt) : ""), attempt);
  }
  assert.deepEqual([...reopen(restored).missing], unsaved);
});

test("a package whose answers wouldn't fit is refused", () => {
  const questions = Array.from({ length: 200 }, (_, index) => noise(String(index), 20));
  assert.equal(hasRoom({ items: [{ ...item("04"), questions }] }), false);
});

test("version 1 suspend data keeps its attempt and score, and its work can be downloaded", () => {
  const samples = { "02": released["02"].full, "03": released.scorm.suspend_data, "09/payments": released["09"].full };
  for (const [id, suspendData] of Object.entries(samples)) {
    const record = reopen(LearnerRecord.restore(course([id]), { suspendData, score: 83, status: "completed" }));
    assert.deepEqual([record.position, record.attempt(item(id))], [id, suspendData]);
    assert.deepEqual(record.total(), { score: 83, complete: true });
    assert.equal(readWork(writeWork(record.attempts).replaceAll("\n", "\r\n")).get(id) ?? "", workOf(suspendData));
  }
  for (const suspendData of ["2;zAAA", "2", "3;z"]) assert.ok(!LearnerRecord.restore(course([]), { suspendData }));
});

test("a teacher's lesson loses the point of a question that has been edited", () => {
  const lesson = { ...item("04"), id: "lesson-mine", scene: "lesson-mine" };
  const record = new LearnerRecord({ items: [lesson], completion: 0 });
  const attempt = "1;lesson-mine;;;;";
  const scores = [2, 1].map((score) => {
    record.update(lesson, { attempt, full: attempt, score, max: 4, complete: false });
    return record.total().score;
  });
  assert.deepEqual(scores, [50, 25]);
});

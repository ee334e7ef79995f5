// The attempts that host pages and learning platforms have stored keep their place, their score and their work.
import assert from "node:assert/strict";
import { test } from "node:test";

import { Scorm12API } from "scorm-again/scorm12";

import { workOf } from "../../../web/package/attempt.mjs";
import { LearnerRecord } from "../../../web/package/record.mjs";
import { Session } from "../../../web/package/scorm.mjs";
import { readWork } from "../../../web/package/work_file.mjs";
import { closeClean, everyNth, useLab } from "../harness.mjs";
import { lastMessage, openEmbed } from "../support/embed.mjs";
import { PASSED_CODE, assertDesign, sample, sampleJson } from "../support/saved.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const share = ({ score, max }) => (max > 0 ? score / max : 0);
const resume = (t, attributes, attempt) => openEmbed(t, lab, `<kafka-lab ${attributes} attempt="${attempt}">`);

function startSession(cmi) {
  const platform = new Scorm12API({ logLevel: 5, mastery_override: false });
  platform.loadFromJSON({ cmi });
  return Session.start(platform);
}

test("a host's attempts restore the place, the score and the design", async (t) => {
  const attempts = sampleJson("attempts/43066f8");
  const lesson = await resume(t, 'scene="02" panels="prose"', attempts["02"].full);
  await lastMessage(lesson.page, "state", { beat: "keep" });
  await lastMessage(lesson.page, "attempt", { score: attempts["02"].score });
  const canvas = await resume(t, 'scene="09" beat="clicks"', attempts["09"].full);
  await lastMessage(canvas.page, "attempt", { score: attempts["09"].score });
  await assertDesign(canvas.frame, "clicks");
  await Promise.all([lesson.page, canvas.page].map(closeClean));
});

test("the suspend data of a package with one scene restores the learner's code and result", async (t) => {
  const { suspendData, score, status } = startSession(sampleJson("attempts/43066f8").scorm);
  assert.deepEqual([score, status], [100, "completed"]);
  const { page, frame } = await resume(t, 'scene="03" beat="build"', suspendData);
  await lastMessage(page, "attempt", { passed: true });
  assert.equal(await editor(frame).inputValue(), PASSED_CODE);
  await closeClean(page);
});

test("a package's suspend data has its score, every item's result, and the work of its downloaded file", async (t) => {
  const { course, cmi } = sampleJson("scorm/suspended");
  const record = LearnerRecord.restore(course, startSession(cmi));
  const items = Object.fromEntries(course.items.map((item) => [item.id, item]));
  assert.deepEqual([record.position, record.total()], ["04", { score: 72, complete: false }]);
  assert.deepEqual(Object.fromEntries(course.items.map((item) => [item.id, Math.round(record.percent(item))])),
    { "02/challenge-repair": 100, "03/build": 100, "04": 17, "09/outbox": 45, "drills/late-invoices": 100 });
  const attempt = (id) => record.attempt(items[id]);
  assert.deepEqual(readWork(sample("scorm/work.txt")),
    new Map([["03", workOf(attempt("03/build"))], ["09/outbox", workOf(attempt("09/outbox"))]]));

  const lesson = await resume(t, 'scene="04" panels="prose"', attempt("04"));
  await lastMessage(lesson.page, "attempt", { score: 1 });
  await lastMessage(lesson.page, "state", { beat: "slow" });
  const code = await resume(t, 'scene="03" beat="build" only', attempt("03/build"));
  await lastMessage(code.page, "attempt", { passed: true });
  assert.match(await editor(code.frame).inputValue(), /^\/\/ Zoë's partitioner\n.*fn partition_for_key/s);
  const drill = await resume(t, 'scene="drills" beat="late-invoices" only', attempt("drills/late-invoices"));
  await lastMessage(drill.page, "attempt", { passed: true });
  const brief = await resume(t, 'scene="09" beat="outbox" only', attempt("09/outbox"));
  await lastMessage(brief.page, "attempt", { score: 19 });
  await assertDesign(brief.frame, "outbox");
  await Promise.all([lesson, code, drill, brief].map(({ page }) => closeClean(page)));
});

const rewritten = sampleJson("attempts/62dffd37");
for (const [name, { attempts, suspendData, total }] of everyNth(2, Object.entries(rewritten.learners))) {
  test(`scenes 05a and 06, ${name} before they were rewritten, keep their scores`, async (t) => {
    const record = LearnerRecord.restore(rewritten.course, { suspendData, score: 0, status: "" });
    for (const [scene, { attempt, ...grade }] of Object.entries(attempts)) {
      const { page } = await resume(t, `scene="${scene}" panels="prose"`, attempt);
      const report = await lastMessage(page, "attempt", grade);
      // The step, the steps seen and the answers.
      assert.deepEqual(report.full.split(";").slice(0, 5), attempt.split(";").slice(0, 5));
      await lastMessage(page, "progress", { seen: attempt.split(";")[3].replaceAll("0", "").length });
      record.update(rewritten.course.items.find(({ id }) => id === scene), report);
      await closeClean(page);
    }
    assert.deepEqual(record.total(), total);
  });
}

/** An attempt that stopped at a step which has left its scene resumes at the one that took its place. */
const SUCCESSORS = { stuck: "frozen" };

for (const release of ["e5477b67", "81ff04e5"]) {
  const { course, learners } = sampleJson(`attempts/${release}`);
  for (const [turn, [name, { attempts, cmi, total }]] of Object.entries(learners).entries()) {
    test(`every lesson of ${release}, ${name} and handed in, keeps its step, its score and its status`, async (t) => {
      const session = startSession(cmi);
      const record = LearnerRecord.restore(course, session);
      assert.deepEqual(record.total(), total);
      for (const item of everyNth(12, course.items, 5 * turn)) {
        const saved = attempts[item.id];
        const step = saved.attempt.split(";")[2];
        const { page } = await resume(t, `scene="${item.id}" panels="prose"`, record.attempt(item));
        await lastMessage(page, "state", { beat: SUCCESSORS[step] ?? step });
        const report = await lastMessage(page, "attempt");
        assert.ok(share(report) >= share(saved) && report.complete >= saved.complete && report.passed >= saved.passed,
          JSON.stringify({ saved, report }));
        record.update(item, report);
        await closeClean(page);
      }
      session.update({ ...record.suspend(), ...record.total() });
      assert.deepEqual([session.status, session.score >= total.score], [cmi.core.lesson_status, true]);
    });
  }
}

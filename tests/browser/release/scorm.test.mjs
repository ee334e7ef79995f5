// SCORM packages from the site, the teachers' page, the lesson editor and ./lab package, under scorm-again.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { OPTIONAL_LESSONS, ROOT, SITE, closeClean, partsLoaded, useLab } from "../harness.mjs";
import { actInChallenge } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { attack, button, configure, readSetting } from "../support/canvas.mjs";
import { solveDrill } from "../support/drills.mjs";
import { click } from "../support/input.mjs";
import { childFrame, grade, launch, launchPath, resumed, unzip, usePlatform } from "../support/scorm.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { readOn, showAnswer } from "../support/steps.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const platform = await usePlatform();
const wholeCourse = unzip(join(SITE, "downloads/kafka-lab-scorm.zip"));

const openPlatform = () => lab.open(platform, { waitForApp: false, reducedMotion: true });
const continueButton = (frame) => frame.locator(".beat-controls .continue");
const openStep = (frame) => frame.locator(".beat.open > h2");

/** Answers to scene 04, by step. The first two are right, and its other three questions are revealed. */
const ANSWERS = { "One lagging replica": [1, 2, 3], "A replica goes silent": [1, 2], "Only one of the three": [3] };

/** Reads on to the end of the step whose title contains `last`. */
async function readThrough(frame, last, answerOthers = showAnswer) {
  for (;;) {
    const title = await openStep(frame).textContent();
    const brokers = Object.entries(ANSWERS).find(([step]) => title.includes(step))?.[1];
    await partsLoaded(frame);
    await readOn(frame, click, async () => {
      if (!brokers) return answerOthers(frame, click);
      for (const id of brokers) await button(frame.locator(".ask-controls"), `broker ${id}`).click();
      await button(frame, "Check answer").click();
    });
    if (title.includes(last)) return;
    await frame.locator(".beat.open + .beat > h2 a").click();
    await openStep(frame).filter({ hasNotText: title }).waitFor();
  }
}

async function answerTwo(frame) {
  await frame.getByRole("spinbutton").fill("2");
  await button(frame, "Check answer").click();
}

async function download(page, control) {
  const [file] = await Promise.all([page.waitForEvent("download"), control.click()]);
  return file.path();
}

const downloadPackage = async (page) => unzip(await download(page, button(page, "Download the SCORM package")));

/** The editor, with the example lesson as a draft. */
async function openEditor() {
  const page = await lab.open("teachers/#/author", { reducedMotion: true });
  await button(page, "Lessons").click();
  await page.locator(".author-library [type=file]").setInputFiles(join(ROOT, "web/content/example.lesson.txt"));
  await page.locator(".author-library").waitFor({ state: "detached" });
  return page;
}

function assertListsItsFiles({ folder, manifest, pages }) {
  assert.equal(pages.length, 1);
  const files = readdirSync(folder, { recursive: true }).filter((name) => statSync(join(folder, name)).isFile());
  assert.deepEqual([...manifest.match(/(?<=<file href=")[^"]+/g), "imsmanifest.xml"].sort(), files.sort());
  assert.ok(readFileSync(join(folder, "licences.txt")).equals(readFileSync(join(SITE, "licences.txt"))));
}

test("./lab package writes the chosen items to the current folder, and rejects mistakes", () => {
  const cwd = scratchFolder();
  const run = (...words) =>
    spawnSync(join(ROOT, "lab"), ["package", ...words, "--site", SITE], { cwd, encoding: "utf8" });
  for (const words of [["zip"], ["scorm", "4"], ["scorm", "09a"], ["scorm", "--seed", "x"], ["offline", "04"]]) {
    const { status, stderr } = run(...words);
    assert.ok(status === 2 && stderr.includes(`'${words.at(-1)}'`), stderr);
  }
  assert.equal(run("scorm", "09", "04", "04", "--separate").status, 0);
  const { manifest, pages } = unzip(join(cwd, "kafka-lab-scorm-09-04.zip"));
  assert.deepEqual([pages, manifest.match(/item-\w+/g)], [["scene-09.html", "scene-04.html"], ["item-09", "item-04"]]);
  assertListsItsFiles(wholeCourse);
});

test("the whole course's package has no optional lessons", () => {
  const page = readFileSync(join(wholeCourse.folder, wholeCourse.pages[0]), "utf8");
  assert.match(page, /Exactly-once/);
  assert.deepEqual(OPTIONAL_LESSONS.filter((slug) => page.includes(slug)), []);
});

test("a package made in the page from a scene, an exercise, a drill and a lesson resumes with one score", async () => {
  const [teacher, title] = [await openEditor(), 'Week 3: <b>"acks"</b> & $& more'];
  await teacher.evaluate(() => { location.hash = "#/teachers"; });
  await button(teacher, "Build a package").click();
  await button(teacher, "Download the SCORM package").click();
  await teacher.getByText("Select at least one item").waitFor();
  for (const hasText of ["Challenges", "Drills"]) await teacher.locator(".package summary", { hasText }).click();
  for (const id of ["04", "02/challenge-repair", "drills/late-invoices", "lesson-failover"]) {
    await teacher.locator(`[value="${id}"]`).check();
  }
  await teacher.getByLabel("Title for students").fill(title);
  await axeFindsNothing(teacher, "the builder");
  const course = await downloadPackage(teacher);
  assertListsItsFiles(course);
  await closeClean(teacher);

  const page = await openPlatform();
  const first = await launch(page, course);
  await first.launcher.getByText("only your first answer").waitFor();
  assert.equal(await first.launcher.locator("h1").innerText(), title);
  const challenge = await first.open(/^Challenge/);
  for (const name of ["Run balances-v2", "Poll"]) await actInChallenge(challenge, "actor/c1", name);
  await first.launcher.getByText("25 of 100").waitFor();
  const drill = await first.open(/^Drill/);
  await drill.locator(".drill-task").waitFor();
  await solveDrill(drill);
  await first.launcher.getByText("50 of 100").waitFor();
  await readThrough(await first.open("Replication"), "One lagging replica");
  await first.launcher.getByText("54 of 100").waitFor();
  const half = await first.close();
  assert.deepEqual([...grade(half), half.core.exit], ["incomplete", "54", "suspend"]);
  assert.match(half.core.session_time, /^(?!00:00:00)\d\d:\d\d:\d\d/);

  const other = await launch(page, course);
  assert.match(await openStep(await other.open("Replication")).textContent(), /Followers pull/);
  assert.deepEqual(grade(await other.close()), ["incomplete", ""]);

  const second = await launch(page, course, resumed(half));
  const scene = await childFrame(second.launcher);
  assert.match(await openStep(scene).textContent(), /One lagging replica/);
  await readThrough(scene, "Only one of the three");
  await second.launcher.locator("#next.primary").waitFor();
  await readThrough(await second.open("When a broker dies"), "Orders keep flowing", answerTwo);
  await second.launcher.getByText("Completed").waitFor();
  const end = await second.close();
  assert.deepEqual(grade(end), ["completed", "83"]);
  const results = Object.values(end.interactions).map((it) => `${it.id} ${it.result}: ${it.student_response}`);
  assert.deepEqual(results, [
    "02_challenge-repair correct: 1 of 1", "drills_late-invoices correct: 1 of 1",
    "04_majority wrong: Show me", "04_commit wrong: Show me", "04_slow correct: 1, 2, 3", "04_shrink wrong: Show me",
    "04_frozen correct: 1, 2", "04_survive wrong: 3", "lesson-failover_crash correct: 2",
  ]);
  assert.deepEqual(page.diary.requests.filter((address) => !address.startsWith(platform)), []);
  page.diary.errors = page.diary.errors.filter((text) => !text.includes("`application/wasm` MIME type"));
  await closeClean(page);
});

test("Share makes a lesson's package, which opens without a platform and says that it isn't graded", async () => {
  const teacher = await openEditor();
  await button(teacher.locator(".author-bar"), "Share").click();
  const page = await lab.open(platform + launchPath(await downloadPackage(teacher)), { waitForApp: false });
  await page.getByRole("alert").getByText("No learning platform").waitFor();
  assert.match(await page.locator("#items").innerText(), /When a broker dies[^]*Repair the cluster/);
  await axeFindsNothing(page, "the rules");
  await button(page, "Start").click();
  await continueButton(await childFrame(page)).waitFor();
});

test("a brief reports points, and keeps the design through a reload of its frame and a new visit", async () => {
  const page = await openPlatform();
  const first = await launch(page, wholeCourse);
  const frame = await first.open("A payments ledger");
  await configure(frame, "source", { "enable.idempotence": "idempotent" });
  await configure(frame, "worker-0", { consumers: "12" });
  await attack(frame);
  await first.launcher.getByText(/ [1-9] of 100/).waitFor();
  await Promise.all([page.waitForEvent("framedetached"), frame.evaluate(() => location.reload())]);
  assert.equal(await readSetting(await childFrame(first.launcher), "source", "acks"), "acks=all");
  const saved = await first.close();
  const second = await launch(page, wholeCourse, resumed(saved));
  assert.equal(await readSetting(await childFrame(second.launcher), "source", "acks"), "acks=all");
  assert.deepEqual(grade(await second.close()), grade(saved));
});

test("released code is restored, and code that doesn't fit is downloaded and loaded on the next visit", async () => {
  const { scorm } = JSON.parse(readFileSync(join(ROOT, "tests/saved/attempts/43066f8.json"), "utf8"));
  const page = await openPlatform();
  const first = await launch(page, wholeCourse, scorm);
  const field = editor(await first.open(/^Code03 .*Done · 100%/));
  assert.match(await field.inputValue(), /Zoë/);
  const code = `// ${randomBytes(3300).toString("base64")}`;
  await field.fill(code);
  await first.launcher.getByRole("alert").getByText("Download it before you leave").waitFor();
  const file = await download(page, button(first.launcher, "Download my work"));
  assert.ok(readFileSync(file, "utf8").includes(code));

  const { launcher, close } = await launch(page, wholeCourse, resumed(await first.close()));
  await button(launcher, "Load my work").waitFor();
  for (const [path, notice] of [[join(ROOT, "LICENSE"), "no work for this package"], [file, "Loaded your work"]]) {
    await launcher.locator("[type=file]").setInputFiles(path);
    await launcher.getByRole("alert").getByText(notice).waitFor();
  }
  assert.equal(await editor(await childFrame(launcher)).inputValue(), code);
  assert.deepEqual(grade(await close()), ["completed", "100"]);
});

test("unfinished work is handed in after a warning, can still improve, and is frozen in a review", async () => {
  const page = await openPlatform();
  const student_data = { mastery_score: "4" };
  const first = await launch(page, wholeCourse, { student_data });
  for (const [choice, status] of [["Keep working", "In progress"], ["Hand in now", "Not passed"]]) {
    await button(first.launcher, "Hand in…").click();
    assert.match(await first.launcher.getByRole("dialog").innerText(), /0 of 100.*final.*review mode.*4 is a fail/);
    await button(first.launcher, choice).click();
    await first.launcher.getByRole("status").getByText(status).waitFor();
  }
  const handedIn = await first.close();
  assert.deepEqual(grade(handedIn), ["failed", "0"]);

  const second = await launch(page, wholeCourse, { ...resumed(handedIn), student_data });
  const exercise = await second.open(/^Code03/);
  await editor(exercise).fill("fn partition_for_key(hash, partitions) { (hash & 0x7fffffff) % partitions }");
  await button(exercise, "Attack it").click();
  await second.launcher.getByText("Passed").waitFor();
  const improved = resumed(await second.close());

  improved.core.lesson_mode = "review";
  const { launcher } = await launch(page, wholeCourse, improved);
  await launcher.getByRole("alert").getByText("nothing more is saved").waitFor();
  await launcher.locator("#contents").click();
  assert.ok(await button(launcher, "Hand in…").isHidden());
});

test("the learner is told of a failed save and of damaged data, and keeps the grade", async () => {
  const page = await openPlatform();
  await page.evaluate(() => { window.isDown = true; });
  const stored = { core: { lesson_status: "completed", score: { raw: "83" } }, suspend_data: "%not&an=attempt" };
  const { launcher, close } = await launch(page, wholeCourse, stored);
  await launcher.getByRole("alert").getByText(/couldn’t be saved.*couldn’t be read/).waitFor();
  await page.evaluate(() => { window.isDown = false; });
  assert.deepEqual(grade(await close()), ["completed", "83"]);
});

test("an embed doesn't show the front page while it loads", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  await page.route("**/boot*.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  await page.goto(`${lab.address}#/embed/v1/04`);
  assert.equal(await page.locator("#app").evaluate((app) => getComputedStyle(app).visibility), "hidden");
});

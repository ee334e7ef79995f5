// The SCORM package under scorm-again, on a server that doesn't know wasm's content type.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { serve } from "../../../tools/server.mjs";
import { ROOT, SCENES, SITE, closeClean, partsLoaded, useLab } from "../harness.mjs";
import { attack, button, configure, readSetting } from "../support/canvas.mjs";
import { click } from "../support/input.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { readOn, showAnswer } from "../support/steps.mjs";

/** Uses another implementation than the one that wrote the zip. */
function unzip(path, folder) {
  execFileSync("python3", ["-m", "zipfile", "--extract", path, folder]);
  return readFileSync(join(folder, "imsmanifest.xml"), "utf8");
}

const lab = await useLab();
const folder = scratchFolder();
const course = join(folder, "course");
const manifest = unzip(join(SITE, "downloads/kafka-lab-scorm.zip"), course);
copyFileSync(join(ROOT, "tests/browser/node_modules/scorm-again/dist/scorm12.min.js"), join(folder, "runtime.js"));
writeFileSync(join(folder, "index.html"),
  '<!doctype html><link rel="icon" href="data:,"><script src="runtime.js"></script><body>');
const platform = await serve(folder, { types: { ".wasm": "application/octet-stream" } });
after(() => platform.close());

const launchPages = (manifest) => manifest.match(/(?<="sco" href=")[^"]+/g);
const openPlatform = () => lab.open(platform.address, { waitForApp: false, reducedMotion: true });
const childFrame = async (parent) => (await parent.waitForSelector("iframe")).contentFrame();

/** Opens a scene for a student whose record is `cmi`. `close` returns the record as last committed. */
async function launch(page, scene, cmi = {}) {
  await page.evaluate(({ src, cmi }) => {
    const runtime = new window.Scorm12API({ logLevel: 5 });
    runtime.loadFromJSON({ cmi });
    window.visit = { calls: [], errors: [] };
    window.API = new Proxy({}, {
      get: (_, name) => (...values) => {
        if (name === "LMSCommit" && window.isDown) return "false";
        const result = runtime[name](...values);
        window.visit.calls.push(name);
        if (runtime.LMSGetLastError() !== "0") window.visit.errors.push([name, ...values, runtime.LMSGetLastError()]);
        if (name === "LMSCommit") window.visit.cmi = runtime.renderCMIToJSONObject().cmi;
        return result;
      },
    });
    document.body.append(Object.assign(document.createElement("iframe"), { src, width: 1200, height: 800 }));
  }, { src: `course/${launchPages(manifest)[SCENES.indexOf(scene)]}`, cmi });
  const launcher = await childFrame(page);
  const close = async () => {
    await page.locator("iframe").evaluate((frame) => frame.remove());
    const { calls, errors, cmi } = await page.evaluate(() => window.visit);
    assert.deepEqual([calls[0], calls.at(-1), errors], ["LMSInitialize", "LMSFinish", []]);
    return cmi;
  };
  return { launcher, frame: await childFrame(launcher), close };
}

const grade = ({ core }) => [core.lesson_status, core.score.raw];
const resumed = ({ core: { lesson_status, score }, suspend_data }) =>
  ({ core: { lesson_status, score, entry: "resume" }, suspend_data });
const continueButton = (frame) => frame.locator(".beat-controls .continue");
const openStep = (frame) => frame.locator(".beat.open > h2");

/** Answers to scene 04, by step. The first two are right, and its other three questions are revealed. */
const ANSWERS = { "One lagging replica": [1, 2, 3], "A replica goes silent": [1, 2], "Only one of the three": [3] };

/** Reads on to the end of the step whose title contains `last`. */
async function readThrough(frame, last) {
  for (;;) {
    const title = await openStep(frame).textContent();
    const brokers = Object.entries(ANSWERS).find(([step]) => title.includes(step))?.[1];
    await partsLoaded(frame);
    await readOn(frame, click, async () => {
      if (!brokers) return showAnswer(frame, click);
      for (const id of brokers) await button(frame.locator(".ask-controls"), `broker ${id}`).click();
      await button(frame, "Check answer").click();
    });
    if (title.includes(last)) return;
    await continueButton(frame).click();
    await openStep(frame).filter({ hasNotText: title }).waitFor();
  }
}

test("the manifest lists every scene and exactly the package's files, licences included", () => {
  assert.deepEqual(launchPages(manifest), SCENES.map((scene) => `scene-${scene}.html`));
  const files = readdirSync(course, { recursive: true }).filter((name) => statSync(join(course, name)).isFile());
  assert.deepEqual([...manifest.match(/(?<=<file href=")[^"]+/g), "imsmanifest.xml"].sort(), files.sort());
  assert.ok(readFileSync(join(course, "licences.txt")).equals(readFileSync(join(SITE, "licences.txt"))));
});

test("./lab package writes the chosen scenes to the current folder, and rejects mistakes", () => {
  const cwd = scratchFolder();
  const run = (...words) =>
    spawnSync(join(ROOT, "lab"), ["package", ...words, "--site", SITE], { cwd, encoding: "utf8" });
  for (const words of [["zip"], ["scorm", "4"], ["scorm", "09a"], ["offline", "04"]]) {
    const { status, stderr } = run(...words);
    assert.ok(status === 2 && stderr.includes(`'${words.at(-1)}'`), stderr);
  }
  assert.equal(run("scorm", "05a", "04", "04").status, 0);
  const chosen = unzip(join(cwd, "kafka-lab-scorm-05a-04.zip"), cwd);
  assert.deepEqual(launchPages(chosen), ["scene-05a.html", "scene-04.html"]);
});

test("a learner does half a scene, lends the browser to another, resumes and finishes", async () => {
  const page = await openPlatform();
  const first = await launch(page, "04");
  await readThrough(first.frame, "One lagging replica");
  await first.launcher.getByText("17 of 100").waitFor();
  const half = await first.close();
  assert.deepEqual([...grade(half), half.core.exit], ["incomplete", "17", "suspend"]);
  assert.match(half.core.session_time, /^(?!00:00:00)\d\d:\d\d:\d\d/);

  const other = await launch(page, "04");
  assert.match(await openStep(other.frame).textContent(), /Followers pull/);
  assert.deepEqual(grade(await other.close()), ["incomplete", ""]);

  const second = await launch(page, "04", resumed(half));
  assert.match(await openStep(second.frame).textContent(), /One lagging replica/);
  await readThrough(second.frame, "Only one of the three");
  await second.launcher.getByText("Completed").waitFor();
  assert.deepEqual(grade(await second.close()), ["completed", "33"]);
  assert.deepEqual(page.diary.requests.filter((address) => !address.startsWith(platform.address)), []);
  page.diary.errors = page.diary.errors.filter((text) => !text.includes("`application/wasm` MIME type"));
  await closeClean(page);
});

test("scene 09 reports points, and keeps the design through a reload of its frame and a new visit", async () => {
  const page = await openPlatform();
  const first = await launch(page, "09");
  await configure(first.frame, "source", { "enable.idempotence": "idempotent" });
  await configure(first.frame, "worker-0", { consumers: "12" });
  await attack(first.frame);
  await first.launcher.getByText(/ [1-9]\d? of 100/).waitFor();
  await Promise.all([page.waitForEvent("framedetached"), first.frame.evaluate(() => location.reload())]);
  assert.equal(await readSetting(await childFrame(first.launcher), "source", "acks"), "acks=all");
  const saved = await first.close();
  assert.match(grade(saved).join(), /^incomplete,[1-9]\d?$/);
  const second = await launch(page, "09", resumed(saved));
  assert.equal(await readSetting(second.frame, "source", "acks"), "acks=all");
  assert.deepEqual(grade(await second.close()), grade(saved));
});

test("the learner is told of a failed save and of damaged data, and keeps the grade", async () => {
  const page = await openPlatform();
  await page.evaluate(() => { window.isDown = true; });
  const stored = { core: { lesson_status: "completed", score: { raw: "83" } }, suspend_data: "%not&an=attempt" };
  const { launcher, close } = await launch(page, "04", stored);
  await launcher.getByRole("alert").getByText(/couldn’t be saved.*couldn’t be read/).waitFor();
  await page.evaluate(() => { window.isDown = false; });
  assert.deepEqual(grade(await close()), ["completed", "83"]);
});

test("without a platform, a scene opens and says that it isn't graded", async () => {
  const page = await lab.open(`${platform.address}course/scene-04.html`, { waitForApp: false });
  await page.getByRole("alert").getByText("No learning platform").waitFor();
  await continueButton(await childFrame(page)).waitFor();
});

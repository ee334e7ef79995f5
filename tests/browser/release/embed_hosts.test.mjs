// A student finishes a scene inside a real MkDocs Material site and a real reveal.js deck. The manual's figure
// follows the dark switches of MkDocs Material and of Sphinx with Furo.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, closeClean, everyNth, partsLoaded, useLab } from "../harness.mjs";
import { assertInView, labFrame, lastMessage, messages, openHost, validStatements } from "../support/embed.mjs";
import { MANUAL_FIGURE, figureFollowsPage } from "../support/figure_hosts.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { readOn } from "../support/steps.mjs";

const lab = await useLab();

const script = `<script src="${lab.address}embed.js" defer></script>`;

function runPython(packages, cwd, ...words) {
  assert.ok(packages, "run this file with ./lab test, which installs MkDocs and Sphinx");
  execFileSync("python3", ["-m", ...words], { cwd, env: { ...process.env, PYTHONPATH: packages }, stdio: "pipe" });
}

function buildMkDocs() {
  const folder = scratchFolder();
  const palette = ["default", "slate"]
    .map((scheme) => ({ scheme, toggle: { icon: "material/brightness-4", name: `Leave ${scheme}` } }));
  const config = { site_name: "Course", plugins: [], theme: { name: "material", font: false, palette } };
  writeFileSync(join(folder, "mkdocs.yml"), JSON.stringify(config));
  mkdirSync(join(folder, "docs"));
  writeFileSync(join(folder, "docs/index.md"),
    `# Week 5\n\n${script}\n<kafka-lab scene="04" panels="prose"></kafka-lab>\n\n${"Further reading.\n\n".repeat(30)}`);
  writeFileSync(join(folder, "docs/figure.md"), `# Week 6\n\n${script}\n\n${MANUAL_FIGURE}\n`);
  runPython(process.env.LAB_MKDOCS, folder, "mkdocs", "build", "--quiet");
  return join(folder, "site");
}

function buildSphinx() {
  const folder = scratchFolder();
  const html = `${script}\n${MANUAL_FIGURE}`.replace(/^/gm, "   ");
  writeFileSync(join(folder, "conf.py"), 'html_theme = "furo"\n');
  writeFileSync(join(folder, "index.rst"), `Week 6\n======\n\n.. raw:: html\n\n${html}\n`);
  runPython(process.env.LAB_SPHINX, folder, "sphinx", "--quiet", ".", "site");
  return join(folder, "site");
}

/** The lab's slide is hidden at first, and the element gets its height from CSS. */
function buildDeck() {
  const folder = scratchFolder();
  for (const file of ["reveal.js", "reveal.css"]) {
    cpSync(join(ROOT, "tests/browser/node_modules/reveal.js/dist", file), join(folder, file));
  }
  writeFileSync(join(folder, "index.html"), `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
    <link rel="stylesheet" href="reveal.css">${script}
    <div class="reveal"><div class="slides">
      <section>Week 5</section>
      <section><h2>Replication</h2><kafka-lab scene="04" panels="prose" style="height: 600px"></kafka-lab></section>
      <section>Questions</section>
    </div></div>
    <script src="reveal.js"></script><script>Reveal.initialize({ transition: "none" });</script>`);
  return folder;
}

/** Uses only "Continue" and "Show me". */
async function finishScene(page, frame) {
  const entries = await page.evaluate(() => history.length);
  const { beats } = await lastMessage(page, "ready");
  const { beats: count, questions } = await lastMessage(page, "progress");
  for (const beat of beats.slice(0, count)) {
    await frame.locator(`.beat.open #beat-${beat}`).waitFor();
    await frame.locator(".beat.open .continue").waitFor();
    await partsLoaded(frame);
    await readOn(frame);
    await assertInView(frame, ".stage-area", ".track", ".transport-play", ".beat.open .continue");
    await frame.locator(".beat.open .continue").click();
  }
  await lastMessage(page, "completed", { scene: "04", restored: false });
  const { attempt } = await lastMessage(page, "attempt", { complete: true, passed: false, max: questions });
  assert.ok(attempt.length < 220, attempt);
  const statements = await validStatements(page);
  assert.deepEqual(statements.slice(questions), [`completed urn:kafka-lab:04/ 0/${questions}`]);
  assert.equal(new Set(statements).size, questions + 1);
  assert.equal(await page.evaluate(() => history.length), entries, "Back leaves the host's page");
  assert.deepEqual(await messages(page, "error"), []);
  assert.deepEqual(page.diary.requests.filter((url) => !url.startsWith("http://127.0.0.1:")), []);
}

const [site, deck] = [buildMkDocs(), buildDeck()];

for (const reducedMotion of everyNth(2, [false, true])) {
  const motion = reducedMotion ? "with reduced motion" : "with motion";

  test(`a scene is finished in MkDocs ${motion}, and follows its dark switch`, async (t) => {
    const page = await openHost(t, lab, site, { reducedMotion });
    const frame = await labFrame(page);
    await finishScene(page, frame);
    await page.getByTitle("Leave default").click();
    await frame.waitForFunction(() => document.documentElement.dataset.theme === "dark");
    await closeClean(page);
  });

  test(`a scene is finished in reveal.js ${motion}, and a clicker still changes slides`, async (t) => {
    const page = await openHost(t, lab, deck, { reducedMotion });
    const slideIs = (index) => page.waitForFunction((index) => window.Reveal.getIndices().h === index, index);
    await page.locator(".reveal.ready").waitFor();
    await page.keyboard.press("PageDown");
    const frame = await labFrame(page);
    assert.equal(await frame.evaluate(() => innerHeight), 600);
    await finishScene(page, frame);
    // The round that follows the steps has no timeline.
    await frame.getByRole("button", { name: "Back", exact: true }).click();
    await frame.locator(".transport-play").press("ArrowLeft");
    await page.keyboard.press("PageDown");
    await slideIs(2);
    await page.keyboard.press("ArrowLeft");
    await slideIs(1);
    assert.deepEqual((await messages(page, "key")).map(({ key }) => key), ["PageDown"]);
    await closeClean(page);
  });
}

test("the manual's figure plays in MkDocs, and follows its dark switch", async (t) => {
  const page = await openHost(t, lab, site, { path: "figure/", reducedMotion: false });
  const leave = (scheme) => () => page.getByTitle(`Leave ${scheme}`).click();
  await figureFollowsPage(page, { toDark: leave("default"), toLight: leave("slate") });
  await closeClean(page);
});

test("the manual's figure plays in Sphinx, and follows Furo's dark switch", async (t) => {
  const page = await openHost(t, lab, buildSphinx(), { reducedMotion: false });
  const toggle = () => page.locator(".theme-toggle:visible").click();
  await figureFollowsPage(page, { toDark: toggle, toLight: toggle });
  await closeClean(page);
});

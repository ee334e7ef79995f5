// The manual's mdBook recipe, with five embeds and a figure in a real book. It also gives the copy an address.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { PNG } from "pngjs";

import { ROOT, SITE, appRuns, useLab } from "../harness.mjs";
import { box } from "../support/canvas.mjs";
import { assertInView, messages, openHost } from "../support/embed.mjs";
import { MANUAL_FIGURE, figureFollowsPage } from "../support/figure_hosts.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { animationFrames, until } from "../support/waiting.mjs";

const lab = await useLab();
const recipe = readFileSync(join(ROOT, "docs/embedding.md"), "utf8").split("### mdBook")[1];
const [commands, snippet] = [...recipe.matchAll(/```\w+\n([^]*?)```/g)].map(([, code]) => code);

/** The npm package's command, beside the site as it is in the package. */
function installCommand() {
  const [folder, { files, bin }] = [scratchFolder(), JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"))];
  for (const path of files.filter((path) => path !== "dist")) cpSync(join(ROOT, path), join(folder, path));
  cpSync(SITE, join(folder, "dist"), { recursive: true });
  for (const [name, path] of Object.entries(bin)) symlinkSync(join(folder, path), join(folder, name));
  return folder;
}

const OTHERS = {
  canvas: 'scene="09" beat="payments"',
  drill: 'scene="drills" beat="late-invoices" only',
  sandbox: 'scene="sandbox"',
  checker: 'scene="checker"',
};

function buildBook() {
  const folder = scratchFolder();
  const others = Object.entries(OTHERS).map(([id, attributes]) => `<kafka-lab id="${id}" ${attributes}></kafka-lab>`);
  const files = {
    "book.toml": '[book]\ntitle = "Course"\n',
    "src/SUMMARY.md": "- [One](one.md)\n- [Two](two.md)\n- [Three](three.md)\n",
    "src/three.md": `# Three\n\n${snippet.split("\n")[0]}\n\n${MANUAL_FIGURE}\n`,
    "src/two.md": ["# Two", snippet, ...others.flatMap((it) => ["Further reading.\n\n".repeat(40), it])].join("\n\n"),
  };
  mkdirSync(join(folder, "src"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const env = { ...process.env, PATH: `${installCommand()}:${process.env.PATH}` };
  execFileSync("bash", ["-ec", commands], { cwd: folder, env, stdio: "pipe" });
  return join(folder, "book");
}

const book = buildBook();

test("a page that knows its public address has Open Graph tags and a picture of its own", () => {
  const read = (path) => readFileSync(join(book, "lab", path));
  const html = read("04/index.html").toString();
  const found = html.matchAll(/property="og:([^"]+)" content="([^"]*)"/g);
  const tags = Object.fromEntries([...found].map(([, name, value]) => [name, value]));
  const address = `${/--url (\S+)/.exec(commands)[1]}04/`;
  assert.deepEqual([tags.url, tags.image], [address, `${address}preview.png`]);
  assert.match(`${tags.title} ${tags.description}`, /^Replication.*write/);
  assert.ok(!existsSync(join(book, "lab/04/index.html.br")), "a copy for embeds gains no compressed files");
  const png = read("04/preview.png");
  assert.deepEqual([16, 20].map((at) => String(png.readUInt32BE(at))), [tags["image:width"], tags["image:height"]]);
  assert.ok(!png.equals(read("05/preview.png")));
  // resvg paints a colour that it can't resolve black.
  assert.ok(!PNG.sync.read(png).data.includes(Buffer.from([0, 0, 0, 255])));
  assert.doesNotMatch(readFileSync(join(SITE, "04/index.html"), "utf8"), /og:(url|image)/);
});

test("only embeds near the viewport load or run, and their arrow keys stay in the chapter", async (t) => {
  const page = await openHost(t, lab, book, { path: "two.html", reducedMotion: false, policy: "" });
  const chapter = page.url();
  const loaded = () => page.locator("kafka-lab iframe").count();
  const visit = async (selector) => {
    await page.locator(selector).first().evaluate((element) => element.scrollIntoView());
    const frame = await (await page.waitForSelector(`${selector} iframe`)).contentFrame();
    await appRuns(frame);
    return frame;
  };
  const pressArrows = async (control) => {
    for (const key of ["ArrowRight", "ArrowLeft"]) await control.first().press(key);
  };
  await pressArrows((await visit("kafka-lab")).locator("button"));
  assert.equal(await loaded(), 1);
  const canvas = await visit("#canvas");
  await pressArrows(box(canvas, "source"));
  await pressArrows(canvas.getByRole("button", { name: "Attack this design" }));
  const drill = await visit("#drill");
  await page.locator("#drill").evaluate((element) => element.scrollIntoView({ block: "center" }));
  await assertInView(drill, ".drill-head", ".live-controls");
  assert.equal(await loaded(), 3);

  await page.locator("#sandbox").evaluate((element) => element.setAttribute("loading", "eager"));
  await page.locator("#checker").evaluate((element) => element.addEventListener("kafka-lab-ready", () => {}));
  await until(async () => (await messages(page, "ready")).length === 5, "the last two load where they are");
  const sandbox = await (await page.waitForSelector("#sandbox iframe")).contentFrame();
  const time = (frame) => frame.locator(".live-time").textContent();
  const [waiting, running] = [await time(sandbox), await time(drill)];
  await until(async () => await time(drill) !== running, "the drill's clock runs");
  await animationFrames(page, 20);
  assert.equal(await time(sandbox), waiting);
  await pressArrows(drill.getByRole("button", { name: "Hint" }));
  await pressArrows((await visit("#sandbox")).locator(".cluster-button"));
  await pressArrows((await visit("#checker")).getByRole("button", { name: "Search", exact: true }));
  await animationFrames(page, 5);
  assert.deepEqual([page.url(), await messages(page, "key"), await messages(page, "error")], [chapter, [], []]);
});

test("the manual's figure plays in a chapter, and follows the book's theme", async (t) => {
  const page = await openHost(t, lab, book, { path: "three.html", reducedMotion: false, policy: "" });
  const choose = (name) => async () => {
    const menu = page.getByRole("button", { name: "Change theme" });
    await menu.click();
    await page.getByRole("menuitem", { name }).click();
    await menu.click();
  };
  await figureFollowsPage(page, { toDark: choose("Navy"), toLight: choose("Rust") });
  assert.deepEqual(await messages(page, "error"), []);
});

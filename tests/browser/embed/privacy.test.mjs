// An embed reports to its host, so it only has the work that was done on that host's origin.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { serve } from "../../../tools/server.mjs";
import { closeClean, useLab } from "../harness.mjs";
import { button } from "../support/canvas.mjs";
import { labFrame, lastMessage, openEmbed } from "../support/embed.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { editor } from "../support/workshop.mjs";

const lab = await useLab();
const BUILD = '<kafka-lab scene="03" beat="build"></kafka-lab>';

const report = async (page) => (await lastMessage(page, "attempt")).full;

/** Goes to a page with this HTML on yet another origin. */
async function visitNeighbour(t, page, html) {
  const folder = scratchFolder();
  writeFileSync(join(folder, "index.html"),
    `<!doctype html><link rel="icon" href="data:,"><script src="${lab.address}embed.js" defer></script>${html}`);
  const site = await serve(folder, { headers: { "content-security-policy": "" } });
  t.after(() => site.close());
  await page.goto(site.address);
  return labFrame(page);
}

test("a host gets the reader's own code only once they bring it in, and its neighbour never does", async (t) => {
  const { page } = await openEmbed(t, lab, BUILD);
  const [host, empty] = [page.url(), await report(page)];
  await page.goto(`${lab.address}#/03/build`);
  await editor(page).fill("// private");
  await page.goto(host);
  const frame = await labFrame(page);
  assert.equal(await report(page), empty);
  assert.doesNotMatch(await editor(frame).inputValue(), /private/);

  await frame.getByText(`${new URL(host).host} can read it`).waitFor();
  await button(frame, "Bring it in").click();
  await page.waitForFunction((empty) => window.heard.findLast(({ type }) => type === "attempt").full !== empty, empty);
  assert.equal(await editor(frame).inputValue(), "// private");

  const neighbour = await visitNeighbour(t, page, BUILD);
  assert.equal(await report(page), empty);
  await button(neighbour, "No, thanks").click();
  await page.reload();
  const again = await labFrame(page);
  await editor(again).waitFor();
  assert.deepEqual([await report(page), await button(again, "Bring it in").count()], [empty, 0]);
  await closeClean(page);
});

test("a frame that claims another host's origin tells its own host nothing", async (t) => {
  const { page, frame } = await openEmbed(t, lab, BUILD);
  await editor(frame).fill("// private");
  const query = `beat=build&origin=${encodeURIComponent(new URL(page.url()).origin)}`;
  const liar = `<iframe id="liar" width="900" height="700" src="${lab.address}#/embed/v1/03?${query}"></iframe>`;
  // The honest frame comes first, and shows that this page's messages arrive.
  await visitNeighbour(t, page, `<iframe src="${lab.address}#/embed/v1/tracer"></iframe>${liar}`);
  await editor(page.frameLocator("#liar")).waitFor();
  assert.deepEqual(await page.evaluate(() => window.heard.filter(({ scene }) => scene === "03")), []);
});

test("a figure starts on a page that has its own global named origin", async (t) => {
  const html = '<script>var origin = "https://api.example.test";</script><kafka-lab figure scene="04" beat="pull">';
  const { page } = await openEmbed(t, lab, html);
  await lastMessage(page, "state", { drawn: true });
  await closeClean(page);
});

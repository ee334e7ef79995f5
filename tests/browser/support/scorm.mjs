// A learning platform: scorm-again, on a server that doesn't know wasm's content type.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { after } from "node:test";

import { serve } from "../../../tools/server.mjs";
import { ROOT } from "../harness.mjs";
import { scratchFolder } from "./scratch.mjs";

/** Uses another implementation than the one that wrote the zip, and checks that the manifest is well-formed. */
export function unzip(path) {
  const folder = scratchFolder();
  const script = "import sys, zipfile, xml.dom.minidom as dom\n"
    + "zipfile.ZipFile(sys.argv[1]).extractall(); dom.parse('imsmanifest.xml')";
  execFileSync("python3", ["-c", script, path], { cwd: folder });
  const manifest = readFileSync(join(folder, "imsmanifest.xml"), "utf8");
  return { folder, manifest, pages: manifest.match(/(?<="sco" href=")[^"]+/g) };
}

/** Serves every package that `unzip` extracts. Returns the platform's address. */
export async function usePlatform() {
  const root = dirname(scratchFolder());
  copyFileSync(join(ROOT, "tests/browser/node_modules/scorm-again/dist/scorm12.min.js"), join(root, "runtime.js"));
  writeFileSync(join(root, "index.html"),
    '<!doctype html><link rel="icon" href="data:,"><script src="runtime.js"></script><body>');
  const platform = await serve(root, { types: { ".wasm": "application/octet-stream" } });
  after(() => platform.close());
  return platform.address;
}

export const launchPath = ({ folder, pages }) => `${basename(folder)}/${pages[0]}`;
export const childFrame = async (parent) => (await parent.waitForSelector("iframe")).contentFrame();
export const grade = ({ core }) => [core.lesson_status, core.score.raw];
export const resumed = ({ core: { lesson_status, score }, suspend_data, interactions }) =>
  ({ core: { lesson_status, score, entry: "resume" }, suspend_data, interactions });

/** Opens a package for a student whose record is `cmi`. `close` returns the record as last committed. */
export async function launch(page, course, cmi = {}) {
  await page.evaluate(({ src, cmi }) => {
    const runtime = new window.Scorm12API({ logLevel: 5 });
    runtime.loadFromJSON({ cmi });
    window.visit = { calls: [], errors: [], scores: [Number(cmi.core?.score.raw ?? 0)] };
    window.API = new Proxy({}, {
      get: (_, name) => (...values) => {
        if (name === "LMSCommit" && window.isDown) return "false";
        const result = runtime[name](...values);
        window.visit.calls.push(name);
        if (runtime.LMSGetLastError() !== "0") window.visit.errors.push([name, ...values, runtime.LMSGetLastError()]);
        if (name === "LMSCommit") {
          window.visit.cmi = runtime.renderCMIToJSONObject().cmi;
          window.visit.scores.push(Number(window.visit.cmi.core.score.raw));
        }
        return result;
      },
    });
    document.body.append(Object.assign(document.createElement("iframe"), { src, width: 1200, height: 800 }));
  }, { src: launchPath(course), cmi });
  const launcher = await childFrame(page);
  await launcher.locator("#items li").first().waitFor({ state: "attached" });
  /** Opens the item with this title, and returns its frame. */
  const open = async (hasText) => {
    if (await launcher.locator("#contents").isVisible()) await launcher.locator("#contents").click();
    await launcher.locator("#items button", { hasText }).click();
    return childFrame(launcher);
  };
  const close = async () => {
    await page.locator("iframe").evaluate((frame) => frame.remove());
    const { calls, errors, cmi, scores } = await page.evaluate(() => window.visit);
    assert.deepEqual([calls[0], calls.at(-1), errors], ["LMSInitialize", "LMSFinish", []]);
    assert.deepEqual(scores, scores.toSorted((a, b) => a - b), "the score never falls");
    return cmi;
  };
  return { launcher, open, close };
}

// `./lab bench loop`: times `./lab serve` in a fresh clone of HEAD, then each kind of edit from saving to seeing.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { on, once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { ROOT, launch, openPage } from "../harness.mjs";
import { attack, openCanvas } from "../support/canvas.mjs";

const clone = mkdtempSync(join(tmpdir(), "kafka-lab-"));
execFileSync("git", ["clone", "--quiet", ROOT, clone]);
const browser = await launch();
const server = spawn("./lab", ["serve", "--port", "0"], {
  cwd: clone,
  env: { ...process.env, CARGO_TARGET_DIR: join(clone, "target"), CARGO_TERM_QUIET: "true" },
  stdio: ["ignore", "pipe", "inherit"],
});
const exited = once(server, "exit");
const lines = on(createInterface(server.stdout), "line", { close: ["close"] });

/** Prints the server's output up to the next line that matches, and returns the match. */
async function serverPrints(pattern) {
  for (;;) {
    const { value, done } = await lines.next();
    assert.ok(!done, "./lab serve has exited");
    console.log(`    ${value[0]}`);
    const match = pattern.exec(value[0]);
    if (match) return match[0];
  }
}

async function time(what, action) {
  const started = performance.now();
  const result = await action();
  console.log(`${what}: ${((performance.now() - started) / 1000).toFixed(1)} s`);
  return result;
}

function edit(path, old, replacement) {
  const text = readFileSync(join(clone, path), "utf8");
  assert.ok(text.includes(old), `${path} no longer contains ${old}`);
  writeFileSync(join(clone, path), text.replace(old, replacement));
}

async function timeSearches(address) {
  const lab = { open: (route, options) => openPage(browser, new URL(route, address).href, options) };
  const checker = await lab.open("#/checker");
  await time("Break my settings", async () => {
    await checker.getByRole("button", { name: "Search", exact: true }).click();
    await checker.locator(".checker-answer h2").waitFor();
  });
  await checker.close();
  const canvas = await openCanvas(lab, "#/09/payments");
  await time("attack on the payments brief", () => attack(canvas));
  await canvas.close();
}

async function timeEdits(page) {
  await page.locator("button.kicker").click();
  await page.locator(".beat a[href*='04/']").first().click();
  await time("CSS", async () => {
    edit("web/style/base.css", "", "body { tab-size: 13; }\n");
    await page.waitForFunction(() => getComputedStyle(document.body).tabSize === "13");
  });
  await time("prose", async () => {
    edit("web/content/04/prose.md", "\n\n", "\n\nEdited prose. ");
    await page.getByText("Edited prose.").waitFor();
  });
  await time("a component of the scene's page", async () => {
    edit("web/pages/scene/src/lib.rs", "<h1", '<p>"Edited component."</p><h1');
    await page.getByText("Edited component.").waitFor();
  });
  await serverPrints(/· app:/);
  await time("rule", async () => {
    const rule = "core/crates/model/src/rules/replication/high_watermark.rs";
    edit(rule, "leader.in_sync < leader.min_in_sync", "leader.in_sync.max(1) < leader.min_in_sync");
    await page.waitForEvent("load");
    // Each rebuilt part reloads the page, and a locator survives that.
    await page.locator("html[data-app=running]").waitFor();
  });
  await time("content refresh after the rule", () => serverPrints(/· content:/));
}

try {
  const page = await time("first serve", async () => openPage(browser, `${await serverPrints(/http\S+/)}#/04`));
  await timeSearches(page.url());
  await timeEdits(page);
} finally {
  server.kill();
  await Promise.all([browser.close(), exited]);
  rmSync(clone, { recursive: true });
}

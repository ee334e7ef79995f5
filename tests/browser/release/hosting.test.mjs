// The hosted site under awkward conditions: wrong content types, a new deployment, and no server at all.
import assert from "node:assert/strict";
import { cpSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

import { serve } from "../../../tools/server.mjs";
import { SITE, appRuns, useLab } from "../harness.mjs";
import { headline, search } from "../support/checker.mjs";
import { scratchFolder } from "../support/scratch.mjs";

const lab = await useLab();
const STILL = { reducedMotion: true };
const CODE = /^(boot|kafka-lab-web|later|pack_\d+)-/;

/** Serves a copy of the site. `redeploy` gives new hashes to the files that match a pattern. */
async function host(t, options) {
  const folder = scratchFolder();
  cpSync(SITE, folder, { recursive: true, filter: (path) => !/(\.br|\.gz|downloads)$/.test(path) });
  const { address, close } = await serve(folder, options);
  t.after(close);
  const matching = (pattern) => readdirSync(folder, { recursive: true }).filter((name) => pattern.test(name));
  const redeploy = (pattern) => {
    const changed = matching(pattern).join();
    const rehash = (text) =>
      text.replace(/[0-9a-f]{16}/g, (hash) => (changed.includes(hash) ? [...hash].reverse().join("") : hash));
    for (const name of matching(pattern)) renameSync(join(folder, name), join(folder, rehash(name)));
    for (const path of matching(/\.(html|js)$/).map((name) => join(folder, name))) {
      writeFileSync(path, rehash(readFileSync(path, "utf8")));
    }
  };
  const remove = (pattern) => matching(pattern).forEach((name) => rmSync(join(folder, name)));
  return { address, folder, redeploy, remove };
}

test("the app, its packs and the worker load when wasm has the wrong content type", async (t) => {
  const site = await host(t, { types: { ".wasm": "application/octet-stream" } });
  const page = await lab.open(`${site.address}#/segments`);
  await page.locator(".segments-tape svg").waitFor();
  assert.ok(page.diary.errors.length > 0, "the console tells the host about the content type");
  assert.deepEqual(page.diary.errors.filter((text) => !text.includes("Falling back")), []);
});

for (const [kind, pattern] of Object.entries({ code: CODE, content: /\.bin$/ })) {
  test(`an open tab moves to a deployment with new ${kind}`, async (t) => {
    const site = await host(t);
    const page = await lab.open(`${site.address}04/`, STILL);
    site.redeploy(pattern);
    await page.locator(".course-cell", { hasText: "09" }).click();
    await page.getByRole("button", { name: "Attack this design" }).waitFor();
  });
}

const ANSWERS_FOR_MISSING_FILES = {
  "the front page": (folder) => readFileSync(join(folder, "index.html")),
  "other bytes": () => Buffer.from("gone"),
};
for (const [answer, bodyIn] of Object.entries(ANSWERS_FOR_MISSING_FILES)) {
  test(`it also moves if the host answers the old content's address with ${answer}`, async (t) => {
    const site = await host(t);
    const page = await lab.open(`${site.address}glossary/`, STILL);
    const oldFile = readdirSync(site.folder).find((name) => /^07-\w{16}\.bin$/.test(name));
    await page.route(`**/${oldFile}`, (route) => route.fulfill({ body: bodyIn(site.folder) }));
    site.redeploy(/\.bin$/);
    await page.locator(".course-cell", { hasText: "07" }).click();
    await page.locator(".toy svg text").first().waitFor();
  });
}

test("saving a picture whose fonts are gone offers a reload", async (t) => {
  const site = await host(t);
  const page = await lab.open(`${site.address}04/#/04/pull`, STILL);
  site.redeploy(/^style-|\.woff2$/);
  await page.route("**/*.woff2", (route) => route.fulfill({ status: 404 }));
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("button", { name: /SVG/ }).click();
  await page.getByRole("button", { name: "Reload" }).waitFor({ state: "attached" });
});

test("a reader in the middle of something is asked before the page reloads", async (t) => {
  const site = await host(t);
  const page = await lab.open(`${site.address}checker/`, STILL);
  site.redeploy(/^worker-/);
  await search(page);
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Reload" }).click()]);
  await appRuns(page);
  await search(page);
  assert.match(await headline(page), /acknowledged and then lost/);
});

for (const [kind, pattern] of Object.entries({ code: CODE, "style sheet": /^style-/ })) {
  test(`a cached page whose ${kind} is gone reloads once, then leaves it to the reader`, async (t) => {
    const site = await host(t);
    const body = readFileSync(join(site.folder, "glossary/index.html"));
    site.redeploy(pattern);
    const page = await lab.open("about:blank", { waitForApp: false });
    let loads = 0;
    await page.route("**/glossary/", (route) => {
      const isCached = route.request().isNavigationRequest() && ++loads <= 2;
      return isCached ? route.fulfill({ body, contentType: "text/html" }) : route.continue();
    });
    await page.goto(`${site.address}glossary/`, { waitUntil: "commit" });
    const reload = page.getByRole("button", { name: "Reload" });
    await reload.click();
    await reload.waitFor({ state: "detached" });
    await page.locator("html[data-app=running]").waitFor();
    assert.equal(loads, 3);
  });
}

test("an embed whose code is missing tells its host", async (t) => {
  const site = await host(t);
  site.remove(/^pack_/);
  writeFileSync(join(site.folder, "host.html"), '<!doctype html><script src="embed.js"></script><body>');
  const page = await lab.open(`${site.address}host.html`, { waitForApp: false });
  await page.evaluate(() => {
    addEventListener("kafka-lab-error", ({ detail }) => { window.reported = detail; });
    document.body.innerHTML = '<kafka-lab scene="04"></kafka-lab>';
  });
  await page.waitForFunction(() => window.reported?.place === "load");
});

test("a page opened from a folder says that it needs a server, and leads to the offline file", async () => {
  const page = await lab.open(pathToFileURL(join(SITE, "04/index.html")).href, { ...STILL, waitForApp: false });
  await page.getByRole("alert").filter({ hasText: "needs a web server" }).getByRole("link").click();
  await page.locator("html[data-package=offline][data-app=running]").waitFor();
});

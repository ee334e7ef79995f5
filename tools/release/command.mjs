#!/usr/bin/env node
// The npm package's command. It may only use Node, and the files that package.json lists.
import {
  cpSync, existsSync, lstatSync, mkdirSync, readFileSync, readdirSync, rmSync, rmdirSync, writeFileSync,
} from "node:fs";
import { dirname, join, posix, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

import { launch } from "../launch.mjs";
import { PREVIEW, parseAddress, setAddress } from "../public_address.mjs";
import { serve } from "../server.mjs";

const SITE = fileURLToPath(new URL("../../dist", import.meta.url));
const USAGE = `usage: kafka-visual-lab [--port N] [--open]
       kafka-visual-lab --copy FOLDER [--embeds-only] [--url ADDRESS]

Serves "Build Kafka: the visual lab" on this machine, and prints its address.

  --port N        use this port instead of 8080; 0 picks a free one
  --open          open the lab in your browser
  --copy FOLDER   copy the site, including embed.js, to a new folder or over an earlier copy, and exit
  --embeds-only   copy only what figures and embeds need: no downloads, manual or compressed copies
  --url ADDRESS   where that folder will be published, which the previews of shared links need
  --help          print this text`;

/** What no embed needs, and no page that an embed links to. A new kind of file is copied until it is listed here. */
const EXTRAS = /^(downloads\/|example-course\/|manual\/|teaching-guide\.html$|scorm-builder\.js$)|\.(br|gz)$/;
const COMPRESSED_HASHED_FILE = /-[0-9a-f]{16}(_bg)?\.\w+\.(br|gz)$/;

/** @type {(message: string, exitCode?: number) => never} */
const fail = (message, exitCode = 1) => {
  console.error(`lab: ${message}`);
  process.exit(exitCode);
};

function readOptions() {
  try {
    const { values } = parseArgs({
      options: {
        port: { type: "string" },
        open: { type: "boolean" },
        copy: { type: "string" },
        "embeds-only": { type: "boolean" },
        url: { type: "string" },
        help: { type: "boolean", short: "h" },
      },
    });
    const { port = "8080", copy } = values;
    if (!/^\d+$/.test(port) || Number(port) > 65_535) {
      throw new Error(`--port takes a number from 0 to 65535, found '${port}'`);
    }
    if (copy === "") throw new Error("--copy needs a folder");
    if (copy && (values.port || values.open)) {
      throw new Error("--copy serves nothing, so it takes no other option but --embeds-only and --url");
    }
    if (values["embeds-only"] && !copy) throw new Error("--embeds-only is for a copy, so it needs --copy");
    if (values.url !== undefined && !copy) throw new Error("--url is for a copy, so it needs --copy");
    return { ...values, port: Number(port), url: values.url === undefined ? undefined : parseAddress(values.url) };
  } catch (error) {
    return fail(`${/** @type {Error} */ (error).message}\n${USAGE}`, 2);
  }
}

/** @param {string} folder */
function hasLab(folder) {
  const page = join(folder, "index.html");
  return existsSync(page) && readFileSync(page, "utf8").includes('name="kafka-lab-files"');
}

/** @param {string} folder The paths have forward slashes on every system. */
const filesIn = (folder) => readdirSync(folder, { recursive: true, encoding: "utf8" })
  .filter((path) => lstatSync(join(folder, path)).isFile()).map((path) => path.replaceAll(sep, "/"));

/** @param {string} path The lab's own pages link to this page, which is left out. */
const leftOutNotice = (path) => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="robots" content="noindex">
<title>Not in this copy</title>
<h1>Not in this copy</h1>
<p>This copy of the lab was made for a course’s own pages, so it leaves out the manual, the example page and the
downloads. <a href="./${posix.relative(posix.dirname(path), ".")}">Go to the lab’s front page</a>.</p>
`;

/**
 * Also removes the extras of an earlier copy, where a stale index.html.gz would be served instead of the new page.
 * @param {string} folder
 * @param {boolean} hasPreviews
 */
function copyForEmbeds(folder, hasPreviews) {
  for (const path of filesIn(SITE)) {
    const copy = join(folder, path);
    const isExtra = EXTRAS.test(path) || (!hasPreviews && posix.basename(path) === PREVIEW.file);
    if (!isExtra) {
      cpSync(join(SITE, path), copy);
    } else if (path.endsWith(".html") && !path.startsWith("downloads/")) {
      mkdirSync(dirname(copy), { recursive: true });
      writeFileSync(copy, leftOutNotice(path));
    } else if (existsSync(copy)) {
      rmSync(copy);
      if (readdirSync(dirname(copy)).length === 0) rmdirSync(dirname(copy));
    }
  }
  for (const name of readdirSync(folder)) {
    if (COMPRESSED_HASHED_FILE.test(name)) rmSync(join(folder, name));
  }
}

/**
 * An earlier copy keeps its hashed files, which open tabs still request.
 * @param {string} folder
 * @param {{ address?: string, embedsOnly?: boolean }} options
 */
function copySite(folder, { address, embedsOnly }) {
  try {
    if (existsSync(folder) && readdirSync(folder).length > 0 && !hasLab(folder)) {
      fail(`${folder} has other files in it. Name a folder for the lab alone, such as ${join(folder, "lab")}`);
    }
    if (embedsOnly) copyForEmbeds(folder, address !== undefined);
    else cpSync(SITE, folder, { recursive: true });
    if (address) setAddress(folder, address);
  } catch (error) {
    fail(`can't copy to ${folder}: ${/** @type {Error} */ (error).message}. Name a folder that you can write to`);
  }
  const bytes = filesIn(folder).reduce((sum, path) => sum + lstatSync(join(folder, path)).size, 0);
  console.log(`Copied ${embedsOnly ? "what embeds need" : "the site"} to ${folder} (${(bytes / 1e6).toFixed(1)} MB).`);
  console.log("Publish that folder, and load its embed.js in your pages.");
}

const { port, open, copy, "embeds-only": embedsOnly, url, help } = readOptions();
if (help) {
  console.log(USAGE);
} else if (!hasLab(SITE)) {
  fail("the site wasn't built. Install a release's tarball, or install from Git again and let npm run its scripts");
} else if (copy) {
  copySite(copy, { address: url, embedsOnly });
} else {
  await launch(async () => (await serve(SITE, { port })).address, { open });
}

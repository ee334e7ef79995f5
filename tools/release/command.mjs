#!/usr/bin/env node
// The npm package's command. It may only use Node, and the files that package.json lists.
import { cpSync, existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

import { launch } from "../launch.mjs";
import { parseAddress, setAddress } from "../public_address.mjs";
import { serve } from "../server.mjs";

const SITE = fileURLToPath(new URL("../../dist", import.meta.url));
const USAGE = `usage: kafka-visual-lab [--port N] [--open]
       kafka-visual-lab --copy FOLDER [--url ADDRESS]

Serves "Build Kafka: the visual lab" on this machine, and prints its address.

  --port N        use this port instead of 8080; 0 picks a free one
  --open          open the lab in your browser
  --copy FOLDER   copy the site, including embed.js, to a new folder or over an earlier copy, and exit
  --url ADDRESS   where that folder will be published, which the previews of shared links need
  --help          print this text`;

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
      throw new Error("--copy serves nothing, so it takes no other option but --url");
    }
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

/**
 * An earlier copy keeps its hashed files, which open tabs still request.
 * @param {string} folder
 * @param {string} [address]
 */
function copySite(folder, address) {
  try {
    if (existsSync(folder) && readdirSync(folder).length > 0 && !hasLab(folder)) {
      fail(`${folder} has other files in it. Name a folder for the lab alone, such as ${join(folder, "lab")}`);
    }
    cpSync(SITE, folder, { recursive: true });
    if (address) setAddress(folder, address);
  } catch (error) {
    fail(`can't copy to ${folder}: ${/** @type {Error} */ (error).message}. Name a folder that you can write to`);
  }
  console.log(`Copied the site to ${folder}. Publish that folder, and load its embed.js in your pages.`);
}

const { port, open, copy, url, help } = readOptions();
if (help) {
  console.log(USAGE);
} else if (!hasLab(SITE)) {
  fail("the site wasn't built. Install a release's tarball, or install from Git again and let npm run its scripts");
} else if (copy) {
  copySite(copy, url);
} else {
  await launch(async () => (await serve(SITE, { port })).address, { open });
}

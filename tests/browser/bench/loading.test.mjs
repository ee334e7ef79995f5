// How soon a reader has something, on a phone: the processor four times slower, Fast 4G, nothing in the cache.
//
// An empty page from the same server is loaded in the same turn. What it takes longer than where nothing else runs is
// the machine's part, and is taken off. A busy machine slows a full page more than an empty one, and never makes one
// faster: so a miss is measured again, and the best of three medians counts.
//
// It runs alone against any hosted build. Without the pattern, it measures every page:
//   LAB_SITE=FOLDER node --test --test-name-pattern='^/(|04) ' tests/browser/bench/loading.test.mjs
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { serve } from "../../../tools/server.mjs";
import { PAGES, launch, startSite } from "../harness.mjs";
import { load } from "./load.mjs";

const FIRST_PICTURE_MS = 1000;
const INTERACTIVE_MS = 1600;
const ROUNDS = 3;
// The first picture of the empty page on two cores with nothing else to do: the way there and back, and to draw it.
const EMPTY_MS = 300;

const folderOfEmpty = mkdtempSync(join(tmpdir(), "kafka-lab-"));
writeFileSync(join(folderOfEmpty, "index.html"), "<!doctype html><title>Empty</title><p>0</p>");

let browser, site, empty;
before(async () => { [browser, site, empty] = await Promise.all([launch(), startSite(), serve(folderOfEmpty)]); });
after(async () => {
  await browser.close();
  await site.close();
  await empty.close();
  rmSync(folderOfEmpty, { recursive: true });
});

const median = (numbers) => numbers.toSorted((a, b) => a - b)[(numbers.length - 1) / 2];

/** Medians of three loads each, one after the other in turn. */
async function round(address) {
  const nothing = [], picture = [], running = [];
  for (let turn = 0; turn < 3; turn += 1) {
    nothing.push((await load(browser, empty.address, false))[0]);
    const [painted, answers] = await load(browser, address, true);
    picture.push(painted);
    running.push(answers);
  }
  const busy = Math.max(0, median(nothing) - EMPTY_MS);
  return { nothing: median(nothing), picture: median(picture) - busy, running: median(running) - busy };
}

for (const folder of PAGES) {
  test(`/${folder} is seen and answers soon on a slow phone`, async (t) => {
    const best = { picture: Infinity, running: Infinity };
    for (let n = 1; n <= ROUNDS; n += 1) {
      const { nothing, picture, running } = await round(site.address + (folder && `${folder}/`));
      t.diagnostic(`first picture ${picture.toFixed(0)} of ${FIRST_PICTURE_MS} ms, answers ${running.toFixed(0)} of ` +
        `${INTERACTIVE_MS} ms; an empty page took ${nothing.toFixed(0)}, of which ${EMPTY_MS} are its own`);
      best.picture = Math.min(best.picture, picture);
      best.running = Math.min(best.running, running);
      if (best.picture < FIRST_PICTURE_MS && best.running < INTERACTIVE_MS) break;
    }
    assert.ok(best.picture < FIRST_PICTURE_MS, `the first picture came after ${best.picture.toFixed(0)} ms`);
    assert.ok(best.running < INTERACTIVE_MS, `the app ran after ${best.running.toFixed(0)} ms`);
  });
}

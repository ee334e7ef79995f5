// The development build compiles the content as wasm, and the hosted site natively.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { SITE } from "../harness.mjs";
import { TARGET } from "../support/measures.mjs";

test("both builds have the same content files, byte for byte", () => {
  const folder = join(TARGET, "lab-dev/content");
  assert.ok(existsSync(join(folder, "04.bin")), `no development build in ${TARGET}`);
  const hosted = new Map(readdirSync(SITE).map((name) => [name.replace(/-[0-9a-f]{16}\./, "."), join(SITE, name)]));
  const differs = (name) => !readFileSync(join(folder, name)).equals(readFileSync(hosted.get(name)));
  assert.deepEqual(readdirSync(folder).filter(differs), []);
});

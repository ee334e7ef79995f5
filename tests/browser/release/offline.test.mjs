// The offline file, alone in a folder and opened from file:// with the network off.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { decode, encode } from "../../../web/package/encoding.mjs";
import { SITE, closeClean, useLab } from "../harness.mjs";
import { file, save, useTheCourse } from "../support/offline.mjs";

const lab = await useLab();

test("the offline file's encoding keeps every byte at every alignment, and is safe in HTML", () => {
  for (let length = 0; length <= 15; length += 1) {
    for (let first = 0; first < 256; first += 1) {
      const bytes = Uint8Array.from({ length }, (_, index) => first + index * 37);
      assert.deepEqual(decode(encode(bytes)), bytes);
      assert.doesNotMatch(encode(bytes), /[\0\r\n<]/);
    }
  }
});

test("in Chromium it plays a scene, runs the sandbox, attacks a design, searches and has its licences", async () => {
  const page = await lab.open("about:blank", { waitForApp: false });
  await page.context().setOffline(true);
  await useTheCourse(page);

  await page.locator(".header-name").click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator(".offline-footer a").click()]);
  assert.ok(readFileSync(await download.path()).equals(readFileSync(join(SITE, "licences.txt"))));
  assert.deepEqual(page.diary.requests.slice(1).filter((address) => !/^(blob|data):/.test(address)), []);
  await closeClean(page);
});

test("a truncated or altered file says that it is damaged", async () => {
  for (const bytes of [file.subarray(0, 500_000), Buffer.from(file).fill("x", 500_000, 500_020)]) {
    const page = await lab.open(save(bytes), { waitForApp: false });
    await page.getByRole("status").getByText("damaged or incomplete").waitFor();
  }
});

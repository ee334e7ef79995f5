// Share groups, tiered storage and follower reads as choices on the design canvas.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import {
  assertLegible, attack, box, button, configure, openCanvas, readSetting, select, setting,
} from "../support/canvas.mjs";

const lab = await useLab();

test("the three features are drawn and saved, and a share group is seen to break the order", async () => {
  const page = await openCanvas(lab, "#/09/notifications", { width: 390 });
  await configure(page, "source", { key: "user" });
  await configure(page, "topic-0", { "remote.storage.enable": "tiered storage" });
  await configure(page, "cluster", { "follower-reads": "read from followers" });
  await configure(page, "worker-0", { consumers: "18", commit: "in a Kafka transaction" });
  await select(page, "worker-0");
  await setting(page, "group-type").click();
  await button(page, "share group").click();
  await page.getByText("can't be part of a transaction").waitFor();
  await page.reload();
  await box(page, "worker-0").and(page.getByRole("button", { name: /^share group.*3 per partition/ })).waitFor();
  await page.locator(".design-store").waitFor();
  assert.equal(await readSetting(page, "cluster", "follower-reads"), "read from followers");
  await assertLegible(page);

  assert.ok((await attack(page)).includes("ordered"));
  await page.locator(".design").getByRole("button", { name: /^Promise 1/ }).click();
  await page.locator(".design-harm", { hasText: "#2 is overtaken" }).waitFor();
  await closeClean(page);
});

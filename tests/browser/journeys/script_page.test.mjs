// The sandbox's script page.
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";

const lab = await useLab();

test("the copies of a partition are shown when they are asked for", async () => {
  const page = await lab.open("#/sandbox?view=script");
  await page.getByRole("tab", { name: "Script" }).click();
  await page.getByRole("button", { name: "Edit the script" }).click();
  const script = "cluster brokers=2 partitions=2 replication.factor=2\nproducer p1\nsend p1 key=fay value=1\nwait 50";
  await page.getByRole("textbox", { name: "Script for this run" }).fill(script);
  await page.getByRole("button", { name: "Play this script" }).click();
  await page.locator(".forked").waitFor();
  await page.locator(".track").press("End");
  const lane = page.locator('[data-key="name/t1-0"]');
  await lane.waitFor();
  await lane.click();
  await page.getByRole("button", { name: "Show all copies of partition 0" }).click();
  await page.locator('[data-key="name/b2"]').waitFor();
  await page.getByRole("button", { name: "Back to all partitions" }).click();
  await lane.waitFor();
  await closeClean(page);
});

// A recording of real clients that an earlier release wrote opens whole.
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { button } from "../support/canvas.mjs";
import { sampleBytes, shows } from "../support/saved.mjs";

const lab = await useLab();

test("a recording has its clients, its share group and its lost record", async () => {
  const page = await lab.open("#/sandbox?view=recording", { reducedMotion: true, clock: "real" });
  const file = { name: "failover", mimeType: "", buffer: sampleBytes("recordings/failover.kafka-recording") };
  await page.getByLabel("Open a recording").setInputFiles(file);
  await button(page, "0 lost").waitFor();
  await page.getByRole("slider").press("End");
  for (const text of [/Producer checkout: .*acks=1, 3 sent/, /Consumer invoices/, /Group workers: share group/]) {
    await shows(page, ".cluster-description", text);
  }
  await button(page, "1 lost").click();
  await shows(page, ".live-popup[open]", /checkout.*orders-0.*acks=1.*2\s*Zoë\s*gone/s);
  await closeClean(page);
});

// Fills the sandbox in several ways until its clock stops, and compares its real memory with the estimate.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { runCommand } from "../support/stage.mjs";
import { enter } from "../support/terminal.mjs";
import { wasmBytes } from "./wasm_memory.mjs";

const LIMIT_MIB = 512;
const RATIO_MAX = 1.5;
const readers = (count) =>
  Array.from({ length: count }, (_, index) => `consumer r${index} group.id=r${index} topic=orders`);
const LOADS = {
  "tiny records": ["traffic checkout rate=20000 keys=1000"],
  "tiny records and ten groups": [...readers(10), "wait 5s", "traffic checkout rate=10000 keys=1000"],
  "10 kB records": ["traffic checkout rate=1000 keys=1000 bytes=10000"],
  "one record in each batch": ["producer single linger.ms=0 batch.size=1", "traffic single rate=90 topic=orders"],
  "a count in windows": [
    "topic totals", "producer out", ...readers(1),
    "process r0 producer=out output.topic=totals aggregate=count window.ms=1s",
    "wait 5s", "traffic checkout rate=3000 keys=9000",
  ],
};

const lab = await useLab({ isBenchmark: true });

for (const [name, commands] of Object.entries(LOADS)) {
  test(name, async (t) => {
    const page = await lab.open("#/sandbox", { clock: "real" });
    for (const label of ["Pause", "Terminal"]) await page.getByRole("button", { name: label, exact: true }).click();
    for (const command of commands) assert.equal(await enter(page, command), "", command);
    await runCommand(page, "wait 1d");
    await page.locator(".live-limit").getByText("needs too much memory").waitFor({ timeout: 1_800_000 });
    const mib = await wasmBytes(page) / 2 ** 20;
    t.diagnostic(`${mib.toFixed(0)} MiB of wasm memory, ${(mib / LIMIT_MIB).toFixed(2)} times the estimate`);
    assert.match(await page.locator(".cluster-description").textContent(), /: leader on/);
    assert.ok(mib < LIMIT_MIB * RATIO_MAX);
    await closeClean(page);
  });
}

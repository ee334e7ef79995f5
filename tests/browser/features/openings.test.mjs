// The experiments that open a scene.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { animationFrames } from "../support/waiting.mjs";

const lab = await useLab();

const inWords = (page) => page.locator(".stage-words").allTextContents();

test("a scene's opening waits for its button, then plays in two worlds", async () => {
  const page = await lab.open("#/02", { reducedMotion: true });
  const first = await inWords(page);
  await animationFrames(page, 15);
  assert.deepEqual(await inWords(page), first);

  await page.getByRole("button", { name: "Start three readers, one of them late" }).click();
  await page.waitForFunction(() => {
    const outcomes = [...document.querySelectorAll(".hook-outcome")].map((outcome) => outcome.textContent);
    return outcomes.length === 2 && outcomes[0].includes("got 0 of 6") && outcomes[1].includes("got 6 of 6");
  });
  const [queue, log] = await inWords(page);
  assert.match(queue, /no records, next offset 6/, "the queue has nothing");
  assert.match(log, /offsets 0 to 5/, "the log has everything");
  await closeClean(page);
});

test("a key that is typed becomes a partition, and the record goes there", async () => {
  const page = await lab.open("#/03");
  const send = async (key) => {
    await page.getByLabel("Customer").fill(key);
    await page.getByRole("button", { name: "Send an order" }).click();
  };
  await send("ada");
  assert.match(await page.locator(".hook-outcome").innerText(), /313,287,821.*partition 2/s);
  const said = (words) => page.locator(".stage-words", { hasText: words }).waitFor({ state: "attached" });
  await said(/Partition 2[^:]*: offset 0/);
  await send("bo");
  await said(/Partition 0[^:]*: no records[^]*Partition 1[^:]*: offset 0/);
  await closeClean(page);
});

test("05a opens with a log that shrinks to the same table, and only then compares it with delete", async () => {
  const page = await lab.open("#/05a");
  const [worlds, press] = [page.locator(".hook-world"), page.locator(".hook-controls .primary")];
  const texts = async (selector) => (await worlds.first().locator(selector).allTextContents()).map((it) => it.trim());
  await page.locator('[data-key^="cell/"]').nth(9).waitFor();
  assert.equal(await worlds.count(), 1);
  await press.click();
  await page.getByRole("button", { name: /^Compare with the default/ }).waitFor();
  await page.locator('[data-key^="table-row/c2/"]').nth(3).waitFor();
  assert.deepEqual(await texts('[data-key^="cell/"] .cell-key'), ["cy", "bo", "ada", "dee"]);
  assert.deepEqual((await texts('[data-key^="offset/"]')).slice(0, 6), ["0–2", "3", "4–6", "7", "8", "9"]);
  const table = async (consumer) => (await texts(`[data-key^="table-row/${consumer}/"]`)).sort();
  assert.deepEqual(await table("c2"), await table("c1"));
  await press.click();
  await worlds.nth(1).getByRole("status").getByText(/c2 gets 1 of 4/).waitFor();
  await closeClean(page);
});

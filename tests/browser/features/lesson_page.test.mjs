// A lesson as a newcomer finds it, with "Look inside" closed.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LOOKS, appRuns, closeClean, useLab } from "../harness.mjs";
import { move } from "../support/actions.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { tabAndEnter } from "../support/input.mjs";
import { isStill } from "../support/stage.mjs";
import { goToStep } from "../support/steps.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { inside: false, reducedMotion: true, ...options });

test("the tools are behind one button, which remembers its state", async () => {
  const page = await open("#/01/append");
  const buttons = () => page.locator(".stage-column :is(button, select, summary):not(.handle):visible")
    .allInnerTexts();
  assert.deepEqual(await buttons(), ["Play", "Look inside"]);
  await page.getByRole("button", { name: "Look inside", expanded: false }).click();
  await page.reload();
  await appRuns(page);
  await page.getByRole("tab", { name: "Story" }).waitFor();
  await move(page, "Producer", "Send cy +30");
  await page.locator('.stage [data-key^="cell/"]', { hasText: "cy" }).waitFor();
  await page.getByRole("button", { name: "Look inside", expanded: true }).click();
  await page.getByRole("button", { name: "Back to the lesson" }).click();
  assert.deepEqual(await buttons(), ["Play", "Look inside"]);
  await closeClean(page);
});

for (const look of LOOKS) {
  test(`the reader sends the first order, and it explains itself at ${look.width}`, async () => {
    const page = await open("#/01", look);
    await goToStep(page, "#/01/append");
    await isStill(page);
    const record = page.locator('.stage [data-key^="cell/"]');
    assert.equal(await record.count(), 0);
    await page.getByRole("link", { name: "Send bo's order" }).click();
    await page.locator(".stage-caption", { hasText: "Your order is the first record" }).waitFor();

    const popover = page.locator(".explanation:focus");
    await record.click();
    assert.match(await popover.innerText(), /^Record at offset 0.*bo[^]*stored at offset 0/);
    const [at, own] = [await record.boundingBox(), await popover.boundingBox()];
    assert.ok(Math.max(own.y - at.y - at.height, at.y - own.y - own.height) < 20, "it is next to the record");
    assert.ok(own.x >= 0 && own.x + own.width <= look.width && own.y + own.height <= page.viewportSize().height);
    await axeFindsNothing(page, "the popover");
    await page.keyboard.press("Escape");
    await record.and(page.locator(":focus")).waitFor();
    await page.keyboard.press("Enter");
    await popover.waitFor();
    await tabAndEnter(page.getByRole("button", { name: "What led to this?" }));
    await page.getByRole("tab", { name: "Why", selected: true }).waitFor();
    await closeClean(page);
  });
}

test("the cluster view follows the player, and leaves out terms that come later", async () => {
  const page = await open("#/01/cluster");
  await page.getByRole("link", { name: "Add a third broker" }).click();
  await page.locator(".cluster-caption", { hasText: "room for 4 partitions" }).waitFor();
  assert.doesNotMatch(await page.locator(".cluster").textContent(), /acks|in sync|watermark|controller|lead/);
  await page.locator('[data-entity="broker 3"]').click();
  await page.getByRole("dialog", { name: /^Broker 3/ }).waitFor();
  await axeFindsNothing(page, "the cluster view");
  await page.locator(".track").press("Home");
  await page.locator(".stage").waitFor();
  await goToStep(page, "#/01/card");
  await page.locator(".cluster-caption", { hasText: "Producers write" }).waitFor();
  await closeClean(page);
});

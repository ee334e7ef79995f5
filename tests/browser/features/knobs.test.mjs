// Controls in the picture: scene 05's knobs, and a challenge's actions.
import assert from "node:assert/strict";
import { test } from "node:test";

import { LOOKS, closeClean, everyNth, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { runCommand, seekToEnd } from "../support/stage.mjs";
import { goToStep } from "../support/steps.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { inside: false, reducedMotion: true, ...options });
const menu = (page) => page.locator(".explanation:focus-within");

async function turn(page, setting, value, result) {
  await page.locator(".stage").getByRole("button", { name: `the setting ${setting}` }).click();
  await menu(page).getByRole("button", { name: value, exact: true }).click();
  await seekToEnd(page);
  assert.match(await page.locator(".rerun-result", { hasText: /\w/ }).innerText(), result);
}

test("each knob reruns the step, and the question waits for the lesson's own run", async () => {
  const page = await open("#/05/floor");
  const lesson = await page.locator(".stage-words").textContent();
  await turn(page, "min.insync", "1", /^fay \+80 was acknowledged with 1 copy\. It is committed/);
  assert.equal(await page.locator(".ask-controls").count(), 0);
  await turn(page, "min.insync", "3", /^fay \+80 failed \(NOT_ENOUGH_REPLICAS\)/);
  await turn(page, "acks", "1", /^fay \+80 was acknowledged with 1 copy\. [^.]+isn't committed/);
  assert.match(await page.locator(".rerun-settings").innerText(), /acks=1, min\.insync\.replicas=3$/);
  await page.getByRole("button", { name: "Reset the knobs" }).click();
  await page.locator(".ask-controls").waitFor();
  assert.equal(await page.locator(".stage-words").textContent(), lesson);

  await goToStep(page, "#/05/unclean");
  await turn(page, "unclean", "true", /^joe .* It is lost/);
  await turn(page, "unclean", "false", /^joe .* It is committed/);
  await goToStep(page, "#/05/cost");
  await turn(page, "replication", "1", /^kim \+5 was acknowledged with 1 copy\. No leader/);
  await closeClean(page);
});

for (const look of everyNth(2, LOOKS)) {
  test(`a broker's actions open at the broker, and the run that was played is explained at ${look.width}`, async () => {
    const page = await open("#/05/challenge-lose", look);
    for (const line of ["send p1 key=bo value=+20", "wait 600"]) await runCommand(page, line);
    for (const id of [1, 2, 3]) {
      await seekToEnd(page);
      await page.locator(`[data-key="name/b${id}"]`).click();
      // On a phone they open right below the picture.
      const near = page.locator(look.width === 390 ? ".stage-canvas" : `[data-key="body/${id}"]`);
      await page.locator(".explanation:focus").waitFor();
      const [own, body] = [await menu(page).boundingBox(), await near.boundingBox()];
      const gap = Math.max(body.x - own.x - own.width, own.y - body.y - body.height, body.y - own.y - own.height);
      assert.ok(gap > -8 && gap < 30, `it is ${gap} px from broker ${id}`);
      assert.ok(own.y + own.height <= page.viewportSize().height);
      if (id === 1) await axeFindsNothing(page, "a broker's actions");
      await menu(page).getByRole("button", { name: /power/ }).click();
    }
    for (const line of ["start 1", "start 2", "start 3", "wait 20000"]) await runCommand(page, line);
    await seekToEnd(page);
    assert.match(await page.locator(".verdict.right").innerText(), /with 3 copies.*Brokers 1, 2 and 3 lost power/);
    await closeClean(page);
  });
}

// An experiment says what changed, waits for its timer, and can be rewound.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { handle } from "../support/actions.mjs";
import { isStill } from "../support/stage.mjs";
import { button } from "../support/workshop.mjs";

const lab = await useLab();
const open = (route) => lab.open(route, { inside: false, reducedMotion: true });
const caption = (page, hasText) => page.locator(".stage-caption", { hasText }).waitFor();

test("Wait goes to the timer that the caption names, the harm is marked, and it can be rewound", async () => {
  const page = await open("#/01/answer");
  await handle(page, "Crash (broker 1)").click();
  await caption(page, /broker 1 has the only copy.*In \d+ s, checkout gives up/);
  await page.getByRole("button", { name: /^Wait 1\d\d s/ }).click();
  await caption(page, /^Checkout gave up on 1 record, which is in orders-0 anyway/);
  const mark = page.locator(".stage-canvas").getByText("1 failed");
  await mark.waitFor();
  await page.getByRole("slider", { name: "Rewind the experiment" }).press("Home");
  await mark.waitFor({ state: "detached" });
  await handle(page, "Crash (broker 1)").waitFor();
  await closeClean(page);
});

test("a caption links to the scene that explains it, and opens the changes that it has no room for", async () => {
  const page = await open("#/04/told");
  for (const id of [2, 3]) await handle(page, `Crash (broker ${id})`).click();
  assert.match(await page.getByRole("link", { name: "More in scene 05" }).getAttribute("href"), /05$/);
  await handle(page, /^Send/).click();
  for (const name of ["All changes", "1 failed"]) {
    await button(page, name).click();
    await page.getByRole("dialog").getByText(/are still refused/).waitFor();
    await button(page, "Close").click();
  }
  await closeClean(page);
});

test("a crash happens at the moment shown, while the record is still on its way", async () => {
  const page = await open("#/04/told");
  await handle(page, "Crash (broker 1)").waitFor();
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 1000);
  await handle(page, /^Send/).dispatchEvent("click");
  await page.clock.runFor(100);
  await handle(page, "Crash (broker 1)").dispatchEvent("click");
  await page.clock.resume();
  await isStill(page);
  const words = await page.locator(".stage-words").innerText();
  assert.match(words, /Broker 1, down[^:]*: offsets 0 to 2/, "the old leader never got the record");
  await closeClean(page);
});

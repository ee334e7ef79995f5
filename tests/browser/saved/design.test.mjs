// A design is kept, and passed on by a link.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { box, button, configure, openCanvas, tab, useTool } from "../support/canvas.mjs";
import { hasTitle } from "../support/designs.mjs";
import { tap } from "../support/input.mjs";

const lab = await useLab();

test("picture and text are one document, which is undone, kept, and passed on by a link", async () => {
  const page = await openCanvas(lab, "#/09/clicks", { width: 390 });
  await configure(page, "cluster", { brokers: "9" }, tap);
  assert.equal(await page.locator(".design-broker").count(), 9);
  await tab(page, "As text");
  const field = page.locator("#design-text");
  const text = (await field.inputValue()).replace("partitions=12", "partitions=7");
  assert.match(text, /brokers=9/);
  await field.fill(text);
  await field.fill(text.replace("acks=all", "acks=2"));
  await page.getByText("line 5: found `2`").waitFor();
  assert.match(await box(page, "topic-0").getAttribute("aria-label"), /7 partitions/);
  await button(page, "Undo").tap();
  assert.match(await field.inputValue(), /acks=all.*partitions=12/s);
  await useTool(page, "Redo", tap);

  for (const name of ["Consequences", "Export", "Compare"]) {
    await tab(page, name);
    if (name === "Compare") await button(page, "Starting design").tap();
    await axeFindsNothing(page, name);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, name);
  }
  assert.match(await page.locator(".canvas-compare").innerText(), /brokers\s+9\s+6/);
  await tab(page, "Export");
  await page.getByRole("tabpanel").getByLabel("Title").fill("Zoë's clicks");
  await hasTitle(page, "Zoë's clicks");

  await page.reload();
  await useTool(page, "Share", tap);
  const link = await page.locator(".share-address").inputValue();
  const other = await openCanvas(lab, link);
  await hasTitle(other, "Zoë's clicks");
  await tab(other, "As text");
  assert.equal(await other.locator("#design-text").inputValue(), text);
  await other.goto(link.slice(0, -20));
  assert.match(await other.getByRole("alert").innerText(), /design in this link can't be opened: the link is cut off/);
  await Promise.all([page, other].map(closeClean));
});

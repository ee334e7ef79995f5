// "Build it", its editor, and My Kafka.
import assert from "node:assert/strict";
import { test } from "node:test";

import { closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { clickAsSoonAs } from "../support/waiting.mjs";
import { PASSED, attack, button, chooseRightLines, editor, solutionOf, startsOf } from "../support/workshop.mjs";

const lab = await useLab();
const open = (route, options) => lab.open(route, { reducedMotion: true, inside: false, ...options });

const partitioner = (body) => `fn partition_for_key(hash, partitions) {\n    ${body}\n}\n`;
const RIGHT = partitioner("(hash & 0x7fffffff) % partitions // mine");

async function sharedAddress(page, share) {
  await share.click();
  const address = await page.locator(".share-address").inputValue();
  await page.keyboard.press("Escape");
  return address;
}

const importFile = (page, text) =>
  page.getByLabel("Import").setInputFiles({ name: "parts.rhai", mimeType: "text/plain", buffer: Buffer.from(text) });

test("a failure stops at the decision, goes on to the harm, and can be shared with its code", async () => {
  const page = await open("#/04/build", { reducedMotion: false, inside: true });
  assert.match(await attack(page), /lost/);
  const decision = page.locator(".is-now > .workshop-decision");
  assert.match(await decision.innerText(), /leader_end[^]*your code returns \d+\. Kafka's rule returns \d+/);
  await page.locator(".outcome-announced", { hasText: /lost.*your code returns/ }).waitFor();
  assert.equal(await page.locator(".workshop .missed").count(), 1);
  await axeFindsNothing(page, "a counterexample");
  await editor(page).fill("fn high_watermark(current, leader_end, followers, isr_size, min_isr) { 0 }");
  await decision.getByText("The code in the editor returns 0").waitFor();

  const loss = (on) => on.locator(".stage-svg text", { hasText: "the new leader lacks it" }).first();
  assert.equal(await loss(page).count(), 0);
  await button(page, "See what it leads to").click();
  await loss(page).waitFor();
  const visitor = await open(await sharedAddress(page, page.locator(".share > button").first()));
  await visitor.getByText("This run doesn't use the code that is in the editor").waitFor();
  await loss(visitor).waitFor();
  assert.equal(await visitor.locator(".share-notes").count(), 0);
  await Promise.all([page, visitor].map(closeClean));
});

test("the picture shows the call that a verdict is about, or the verdict says that it doesn't", async () => {
  const page = await open("#/03/build");
  const elsewhere = page.locator(".workshop-verdict").getByText("The picture shows another run");
  for (const [body, partition] of [["max(hash, 0) % partitions", "0"], ["-1", "none"], ["Math.abs(hash)", "none"]]) {
    await editor(page).fill(partitioner(body));
    await attack(page);
    const hash = await page.locator(".workshop-inputs dd").first().innerText();
    await page.locator(".stage-words", { hasText: `key ${hash}, your code fn, partition ${partition}` }).waitFor();
    assert.equal(await elsewhere.count(), 0);
  }
  await editor(page).fill(partitioner("if hash < 0 { hash / 0 } else { 0 }"));
  await attack(page);
  await elsewhere.waitFor();
  await closeClean(page);
});

test("the editor indents, undoes and lets the keyboard out, and starting points never replace code", async () => {
  const page = await open("#/03/build");
  await editor(page).fill("fn f() {");
  await page.keyboard.type("\n1\n}");
  await page.keyboard.press("Tab");
  assert.equal(await editor(page).inputValue(), "fn f() {\n    1\n}    ");
  await page.keyboard.press("ControlOrMeta+z");
  assert.doesNotMatch(await editor(page).inputValue(), /\} +$/);
  await editor(page).fill(RIGHT);
  for (const key of ["Escape", "Tab"]) await page.keyboard.press(key);
  assert.equal(await page.locator("textarea:focus").count(), 0);

  await button(page, startsOf("03")[1]).click();
  await editor(page).fill(partitioner("1"));
  await page.locator(".workshop-calls .workshop-answer", { hasText: "1" }).waitFor();
  await button(page, "Previous call").click();
  await page.getByText("call 3 of 4").waitFor();
  await button(page, "Give me a hint").click();
  assert.equal(await page.locator(".workshop-hints li").count(), 1);
  await button(page, "my code").click();
  assert.equal(await editor(page).inputValue(), RIGHT);
  await clickAsSoonAs(page, { selector: ".workshop progress", button: "Cancel" },
    () => button(page, "Attack it").click());
  await page.getByText("You cancelled the attack").waitFor();
  assert.equal(await page.locator(".outcome-first").count(), 0);
  await button(page, "Attack it").click();
  await page.locator(".beat.open .continue").click();
  await page.locator(".workshop-verdict").waitFor({ state: "detached" });
  await closeClean(page);
});

test("code that can't run gets a message at its line, and is kept", async () => {
  const page = await open("#/03/build");
  const cases = [
    ["hash +* 1", /^Line 2/],
    ["partition_for_key(hash, partitions)", /itself|recurs|deep/],
    ["let a = []; a.pad(1_000_000_000, 0); 0", /memory|large/],
    ['"left"', /"left"/],
    ["99", /99/],
    ['fetch("page")', /^Line 2.*fetch/],
    ["loop {}", /loop/],
  ];
  for (const [body, message] of cases) {
    await editor(page).fill(partitioner(body));
    await page.keyboard.press("Control+Enter");
    await button(page, "Attack it").waitFor();
    await page.locator(".source-problems", { hasText: message }).waitFor();
    assert.equal(await page.locator(".source-line.has-error").count(), 1, body);
  }
  await page.reload();
  await page.locator(".source-problems", { hasText: /loop/ }).waitFor();
  assert.equal(await editor(page).inputValue(), partitioner("loop {}"));
  await closeClean(page);
});

test("the living cluster runs on several parts, and says which one stopped it", async () => {
  const page = await open("#/review");
  await importFile(page, `${RIGHT}fn apply_record(balance, amount) { loop {} }`);
  await page.getByText("A shared Kafka").waitFor();
  await button(page, "Run the cluster").click();
  await page.locator(".is-producer .my-calls", { hasText: /^[1-9]/ }).waitFor();
  const stopped = page.getByText(/The cluster stopped at a call of apply_record/);
  await stopped.waitFor();
  await page.goto(await sharedAddress(page, button(page.locator(".live"), "Share")));
  await page.locator(".live-page").locator(stopped).waitFor();
  await closeClean(page);
});

test("printed lines appear as text with their call, and swapped parameters get a warning", async () => {
  const page = await open("#/03/build");
  await editor(page).fill(partitioner('print("<b>" + hash); for i in 0..99 { print(i); } 0'));
  const output = page.locator(".workshop-output");
  const last = await output.innerText();
  assert.match(last, /^<b>-?\d+\n0\n[^]*\n18\n.*first 20 lines/);
  await button(page, "Previous call").click();
  await output.filter({ hasNotText: last.split("\n")[0] }).waitFor();
  await axeFindsNothing(page, "printed lines");
  await editor(page).fill("fn partition_for_key(partitions, hash) { 0 }");
  await page.locator(".source-problems", { hasText: "your partitions gets the value of hash" }).waitFor();
  assert.equal(await output.count(), 0);
  await closeClean(page);
});

test("on a phone, a part is built by choosing lines, with the harm in view", async () => {
  const page = await open("#/03/build", { width: 390 });
  await button(page, "Choose the lines").tap();
  assert.notEqual(await attack(page), PASSED);
  await page.locator(".is-now > .workshop-decision").waitFor();
  await button(page, "Watch it happen").tap();
  await button(page, "Hide the picture").tap();
  assert.ok((await page.locator(".prose").boundingBox()).height > 600, "the lines keep most of the screen");
  await axeFindsNothing(page, "the lines");
  await chooseRightLines(page, "03");
  await page.reload();
  await page.getByRole("radio", { name: "Its sign bit is cleared", checked: true }).waitFor();
  assert.equal(await attack(page), PASSED);
  await button(page, "Show the solution").tap();
  await page.getByText("This is the lab's solution").waitFor();
  await page.goto(`${lab.address}#/contents`);
  assert.match(await page.locator(".ten-parts .is-built").innerText(), /Partitioner/);
  await closeClean(page);
});

test("a revealed solution is marked everywhere, and retyping it earns nothing", async () => {
  const page = await open("#/03/build");
  for (const name of ["Show the solution", "Show it anyway"]) await button(page, name).click();
  await page.locator(".source-editor", { hasText: "// The lab's solution." }).waitFor();
  await editor(page).fill(solutionOf("03"));
  assert.equal(await attack(page), "Passed, with the solution shown.");
  assert.equal(await page.evaluate(() => localStorage.getItem("kafka-lab.attempt.03")), "2 shown:build");
  for (const [route, parts] of [["review", ".my-kafka"], ["contents", ".ten-parts"]]) {
    await page.goto(`${lab.address}#/${route}`);
    await page.locator(parts, { hasText: "built 0 of 10" }).getByText("solution shown").waitFor();
  }
  await closeClean(page);
});

test("the rule of 06's main steps passes level one, and only the whole rule builds the part", async () => {
  const page = await open("#/06/build");
  const [hints, stored] = [page.locator(".workshop-hints li"), () => page.evaluate(() => ({ ...localStorage }))];
  await button(page, "Choose the lines").click();
  await page.getByRole("radio", { name: /^Everything return/ }).check();
  await button(page, "Give me a hint").click();
  assert.match(await hints.innerText(), /^The leader’s reply says where/, "the first line is right already");
  await page.getByRole("radio", { name: /^Where its last epoch ended/ }).check();
  assert.equal(await attack(page), "Your code passed level 1.");
  assert.match(await page.locator(".workshop-pass").innerText(), /doesn't make it safe in general/);
  assert.match(await hints.innerText(), /^No hint applies/);
  assert.equal((await stored())["kafka-lab.attempt.06"], "2 solved:build-1");
  assert.doesNotMatch((await stored())["kafka-lab.part.06"], /^passed$/m);

  await button(page, "Attack it at level 2").click();
  await page.locator(".outcome-first.broken", { hasText: "never catches up" }).waitFor();
  const link = page.locator(".workshop-level").getByRole("link", { name: "The answer names its epoch" });
  assert.match(await link.getAttribute("href"), /06\/named$/);
  await page.getByRole("radio", { name: /^Those after the reply's epoch/ }).check();
  assert.equal(await attack(page), PASSED);
  assert.equal((await stored())["kafka-lab.attempt.06"], "2 solved:build-1 solved:build");
  await closeClean(page);
});

// The sandbox attached to `kafka-lab serve`, with kcat as the real client.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";

import { ROOT, SITE, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { until } from "../support/waiting.mjs";

const lab = await useLab();
const PROGRAM = join(process.env.LAB_TARGET ?? join(ROOT, "target"), "debug/kafka-lab");

const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const entity = (page, name) => page.locator(`.cluster-button[data-entity="${name}"]`).first();
const popup = (page) => page.locator(".live-popup[open]");
const shows = (page, hasText, where = ".cluster-description") =>
  page.locator(where, { hasText }).waitFor({ state: "attached" });
const openFile = (page, buffer) =>
  page.getByLabel("Open a recording").setInputFiles({ name: "a", mimeType: "", buffer });

async function startCluster(t) {
  const start = (program, ...words) => {
    const child = spawn(program, words, { stdio: ["pipe", "pipe", "ignore"] });
    t.after(() => child.kill("SIGKILL"));
    return child;
  };
  const server = start(PROGRAM, "serve", "--port", "0", "--site", SITE);
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  const next = async () => (await lines.next()).value.replace(/^.*?=/, "");
  const [bootstrap, http, sandbox] = [await next(), await next(), await next()];
  const command = async (body) => assert.ok((await fetch(`${http}/v1/commands`, { method: "POST", body })).ok, body);
  const summary = async () => (await fetch(`${http}/v1/summary`)).json();
  await command("topic orders replication.factor=3 min.insync.replicas=2");
  const leader = await until(async () => (await summary()).partitions[0]?.leader, "a leader");
  const kcat = (id, ...words) => start("kcat", "-b", bootstrap, "-E", "-X", `client.id=${id}`, ...words);
  async function produce(records) {
    const producer = kcat("checkout", "-P", "-t", "orders", "-K:", "-X", "acks=1");
    producer.stdin.end(`${records.join("\n")}\n`);
    assert.deepEqual(await once(producer, "exit"), [0, null]);
  }
  return { server, http, sandbox, leader, command, summary, kcat, produce };
}

async function readPopup(page, opener) {
  await opener.click();
  const text = await popup(page).innerText();
  await axeFindsNothing(page, "a popup");
  await button(popup(page), "Close").click();
  return text;
}

test("watch real clients, crash their leader, look back, and replay the recording without a server", async (t) => {
  const { server, sandbox, leader, command, kcat, produce } = await startCluster(t);
  const page = await lab.open(sandbox, { clock: "real", reducedMotion: true });
  // kcat may send two batches, and a consumer's panel only shows the last that it fetched.
  await produce(["bob:2", "ada:<b>1</b>"]);
  await shows(page, /Producer checkout: .*acks=1, 2 sent/);
  kcat("invoices", "-X", "auto.offset.reset=earliest", "-G", "billing", "orders");
  await shows(page, /Group billing: stable, lag 0\.\sConsumer invoices: reads orders-0, 2 fetched, lag 0/);
  assert.match(await readPopup(page, entity(page, "consumer invoices")), /ada\s+<b>1<\/b>.*JoinGroup.*Fetch\s+\d/s);

  await entity(page, "consumer invoices").click();
  await button(popup(page), "Cut off").click();
  await shows(page, /Consumer invoices: .*can't reach/);
  await produce(["cy:3"]);
  await shows(page, /Consumer invoices: .*2 fetched, lag 1/);

  await entity(page, `broker ${leader}`).click();
  await command([1, 2, 3].filter((id) => id !== leader).map((id) => `cut ${leader}-${id}`).join("\n"));
  await produce(["dee:gone"]);
  await button(popup(page), "Crash").click();
  const loss = /from client checkout is missing from orders-0.*acks=1.*3\s+dee\s+gone/s;
  assert.match(await readPopup(page, button(page, "1 lost")), loss);

  const slider = page.getByRole("slider");
  await slider.press("Home");
  await button(page, "0 lost").waitFor();
  const length = await slider.getAttribute("aria-valuemax");
  await produce(["eve:5"]);
  await until(async () => await slider.getAttribute("aria-valuemax") !== length, "the recording to grow");
  await button(page, "0 acknowledged").waitFor();
  await button(page, "Live").click();
  await button(page, "5 acknowledged").waitFor();
  assert.deepEqual([page.diary.errors, page.diary.blocked], [[], []]);

  server.kill();
  await shows(page, "isn't answering", ".live-status");
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save recording").click()]);
  const replay = await lab.open("#/sandbox?view=recording", { width: 390, theme: "dark", reducedMotion: true });
  await openFile(replay, readFileSync(await download.path()));
  await button(replay, "0 acknowledged").waitFor();
  await button(replay, "Play").click();
  await button(replay, "5 acknowledged").waitFor();
  assert.match(await readPopup(replay, button(replay, "1 lost")), loss);
  assert.match(await readPopup(replay, entity(replay, `broker ${leader}`)), /Crashed.*can't be changed/s);
  await axeFindsNothing(replay, "a recording");
  assert.deepEqual(replay.diary.requests.filter((url) => /\/(v1|page)\//.test(url)), []);
  await closeClean(replay);
});

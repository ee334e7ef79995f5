// The sandbox attached to `kafka-lab serve`, with kcat as the real client, and its recordings on the static site.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";

import { ROOT, SITE, closeClean, useLab } from "../harness.mjs";
import { axeFindsNothing } from "../support/axe.mjs";
import { until } from "../support/waiting.mjs";

const lab = await useLab();
const PROGRAM = join(process.env.LAB_TARGET ?? join(ROOT, "target"), "debug/kafka-lab");

const button = (scope, name) => scope.getByRole("button", { name, exact: true });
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

test("a real record has a card that only says what the page knows, and its copies light up", async (t) => {
  const { sandbox, produce } = await startCluster(t);
  const page = await lab.open(sandbox, { clock: "real", reducedMotion: true });
  await produce(["ada:1", "bob:2"]);
  await button(page, "2 acknowledged").waitFor();
  await page.locator('.cluster-button[data-entity^="partition orders-0"][tabindex="0"]').press("Enter");
  const [card, offset] = [popup(page).locator(".live-record"), page.getByLabel("Record at offset", { exact: true })];
  await card.getByText(/below the high watermark\. Also on broker \d and broker \d\..*doesn't tell/).waitFor();
  assert.equal(await offset.inputValue(), "1");
  await page.locator(".record-ring").nth(2).waitFor();
  await axeFindsNothing(page, "a record's card");
  await offset.fill("2");
  await card.getByText("no record here yet").waitFor();
  await page.locator(".record-ring").first().waitFor({ state: "detached" });
  await produce(["cy:3"]);
  await card.getByText("below the high watermark").waitFor();
  await closeClean(page);
});

test("a page from another origin can't change the cluster", async (t) => {
  const { http, leader, summary } = await startCluster(t);
  // The lab's own pages may not connect elsewhere, but this page of a second server may.
  const page = await lab.open(`${(await startCluster(t)).http}/v1/summary`, { waitForApp: false });
  const request = { method: "POST", mode: "no-cors", body: `crash ${leader}` };
  await page.evaluate(([url, request]) => fetch(url, request).catch(() => {}), [`${http}/v1/commands`, request]);
  assert.ok(page.diary.requests.includes(`${http}/v1/commands`));
  assert.equal((await summary()).partitions[0].leader, leader);
});

test("a bad file and a missing server are explained", async () => {
  const page = await lab.open("#/sandbox");
  await button(page, "Start over").click();
  await page.getByRole("link", { name: "Open a recording of real clients" }).click();
  for (const [content, reason] of [["{}", "isn't a recording"], ["kafka-lab recording 2\n", "newer version"]]) {
    await openFile(page, Buffer.from(content));
    await shows(page, reason, ".live-status");
  }
  await closeClean(page);
  await shows(await lab.open("#/sandbox?view=attached"), "./lab watch", ".live-empty");
});

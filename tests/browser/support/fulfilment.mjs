// Draws an order fulfilment system with two faults: a join of unlike clients, and a hot key.
import { add, configure, enter, useTool } from "./canvas.mjs";

/** The id of the promise that every order meets its payment. */
export const MEETS = "at-least-once-join-match";

const TOPIC = { partitions: "6", "replication.factor": "3", "min.insync.replicas": "2" };
const HOT_SHOP = { "new-key": "shop", "hot-percent": "50" };
/** Each box's kind, id, typed values and inputs. */
const BOXES = [
  ["Source", "source", { name: "checkout", key: "order", peak: "4,000" }, []],
  ["Topic", "topic-0", { name: "orders", ...TOPIC }, ["source"]],
  ["Source", "source-1", { name: "billing", key: "order", peak: "3.8k" }, []],
  ["Topic", "topic-1", { name: "payments", partitions: "6" }, ["source-1"]],
  ["Join", "worker-0", { name: "match", consumers: "4", ...HOT_SHOP }, ["topic-0", "topic-1"]],
  ["Topic", "topic-2", { name: "paid", partitions: "12" }, ["worker-0"]],
  ["Consumer", "worker-1", { name: "warehouse", consumers: "4", "work.ms": "0.5" }, ["topic-2"]],
  ["Consumer", "worker-2", { name: "mailer", consumers: "2" }, ["topic-2"]],
];

export async function buildFulfilment(page, { press, join }) {
  await useTool(page, "Clear", press);
  for (const [kind, node, values, inputs] of BOXES) {
    await add(page, kind, node, press);
    for (const from of inputs) await join(page, from, node, press);
    await enter(page, node, values, press);
  }
  await configure(page, "source-1", { client: "librdkafka" }, press);
  await configure(page, "destination-0", { write: "upsert by id" }, press);
  await enter(page, "destination-0", { name: "stock" }, press);
  await configure(page, "destination-1", { kind: "service", "fail-one-in": "1 in 1,000" }, press);
  await enter(page, "destination-1", { name: "e-mail" }, press);
  await configure(page, "worker-2", { retries: "0" }, press);
  for (const [node, name] of [["topic-3", "mail-retry"], ["topic-4", "parked"]]) {
    await add(page, "Topic", node, press);
    await join(page, "worker-2", node, press);
    await enter(page, node, { name }, press);
  }
  await press(page.getByText("+ Promise"));
  for (const says of [/^In match,/, "in stock DB exactly once", "survives any one failure"]) {
    await press(page.locator(".canvas-offer", { hasText: says }));
  }
  await press(page.getByText("+ Promise"));
}

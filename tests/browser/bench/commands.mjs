// Times the program's commands on a small input and on one that is ten times as large.
// usage: node tests/browser/bench/commands.mjs PROGRAM [FILTER]
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { ROOT } from "../harness.mjs";
import { scratchFolder } from "../support/scratch.mjs";
import { bigFolder } from "../support/segments.mjs";

const [program, filter = ""] = process.argv.slice(2);
const folder = scratchFolder();
const repeat = (count, line) => Array.from({ length: count }, (_, index) => line(index)).join("\n") + "\n";

function file(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** Two groups read while brokers crash, and some records are lost. */
const outage = (size) => file("outage.lab", `version 4
cluster brokers=4
topic orders partitions=6 replication.factor=3
wait 200
producer checkout acks=1
consumer billing-1 group.id=billing topic=orders work.ms=5
consumer billing-2 group.id=billing topic=orders work.ms=5
consumer audit group.id=audit topic=orders
traffic checkout rate=20 keys=50 topic=orders
${repeat(size, (turn) => `wait 4s\ncrash ${1 + turn % 4}\nwait 12s\nstart ${1 + turn % 4}\nwait 4s`)}`);

const session = (size) => repeat(10 * size, (index) => {
  const topic = `--bootstrap-server localhost:9092 --topic t${index}`;
  return `kafka-topics.sh ${topic} --create --partitions 3\nkafka-topics.sh ${topic} --describe`;
});

const described = (size) => file("topics.txt", repeat(200 * size, (topic) => {
  const partitions = repeat(6, (index) =>
    `\tTopic: t${topic}\tPartition: ${index}\tLeader: 1\tReplicas: 1,2,3\tIsr: ${index % 2 ? "1" : "1,2,3"}`);
  const configs = `min.insync.replicas=${1 + topic % 2}`;
  return `Topic: t${topic}\tPartitionCount: 6\tReplicationFactor: 3\tConfigs: ${configs}\n${partitions}`;
}));

/** A chain of this many topics. */
const chain = (size) => file("design.txt", `version 5\n[key account]\nkey-values=1000\n[source app]\nkey=account
${repeat(size, (hop) => `
[topic t${hop}]\nfrom=${hop ? `processor p${hop}` : "source app"}\nreplication.factor=3\nmin.insync.replicas=2
[${hop + 1 < size ? `processor p${hop + 1}` : "group last"}]\nfrom=topic t${hop}`)}
[destination out]\nfrom=group last\nwrite=upsert\n[promises]\ndurable=1\nexactly-once=destination out\n`);

const copies = (size, path) => {
  const text = readFileSync(join(ROOT, path), "utf8");
  return Array.from({ length: size }, (_, index) => file(`${index}-${path.split("/").at(-1)}`, text));
};

/** A partition's folder of four segments, with empty indexes. */
function log(size) {
  const { path } = bigFolder(size);
  for (const segment of readdirSync(path)) {
    for (const kind of [".index", ".timeindex"]) writeFileSync(join(path, segment.replace(".log", kind)), "");
  }
  return path;
}

const RUN_FLAGS = ["--story", "--summary", "--try-fixes", "--frame", "--timeline", "--hash", "--events", "--json"];

/** Each command's arguments and standard input, for a size of 1 or 10. */
const COMMANDS = {
  ...Object.fromEntries(RUN_FLAGS.map((flag) => [`run ${flag}`, (size) => ({ args: ["run", flag, outage(size)] })])),
  reference: () => ({ args: ["reference"] }),
  shell: (size) => ({ args: ["shell"], input: session(size) }),
  attack: (size) => ({ args: ["attack", ...copies(size, "core/crates/parts/reference/high_watermark.rhai")] }),
  design: (size) => ({ args: ["design", chain(Math.min(size, 6))] }),
  check: (size) => ({ args: ["check", "--max-faults", size > 1 ? "3" : "1"] }),
  pipeline: (size) => ({ args: ["pipeline", "--seeds", `0..${size}`] }),
  audit: (size) => ({ args: ["audit", described(size)] }),
  inspect: (size) => ({ args: ["inspect", log(size)] }),
  dump: (size) => ({ args: ["dump", join(log(size), "00000000000000000000.log")] }),
  clean: (size) => ({ args: ["clean", "--dry-run", log(size)] }),
  soak: (size) => ({ args: ["soak", "--seeds", `0..${5 * size}`] }),
  verify: (size) => ({ args: ["verify", ...copies(size, "tests/fixtures/oracle/cleaner-1.jsonl")] }),
};

function time({ args, input }) {
  const started = performance.now();
  const { status, stderr } = spawnSync(program, args, { input, stdio: ["pipe", "ignore", "pipe"], maxBuffer: 1 << 28 });
  // 1 means that it found a problem in its input.
  assert.ok(status === 0 || status === 1, `${args[0]}: ${stderr}`);
  return performance.now() - started;
}

for (const [name, command] of Object.entries(COMMANDS).filter(([name]) => name.includes(filter))) {
  const [small, large] = [1, 10].map((size) => time(command(size)));
  console.log(`${name}: ${small.toFixed(0)} ms, ${large.toFixed(0)} ms, ratio ${(large / small).toFixed(1)}`);
}

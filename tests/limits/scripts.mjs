// Scripts at the limits in docs/limits.md. Each fills a run's memory in a different way.

/** @type {(count: number, line: (number: number) => string) => string} */
const repeat = (count, line) => Array.from({ length: count }, (_, index) => line(index + 1)).join("\n");

/** @type {(count: number, options?: string) => string} */
const groups = (count, options = "") =>
  repeat(count, (number) => `consumer c${number} group.id=g${number} topic=a auto.offset.reset=earliest ${options}`);

/** @type {(brokers: number, topicOptions: string, ...lines: string[]) => string} */
const script = (brokers, topicOptions, ...lines) => [
  "version 4",
  `cluster brokers=${brokers} controllers=${brokers > 3 ? 5 : 1} default.replication.factor=${brokers}`,
  `topic a ${topicOptions}`,
  "wait 1s",
  ...lines,
].join("\n");

const MILLION = "send p topic=a count=1000000 keys=1000\nwait 100s";
const HUGE_PRODUCER = "producer p max.request.size=100000000 buffer.memory=2000000000";

export const SCRIPTS = {
  "tiny records": script(3, "partitions=6", "producer p", groups(1), MILLION),
  "unique keys, compacted": script(3, "cleanup.policy=compact segment.bytes=1048576", "producer p",
    groups(3, "program=balances-v1"), "send p count=1000000 keys=1000000\nwait 100s"),
  "12 replicas": script(12, "partitions=6", "producer p", MILLION),
  "99 groups": script(3, "partitions=6", "producer p", groups(99), "send p count=200000\nwait 100s"),
  "99 groups that stay away": script(3, "", "producer p", groups(99), "wait 10s",
    repeat(99, (number) => `close c${number}`), "send p count=300000\nwait 100s"),
  "failed records": script(3, "", "producer p", "wait 1s\ncrash 1\ncrash 2\ncrash 3", MILLION, "wait 100s"),
  "a million a second": script(3, "", "producer p compression.type=lz4", groups(3), "traffic p rate=1000000\nwait 9s"),
  "10 kB records": script(3, "partitions=6", "producer p", groups(3), "send p count=1000000 bytes=10000\nwait 1h"),
  "64 MiB records": script(3, "max.message.bytes=100000000", HUGE_PRODUCER, groups(3),
    "send p count=100 bytes=67108864\nwait 100s"),
  "1,000 partitions": script(12, "partitions=1000", "producer p", groups(20), "traffic p rate=2000 keys=9000\nwait 1h"),
  "many topics": script(12, "", groups(99), repeat(40, (number) => `topic b${number} partitions=1000`), "wait 10s"),
  "99 producers": script(3, "partitions=50",
    repeat(99, (number) => `producer p${number}\ntraffic p${number} rate=100 keys=500`), "wait 1h"),
  "20,000 commands": script(3, "", "producer p", groups(3), repeat(9_990, () => "send p count=50\nwait 20")),
  "30 days": script(3, "", "producer p", groups(1), "traffic p rate=1\nwait 30d"),
  "a pipeline": script(3, "", "topic b\nproducer p\nproducer out transactional.id=x",
    groups(1, "enable.auto.commit=false"), "process c1 producer=out output.topic=b",
    "consumer sink group.id=sink topic=b auto.offset.reset=earliest\nprocess sink database=books",
    "traffic p topic=a rate=3000 keys=1000 bytes=300\nwait 1h"),
  "a count in windows": script(3, "partitions=6", "topic b\nproducer p\nproducer out transactional.id=x",
    groups(1, "isolation.level=read_committed"),
    "process c1 producer=out output.topic=b aggregate=count window.ms=1s grace.ms=5s key.field=1",
    "traffic p topic=a rate=3000 keys=9000 late=20\nwait 1h"),
  "share groups": script(3, "", "producer p",
    repeat(5, (number) => `share-consumer s${number} group.id=q${number} topic=a`), "wait 9s",
    "traffic p rate=5000\nwait 1h"),
};

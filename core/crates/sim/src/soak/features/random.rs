//! Random scripts with the optional features and faults.

use crate::sample::Draws;
use crate::soak::template::{make_choices, pick};

/// In all of these, `{a|b}` is one of its choices, `@` is a broker and `%` a share consumer that runs by itself.
const SET_UP: &str = "version 4
cluster brokers=3 racks=a,b,{c|b} min.insync.replicas=2 replica.lag.time.max.ms=3s offsets.topic.num.partitions=1 \
 transaction.state.log.num.partitions=1 replica.selector.class=RackAwareReplicaSelector \
 remote.log.storage.system.enable=true remote.log.manager.task.interval.ms={100|100|1s} \
 log.retention.check.interval.ms=1s group.share.min.record.lock.duration.ms=1s
topic t partitions={1|1|2} replication.factor={2|3|3} internal.segment.bytes={100|100|400} remote.storage.enable=true \
 {local.retention.ms=200|local.retention.bytes=100} {||retention.ms=2s|retention.bytes=500}
share-group g1 share.auto.offset.reset=earliest share.record.lock.duration.ms=1s share.delivery.count.limit={2|3|5} \
 share.partition.max.record.locks=100 {|share.isolation.level=read_committed}
wait 200
producer p1 zone=a request.timeout.ms=2s
{|||producer p2 transactional.id=x1 transaction.timeout.ms=2s}
share-consumer c1 group=g1 share.acknowledgement.mode=explicit max.poll.records={1|3|500} work.ms={0|20} zone=b \
 {|share.acquire.mode=record_limit} slow.on=slow slow.ms=1500 {|renew.ms=400}
process c1 database=d fail.on=bad on.error={release|release|skip} {||commit=auto|commit=before}
share-consumer c2 group=g1 max.poll.records={2|500} work.ms={0|20}
share-consumer c3 group=g1 poll=hand share.acknowledgement.mode=explicit max.poll.records={2|500}
consumer c4 client.rack={b|c} auto.offset.reset=earliest {|metadata.max.age.ms=2s}
send p1 count=3 partition=0
wait 60
send p1 count=3 partition=0
wait 300
";

/// Lines are separated by `;`. Many are refused, which is part of the test.
const MOVES: &[&str] = &[
    "send p1 count={1|3|7} keys=5; wait 20; send p1 count=4 keys=5",
    "send p1 count={2|5|5|5|5|5|5|110} keys=5",
    "send p1 key=k1 value={bad|bad|slow} count=2; wait 300",
    "send p1 count=5; wait 300; check-retention @; wait 300; check-retention 1; check-retention 2; check-retention 3",
    "transaction p2 begin; send p2 count=2; wait 100; transaction p2 {commit|abort}",
    "check-retention 1; check-retention 2; check-retention 3; {restart c4|reassign {1,2|2,3|3,1|3,2,1} partition=0}",
    "poll c3; send p1 count=3; wait 100; acknowledge c3 {accept|release|reject|renew} {|||offset={0|3|8}|commit=false}",
    "{crash|close|freeze|restart} %; wait {0|100|1200}; thaw %; start %",
    "{crash|close|restart|start|commit} c3",
    "remote-store {down|up|up latency.ms={20|300|700}}",
    "stop {2|3}; wait 300; send p1 count=9 partition=0; wait 60; send p1 partition=0; wait 400; check-retention 1; \
     start 2; start 3; wait 400",
    "stop @; wait 400; {|wipe @}; check-retention 1; check-retention 2; start @; wait 300",
    "crash @; fence @; wait {0|500}; start @",
    "freeze @; {|fence @}; wait 700; thaw @",
    "hold {%|c4}-@; wait 1100; release %-@; release c4-@",
    "cut %-@; {|restart %|disconnect %-@|drop-next acknowledge %-@|drop-next share-fetch-response @-%|network \
     jitter.ms=30}; wait 300; heal %-@",
    "{elect preferred|delete-records partition=0|topic t partitions=2|seek c4 offset=0}",
    "share-group g1 share.delivery.count.limit={2|4}",
];

/// Every third script starts its producer like this instead.
const CACHED: &str = "page-cache 1 bytes={1|300|2000} disk.bytes.per.second={2000|50000}
page-cache {2|3} bytes={150|600} disk.bytes.per.second=5000
producer p1 compression.type={none|gzip|lz4}";

/// Ends every fault that a move can leave behind.
const RECOVERY: &str = "remote-store up latency.ms=20\nstart 1\nstart 2\nstart 3\nclose c3\nstart c1\nstart c2\n";

#[must_use]
pub fn script(seed: u64) -> String {
    let mut draws = Draws::new(seed);
    let mut text = format!("seed {seed}\n{SET_UP}");
    if seed % 3 == 2 {
        text = text.replace("producer p1", CACHED);
    }
    for _ in 0..10 {
        let lines = pick(&mut draws, MOVES).replace('@', pick(&mut draws, &["1", "1", "2", "3"]));
        text += &lines.replace('%', pick(&mut draws, &["c1", "c2"])).replace("; ", "\n");
        text += "\nwait {0|15|60|300}\n";
    }
    make_choices(&mut draws, text) + RECOVERY
}

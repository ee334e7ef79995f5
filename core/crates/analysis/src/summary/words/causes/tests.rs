//! Where one harm has two possible causes, the summary names the one that happened.

use crate::command::Script;
use crate::summary::FindingKind::{self, Duplicated, Reordered, Reprocessed};
use crate::summary::Summary;
use crate::timeline::Run;

const CLUSTER: &str = "version 4; cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
    topic orders; wait 200";

#[track_caller]
fn check(script: [&str; 2], kind: FindingKind, words: &str) {
    let parsed = Script::parse(&format!("{CLUSTER}\n{}", script.join("\n")).replace("; ", "\n"));
    assert_eq!(parsed.problems, []);
    let run = Run::play(&parsed.script);
    let findings = Summary::of(&run, run.len()).findings;
    let told = Vec::from_iter(findings.iter().filter(|it| it.kind == kind).map(|it| super::explain(it.cause)));
    assert!(matches!(&told[..], [only] if only.contains(words) && !only.contains(" or ")), "{findings:?}");
}

#[test]
fn a_relay_that_stopped_differs_from_one_whose_send_failed() {
    let outbox = "producer shop; save shop database=shop mode=outbox; send shop; producer courier; wait 1s";
    let crash = "relay courier database=shop; wait 15; crash courier; producer courier; wait 1s";
    check([outbox, crash], Duplicated, "The relay stopped");
    check([outbox, "send shop bytes=1200000; relay courier database=shop; wait 1s"], Duplicated, "A send failed");
}

#[test]
fn a_release_differs_from_a_closed_session() {
    let queue = "producer p1; share-group g1 share.auto.offset.reset=earliest; send p1 count=2
        share-consumer c1 group=g1 work.ms=4000 share.acknowledgement.mode=explicit; process c1; wait 6s";
    check([queue, "acknowledge c1 release; wait 20s"], Reprocessed, "released a record");
    check([queue, "crash c1; start c1; wait 20s"], Reprocessed, "session ended");
}

#[test]
fn a_retry_differs_from_a_delay() {
    let producer = "producer p1 linger.ms=0 enable.idempotence=false; send p1; wait 1s";
    let retry = "drop-next produce p1-1; send p1; wait 20; send p1; wait 40s";
    let delay = "hold p1-1; send p1; wait 20; send p1; wait 20; deliver produce.p1-1.3; release p1-1; wait 1s";
    check([producer, retry], Reordered, "had to be retried");
    check([producer, delay], Reordered, "still on its way");
}

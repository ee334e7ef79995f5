//! "Why is this still here?" and "Where did it go?", with one case for each rule.

use kafka_lab_analysis::cleanup::{Removals, about_record};
use kafka_lab_model::ids::{BrokerId, Offset};

use super::play;

#[test]
fn each_rule_explains_the_first_record() {
    const REPLACED: &str = "send p1 key=a value=2;wait 2s;send p1 key=b value=1;wait 1m";
    const COMPACT: &str = "cleanup.policy=compact segment.ms=1s";
    let cases = [
        ("", "wait 1h", "until its newest record is 7 days old"),
        ("retention.ms=-1", "wait 9d", "forever"),
        ("retention.ms=1h", "wait 50m;send p1 value=2;wait 30m", "only deletes whole segments, once"),
        ("retention.ms=1m", "wait 2m", "only checks every 5 min"),
        ("retention.ms=1m", "send p1 value=2 timestamp=+50m;wait 20m", "timestamp in the future"),
        ("retention.bytes=10", "wait 1h", "only if that leaves 10 B"),
        ("retention.ms=1m", "wait 10m", "At 330.000 s, its segment was deleted, because all of it was older"),
        ("retention.bytes=10 segment.ms=1s", REPLACED, "over retention.bytes"),
        ("", "delete-records;wait 1s", "log start was moved"),
        (COMPACT, "wait 1h", "keeps the latest value"),
        (COMPACT, "send p1 key=a value=null;wait 1h", "Offset 1 deletes it. The cleaner never touches the active"),
        (&format!("{COMPACT} min.compaction.lag.ms=1h"), REPLACED, "min.compaction.lag.ms"),
        (
            &format!("{COMPACT} min.cleanable.dirty.ratio=0.9"),
            &format!("send p1 key=c value=1;wait 1m;{REPLACED}"),
            "Only 66%",
        ),
        (COMPACT, &format!("transaction p2 begin;send p2 key=c value=1;wait 1s;{REPLACED}"), "open transaction"),
        (COMPACT, REPLACED, "a later record had its key"),
    ];
    for (settings, rest, expected) in cases {
        let script = format!(
            "version 4;cluster brokers=3 transaction.state.log.num.partitions=1;topic t {settings};wait 1s;producer p1;\
             producer p2 transactional.id=x transaction.timeout.ms=9m;send p1 key=a value=1;wait 2s;{rest}"
        );
        let run = play(&script.replace(';', "\n"));
        let view = run.end().partition(run.end().partitions_of_users()[0]);
        let answer = about_record(view, BrokerId(1), Offset(0), &Removals::of(run.events())).expect(&script);
        assert!(answer.text.contains(expected), "{script}\n{}", answer.text);
    }
}

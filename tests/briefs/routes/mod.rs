//! A promise is judged by what arrives at the end of whole routes. Each design in this folder once got a false verdict.

use std::fmt::Write;

use expect_test::expect_file;
use kafka_lab_design::design::Outcome;
use kafka_lab_design::topology::{Edit, NodeId, System, Topology};

use super::own::Canvas;
use super::runs::{assert_survives_a_link, live, story, total};
use super::{busiest, own_system, own_verdicts};

/// A second processor delivers what the first one skips.
const TWIN: &str = "[processor q];from=topic t;[topic o];from=processor p;from=processor q;cleanup.policy=delete;\
                    [promises];exactly-once=destination d";

/// The first count splits a key, and the sum behind it adds the parts up again.
const TWO_HASHES: &str = "[source x];key=user;client=librdkafka;[topic t];from=source s;from=source x;\
                          [promises];counted-once=processor c;exactly-once=destination d";

/// A design, changes to it, and the verdicts on its promises and the two basic checks: Kept, Broken or Unknown.
const CASES: &[(&str, &str, &str)] = &[
    ("window-as-table", "", "BKK"),
    ("window-as-table", "[processor c];window.ms=0", "KKK"),
    ("window-as-table", "[promises];ordered=user", "UKK"),
    ("window-as-table", "[processor c];window.ms=0;from=topic t", "UKK"),
    ("roll-up", "", "KKKK"),
    ("roll-up", "[processor c];emit=updates", "BBKK"),
    ("roll-up", "[processor c2];new-key=none", "BBKK"),
    ("roll-up", "[processor c2];new-key=entity", "UUKK"),
    ("roll-up", "[promises];counts-late=processor c2 60s;counts-late=processor c2 600s", "KBKK"),
    ("roll-up", TWO_HASHES, "BKKK"),
    ("two-lookups", "", "KKKK"),
    ("two-lookups", "[source x];key=user;client=librdkafka;[topic tab2];from=source q;from=source x", "BUKK"),
    ("sum-of-updates", "", "BKK"),
    ("sum-of-updates", "[processor c2];operator=count", "KKK"),
    ("last-value-skipped", "", "BKK"),
    ("last-value-skipped", "[processor p];commit=after;[group g];commit=before", "BKK"),
    ("last-value-skipped", "[processor p];commit=after", "KKK"),
    ("last-value-skipped", TWIN, "KKK"),
    ("last-value-reordered", "", "BKK"),
    ("last-value-reordered", "[processor p];operator=count", "KKK"),
    ("last-value-two-hashes", "", "BBKK"),
    ("last-value-two-hashes", "[source p];partitioner=murmur2_random", "KKKK"),
    ("last-value-retried", "", "BKK"),
    ("last-value-retried", "[promises];deletes=user at destination api 12h", "BKK"),
    ("deletes-share-group", "", "BKK"),
    ("deletes-share-group", "[group writer];group-type=consumer", "KKK"),
    ("redrive", "", "BKK"),
    ("redrive", "[promises];at-least-once=destination api", "KKK"),
    ("redrive", "[group redrive];retries=0;on-error=skip;[promises];at-least-once=destination api", "BKK"),
    ("redrive", "[group redrive];commit=before;[promises];at-least-once=destination api", "BKK"),
    ("fan-out-compacted", "", "BKK"),
    ("fan-out-compacted", "[topic out];cleanup.policy=delete", "KKK"),
    ("deletes-through-lookup", "", "BKK"),
    ("compacted-windows", "", "KKBK"),
    ("compacted-windows", "[topic o];cleanup.policy=compact,delete;retention.ms=1d", "KKKK"),
    ("many-partitions", "", "KKK"),
    ("order-two-hashes", "", "BKK"),
    ("order-two-hashes", "[topic t];partitions=1", "KKK"),
    ("two-pipelines", "", "KKK"),
    ("two-pipelines", "[promises];ordered=user at destination d;ordered=user at destination e", "KBKK"),
    ("two-pipelines", "[source p];key=user;[group g];from=topic t;from=topic u", "BKK"),
    ("branch-and-merge", "", "BKK"),
    ("branch-and-merge", "[promises];exactly-once=destination d", "KKK"),
];

fn design(name: &str, changes: &str) -> System {
    let path = format!("{}/briefs/routes/{name}.txt", env!("CARGO_MANIFEST_DIR"));
    let system = own_system(&std::fs::read_to_string(path).expect(name));
    system.with_topology(system.topology.with(&changes.replace(';', "\n"), &system.context).expect(changes))
}

pub(super) fn outcomes(system: &System) -> String {
    let letter = |outcome| match outcome {
        Outcome::Kept => 'K',
        Outcome::Broken(..) => 'B',
        Outcome::Unknown => 'U',
    };
    own_verdicts(system).into_iter().map(|(_, verdict)| letter(verdict.outcome)).collect()
}

/// The same design with other names, its boxes and merged inputs in reverse order, and a careless second pipeline.
pub(super) fn disguised(system: &System) -> System {
    let mut canvas = Canvas::of(system.clone());
    for (index, node) in system.nodes().into_iter().rev().enumerate() {
        canvas.edit(Edit::Rename(node.id, format!("box{index}")));
    }
    let text = canvas.system.topology.to_string();
    let (keys, boxes): (Vec<_>, Vec<_>) = text.split("\n\n").skip(1).partition(|it| it.starts_with("[key"));
    let reversed = boxes.into_iter().rev().map(|section| {
        let (inputs, others): (Vec<_>, Vec<_>) =
            section.lines().partition(|line| line.starts_with("from=") && !section.starts_with("[join"));
        Vec::from_iter(others.into_iter().chain(inputs.into_iter().rev())).join(";")
    });
    let other = "[source logs];acks=0;enable.idempotence=false;peak=1;[topic logs];from=source logs;partitions=2;\
                 retention.ms=60000;[group logs];from=topic logs;commit=before;[destination logs];from=group logs";
    own_system(&format!("version 5;{};{other};{}", keys.join(";"), Vec::from_iter(reversed).join(";")))
}

/// `told.txt` is for proof-reading.
#[test]
fn each_design_gets_its_true_verdicts() {
    let (mut told, mut wrong) = (String::new(), Vec::new());
    for (name, changes, expected) in CASES {
        let canvas = Canvas::of(design(name, changes));
        let found = outcomes(&canvas.system);
        wrong.extend((found != *expected).then_some((name, changes, found)));
        for promise in canvas.system.promises(&[]) {
            let finding = canvas.find(&promise.check);
            if !finding.verdict.is_kept() {
                writeln!(told, "{name} ({changes}): {} {}", promise.says, finding.verdict.says).unwrap();
            }
            if finding.has_run() && changes.is_empty() {
                let replay = canvas.replay(&finding);
                assert_survives_a_link(replay.script());
                told += &story(&canvas.system, &replay);
            }
        }
    }
    expect_file!["told.txt"].assert_eq(&told);
    assert_eq!(wrong, []);
}

#[test]
fn names_the_order_of_the_text_and_other_pipelines_change_no_verdict() {
    // That design promises durability, which is about every topic.
    for (name, _, expected) in CASES.iter().filter(|it| it.1.is_empty() && it.0 != "compacted-windows") {
        assert_eq!(outcomes(&disguised(&design(name, ""))), *expected, "{name}");
    }
}

#[test]
fn the_moving_picture_agrees_with_the_verdict() {
    let unmatched = live(&design("window-as-table", ""), 5_000);
    assert_eq!(unmatched.caption, "The two topics have different keys, so nothing matches in j.");
    assert!(total(&live(&design("roll-up", ""), 40_000), NodeId::Destination(0)) > 0);
}

#[test]
fn a_window_is_part_of_the_key_on_disk_and_in_the_export() {
    let size = |changes| design("compacted-windows", changes).hops().nth(1).expect("results").1.topic_bytes();
    // A million results a minute, of 229 bytes each.
    let day = size("[topic o];cleanup.policy=compact,delete;retention.ms=1d").map(|bytes| bytes / 1_000_000_000);
    assert_eq!((size(""), day), (None, Some(329)));
    let files = design("compacted-windows", "").configuration();
    assert!(files.iter().any(|file| file.text.contains("send records to o, keyed by user and window")));
}

/// With n keys in each of 1,000 partitions, the fullest has about 3.5 √n more.
#[test]
fn skew_shrinks_with_the_number_of_keys() {
    let load = |keys| busiest(&design("many-partitions", &format!("[key user];key-values={keys}")), NodeId::Worker(0));
    assert_eq!([100_000, 10_000_000, 1_000_000_000].map(|keys| load(keys) / 1_000), [1_088, 828, 802]);
}

#[test]
fn an_internal_topic_makes_way_for_one_with_its_name() {
    let files = design("name-clash", "").configuration();
    assert!(files.iter().all(|file| files.iter().filter(|it| it.name == file.name).count() == 1));
    let state = files.iter().find(|it| it.name == "create-topic-counter-changelog2.sh").expect("a changelog");
    assert!(state.text.contains("--topic counter-totals-changelog "), "{}", state.text);
}

#[test]
fn a_verdict_and_the_text_say_that_transactions_override_the_isolation_level() {
    let says = |changes| {
        let system = design("roll-up", changes);
        let verdicts = String::from_iter(own_verdicts(&system).into_iter().map(|(_, verdict)| verdict.says));
        [verdicts.contains("whatever its isolation.level"), system.topology.to_string().contains("uses read_committed")]
    };
    assert_eq!(["", "[processor c2];isolation.level=read_uncommitted"].map(says), [[false; 2], [true; 2]]);
}

#[test]
fn a_promise_follows_its_destination_and_needs_version_5() {
    let mut canvas = Canvas::of(design("two-pipelines", ""));
    canvas.promise("Records with the same host reach e DB in order.");
    canvas.promise("A new consumer for e DB finds each host's last value, even after 365 days.");
    canvas.edit(Edit::Rename(NodeId::Destination(1), "at".into()));
    let text = canvas.system.topology.to_string();
    assert!(text.starts_with("version 5\n") && text.ends_with("rebuild=host at destination at 8760h\n"), "{text}");
    assert_eq!(Topology::parse(&text, &canvas.system.context).as_ref(), Ok(&canvas.system.topology));
    canvas.edit(Edit::Remove(NodeId::Worker(1)));
    assert!(!canvas.system.topology.to_string().contains(" at destination "));
    let patient = design("roll-up", "[processor c];grace.ms=24h");
    assert_eq!(Topology::parse(&patient.topology.to_string(), &patient.context).as_ref(), Ok(&patient.topology));
}

//! Idempotent producers: whatever gets lost on the way, each record is in the log once, and in order.

use crate::support::{acknowledged, picked, play};
use kafka_lab::command::{Command, Script};
use kafka_lab::event::{EventKind, LogEvent};
use kafka_lab::ids::{BrokerId, ProducerIndex};
use kafka_lab::timeline::Run;
use kafka_lab::world::World;
use kafka_lab_model::random::{Purpose, draw};

const ONE: &str = "cluster brokers=1\nnetwork latency.ms=10\n";
const IDEMPOTENT: &str = "producer p1 linger.ms=0 enable.idempotence=true request.timeout.ms=1000\n";
/// As before Kafka 3.0, which sends batches again, too.
const PLAIN: &str = "producer p1 linger.ms=0 retries=9 request.timeout.ms=1000\n";

/// The records of p1 in the leader's log, as it has numbered them.
fn stored(world: &World) -> Vec<u32> {
    let (leader, _) = world.default_partition().leader().expect("somebody leads");
    let names = leader.log.batches().flat_map(|batch| &batch.names);
    names.filter(|name| name.producer == ProducerIndex(1)).map(|name| name.count).collect()
}

/// Producer epochs and first sequences of the leader's batches.
fn numbers(world: &World) -> Vec<(i64, i16, i32)> {
    let (leader, _) = world.default_partition().leader().expect("somebody leads");
    let number =
        |batch: &kafka_lab::bytes::RecordBatch| (batch.producer_id.0, batch.producer_epoch.0, batch.base_sequence);
    leader.log.batches().map(|stored| number(&stored.batch)).collect()
}

fn duplicates_found_at(run: &Run) -> Vec<BrokerId> {
    picked(run, |event| match event.kind {
        EventKind::Log(LogEvent::DuplicateFound { broker, .. }) => Some(broker),
        _ => None,
    })
}

#[test]
fn settings_are_those_that_kafka_allows() {
    let read = |settings: &str| {
        Script::parse(&format!("version 1\ncluster brokers=1\nproducer p1 enable.idempotence=true {settings}"))
    };
    let printed = |settings: &str| read(settings).script.lines[1].command.to_string();
    assert_eq!(printed("linger.ms=0"), "producer p1 acks=all linger.ms=0 batch.size=16384 enable.idempotence=true");
    assert!(printed("retries=7").ends_with("enable.idempotence=true retries=7"));
    for settings in ["", "retries=7 max.in.flight.requests.per.connection=5"] {
        assert_eq!(
            Script::parse(&format!("version 1\ncluster brokers=1\n{}", printed(settings))).script.lines[1],
            read(settings).script.lines[1]
        );
    }
    for refused in ["acks=1", "retries=0", "max.in.flight.requests.per.connection=6"] {
        assert_eq!(read(refused).problems.len(), 1, "{refused}");
    }
}

/// As `ProducerConfig` resolves them (`config.jsonl`).
#[test]
fn version_2_has_kafkas_defaults_and_prints_as_version_1() {
    let read = |version: &str, settings: &str| Script::parse(&format!("{version}\nproducer p1 {settings}"));
    let resolved = |version: &str, settings: &str| {
        let script = read(version, settings).script;
        assert!(Script::parse(&script.to_string()).script.commands().eq(script.commands()), "{script}");
        let Command::Producer { settings, .. } = script.lines[0].command else { panic!("{script}") };
        (settings.idempotence, settings.retries)
    };
    let always = i32::MAX.unsigned_abs();
    assert_eq!(resolved("version 1", ""), (false, 0));
    assert_eq!([resolved("version 2", ""), resolved("", "")], [(true, always); 2]);
    assert_eq!(resolved("version 2", "retries=0"), (false, 0));
    for off in ["acks=1", "enable.idempotence=false max.in.flight.requests.per.connection=6"] {
        assert_eq!(resolved("version 2", off), (false, always), "{off}");
    }
    for refused in ["enable.idempotence=true acks=1", "acks=1 max.in.flight.requests.per.connection=6"] {
        assert_eq!(read("version 2", refused).problems.len(), 1, "{refused}");
    }
}

#[test]
fn a_lost_answer_makes_no_duplicate() {
    let story = "drop-next produce-response 1-p1\nsend p1 key=a value=1\nwait 5000";
    let run = play(&format!("{ONE}{IDEMPOTENT}{story}"));
    assert_eq!((stored(run.end()), duplicates_found_at(&run)), (vec![1], vec![BrokerId(1)]));
    assert_eq!(acknowledged(run.end()), 1);
    assert_eq!(stored(play(&format!("{ONE}{PLAIN}{story}")).end()), [1, 1]);
}

#[test]
fn five_in_flight_stay_in_order() {
    let sends: String = (2..=6).map(|value| format!("send p1 key=a value={value}\n")).collect();
    let story = format!("send p1 key=a value=1\nwait 100\ndrop-next produce p1-1\n{sends}wait 9000");
    let run = play(&format!("{ONE}{IDEMPOTENT}{story}"));
    assert_eq!(stored(run.end()), [1, 2, 3, 4, 5, 6]);
    assert_eq!(numbers(run.end()), [0, 1, 2, 3, 4, 5].map(|sequence| (0, 0, sequence)));
    assert_eq!(stored(play(&format!("{ONE}{PLAIN}{story}")).end()), [1, 3, 4, 5, 6, 2]);
}

/// A leader takes any number of a producer that it doesn't know. So if the very first batch is lost and the second
/// isn't, the first one is out of order for good.
#[test]
fn the_first_batch_has_nobody_before_it() {
    let story = "drop-next produce p1-1\nsend p1 value=1\nsend p1 value=2\nwait 130000\nsend p1 value=3\nwait 100";
    let run = play(&format!("{ONE}{IDEMPOTENT}{story}"));
    assert_eq!((stored(run.end()), numbers(run.end())), (vec![2, 3], vec![(0, 0, 1), (0, 0, 2)]));
}

#[test]
fn whoever_leads_next_knows_the_batch() {
    let cluster = "cluster brokers=3 controllers=1 min.insync.replicas=2\nnetwork latency.ms=10\nwait 3000\n";
    let story = "drop-next produce-response 1-p1\nsend p1 key=a value=1\nwait 200\ncrash 1\nwait 60000";
    let run = play(&format!("{cluster}{IDEMPOTENT}{story}"));
    assert_eq!((stored(run.end()), acknowledged(run.end())), (vec![1], 1));
    assert_eq!(duplicates_found_at(&run), [BrokerId(2)]);
}

#[test]
fn a_new_process_is_another_producer() {
    let run =
        play(&format!("{ONE}{IDEMPOTENT}send p1 key=a value=1\nwait 100\ncrash p1\nsend p1 key=a value=1\nwait 100"));
    assert_eq!(numbers(run.end()), [(0, 0, 0), (1, 0, 0)]);
}

/// Nobody knows whether the first record is in the log, so the next one can't follow it.
#[test]
fn what_was_given_up_ends_the_epoch() {
    let producer = IDEMPOTENT.replace('\n', " delivery.timeout.ms=1500\n");
    let story = "cut p1-1\nsend p1 key=a value=1\nwait 3000\nheal p1-1\nsend p1 key=a value=2\nwait 3000";
    let run = play(&format!("{ONE}{producer}{story}"));
    assert_eq!((stored(run.end()), numbers(run.end())), (vec![2], vec![(0, 1, 0)]));
}

#[test]
fn a_producer_is_forgotten_after_a_day() {
    let two = IDEMPOTENT.replace("p1", "p2");
    let after = |ms: u32| {
        let story = format!("send p1 key=a value=1\nwait {ms}\nsend p2 key=a value=1\nwait 100");
        let run = play(&format!("{ONE}{IDEMPOTENT}{two}{story}"));
        let (leader, _) = run.end().default_partition().leader().expect("it leads");
        leader.producers.producers.len()
    };
    assert_eq!([after(86_000_000), after(87_000_000)], [2, 1]);
}

#[test]
fn a_restart_leaves_the_last_batch_of_each() {
    let sends = "send p1 key=a value=1\nwait 50\n".repeat(7);
    for (how, expected) in [("", 5), ("stop 1\nwait 100\nstart 1\nwait 100", 1), ("crash 1\nstart 1\nwait 100", 5)] {
        let run = play(&format!("{ONE}{IDEMPOTENT}{sends}{how}"));
        let remembered = run
            .end()
            .default_partition()
            .broker(BrokerId(1))
            .and_then(|broker| broker.replica.producers.producers.values().next());
        assert_eq!(remembered.map(|entry| entry.batches.len()), Some(expected), "{how}");
    }
}

/// A broker that has started remembers one batch of each producer. If two answers are lost, it takes the first batch
/// for one out of order, and the producer believes it.
#[test]
fn a_restart_between_two_batches_and_their_answers_makes_duplicates() {
    let lost = |value| format!("drop-next produce-response 1-p1\nsend p1 key=a value={value}\nwait 50\n");
    let run = play(&format!("{ONE}{IDEMPOTENT}{}{}stop 1\nstart 1\nwait 9000", lost(1), lost(2)));
    assert_eq!(stored(run.end()), [1, 2, 1, 2]);
    assert_eq!(numbers(run.end()), [(0, 0, 0), (0, 0, 1), (0, 1, 0), (0, 1, 1)]);
}

/// Random losses, cuts and the crash of one broker: each record at most once, and in the order in which it was sent.
#[test]
fn nothing_comes_twice_whatever_is_lost() {
    let cluster =
        "cluster brokers=3 controllers=1 min.insync.replicas=2\nnetwork latency.ms=10 jitter.ms=5\nwait 3000\n";
    let (mut found, mut total) = (0, 0);
    for seed in 0..16 {
        let pick = |step: u64, below: u64| draw(seed, 7, Purpose::Jitter, step, below);
        let mut story = format!("seed {seed}\n{cluster}{IDEMPOTENT}send p1 key=a value=0\nwait 100\n");
        for step in 1..24 {
            let broker = 1 + pick(100 + step, 3);
            story += &match pick(step, 9) {
                _ if step == 12 => format!("crash {broker}\n"),
                0 => format!("drop-next produce p1-{broker}\n"),
                1 | 2 => format!("drop-next produce-response {broker}-p1\n"),
                3 => format!("cut p1-{broker} both=true\nwait 1500\nheal p1-{broker} both=true\n"),
                _ => String::new(),
            };
            story += &format!("send p1 key=a value={step}\nwait {}\n", pick(200 + step, 400));
        }
        let run = play(&format!("{story}wait 30000"));
        let stored = stored(run.end());
        assert!(stored.is_sorted_by(|one, next| one < next), "seed {seed}: {stored:?}\n{story}");
        found += duplicates_found_at(&run).len();
        total += acknowledged(run.end());
    }
    assert!(found > 8 && total > 350, "{found} duplicates, {total} acknowledged");
}

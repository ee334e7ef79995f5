//! Properties of the producer under random limits and faults, and its commands' syntax.

use super::play;
use kafka_lab_model::ids::ProducerIndex;
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::{EventKind, ProducerEvent};

const ACTIONS: &[&str] = &[
    "send p1 count=20 bytes=60",
    "send p1 count=9 keys=4 bytes=120",
    "send p1 bytes=700",
    "send p1 bytes=5000",
    "send p1 topic=missing",
    "traffic p1 rate=8 keys=3",
    "flush p1",
    "disconnect p1-1",
    "drop-next produce-response 2-p1",
    "drop-next produce p1-1",
    "hold 2-1\nwait 900\nrelease 2-1",
    "crash 2\nwait 2500\nstart 2",
    "wait 30",
    "wait 400",
];

#[test]
fn every_send_completes_once_and_returns_its_memory() {
    for seed in 0..25 {
        let mut count = 0;
        let mut pick = |options: &[&'static str]| {
            count += 1;
            options[usize::try_from(draw(seed, 0, Purpose::Script, count, options.len() as u64)).expect("an index")]
        };
        let mode = pick(&["acks=0", "acks=1", "retries=1", "linger.ms=200", "max.in.flight.requests.per.connection=1"]);
        let actions: Vec<_> = (0..12).map(|_| pick(ACTIONS)).collect();
        // The last record needs almost the whole buffer.
        let script = format!(
            "version 2\ncluster brokers=2 partitions=3 message.max.bytes=500\n\
             producer p1 {mode} batch.size=800 buffer.memory=3000 max.block.ms=300 request.timeout.ms=500 \
             delivery.timeout.ms=2000\n{}\ntraffic p1 rate=0\nwait 20s\nsend p1 bytes=2900",
            actions.join("\n")
        );
        let run = play(&script);
        let mut completed = Vec::new();
        for event in run.events() {
            if let EventKind::Producer(
                _,
                ProducerEvent::Acknowledged { records, .. }
                | ProducerEvent::SendFailed { records, .. }
                | ProducerEvent::SentWithoutAnswer { records, .. },
            ) = &event.kind
            {
                completed.extend(records.iter().map(|record| record.count));
            }
        }
        completed.sort_unstable();
        let producer = &run.end().producers[&ProducerIndex(1)];
        assert_eq!(completed, Vec::from_iter(1..producer.given), "{script}");
        assert_eq!(producer.blocked_send(), None, "{script}");

        let mut replayed = run.world_at(run.len() / 2);
        run.events()[run.len() / 2..].iter().for_each(|event| replayed.apply_event(event));
        assert!(replayed.has_same_state(run.end()), "{script}");
    }
}

#[test]
fn generated_records_print_as_they_were_written() {
    for line in [
        "traffic p1 rate=0",
        "traffic p1 rate=0.025 key=ada value=null topic=orders",
        "traffic p1 rate=100 keys=20 hot=60 bytes=200",
        "send p1 count=1",
        "send p1 count=1000 keys=3 value=+1 partition=t1-2",
        "producer p1 acks=all linger.ms=5 batch.size=1 buffer.memory=9 max.block.ms=0 max.request.size=7",
    ] {
        let script = Script::parse(&format!("version 1\n{line}")).script;
        assert_eq!(Vec::from_iter(script.commands().map(ToString::to_string)), [line]);
    }
}

#[test]
fn invalid_record_options_are_problems() {
    let rates =
        ["", "rate=", "rate=-1", "rate=0.0001", "rate=1.", "rate=1000001"].map(|rate| format!("traffic p1 {rate}"));
    let sends = ["count=0", "count=1000001", "bytes=67108865", "keys=0", "hot=101", "key=a keys=2", "value=a bytes=2"];
    for line in rates.into_iter().chain(sends.map(|options| format!("send p1 {options}"))) {
        assert_eq!(Script::parse(&line).problems.len(), 1, "{line}");
    }
}

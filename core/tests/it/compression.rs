//! Simulated producers with `compression.type`. The comparison with the Java producer is in `tests/interop/speed.rs`.

use expect_test::expect;
use kafka_lab::bytes::{Compression, RecordBatch, fields};
use kafka_lab::event::EventKind;
use kafka_lab::ids::{BrokerId, PartitionId, ProducerIndex};
use kafka_lab::timeline::Run;
use kafka_lab_sim::command::Script;

const CLUSTER: &str = "version 4
cluster brokers=2 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
topic t1 replication.factor=2
wait 200
";

fn play(lines: &str) -> Run {
    let parsed = Script::parse(&format!("{CLUSTER}{}\nwait 1s", lines.replace("; ", "\n")));
    assert_eq!(parsed.problems, []);
    assert!(Script::parse(&parsed.script.to_string()).script.commands().eq(parsed.script.commands()));
    let run = Run::play(&parsed.script);
    assert!(!run.events().iter().any(|event| matches!(event.kind, EventKind::Refused(_))), "{lines}");
    run
}

/// The batches of a broker's log, which must add up to its segments' sizes and decompress to their records.
fn stored(run: &Run, broker: u8) -> Vec<Vec<u8>> {
    let view = run.end().partition(PartitionId::FIRST);
    let log = &view.broker(BrokerId(broker)).expect("a broker").replica.log;
    let batches: Vec<_> = log.batches().map(|batch| view.encode_batch(batch)).collect();
    for (bytes, batch) in batches.iter().zip(log.batches()) {
        assert_eq!(RecordBatch::decode(bytes).as_ref(), Ok(&batch.batch));
    }
    assert_eq!(log.segments.iter().map(|it| it.size_bytes).sum::<u64>(), batches.concat().len() as u64);
    batches
}

/// Runs and links depend on these bytes. If a library's update changes them, keep the old version.
#[test]
fn the_codecs_output_is_pinned_and_every_replica_stores_it() {
    let mut table = String::new();
    for codec in ["none", "gzip", "lz4"] {
        for records in ["count=1 values=json", "count=500 values=json", "count=20 values=random"] {
            let run = play(&format!("producer p1 compression.type={codec} batch.size=100000; send p1 {records}"));
            let bytes = stored(&run, 1).concat();
            assert_eq!(bytes, stored(&run, 2).concat());
            table += &format!("{codec} {records}: {} bytes, {:08x}\n", bytes.len(), crc32c::crc32c(&bytes));
        }
    }
    expect![[r#"
        none count=1 values=json: 210 bytes, f3e1e6d8
        none count=500 values=json: 77340 bytes, 515481a4
        none count=20 values=random: 3241 bytes, 45b2c84b
        gzip count=1 values=json: 205 bytes, 38494e11
        gzip count=500 values=json: 9369 bytes, e082bc97
        gzip count=20 values=random: 3154 bytes, 266d1f8f
        lz4 count=1 values=json: 221 bytes, 9254cb95
        lz4 count=500 values=json: 19569 bytes, 00f6598b
        lz4 count=20 values=random: 3256 bytes, 6e7eddca
    "#]]
    .assert_eq(&table);
}

#[test]
fn a_batch_is_the_same_without_an_acknowledgement() {
    let [all, none] = ["acks=all enable.idempotence=false", "acks=0"].map(|acks| {
        stored(&play(&format!("producer p1 {acks} compression.type=gzip; send p1 count=9 values=json")), 2)
    });
    assert_eq!((all.len(), &all), (1, &none));
}

#[test]
fn the_size_limit_applies_to_the_compressed_batch_and_a_split_compresses_its_parts() {
    let batches = |values| {
        let send = format!("producer p1 compression.type=gzip; send p1 count=20 values={values}");
        let run = play(&format!("config max.message.bytes=1000; wait 200; {send}"));
        assert_eq!(run.end().producers[&ProducerIndex(1)].given_up, 0);
        stored(&run, 1).len()
    };
    assert_eq!(batches("json"), 1);
    assert!(batches("random") >= 4);
}

#[test]
fn the_cleaner_compresses_what_it_rewrites() {
    let run = play(
        "config cleanup.policy=compact segment.ms=1s min.cleanable.dirty.ratio=0.01; wait 200; \
         producer p1 compression.type=gzip; send p1 count=40 keys=10 values=json; wait 2s; send p1 key=last; wait 20s",
    );
    let first = RecordBatch::decode(&stored(&run, 1)[0]).expect("a batch");
    assert!(first.records.len() <= 10);
    assert_eq!(first.attributes.compression(), Ok(Compression::Gzip));
}

#[test]
fn a_restart_without_the_setting_stops_compressing() {
    let run = play("producer p1 compression.type=lz4; send p1; wait 1s; crash p1; producer p1; send p1");
    let codecs =
        stored(&run, 1).into_iter().map(|it| RecordBatch::decode(&it).expect("a batch").attributes.compression());
    assert_eq!(codecs.collect::<Vec<_>>(), [Ok(Compression::Lz4), Ok(Compression::None)]);
}

#[test]
fn other_codecs_and_older_versions_play_uncompressed_with_a_warning() {
    for (version, codec) in [(4, "zstd"), (4, "snappy"), (3, "gzip")] {
        let script =
            |option: &str| Script::parse(&format!("version {version}\ncluster brokers=1\nproducer p1 {option}"));
        let parsed = script(&format!("compression.type={codec}"));
        assert_eq!(parsed.script, script("").script);
        let [problem] = &parsed.problems[..] else { panic!("{:?}", parsed.problems) };
        assert!(problem.is_warning() && problem.advice().is_some_and(|it| it.contains("`gzip` or `lz4`")));
    }
}

#[test]
fn the_byte_view_shows_what_decompressing_gives() {
    let run = play("producer p1 compression.type=gzip; send p1 count=3 values=json");
    let view = run.end().partition(PartitionId::FIRST);
    let batch = view.broker(BrokerId(1)).and_then(|it| it.replica.log.batches().next()).expect("a batch");
    let (bytes, shown) = kafka_lab_analysis::batch_bytes::open(view, batch);
    assert!(shown.iter().any(|field| field.in_unpacked && field.record == Some(2)));
    assert_eq!(shown, fields(&bytes).fields);
}

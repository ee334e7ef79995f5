//! Settings and their defaults.

use crate::command::*;
use crate::settings::Setting;

#[test]
fn consumer_defaults_match_kafka() {
    let default = |path| Setting::named(path).expect("listed").default;
    let consumer = ConsumerSettings::default();
    assert_eq!(consumer.max_poll_records.to_string(), default("consumer/max.poll.records"));
    let reset = format!("{:?}", consumer.auto_offset_reset).to_lowercase();
    assert_eq!(reset, default("consumer/auto.offset.reset"));
}

#[test]
fn producer_defaults_match_kafka() {
    let default = |path| Setting::named(path).expect("listed").default;
    let producer = ProducerSettings::default();
    assert_eq!(producer.acks.to_string(), default("producer/acks"));
    assert_eq!(producer.linger_ms.to_string(), default("producer/linger.ms"));
    assert_eq!(producer.batch_size_bytes.to_string(), default("producer/batch.size"));
    assert_eq!(producer.max_request_size_bytes.to_string(), default("producer/max.request.size"));
    assert_eq!(producer.buffer_memory_bytes.to_string(), default("producer/buffer.memory"));
    assert_eq!(producer.max_block_ms.to_string(), default("producer/max.block.ms"));
}

#[test]
fn the_defaults_are_kafkas() {
    let default = |name: &str| Setting::named(name).expect("listed").default.parse::<i64>().expect("a number");
    let LogSettings { segment_bytes, segment_ms, segment_index_bytes, retention_ms, retention_bytes, .. } =
        LogSettings::default();
    assert_eq!(u64::try_from(default("topic/segment.bytes")), Ok(segment_bytes));
    assert_eq!(u64::try_from(default("topic/segment.index.bytes")), Ok(segment_index_bytes));
    assert_eq!(default("topic/segment.ms"), segment_ms);
    assert_eq!([default("topic/retention.ms"), default("topic/retention.bytes")], [retention_ms, retention_bytes]);
    assert_eq!(
        u64::try_from(default("broker/offsets.topic.segment.bytes")),
        Ok(LogSettings::of_offsets_topic().segment_bytes)
    );
}

#[test]
fn the_defaults_of_compaction_are_kafkas() {
    let default = |name: &str| Setting::named(name).expect("listed").default;
    let number = |name: &str| default(name).parse::<i64>().expect("a number");
    let settings = LogSettings::default();
    assert_eq!(CleanupPolicy::read(default("topic/cleanup.policy")), Some(settings.cleanup));
    let ratio = default("topic/min.cleanable.dirty.ratio").parse::<f64>().expect("a number");
    assert_eq!(ratio * 1e6, f64::from(settings.min_dirty_millionths));
    assert_eq!(number("topic/delete.retention.ms"), settings.delete_retention_ms);
    assert_eq!(number("topic/min.compaction.lag.ms"), settings.min_compaction_lag_ms);
    assert_eq!(number("topic/max.compaction.lag.ms"), settings.max_compaction_lag_ms);
}

#[test]
fn a_ratio_is_read_as_it_is_printed() {
    let read = |text| {
        let parsed = Script::parse(&format!("config min.cleanable.dirty.ratio={text}"));
        let printed = parsed.script.commands().next()?.to_string();
        printed.rsplit('=').next().map(str::to_owned)
    };
    for text in ["0", "1", "0.5", "0.000001", "0.25"] {
        assert_eq!(read(text).as_deref(), Some(text));
    }
    assert_eq!(read(".50").as_deref(), Some("0.5"));
    assert_eq!([read("1.1"), read(""), read("."), read("-1"), read("0.5x"), read("0.0000001")], [const { None }; 6]);
}

#[test]
fn who_says_nothing_lets_nothing_age() {
    assert_eq!(LogChange::default().of(None), None);
    let week = LogChange { retention_ms: Some(1), ..LogChange::default() }.of(None);
    assert_eq!(week, Some(LogSettings { retention_ms: 1, ..LogSettings::default() }));
    assert_eq!(LogChange::default().of(week), week);
}

//! Menus for compression and page caches. They appear once a cluster uses either.

use kafka_lab_sim::features::PageCacheSettings;

use super::settings::start_with;
use super::{Row, choice, row, words};
use crate::bytes::Compression;
use crate::command::{RecordTemplate, Values};
use crate::ids::BrokerId;
use crate::narration::size;
use crate::queries::has_page_cache;
use crate::world::{Producer, World};

pub(super) fn producer(world: &World, producer: &Producer) -> Vec<Row> {
    let (id, compresses) = (producer.id, |id| world.compression_of(id) != Compression::None);
    if !has_page_cache(world) && !world.producers.keys().copied().any(compresses) {
        return Vec::new();
    }
    let codec = |codec: Compression| {
        let start = start_with(world, id.into(), &[("compression.type", codec.name())]);
        choice(codec.name(), codec == world.compression_of(id), format!("flush {id}\ncrash {id}\n{start}"))
    };
    let values = producer.traffic().map(|traffic| {
        let send = |(label, values)| {
            let records = RecordTemplate { keys: traffic.records.keys.clone(), values, timestamp: None };
            let line = format!("traffic {id} rate={}{records} topic={}", traffic.rate, traffic.to.topic);
            choice(label, records == *traffic.records, line)
        };
        row(words::VALUES, [(words::JSON, Values::Json), (words::RANDOM, Values::Random { size_bytes: 150 })].map(send))
    });
    let codecs = row("compression.type", [Compression::None, Compression::Gzip, Compression::Lz4].map(codec));
    [codecs].into_iter().chain(values).collect()
}

pub(super) fn broker(world: &World, id: BrokerId) -> Vec<Row> {
    let Some(current) = world.page_cache(id).map(|cache| cache.settings) else { return Vec::new() };
    let set = |label, settings: PageCacheSettings| {
        let PageCacheSettings { capacity_bytes: bytes, disk_bytes_per_second: rate } = settings;
        choice(label, settings == current, format!("page-cache {id} bytes={bytes} disk.bytes.per.second={rate}"))
    };
    let capacity = |bytes| set(size(bytes), PageCacheSettings { capacity_bytes: bytes, ..current });
    let speed = |rate| set(size(rate), PageCacheSettings { disk_bytes_per_second: rate, ..current });
    vec![
        row(words::PAGE_CACHE, [2_000, 8_000, 50_000].map(capacity)),
        row(words::DISK_READS, [1_000, 4_000, 20_000].map(speed)),
    ]
}

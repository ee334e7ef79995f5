//! Each producer's batches in a partition: how many, how large, and how long their records waited.

use super::{BatchSize, Body, Scene, size};
use crate::bytes::Compression;
use crate::cluster::Tone;
use crate::queries::batches_of;
use crate::world::Producer;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Batches {
    pub senders: Vec<Sender>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sender {
    pub body: Body,
    /// Those in the leader's log.
    pub batches: Vec<BatchSize>,
    /// Of each batch.
    pub offsets: Vec<std::ops::Range<i64>>,
    pub total: BatchSize,
    pub is_compressed: bool,
    pub mean_wait_ms: i64,
}

impl Sender {
    /// Each figure and its label. A request has one batch for a partition, so the two are counted alike.
    #[must_use]
    pub fn figures(&self) -> [(String, &'static str); 3] {
        let requests = (self.batches.len().to_string(), if self.batches.len() == 1 { "request" } else { "requests" });
        let last = match self.total.percent().filter(|_| self.is_compressed) {
            Some(percent) => (format!("{percent}%"), "of uncompressed"),
            None => (format!("{} ms", self.mean_wait_ms), "average wait"),
        };
        [requests, (size(self.total.bytes), "sent"), last]
    }
}

impl Scene<'_> {
    pub(super) fn batches(self) -> Batches {
        let senders = self.world.producers.values().filter(|it| !it.is_closed());
        Batches { senders: senders.filter_map(|it| self.sender(it)).collect() }
    }

    /// `None` for a producer that only writes elsewhere.
    fn sender(self, producer: &Producer) -> Option<Sender> {
        let (id, waits) = (producer.id, &self.fold.bytes.waits);
        let own = waits.get(&(self.view.id, id));
        if own.is_none() && waits.keys().any(|(_, other)| *other == id) {
            return None;
        }
        let (codec, batches) = (self.world.compression_of(id), BatchSize::all(self.view, id).collect::<Vec<_>>());
        let settings = match codec {
            Compression::None => format!("linger.ms={}", producer.settings.linger_ms),
            _ => format!("linger.ms={}, {}", producer.settings.linger_ms, codec.name()),
        };
        Some(Sender {
            body: self.body(id).saying(settings, Tone::Quiet),
            total: BatchSize::sum(batches.iter().copied()),
            batches,
            offsets: batches_of(self.view, id).map(|(_, it)| it.base_offset().0..it.last_offset().0 + 1).collect(),
            is_compressed: codec != Compression::None,
            mean_wait_ms: own.map_or(0, |it| it.mean_ms()),
        })
    }
}

impl Batches {
    pub const LEGEND: [&'static str; 3] = ["batch header", "records", "saved"];

    pub(super) fn caption(&self) -> String {
        match self.senders.iter().any(|it| it.is_compressed) {
            true => "Each batch is compressed on its own.".into(),
            false => "Every batch needs a header and a request.".into(),
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let line = |it: &Sender| it.body.describe(it.figures().map(|(value, label)| format!("{value} {label}")));
        self.senders.iter().map(line).collect()
    }
}

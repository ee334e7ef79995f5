//! A partition's newest batch, as its producer, each replica and each consumer has it.

use super::{Body, Scene, consumers, size};
use crate::bytes::BatchHeader;
use crate::cluster::Tone;
use crate::ids::Endpoint;
use crate::queries::is_down;

/// How many of a log's batches are shown.
const LOG_BATCHES: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    /// The producer, the leader, its followers and then the consumers.
    pub hops: Vec<Hop>,
    /// The leader's index in `hops`.
    pub leader: Option<usize>,
    /// The base offsets of the leader's newest batches.
    pub log: Vec<i64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hop {
    pub body: Body,
    /// `None` until the batch arrives.
    pub batch: Option<Stamp>,
}

/// Read from a batch's bytes. The checksum covers the records, but not the offset or the epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamp {
    pub base_offset: i64,
    pub leader_epoch: i32,
    pub crc: u32,
    pub size_bytes: u64,
}

impl Stamp {
    pub const LABELS: [&'static str; 3] = ["offset", "epoch", "size and checksum"];

    #[must_use]
    pub fn texts(self) -> [String; 3] {
        let contents = format!("{}, {:08x}", size(self.size_bytes), self.crc);
        [self.base_offset.to_string(), self.leader_epoch.to_string(), contents]
    }
}

impl Scene<'_> {
    pub(super) fn route(self) -> Route {
        let copies = self.fold.bytes.copies.get(&self.view.id).map_or(&[][..], Vec::as_slice);
        let copy_at = |id: Endpoint| match id {
            Endpoint::Broker(id) => {
                let (_, sent) = copies.first()?;
                self.view.state.replicas.get(&id)?.log.batches().find(|it| it.names.first() == sent.names.first())
            }
            _ if is_down(self.world, id) => None,
            _ => copies.iter().find(|(holder, _)| *holder == id).map(|(_, batch)| batch),
        };
        let hop = |id: Endpoint, role: &str, tone| {
            let batch = copy_at(id).and_then(|batch| {
                let bytes = self.view.encode_batch(batch);
                let BatchHeader { base_offset, partition_leader_epoch, crc, .. } = BatchHeader::decode(&bytes).ok()?;
                let size_bytes = bytes.len() as u64;
                Some(Stamp { base_offset: base_offset.0, leader_epoch: partition_leader_epoch.0, crc, size_bytes })
            });
            Hop { body: self.body(id).saying(role, tone), batch }
        };
        let mut hops = Vec::from_iter(copies.first().map(|(producer, _)| hop(*producer, "packs it", Tone::Quiet)));
        let host = self.host(self.view.id);
        let leader = host.map(|_| hops.len());
        hops.extend(host.map(|id| hop(id.into(), "checks, stamps and appends it", Tone::Notice)));
        let followers = self.replicas().iter().filter(|id| Some(**id) != host);
        hops.extend(followers.map(|id| hop((*id).into(), "copies it", Tone::Quiet)));
        hops.extend(consumers(self.view).map(|it| hop(it.id.into(), "unpacks it", Tone::Quiet)));
        let batches = host.and_then(|id| self.view.broker(id)).into_iter().flat_map(|it| it.replica.log.batches());
        let mut log: Vec<_> = batches.map(|batch| batch.base_offset().0).collect();
        log.drain(..log.len().saturating_sub(LOG_BATCHES));
        Route { hops, leader, log }
    }
}

impl Route {
    pub const LOG_SLOTS: usize = LOG_BATCHES;
    pub const LOG_LABEL: &'static str = "log";

    pub(super) fn caption(&self) -> String {
        match self.leader {
            Some(leader) if self.hops.get(leader).is_some_and(|hop| hop.batch.is_some()) => {
                "The leader sets the offset and the epoch, and passes on the rest as it came."
            }
            // The producer's hop only comes before it once there is a batch.
            Some(0) => "Nothing has been sent yet.",
            _ => "The batch hasn't reached the leader.",
        }
        .into()
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let line = |Hop { body, batch }: &Hop| match batch {
            Some(it) => {
                body.describe(Stamp::LABELS.iter().zip(it.texts()).map(|(label, text)| format!("{label} {text}")))
            }
            None => body.describe(["hasn't got it yet".to_owned()]),
        };
        self.hops.iter().map(line).collect()
    }
}

//! What is kept of a run, and how much of it may be.

use super::{Acting, Body, World};
use crate::application::{DatabaseEvent, HandlerEvent, Outcome};
use crate::event::{
    BrokerEvent, ConsumerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent, ProcessEvent, ProducerEvent,
    RoutineEvent,
};
use crate::ids::PartitionId;
use crate::state::PartitionState;
use std::sync::Arc;

/// The fewest events between two snapshots. Large clusters and long runs have more.
pub const SNAPSHOT_EVERY: usize = 64;

/// A long run takes this many snapshots each time that it grows by a factor of e.
const SNAPSHOT_DENSITY: usize = 256;

/// Snapshots of a world with much to copy are spaced so that they take no more than this.
const SNAPSHOT_BYTES_PER_EVENT: usize = 100;

/// The most memory that a recording may need, in MiB. A browser tab has less to spare.
pub(crate) const HISTORY_MIB_MAX: u64 = if cfg!(target_family = "wasm") { 512 } else { 1_280 };

/// What a summary keeps for a record: for its send, for its entry in a log, for each replica, and for each group.
const SEND_BYTES: usize = 250;
const ENTRY_BYTES: usize = 180;
const REPLICA_BYTES: usize = 110;
const READ_BYTES: usize = 230;
/// A record's span in its consumer's timeline.
const SPAN_BYTES: usize = 110;

/// What came of a world's work: its events, and the places between two handlers.
#[derive(Clone, Debug)]
pub struct Recording {
    /// Shared, not copied, by whoever keeps one.
    pub events: Vec<Arc<Event>>,
    /// After so many events a handler had finished; ascending. Only there can a run be forked: a handler is atomic.
    pub steps: Vec<u32>,
    /// No further step is begun once there are this many events.
    pub events_most: usize,
    /// Earlier worlds, oldest first.
    pub snapshots: Vec<World>,
}

impl Recording {
    /// Nothing yet, of a run that ends after about so many events.
    #[must_use]
    pub fn at_most(events: usize) -> Self {
        Recording { events: Vec::new(), steps: Vec::new(), events_most: events, snapshots: Vec::new() }
    }

    /// Forgets what was recorded so far. Who judges each step as it goes by keeps no history.
    pub fn forget(&mut self) {
        self.events.clear();
        self.steps.clear();
        self.snapshots.clear();
    }

    /// The last snapshot that has at most this many events behind it.
    pub(crate) fn snapshot_before(&self, moment: usize) -> Option<&World> {
        self.snapshots[..self.snapshots.partition_point(|snapshot| snapshot.event_count() <= moment)].last()
    }
}

impl World {
    pub(crate) fn event_count(&self) -> usize {
        usize::try_from(self.history.next_event).unwrap_or(usize::MAX)
    }

    /// Whether a recording of everything that has happened would be past [`HISTORY_MIB_MAX`].
    pub(crate) fn is_history_too_large(&self) -> bool {
        !self.is_served() && self.memory_bytes() >= HISTORY_MIB_MAX << 20
    }

    /// An estimate of the memory that a recording of this world takes, or that a live world takes by itself.
    #[must_use]
    pub fn memory_bytes(&self) -> u64 {
        // Each partition has an entry for every broker and client, and snapshots keep a few copies of it.
        let clients = self.consumers.len() + if self.is_served() { 0 } else { self.producers.len() };
        let entries = self.partitions.size() * (4 + 3 * self.brokers.len() + clients);
        let producers = self.producers.values().filter(|_| self.history.is_live);
        let buffered: u64 = producers.map(|producer| producer.accumulator.used_bytes()).sum();
        let has_checkpoints = self.history.is_live && !self.is_served();
        self.history.recorded_bytes + entries as u64 * if has_checkpoints { 2_400 } else { 1_200 } + buffered
    }

    /// A new world with this one's seed and rules, whose run has to fit into the memory that this one leaves.
    #[must_use]
    pub fn sibling(&self) -> World {
        let mut world = self.rules().cloned().into_iter().fold(World::new(self.seed), World::with_rules);
        world.history.recorded_bytes = self.memory_bytes();
        world
    }

    /// How much memory a live world's logs have released so far. An earlier copy of the world may still hold it.
    #[must_use]
    pub fn freed_bytes(&self) -> u64 {
        self.history.freed_bytes
    }

    /// What a snapshot may come to copy, beyond a fixed amount for each partition.
    fn unshared_bytes(&self) -> usize {
        const ENTRY: usize = 300;
        let of_partition = |state: &PartitionState| {
            // Each segment has a snapshot of the producers' state.
            let producers = state
                .replicas
                .values()
                .map(|replica| replica.producers.producers.len() * replica.log.segments.iter().count());
            state.places.len() + producers.sum::<usize>()
        };
        ENTRY * (self.network.on_the_way.len() + self.partitions.values().map(of_partition).sum::<usize>())
    }

    /// In a live world: the memory of the logs that this event can change, if there are any.
    pub(super) fn affected_log_bytes(&self, partition: PartitionId, event: &EventKind) -> Option<u64> {
        let bytes = |state: &PartitionState| {
            let logs = || state.replicas.values().map(|replica| &replica.log);
            // A served cluster's summary goes by batches. A compacted log has fewer records than offsets.
            let records = || {
                logs()
                    .filter(|_| !self.is_served())
                    .map(|log| log.log_end().0.abs_diff(log.log_start.0).min(log.memory_bytes / 280))
            };
            // Replicas share their batches.
            logs().map(|log| log.memory_bytes).max().unwrap_or(0)
                + records().max().unwrap_or(0) * ENTRY_BYTES as u64
                + records().sum::<u64>() * REPLICA_BYTES as u64
        };
        match event {
            _ if !self.history.is_live => None,
            EventKind::Log(
                LogEvent::BatchAppended { .. }
                | LogEvent::BatchCopied { .. }
                | LogEvent::SegmentsDeleted { .. }
                | LogEvent::LogStartMoved { .. }
                | LogEvent::LogTruncated { .. }
                | LogEvent::LogCleaned { .. }
                | LogEvent::ReplicaDeleted { .. }
                | LogEvent::LogDeleted { .. },
            ) => Some(bytes(self.partition(partition).state)),
            EventKind::Process(ProcessEvent::Crashed { .. })
            | EventKind::Broker(BrokerEvent::DiskWiped { .. } | BrokerEvent::BrokerRemoved { .. }) => {
                Some(self.partitions.values().map(bytes).sum())
            }
            _ => None,
        }
    }
}

/// The memory that recording an event takes, with its share of causes, snapshots and the summary. It is estimated from
/// constants, so that a run stops at the same event on every machine. `./lab soak --memory` checks them.
pub(super) fn recorded_bytes(event: &EventKind) -> u64 {
    const EVENT: usize = 560;
    const MESSAGE: usize = 400;
    const PARTITION: usize = 170;
    const RECORD: usize = 400;
    let text = |text: &Option<String>| text.as_ref().map_or(0, String::len);
    let payload = match event {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) => match &message.body {
            Body::Parts(parts) => MESSAGE + parts.len() * PARTITION,
            _ => MESSAGE,
        },
        EventKind::Routine(RoutineEvent::FetchParked { partitions, .. }) => partitions.len() * PARTITION,
        // The event, the accumulator and the batch each hold a copy.
        EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
            RECORD + SEND_BYTES + 3 * (text(&record.key) + text(&record.value))
        }
        EventKind::Log(LogEvent::BatchAppended { batch, .. }) => batch.names.len() * (RECORD + ENTRY_BYTES),
        EventKind::Log(LogEvent::BatchCopied { batch, .. }) => batch.names.len() * REPLICA_BYTES,
        EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, work_ms, .. }) => {
            records.len() * READ_BYTES + work_ms.len() * SPAN_BYTES
        }
        EventKind::Group(GroupEvent::GroupTurned { .. })
        | EventKind::Consumer(_, ConsumerEvent::MemberTurned { .. }) => 4_000,
        _ if event.is_of_features() => 1_500 + event.share_record_count() * RECORD,
        _ => stored_bytes(event),
    };
    u64::try_from(EVENT + payload).unwrap_or(u64::MAX)
}

/// The memory that an event leaves in use after it is discarded: in ledgers and a run's summary.
pub(super) fn retained_bytes(event: &EventKind) -> u64 {
    let bytes = match event {
        EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
            300 + SEND_BYTES + record.key.as_ref().map_or(0, String::len)
        }
        EventKind::Log(LogEvent::LogCleaned { cleaned, .. }) => cleaned.gone.len() * 40,
        EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => records.len() * READ_BYTES,
        EventKind::Producer(_, ProducerEvent::SendFailed { records, .. }) => records.len() * 400,
        _ if event.is_of_features() => event.share_record_count() * 150,
        _ => stored_bytes(event),
    };
    u64::try_from(bytes).unwrap_or(u64::MAX)
}

/// What an event adds to the databases and the table of origins, which nothing deletes.
pub(super) fn stored_bytes(event: &EventKind) -> usize {
    const ENTRY: usize = 300;
    match event {
        EventKind::Consumer(_, ConsumerEvent::Handler(event)) => match **event {
            HandlerEvent::Processed { row: Some(_), size_bytes, .. } => ENTRY + size_bytes,
            HandlerEvent::Processed { call: Some(_), ref changes, .. } if changes.is_empty() => ENTRY,
            HandlerEvent::Processed { ref changes, ref results, size_bytes, .. } if !changes.is_empty() => {
                (2 + results.len()) * ENTRY + size_bytes
            }
            HandlerEvent::Processed { outcome: Outcome::Forwarded, output: None, .. } => 0,
            HandlerEvent::Processed { .. } | HandlerEvent::DeadLettered { .. } | HandlerEvent::ResultSent { .. } => {
                ENTRY
            }
            HandlerEvent::Deferred { .. } => 2 * ENTRY,
            HandlerEvent::TableRestored { ref entries } | HandlerEvent::RestoreFetched { ref entries, .. } => {
                entries.iter().map(|entry| ENTRY + entry.row.size_bytes()).sum()
            }
            _ => 0,
        },
        EventKind::Producer(_, ProducerEvent::Database(_, DatabaseEvent::RowSaved { row, .. })) => {
            2 * (ENTRY + row.size_bytes())
        }
        _ => 0,
    }
}

impl Acting<'_> {
    /// A snapshot ends up with its own copy of most partitions, so the more there are, the rarer snapshots get.
    pub(super) fn snapshot_if_due(&mut self) {
        let events = self.recording.events.len();
        let since = self
            .recording
            .snapshots
            .last()
            .map_or(events, |last| self.world.event_count().saturating_sub(last.event_count()));
        let spacing = (SNAPSHOT_EVERY * self.world.partitions.size()).max(events / SNAPSHOT_DENSITY);
        // Measuring a world is too slow to repeat for every event.
        let is_checked = since.checked_sub(spacing).is_some_and(|late| late % (4 * SNAPSHOT_EVERY) == 0);
        if is_checked && since * SNAPSHOT_BYTES_PER_EVENT >= self.world.unshared_bytes() {
            self.recording.snapshots.push(self.world.clone());
        }
    }

    /// Whether the run has reached a limit, or a custom rule has failed. Only live worlds and whole histories are
    /// limited in size.
    pub(super) fn is_full(&self) -> bool {
        let events = self.recording.events.len();
        let is_limited = self.world.history.is_live || events == self.world.event_count();
        events >= self.recording.events_most
            || is_limited && self.world.is_history_too_large()
            || self.world.failed_decision().is_some()
    }
}

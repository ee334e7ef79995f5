//! What a count's or a lookup's state costs: its internal topics, its disk, and the time to restore it.

use super::stream::Shape;
use super::traffic::Stream;
use super::{NodeId, Parameter, System};
use crate::application::{Emit, Windows};
use crate::command::CleanupPolicy;
use crate::design::rate::Rate;
use crate::design::units::{MILLION, bytes, scaled, time};
use crate::design::{Basis, Design, Figure, Hop, Reading, Topic};
use crate::words::counted;

/// How fast one consumer reads a changelog into its store.
const RESTORE_BYTES_PER_SECOND: u64 = 20 * MILLION;
/// Kafka Streams deletes a repartition topic's records once it has committed them, which leaves about this much.
const REPARTITION_BACKLOG_MS: i64 = 600_000;

/// A topic that an aggregate needs for itself, and that has no box.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InternalTopic {
    Repartition,
    Changelog,
}

impl System {
    /// Sizes the internal topics of an aggregate whose input has been sized.
    pub(super) fn size_state(&self, worker: usize, known: &[&Hop]) -> Option<Vec<(InternalTopic, Hop)>> {
        let (System { topology, context, .. }, node) = (self, NodeId::Worker(worker));
        let input = topology.input(node).filter(|_| topology.is_aggregate(node))?.topic()?;
        let (read, group) = (self.hop(input)?, &topology.workers[worker].group);
        let Stream { rate: average, peak, .. } = self.keyed_input(node)?;
        let size = |suffix: &str, cleanup, retention_ms, record_bytes: u64| {
            let name =
                topology.free_name(NodeId::Topic(topology.topics.len()), &format!("{:.230}-{suffix}", group.name));
            let topic = Topic { name, cleanup, retention_ms, assignment: Vec::new(), ..read.design.topic.clone() };
            let mut design = Design { topic, groups: Vec::new(), ..topology.project(node) };
            design.topic.delete_retention_ms = Topic::default().delete_retention_ms;
            design.producer.key = self.counted_key(worker);
            let mut workload = read.workload.clone();
            (workload.producers, workload.other_groups, workload.librdkafka) = (group.consumers.into(), 0, false);
            workload.record_bytes = record_bytes.try_into().unwrap_or(u32::MAX);
            let Hop { design, workload, placement, shares, .. } = Hop::reusing(design, workload, known);
            let window_ms = self.inherited_window_ms(worker);
            Hop { design, workload, placement, shares, average, peak, window_ms, ..read.clone() }
        };
        let repartition = topology.repartitions(node).then(|| {
            let mut hop =
                size("repartition", CleanupPolicy::Delete, REPARTITION_BACKLOG_MS, read.workload.record_bytes.into());
            hop.design.groups.push(group.clone());
            (InternalTopic::Repartition, hop)
        });
        let result_bytes = topology.parameter(node, Parameter::ResultBytes, context);
        let changelog = match topology.windows(node, context) {
            None => size("changelog", CleanupPolicy::Compact, Topic::default().retention_ms, result_bytes),
            Some(windows) => {
                let hop = size("changelog", CleanupPolicy::CompactAndDelete, windows.retention_ms(), result_bytes);
                Hop { window_ms: hop.window_ms.into_iter().chain([windows.size_ms]).min(), ..hop }
            }
        };
        Some(repartition.into_iter().chain([(InternalTopic::Changelog, changelog)]).collect())
    }

    pub(super) fn internal_topic(&self, worker: usize, kind: InternalTopic) -> Option<&Hop> {
        self.sizings.get(self.streams.len() + self.internal_topics.iter().position(|it| *it == (worker, kind))?)
    }

    /// The key that an aggregate counts by. `None` unless all of its records have the same one.
    pub(super) fn counted_key(&self, worker: usize) -> Option<String> {
        let (topology, node) = (&self.topology, NodeId::Worker(worker));
        topology.producer_of(node).key.or_else(|| topology.hop(topology.input(node)?.topic()?).producer.key)
    }

    /// The window that is still in the keys that an aggregate counts by.
    pub(super) fn inherited_window_ms(&self, worker: usize) -> Option<u32> {
        self.reading(worker)?.0.window_ms.filter(|_| !self.topology.repartitions(NodeId::Worker(worker)))
    }

    fn counted_values(&self, worker: usize) -> Option<u64> {
        let name = self.counted_key(worker).filter(|_| self.inherited_window_ms(worker).is_none())?;
        self.topology.keys(&self.context).into_iter().find(|key| key.name == name)?.values
    }

    /// An aggregate's results for this input: one for each record, or at most one for each key and window.
    pub(super) fn aggregated(&self, worker: usize, input: &Stream) -> Stream {
        let (System { topology, context, .. }, node) = (self, NodeId::Worker(worker));
        let windows = topology.windows(node, context).filter(|windows| windows.emit == Emit::Final);
        let most = windows
            .zip(self.counted_values(worker))
            .map_or(Rate(u64::MAX), |(windows, values)| Rate::per_second(values).scaled(1_000, windows.size_ms.into()));
        Stream {
            shape: Shape { key: self.counted_key(worker), ..input.shape.clone() },
            rate: input.rate.min(most),
            peak: input.peak.min(most),
            record_bytes: topology.parameter(node, Parameter::ResultBytes, context),
        }
    }

    /// For each aggregate and lookup that records reach.
    pub(super) fn state_figures(&self) -> impl Iterator<Item = Figure> {
        (0..self.topology.workers.len()).filter_map(|worker| self.state_figure(worker))
    }

    fn state_figure(&self, worker: usize) -> Option<Figure> {
        let (System { topology, context, .. }, node) = (self, NodeId::Worker(worker));
        let log = match topology.table_of(node) {
            Some(table) => self.hop(table.topic()?)?,
            None => self.internal_topic(worker, InternalTopic::Changelog)?,
        };
        let (topic, entry_bytes) = (&log.design.topic.name, u64::from(log.workload.record_bytes));
        let name = format!("State of {}", self.name(node));
        let figure = |normal, how| Some(Figure { name, normal, degraded: None, how, basis: Basis::RuleOfThumb });
        if topology.is_aggregate(node) && self.skips_every_record(node) {
            let how = "Records without a key aren't counted. Give them one at their source, or set a new key here.";
            return figure(Reading::bad("empty: no record has a key"), how.to_owned());
        }
        let values = if topology.is_lookup(node) {
            log.key().and_then(|it| it.values).filter(|_| log.window_ms.is_none())
        } else {
            self.counted_values(worker)
        };
        let entries = topology.windows(node, context).map_or(values, |it| Some(open_entries(it, values, log.peak)));
        let Some((entries, log_bytes)) = entries.zip(log.topic_bytes()) else {
            let how = format!("Its keys never repeat, or {topic} keeps every update, so nothing is ever replaced.");
            return figure(Reading::bad("grows without end"), how);
        };
        let restored = scaled(log_bytes, log.busiest_share(&topology.workers[worker].group), MILLION);
        let (disk, restore) =
            (bytes(entries.saturating_mul(entry_bytes)), time(scaled(restored, 1_000, RESTORE_BYTES_PER_SECOND)));
        let how = format!(
            "{} entries of {} are on its consumers' disks. A consumer that starts without them reads up to {} of \
             {topic}, at {}/s, while its partitions wait. That includes old entries that haven't been cleaned up yet.",
            counted(entries),
            bytes(entry_bytes),
            bytes(restored),
            bytes(RESTORE_BYTES_PER_SECOND)
        );
        figure(Reading::fine(format!("{disk}, restored in {restore}")), how)
    }
}

/// One for each key in each open window, but no more than there are records.
fn open_entries(windows: Windows, values: Option<u64>, peak: Rate) -> u64 {
    let open = 1 + u64::from(windows.grace_ms.div_ceil(windows.size_ms));
    let in_window = scaled(peak.times(1_000), windows.size_ms.into(), MILLION).max(1);
    open * values.unwrap_or(u64::MAX).min(in_window)
}

//! Settings that do nothing, because another setting that they depend on is missing.

use super::finding::{Findings, Stamp};
use super::overdue::metadata;
use super::{Cause, Client, Summarizer};
use crate::command::{CleanupPolicy, LogSettings};
use crate::ids::{Endpoint, EventId, Tick};
use crate::world::World;

/// A topic's settings can be as old as the cluster.
const START: Stamp = Stamp { event: EventId(0), tick: Tick::ZERO };

impl Summarizer {
    pub(super) fn report_ineffective_settings(&self, world: &World, findings: &mut Findings) {
        for (client, options) in &self.features.clients {
            let (Endpoint::Consumer(id), Some(rack)) = (client, options.rack) else { continue };
            let Some(application) = self.consumers.applications.get(id).filter(|it| it.is_alive) else { continue };
            let unless = if !world.has_rack_aware_selector() {
                "the brokers have replica.selector.class=RackAwareReplicaSelector"
            } else if world.brokers.values().all(|broker| broker.rack != Some(rack)) {
                "a broker has the same broker.rack"
            } else {
                continue;
            };
            let reason = Cause::NoEffect { setting: "client.rack", unless }.at(application.started);
            findings.warn(Some(Client::Group(application.group())), reason, None);
        }
        for view in world.partition_views().filter(|view| !view.id.topic.is_internal() && !view.is_deleted()) {
            let Some(log) = metadata(view).and_then(|known| known.log) else { continue };
            let (default, features) = (LogSettings::default(), world.features());
            let is_tiered = features.is_some_and(|it| it.tiered_topics.contains_key(&view.id.topic));
            let tiers = features.and_then(|it| it.topic_settings.get(&view.id.topic)).filter(|_| !is_tiered);
            let never_deletes = log.cleanup == CleanupPolicy::Compact;
            let (deleting, tiering) = ("cleanup.policy includes delete", "remote.storage.enable=true");
            let (never_compacts, compacting) = (!log.cleanup.compacts(), "cleanup.policy includes compact");
            let settings = [
                (
                    "delete.retention.ms",
                    never_compacts && log.delete_retention_ms != default.delete_retention_ms,
                    compacting,
                ),
                (
                    "min.compaction.lag.ms",
                    never_compacts && log.min_compaction_lag_ms != default.min_compaction_lag_ms,
                    compacting,
                ),
                (
                    "max.compaction.lag.ms",
                    never_compacts && log.max_compaction_lag_ms != default.max_compaction_lag_ms,
                    compacting,
                ),
                ("retention.ms", never_deletes && (0..default.retention_ms).contains(&log.retention_ms), deleting),
                ("retention.bytes", never_deletes && log.retention_bytes >= 0, deleting),
                ("local.retention.ms", tiers.is_some_and(|it| it.local_retention_ms >= Some(0)), tiering),
                ("local.retention.bytes", tiers.is_some_and(|it| it.local_retention_bytes >= Some(0)), tiering),
            ];
            for (setting, _, unless) in settings.into_iter().filter(|(_, is_idle, _)| *is_idle) {
                findings.warn(None, Cause::NoEffect { setting, unless }.at(START), Some(view.id));
            }
        }
    }
}

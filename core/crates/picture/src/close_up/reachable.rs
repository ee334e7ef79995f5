//! When a partition's owners could really read it. The engine's lanes only say who had it assigned.

use std::collections::BTreeSet;
use std::ops::Range;

use super::Scene;
use crate::command::Link;
use crate::event::{EventKind, NetworkEvent, ProcessEvent, ReplicaEvent};
use crate::groups::{Lane, Span};
use crate::ids::{ConsumerIndex, Endpoint, PartitionId, Tick};
use crate::queries::metadata;

/// The end of a period that hasn't ended.
const NEVER: Tick = Tick(i64::MAX);

impl Scene<'_> {
    /// A lane without the times when its member couldn't reach a running leader.
    pub(super) fn while_reachable(self, lane: &Lane, partition: PartitionId) -> Lane {
        let mut spans = Vec::new();
        for member in lane.spans.iter().map(|span| span.member).collect::<BTreeSet<_>>() {
            for period in self.reachable_periods(member, partition) {
                for span in lane.spans.iter().filter(|span| span.member == member) {
                    let (from, until) = (span.from.max(period.start), span.until.unwrap_or(NEVER).min(period.end));
                    if from < until {
                        spans.push(Span { member, from, until: Some(until).filter(|until| *until != NEVER) });
                    }
                }
            }
        }
        spans.sort_by_key(|span| span.from);
        Lane { spans }
    }

    fn reachable_periods(self, member: ConsumerIndex, partition: PartitionId) -> Vec<Range<Tick>> {
        let known = metadata(self.world.partition(partition));
        let mut leader = known.and_then(|known| known.partition.replicas.first().copied()).map(Endpoint::from);
        let (mut frozen, mut cut, mut held) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        let (mut periods, mut since) = (Vec::new(), Some(Tick::ZERO));
        for event in self.events {
            let is_here = || event.partition.unwrap_or(PartitionId::FIRST) == partition;
            match event.kind {
                EventKind::Replica(ReplicaEvent::BecameLeader { broker, .. }) if is_here() => {
                    leader = Some(broker.into())
                }
                EventKind::Replica(ReplicaEvent::BecameFollower { broker, .. } | ReplicaEvent::LostRole { broker })
                    if is_here() =>
                {
                    leader = leader.filter(|id| *id != broker.into());
                }
                EventKind::Process(ProcessEvent::Stopped { broker }) => {
                    leader = leader.filter(|id| *id != broker.into())
                }
                EventKind::Process(ProcessEvent::Crashed { at, .. }) => leader = leader.filter(|id| *id != at),
                EventKind::Process(ProcessEvent::Froze { at }) => _ = frozen.insert(at),
                EventKind::Process(ProcessEvent::Thawed { at } | ProcessEvent::Started { at }) => {
                    _ = frozen.remove(&at)
                }
                EventKind::Network(NetworkEvent::LinkCut { link }) => _ = cut.insert(link),
                EventKind::Network(NetworkEvent::LinkHealed { link }) => _ = cut.remove(&link),
                EventKind::Network(NetworkEvent::LinkHeld { link }) => _ = held.insert(link),
                EventKind::Network(NetworkEvent::LinkReleased { link }) => _ = held.remove(&link),
                _ => continue,
            }
            let is_reachable = leader.is_some_and(|leader| {
                let link = Link { from: member.into(), to: leader };
                let is_down = |link: &Link| cut.contains(link) || held.contains(link);
                !frozen.contains(&leader) && !is_down(&link) && !is_down(&link.back())
            });
            if is_reachable {
                since = since.or(Some(event.tick));
            } else if let Some(from) = since.take() {
                periods.push(from..event.tick);
            }
        }
        periods.extend(since.map(|from| from..NEVER));
        periods
    }
}

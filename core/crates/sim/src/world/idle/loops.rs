//! The loops of a quiet cluster. Requests that affect each other's timing belong to the same loop.

use crate::event::Route;
use crate::ids::{BrokerId, ConsumerIndex, Endpoint, MessageKind};
use crate::state::{Consumer, Process};
use crate::world::World;
use litemap::LiteMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Loop {
    /// A fetch or heartbeat that depends on nothing else.
    Request(Route),
    /// A client's metadata refreshes, which rotate through the brokers.
    Metadata(Endpoint),
    /// All voters' fetches, which together keep their leader from resigning.
    Quorum,
    /// The leader's reminders to voters that are down.
    QuorumReminders,
    /// The auto-commits to a coordinator, and the fetches that replicate them. `None` without an offsets topic.
    Commits(Option<BrokerId>),
    IsrCheck(BrokerId),
    Checkpoint(BrokerId),
}

/// Which loop each request of a cluster belongs to.
#[derive(Default)]
pub(super) struct Loops {
    committers: LiteMap<ConsumerIndex, Loop>,
    /// Each follower and leader of a partition that takes auto-commits.
    commit_replicas: Vec<(BrokerId, BrokerId)>,
}

impl Loops {
    pub(super) fn of(world: &World) -> Self {
        let is_committing = |consumer: &&Consumer| {
            let is_polling = consumer.can_consume() && consumer.next_poll_at().is_some_and(|at| at <= world.tick);
            is_polling
                && consumer.process() == Process::Up
                && consumer.settings.auto_commit_ms.is_some()
                && world.first_to_auto_commit(consumer).is_some()
        };
        let mut loops = Loops::default();
        for consumer in world.consumers.values().filter(is_committing) {
            let coordinator = world.group_partition(consumer.id).and_then(|home| world.partition(home).leader());
            loops.committers.insert(consumer.id, Loop::Commits(coordinator.map(|(broker, _)| broker.id)));
            if let Some((broker, leading)) = coordinator {
                loops.commit_replicas.extend(leading.followers.keys().map(|follower| (*follower, broker.id)));
            }
        }
        loops
    }

    /// `None` for a request that a quiet cluster doesn't send.
    pub(super) fn of_route(&self, route: Route) -> Option<Loop> {
        use MessageKind::{BeginQuorumEpoch, BrokerHeartbeat, Fetch, FetchMetadata, GroupHeartbeat};
        match route {
            (Fetch, Endpoint::Broker(from), Endpoint::Broker(to)) if self.commit_replicas.contains(&(from, to)) => {
                Some(Loop::Commits(Some(to)))
            }
            (MessageKind::OffsetCommit, Endpoint::Consumer(id), _) => self.committers.get(&id).copied(),
            (MessageKind::Metadata, client, _) => Some(Loop::Metadata(client)),
            (FetchMetadata, Endpoint::Controller(_), _) => Some(Loop::Quorum),
            (BeginQuorumEpoch, ..) => Some(Loop::QuorumReminders),
            (Fetch | FetchMetadata | BrokerHeartbeat | GroupHeartbeat, ..) => Some(Loop::Request(route)),
            _ => None,
        }
    }

    pub(super) fn committers<'a>(&self, world: &'a World, of: Loop) -> impl Iterator<Item = &'a Consumer> {
        self.committers.iter().filter(move |(_, other)| **other == of).filter_map(|(id, _)| world.consumers.get(id))
    }

    /// Whether the loop can be postponed now without holding anything else up.
    pub(super) fn is_at_rest(&self, world: &World, id: Loop, quiet_ms: i64) -> bool {
        let led_by = |broker| world.partition_views().filter_map(move |partition| partition.leading(broker));
        // A fetch moves a stuck high watermark once a lagging replica stops counting.
        let fetches_change_nothing = |broker| {
            quiet_ms > 2 * i64::from(world.topic.lag_max_ms)
                || led_by(broker).all(|(leader, _)| leader.high_watermark == leader.log.log_end())
        };
        match id {
            Loop::Request((MessageKind::GroupHeartbeat, Endpoint::Consumer(id), _)) => {
                world.membership(id).is_some_and(|membership| membership.asked.is_none())
            }
            Loop::Request((MessageKind::Fetch, Endpoint::Broker(_), Endpoint::Broker(leader))) => {
                fetches_change_nothing(leader)
            }
            Loop::Metadata(client) => world.metadata_refresh(client).request.asked().is_none(),
            Loop::Commits(coordinator) => {
                self.committers(world, id).all(|consumer| consumer.commits.pending.is_empty())
                    && coordinator.is_none_or(fetches_change_nothing)
            }
            // A follower that is behind will be dropped from the ISR by one of the next checks.
            Loop::IsrCheck(broker) => led_by(broker).all(|(leader, leading)| {
                let mut in_sync = leading.followers.iter().filter(|(id, _)| leading.isr.maximal().contains(**id));
                in_sync.all(|(_, follower)| follower.log_end == Some(leader.log.log_end()))
            }),
            Loop::Request(_) | Loop::Quorum | Loop::QuorumReminders | Loop::Checkpoint(_) => true,
        }
    }
}

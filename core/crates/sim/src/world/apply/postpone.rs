//! Postpones a loop: moves its clocks forward, and counts the requests that it would have sent meanwhile.

use crate::event::{Appended, Postponed, Postponement, Route};
use crate::ids::{BrokerId, ConsumerIndex, ControllerId, Endpoint, MessageId, MessageKind, Tick};
use crate::state::{Asking, MetadataWants};
use crate::world::{PartitionView, World};
use litemap::LiteMap;
use std::sync::Arc;

fn is_on(route: Route, request: MessageId) -> bool {
    route == (request.kind, request.from, request.to)
}

fn delay(asking: &mut Asking, ms: i64) {
    match asking {
        Asking::Asked(asked) => asked.give_up.0 += ms,
        Asking::BackOff { until } => until.0 += ms,
        Asking::Idle | Asking::AwaitsMetadata => {}
    }
}

fn response_to(kind: MessageKind) -> Option<MessageKind> {
    match kind {
        MessageKind::Fetch => Some(MessageKind::FetchResponse),
        MessageKind::FetchMetadata => Some(MessageKind::FetchMetadataResponse),
        MessageKind::BrokerHeartbeat => Some(MessageKind::BrokerHeartbeatResponse),
        MessageKind::GroupHeartbeat => Some(MessageKind::GroupHeartbeatResponse),
        MessageKind::OffsetCommit => Some(MessageKind::OffsetCommitResponse),
        MessageKind::Metadata => Some(MessageKind::MetadataResponse),
        _ => None,
    }
}

impl PartitionView<'_> {
    /// The leader, and the followers that have its whole log.
    pub(in crate::world) fn replicating(self) -> Vec<BrokerId> {
        let end = self.leader().map(|(leader, _)| leader.log.log_end());
        self.brokers().filter(|broker| Some(broker.log.log_end()) == end).map(|broker| broker.id).collect()
    }
}

impl World {
    pub(super) fn postpone(&mut self, postponement: &Postponement) {
        let (ms, periods) = (postponement.ms(), postponement.periods);
        match &postponement.what {
            Postponed::IsrCheck(id) => self.at_broker(*id, |broker| broker.duties.next_isr_check.0 += ms),
            Postponed::Checkpoint(id) => self.at_broker(*id, |broker| broker.duties.next_checkpoint.0 += ms),
            Postponed::Requests { routes, appends } => {
                let mut counts: LiteMap<Route, u32> = LiteMap::new();
                routes.iter().for_each(|route| *counts.entry(*route).or_default() += periods);
                for (route, count) in &counts {
                    self.postpone_messages(*route, ms, *count);
                    self.postpone_ends(*route, ms, *count);
                }
                if let Some(first) = routes.first() {
                    self.postpone_shared_clock(*first, ms, counts.values().sum());
                }
                appends.iter().for_each(|appended| self.skip_appends(*appended, periods.into()));
            }
        }
    }

    fn postpone_messages(&mut self, route: Route, ms: i64, count: u32) {
        let (kind, from, to) = route;
        for key in response_to(kind).map(|response| (response, to, from)).into_iter().chain([route]) {
            let sent = self.network.counts.entry(key).or_default();
            *sent = sent.wrapping_add(count);
        }
        for (id, travel) in self.network.on_the_way.iter_mut() {
            if is_on(route, travel.message.body.request().unwrap_or(*id)) {
                travel.sent.0 += ms;
                travel.due.0 += ms;
            }
        }
    }

    /// The clocks that a route's sender and receiver keep for it.
    fn postpone_ends(&mut self, route: Route, ms: i64, count: u32) {
        match route {
            (MessageKind::Fetch, _, Endpoint::Broker(leader)) => self.postpone_fetch(route, leader, ms),
            (MessageKind::FetchMetadata, _, Endpoint::Controller(leader)) => {
                self.postpone_metadata_fetch(route, leader, ms);
            }
            (MessageKind::BrokerHeartbeat, Endpoint::Broker(id), Endpoint::Controller(controller)) => {
                self.at_broker(id, |broker| delay(&mut broker.duties.heartbeat, ms));
                self.at_controller(controller, |controller| {
                    controller.sessions.get_mut(&id).into_iter().for_each(|session| session.heard.0 += ms);
                });
            }
            (MessageKind::GroupHeartbeat, Endpoint::Consumer(id), Endpoint::Broker(coordinator)) => {
                self.postpone_group_heartbeat(id, coordinator, ms, count);
            }
            (MessageKind::OffsetCommit, Endpoint::Consumer(id), _) => {
                self.at_consumer(id, |consumer| consumer.auto_committed.0 += ms);
                let group = self.group_of(id);
                for offset in self.all_consumed(id) {
                    let committed = self.partition_mut(offset.partition).committed_at.get_mut(&group);
                    committed.into_iter().for_each(|at| at.0 += ms);
                }
            }
            _ => {}
        }
    }

    /// The clock that all routes of a loop have in common, if there is one.
    fn postpone_shared_clock(&mut self, route: Route, ms: i64, count: u32) {
        match route {
            (MessageKind::Metadata, client, _) => {
                let metadata = self.client_metadata.entry(client).or_default();
                delay(&mut metadata.refresh.request, ms);
                metadata.refresh.last_response.0 += ms;
                metadata.refresh.failed_attempts = metadata.refresh.failed_attempts.saturating_add(count);
            }
            (MessageKind::FetchMetadata, Endpoint::Controller(_), Endpoint::Controller(id)) => {
                self.at_controller(id, |leader| {
                    leader.voter.until.0 += ms;
                    leader.voter.leading.iter_mut().for_each(|leading| leading.heard.0 += ms);
                });
            }
            (MessageKind::BeginQuorumEpoch, Endpoint::Controller(id), _) => self.at_controller(id, |leader| {
                leader.voter.leading.iter_mut().for_each(|leading| leading.next_begin.0 += ms);
            }),
            _ => {}
        }
    }

    fn postpone_fetch(&mut self, route: Route, leader: BrokerId, ms: i64) {
        let (_, from, _) = route;
        if let Endpoint::Consumer(id) = from {
            self.at_consumer(id, |consumer| {
                consumer.fetcher.in_flight.get_mut(&leader).into_iter().for_each(|fetch| fetch.request.give_up.0 += ms);
            });
        }
        let led = self.partition_views().filter(|view| view.leading(leader).is_some()).map(|view| view.id);
        for partition in led.collect::<Vec<_>>() {
            self.at_leader(partition, leader, |leading| {
                let parked = leading.waiting.iter_mut().filter(|waiting| is_on(route, waiting.request));
                parked.for_each(|waiting| waiting.until.0 += ms);
            });
            if let Endpoint::Broker(id) = from
                && let Some((_, following)) = self.partition(partition).following(id)
                && following.fetch.asked().is_some_and(|asked| is_on(route, asked.request))
            {
                self.at_follower(partition, id, |following| delay(&mut following.fetch, ms));
                self.at_leader(partition, leader, |leading| {
                    let Some(follower) = leading.followers.get_mut(&id) else { return };
                    follower.caught_up_ms.iter_mut().for_each(|at_ms| *at_ms += ms);
                    follower.last_fetch.iter_mut().for_each(|fetch| fetch.at_ms += ms);
                });
            }
        }
    }

    fn postpone_metadata_fetch(&mut self, route: Route, leader: ControllerId, ms: i64) {
        let (_, from, _) = route;
        match from {
            Endpoint::Broker(id) => self.at_broker(id, |broker| delay(&mut broker.duties.metadata, ms)),
            Endpoint::Controller(id) => self.at_controller(id, |follower| {
                delay(&mut follower.fetch, ms);
                follower.voter.until.0 += ms;
            }),
            Endpoint::Producer(_) | Endpoint::Consumer(_) => {}
        }
        self.at_controller(leader, |leader| {
            for waiting in leader.waiting.iter_mut().filter(|waiting| is_on(route, waiting.request)) {
                if let MetadataWants::Records { until, .. } | MetadataWants::Voter { until, .. } = &mut waiting.wants {
                    until.0 += ms;
                }
            }
            let fetches = leader.voter.leading.iter_mut().flat_map(|leading| &mut leading.last_fetches);
            for (_, last) in leader.voter.voters.iter().zip(fetches).filter(|(id, _)| Endpoint::from(**id) == from) {
                *last = last.map(|at: Tick| at.plus_ms(ms));
            }
        });
    }

    fn postpone_group_heartbeat(&mut self, id: ConsumerIndex, coordinator: BrokerId, ms: i64, count: u32) {
        self.at_membership(id, |membership| membership.member.postpone_heartbeat(ms));
        let Some(member) = self.consumers.get(&id).and_then(|consumer| consumer.member()) else { return };
        let group = self.brokers.get_mut(&coordinator).and_then(|broker| broker.groups.get_mut(&member.settings.group));
        if let Some(group) = group {
            Arc::make_mut(group).skip_heartbeats(&member.id, ms, count);
        }
    }

    /// Repeated commits take up their offsets and bytes, but aren't stored: the next commit supersedes them all.
    fn skip_appends(&mut self, Appended { partition, records, bytes }: Appended, periods: u64) {
        for id in self.partition(partition).replicating() {
            self.at_replica(partition, id, |replica| replica.log.skip(records * periods, bytes * periods));
        }
        self.partition_mut(partition).has_skipped_commits = true;
    }
}

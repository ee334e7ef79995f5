//! Omits idle partitions from fetches, and restores each one before anything changes it.
//!
//! Two idle partitions stay in each request, and the state of an omitted one is rebuilt from theirs. So events keep
//! their times and order, which `digests.txt` checks, and hashes ignore sessions. Read a follower's times with
//! `PartitionView::follower_state`. A consumer lists all of its partitions while a fault rule could match its fetches.

mod consumer;
mod delayed;
mod follower;

use std::borrow::Cow;
use std::sync::Arc;

use crate::command::Command;
use crate::event::{
    BrokerEvent, ClusterEvent, ConsumerEvent, EventKind, GroupEvent, LogEvent, NetworkEvent, ProcessEvent, RoutineEvent,
};
use crate::features::{CacheEvent, FetchNote, Note};
use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind, PartitionId};
use crate::state::fetch_session::{FetchSession, FetcherId};
use crate::state::{Body, Fetched, MetadataRecord, Part, Waiting, Wants};
use crate::world::broker::read::PartitionData;
use crate::world::{PartitionView, World};

/// How long a partition has to go unchanged before it counts as idle.
const IDLE_MS: i64 = 1_000;

impl World {
    pub(super) fn prepare_sessions(&mut self, event: &EventKind) {
        match event {
            EventKind::Network(NetworkEvent::RequestGivenUp { request, .. }) if request.kind == MessageKind::Fetch => {
                self.close_sessions(&|_, fetcher| {
                    (fetcher.client, fetcher.leader.into()) == (request.from, request.to)
                });
            }
            _ if affects_all_fetches(event) => self.close_sessions(&|_, _| true),
            _ => {}
        }
        self.fetch_sessions.is_routine = is_routine(event);
    }

    pub(super) fn update_sessions(&mut self, event: &EventKind) {
        match event {
            EventKind::Network(NetworkEvent::MessageDelivered { message }) if message.id.kind == MessageKind::Fetch => {
                let fetcher = message.parts().next().and_then(|(first, _)| self.fetcher_of(message.id, first));
                self.fetch_sessions.handling =
                    fetcher.filter(|id| self.fetch_sessions.open.contains_key(id)).map(|id| (id, false));
            }
            EventKind::Network(NetworkEvent::MessageSent { message, .. })
                if message.id.kind == MessageKind::FetchResponse =>
            {
                self.end_handling(message.id.to)
            }
            EventKind::Routine(RoutineEvent::FetchParked { request, partitions, .. }) => {
                _ = self.on_fetch_parked(*request, partitions)
            }
            EventKind::Noted(Note::Fetch(_, request, FetchNote::Delayed(fetch))) => {
                _ = self.on_fetch_parked(*request, &fetch.partitions)
            }
            EventKind::Cache(_, CacheEvent::ResponseHeld { request, .. }) => self.end_handling(request.from),
            EventKind::Fault(_) => self.close_sessions(&|world, fetcher| !world.allows_session(fetcher)),
            _ => {}
        }
        self.fetch_sessions.is_routine = false;
    }

    /// Call it before a change to the partition that isn't routine.
    pub(in crate::world) fn leave_sessions(&mut self, id: PartitionId) {
        self.fetch_sessions.is_routine = true;
        for fetcher in Vec::from_iter(self.partition(id).session_fetchers()) {
            let session = &self.fetch_sessions.open[&fetcher];
            // A session only lasts while its requests are large enough to be handled in bulk.
            let ends_session = session.anchors.contains(&id) || session.omitted.size() <= 2;
            match &mut self.fetch_sessions.handling {
                Some((handled, must_close)) if *handled == fetcher => *must_close = true,
                _ if ends_session => self.close_sessions(&|_, other| other == fetcher),
                _ => self.restore(id, fetcher),
            }
        }
        self.fetch_sessions.is_routine = false;
    }

    /// The same state, with every partition in its fetches.
    pub(in crate::world) fn without_sessions(&self) -> Cow<'_, World> {
        let mut world = Cow::Borrowed(self);
        if !self.fetch_sessions.open.is_empty() {
            world.to_mut().close_sessions(&|_, _| true);
        }
        world
    }

    pub(super) fn close_sessions(&mut self, is_affected: &dyn Fn(&World, FetcherId) -> bool) {
        let was_routine = std::mem::replace(&mut self.fetch_sessions.is_routine, true);
        for fetcher in Vec::from_iter(self.fetch_sessions.open.keys().copied().filter(|id| is_affected(self, *id))) {
            let FetchSession { anchors, omitted, .. } = self.fetch_sessions.open[&fetcher].clone();
            for id in &omitted {
                self.restore(*id, fetcher);
            }
            self.fetch_sessions.open.remove(&fetcher);
            for id in anchors {
                self.partition_mut(id).sessions.leave(fetcher.client);
            }
        }
        self.fetch_sessions.is_routine = was_routine;
    }

    fn fetcher_of(&self, request: MessageId, partition: PartitionId) -> Option<FetcherId> {
        let Endpoint::Broker(leader) = request.to else { return None };
        let thread = if let Endpoint::Broker(_) = request.from { self.fetchers().of(partition) } else { 0 };
        Some(FetcherId { client: request.from, leader, thread })
    }

    /// A fault rule acts on every partition of a request that it matches.
    fn allows_session(&self, fetcher: FetcherId) -> bool {
        match fetcher.client {
            Endpoint::Broker(_) => true,
            Endpoint::Consumer(_) => !self.intercepts_fetches_of(fetcher.client),
            Endpoint::Producer(_) | Endpoint::Controller(_) => false,
        }
    }

    fn end_handling(&mut self, client: Endpoint) {
        if let Some((fetcher, true)) = self.fetch_sessions.handling.take_if(|(fetcher, _)| fetcher.client == client) {
            self.close_sessions(&|_, other| other == fetcher);
        }
    }

    fn on_fetch_parked(&mut self, request: MessageId, partitions: &[(PartitionId, Wants)]) -> Option<()> {
        let fetcher = self.fetcher_of(request, partitions.first()?.0)?;
        self.fetch_sessions.parked_count += 1;
        self.fetch_sessions.park_order.insert(fetcher, self.fetch_sessions.parked_count);
        self.end_handling(request.from);
        let candidates = self.allows_session(fetcher).then_some(partitions)?.iter();
        let idle = candidates.filter(|(id, wants)| self.partition(*id).is_idle_in(request, fetcher, *wants));
        let mut idle = Vec::from_iter(idle.map(|(id, _)| *id));
        let anchors = match (self.fetch_sessions.open.get(&fetcher), &idle[..]) {
            (Some(session), _) => session.anchors,
            (None, &[first, second, _, _, ..]) => {
                let anchors = [first, second];
                let session = FetchSession { anchors, omitted: Default::default(), followed_count: 0 };
                self.fetch_sessions.open.insert(fetcher, session);
                anchors.into_iter().for_each(|id| self.partition_mut(id).sessions.join(fetcher.client, false));
                anchors
            }
            (None, _) => return None,
        };
        idle.retain(|id| *id > anchors[1]);
        for &id in &idle {
            self.partition_mut(id).sessions.join(fetcher.client, true);
            self.fetch_sessions.open[&fetcher].omitted.insert_mut(id);
            self.fetch_sessions.open[&fetcher].followed_count += usize::from(self.leads(fetcher.leader, id).is_none());
            self.at_leader(id, fetcher.leader, |leading| leading.waiting.retain(|waiting| waiting.request != request));
        }
        self.omit_from_delayed_fetch(&idle, request);
        match fetcher.client {
            Endpoint::Broker(follower) => self.omit_at_follower(&idle, follower),
            Endpoint::Consumer(consumer) if !idle.is_empty() => self.omit_at_consumer(&idle, consumer, fetcher.leader),
            _ => {}
        }
        Some(())
    }

    /// Puts an omitted partition into the state that it would have had.
    fn restore(&mut self, id: PartitionId, fetcher: FetcherId) {
        let anchor = self.fetch_sessions.open[&fetcher].anchors[0];
        let in_flight = match fetcher.client {
            Endpoint::Broker(follower) => self.restore_at_follower(id, anchor, follower),
            Endpoint::Consumer(consumer) => self.restore_at_consumer(id, anchor, consumer, fetcher.leader),
            Endpoint::Producer(_) | Endpoint::Controller(_) => None,
        };
        self.fetch_sessions.open[&fetcher].omitted.remove_mut(&id);
        self.fetch_sessions.open[&fetcher].followed_count -= usize::from(self.leads(fetcher.leader, id).is_none());
        self.partition_mut(id).sessions.leave(fetcher.client);
        if let Some((request, body)) = in_flight {
            self.restore_at_leader(id, anchor, request, &body);
            self.restore_in_delayed_fetch(id, request, &body);
            self.restore_in_held_response(id, request, fetcher.leader);
            self.restore_in_transit(id, request, body);
        }
    }

    fn restore_at_leader(
        &mut self,
        id: PartitionId,
        anchor: PartitionId,
        request: MessageId,
        body: &Body,
    ) -> Option<()> {
        let Endpoint::Broker(leader) = request.to else { return None };
        let parked = *self.leads(leader, anchor)?.waiting.iter().find(|waiting| waiting.request == request)?;
        let order = |waiting: &Waiting| self.fetch_sessions.park_order.get(&self.fetcher_of(waiting.request, id)?);
        let is_later = |other: &Waiting| other.request.kind == MessageKind::Fetch && order(other) > order(&parked);
        let waiting = &self.leads(leader, id)?.waiting;
        let index = waiting.iter().position(is_later).unwrap_or(waiting.len());
        let wants = PartitionData::of(body)?.delayed();
        self.at_leader(id, leader, |leading| leading.waiting.insert(index, Waiting { wants, ..parked }));
        Some(())
    }

    fn empty_result(&self, broker: BrokerId, id: PartitionId) -> Option<Fetched> {
        let replica = self.replica(broker, id)?;
        let (high_watermark, log_start) = (replica.high_watermark, replica.log.log_start);
        Some(Fetched {
            batches: Vec::new(),
            high_watermark,
            log_start,
            diverging: None,
            aborted: Vec::new(),
            withheld: None,
        })
    }

    /// Adds a partition to the request or to its response, if either is on its way.
    fn restore_in_transit(&mut self, id: PartitionId, request: MessageId, request_body: Body) -> Option<()> {
        let Endpoint::Broker(leader) = request.to else { return None };
        let answer = Ok(self.empty_result(leader, id)?);
        let mut in_transit = self.network.on_the_way.iter_mut();
        let (sent, travel) =
            in_transit.find(|(sent, travel)| travel.message.body.request().unwrap_or(**sent) == request)?;
        let body = if *sent == request { request_body } else { Body::FetchResponse { request, answer } };
        let Body::Parts(parts) = &mut Arc::make_mut(&mut travel.message).body else { return None };
        parts.insert(parts.partition_point(|part| part.partition < id), Part { partition: id, body });
        Some(())
    }
}

impl PartitionView<'_> {
    /// How many fetches wait for this partition at a leader without listing it.
    pub fn implied_fetches(self, leader: BrokerId) -> usize {
        let is_parked = |fetcher: &FetcherId| {
            let leading = self.anchor(*fetcher).and_then(|anchor| anchor.leading(leader));
            let mut requests = leading.into_iter().flat_map(|(_, leading)| &leading.waiting);
            requests.any(|waiting| (waiting.request.kind, waiting.request.from) == (MessageKind::Fetch, fetcher.client))
        };
        self.session_fetchers().filter(is_parked).count()
    }

    /// Those whose sessions omit this partition, or have it as an anchor.
    fn session_fetchers(self) -> impl Iterator<Item = FetcherId> {
        let sessions = &self.state.sessions;
        let followers = sessions.followers.iter().filter_map(move |id| self.follower_fetcher(id));
        followers.chain(sessions.consumers.iter().filter_map(move |id| self.consumer_fetcher(*id)))
    }

    /// The partition that stands for this one, if the fetcher omits it.
    fn anchor(self, fetcher: FetcherId) -> Option<Self> {
        let session = self.world.fetch_sessions.open.get(&fetcher)?;
        session.omitted.contains(&self.id).then(|| self.world.partition(session.anchors[0]))
    }

    /// Whether a request that has just been parked, and each one after it, will only change timestamps.
    fn is_idle_in(self, request: MessageId, fetcher: FetcherId, wants: Wants) -> bool {
        let is_other_fetch = |other: &Waiting| other.request != request && other.request.from == request.from;
        // Events about no partition happen in the first one.
        self.id != PartitionId::FIRST
            && self.state.sessions.changed_at.plus_ms(IDLE_MS) <= self.world.tick
            && self.leading(fetcher.leader).is_none_or(|(_, leading)| !leading.waiting.iter().any(is_other_fetch))
            && match fetcher.client {
                Endpoint::Broker(follower) => self.is_idle_at_follower(request, follower) == Some(true),
                Endpoint::Consumer(id) => self.is_idle_at_consumer(request, id, fetcher.leader, wants) == Some(true),
                Endpoint::Producer(_) | Endpoint::Controller(_) => false,
            }
    }
}

/// Whether it only moves a fetch, a flush or a commit along, which leaves every fetch's result as it was.
fn is_routine(event: &EventKind) -> bool {
    use MessageKind::{Fetch, FetchResponse, OffsetCommit, OffsetCommitResponse};
    match event {
        EventKind::Network(NetworkEvent::MessageSent { message, .. } | NetworkEvent::MessageDelivered { message }) => {
            matches!(message.id.kind, Fetch | FetchResponse | OffsetCommit | OffsetCommitResponse)
        }
        EventKind::Routine(_)
        | EventKind::Noted(Note::Fetch(..))
        | EventKind::Cache(_, CacheEvent::ResponseHeld { .. })
        | EventKind::Log(LogEvent::Flushed { .. })
        | EventKind::Group(GroupEvent::OffsetCommitted { .. })
        | EventKind::Consumer(_, ConsumerEvent::CommitConfirmed { .. }) => true,
        _ => false,
    }
}

/// Whether it can change a fetch or its result without changing the partition first.
fn affects_all_fetches(event: &EventKind) -> bool {
    match event {
        EventKind::Commanded(Command::On { command, .. }) => !command.sends_records(),
        EventKind::Commanded(
            Command::Wait { .. }
            | Command::WaitSteps { .. }
            | Command::Step { .. }
            | Command::Mark { .. }
            | Command::Name { .. }
            | Command::Topic { .. }
            | Command::AddPartition(_)
            | Command::ElectAll(_)
            | Command::NodeIds(_)
            | Command::Advertise { .. }
            | Command::ResizeDisk { .. }
            | Command::PageCache { .. }
            | Command::RemoteStore { .. }
            | Command::Process { .. }
            | Command::UseDatabase { .. }
            | Command::Supervise { .. }
            | Command::Service { .. }
            | Command::ShareConsumer { .. }
            | Command::ShareGroup { .. }
            | Command::Acknowledge(_)
            | Command::AddFault(_)
            | Command::ReleaseFault(_)
            | Command::ClearFault(_),
        ) => false,
        EventKind::Commanded(command) => !command.sends_records(),
        EventKind::Broker(BrokerEvent::MetadataReplayed { record, .. }) => matches!(
            **record,
            MetadataRecord::RegisterBroker { .. }
                | MetadataRecord::BrokerRegistrationChange { .. }
                | MetadataRecord::UnregisterBroker { .. }
        ),
        EventKind::Process(ProcessEvent::Crashed { at, .. }) => matches!(at, Endpoint::Broker(_)),
        EventKind::Process(ProcessEvent::Stopped { .. })
        | EventKind::Broker(BrokerEvent::Registered { .. } | BrokerEvent::ClockSet { .. })
        | EventKind::Cluster(ClusterEvent::TruncationRuleSet(_)) => true,
        _ => false,
    }
}

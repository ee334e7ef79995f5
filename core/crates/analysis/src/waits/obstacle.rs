//! Where a request is, and what keeps it there.

use crate::command::Schedule;
use crate::ids::{BrokerId, Endpoint, MessageId, MessageKind, Tick};
use crate::waits::{self, Blocker};
use crate::world::{Asked, Asking, ControllerView, Leading, MetadataWants, PartitionView, Role, World};

/// What stands in the way of the next step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// A process that isn't running, or a link that is down.
    Blocked(Blocker),
    /// It has not arrived.
    OnTheWay(MessageId),
    /// The request waits where it arrived, until then at most.
    Parked { request: MessageId, until: Tick },
    /// Request or answer were lost; its sender waits until then before it does something else.
    AwaitsAnswer { request: MessageId, until: Tick },
    /// It failed, and is not tried again before then.
    Pauses { who: Endpoint, until: Tick },
    /// The next request of this kind has not been sent.
    NotAsked { who: Endpoint, kind: MessageKind },
    /// The broker's former start counts as alive until then, so its id is taken.
    FormerStart { broker: BrokerId, until: Tick },
    /// What lies in the way is a pause that ends then: a batch lingers, a program works.
    Busy { who: Endpoint, until: Tick },
    /// It was refused, and asks again when the metadata says something new; it knows all there is.
    AwaitsNews(Endpoint),
    /// The controllers are electing one of them.
    Electing,
    /// What was written has not come to a majority of the controllers.
    Committing,
    /// There is no controller: nobody changes the metadata, ever.
    NoController,
}

/// A producer's end is a reason of its own, and a script that delivers by hand can still use a held link.
fn as_obstacle(world: &World, blocker: Blocker) -> Option<Obstacle> {
    let is_in_the_way = match blocker {
        Blocker::NotRunning(end, _) => !matches!(end, Endpoint::Producer(_)),
        Blocker::LinkDown { is_cut, .. } => is_cut || world.schedule == Schedule::Automatic,
        _ => false,
    };
    is_in_the_way.then_some(Obstacle::Blocked(blocker))
}

pub(crate) fn stopped(world: &World, end: Endpoint) -> Option<Obstacle> {
    as_obstacle(world, waits::not_running(world, end)?)
}

pub(crate) fn between(world: &World, from: Endpoint, to: Endpoint) -> Option<Obstacle> {
    waits::between(world, from, to).find_map(|blocker| as_obstacle(world, blocker))
}

/// Where a request is whose answer is waited for.
pub(crate) fn asked(view: PartitionView<'_>, asked: Asked) -> Obstacle {
    let request = asked.request;
    if let Some(obstacle) = between(view.world, request.from, request.to) {
        return obstacle;
    }
    if let Some(earlier) = queued_behind(view.world, request) {
        return Obstacle::Parked { request: earlier, until: parked(view, earlier).flatten().unwrap_or(asked.give_up) };
    }
    if let Some(message) = under_way(view.world, request) {
        return Obstacle::OnTheWay(message);
    }
    match parked(view, request) {
        Some(until) => Obstacle::Parked { request, until: until.unwrap_or(asked.give_up) },
        None => Obstacle::AwaitsAnswer { request, until: asked.give_up },
    }
}

/// The request that holds this one up on its connection. A script can deliver it regardless.
pub(crate) fn queued_behind(world: &World, request: MessageId) -> Option<MessageId> {
    world.queued_behind(request).filter(|_| world.schedule == Schedule::Automatic)
}

/// The request or its answer is gone, and only its timeout is still in the way.
pub fn is_lost(view: PartitionView<'_>, request: Asked) -> bool {
    matches!(asked(view, request), Obstacle::AwaitsAnswer { .. })
}

/// The request itself or its answer, if one of them is on its way.
pub(crate) fn under_way(world: &World, request: MessageId) -> Option<MessageId> {
    let messages = world.network.on_the_way.values().map(|travel| &travel.message);
    let mut about = messages.filter(|message| message.id == request || message.body.request() == Some(request));
    about.next().map(|message| message.id)
}

/// Whether the request waits at a broker or a controller, and until when if its time there is bounded.
fn parked(view: PartitionView<'_>, request: MessageId) -> Option<Option<Tick>> {
    match request.to {
        Endpoint::Broker(id) => {
            let (_, leading) = view.leading(id)?;
            leading.waiting.iter().find(|waiting| waiting.request == request).map(|waiting| Some(waiting.until))
        }
        Endpoint::Controller(id) => {
            let waiting = &view.world.controllers.get(&id)?.waiting;
            Some(match waiting.iter().find(|waiting| waiting.request == request)?.wants {
                MetadataWants::Records { until, .. } | MetadataWants::Voter { until, .. } => Some(until),
                MetadataWants::Commit { .. } => None,
            })
        }
        Endpoint::Producer(_) | Endpoint::Consumer(_) => None,
    }
}

/// What a broker meets that sends requests of this kind to `to`.
fn errand(view: PartitionView<'_>, id: BrokerId, to: Endpoint, kind: MessageKind) -> Obstacle {
    let who = Endpoint::Broker(id);
    let asking = view.broker(id).and_then(|broker| broker.request(kind)).copied();
    if let Some(Asking::Asked(request)) = asking {
        return asked(view, request);
    }
    if let Some(obstacle) = between(view.world, who, to).filter(|_| waits_for(view.world, to)) {
        return obstacle;
    }
    // One fetch is about all that a broker follows there.
    if let (MessageKind::Fetch, Endpoint::Broker(leader)) = (kind, to)
        && let Some(request) = view.world.fetches_from(id, leader)
    {
        return asked(view, request);
    }
    match asking {
        Some(Asking::BackOff { until }) if view.world.schedule == Schedule::Automatic => {
            Obstacle::Pauses { who, until }
        }
        Some(Asking::AwaitsMetadata) if knows_all(view, id) => Obstacle::AwaitsNews(who),
        Some(Asking::AwaitsMetadata) => hears_metadata(view, id),
        _ => Obstacle::NotAsked { who, kind },
    }
}

/// Whether a broker has replayed all that is committed.
fn knows_all(view: PartitionView<'_>, id: BrokerId) -> bool {
    let end = view.world.brokers.get(&id).map(|broker| broker.image.end);
    latest(view).is_none_or(|controller| end >= Some(controller.committed))
}

/// Whether there is nobody else to turn to: another controller may lead the quorum now.
fn waits_for(world: &World, to: Endpoint) -> bool {
    match to {
        Endpoint::Controller(id) => world.active_controller().is_none_or(|active| active.id == id),
        _ => true,
    }
}

/// What keeps a follower from fetching from its leader.
pub(crate) fn fetches(view: PartitionView<'_>, follower: BrokerId, leader: BrokerId, leading: &Leading) -> Obstacle {
    let ends = [Endpoint::Broker(follower), Endpoint::Broker(leader)];
    if let Some(obstacle) = ends.into_iter().find_map(|end| stopped(view.world, end)) {
        return obstacle;
    }
    match view.broker(follower).map(|broker| &broker.replica.role) {
        Some(Role::Follower(following)) if following.leader == leader && following.epoch == leading.epoch => {
            errand(view, follower, Endpoint::Broker(leader), MessageKind::Fetch)
        }
        _ => takes_part(view, follower),
    }
}

/// What keeps a broker from knowing its part: it is registered first, and replays the metadata then.
pub(crate) fn takes_part(view: PartitionView<'_>, id: BrokerId) -> Obstacle {
    let Some(broker) = view.world.brokers.get(&id) else { return Obstacle::NoController };
    if let Some(obstacle) = stopped(view.world, Endpoint::Broker(id)) {
        return obstacle;
    }
    if broker.duties.epoch.is_none() { registers(view, id) } else { hears_metadata(view, id) }
}

/// What keeps a start of a broker from being registered.
pub(crate) fn registers(view: PartitionView<'_>, id: BrokerId) -> Obstacle {
    if let Some(obstacle) = no_controller(view.world) {
        return obstacle;
    }
    if let Some(until) = taken_until(view.world, id)
        && until > view.world.tick
    {
        return Obstacle::FormerStart { broker: id, until };
    }
    to_controller(view, id, MessageKind::BrokerRegistration)
}

/// Until when a broker's id is taken by its former start.
fn taken_until(world: &World, id: BrokerId) -> Option<Tick> {
    let active = world.active_controller()?;
    let known = active.image.brokers.get(&id)?;
    let start = world.brokers.get(&id)?.duties.start;
    let session = active.sessions.get(&id)?;
    (known.start != start).then(|| session.heard.plus_ms(world.broker_session_ms() + 1))
}

/// What keeps a broker from replaying what the controller has written.
pub(crate) fn hears_metadata(view: PartitionView<'_>, id: BrokerId) -> Obstacle {
    no_controller(view.world).unwrap_or_else(|| to_controller(view, id, MessageKind::FetchMetadata))
}

/// What a broker meets on its way to the controller that it knows of.
pub(crate) fn to_controller(view: PartitionView<'_>, id: BrokerId, kind: MessageKind) -> Obstacle {
    let Some(broker) = view.world.brokers.get(&id) else { return Obstacle::NoController };
    errand(view, id, Endpoint::Controller(broker.duties.controller), kind)
}

/// Why no controller can write anything down now: none is active, or the one that is has no majority.
pub(crate) fn no_controller(world: &World) -> Option<Obstacle> {
    if world.controllers.is_empty() {
        return Some(Obstacle::NoController);
    }
    let no_majority =
        |from| waits::missing_voters(world, from).into_iter().find_map(|blocker| as_obstacle(world, blocker));
    match world.active_controller() {
        None => Some(no_majority(None).unwrap_or(Obstacle::Electing)),
        Some(active) if active.committed < active.log_end() => {
            let by_hand = world.schedule == Schedule::ByHand && world.controllers.len() > 1;
            no_majority(Some(active.id)).or(by_hand.then_some(Obstacle::Committing))
        }
        Some(_) => None,
    }
}

/// The metadata of who knows most of it, and the session table, if a controller works.
pub(crate) fn latest(view: PartitionView<'_>) -> Option<ControllerView<'_>> {
    let all = view.controllers();
    view.active_controller().or_else(|| all.max_by_key(|controller| (controller.voter.epoch, controller.image.end)))
}

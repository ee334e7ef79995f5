//! One partition from up close, as plain data for drawing: as a queue of jobs, across storage tiers or zones, by its
//! producers' batches, along one batch's route, in the page cache, or as it is counted. Lessons also look at the
//! controllers' quorum, a group's rebalances, the fences of exactly-once, and work that fails.
//!
//! Each also shows a world without its feature, so that the two can stand side by side.

mod batches;
mod cache;
mod counts;
mod election;
mod fences;
mod queue;
mod quorum;
mod reachable;
mod rebalance;
mod route;
mod switch;
mod tiers;
mod wiring;
mod work;
mod zones;

pub use crate::narration::size;
pub use crate::queries::{BatchSize, minutes};
pub use batches::{Batches, Sender};
pub use cache::{Cache, CacheReader, CacheState, Column};
pub use counts::{Change, CountInput, Counts, Fate, StreamClock, Total};
pub use election::Election;
pub use fences::{
    Cargo, Check, Entry, EntryState, Fence, Fences, Gate, Ledger, PendingOffset, Program, Progress, Request,
    Transaction, is_fence_event,
};
pub use queue::{Job, JobState, QUEUE_SLOTS, Queue, Timer, Worker};
pub use quorum::{Observer, Quorum, Voter};
pub use rebalance::{GroupLane, GroupMember, READ_SLOTS, Rebalance};
pub use route::{Hop, Route, Stamp};
pub use switch::Switch;
pub use tiers::{Reader, Segment, Shelf, Tiers};
pub use wiring::Wiring;
pub use work::{Charge, ChargeFault, Hand, HandState, Order, OrderLog, Work, WorkProgram, WorkService};
pub use zones::{Flow, Resident, Tail, Zone, Zones};

use crate::cast::Cast;
use crate::cluster::{Entity, Fold, Health, Note, ReplicaRole, Source, Target, Tone, metadata};
use crate::command::Link;
use crate::event::Event;
use crate::goal::orders::input_partition;
use crate::ids::{BrokerId, Endpoint, GroupIndex, Offset, PartitionId, Tick};
use crate::mentions::Mentions;
use crate::narration::sentence_case;
use crate::queries::{counter_of, has_page_cache, has_zoned_clients, is_leader_deposed};
use crate::world::{Consumer, PartitionView, Replica, World};
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Queue,
    Tiers,
    Zones,
    Batches,
    Route,
    Cache,
    Quorum,
    Rebalance,
    Fences,
    Counts,
    Work,
}

/// What a close-up shows. `None` means the first there is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Focus {
    pub kind: Kind,
    pub partition: Option<PartitionId>,
    pub group: Option<GroupIndex>,
}

impl Focus {
    /// The close-ups of the features that a world uses, ordered by kind.
    #[must_use]
    pub fn all(world: &World) -> Vec<Focus> {
        let has_shares = world.features().is_some_and(|it| !it.share_consumers.is_empty());
        let has_zones = world.has_rack_aware_selector() || has_zoned_clients(world);
        let kinds = [
            (Kind::Queue, has_shares),
            (Kind::Tiers, world.has_remote_storage()),
            (Kind::Zones, has_zones),
            (Kind::Cache, has_page_cache(world)),
            (Kind::Counts, world.consumers.values().any(|it| it.handler().is_some())),
        ];
        let mut all = Vec::new();
        for (kind, _) in kinds.into_iter().filter(|(_, is_used)| *is_used) {
            for id in world.partitions_of_users() {
                let focus = |group| Focus { kind, partition: Some(id), group };
                match kind {
                    Kind::Queue => all.extend(queue::groups(world.partition(id)).into_iter().map(Some).map(focus)),
                    Kind::Counts => all.extend(counter_of(world.partition(id)).map(|_| focus(None))),
                    _ => all.push(focus(None)),
                }
            }
        }
        all
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CloseUp {
    pub now: Tick,
    pub content: Content,
    pub caption: String,
    /// For a picture that has no producer of its own.
    pub writer: Option<Body>,
    pub cast: Cast,
    pub partition: PartitionId,
    /// The machine that a lesson's step is about. By default, it is about the logs.
    pub subject: Option<Entity>,
    /// What a lesson's caption and question name.
    pub mentions: Mentions,
    /// Each replaces a client's status.
    pub marks: Vec<(Endpoint, String)>,
    pub wiring: Wiring,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    Queue(Queue),
    Tiers(Tiers),
    Zones(Zones),
    Batches(Batches),
    Route(Route),
    Cache(Cache),
    Quorum(Quorum),
    Rebalance(Rebalance),
    Fences(Box<Fences>),
    Counts(Box<Counts>),
    Work(Box<Work>),
}

/// A box that can be selected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Body {
    pub target: Target,
    pub name: String,
    pub health: Health,
    pub status: String,
    pub tone: Tone,
}

impl Body {
    fn new(target: Target, name: String) -> Self {
        Body { target, name, health: Health::Up, status: String::new(), tone: Tone::Quiet }
    }

    /// A fault keeps its place as the status.
    fn saying(self, status: impl Into<String>, tone: Tone) -> Self {
        if self.status.is_empty() { Body { status: status.into(), tone, ..self } } else { self }
    }

    /// Its kind and name, such as "producer checkout".
    #[must_use]
    pub fn full_name(&self) -> String {
        match self.target {
            Target::Entity(Entity::Partition(_)) => format!("partition {}", self.name),
            Target::Entity(entity) => crate::cluster::full_name(entity, &self.name),
            _ => self.name.clone(),
        }
    }

    fn describe(&self, details: impl IntoIterator<Item = String>) -> String {
        let details: Vec<_> = [self.status.clone()].into_iter().chain(details).filter(|it| !it.is_empty()).collect();
        format!("{}: {}.", sentence_case(self.full_name()), details.join(", "))
    }
}

/// In a larger cluster, brokers without a replica are left out.
const BROKERS_MAX: usize = 5;

/// What a close-up is built from.
#[derive(Clone, Copy)]
struct Scene<'a> {
    world: &'a World,
    view: PartitionView<'a>,
    fold: &'a Fold,
    now: Tick,
    /// Everything that has happened. A live cluster keeps none.
    events: &'a [Arc<Event>],
    step_start: usize,
}

fn text(bytes: Option<&[u8]>) -> String {
    bytes.map(kafka_lab_model::format::readable).unwrap_or_default()
}

/// The offsets and keys of a replica's records, starting at this offset.
fn keys(replica: &Replica, from: i64) -> impl Iterator<Item = (i64, String)> {
    let records = replica.log.batches_from(Offset(from.max(0))).flat_map(|it| &it.batch.records);
    records.filter(move |it| it.offset.0 >= from).map(|it| (it.offset.0, text(it.key.as_deref())))
}

impl<'a> Scene<'a> {
    fn step_events(self) -> &'a [Arc<Event>] {
        self.events.get(self.step_start..).unwrap_or_default()
    }

    fn source(self) -> Source<'a> {
        let Scene { world, fold, now, .. } = self;
        Source { world, activity: &fold.activity, records: &fold.summarizer, now, census: &fold.activity.census }
    }

    fn body(self, process: impl Into<Endpoint>) -> Body {
        let node = self.source().node(process.into());
        let body = Body { health: node.health, ..Body::new(Target::Entity(node.entity), node.name) };
        match node.notes.first() {
            Some(note @ Note::Health(_)) => body.saying(note.to_string(), note.tone()),
            _ => body,
        }
    }

    fn is_cut(self, from: Endpoint, to: Endpoint) -> bool {
        let link = Link { from, to };
        [link, link.back()].iter().any(|link| self.world.network.cut.contains_key(link))
    }

    fn log(self) -> Body {
        let log = Body::new(Target::Entity(Entity::Partition(self.view.id)), self.world.names().resolve(self.view.id));
        match self.leader().filter(|_| !is_leader_deposed(self.view)) {
            Some(id) => log.saying(format!("on {}", self.body(id).name), Tone::Quiet),
            None => log.saying("no leader", Tone::Danger),
        }
    }

    fn replicas(self) -> &'a [BrokerId] {
        metadata(self.view).map_or(&[], |known| &known.partition.replicas)
    }

    fn shown_brokers(self) -> impl Iterator<Item = BrokerId> {
        let is_shown = move |id: &BrokerId| self.world.brokers.len() <= BROKERS_MAX || self.replicas().contains(id);
        self.world.brokers.keys().copied().filter(is_shown)
    }

    fn leader(self) -> Option<BrokerId> {
        self.view.leader().map(|(leader, _)| leader.id)
    }

    fn broker(self, id: BrokerId) -> Body {
        let is_in_sync = metadata(self.view).is_some_and(|known| known.partition.isr.contains(&id));
        let (role, tone) = match () {
            () if self.leader() == Some(id) && is_leader_deposed(self.view) => (ReplicaRole::StaleLeader, Tone::Danger),
            () if self.leader() == Some(id) => (ReplicaRole::Leader, Tone::Notice),
            () if is_in_sync => (ReplicaRole::InSync, Tone::Quiet),
            () if self.replicas().contains(&id) => (ReplicaRole::OutOfSync, Tone::Warning),
            () => return self.body(id).saying("no replica", Tone::Quiet),
        };
        self.body(id).saying(Note::Role(role).to_string(), tone)
    }
}

/// The consumers of a partition's topic that haven't closed.
fn consumers(view: PartitionView<'_>) -> impl Iterator<Item = &Consumer> {
    view.world.consumers.values().filter(move |it| {
        let topic = view.world.share_consumer(it.id).map_or(it.topic(), |share| share.topic);
        !crate::queries::is_removed(it) && (topic == view.id.topic || view.place(it.id).is_some_and(|at| at.assigned))
    })
}

impl CloseUp {
    pub const LABEL: &'static str = "The partition from up close";

    pub fn new(
        focus: Focus,
        world: &World,
        fold: &Fold,
        now: Tick,
        (events, step_start): (&[Arc<Event>], usize),
    ) -> Self {
        let usual = if focus.kind == Kind::Work { input_partition(world) } else { None };
        let partition = focus.partition.or(usual).or_else(|| world.partitions_of_users().first().copied());
        let (view, now) = (world.partition(partition.unwrap_or(PartitionId::FIRST)), now.max(world.tick));
        let scene = Scene { world, view, fold, now, events, step_start };
        let content = match focus.kind {
            Kind::Queue => Content::Queue(scene.queue(focus.group)),
            Kind::Tiers => Content::Tiers(scene.tiers()),
            Kind::Zones => Content::Zones(scene.zones()),
            Kind::Batches => Content::Batches(scene.batches()),
            Kind::Route => Content::Route(scene.route()),
            Kind::Cache => Content::Cache(scene.cache()),
            Kind::Quorum => Content::Quorum(scene.quorum()),
            Kind::Rebalance => Content::Rebalance(scene.rebalance()),
            Kind::Fences => Content::Fences(Box::new(scene.fences())),
            Kind::Counts => Content::Counts(Box::new(scene.counts())),
            Kind::Work => Content::Work(Box::new(scene.work())),
        };
        let caption = match &content {
            Content::Quorum(quorum) => quorum.caption(),
            _ if scene.leader().is_none() => "The partition has no running leader.".into(),
            Content::Queue(queue) => queue.caption(),
            Content::Tiers(_) => scene.tiers_caption(),
            Content::Zones(zones) => zones.caption(),
            Content::Batches(batches) => batches.caption(),
            Content::Route(route) => route.caption(),
            Content::Cache(cache) => cache.caption(),
            Content::Rebalance(group) => group.caption(),
            Content::Fences(fences) => fences.caption(),
            Content::Counts(counts) => counts.caption(),
            Content::Work(work) => work.caption(),
        };
        let writer = world.producers.keys().next().map(|id| scene.body(*id));
        CloseUp {
            now,
            wiring: scene.wiring(&content),
            content,
            caption,
            writer,
            cast: Cast::default(),
            partition: view.id,
            subject: None,
            mentions: Mentions::default(),
            marks: Vec::new(),
        }
    }

    /// The picture as text, with one line for each thing in it.
    #[must_use]
    pub fn describe(&self) -> String {
        let lines = match &self.content {
            Content::Queue(queue) => queue.describe(),
            Content::Tiers(tiers) => tiers.describe(),
            Content::Zones(zones) => zones.describe(),
            Content::Batches(batches) => batches.describe(),
            Content::Route(route) => route.describe(),
            Content::Cache(cache) => cache.describe(),
            Content::Quorum(quorum) => quorum.describe(),
            Content::Rebalance(group) => group.describe(),
            Content::Fences(fences) => fences.describe(),
            Content::Counts(counts) => counts.describe(),
            Content::Work(work) => work.describe(),
        };
        self.cast.caption(lines.join("\n"))
    }
}

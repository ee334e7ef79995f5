//! Consumer groups over time: who reads each partition, and when nobody does.

use super::{Actor, FlyingMessage, Frame, metadata, of_world};
use crate::groups::Lane;
use crate::ids::{ConsumerIndex, Endpoint, GroupId, GroupIndex, Offset, PartitionId, Tick};
use crate::narration;
use crate::narration::names::{capital, endpoint};
use crate::narration::{Noun, Sentence, partition_name};
use crate::world::{Body, OnTheWay, PartitionView, Turn, World};

/// A group, until now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupView {
    pub group: GroupIndex,
    /// By partition.
    pub lanes: Vec<GroupLane>,
    /// When its members came and went, in order.
    pub turns: Vec<(Tick, ConsumerIndex, Turn)>,
    /// For how long nobody has read a partition that had a reader before, added up over all of them.
    pub stopped_ms: i64,
    /// Since when that is counted.
    pub counts_since: Option<Tick>,
}

/// A partition of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupLane {
    pub partition: PartitionId,
    pub lane: Lane,
    /// What the group has committed.
    pub committed: Option<Offset>,
    pub log_end: Offset,
}

impl GroupLane {
    /// Who reads it and may commit.
    #[must_use]
    pub fn reader(&self) -> Option<ConsumerIndex> {
        self.lane.readers().next_back()
    }

    /// Those that still take it for their own, and are wrong.
    pub fn left_behind(&self) -> impl Iterator<Item = ConsumerIndex> {
        self.lane.readers().rev().skip(1)
    }
}

/// Whether a stage shows who reads what over time, in the place of logs. With transactions it is the logs that matter.
#[must_use]
pub fn shows_groups(world: &World) -> bool {
    !world.has_transactions() && !world.groups().is_empty()
}

/// A world with groups, as a stage shows it: lanes over time, the coordinators and the members. None if it has none.
pub(super) fn frame(view: PartitionView<'_>) -> Option<Frame> {
    shows_groups(view.world).then(|| frame_of(view, view.world.groups()))
}

/// One group's lanes for the topics that it reads, even in a cluster that supports transactions.
#[must_use]
pub fn of_group(world: &World, group: GroupIndex) -> Option<Frame> {
    let mut frame = world.groups().contains(&group).then(|| frame_of(world.default_partition(), vec![group]))?;
    let is_read = |lane: &GroupLane| {
        world.consumers.values().any(|consumer| {
            let member = consumer.settings.member.filter(|member| member.group == group);
            member.is_some_and(|member| member.every_topic || consumer.subscribes_to(lane.partition.topic))
        })
    };
    frame.groups.iter_mut().for_each(|view| view.lanes.retain(is_read));
    frame.caption = caption_of_groups(&frame.groups);
    Some(frame.finish(world.default_partition()))
}

fn frame_of(view: PartitionView<'_>, groups: Vec<GroupIndex>) -> Frame {
    let coordinators = groups.iter().filter_map(|group| coordinator(view.world, *group));
    let members = view.world.consumers.values().filter(|consumer| match consumer.group() {
        GroupId::Named(group) => groups.contains(&group),
        GroupId::Alone(_) => true,
    });
    // What is written is not what such a picture is about.
    let consumers = of_world::clients(view, members);
    let consumers = consumers.into_iter().filter(|actor| !matches!(actor.id, Endpoint::Producer(_)));
    let actors: Vec<Actor> = coordinators.chain(consumers).collect();
    let is_there = |end: Endpoint| actors.iter().any(|actor| actor.id == end);
    let is_drawn = |travel: &&&OnTheWay| is_there(travel.message.id.from) && is_there(travel.message.id.to);
    let travels = of_world::travels(view.world);
    let groups: Vec<GroupView> = groups.into_iter().map(|group| group_view(view.world, group)).collect();
    Frame {
        tick: view.world.tick,
        caption: caption_of_groups(&groups),
        messages: travels.iter().filter(is_drawn).filter_map(|travel| flying(view, travel)).collect(),
        groups,
        actors,
        wires: super::links::faulty_wires(view.world),
        metadata: metadata::view(view.world),
        ..Frame::default()
    }
}

fn group_view(world: &World, group: GroupIndex) -> GroupView {
    let lane = |partition: PartitionId| {
        let view = world.partition(partition);
        GroupLane {
            partition,
            lane: world.lane(group, partition),
            committed: view.state.committed.get(&GroupId::Named(group)).copied(),
            log_end: view.leader().map_or(Offset::ZERO, |(leader, _)| leader.log.log_end()),
        }
    };
    let partitions = world.partitions_of_users().into_iter();
    let turns = world.turns_of(group).collect();
    let (stopped_ms, counts_since) = (world.stopped_ms(group), world.counts_since(group));
    GroupView { group, lanes: partitions.map(lane).collect(), turns, stopped_ms, counts_since }
}

fn coordinator(world: &World, group: GroupIndex) -> Option<Actor> {
    let id = world.coordinator_of(group)?;
    let lines = narration::coordinator_lines(world, id, group);
    Some(Actor { id: Endpoint::Broker(id), lines, pending: Vec::new(), table: None })
}

/// What members and their coordinator tell each other, and commits. What is read is in the lanes.
fn flying(view: PartitionView<'_>, travel: &OnTheWay) -> Option<FlyingMessage> {
    let is_of_group = |body: &Body| {
        let is_commit = matches!(body, Body::OffsetCommit { .. } | Body::OffsetCommitResponse { .. });
        is_commit || matches!(body, Body::Group { .. } | Body::GroupResponse { .. })
    };
    let is_fetch = !travel.message.parts().any(|(_, body)| is_of_group(body));
    (!is_fetch).then(|| of_world::flying(view, travel))
}

/// Whether each partition has its one reader.
fn caption_of_groups(groups: &[GroupView]) -> Sentence {
    let say = Sentence::new();
    let lanes = || groups.iter().flat_map(|group| &group.lanes);
    let two = lanes().find_map(|lane| Some((lane.partition, lane.left_behind().next()?, lane.reader()?)));
    if let Some((partition, behind, reader)) = two {
        let behind = capital(say.span(endpoint(behind.into())));
        let partition = behind.say(" is still working on ").noun(Noun::Data, partition_name(partition));
        return partition.say(", which now belongs to ").span(endpoint(reader.into())).say(".");
    }
    let alone: Vec<&GroupLane> = lanes().filter(|lane| lane.reader().is_none()).collect();
    match alone.as_slice() {
        [] => say.say("Each partition has exactly one reader in the group."),
        [only] => say.say("Nobody is reading ").noun(Noun::Danger, partition_name(only.partition)).say("."),
        all if all.len() == lanes().count() => say.say("Nobody is reading any partition."),
        all => {
            let count = format!("{} of the {} partitions", all.len(), lanes().count());
            say.say("Nobody is reading ").noun(Noun::Danger, count).say(".")
        }
    }
}

//! Which member of a group reads which partition, and how that has changed.

use super::effects::Effect;
use crate::event::{ConsumerEvent, Event, EventKind};
use crate::ids::{ConsumerIndex, GroupId, GroupIndex, PartitionId};
use crate::waits::why_absent;
use crate::world::{PartitionView, Process, World};

/// The member that was given the partition last. One that has lost touch may still believe that it has it.
fn latest_owner(view: PartitionView<'_>, group: GroupIndex) -> Option<ConsumerIndex> {
    view.world.lane(group, view.id).spans.last().map(|span| span.member)
}

/// Whether it holds on to a partition that its group has given to another member.
fn is_replaced(view: PartitionView<'_>, id: ConsumerIndex) -> bool {
    let GroupId::Named(group) = view.world.group_of(id) else { return false };
    let is_member = view.world.consumers.get(&id).is_some_and(|consumer| consumer.membership.is_some());
    is_member
        && view.place(id).is_some_and(|place| place.assigned)
        && latest_owner(view, group).is_some_and(|owner| owner != id)
}

pub(super) fn has_been_replaced(world: &World, id: ConsumerIndex) -> bool {
    world.places(id).any(|(partition, _)| is_replaced(world.partition(partition), id))
}

pub(super) fn reassigned(before: PartitionView<'_>, after: PartitionView<'_>, events: &[&Event]) -> Option<Effect> {
    let reads = |view: PartitionView<'_>, id: ConsumerIndex| {
        view.place(id).is_some_and(|it| it.assigned)
            && view.world.process(id.into()) == Process::Up
            && !is_replaced(view, id)
    };
    events.iter().rev().find_map(|event| match event.kind {
        EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { .. })
            if reads(after, consumer) && !reads(before, consumer) =>
        {
            after.world.consumers.get(&consumer)?.membership.as_ref()?;
            Some(Effect::Reassigned {
                consumer,
                partitions: vec![after.id],
                after_ms: event.tick.0 - before.world.tick.0,
            })
        }
        _ => None,
    })
}

/// The groups that are in another phase or generation.
pub(super) fn changed_groups(before: &World, after: &World) -> Vec<Effect> {
    let mut effects = Vec::new();
    for group in after.groups() {
        if let Some(was) = before.group_state(group)
            && let Some(is @ (phase, _)) = after.group_state(group)
            && was != is
        {
            let owners = |id| [before, after].map(|world| latest_owner(world.partition(id), group));
            let has_moved = after.partitions_of_users().into_iter().map(owners).any(|[old, new]| old != new);
            effects.push(Effect::Group { group, phase, has_moved });
        }
    }
    effects
}

/// Consumers only see a new partition with their next metadata, which can be minutes after it was added.
pub(super) fn discovered(before: &World, after: &World) -> Vec<Effect> {
    let all = after.partitions_of_users();
    let of_group = |group: GroupIndex| {
        let was_read = |world: &World, id: PartitionId| !world.lane(group, id).spans.is_empty();
        let is_new = |id: &PartitionId| {
            let knew_topic = all.iter().any(|other| other.topic == id.topic && was_read(before, *other));
            knew_topic && !was_read(before, *id) && was_read(after, *id)
        };
        let partitions: Vec<_> = all.iter().copied().filter(is_new).collect();
        (!partitions.is_empty()).then_some(Effect::Discovered { group, partitions })
    };
    after.groups().into_iter().filter_map(of_group).collect()
}

/// Whether every member of a group could read, and had something to read, at both moments.
pub(super) fn has_same_readers(before: &World, after: &World) -> bool {
    let reads = |world: &World, id: ConsumerIndex| {
        world.places(id).any(|(_, place)| place.assigned) && why_absent(world, id.into()).is_none()
    };
    let mut members = after.consumers.values().filter(|consumer| consumer.membership.is_some());
    members.all(|member| reads(before, member.id) && reads(after, member.id))
}

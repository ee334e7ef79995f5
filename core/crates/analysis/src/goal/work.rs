//! What a consumer's program has made of what it was given. It works on one record after the other; if it ends before
//! it is done, the rest is left.

use super::Sight;
use crate::event::{ConsumerEvent, Event, EventKind};
use crate::ids::{ConsumerIndex, Offset, PartitionId};
use crate::summary::Summarizer;
use crate::world::World;
use kafka_lab_sim::features::ShareEvent;
use std::collections::BTreeMap;
use std::sync::Arc;

/// How far a record has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Work {
    pub done: u32,
    /// The program will come to it.
    pub in_hand: bool,
    /// The consumer has moved past it without processing it.
    pub is_skipped: bool,
}

type Place = (PartitionId, Offset);

/// Everything that this consumer has processed or is working on.
fn work(account: &Summarizer, consumer: ConsumerIndex) -> BTreeMap<Place, Work> {
    let mut all: BTreeMap<Place, Work> = BTreeMap::new();
    for (_, partition, offset) in account.processed().iter().filter(|(by, ..)| *by == consumer) {
        all.entry((*partition, *offset)).or_default().done += 1;
    }
    account.unprocessed(consumer).for_each(|place| all.entry(place).or_default().in_hand = true);
    all
}

/// How often each record was processed, by whichever consumers.
pub(super) fn of_all(sight: &Sight) -> BTreeMap<Place, u32> {
    let mut all: BTreeMap<Place, u32> = BTreeMap::new();
    for consumer in sight.world.consumers.values() {
        // Where the script does the work, a record counts once it is polled, as it does without a handler.
        let is_manual = consumer.handler().is_some_and(|handler| handler.settings.is_manual);
        for (place, work) in work(sight.summarizer(), consumer.id) {
            *all.entry(place).or_default() += work.done + u32::from(is_manual && work.in_hand);
        }
    }
    all.retain(|_, done| *done > 0);
    all
}

/// The offset of the first record that its last poll gave it.
pub(super) fn got(sight: &Sight, of: ConsumerIndex) -> Option<Offset> {
    sight.happened().iter().rev().find_map(|event| match &event.kind {
        EventKind::Consumer(consumer, ConsumerEvent::RecordsRead { records, .. }) if *consumer == of => {
            records.first().map(|(offset, _)| *offset)
        }
        EventKind::Share(_, ShareEvent::Polled { consumer, records }) if *consumer == of => {
            records.first().map(|delivery| delivery.offset)
        }
        _ => None,
    })
}

/// How many records it has worked through more than once.
pub(super) fn repeated(sight: &Sight, consumer: ConsumerIndex) -> usize {
    work(sight.summarizer(), consumer).values().filter(|work| work.done > 1).count()
}

/// How many records it was given and is not done with.
pub(super) fn in_hand(sight: &Sight, consumer: ConsumerIndex) -> usize {
    work(sight.summarizer(), consumer).values().filter(|work| work.in_hand).count()
}

/// How many records lie behind its position that it has never worked through, from where it began.
pub(super) fn skipped(sight: &Sight, consumer: ConsumerIndex) -> usize {
    progress(sight.happened(), &sight.world, consumer).values().filter(|work| work.is_skipped).count()
}

/// Every record that the consumer has received or moved past. `world` is the result of `events`.
pub fn progress(events: &[Arc<Event>], world: &World, consumer: ConsumerIndex) -> BTreeMap<Place, Work> {
    let mut all = work(&Summarizer::with_history(events), consumer);
    for event in events {
        let EventKind::Consumer(added, ConsumerEvent::ConsumerAdded { position: start, .. }) = event.kind else {
            continue;
        };
        let partition = event.partition.unwrap_or(PartitionId::FIRST);
        let place = world.places(consumer).find(|(other, _)| added == consumer && *other == partition);
        for offset in start.0..place.map_or(start, |(_, place)| place.position).0 {
            let work = all.entry((partition, Offset(offset))).or_default();
            work.is_skipped = work.done == 0 && !work.in_hand;
        }
    }
    all
}

//! Chooses as much of a cluster as the sandbox can run. A partition keeps all of its replicas, or is left out.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::assemble::{Listing, Model};
use crate::command::MAX_BROKERS;
use crate::facts::Partition;
use crate::listed;
use crate::subject::{Kind, Subject};
use crate::words::count;

const TOPICS_MAX: usize = 12;
const PARTITIONS_MAX: usize = 150;

pub(super) struct Sample<'a> {
    pub brokers: BTreeSet<u32>,
    /// Never empty. The one that is worst off comes first.
    pub topics: Vec<SampledTopic<'a>>,
    /// What was left out or renumbered.
    pub notes: Vec<String>,
}

pub(super) struct SampledTopic<'a> {
    pub subject: &'a Subject,
    pub listing: &'a Listing,
    /// The listed number of each partition in the sandbox.
    pub numbers: Vec<u32>,
}

/// Higher for a partition that is offline or lacks more replicas.
fn trouble(partition: &Partition) -> (bool, usize) {
    (partition.leader.is_none(), partition.replicas.len().saturating_sub(partition.isr.len()))
}

impl<'a> Sample<'a> {
    pub(super) fn new(model: &'a Model) -> Option<Self> {
        let running = model.subjects.iter().filter(|it| it.kind == Kind::Topic && it.is_running);
        let all: Vec<_> = running.filter_map(|it| Some((it, model.listings.get(&it.label)?))).collect();
        // Topics take turns, each with its worst partitions first.
        let mut queue = Vec::new();
        for (topic, (_, listing)) in all.iter().enumerate() {
            let mut partitions = Vec::from_iter(&listing.partitions);
            partitions.sort_by_key(|(_, it)| Reverse(trouble(it)));
            queue.extend(partitions.into_iter().enumerate().map(|(turn, (number, it))| (turn, topic, *number, it)));
        }
        queue.sort_by_key(|(turn, .., it)| (*turn, Reverse(trouble(it))));
        let mut sample = Sample { brokers: BTreeSet::new(), topics: Vec::new(), notes: Vec::new() };
        // The sandbox needs a running broker even if every chosen partition is offline.
        let led = queue.iter().find_map(|(.., it)| it.leader);
        sample.add_brokers(led.as_slice());
        let (mut places, mut total) = (BTreeMap::new(), 0);
        for (_, topic, number, partition) in queue {
            let has_room = total < PARTITIONS_MAX && (places.len() < TOPICS_MAX || places.contains_key(&topic));
            if has_room && sample.add_brokers(&super::replicas(partition)) {
                let place = *places.entry(topic).or_insert_with(|| {
                    sample.topics.push(SampledTopic {
                        subject: all[topic].0,
                        listing: all[topic].1,
                        numbers: Vec::new(),
                    });
                    sample.topics.len() - 1
                });
                sample.topics[place].numbers.push(number);
                total += 1;
            }
        }
        let brokers = &model.environment.broker_ids;
        brokers.iter().for_each(|id| _ = sample.add_brokers(&[*id]));
        let size = |(it, listing): &(&Subject, &Listing)| {
            listing.partitions.len().max(it.topic.design.topic.partitions.into())
        };
        sample.notes.push(describe_sizes([
            ("broker", sample.brokers.len(), brokers.len()),
            ("topic", sample.topics.len(), all.len()),
            ("partition", total, all.iter().map(size).sum()),
        ]));
        sample.notes.extend(sample.topics.iter_mut().filter_map(SampledTopic::close_gaps));
        (total > 0).then_some(sample)
    }

    /// Adds all of them or none, and returns which.
    fn add_brokers(&mut self, ids: &[u32]) -> bool {
        let new = ids.iter().filter(|id| !self.brokers.contains(id)).count();
        let fits = self.brokers.len() + new <= MAX_BROKERS.into() && ids.iter().all(|id| i32::try_from(*id).is_ok());
        self.brokers.extend(ids.iter().filter(|_| fits));
        fits
    }
}

impl SampledTopic<'_> {
    /// Moves the highest partitions into the places of those that were left out, and says so.
    fn close_gaps(&mut self) -> Option<String> {
        let chosen = BTreeSet::from_iter(self.numbers.drain(..));
        let mut beyond = chosen.range(chosen.len() as u32..);
        self.numbers.extend((0..chosen.len() as u32).filter_map(|index| chosen.get(&index).or_else(|| beyond.next())));
        let moved = (0..).zip(&self.numbers).filter(|(index, number)| index != *number);
        let moved: Vec<_> = moved.map(|(index, number)| format!("{index} is your {number}")).collect();
        (!moved.is_empty()).then(|| format!("In {}, partition {}.", self.subject.label, moved.join(", ")))
    }
}

/// Each size has a noun, how many were kept and how many there are.
fn describe_sizes(sizes: [(&str, usize, usize); 3]) -> String {
    let text = listed(sizes.map(|(noun, kept, all)| match kept < all {
        true => format!("{kept} of {}", count(all, noun)),
        false => count(kept, noun),
    }));
    match sizes.iter().any(|(_, kept, all)| kept < all) {
        true => format!("Your cluster is scaled down to {text}, starting with those in trouble."),
        false => format!("Your cluster runs at full size: {text}."),
    }
}

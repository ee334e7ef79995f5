//! `kcat -L`, which lists the live brokers and each partition's leader, replicas and ISR, but no settings.

use super::{Reader, squeezed};
use crate::note::Place;

/// The announced counts reveal a listing that was cut off.
#[derive(Default)]
pub(super) struct Listing {
    topic: Option<String>,
    missing_topics: usize,
    missing_partitions: usize,
    last: Option<Place>,
}

pub(super) fn is_listing(line: &str) -> bool {
    let Some((first, rest)) = line.split_once(' ') else { return false };
    match first {
        "Metadata" => rest.starts_with("for "),
        "broker" => rest.split_once(" at ").is_some_and(|(id, _)| id.parse::<u32>().is_ok()),
        "topic" => rest.starts_with('"') && rest.contains("\" with "),
        "partition" => rest.contains(", leader "),
        _ => ["brokers:", "topics:"].contains(&rest) && first.parse::<u32>().is_ok(),
    }
}

impl Reader<'_> {
    pub(super) fn kcat(&mut self, line: &str) -> Option<()> {
        let listing = &mut self.listing;
        listing.last = Some(self.place);
        match line.split_once(' ')? {
            ("broker", rest) => {
                self.detect_provider(rest);
                self.live_broker(rest.split(' ').next()?.parse().ok()?);
            }
            ("topic", rest) => {
                let (name, rest) = rest.strip_prefix('"')?.split_once("\" with ")?;
                listing.topic = Some(name.to_owned());
                listing.missing_topics = listing.missing_topics.saturating_sub(1);
                match rest.split(' ').next()?.parse().ok()? {
                    0 => self.unread("The broker returned no partitions for this topic."),
                    count => listing.missing_partitions = listing.missing_partitions.saturating_add(count),
                }
            }
            ("partition", rest) => {
                listing.missing_partitions = listing.missing_partitions.saturating_sub(1);
                let (topic, rest) = (listing.topic.clone()?, squeezed(rest));
                let (number, rest) = rest.split_once(",leader")?;
                let (leader, rest) = rest.split_once(",replicas:")?;
                let (replicas, rest) = rest.split_once(",isrs:")?;
                let isr = rest.split(char::is_alphabetic).next()?.trim_end_matches(',');
                self.kcat_partition(&topic, [number, leader, replicas, isr])?;
            }
            (count, "topics:") => listing.missing_topics = listing.missing_topics.saturating_add(count.parse().ok()?),
            _ => {}
        }
        Some(())
    }

    pub(super) fn live_broker(&mut self, id: u32) {
        self.facts.live_brokers.insert(id);
        self.facts.broker_ids.insert(id);
    }

    pub(super) fn kcat_partition(&mut self, topic: &str, [number, leader, replicas, isr]: [&str; 4]) -> Option<()> {
        self.facts.topic(topic)?.is_from_kcat = true;
        self.partition_line(topic, &format!("{number}leader:{leader}replicas:{replicas}isr:{isr}elr:"))
    }

    pub(super) fn end_listing(&mut self) {
        let Listing { missing_topics, missing_partitions, last, .. } = std::mem::take(&mut self.listing);
        if missing_topics > 0 || missing_partitions > 0 {
            self.notes.unread(last, "This listing lacks some of its topics or partitions. Provide the whole output.");
        }
    }
}

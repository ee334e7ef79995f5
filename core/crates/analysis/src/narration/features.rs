//! Sentences for the optional features.

use super::names::{broker, endpoint, offset, offsets, subject};
use super::{Sentence, count, duration};
use crate::ids::{BrokerId, MessageId, Offset};
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::features::{
    ArchiveReason, BatchRead, CacheEvent, FeatureRefusal, Note, RecordChange, RecordState, RemoteSegment, ReturnCause,
    ShareCause, ShareEvent, ShareProblem, TierEvent, TierProblem, ZoneEvent,
};

pub(super) fn refusal(refusal: FeatureRefusal) -> String {
    let reason = match refusal {
        FeatureRefusal::Consumer(id, problem) => return format!("consumer {id} {}", share_problem(problem)),
        FeatureRefusal::LockDurationOutOfBounds => {
            "the lock duration must be between the cluster's `group.share.min.record.lock.duration.ms` and \
             `group.share.max.record.lock.duration.ms`, which are 15 s and 60 s by default"
        }
        FeatureRefusal::IsShareGroup => "that is a share group; join it with `share-consumer`, or use another name",
        FeatureRefusal::IsConsumerGroup => "that is a consumer group; a share group needs a name of its own",
        FeatureRefusal::Tiering(TierProblem::NoRemoteStorage) => {
            "the cluster has no remote store; start it with `remote.log.storage.system.enable=true`"
        }
        FeatureRefusal::Tiering(TierProblem::Compacted) => {
            "a tiered topic can't be compacted; use `cleanup.policy=delete`"
        }
        FeatureRefusal::Tiering(TierProblem::LocalExceedsTotal { .. }) => {
            "local retention can't exceed the topic's total retention"
        }
        FeatureRefusal::Tiering(TierProblem::LocalDiffersWithoutCopying { .. }) => {
            "with `remote.log.copy.disable=true`, local retention must equal the total; set it to -2"
        }
        FeatureRefusal::Tiering(TierProblem::DisabledWithoutDeleting) => {
            "turning tiering off deletes the remote segments, so it needs `remote.log.delete.on.disable=true`"
        }
    };
    reason.into()
}

fn share_problem(problem: ShareProblem) -> &'static str {
    match problem {
        ShareProblem::NotShareConsumer => "isn't a share consumer; use `commit`",
        ShareProblem::NotExplicit => "needs `share.acknowledgement.mode=explicit` for that",
        ShareProblem::CannotRelease => "isn't a share consumer with explicit acknowledgements",
        ShareProblem::NoPosition => "is a share consumer, which has no position of its own",
        ShareProblem::NoOffsets => "has no offsets for a transaction or a database",
        ShareProblem::UnacknowledgedRecords => "has to acknowledge all of its last poll's records first",
        ShareProblem::NoSuchRecord => "has no such record to acknowledge; `poll` and `wait` first",
        ShareProblem::AmbiguousOffset => "holds that offset in several partitions; add `partition=`",
    }
}

fn plain(text: impl Into<String>) -> Sentence {
    Sentence::new().say(text)
}

pub(super) fn sentence(event: &EventKind) -> Sentence {
    match *event {
        EventKind::Share(ref group, ref event) => share(group, event),
        EventKind::Tier(ref event) => tier(event),
        EventKind::Zone(event) => zone(event),
        EventKind::Cache(id, ref event) => cache(id, event),
        EventKind::Fault(ref event) => super::faults::sentence(event),
        EventKind::Noted(
            Note::BrokersConfigured | Note::TopicConfigured(_) | Note::ClientConfigured(..) | Note::Rebalanced(_),
        ) => plain("the change takes effect."),
        EventKind::Noted(Note::Fetch(id, ..)) => subject(id).say(" works on a fetch."),
        EventKind::Noted(Note::Session(ref key, _)) => subject(key.broker).say(" updates a share session."),
        EventKind::Noted(Note::Heartbeat(_, ref member, _)) => {
            plain("the coordinator notes when it last heard from ").span(endpoint(member.client)).say(".")
        }
        EventKind::Noted(Note::Client(id, _)) => subject(id).say(" keeps track of its requests."),
        _ => Sentence::new(),
    }
}

fn listed(mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} and {last}", items.join(", ")) }
}

fn offset_list(all: &[Offset]) -> String {
    match *all {
        [] => "nothing".into(),
        [only] => offsets(only, only),
        [first, .., last] if last.0 - first.0 + 1 == all.len() as i64 => offsets(first, last),
        [first, .., last] if all.len() > 5 => format!("{} records between offsets {first} and {last}", all.len()),
        _ => format!("offsets {}", listed(all.iter().map(Offset::to_string).collect())),
    }
}

/// The offsets with each label, in the order in which the labels first appear.
fn grouped<T: PartialEq>(items: impl Iterator<Item = (T, Offset)>) -> Vec<(T, Vec<Offset>)> {
    let mut groups: Vec<(T, Vec<Offset>)> = Vec::new();
    for (label, offset) in items {
        match groups.iter_mut().find(|(other, _)| *other == label) {
            Some((_, all)) => all.push(offset),
            None => groups.push((label, vec![offset])),
        }
    }
    groups
}

fn deliveries(records: impl Iterator<Item = (u16, Offset)>) -> String {
    listed(grouped(records).iter().map(|(count, all)| format!("{} (delivery {count})", offset_list(all))).collect())
}

fn share(group: &str, event: &ShareEvent) -> Sentence {
    let client = |member: &kafka_lab_sim::features::MemberId| subject(member.client);
    match event {
        ShareEvent::Configured(settings) if settings.is_empty() => plain(format!("group {group} has the defaults.")),
        ShareEvent::Configured(settings) => plain(format!("group {group} now has{settings}.")),
        ShareEvent::ConsumerStarted { consumer: id, .. } => subject(*id).say(" starts as a share consumer."),
        ShareEvent::Joined { member, .. } => client(member).say(format!(" joins share group {group}.")),
        ShareEvent::Assigned { member, partitions, .. } => client(member).say(match partitions.len() {
            0 => " has no partition to read.".into(),
            1..=4 => {
                format!(" can now take records from {}.", listed(partitions.iter().map(ToString::to_string).collect()))
            }
            count => format!(" can now take records from {count} partitions."),
        }),
        ShareEvent::Left { member, timed_out: false } => client(member).say(format!(" leaves share group {group}.")),
        ShareEvent::Left { member, timed_out: true } => {
            plain("a session of ").then(client(member)).say(format!(" times out, and share group {group} drops it."))
        }
        ShareEvent::Loaded { broker, start_offset, is_reset, .. } => subject(*broker)
            .say(match is_reset {
                true => format!(" finds no saved state for {group}, so share.auto.offset.reset starts it at offset "),
                false => format!(" loads the saved state of {group}, which starts at offset "),
            })
            .span(offset(*start_offset))
            .say("."),
        ShareEvent::RecordsChanged { broker, cause, records, window } => {
            let start_offset = &window.start_offset();
            records_changed(group, *broker, cause, records, *start_offset)
        }
        ShareEvent::Polled { consumer: id, records } if records.is_empty() => {
            subject(*id).say(" polls and gets nothing.")
        }
        ShareEvent::Polled { consumer: id, records } => {
            subject(*id).say(format!(" gets {}.", deliveries(records.iter().map(|it| (it.delivery_count, it.offset)))))
        }
        ShareEvent::HandlerFailed { consumer: id, offset: failed } => {
            subject(*id).say(" fails to process offset ").span(offset(*failed)).say(".")
        }
        ShareEvent::AcknowledgementSent { consumer: id, records, .. } => {
            let kinds = grouped(records.iter().map(|(delivery, kind)| (kind.word(), delivery.offset)));
            let clauses = kinds.iter().map(|(verb, all)| format!("{verb}s {}", offset_list(all)));
            subject(*id).say(format!(" {}.", listed(clauses.collect())))
        }
        ShareEvent::AcknowledgementFailed { consumer: id, offsets, error, .. } => subject(*id)
            .say(format!(" fails to acknowledge {} ({})", offset_list(offsets), error.name()))
            .say(match error {
                ErrorCode::NotLeaderOrFollower | ErrorCode::UnknownTopicOrPartition => {
                    ", because the delivering broker has lost the partition."
                }
                _ => ".",
            }),
        ShareEvent::OffsetAltered { to: Some(to) } => {
            plain(format!("an operator moves share group {group} to offset ")).span(offset(*to)).say(".")
        }
        ShareEvent::OffsetAltered { to: None } => {
            plain(format!("share group {group}'s state in a partition is deleted."))
        }
        ShareEvent::Deleted => plain(format!("share group {group} is deleted.")),
    }
}

fn cache(id: BrokerId, event: &CacheEvent) -> Sentence {
    let batches = |number: usize| if number == 1 { "1 batch".to_owned() } else { format!("{number} batches") };
    match event {
        CacheEvent::Configured(settings) => {
            subject(id).say(format!(" has a page cache of {}.", count(settings.capacity_bytes, "byte")))
        }
        CacheEvent::Read { client, batches: all } => {
            let misses: Vec<&BatchRead> = all.iter().filter(|batch| !batch.is_hit).collect();
            let what = match misses.len() {
                0 => format!(" finds {} in its page cache for ", batches(all.len())),
                number => format!(" has to read {} from its disk for ", batches(number)),
            };
            let first = misses.first().copied().or(all.first()).map_or(Offset::ZERO, |batch| batch.base);
            subject(id).say(what).span(endpoint(*client)).say(", starting at offset ").span(offset(first)).say(".")
        }
        CacheEvent::Evicted { batches: all } => {
            subject(id).say(format!("'s page cache is full, so it drops {}.", batches(all.len())))
        }
        CacheEvent::ResponseHeld { request, .. } => subject(request.from).say("'s fetch waits for the disk."),
        CacheEvent::ResponseReleased { request } => {
            subject(id).say("'s disk has read the batches for ").span(endpoint(request.from)).say(".")
        }
    }
}

fn records_changed(group: &str, id: BrokerId, cause: &ShareCause, records: &[RecordChange], start: Offset) -> Sentence {
    let outcome = |record: &RecordChange| match record.after.state {
        RecordState::Available => ("makes", " available again"),
        RecordState::Acquired { .. } => ("restarts the lock on", ""),
        RecordState::Acknowledged => ("marks", " as done"),
        RecordState::Archived(ArchiveReason::DeliveryLimit) => ("archives", " at the delivery limit"),
        RecordState::Archived(_) => ("archives", ""),
    };
    let outcomes = grouped(records.iter().map(|record| (outcome(record), record.offset)));
    let clauses = outcomes.iter().map(|((verb, rest), all)| format!("{verb} {}{rest}", offset_list(all)));
    let mut result = subject(id).say(format!(" {}.", listed(clauses.collect())));
    if records.first().is_some_and(|record| record.offset < start) {
        result = result.say(" The group's start offset moves to ").span(offset(start)).say(".");
    }
    let all = offset_list(&records.iter().map(|record| record.offset).collect::<Vec<_>>());
    let locked =
        || records.iter().filter(|it| it.after.lock().is_some()).map(|it| (it.after.delivery_count, it.offset));
    match cause {
        ShareCause::Acquired(_) if locked().next().is_none() => {
            subject(id).say(format!(" skips {all}, where there is nothing to deliver."))
        }
        ShareCause::Acquired(member) => {
            subject(id).say(format!(" locks {} for ", deliveries(locked()))).span(endpoint(member.client)).say(".")
        }
        ShareCause::Acknowledged(_) => result,
        ShareCause::LockExpired(member) => subject(member.client).say("'s lock expires, so ").then(result),
        ShareCause::SessionClosed(member) => subject(member.client).say(" has disconnected, so ").then(result),
        ShareCause::Unloaded if records.is_empty() => {
            subject(id).say(format!(" no longer has {group}'s state in memory."))
        }
        ShareCause::Unloaded => {
            subject(id).say(format!(" loses its locks on {all}. Locks aren't saved, so the delivery doesn't count."))
        }
        ShareCause::LogStartMoved { from } => subject(id)
            .say(format!(" moves {group}'s start offset from {from} to "))
            .span(offset(start))
            .say(", because the log no longer has the oldest records."),
    }
}

fn segments(count: usize) -> String {
    if count == 1 { "a segment".into() } else { format!("{count} segments") }
}

fn tier(event: &TierEvent) -> Sentence {
    let named = |segment: RemoteSegment| format!("the segment with {}", offsets(segment.base, segment.end.plus(-1)));
    match *event {
        TierEvent::Configured { topic, ref settings } if settings.is_empty() => {
            plain(format!("topic {topic} isn't tiered."))
        }
        TierEvent::Configured { topic, ref settings } => plain(format!("topic {topic} now has{settings}.")),
        TierEvent::StoreChanged(store) if store.is_up => {
            plain(format!("the remote store is up, and answers in {}.", duration(store.latency_ms.into())))
        }
        TierEvent::StoreChanged(_) => plain("the remote store is down."),
        TierEvent::CopyStarted { broker, segment } => {
            subject(broker).say(format!(" starts copying {} to the remote store.", named(segment)))
        }
        TierEvent::Copied { broker, segment } => {
            subject(broker).say(format!(" has copied {} to the remote store.", named(segment)))
        }
        TierEvent::CopyFailed { broker, segment, is_store_down } => {
            subject(broker).say(format!(" can't copy {}, because ", named(segment))).say(match is_store_down {
                true => "the remote store is down. Segments stay on disk until they are copied.",
                false => "it has stopped working as the leader.",
            })
        }
        TierEvent::Rolled { broker, base } => subject(broker)
            .say(" starts a new segment at offset ")
            .span(offset(base))
            .say(", because the previous one is past local retention and has to be closed to be copied."),
        TierEvent::LocalDeleted { broker, ref files, to, .. } => subject(broker)
            .say(format!(" deletes {} from its disk. Its local log now starts at offset ", segments(files.len())))
            .span(offset(to))
            .say("."),
        TierEvent::RemoteDeleted { broker, segments: ref gone } => {
            subject(broker).say(format!(" removes {} from the remote store.", segments(gone.len())))
        }
        TierEvent::RemoteRead { broker, client, from, to, took_ms } => subject(broker)
            .say(format!(" reads {} from the remote store for ", offsets(from, to.plus(-1))))
            .span(endpoint(client))
            .say(format!(", which takes {}.", duration(took_ms))),
        TierEvent::RemoteReadFailed { broker, request: MessageId { from: client, .. }, offset, is_store_down } => {
            subject(broker)
                .say(format!(" can't read offset {offset} for "))
                .span(endpoint(client))
                .say(", because the remote store is ")
                .say(if is_store_down { "down." } else { "slower than remote.fetch.max.wait.ms." })
        }
        TierEvent::OffsetMoved { leader, follower, is_store_down, .. } => subject(leader)
            .say(" tells ")
            .span(broker(follower))
            .say(" that its next offset is only in the remote store (OFFSET_MOVED_TO_TIERED_STORAGE).")
            .say(if is_store_down { " The follower can't catch up until the store is back." } else { "" }),
        TierEvent::ReplicaRebuilt { broker, from, to, .. } => subject(broker)
            .say(format!(" leaves {} in the remote store, and only copies from offset ", offsets(from, to.plus(-1))))
            .span(offset(to))
            .say("."),
    }
}

fn zone(event: ZoneEvent) -> Sentence {
    match event {
        ZoneEvent::Redirected { leader, request: MessageId { from: client, .. }, replica } => subject(leader)
            .say(" sends no records, and points ")
            .span(endpoint(client))
            .say(" to ")
            .span(broker(replica))
            .say(", an in-sync replica in its client.rack."),
        ZoneEvent::ReplicaPreferred { consumer: id, replica } => {
            subject(id).say(" now fetches from ").span(broker(replica.broker)).say(", its preferred read replica.")
        }
        ZoneEvent::ReturnedToLeader { consumer: id, from, why } => {
            subject(id).say(" goes back to the leader, because ").then(match why {
                ReturnCause::Expired => plain("metadata.max.age.ms has passed."),
                ReturnCause::NewLeader => plain("there has been an election."),
                ReturnCause::Unreachable => plain("it can't reach ").span(broker(from)).say("."),
                ReturnCause::Error(error) => subject(from).say(format!(" answered {}.", error.name())),
            })
        }
    }
}

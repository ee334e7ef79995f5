//! The caption under the stage: the rule at work, with the numbers of the moment.

use super::names::{broker, capital, endpoint, high_watermark, offset, partition_first, subject};
use super::roles::roles_now;
use super::time::duration;
use super::{Noun, Sentence};
use crate::command::Link;
use crate::ids::{BrokerId, Endpoint, Offset, PartitionId, Tick};
use crate::rules::commit_rule::CommitRule;
use crate::rules::high_watermark::{Advance, KnownReplica};
use crate::rules::storage::StorageRule;
use crate::seam::Part;
use crate::state::{Asking, Role};
use crate::waits::is_lost;
use crate::world::{BrokerView, FETCH_BACKOFF_MS, PartitionView, Process, World};

/// The rule at work, with this moment's numbers: the queue's, what tables are, else the high watermark's.
#[must_use]
pub fn caption(world: &World) -> Sentence {
    caption_in(world.default_partition())
}

/// Like [`caption`], for any partition.
pub fn caption_in(view: PartitionView<'_>) -> Sentence {
    if view.is_deleted() && view.world.infers_topics() && view.world.user_topics().is_empty() {
        return Sentence::new().say("The cluster has no topics.");
    }
    if view.is_deleted() {
        return Sentence::new().say(format!("Topic {} was deleted.", view.id.topic));
    }
    rule_at_work(view).with_roles(roles_now(view))
}

fn rule_at_work(view: PartitionView<'_>) -> Sentence {
    let say = Sentence::new();
    let Some((leader, leading)) = view.leader() else {
        return no_leader(view);
    };
    let end = leader.log.log_end();
    if view.world.topic.storage == StorageRule::DeleteOnAcknowledge {
        return say.say("In a queue, a record is gone for everyone as soon as one reader is done with it.");
    }
    if let Some(built) = built_from_log(view.world) {
        return built;
    }
    if leading.followers.is_empty() {
        // With transactions, "committing" would mean something else.
        if view.world.consumers.is_empty() || view.world.has_transactions() {
            return say;
        }
        return say.say("Reading and committing don't delete anything from a log.");
    }
    if view.world.replaces(Part::HighWatermark) {
        let placed = say.say("A custom rule has put the ").span(high_watermark());
        return placed.say(" at ").span(offset(leader.high_watermark)).say(".");
    }
    let replicas: Vec<KnownReplica> = view.partition_at(leader, leading).known_replicas(view.world.tick.0).collect();
    let commit = view.world.topic.commit_rule;
    let (of, caught_up) = match commit {
        CommitRule::LeaderOnly => ("min", "Under this rule, only the leader counts."),
        CommitRule::Majority => ("majority", "A majority has everything."),
        CommitRule::InSyncReplicas if replicas.iter().any(|replica| !replica.counts) => {
            ("min", "Every in-sync replica is caught up.")
        }
        CommitRule::InSyncReplicas | CommitRule::AllReplicas => ("min", "Every replica is caught up."),
    };
    let is_joining = |replica: &KnownReplica| replica.counts && !leading.isr.committed.contains(replica.broker);
    let joins = commit == CommitRule::InSyncReplicas && replicas.iter().any(is_joining);
    let is_gone = |replica: &KnownReplica| replica.counts && view.world.process(replica.broker.into()) != Process::Up;
    let caught_up = match knows_too_much(view, &replicas) || replicas.iter().any(is_gone) {
        true => AS_FAR_AS_KNOWN,
        false if joins => "A replica that is about to rejoin the ISR already counts.",
        false => caught_up,
    };
    let counted: Vec<KnownReplica> = replicas.into_iter().filter(|replica| commit.counts(replica)).collect();
    let known = counted.iter().map(|replica| replica.log_end.map_or(String::from("?"), |end| end.to_string()));
    let ends: Vec<String> = [end.to_string()].into_iter().chain(known).collect();
    let the_mark = say.say("The ").span(high_watermark());
    let rule = format!("{of}({})", ends.join(", "));
    match view.decide_high_watermark(leader, leading) {
        Advance::HeldBy { log_end: None, .. } => the_mark
            .say(" stays at ")
            .span(offset(leader.high_watermark))
            .say(" until the leader hears from ")
            .then(waits_for(commit, &counted, None))
            .say("."),
        // It holds up nothing yet.
        Advance::HeldBy { broker: id, .. } if leader.high_watermark == end => {
            the_mark.say(" is ").span(offset(end)).say(", and ").span(broker(id)).say(" is catching up.")
        }
        Advance::HeldBy { broker: id, log_end: Some(known) } if known < leader.high_watermark => {
            let stays = the_mark.say(" stays at ").span(offset(leader.high_watermark));
            stays.say(" until ").span(broker(id)).say(" has caught up.")
        }
        Advance::HeldBy { log_end: Some(known), .. } => {
            let is = the_mark.say(" is ").noun(Noun::Data, format!("{rule} = {}", leader.high_watermark));
            is.say(". ").then(held_up(view, leader.id, &counted, known))
        }
        Advance::AtTheEnd => cut_off(view, leader.id, &counted).unwrap_or_else(|| {
            let is = the_mark.say(" is ").noun(Noun::Data, format!("{rule} = {}", leader.high_watermark));
            is.say(format!(". {caught_up}"))
        }),
        Advance::To(to) => the_mark.say(" can now move to ").span(offset(to)).say("."),
        Advance::UnderMinIsr => the_mark.say(" can't move any further while too few replicas are in sync."),
    }
}

/// Those that the high watermark waits for: they have come equally far.
fn waits_for(commit: CommitRule, counted: &[KnownReplica], known: Option<Offset>) -> Sentence {
    let ids = known_at(counted, known);
    let ahead = 1 + counted.iter().filter(|replica| replica.log_end > known).count();
    let majority = counted.len().div_ceil(2) + 1;
    match commit {
        CommitRule::Majority => so_many_of(&ids, majority.saturating_sub(ahead)),
        _ => so_many_of(&ids, ids.len()),
    }
}

fn known_at(counted: &[KnownReplica], known: Option<Offset>) -> Vec<BrokerId> {
    counted.iter().filter(|replica| replica.log_end == known).map(|replica| replica.broker).collect()
}

/// Who keeps the record at `known` from being committed, and why if the picture doesn't show it.
fn held_up(view: PartitionView<'_>, leader: BrokerId, counted: &[KnownReplica], known: Offset) -> Sentence {
    let ids = known_at(counted, Some(known));
    let waiting = Sentence::new().say("The leader is waiting for ");
    let waiting = waiting.then(waits_for(view.world.topic.commit_rule, counted, Some(known)));
    if let [id] = ids[..]
        && let Some(retry) = retries_at(view, id, leader)
    {
        // Rounded up, so that waiting until then is enough.
        let retry = duration((retry.0 + 999) / 1_000 * 1_000);
        return waiting.say(format!(", whose last fetch failed. The next one is due at about {retry}."));
    }
    let has_it = |id: &BrokerId| view.broker(*id).is_some_and(|at| at.log.log_end() > known);
    if ids.iter().all(has_it) {
        let (has, has_not) = if ids.len() == 1 { (" has", "hasn't") } else { (" have", "haven't") };
        let have = capital(so_many_of(&ids, ids.len())).say(has).say(" the record at offset ").span(offset(known));
        return have.say(format!(" but {has_not} confirmed it yet."));
    }
    waiting.say(" to confirm the record at offset ").span(offset(known)).say(".")
}

/// When a follower will fetch again, if its last fetch was lost or refused.
fn retries_at(view: PartitionView<'_>, id: BrokerId, leader: BrokerId) -> Option<Tick> {
    let follower = view.broker(id).filter(|follower| follower.node.process == Process::Up)?;
    let Role::Follower(following) = &follower.role else { return None };
    match following.fetch {
        _ if following.leader != leader => None,
        Asking::Asked(asked) => is_lost(view, asked).then(|| asked.give_up.plus_ms(FETCH_BACKOFF_MS)),
        Asking::BackOff { until } => Some(until),
        Asking::Idle | Asking::AwaitsMetadata => None,
    }
}

/// Why followers that can't fetch stay in sync, however long that lasts, while nothing is written.
fn cut_off(view: PartitionView<'_>, leader: BrokerId, counted: &[KnownReplica]) -> Option<Sentence> {
    if view.world.topic.commit_rule != CommitRule::InSyncReplicas || knows_too_much(view, counted) {
        return None;
    }
    let is_cut =
        |from: BrokerId, to: BrokerId| view.world.network.cut.contains_key(&Link { from: from.into(), to: to.into() });
    let followers = counted.iter().map(|replica| replica.broker);
    let ids: Vec<BrokerId> = followers.filter(|id| is_cut(*id, leader) || is_cut(leader, *id)).collect();
    let why = match ids.len() {
        0 => return None,
        1 => " is cut off but isn't missing any records, so the leader keeps it in the ISR.",
        _ => " are cut off but aren't missing any records, so the leader keeps them in the ISR.",
    };
    Some(capital(so_many_of(&ids, ids.len()).say(why)))
}

const AS_FAR_AS_KNOWN: &str = "As far as the leader knows, every in-sync replica is caught up.";

/// Whoever has lost records since its last fetch has not told the leader yet.
fn knows_too_much(view: PartitionView<'_>, replicas: &[KnownReplica]) -> bool {
    let has_lost =
        |known: &KnownReplica| view.broker(known.broker).is_some_and(|at| Some(at.log.log_end()) < known.log_end);
    replicas.iter().any(has_lost)
}

/// How far the log was read for the tables that there are.
fn built_from_log(world: &World) -> Option<Sentence> {
    let mut tables = world.consumers.values().filter_map(|reader| Some((reader.id, reader.folded.as_ref()?.offset)));
    let (first, to) = tables.next()?;
    if tables.clone().map(|(_, other)| other).eq([to]) {
        return Some(
            Sentence::new().say("Both tables are built from the records up to offset ").span(offset(to)).say("."),
        );
    }
    let built = subject(first);
    let built = built.say("'s table is built from the records up to offset ").span(offset(to));
    let built = tables.fold(built, |said, (next, to)| {
        said.say(", and ").span(endpoint(Endpoint::Consumer(next))).say("'s up to offset ").span(offset(to))
    });
    Some(capital(built.say(".")))
}

/// "broker 2, broker 3 and broker 4"; if one is enough, "broker 2 or broker 3".
fn so_many_of(ids: &[BrokerId], needed: usize) -> Sentence {
    let (last, said) = match needed {
        needed if needed >= ids.len() => (" and ", Sentence::new()),
        0 | 1 => (" or ", Sentence::new()),
        needed => (" and ", Sentence::new().say(format!("{needed} of "))),
    };
    ids.iter().enumerate().fold(said, |said, (place, id)| {
        let said = match place {
            0 => said,
            _ if place + 1 == ids.len() => said.say(last),
            _ => said.say(", "),
        };
        said.span(broker(*id))
    })
}

fn no_leader(view: PartitionView<'_>) -> Sentence {
    let say = Sentence::new();
    match last_fit(view) {
        _ if view.world.brokers.is_empty() => say.say("Nothing has happened yet."),
        Some(id) if view.world.process(id.into()) != Process::Up => {
            say.say("There is no leader until ").span(broker(id)).say(" is back.")
        }
        Some(id) if view.world.brokers.get(&id).is_some_and(|broker| !broker.duties.caught_up) => {
            say.say("There is no leader until ").span(broker(id)).say(" has finished starting.")
        }
        _ => say.say("There is no leader right now."),
    }
}

/// The one broker that the partition waits for, if nobody else may lead.
fn last_fit(view: PartitionView<'_>) -> Option<BrokerId> {
    let controller = view.active_controller()?;
    let partition = &controller.known.partition;
    let fit = if partition.isr.is_empty() { &partition.elr } else { &partition.isr };
    match fit.as_slice() {
        // Named or not, who is gone or begins anew does not lead yet.
        [id] if !controller.known.topic.unclean_elections => {
            let is_there =
                view.world.brokers.get(id).is_some_and(|at| at.process == Process::Up && at.duties.caught_up);
            (partition.leader.is_none() || !is_there).then_some(*id)
        }
        _ => None,
    }
}

/// What matters most where logs have diverged.
#[must_use]
pub fn differs_caption(at: BrokerId, from: Offset) -> Sentence {
    let differs = Sentence::new().noun(Noun::Follower, format!("Broker {at}"));
    differs.say("'s log differs from the leader's, starting at offset ").span(offset(from)).say(".")
}

/// Which of several partitions has most of the records, if one has.
#[must_use]
pub fn caption_of_partitions(world: &World) -> Sentence {
    let ends = |partition: PartitionId| {
        let view = world.partition(partition);
        // Records are there even while nobody leads.
        let length = |broker: BrokerView<'_>| broker.log.log_end().0 - broker.log.log_start.0;
        let longest = view.brokers().map(length).max();
        (partition, view.leader().map(|(leader, _)| length(leader)).or(longest).unwrap_or(0))
    };
    let ends: Vec<(PartitionId, i64)> = world.partitions_of_users().into_iter().map(ends).collect();
    let all: i64 = ends.iter().map(|(_, end)| *end).sum();
    let say = Sentence::new();
    // How records are spread is a question of one topic.
    let is_one_topic =
        ends.iter().all(|(partition, _)| ends.first().is_some_and(|(first, _)| first.topic == partition.topic));
    // A transaction's markers take up offsets, but aren't records.
    let all = if is_one_topic && !world.has_transactions() { all } else { 0 };
    match ends.iter().max_by_key(|(partition, end)| (*end, std::cmp::Reverse(*partition))) {
        Some((partition, most)) if all >= 4 && *most == all => {
            say.noun(Noun::Data, partition_first(*partition)).say(" has all ").noun(Noun::Data, all).say(" records.")
        }
        Some((partition, most)) if all >= 4 && *most * 2 > all => say
            .noun(Noun::Data, partition_first(*partition))
            .say(" has ")
            .noun(Noun::Data, most)
            .say(" of the ")
            .noun(Noun::Data, all)
            .say(" records."),
        _ if world.has_transactions() => say,
        _ => say.say("Each partition is a separate log with its own offsets."),
    }
}

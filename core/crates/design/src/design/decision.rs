//! What a design gives up, as questions to its author.

use super::attack::{Outcome, Verdict};
use super::knob::{Knob, Part};
use super::model::{Commit, Group, Rebalance};
use super::model_answer;
use super::promise::Promise;
use super::sizing::{ClusterLoad, Hop};
use super::units::{MILLION, percent, scaled, time};
use crate::command::Acks;
use crate::words::count;

/// A choice that hurts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TradeOff {
    pub knob: Knob,
    pub question: String,
}

impl TradeOff {
    /// The scene whose card is about it.
    #[must_use]
    pub fn scene(&self) -> &'static str {
        use Knob::*;
        match self.knob {
            Linger | Compression => "01a",
            Retention | Brokers | BrokerSize => "02",
            Commit => "02a",
            Key | Partitioner | Partitions | Consumers => "03",
            ReplicationFactor | Zones | RackAware => "04",
            Acks | MinInSync | UncleanElections | Elr => "05",
            Cleanup | DeleteRetention => "05a",
            Rebalance | Static | MaxPollRecords | MaxPollInterval => "07",
            Idempotence | MaxInFlight | Upserts => "08",
        }
    }
}

/// How much a choice hurts, from 0 to 100: how near it is to a limit, or else a rank.
pub(crate) type Pain = (u64, Knob, String);

/// The three choices that hurt most, each from another scene: broken promises by weight, and then the rest. Each comes
/// with a model answer. `more` are further candidates, with theirs.
pub(crate) fn answered_trade_offs(
    load: ClusterLoad<'_>,
    matters: impl Fn(&Hop) -> bool,
    verdicts: &[(Promise, Verdict)],
    more: Vec<(String, Pain)>,
) -> Vec<(TradeOff, String)> {
    let broken = verdicts.iter().filter_map(|(promise, verdict)| {
        let Outcome::Broken(_, knob) = verdict.outcome else { return None };
        let question = format!(
            "Your design breaks the promise \u{201c}{}\u{201d} What do you get in return, and who has to agree?",
            promise.says
        );
        Some((100 + u64::from(promise.weight), knob, question))
    });
    let mut pains: Vec<(String, Pain)> = broken.map(|pain| (model_answer::BROKEN_PROMISE.to_owned(), pain)).collect();
    pains.extend(more);
    for sizing in load.topics.iter().filter(|sizing| matters(sizing)) {
        let features = &sizing.design.features;
        let storage = features.local_retention_ms.is_none().then(|| storage(sizing));
        for pain in [durability(sizing), zones(sizing, load)].into_iter().chain(storage).chain([batching(sizing)]) {
            pains.push((model_answer::for_design(sizing, pain.1).to_owned(), pain));
        }
        for group in sizing.design.groups.iter().filter(|group| !features.is_share_group(group)) {
            for pain in consumers(sizing, group) {
                pains.push((model_answer::for_group(sizing, group, pain.1), pain));
            }
        }
    }
    let mut left: Vec<_> =
        pains.into_iter().map(|(answer, (pain, knob, question))| (pain, TradeOff { knob, question }, answer)).collect();
    let worst = std::iter::from_fn(|| {
        let (_, worst, answer) = left.iter().max_by_key(|(pain, ..)| *pain)?.clone();
        left.retain(|(_, other, _)| other.scene() != worst.scene());
        Some((worst, answer))
    });
    worst.take(3).collect()
}

fn durability(sizing: &Hop) -> Pain {
    let (acks, topic) = (sizing.design.producer.acks, &sizing.design.topic);
    if acks != Acks::All {
        return (
            90,
            Knob::Acks,
            format!(
                "With acks={acks}, one crash can lose records that the producer counts as sent. Why can you live with \
                 that?"
            ),
        );
    }
    if topic.unclean_elections {
        return (
            90,
            Knob::UncleanElections,
            "An unclean election keeps a partition running, but can drop acknowledged records. Why is uptime worth \
             more here?"
                .to_owned(),
        );
    }
    if topic.needs_in_sync() == 1 {
        return (
            85,
            Knob::MinInSync,
            "With a minimum of one copy in sync, a leader that has no followers left still accepts records. Why is \
             that better than refusing them?"
                .to_owned(),
        );
    }
    let down = count(sizing.brokers_to_spare() + 1, "broker");
    (
        70,
        Knob::MinInSync,
        format!(
            "With {down} down, writes can be refused. Why is that better than accepting them, and what do the \
             producers do in the meantime?"
        ),
    )
}

fn zones(sizing: &Hop, load: ClusterLoad<'_>) -> Pain {
    if !sizing.can_spare_a_zone() {
        return (
            65,
            Knob::Zones,
            "An outage in one zone stops this topic. How long can you afford to wait for it?".to_owned(),
        );
    }
    let [.., transfer] = load.costs();
    let share = scaled(transfer, MILLION, load.cost());
    (
        40 + share / 20_000,
        Knob::Zones,
        format!(
            "Copying records between zones makes up {} of the bill. What would a zone outage cost you without \
             those copies?",
            percent(share)
        ),
    )
}

fn storage(sizing: &Hop) -> Pain {
    let design = &sizing.design;
    if design.topic.cleanup.compacts() {
        return (
            75,
            Knob::Cleanup,
            "Compaction throws away every value but the last. Who might need the history, and where would they get it?"
                .to_owned(),
        );
    }
    let Some(used) = sizing.disk_bytes() else {
        return (
            95,
            Knob::Retention,
            "You keep every record forever. What will you do when the disks are full?".to_owned(),
        );
    };
    let (full, kept) = (scaled(used, MILLION, sizing.disk_size), design.label(Part::Topic, Knob::Retention));
    (
        (full / 10_000).min(100),
        Knob::Retention,
        format!(
            "You keep records for {kept}, which fills {} of a disk. What will you do about a bug that is found later \
             than that?",
            percent(full)
        ),
    )
}

fn batching(sizing: &Hop) -> Pain {
    let linger_ms = u64::from(sizing.design.producer.linger_ms);
    (
        linger_ms.min(72),
        Knob::Linger,
        format!(
            "A record waits up to {} in its producer, and is lost if that process crashes. Why is the saving worth it?",
            time(linger_ms)
        ),
    )
}

fn consumers(sizing: &Hop, group: &Group) -> Vec<Pain> {
    let mut pains = Vec::new();
    let (name, busy) = (&group.name, sizing.utilisation(group));
    let partitions = count(sizing.design.topic.partitions, "partition");
    pains.push((
        (busy / 10_000).min(100),
        Knob::Partitions,
        format!(
            "With {partitions}, a consumer in the {name} group is {} busy at the peak. What will you do when \
             traffic doubles?",
            percent(busy)
        ),
    ));
    pains.push(match group.commit {
        Commit::BeforeWork => (
            88,
            Knob::Commit,
            format!(
                "The {name} group skips records when a consumer crashes. Why is that better than processing them \
                 twice?"
            ),
        ),
        _ if sizing.is_atomic(group) => (
            68,
            Knob::Idempotence,
            format!(
                "The {name} group writes in transactions, so its readers wait for each commit. How long can they \
                 wait?"
            ),
        ),
        _ if sizing.ignores_repeats(group) => (
            45,
            Knob::Upserts,
            format!("The {name} group relies on upserts to ignore repeats. Where does each record's id come from?"),
        ),
        _ => (
            60,
            Knob::Commit,
            format!(
                "The {name} group repeats some work when a consumer crashes. Who would notice, and what would it \
                 cost?"
            ),
        ),
    });
    if group.is_static {
        pains.push((
            66,
            Knob::Static,
            format!(
                "While a static member of the {name} group is away, nobody reads its partitions. Why is that \
                 better than a rebalance?"
            ),
        ));
    } else if group.rebalance == Rebalance::Eager {
        pains.push((
            (2 * u64::from(group.consumers)).min(64),
            Knob::Rebalance,
            format!("The whole {name} group stops whenever a consumer joins or leaves. How often will that be?"),
        ));
    }
    pains
}

//! Model answers to the questions in `decision.rs`.

use super::knob::Knob;
use super::model::{Commit, Group};
use super::sizing::Hop;
use crate::words::count;

pub(super) const BROKEN_PROMISE: &str = "Name what you save, such as money or latency, and compare it with the cost of \
    one such failure. The people who rely on the promise have to agree. If you save nothing, fix the design.";

pub(super) fn for_design(sizing: &Hop, knob: Knob) -> &'static str {
    match knob {
        Knob::Acks => {
            "That is only acceptable if the source can send the records again, or if a small gap doesn't change the \
             result. In return, writes don't wait for the followers."
        }
        Knob::UncleanElections => {
            "It is only worth more if new records matter more than old ones, as in live monitoring. Consumers must \
             also cope with a log that loses records they have already read."
        }
        Knob::MinInSync if sizing.design.topic.needs_in_sync() == 1 => {
            "It is only better if the source can't hold on to a refused record, so that it would be lost anyway. \
             Otherwise, require two copies: you can retry a refused write, but nobody reports a lost one."
        }
        Knob::MinInSync => {
            "A refused write can be retried, but an acknowledged one that is lost goes unnoticed. Producers buffer \
             and retry until delivery.timeout.ms runs out. After that, the application must keep the record or \
             reject the request."
        }
        Knob::Zones if sizing.can_spare_a_zone() => {
            "Without them, the topic would stop until the zone came back, and lose data if it never did. Compare that \
             with the monthly cost. Compression makes the copies cheaper."
        }
        Knob::Zones => {
            "Only as long as the sources can hold their records and the readers can do without them. A zone outage \
             can last hours, and a producer's buffer won't. If that is too long, spread the replicas over three zones."
        }
        Knob::Cleanup => {
            "Audits, debugging and any reader that needs every change. They can't rely on this topic, so also write \
             the changes to an uncompacted topic or an archive."
        }
        Knob::Retention if sizing.disk_bytes().is_none() => {
            "Act before then, because a full disk takes its replicas offline. More brokers only buy time. Set a \
             retention limit, and keep older records in an archive or in tiered storage."
        }
        Knob::Retention => {
            "Kafka can't replay what it has deleted, so the repair has to come from the source or an archive. If \
             there is neither, keep records longer. Tiered storage allows that without larger disks."
        }
        _ => {
            "Fuller batches need fewer requests and compress better. The waiting records haven't been acknowledged, \
             so an application that checks its acknowledgements can send them again."
        }
    }
}

pub(super) fn for_group(sizing: &Hop, group: &Group, knob: Knob) -> String {
    let answer = match knob {
        Knob::Partitions => return doubled_traffic(sizing, group),
        Knob::Commit if group.commit == Commit::BeforeWork => {
            "It is only better if a repeat does more harm than a gap, and the receiver can't detect repeats. \
             Usually it can, given a unique id, and then you should commit after the work."
        }
        Knob::Commit => {
            "Whoever receives the results sees everything since the last commit a second time. Committing more often \
             means fewer repeats. Only a unique id that the receiver checks makes them harmless."
        }
        Knob::Idempotence => {
            "Normally they wait for one transaction. After a crash, they wait until the producer restarts or \
             transaction.timeout.ms runs out, so that timeout has to be one that they can tolerate."
        }
        Knob::Upserts => {
            "From the source, which should assign it once, before the first send. An id that the consumer makes up \
             changes with each repeat, and an offset changes if the application sends the record again."
        }
        Knob::Static => {
            "A quick restart pauses only that member's partitions, and saves two rebalances. But if the member never \
             returns, its partitions wait for the whole session timeout."
        }
        _ => {
            "Twice per consumer in each rolling deployment, plus every crash and every change of size. Cooperative \
             rebalancing or the new protocol would pause only the partitions that move."
        }
    };
    answer.to_owned()
}

fn doubled_traffic(sizing: &Hop, group: &Group) -> String {
    let is_too_much = |share| sizing.at_peak(share).scaled(2, 1) > sizing.consumer_speed(group);
    let advice = if sizing.consumer_load(group).scaled(2, 1) <= sizing.consumer_speed(group) {
        "It can handle twice the load as it is, so just watch its lag."
    } else if sizing.key().is_some_and(|key| is_too_much(key.hottest())) {
        "Adding more of either won't help, because the busiest key alone would overload a consumer. Use a finer key, \
         or speed up the work."
    } else if is_too_much(sizing.fullest()) {
        "More consumers alone won't be enough: a partition has only one reader in the group, and a single partition \
         would overload it. Speed up the work, or add partitions too. New partitions move keys, which can break \
         their order, so add them early."
    } else {
        "Add consumers, up to one per partition. That is enough for twice the load, and no key has to move."
    };
    let (consumers, partitions) =
        (count(group.consumers, "consumer"), count(sizing.design.topic.partitions, "partition"));
    format!("The group has {consumers} for {partitions}. {advice}")
}

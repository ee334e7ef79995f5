//! The table of what a summary has checked, and what was abnormal about a signal.

use super::client_name;
use crate::narration::{count, duration, sentence_case};
use crate::summary::{Anomaly, Client, NoFailover, Signal};

pub(super) fn label(signal: Signal) -> &'static str {
    match signal {
        Signal::OfflinePartitions => "Offline partitions",
        Signal::UnderReplicatedPartitions => "Under-replicated partitions",
        Signal::IsrShrinks => "ISR shrinks",
        Signal::Rebalances => "Rebalances",
        Signal::GroupsWithGrowingLag => "Groups with growing lag",
        Signal::UnreadTopics => "Unread topics",
        Signal::AutoCreatedTopics => "Automatically created topics",
        Signal::PartitionsPastRetention => "Partitions past their retention",
    }
}

pub(super) fn explain(anomaly: Anomaly) -> String {
    let how_long = |times: usize, ms: i64| match times {
        1 => format!("for {}", duration(ms)),
        _ => format!("{times} times, for {} in all", duration(ms)),
    };
    match anomaly {
        Anomaly::Offline { partition, times, ms, is_ongoing, no_failover } => {
            let why = match no_failover {
                Some(NoFailover::SingleReplica) => " It has only one replica, so no other broker can take over.",
                Some(NoFailover::NoController) => " The cluster has no controller, so nothing elects another leader.",
                None => "",
            };
            let was = if is_ongoing { "has been" } else { "was" };
            format!("Partition {partition} {was} offline {}.{why}", how_long(times, ms))
        }
        Anomaly::UnderReplicated { partition, in_sync, replicas, times, ms, is_ongoing: true } => format!(
            "Partition {partition} has been under-replicated {}. Its ISR has {in_sync} of {replicas} replicas{}.",
            how_long(times, ms),
            if in_sync == 1 { ", so new records have only one copy" } else { "" }
        ),
        Anomaly::UnderReplicated { partition, in_sync, replicas, times, ms, .. } => format!(
            "Partition {partition} was under-replicated {}. At worst, its ISR {}.",
            how_long(times, ms),
            if in_sync == 1 { "was the leader alone".into() } else { format!("had {in_sync} of {replicas} replicas") }
        ),
        Anomaly::Rebalances { count, ms, restless } => format!(
            "It rebalanced {count} times in {}.{}",
            duration(ms),
            restless.map(|(id, times)| format!(" Consumer {id} left it {times} times.")).unwrap_or_default()
        ),
        Anomaly::LagGrew { records, ms } => {
            format!("Its lag grew for {}, to {}, and then stopped growing.", duration(ms), count(records, "record"))
        }
        Anomaly::Unread { topic, records, idle } => {
            let idle = idle.map(|(group, awaited)| {
                format!(
                    " {} is waiting for topic {awaited}, which has none.",
                    sentence_case(client_name(Client::Group(group)))
                )
            });
            format!("Nobody reads topic {topic}, which got {}.{}", count(records, "record"), idle.unwrap_or_default())
        }
        Anomaly::AutoCreated { topic, partitions, replicas } => format!(
            "Topic {topic} was created automatically when a client asked for it, with {} and a replication factor of \
             {replicas}.",
            count(partitions, "partition")
        ),
        Anomaly::Unordered { producer } => format!(
            "It read producer {producer}'s records in another order than they were sent. Without keys, they went to \
             different partitions, and Kafka only keeps the order within each."
        ),
    }
}

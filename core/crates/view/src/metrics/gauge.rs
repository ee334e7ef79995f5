//! What each process reports at a moment.

use super::{Meter, Metric, Reading};
use crate::ids::{Endpoint, Offset};
use crate::world::{Broker, Controller, Leading, Process, Role, Wants, World};
use litemap::LiteMap;

/// Over all partitions: what is counted is added up, and of what is behind the farthest counts.
pub(super) fn read(metric: Metric, world: &World, meter: &Meter) -> Vec<Reading> {
    let partitions = world.partitions();
    if partitions.len() == 1 || !is_of_partition(metric) {
        return read_shown(metric, world, meter);
    }
    let mut all: LiteMap<Endpoint, i64> = LiteMap::new();
    for partition in partitions {
        for Reading { of, value } in read_shown(metric, &world.showing(partition), meter) {
            let so_far = all.entry(of).or_insert(0);
            *so_far = if metric.is_lag() { value.max(*so_far) } else { so_far.saturating_add(value) };
        }
    }
    all.into_iter().map(|(of, value)| Reading { of, value }).collect()
}

/// Whether each partition has a value of its own.
fn is_of_partition(metric: Metric) -> bool {
    metric.is_lag()
        || matches!(
            metric,
            Metric::LeaderCount
                | Metric::UnderReplicatedPartitions
                | Metric::UnderMinIsrPartitionCount
                | Metric::AtMinIsrPartitionCount
                | Metric::ProducePurgatorySize
                | Metric::FetchPurgatorySize
                | Metric::OfflinePartitionsCount
                | Metric::PreferredReplicaImbalanceCount
        )
}

/// Of the partition that the world shows.
fn read_shown(metric: Metric, world: &World, meter: &Meter) -> Vec<Reading> {
    let told = |end| meter.told_of(world.shown(), end);
    match metric {
        Metric::RecordErrors => {
            let producers = world.producers.keys().map(|id| Endpoint::Producer(*id));
            producers.map(|of| Reading { of, value: meter.count(metric, of) }).collect()
        }
        Metric::RecordsLag => world
            .consumers
            .values()
            .filter(|consumer| consumer.assigned)
            .filter_map(|consumer| {
                let of = Endpoint::Consumer(consumer.id);
                Some(Reading { of, value: below(consumer.position, told(of)?) })
            })
            .collect(),
        Metric::ActiveControllerCount
        | Metric::OfflinePartitionsCount
        | Metric::PreferredReplicaImbalanceCount
        | Metric::FencedBrokerCount
        | Metric::ActiveBrokerCount
        | Metric::UncleanLeaderElections
        | Metric::ElectionsFromElr => {
            let works = world.controllers.values().filter(|controller| controller.process == Process::Up);
            works
                .map(|controller| Reading { of: controller.id.into(), value: at_controller(metric, controller, meter) })
                .collect()
        }
        _ => {
            let works = world.brokers.values().filter(|broker| broker.process == Process::Up);
            works
                .filter_map(|broker| {
                    Some(Reading {
                        of: broker.id.into(),
                        value: at_broker(metric, broker, meter, told(broker.id.into()))?,
                    })
                })
                .collect()
        }
    }
}

fn below(place: Offset, mark: Offset) -> i64 {
    mark.0.saturating_sub(place.0).max(0)
}

fn at_controller(metric: Metric, controller: &Controller, meter: &Meter) -> i64 {
    let (partition, brokers) = (&controller.image.partition, controller.image.brokers.values());
    let count = match metric {
        Metric::ActiveControllerCount => usize::from(controller.is_active()),
        Metric::OfflinePartitionsCount => usize::from(partition.leader.is_none()),
        Metric::PreferredReplicaImbalanceCount => usize::from(partition.leader != partition.replicas.first().copied()),
        Metric::FencedBrokerCount => brokers.filter(|known| known.fenced).count(),
        Metric::ActiveBrokerCount => brokers.filter(|known| !known.fenced).count(),
        _ => return meter.count(metric, controller.id.into()),
    };
    i64::try_from(count).unwrap_or(i64::MAX)
}

/// `told` is the last high watermark that it heard of, as a follower.
fn at_broker(metric: Metric, broker: &Broker, meter: &Meter, told: Option<Offset>) -> Option<i64> {
    let leading = match &broker.role {
        Role::Leader(leading) => Some(leading),
        Role::Follower(_) | Role::None => None,
    };
    let of_leader = |count: fn(&Broker, &Leading) -> usize| {
        Some(i64::try_from(leading.map_or(0, |leading| count(broker, leading))).unwrap_or(i64::MAX))
    };
    match metric {
        Metric::LeaderCount => of_leader(|_, _| 1),
        Metric::UnderReplicatedPartitions => {
            // Who is being added does not count yet (`OngoingReassignmentState.replicationFactor`).
            of_leader(|broker, leading| {
                let partition = &broker.image.partition;
                usize::from(in_sync(leading) < partition.replicas.len().saturating_sub(partition.adding.len()))
            })
        }
        Metric::UnderMinIsrPartitionCount => {
            of_leader(|broker, leading| usize::from(in_sync(leading) < broker.image.min_in_sync()))
        }
        Metric::AtMinIsrPartitionCount => {
            of_leader(|broker, leading| usize::from(in_sync(leading) == broker.image.min_in_sync()))
        }
        Metric::ProducePurgatorySize => of_leader(|_, leading| waiting(leading, true)),
        Metric::FetchPurgatorySize => of_leader(|_, leading| waiting(leading, false)),
        Metric::LastAppliedRecordOffset => Some(broker.image.end.0 - 1),
        Metric::ConsumerLag => lag(broker, told),
        Metric::MaxLag => Some(lag(broker, told).unwrap_or(0)),
        _ => Some(meter.count(metric, broker.id.into())),
    }
}

fn in_sync(leading: &Leading) -> usize {
    leading.isr.committed.len()
}

fn waiting(leading: &Leading, produces: bool) -> usize {
    let is_produce = |wants: &Wants| matches!(wants, Wants::HighWatermark { .. });
    leading.waiting.iter().filter(|waiting| is_produce(&waiting.wants) == produces).count()
}

/// A leader fetches from nobody.
fn lag(broker: &Broker, told: Option<Offset>) -> Option<i64> {
    let Role::Follower(_) = &broker.role else { return None };
    Some(below(broker.log.log_end(), told?))
}

//! What each process reports at a moment.

use super::{Meter, Metric, Reading};
use crate::ids::{Endpoint, Offset};
use crate::state::Known;
use crate::world::{BrokerView, Controller, Leading, PartitionView, Process, Role, Wants};
use litemap::LiteMap;

/// Over all partitions: what is counted is added up, and of what is behind the farthest counts.
pub(super) fn read(metric: Metric, view: PartitionView<'_>, meter: &Meter) -> Vec<Reading> {
    let partitions = view.world.partitions();
    if partitions.len() == 1 || !is_of_partition(metric) {
        return read_partition(metric, view, meter);
    }
    let mut all: LiteMap<Endpoint, i64> = LiteMap::new();
    for partition in partitions {
        for Reading { of, value } in read_partition(metric, view.world.partition(partition), meter) {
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

fn read_partition(metric: Metric, partition: PartitionView<'_>, meter: &Meter) -> Vec<Reading> {
    let world = partition.world;
    let told = |end| meter.told_of(partition.id, end);
    match metric {
        Metric::RecordErrors => {
            let producers = world.producers.keys().map(|id| Endpoint::Producer(*id));
            producers.map(|of| Reading { of, value: meter.count(metric, of) }).collect()
        }
        Metric::RecordsLag => partition
            .state
            .places
            .iter()
            .filter(|(_, place)| place.assigned)
            .filter_map(|(id, place)| {
                let of = Endpoint::Consumer(*id);
                Some(Reading { of, value: below(place.position, told(of)?) })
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
                .filter_map(|controller| {
                    let of = controller.id.into();
                    Some(Reading {
                        of,
                        value: at_controller(metric, controller, partition.state.known.get(&of)?, meter),
                    })
                })
                .collect()
        }
        _ => {
            let works = world.brokers.values().filter(|broker| broker.process == Process::Up);
            works
                .filter_map(|broker| {
                    let of = broker.id.into();
                    let value = match metric {
                        Metric::LastAppliedRecordOffset => broker.image.end.0 - 1,
                        Metric::FetchPurgatorySize => {
                            at_broker(metric, partition.broker(broker.id)?, meter, None)?
                                + i64::try_from(partition.implied_fetches(broker.id)).ok()?
                        }
                        _ => at_broker(metric, partition.broker(broker.id)?, meter, told(of))?,
                    };
                    Some(Reading { of, value })
                })
                .collect()
        }
    }
}

fn below(place: Offset, mark: Offset) -> i64 {
    mark.0.saturating_sub(place.0).max(0)
}

fn at_controller(metric: Metric, controller: &Controller, known: &Known, meter: &Meter) -> i64 {
    let (partition, brokers) = (&known.partition, controller.image.brokers.values());
    let count = match metric {
        Metric::ActiveControllerCount => usize::from(controller.is_active()),
        Metric::OfflinePartitionsCount => usize::from(partition.is_known() && partition.leader.is_none()),
        Metric::PreferredReplicaImbalanceCount => usize::from(partition.leader != partition.replicas.first().copied()),
        Metric::FencedBrokerCount => brokers.filter(|known| known.fenced).count(),
        Metric::ActiveBrokerCount => brokers.filter(|known| !known.fenced).count(),
        _ => return meter.count(metric, controller.id.into()),
    };
    i64::try_from(count).unwrap_or(i64::MAX)
}

/// `told` is the last high watermark that it heard of, as a follower.
fn at_broker(metric: Metric, broker: BrokerView<'_>, meter: &Meter, told: Option<Offset>) -> Option<i64> {
    let leading = match &broker.role {
        Role::Leader(leading) => Some(leading),
        Role::Follower(_) | Role::None => None,
    };
    let of_leader = |count: fn(BrokerView<'_>, &Leading) -> usize| {
        Some(i64::try_from(leading.map_or(0, |leading| count(broker, leading))).unwrap_or(i64::MAX))
    };
    match metric {
        Metric::LeaderCount => of_leader(|_, _| 1),
        Metric::UnderReplicatedPartitions => {
            // Who is being added does not count yet (`OngoingReassignmentState.replicationFactor`).
            of_leader(|broker, leading| {
                let partition = &broker.known.partition;
                usize::from(in_sync(leading) < partition.replicas.len().saturating_sub(partition.adding.len()))
            })
        }
        Metric::UnderMinIsrPartitionCount => {
            of_leader(|broker, leading| usize::from(in_sync(leading) < broker.known.min_in_sync()))
        }
        Metric::AtMinIsrPartitionCount => {
            of_leader(|broker, leading| usize::from(in_sync(leading) == broker.known.min_in_sync()))
        }
        Metric::ProducePurgatorySize => of_leader(|_, leading| waiting(leading, true)),
        Metric::FetchPurgatorySize => of_leader(|_, leading| waiting(leading, false)),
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
fn lag(broker: BrokerView<'_>, told: Option<Offset>) -> Option<i64> {
    let Role::Follower(_) = &broker.role else { return None };
    Some(below(broker.log.log_end(), told?))
}

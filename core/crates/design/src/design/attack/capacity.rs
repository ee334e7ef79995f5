//! Promises about amounts. The formulas of [`Hop`] judge them, and a world shows those that it can.

use super::trial::{READER, producer, script, writer};
use super::{Failure, Finding};
use crate::command::BROKERS_MOST;
use crate::design::knob::{Knob, Part};
use crate::design::model::BrokerSize;
use crate::design::sizing::{ClusterLoad, Hop, Spread};
use crate::design::units::{HOUR_MS, MILLION, bytes, dollars, percent, scaled, time};
use crate::words::count;

pub(crate) const BUSIEST_LOAD: &str = "the busiest consumer's load";

pub(crate) fn calculated(says: &str) -> Finding {
    Finding::kept(format!("{says} This is a calculation, not a run."))
}

fn busiest_group(sizing: &Hop) -> Option<usize> {
    (0..sizing.design.groups.len()).max_by_key(|group| sizing.utilisation(&sizing.design.groups[*group]))
}

/// Why a group falls behind, starting with the cause that is hardest to remove.
fn overloads(sizing: &Hop, place: usize) -> impl Iterator<Item = Failure> {
    let group = &sizing.design.groups[place];
    let loads = [
        (Failure::HotKey(place), sizing.key().map(|key| sizing.at_peak(key.hottest())).unwrap_or_default()),
        (Failure::HotPartition(place), sizing.at_peak(sizing.fullest())),
        (Failure::Lagging(place), sizing.consumer_load(group)),
    ];
    let speed = sizing.consumer_speed(group);
    loads.into_iter().filter(move |(_, load)| *load > speed).map(|(failure, _)| failure)
}

pub(crate) fn keeps_up(sizing: &Hop) -> Finding {
    let groups = &sizing.design.groups;
    let Some(place) = busiest_group(sizing) else { return calculated("No group reads this topic.") };
    let (group, name) = (&groups[place], &groups[place].name);
    if !sizing.demand(group).falls_behind() {
        return calculated(&format!(
            "At the peak, the busiest consumer (in the {name} group) is {} busy.",
            percent(sizing.utilisation(group))
        ));
    }
    let (load, speed) = (sizing.consumer_load(group), sizing.consumer_speed(group));
    let failure = overloads(sizing, place).next().unwrap_or(Failure::Lagging(place));
    let (part, knob, why) = match (failure, sizing.key()) {
        (Failure::HotKey(_), Some(key)) => (
            Part::Producer,
            Knob::Key,
            format!("One {} alone sends more than that, and a key can't be split.", key.name),
        ),
        (Failure::HotPartition(_), _) => {
            (Part::Topic, Knob::Partitions, "Even a single partition is too much for it.".to_owned())
        }
        _ => (
            Part::Group(place),
            Knob::Consumers,
            format!("It has to read {}.", count(sizing.partitions_each(group), "partition")),
        ),
    };
    let says = format!(
        "At the peak, a consumer in the {name} group gets {load} records a second but can only process {speed}. {why}"
    );
    // Enough records for the consumer to end up three behind, as far as anybody would watch.
    let records = scaled(load.0, 3, load.excess_over(speed).0).clamp(6, 40);
    let sends: String = (1..=records).map(|number| format!("send p1 value={number}\nwait 100\n")).collect();
    let (writer, work_ms) = (writer(&sizing.design), scaled(load.0, 100, speed.0).min(HOUR_MS));
    let script = script![
        "version 1",
        "cluster brokers=1",
        "network latency.ms=1",
        "{writer}",
        "{READER} max.poll.records=1 work.ms={work_ms}",
        "mark show",
        "{sends}"
    ];
    let slowed = format!(
        "This is that consumer in slow motion, with all its traffic in one partition. A record arrives every 100 ms \
         and takes {} to process.",
        time(work_ms)
    );
    let finding = Finding::broken(failure, part, knob, says)
        .hiding((0..groups.len()).flat_map(|place| overloads(sizing, place)))
        .measured(BUSIEST_LOAD, sizing.utilisation(group), percent);
    finding.shown_by(
        script,
        &[
            &slowed,
            &format!("{records} records have been sent, and the consumer is falling further and further behind."),
        ],
    )
}

/// For a topic whose only reader is a share group.
pub(crate) fn share_group_keeps_up(sizing: &Hop) -> Finding {
    let group = &sizing.design.groups[0];
    let (demand, name, spread) = (sizing.demand(group), &group.name, sizing.spread_in_words(group));
    let [load, speed] = [demand.load, demand.speed];
    let says = format!(
        "At the peak, a consumer in the {name} group gets {load} records a second and can process {speed}. {spread}"
    );
    if !demand.falls_behind() {
        return calculated(&says);
    }
    let Spread { members, assigned, working } = sizing.spread(group);
    let is_too_much = |share| sizing.at_peak(share) > demand.speed.scaled(working, 1);
    let (part, knob) = if working < assigned {
        (Part::Group(0), Knob::MaxPollRecords)
    } else if demand.speed.scaled(members, 1) < sizing.peak {
        (Part::Group(0), Knob::Consumers)
    } else {
        (Part::Topic, Knob::Partitions)
    };
    Finding::broken(Failure::Lagging(0), part, knob, says)
        .hiding(sizing.key().filter(|key| is_too_much(key.hottest())).map(|_| Failure::HotKey(0)))
        .hiding(is_too_much(sizing.fullest()).then_some(Failure::HotPartition(0)))
        .measured(BUSIEST_LOAD, demand.utilisation(), percent)
}

/// More brokers only help if there are partitions for them.
fn too_small(load: ClusterLoad<'_>, failure: Failure, says: String) -> Finding {
    match load.topics.iter().all(|topic| topic.partitions_in_use() < load.cluster.brokers.len()) {
        true => {
            Finding::broken(failure, Part::Topic, Knob::Partitions, format!("{says} Some brokers lead no partition."))
        }
        false => Finding::broken(failure, Part::Cluster, Knob::Brokers, says),
    }
}

fn network_full(load: ClusterLoad<'_>, used: u64, says: String) -> Finding {
    let share = scaled(used, MILLION, load.cluster.size.network());
    too_small(load, Failure::NetworkFull, says).measured("network use", share, percent)
}

fn keeps_growing(load: ClusterLoad<'_>) -> Finding {
    let knob = if load.largest().is_some_and(|it| it.design.topic.cleanup.deletes()) {
        Knob::Retention
    } else {
        Knob::Cleanup
    };
    Finding::broken(Failure::UnboundedLog, Part::Topic, knob, "No record is ever removed, so the disks fill up.".into())
        .hiding([Failure::DiskFull, Failure::NetworkFull, Failure::OverLimit])
}

pub(crate) fn fits(load: ClusterLoad<'_>) -> Finding {
    let size = load.cluster.size;
    let Some(used) = load.disk_bytes() else { return keeps_growing(load) };
    let [needs, disk, moves, network] = [used, load.disk_size(), load.network(), size.network()].map(bytes);
    let growth = load.growth_in_words();
    let is_network_full = load.network() > size.network();
    if used > load.disk_size() {
        let says =
            format!("The fullest broker needs {needs} of disk but has {disk}.{growth} Add capacity, or store less.");
        return too_small(load, Failure::DiskFull, says)
            .hiding(is_network_full.then_some(Failure::NetworkFull))
            .measured("disk use", scaled(used, MILLION, load.disk_size()), percent);
    }
    if is_network_full {
        let says = format!(
            "At the peak, the busiest broker needs {moves}/s of bandwidth but has {network}/s. Add capacity, or send \
             fewer bytes."
        );
        return network_full(load, load.network(), says);
    }
    calculated(&format!(
        "With all brokers up, each uses at most {needs} of its {disk} disk, and {moves}/s of its \
         {network}/s network.{growth}"
    ))
}

pub(crate) fn recovers(load: ClusterLoad<'_>, hours: u16) -> Finding {
    if load.topics.iter().any(|topic| topic.failover_ms().is_none()) {
        let says = "There is no second copy to recover from.".to_owned();
        return Finding::broken(Failure::NoCopyLeft, Part::Topic, Knob::ReplicationFactor, says).hiding([
            Failure::UnboundedLog,
            Failure::NetworkFull,
            Failure::OverLimit,
        ]);
    }
    if load.disk_bytes().is_none() {
        return keeps_growing(load);
    }
    let (used, limit) = (load.network_degraded(), load.cluster.size.network());
    let traffic =
        format!("With one broker down, another needs {}/s at the peak and has {}/s.", bytes(used), bytes(limit));
    match load.recovery_ms().filter(|_| used <= limit) {
        Some(ms) if ms <= u64::from(hours) * HOUR_MS => {
            calculated(&format!("{traffic} A new broker catches up in {}.", time(ms)))
        }
        Some(ms) => {
            let says = format!("A new broker takes {} to copy what the lost one had.", time(ms));
            too_small(load, Failure::OverLimit, says).measured("the time to replace a broker", ms, time)
        }
        None => network_full(load, used, traffic).hiding([Failure::OverLimit]),
    }
}

pub(crate) fn latency(sizing: &Hop, limit_ms: u32) -> Finding {
    let design = &sizing.design;
    let (replicas, limit_ms) = (design.topic.replication_factor, u64::from(limit_ms));
    let (ms, whom) = (sizing.latency_ms(replicas), sizing.waits_for(replicas));
    let (batch_ms, queue_ms, trip_ms) =
        (sizing.batch_wait_ms(), sizing.queue_ms(replicas), sizing.round_trip_ms(replicas));
    let [total, batch, queue, trip] = [ms, batch_ms, queue_ms, trip_ms].map(time);
    let says = match (queue_ms, trip_ms) {
        (_, 0) => format!("A record spends {total} in its batch, and nobody waits for a reply."),
        (0, _) => format!("A write takes {total}: {batch} in its batch, and {trip} waiting for {whom}."),
        _ => format!(
            "At the peak, a write takes up to {total}: {batch} in its batch, {queue} behind earlier requests on its \
             connection, and {trip} waiting for {whom}."
        ),
    };
    if ms <= limit_ms {
        return calculated(&says);
    }
    // Lingering for one turn of the connection keeps a queue from forming.
    let needed_linger_ms = if queue_ms > 0 { sizing.turn_us(replicas).div_ceil(1_000) } else { 0 };
    let (part, knob) = match needed_linger_ms + trip_ms <= limit_ms {
        true if needed_linger_ms > 0 && needed_linger_ms <= design.producer.linger_ms.into() => {
            (Part::Topic, Knob::Partitions)
        }
        true => (Part::Producer, Knob::Linger),
        false if design.cluster.zones().len() > 1 => (Part::Cluster, Knob::Zones),
        false => (Part::Producer, Knob::Acks),
    };
    let finding = Finding::broken(Failure::OverLimit, part, knob, says).measured("the write latency", ms, time);
    if queue_ms > 0 {
        // Simulated brokers handle a connection's requests concurrently, so a run can't show the queue.
        return finding;
    }
    let steps = [
        if sizing.batches_fill_early() {
            "The record waits until its batch is full. Here, a shorter linger.ms stands in for the other records."
        } else {
            "The record waits in its batch for linger.ms."
        },
        &format!("Then it is sent, and the producer waits for {whom}."),
        &format!("That took {}, but the limit is {limit_ms} ms.", time(ms)),
    ];
    finding.shown_by(single_write(sizing), &steps)
}

/// One record under average traffic, from its batch to its acknowledgement.
pub(crate) fn single_write(sizing: &Hop) -> String {
    let (mut shown, replicas) = (sizing.design.clone(), sizing.design.topic.replication_factor);
    shown.producer.linger_ms = u32::try_from(sizing.batch_wait_ms()).unwrap_or(u32::MAX);
    let (brokers, hop_ms, producer) = (usize::from(replicas).min(BROKERS_MOST), sizing.hop_ms(), producer(&shown, 1));
    let ms = sizing.latency_ms(replicas);
    script![
        "version 1",
        "cluster brokers={brokers}",
        "network latency.ms={hop_ms}",
        "{producer}",
        "wait 100",
        "mark show",
        "send p1 key=ada value=+50",
        "wait {ms}"
    ]
}

pub(crate) fn budget(load: ClusterLoad<'_>, limit: u32) -> Finding {
    let [brokers, consumers, transfer] = load.costs();
    let transfer = transfer + load.read_cost().unwrap_or(0);
    let store = load.store_cost().map(|cost| format!(" {} for the remote store,", dollars(cost))).unwrap_or_default();
    let says = format!(
        "It costs {} a month: {} for brokers,{store} {} for consumers and {} for traffic between zones.",
        dollars(load.cost()),
        dollars(brokers),
        dollars(consumers),
        dollars(transfer)
    );
    if load.cost() <= limit.into() {
        return Finding::kept(says);
    }
    let groups: Vec<_> = load.groups().collect();
    let (part, knob) = match (0..groups.len()).max_by_key(|place| groups[*place].consumers) {
        _ if load.store_cost() > Some(brokers.max(consumers).max(transfer)) => (Part::Topic, Knob::Retention),
        Some(largest) if consumers > brokers.max(transfer) => (Part::Group(largest), Knob::Consumers),
        _ if transfer > brokers => (Part::Cluster, Knob::Zones),
        _ if load.cluster.size == BrokerSize::Small => (Part::Cluster, Knob::Brokers),
        _ => (Part::Cluster, Knob::BrokerSize),
    };
    Finding::broken(Failure::OverLimit, part, knob, says).measured("the monthly cost", load.cost(), dollars)
}

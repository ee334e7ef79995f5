//! The summary's signals against a second reading, which looks at the world as an operator's dashboard would.
//!
//! `./lab soak --signals --seeds A..B` plays more runs.

use std::collections::{BTreeMap, BTreeSet};

use kafka_lab_analysis::summary::{Anomaly, Cause, FindingKind, GroupCause, Signal, Summary};
use kafka_lab_analysis::words::describe_summary;
use kafka_lab_model::ids::{BrokerId, Endpoint, GroupId, PartitionId};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::{ClusterEvent, ControllerEvent, EventKind, GroupEvent, ProcessEvent};
use kafka_lab_sim::groups::GroupPhase;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::{MetadataRecord, World};

use super::evidence::random_commands;
use super::{choose, play, seeds};

/// Its traffic is within what its consumers can do. `@` stands for three of [`TROUBLES`].
const SHOP: &str = "version 4
    cluster brokers=3 default.replication.factor=3 replica.lag.time.max.ms=2s offsets.topic.num.partitions=1 \
      transaction.state.log.num.partitions=1
    topic orders partitions={1|2|3}; topic archive retention.ms=1m; producer shop {|acks=1}; producer other
    consumer first group.id=mail topic=orders auto.offset.reset=earliest max.poll.records=2 work.ms={0|20|100}
    {|consumer second group.id=mail topic=orders auto.offset.reset=earliest max.poll.records=2}
    {|share-consumer worker group.id=jobs topic=orders max.poll.records=2 work.ms=100}
    wait 7s; traffic shop topic=orders rate={1|2} {|keys=5}; wait {1s|5s}; @; traffic shop rate=0; wait 3s";

const TROUBLES: &str = "{stop 2; wait 2s; start 2; wait 2s|crash 3; wait 11s|hold 2-1; wait 4s; release 2-1; wait 1s|\
    work first ms=4000; wait 50s|work first ms=4000; wait 50s; work first ms=0; wait 9s|\
    send other topic=ordres; wait 1s|\
    share-consumer slow group.id=reviews topic=orders max.poll.records=1 work.ms=4000; wait 58s|\
    close first; wait 4s; start first; wait 4s; close first; wait 4s; start first; wait 4s|\
    stop 1; stop 2; stop 3; wait 2s; start 1; start 2; start 3; wait 4s|\
    traffic shop rate=0; send other topic=archive key=a timestamp=1h; wait 12m}";

fn shop(seed: u64, troubles: usize) -> String {
    let script = SHOP.replace('@', &vec![TROUBLES; troubles].join("; "));
    choose(&script, seed).replace(';', "\n")
}

#[derive(Default)]
struct Dashboard {
    offline: BTreeSet<PartitionId>,
    under_replicated: BTreeSet<PartitionId>,
    isrs: BTreeMap<PartitionId, Vec<BrokerId>>,
    shrinks: usize,
    generations: BTreeMap<GroupId, BTreeSet<i32>>,
    /// Each group's lag, every 15 s.
    lags: BTreeMap<String, Vec<i64>>,
}

impl Dashboard {
    fn of(run: &Run) -> Self {
        let (mut dashboard, mut world, mut next_sample_ms) = (Dashboard::default(), World::clone(&run.world_at(0)), 0);
        for event in run.events() {
            world.apply_event(event);
            match event.kind {
                EventKind::Cluster(ClusterEvent::ClusterStarted(_)) => {
                    let isr = |id| Some((id, world.registration(id)?.isr.clone()));
                    dashboard.isrs = world.partition_views().filter_map(|view| isr(view.id)).collect();
                }
                EventKind::Controller(ControllerEvent::MetadataAppended { controller, ref record, .. })
                    if matches!(**record, MetadataRecord::Partition(_) | MetadataRecord::PartitionChange { .. }) =>
                {
                    let id = event.partition.unwrap_or(PartitionId::FIRST);
                    let now = &world.partition(id).controller(controller).expect("its writer").known.partition;
                    let before = dashboard.isrs.insert(id, now.isr.clone()).unwrap_or_default();
                    dashboard.shrinks +=
                        before.iter().filter(|id| now.replicas.contains(id) && !now.isr.contains(id)).count();
                    if now.leader.is_none() {
                        dashboard.offline.insert(id);
                    } else if now.isr.len() + now.adding.len() < now.replicas.len() {
                        dashboard.under_replicated.insert(id);
                    }
                }
                EventKind::Process(
                    ProcessEvent::Crashed { at: Endpoint::Broker(broker), .. } | ProcessEvent::Stopped { broker },
                ) => {
                    let is_led = |id: &PartitionId| world.registration(*id).is_some_and(|it| it.leader == Some(broker));
                    dashboard.offline.extend(world.partitions().into_iter().filter(is_led));
                }
                EventKind::Group(GroupEvent::GroupTurned { group, .. }) => {
                    let stable = world.group_state(group).filter(|(phase, _)| *phase == GroupPhase::Stable);
                    dashboard.generations.entry(GroupId::Named(group)).or_default().extend(stable.map(|it| it.1));
                }
                _ => {}
            }
            if world.tick.0 >= next_sample_ms {
                next_sample_ms = world.tick.0 + 15_000;
                dashboard.sample_lag(&world);
            }
        }
        dashboard
    }

    fn sample_lag(&mut self, world: &World) {
        for consumer in world.consumers.values() {
            let lag = |id: PartitionId| {
                let position = match world.share_consumer(consumer.id) {
                    Some(share) => world.share_progress(&share.group, id)?.window.start_offset(),
                    None => world.partition(id).place(consumer.id).filter(|place| place.assigned)?.position,
                };
                Some(world.partition(id).leader()?.0.high_watermark.0 - position.0)
            };
            let total = world.partitions_of_users().into_iter().filter_map(lag).sum();
            self.lags.entry(consumer.id.to_string()).or_default().push(total);
        }
    }

    fn has_growing_lag(&self) -> bool {
        let rises = |three: &[i64]| three[0] > 0 && three.windows(2).all(|two| two[1] >= two[0] + 5);
        self.lags.values().any(|lags| lags.windows(3).any(rises))
    }
}

/// The signals that are abnormal in the run. Each has to be counted, and told by a finding.
fn check(script: &str, run: &Run, summary: &Summary) -> Vec<Signal> {
    let (dashboard, end) = (Dashboard::of(run), run.end());
    let context = format!("{script}\n{}", describe_summary(run, summary));
    let count = |signal| -> usize {
        let rows = summary.signals.iter().chain(&summary.internal_signals);
        rows.filter(|(of, _)| *of == signal).map(|(_, count)| count).sum()
    };
    let exact = [Signal::OfflinePartitions, Signal::UnderReplicatedPartitions, Signal::IsrShrinks].map(count);
    assert_eq!(exact, [dashboard.offline.len(), dashboard.under_replicated.len(), dashboard.shrinks], "{context}");
    let rebalances = dashboard.generations.values().map(|all| all.len().saturating_sub(1)).max().unwrap_or(0);
    assert!(count(Signal::Rebalances) >= rebalances, "{context}");

    let has_records = |topic: &str| {
        let mut views = end.partition_views().filter(|view| view.id.topic.as_str() == topic);
        views.any(|view| view.leader().is_some_and(|(leader, _)| leader.log.log_end() > leader.log.log_start))
    };
    let says = |is_it: fn(Cause) -> bool| {
        let mut findings = summary.findings.iter();
        findings.any(|finding| is_it(finding.cause) || finding.origins.iter().any(|origin| is_it(origin.cause)))
    };
    let replication = says(|cause| {
        use Cause::*;
        matches!(cause, Signal(Anomaly::Offline { .. } | Anomaly::UnderReplicated { .. }) | Fault(_))
            || matches!(cause, NoLeader { .. } | AllReplicasDown | BelowMinInSync { .. } | QuorumLost { .. })
    });
    let lag = says(|cause| {
        matches!(cause, Cause::Group(GroupCause::FallingBehind { .. }) | Cause::Signal(Anomaly::LagGrew { .. }))
            || matches!(cause, Cause::ReadsPaused { .. })
    });
    let table = [
        (Signal::OfflinePartitions, !dashboard.offline.is_empty(), replication),
        (Signal::UnderReplicatedPartitions, !dashboard.under_replicated.is_empty(), replication),
        (Signal::Rebalances, rebalances > 6, says(|it| matches!(it, Cause::Signal(Anomaly::Rebalances { .. })))),
        (Signal::GroupsWithGrowingLag, dashboard.has_growing_lag(), lag),
        (Signal::UnreadTopics, has_records("ordres"), says(|it| matches!(it, Cause::Signal(Anomaly::Unread { .. })))),
        (
            Signal::AutoCreatedTopics,
            has_records("ordres"),
            says(|it| matches!(it, Cause::Signal(Anomaly::AutoCreated { .. }))),
        ),
        (Signal::PartitionsPastRetention, has_records("archive"), says(|it| matches!(it, Cause::OutlivesRetention(_)))),
    ];
    let abnormal = table.into_iter().filter(|(_, is_abnormal, _)| *is_abnormal);
    let told = abnormal.map(|(signal, _, is_told)| {
        assert!(is_told && count(signal) > 0, "{signal:?} is omitted\n{context}");
        signal
    });
    told.collect()
}

#[test]
fn no_abnormal_signal_is_omitted() {
    let (seeds, mut runs, mut abnormal) = (seeds("SIGNAL_SEEDS", 0..10), 0, BTreeMap::<String, usize>::new());
    for seed in seeds.clone() {
        for script in [Script::of(seed, random_commands(seed)).to_string(), shop(seed, 3)] {
            let run = play(&script);
            let summary = Summary::of(&run, run.len());
            if summary.findings.iter().all(|finding| finding.kind >= FindingKind::Warning) {
                runs += 1;
                for signal in check(&script, &run, &summary) {
                    *abnormal.entry(format!("{signal:?}")).or_default() += 1;
                }
            }
        }
        let healthy = play(&shop(seed, 0));
        let summary = Summary::of(&healthy, healthy.len());
        assert_eq!(summary.problems().next(), None, "{}", shop(seed, 0));
    }
    println!(
        "{runs} runs without a harmed record, and {} healthy ones. Abnormal: {abnormal:?}",
        seeds.end - seeds.start
    );
    assert!(seeds.end - seeds.start < 10 || abnormal.len() >= 4);
}

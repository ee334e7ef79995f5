//! What Kafka 4.3.1 does where a world once did something else, each difference by its number. Every test names the
//! class that decides it, and whether a running cluster has shown it.

use crate::support::{acknowledged, at_mark, broker, checked, failures, partition, picked, play_accepted};
use kafka_lab::event::{ClientEvent, ControllerEvent, EventKind, NetworkEvent, ReplicaEvent};
use kafka_lab::ids::{BrokerId, ControllerId, Endpoint, LeaderEpoch, MessageKind, Offset};
use kafka_lab::rules::quorum_voting::QuorumMessage;
use kafka_lab::timeline::Run;
use kafka_lab::world::{Body, ErrorCode, MetadataRecord};
use kafka_lab_analysis::metrics::{Meter, Metric};

const THREE: &str = "cluster brokers=3 controllers=1 min.insync.replicas=2\nproducer p1 acks=all linger.ms=0\n\
    send p1 value=a\nwait 2000\n";
const FOUR: &str = "cluster brokers=4 controllers=1 min.insync.replicas=2 replication.factor=3\n\
    producer p1 acks=all linger.ms=0\nsend p1 value=a\nwait 2000\n";

/// Plays a script that nothing is wrong with. No promise is broken on the way.
fn play(text: &str) -> Run {
    checked(play_accepted(text))
}

/// When something of this kind happened, in milliseconds.
fn when(run: &Run, is_it: impl Fn(&EventKind) -> bool) -> Vec<i64> {
    run.events().iter().filter(|event| is_it(&event.kind)).map(|event| event.tick.0).collect()
}

/// When a message of this kind was sent from here.
fn sent(run: &Run, kind: MessageKind, from: Endpoint) -> Vec<i64> {
    when(run, |event| match event {
        EventKind::Network(NetworkEvent::MessageSent { message, .. }) => {
            (message.id.kind, message.id.from) == (kind, from)
        }
        _ => false,
    })
}

/// How a broker answered the fetches of somebody, where it refused.
fn refusals(run: &Run, broker: u8) -> Vec<(Endpoint, ErrorCode)> {
    picked(run, |event| match &event.kind {
        EventKind::Network(NetworkEvent::MessageSent { message, .. })
            if message.id.from == Endpoint::Broker(BrokerId(broker)) =>
        {
            match &message.body {
                Body::FetchResponse { answer: Err(error), .. } => Some((message.id.to, *error)),
                _ => None,
            }
        }
        _ => None,
    })
}

/// `Sender.sendProducerData`, `NetworkClient.ready`: a batch for a broker that is gone stays, and costs no attempt.
#[test]
fn difference_01_an_idle_producer_writes_to_the_next_leader_at_its_first_try() {
    let run = play(&format!("{THREE}crash 1\nwait 12000\nsend p1 value=b\nwait 3000\n"));
    assert_eq!((failures(&run), acknowledged(run.end())), (vec![], 2));
    // While nobody leads the record waits at its producer.
    let run = play(&format!("{THREE}crash 1\nwait 1000\nsend p1 value=b\nwait 1000\nmark waits\nwait 15000\n"));
    let waits = at_mark(&run, "waits");
    assert!(waits.default_partition().producers().all(|at| at.in_flight().count() == 0 && at.unsent().count() == 1));
    assert_eq!((failures(&run), acknowledged(run.end())), (vec![], 2));
}

/// `NetworkClient.handleServerDisconnect`, `Metadata.timeToNextUpdate`: it asks who leads when its connection ends, and
/// every five minutes.
#[test]
fn difference_01_a_leader_that_is_back_as_a_follower_surprises_no_idle_client() {
    let run = play(&format!("{THREE}stop 1\nwait 12000\nstart 1\nwait 20000\nsend p1 value=b\nwait 3000\n"));
    assert_eq!((failures(&run), acknowledged(run.end())), (vec![], 2));
    let run = play(&format!("{THREE}crash 1\nwait 12000\nstart 1\nwait 400000\nsend p1 value=b\nwait 3000\n"));
    assert_eq!((failures(&run), acknowledged(run.end())), (vec![], 2));
}

/// `QuorumController.registerElectPreferred`.
#[test]
fn difference_02_the_preferred_leader_leads_again_within_five_minutes() {
    let run = play(&format!("{THREE}crash 1\nwait 12000\nstart 1\nwait 280000\nmark before\nwait 10000\n"));
    assert_eq!(partition(&at_mark(&run, "before")).leader, Some(BrokerId(2)));
    assert_eq!((partition(run.end()).leader, partition(run.end()).leader_epoch), (Some(BrokerId(1)), LeaderEpoch(2)));
}

/// `QuorumController.registerElectUnclean`.
#[test]
fn difference_02_an_unclean_leader_is_elected_within_five_minutes_of_the_permission() {
    let script = "cluster brokers=3 controllers=1 elr=false\nproducer p1 acks=all linger.ms=0\nsend p1 value=a\n\
        wait 700\nfreeze 2\nfreeze 3\nwait 45000\ncrash 1\nwait 12000\nthaw 2\nthaw 3\nwait 5000\nmark nobody\n\
        config unclean.leader.election.enable=true\nwait 300000\n";
    let run = play(script);
    assert_eq!(partition(&at_mark(&run, "nobody")).leader, None);
    assert!(partition(run.end()).leader.is_some());
}

/// `PartitionReassignmentReplicas.maybeCompleteReassignment` (KAFKA-19975).
#[test]
fn difference_03_a_reassignment_does_not_wait_for_who_was_late_before() {
    let run = play(&format!("{FOUR}freeze 3\nwait 12000\nreassign 1,3,4\nwait 5000\n"));
    let brokers = |numbers: &[u8]| numbers.iter().copied().map(BrokerId).collect::<Vec<_>>();
    let at = partition(run.end());
    assert_eq!((&at.replicas, &at.isr), (&brokers(&[1, 3, 4]), &brokers(&[1, 4])));
    assert!(at.adding.is_empty() && at.removing.is_empty());
}

/// `Partition.handleAlterPartitionUpdate` marks what a leader asked for, and nothing else.
#[test]
fn difference_05_a_dead_broker_shrinks_the_isr_and_not_the_metric() {
    let run = play(&format!("{THREE}crash 3\nwait 20000\n"));
    let meter = Meter::at(&run, run.len());
    let total = |metric: Metric| metric.total(&metric.read(run.end(), &meter));
    assert_eq!(partition(run.end()).isr.len(), 2);
    assert_eq!([total(Metric::IsrShrinks), total(Metric::UnderReplicatedPartitions)], [0, 1]);
}

/// `Partition.isUnderReplicated`, `OngoingReassignmentState.replicationFactor`.
#[test]
fn difference_06_who_is_being_added_is_not_missing() {
    let run = play(&format!("{FOUR}hold 4-1\nreassign 1,2,4\nwait 20000\n"));
    let readings = Metric::UnderReplicatedPartitions.read(run.end(), &Meter::at(&run, run.len()));
    assert_eq!(partition(run.end()).adding, [BrokerId(4)]);
    assert_eq!(Metric::UnderReplicatedPartitions.total(&readings), 0);
}

/// `DelayedProduce` asks `Partition.checkEnoughReplicasReachOffset`, which knows no epoch.
#[test]
fn difference_08_who_waits_at_a_leader_that_leads_on_is_answered_when_the_mark_passes() {
    let run = play(&format!(
        "{FOUR}hold 2-1\nwait 600\nsend p1 value=b\nwait 100\nreassign 1,2,4\nwait 1000\nmark on-1-2-4\n\
         release 2-1\nwait 2000\n"
    ));
    let world = at_mark(&run, "on-1-2-4");
    assert_eq!((partition(&world).leader_epoch, acknowledged(&world)), (LeaderEpoch(1), 1));
    assert_eq!((failures(&run), acknowledged(run.end())), (vec![], 2));
}

/// `Partition.getLocalLog` compares epochs first; `DelayedFetch`, case E.
#[test]
fn difference_10_who_asks_in_an_epoch_that_is_over_is_told_so() {
    let run = play(
        "cluster brokers=3 controllers=1 min.insync.replicas=2\nconsumer c1 poll=loop auto.offset.reset=earliest\n\
         wait 2000\nreassign 2,1,3\nwait 100\nelect preferred\nwait 1500\n",
    );
    let refused = refusals(&run, 1);
    assert_eq!(refused.len(), 3, "{refused:?}");
    assert!(refused.iter().all(|(_, error)| *error == ErrorCode::FencedLeaderEpoch), "{refused:?}");
}

/// `ClusterControlManager.activate` gives a session only to who is not fenced.
#[test]
fn difference_11_a_broker_that_was_long_dead_registers_at_once_with_a_new_controller() {
    let run = play(
        "cluster brokers=3 controllers=3\nwait 1000\ncrash 3\nwait 12000\ncrash k1\nwait 5000\nstart 3\nwait 1000\n",
    );
    assert!(run.end().brokers[&BrokerId(3)].duties.epoch.is_some());
}

/// `BrokerLifecycleManager.scheduleNextCommunicationAfterFailure`; `BrokerServer.startup`, the channel "heartbeat".
#[test]
fn difference_13_a_refused_registration_is_repeated_at_the_pace_of_heartbeats() {
    let run = play(&format!("{THREE}crash 3\nwait 500\nstart 3\nwait 15000\n"));
    let asked = sent(&run, MessageKind::BrokerRegistration, BrokerId(3).into());
    assert!((4..=6).contains(&asked.len()), "{asked:?}");
    assert!(asked.windows(2).all(|pair| pair[1] - pair[0] >= 2_000), "{asked:?}");
    let run = play("cluster brokers=3 controllers=1\nwait 3000\ndrop-next heartbeat 3-k1\nwait 9000\n");
    let given_up = when(&run, |event| matches!(event, EventKind::Network(NetworkEvent::RequestGivenUp { .. })));
    let lost = when(&run, |event| matches!(event, EventKind::Network(NetworkEvent::MessageDropped { .. })));
    assert_eq!(given_up, [lost[0] + 2_000]);
}

/// `AlterPartitionManager.apply`: its channel gives up on a silent controller after `controller.socket.timeout.ms`.
#[test]
fn difference_13_a_frozen_controller_holds_up_an_isr_for_half_a_minute() {
    let run = play(
        "cluster brokers=3 controllers=3 replica.lag.time.max.ms=1000\nproducer p1 acks=all linger.ms=0\nwait 5000\n\
         cut 3-1 both=true\nsend p1 value=a\nfreeze k1\nwait 40000\n",
    );
    let asked = sent(&run, MessageKind::AlterPartition, BrokerId(1).into());
    assert!(asked.len() > 1 && asked[1] - asked[0] >= 30_000, "{asked:?}");
    let (_, leading) = run.end().default_partition().leading(BrokerId(1)).expect("it leads");
    assert_eq!(leading.isr.committed.len(), 2);
}

/// `ReplicationControlManager.alterPartition`: `NEW_LEADER_ELECTED` is for who leads no more.
#[test]
fn difference_14_a_leader_that_leads_on_is_not_refused_the_isr_that_ends_a_reassignment() {
    let run = play(&format!("{FOUR}reassign 1,2,4\nwait 5000\n"));
    assert!(when(&run, |event| matches!(event, EventKind::Replica(ReplicaEvent::IsrRefused { .. }))).is_empty());
    let asked = sent(&run, MessageKind::AlterPartition, BrokerId(1).into());
    assert_eq!((asked.len(), partition(run.end()).leader_epoch), (1, LeaderEpoch(1)));
}

fn elected(run: &Run) -> Vec<i64> {
    when(run, |event| matches!(event, EventKind::Controller(ControllerEvent::ControllerActivated { .. })))
}

/// `QuorumState.initialize`, `KafkaRaftClient.pollResigned`: it names no successors, so the others stand at once.
#[test]
fn difference_15_a_controller_that_led_and_starts_again_has_another_elected_at_once() {
    let run = play("cluster brokers=3 controllers=3\nwait 1000\ncrash k1\nwait 200\nstart k1\nwait 8000\n");
    assert!(matches!(elected(&run)[..], [at] if at < 1_400), "{:?}", elected(&run));
}

/// `ResignedState.unackedVoters`: who was down when its leader resigned is told when it is back.
#[test]
fn difference_15_a_resignation_is_repeated_until_it_is_heard() {
    let run = play(
        "cluster brokers=1 controllers=3\nwait 1000\ncrash k1\ncrash k2\ncut k1-k3 both=true\nstart k1\nwait 300\n\
         start k2\nwait 900\n",
    );
    let told = |event: &EventKind| match event {
        EventKind::Network(NetworkEvent::MessageDelivered { message }) if message.id.to == ControllerId(2).into() => {
            matches!(&message.body, Body::Quorum(said) if matches!(**said, QuorumMessage::EndQuorumEpoch { .. }))
        }
        _ => false,
    };
    assert!(!when(&run, told).is_empty());
}

/// `LeaderState.needToSendBeginQuorumRequests`: also who has fetched in this epoch, but not for a second.
#[test]
fn difference_15_a_voter_that_stops_fetching_is_told_who_leads() {
    let run = play("cluster brokers=1 controllers=3\nwait 3000\ncrash k3\nwait 3000\n");
    let told = sent(&run, MessageKind::BeginQuorumEpoch, ControllerId(1).into());
    assert!((2..=3).contains(&told.len()), "{told:?}");
}

/// `KafkaRaftClient.maybeSendFetchToAnyBootstrap`: it need not wait for its election time, nor to be told.
#[test]
fn difference_15_a_voter_whose_leader_is_gone_asks_the_others_for_another() {
    let run = play(
        "cluster brokers=1 controllers=5\nwait 1000\ncrash k5\ncrash k1\nwait 6000\nmark elected\nstart k5\nwait 100\n",
    );
    let active = run.end().active_controller().expect("one of three leads").id;
    assert_eq!(run.end().controllers[&ControllerId(5)].voter.leader(), Some(active));
}

/// `MemoryRecordsBuilder.hasRoomFor`: what does not fit begins the next batch.
#[test]
fn difference_16_a_batch_does_not_grow_over_its_size() {
    let sizes = |batch_size: u32| {
        let sends = "send p1 key=ada value=+50\n".repeat(5);
        let run = play(&format!(
            "cluster brokers=1 controllers=1\nproducer p1 acks=all linger.ms=1000 batch.size={batch_size}\n\
             {sends}wait 2000\n"
        ));
        let log = &broker(run.end(), BrokerId(1)).log;
        log.batches().map(|batch| batch.names.len()).collect::<Vec<_>>()
    };
    assert_eq!([sizes(95), sizes(100), sizes(16_384)], [vec![2, 2, 1], vec![3, 2], vec![5]]);
}

/// `ClusterControlManager.registerBroker`, `ReplicationControlManager.handleBrokerFenced`: the partition's change comes
/// before the broker's, and the broker epoch is where the first of them stands.
#[test]
fn difference_17_a_broker_leaves_the_isr_before_it_is_fenced_or_registered() {
    let run = play(&format!("{THREE}crash 3\nwait 12000\ncrash 2\nwait 9500\nstart 2\nwait 5000\n"));
    let log: Vec<_> =
        run.end().controllers[&ControllerId(1)].log.iter().map(|(at, written)| (*at, &written.record)).collect();
    let fenced = log.iter().position(|(_, record)| {
        matches!(***record, MetadataRecord::BrokerRegistrationChange { broker: BrokerId(3), fenced: true, .. })
    });
    let before = fenced.and_then(|at| at.checked_sub(1)).map(|at| &**log[at].1);
    let Some(MetadataRecord::PartitionChange { partition, .. }) = before else { panic!("{before:?}") };
    assert_eq!(partition.isr.len(), 2);
    for (at, record) in log {
        if let MetadataRecord::RegisterBroker { epoch, .. } = &**record {
            assert!(Offset(*epoch) <= at);
        }
    }
}

/// `FetchCollector.handleInitializeErrors`: with `UNKNOWN_LEADER_EPOCH` the broker is behind, so it is asked again.
#[test]
fn difference_17_a_consumer_that_knows_more_than_its_broker_asks_for_no_metadata() {
    let run = play(
        "cluster brokers=3 controllers=1 min.insync.replicas=2\nconsumer c1 poll=loop auto.offset.reset=earliest\n\
         wait 2000\nreassign 2,1,3\nwait 100\nhold k1-2\nelect preferred\nwait 300\nrelease k1-2\nwait 500\n",
    );
    let unknown = when(&run, |event| match event {
        EventKind::Network(NetworkEvent::MessageSent { message, .. })
            if matches!(message.id.to, Endpoint::Consumer(_)) =>
        {
            matches!(message.body, Body::FetchResponse { answer: Err(ErrorCode::UnknownLeaderEpoch), .. })
        }
        _ => false,
    });
    let doubted = when(&run, |event| matches!(event, EventKind::Client(ClientEvent::LeaderDoubted { .. })));
    assert!(unknown.len() > 1 && doubted.iter().all(|at| *at < unknown[0]), "{unknown:?} {doubted:?}");
}

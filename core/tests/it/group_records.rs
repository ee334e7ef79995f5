//! What a coordinator writes, against the log of a real one. Its clients are known by what they did: ids, subscriptions
//! and times are theirs, and the bytes are the lab's own.

use kafka_lab::bytes::RecordBatch;
use kafka_lab::command::read_partition;
use kafka_lab::groups;
use kafka_lab::groups::Subscription;
use kafka_lab::groups::classic::{
    Answer, ClassicGroup, GroupSettings, Identity, JoinRequest, MemberProtocol, SyncRequest,
};
use kafka_lab::groups::consumer::{Broker, ConsumerGroup, ConsumerGroupSettings, Heartbeat, TopicPartition};
use kafka_lab::groups::{GroupRecord, MemberMetadata};
use kafka_lab::ids::{Tick, TopicName};
use kafka_lab::log::Scan;
use kafka_lab::records::{OffsetCommit, TopicIds, TopicSizes, Unread};
use kafka_lab_model::assignors::{Assignment, Assignor, Group, assign};
use std::collections::{BTreeMap, BTreeSet};

const LOG: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../tests/fixtures/kafka-4.3.1/07-internal/consumer-offsets/__consumer_offsets-0/00000000000000000000.log"
);

/// The clients began in this second.
const BEGIN_MS: i64 = 1_795_359_198_000;

type Written = (Vec<u8>, Option<Vec<u8>>);

/// The records of the log that are about this group. All keys name it after their version.
fn of_group(group: &str) -> Vec<Written> {
    let file = std::fs::read(LOG).expect("a log");
    let scan = Scan::new(&file, 0);
    let batches = scan.clone().map_while(Result::ok).map(|place| RecordBatch::decode(scan.bytes_of(&place)));
    let batches = batches.map(|batch| batch.expect("a batch")).filter(|batch| !batch.attributes.is_control());
    let records = batches.flat_map(|batch| batch.records);
    let all = records.map(|record| (record.key.expect("a key").to_vec(), record.value.map(|value| value.to_vec())));
    all.filter(|(key, _)| Unread(&key[2..]).text().as_deref() == Some(group)).collect()
}

#[track_caller]
fn compare(group: &str, written: &[Written]) {
    let real = of_group(group);
    for (at, (lab, kafka)) in written.iter().zip(&real).enumerate() {
        assert_eq!(lab, kafka, "{group}: record {at}");
    }
    assert_eq!(written.len(), real.len(), "{group}");
}

fn ids() -> TopicIds {
    let orders = 0xb667_9d75_9ddb_4c06_92c8_4841_c9ea_bad4_u128;
    let refunds = 0xbc4c_39ab_dacc_4f5b_8e5d_7664_da39_3e0b_u128;
    [("orders".to_owned(), orders.to_be_bytes()), ("refunds".to_owned(), refunds.to_be_bytes())].into()
}

fn at(ms: i64) -> Tick {
    Tick(BEGIN_MS + ms)
}

/// A commit by `OffsetCommit`, which knows the topic's id.
fn commit(group: &str, topic: &str, partition: i32, offset: i64, ms: i64) -> OffsetCommit {
    OffsetCommit {
        group: group.to_owned(),
        topic: topic.to_owned(),
        partition,
        offset,
        leader_epoch: 0,
        metadata: format!("note {partition}"),
        committed_ms: at(ms).0,
        topic_id: ids().get(topic).copied(),
    }
}

fn written(commit: &OffsetCommit) -> Written {
    (commit.key(), Some(commit.value()))
}

struct Coordinator {
    topics: TopicSizes,
}

impl Broker for Coordinator {
    fn topics(&self) -> &TopicSizes {
        &self.topics
    }

    fn matching(&self, _: &str) -> Option<BTreeSet<String>> {
        None
    }

    fn assignors(&self) -> &[&'static str] {
        &["uniform", "range"]
    }

    fn assign(&mut self, _: &str, group: &Group) -> Assignment {
        assign(Assignor::ServerUniform, group).expect("they all read the same")
    }
}

fn partitions(list: &[(&str, u32)]) -> BTreeSet<TopicPartition> {
    list.iter().map(|(topic, index)| ((*topic).to_owned(), *index)).collect()
}

#[test]
fn a_group_of_the_consumer_protocol() {
    const GROUP: &str = "search-index";
    let (one, two) = ("6zmfuJz1TuOWdIUsjahi-g", "kVCSzRxwTnirf9ZO4xb3Xw");
    let mut broker = Coordinator { topics: [("orders".to_owned(), 3), ("refunds".to_owned(), 1)].into() };
    let settings = ConsumerGroupSettings { session_ms: 45_000, assignment_interval_ms: 1_000 };
    let mut group = ConsumerGroup::new(settings, at(357));
    let mut log: Vec<Written> = Vec::new();
    let client = |member: &str| if member == one { "search-index-2" } else { "search-index-1" }.to_owned();
    let short = |member: &str, epoch| Heartbeat {
        member: member.to_owned(),
        client: client(member),
        epoch,
        ..Heartbeat::default()
    };
    let full = |member: &str, epoch, owned: &[(&str, u32)]| Heartbeat {
        rebalance_ms: Some(300_000),
        topics: Some(["orders".to_owned(), "refunds".to_owned()].into()),
        owned: Some(partitions(owned)),
        ..short(member, epoch)
    };
    let mut beat = |group: &mut ConsumerGroup, log: &mut Vec<Written>, ms, beat: &Heartbeat| {
        group.advance(at(ms), &broker.topics);
        let reply = group.heartbeat(beat, &mut broker).expect("it is taken");
        log.extend(group.records().iter().map(|record| record.to_bytes(GROUP, &ids())));
        (reply.epoch, reply.assignment.map(|assignment| assignment.len()))
    };
    assert_eq!(beat(&mut group, &mut log, 357, &full(one, 0, &[])), (2, Some(4)));
    assert_eq!(beat(&mut group, &mut log, 366, &full(two, 0, &[])), (2, Some(0)), "the target is too young");
    assert_eq!(beat(&mut group, &mut log, 5_438, &short(two, 2)), (3, None));
    assert_eq!(beat(&mut group, &mut log, 5_454, &short(one, 2)), (2, Some(2)));
    assert_eq!(beat(&mut group, &mut log, 5_481, &full(one, 2, &[("orders", 0), ("orders", 1)])), (3, Some(2)));
    assert_eq!(beat(&mut group, &mut log, 10_439, &short(two, 3)), (3, Some(2)));
    let commits = [
        (two, commit(GROUP, "orders", 2, 6, 11_587)),
        (two, commit(GROUP, "refunds", 0, 4, 11_587)),
        (one, commit(GROUP, "orders", 0, 4, 11_593)),
        (one, commit(GROUP, "orders", 1, 5, 11_593)),
    ];
    for (member, commit) in &commits {
        let partition = (commit.topic.clone(), commit.partition.cast_unsigned());
        assert_eq!(group.check_commit(member, 3, &partition), Ok(()));
        log.push(written(commit));
    }
    beat(&mut group, &mut log, 12_948, &short(two, -1));
    beat(&mut group, &mut log, 15_306, &short(one, -1));
    // `kafka-consumer-groups --reset-offsets` and `--delete-offsets`.
    for partition in 0..3 {
        let reset = commit(GROUP, "orders", partition, 0, 15_436);
        log.push(written(&OffsetCommit { leader_epoch: -1, metadata: String::new(), ..reset }));
    }
    log.push((commit(GROUP, "refunds", 0, 0, 0).key(), None));
    compare(GROUP, &log);

    // The next coordinator reads the same group from it.
    let read = |(key, value): &Written| match GroupRecord::read(key, value.as_deref(), &ids()) {
        Some((_, GroupRecord::Consumer(record))) => Some(record),
        _ => None,
    };
    let until_they_left = log.iter().take(log.len() - 12).filter_map(read).collect();
    let again = ConsumerGroup::of_records(until_they_left, settings, at(12_000), &broker.topics, &ids());
    let again = again.expect("it was not deleted");
    assert_eq!((again.epochs(), again.members().len()), ((3, 3), 2));
    let has = |member: &str| again.members()[member].partitions();
    assert_eq!(has(one), partitions(&[("orders", 0), ("orders", 1)]));
    assert_eq!(has(two), partitions(&[("orders", 2), ("refunds", 0)]));
}

#[test]
fn a_group_of_the_classic_protocol() {
    const GROUP: &str = "billing";
    let (one, two) =
        ("billing-1-5a87a266-bbbf-4f88-add8-89f19f5fb647", "billing-static-2-f42281d2-ddf5-47a1-a47a-105c429af21d");
    // That broker had no initial delay. It took so long to come back to the group.
    let settings = GroupSettings { initial_delay_ms: 7, session_least_ms: 6_000 };
    let mut group = ClassicGroup::new(settings, at(370));
    let mut log: Vec<Written> = Vec::new();
    let write = |group: &mut ClassicGroup, log: &mut Vec<Written>| {
        let records = group.records().into_iter().map(|record| GroupRecord::Classic(Some(record)));
        log.extend(records.map(|record| record.to_bytes(GROUP, &ids())));
    };
    let topics: Vec<TopicName> = ["orders", "refunds"].iter().filter_map(|name| TopicName::read(name)).collect();
    let join = |member: &str, number: u8, generation| JoinRequest {
        member: member.to_owned(),
        instance: (number == 2).then(|| "billing-static-2".to_owned()),
        client: format!("billing-{number}"),
        session_ms: 45_000,
        rebalance_ms: 300_000,
        protocol_type: "consumer".to_owned(),
        protocols: vec![MemberProtocol {
            name: "range".to_owned(),
            metadata: MemberMetadata::Subscription(Subscription {
                topics: topics.clone(),
                owned: Vec::new(),
                generation,
            }),
        }],
        comes_again: true,
    };
    let sync = |group: &mut ClassicGroup, member: &str, generation, assigned: &[(&str, &str)]| {
        let who = Identity { member, instance: (member == two).then_some("billing-static-2"), generation };
        let partitions =
            |list: &str| groups::Assignment::Partitions(list.split(' ').filter_map(read_partition).collect());
        let assignments: BTreeMap<_, _> =
            assigned.iter().map(|(member, list)| ((*member).to_owned(), partitions(list))).collect();
        let sync =
            SyncRequest { who, protocol: Some("range"), protocol_type: Some("consumer"), assignments: &assignments };
        group.sync(0, &sync);
    };

    group.join(0, &join("", 2, -1), two);
    write(&mut group, &mut log);
    group.advance(at(377));
    sync(&mut group, two, 1, &[(two, "orders-0 orders-1 orders-2 refunds-0")]);
    write(&mut group, &mut log);

    group.advance(at(1_000));
    group.join(0, &join("", 1, -1), one);
    group.join(0, &join(one, 1, -1), "");
    group.advance(at(3_385));
    group.join(0, &join(two, 2, 1), "");
    sync(&mut group, one, 2, &[]);
    sync(&mut group, two, 2, &[(one, "orders-2"), (two, "orders-0 orders-1 refunds-0")]);
    write(&mut group, &mut log);
    let synced = |(_, answer): &(u64, Answer)| matches!(answer, Answer::Synced { .. });
    assert_eq!(group.answers().iter().filter(|answer| synced(answer)).count(), 3);

    let commits = [
        (two, commit(GROUP, "orders", 0, 7, 11_582)),
        (two, commit(GROUP, "orders", 1, 8, 11_582)),
        (two, commit(GROUP, "refunds", 0, 7, 11_582)),
        (one, commit(GROUP, "orders", 2, 9, 11_622)),
    ];
    for (member, commit) in &commits {
        let instance = (*member == two).then_some("billing-static-2");
        assert_eq!(group.commit(Identity { member, instance, generation: 2 }), Ok(()));
        log.push(written(commit));
    }
    compare(GROUP, &log);
}

/// Offsets that a producer committed in its transactions, and then `kafka-consumer-groups --delete`.
#[test]
fn a_group_without_members() {
    const GROUP: &str = "one-shot";
    let in_transaction = |offset, ms| OffsetCommit {
        leader_epoch: -1,
        metadata: String::new(),
        topic_id: None,
        ..commit(GROUP, "orders", 0, offset, ms)
    };
    let (first, second) = (in_transaction(6, 12_702), in_transaction(8, 12_738));
    let group = ClassicGroup::new(GroupSettings { initial_delay_ms: 0, session_least_ms: 6_000 }, at(12_000));
    assert_eq!(group.check_deletion(), Ok(()));
    let deleted = GroupRecord::Classic(None).to_bytes(GROUP, &ids());
    compare(GROUP, &[written(&first), written(&second), (first.key(), None), deleted]);
}

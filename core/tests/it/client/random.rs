//! Seeded random requests, valid or not, under faults. `LAB_CLIENT_SEEDS` sets the number of runs.

use super::*;
use kafka_lab::ids::{ProducerEpoch, ProducerId};
use kafka_lab::timeline::Run;
use kafka_lab_model::random::{Purpose, draw};
use std::collections::{BTreeMap, VecDeque};

struct Generator {
    seed: u64,
    draws: u64,
    /// Identities from responses, so that some requests get past validation.
    producers: Vec<ProducerIdAndEpoch>,
    members: Vec<(String, i32)>,
}

impl Generator {
    fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        self.draws += 1;
        options[draw(self.seed, 0, Purpose::Jitter, self.draws, options.len() as u64) as usize].clone()
    }

    fn request(&mut self) -> Request {
        let at = partition(self.pick(&["orders", "orders", "orders", "missing"]), self.pick(&[0, 0, 1, 1, -1]));
        let (long, int) =
            (self.pick(&[0, 0, 1, -1, i64::MIN, i64::MAX]), self.pick(&[0, 0, 1, -1, i32::MIN, i32::MAX]));
        let ms = self.pick(&[i32::MIN, 0, 300, 9_000]);
        let extreme = ProducerIdAndEpoch { id: ProducerId(long), epoch: ProducerEpoch(i16::MAX) };
        let producer = self.pick(&[self.producers[0], self.producers[0], self.producers[1], extreme]);
        let (member_id, generation_or_epoch) =
            self.pick(&[self.members[0].clone(), self.members[1].clone(), (String::new(), int)]);
        let group_instance_id = self.pick(&[None, None, Some("static".to_owned())]);
        let member = MemberIdentity { member_id, generation_or_epoch, group_instance_id, ..non_member("g") };
        let (acks, flag) = (self.pick(&[-1, -1, 1, 0]), self.pick(&[true, false]));
        let odd_time = RecordBatch::of_records(vec![Record::new(Offset(0), long, None, None)]);
        let mut wide = FetchRequest { max_wait_ms: ms, min_bytes: int, ..fetch(&at, long) };
        let epoch = Some(LeaderEpoch(int));
        wide.partitions
            .push((partition("orders", 3), FetchPartition { last_fetched_epoch: epoch, ..from_offset(0, int) }));
        let subscription = kafka_lab::groups::Subscription::default().to_bytes();
        let id = String::from("tx");
        self.pick(&[
            ProduceRequest { acks, timeout_ms: ms, ..produce(&at, &odd_time) }.into(),
            ProduceRequest { acks, timeout_ms: ms, ..produce_in_txn(&at, &id, producer, int, "v") }.into(),
            wide.into(),
            list_offsets(&at, long).into(),
            commit(&member, &at, long).into(),
            fetch_offset("g", &at).into(),
            JoinGroupRequest {
                rebalance_timeout_ms: ms.max(300),
                session_timeout_ms: 6_000,
                ..join(&member, "consumer", &subscription)
            }
            .into(),
            sync(&member, vec![(member.member_id.clone(), Vec::new())]).into(),
            HeartbeatRequest { member: member.clone() }.into(),
            LeaveGroupRequest::of(member.clone()).into(),
            subscribe("g", "orders", int).into(),
            InitProducerIdRequest { transaction_timeout_ms: ms, ..init(Some(&id)) }.into(),
            InitProducerIdRequest { producer, ..init(Some(&id)) }.into(),
            AddPartitionsToTxnRequest { transactional_id: id.clone(), producer, partitions: vec![at.clone()] }.into(),
            TxnOffsetCommitRequest { transactional_id: id.clone(), producer, commit: commit(&member, &at, long) }
                .into(),
            end_txn(&id, producer, flag).into(),
        ])
    }

    fn admin_request(&mut self) -> Request {
        use admin::*;
        let (topic, count) =
            (self.pick(&["orders", "orders", "other", ""]).to_owned(), self.pick(&[0, 1, 5, -1, i32::MAX]));
        let (name, groups) = (PartitionName::new(&topic, self.pick(&[0, 1, -1])), vec!["g".to_owned()]);
        let (timeout_ms, validate_only) = (self.pick(&[1, 15, 900]), self.pick(&[false, false, true]));
        let replicas =
            self.pick(&[None, Some(vec![0, 1001]), Some(vec![i32::MAX, 0, 1001]), Some(vec![0, 0]), Some(vec![])]);
        let (assignments, value) = (replicas.clone().map(|it| vec![it]), count.to_string());
        let resource = self.pick(&[
            ConfigResource::Topic(topic.clone()),
            ConfigResource::Broker(0),
            ConfigResource::BrokerDefaults,
        ]);
        let setting =
            self.pick(&["min.insync.replicas", "log.roll.ms", "cleanup.policy", "max.message.bytes"]).to_owned();
        let op = self.pick(&[ConfigOp::Set(value), ConfigOp::Delete, ConfigOp::Append("compact".into())]);
        let new = NewTopic { name: topic.clone(), assignments: assignments.clone(), ..NewTopic::default() };
        self.pick(&[
            CreateTopicsRequest { topics: vec![new], validate_only, timeout_ms }.into(),
            CreatePartitionsRequest {
                topics: vec![NewPartitions { topic, total_count: count, assignments }],
                validate_only,
                timeout_ms,
            }
            .into(),
            DeleteTopicsRequest { topics: vec![TopicRef::Name("other".into())], timeout_ms }.into(),
            DeleteRecordsRequest { partitions: vec![(name.clone(), Offset(count.into()))], timeout_ms }.into(),
            AlterConfigsRequest { resources: vec![(resource.clone(), Vec::new())], validate_only }.into(),
            DescribeConfigsRequest { resources: vec![resource.clone()] }.into(),
            IncrementalAlterConfigsRequest { resources: vec![(resource, vec![(setting, op)])], validate_only }.into(),
            AlterPartitionReassignmentsRequest {
                partitions: vec![(name.clone(), replicas)],
                allow_replication_factor_change: true,
                timeout_ms,
            }
            .into(),
            ElectLeadersRequest {
                election_type: kafka_lab::command::ElectionType::Preferred,
                partitions: None,
                timeout_ms,
            }
            .into(),
            DescribeGroupsRequest { groups: groups.clone() }.into(),
            DeleteGroupsRequest { groups }.into(),
            OffsetDeleteRequest { group_id: "g".into(), partitions: vec![name.clone()] }.into(),
            DescribeProducersRequest { partitions: vec![name] }.into(),
            ListGroupsRequest.into(),
            ListTransactionsRequest.into(),
            DescribeQuorumRequest.into(),
        ])
    }

    fn learn(&mut self, response: &Response) {
        match response {
            Response::InitProducerId(Ok(producer)) | Response::EndTxn(Ok(producer)) => {
                self.producers.insert(0, *producer)
            }
            Response::JoinGroup { member_id, result } if !member_id.is_empty() => {
                self.members.insert(0, (member_id.clone(), result.as_ref().map_or(-1, |it| it.generation_id)));
            }
            _ => {}
        }
    }
}

/// Each open connection's node, and the responses that it is owed.
type Pending = BTreeMap<ConnectionId, (NodeId, VecDeque<(i32, ApiKey)>)>;

fn check_outputs(client: &mut TestClient, pending: &mut Pending, random: &mut Generator) {
    for output in client.gateway.take_outputs() {
        match output {
            Output::Closed(id, _) => assert!(pending.remove(&id).is_some()),
            Output::Response(id, it) => {
                let owed = pending.get_mut(&id).and_then(|(_, owed)| owed.pop_front());
                assert_eq!(owed, Some((it.correlation_id, it.api_key)), "seed {}", random.seed);
                assert_ne!(
                    it.response.first_error(),
                    Some(ErrorCode::UnknownServerError.into()),
                    "seed {}",
                    random.seed
                );
                random.learn(&it.response);
            }
        }
    }
}

#[test]
fn every_request_gets_one_response_in_order_and_the_run_replays() {
    for seed in 0..std::env::var("LAB_CLIENT_SEEDS").map_or(6, |count| count.parse().unwrap()) {
        let mut client = TestClient::new("network latency.ms=5 jitter.ms=9\ntopic orders partitions=4 retention.ms=1");
        let mut random = Generator {
            seed,
            draws: 0,
            producers: vec![ProducerIdAndEpoch::NONE; 2],
            members: vec![(String::new(), -1); 2],
        };
        let mut pending = Pending::new();
        for step in 0..300 {
            let request = if step % 4 == 3 { random.admin_request() } else { random.request() };
            let api_key = request.api_key();
            client.versions = vec![(api_key, random.pick(&[*api_key.versions().start(), *api_key.versions().end()]))];
            for node in TestClient::NODES {
                if pending.values().all(|(other, _)| *other != node) {
                    pending.extend(client.gateway.connect("app", node).map(|id| (id, (node, VecDeque::new()))));
                }
            }
            for (id, (_, owed)) in &mut pending {
                let sent = client.send(*id, request.clone()).ok();
                let has_response = !matches!(request, Request::Produce(ProduceRequest { acks: 0, .. }));
                owed.extend(sent.filter(|_| has_response).map(|correlation_id| (correlation_id, api_key)));
            }
            if step % 15 == 14 {
                let fault = random.pick(&[
                    "crash N",
                    "stop N",
                    "freeze N",
                    "disconnect app-N",
                    "delete-topic orders\ntopic orders partitions=4",
                    REPAIR,
                    REPAIR,
                    REPAIR,
                ]);
                let result = client.gateway.execute(&fault.replace('N', random.pick(&["1", "2", "3"])));
                assert!(matches!(result, Ok(()) | Err(ExecuteError::Refused(_))));
            }
            client.execute(random.pick(&["wait 3", "wait 60", "wait 900"]));
            check_outputs(&mut client, &mut pending, &mut random);
        }
        for _ in 0..40 {
            if pending.values().any(|(_, owed)| !owed.is_empty()) {
                _ = client.gateway.execute(&format!("{REPAIR}\nwait 10s"));
                check_outputs(&mut client, &mut pending, &mut random);
            }
        }
        assert_eq!(pending.values().find_map(|(_, owed)| owed.front()), None, "seed {seed}");
        client.replay();
    }
}

const REPAIR: &str = "thaw 1\nthaw 2\nthaw 3\nstart 1\nstart 2\nstart 3";

#[test]
fn the_start_time_changes_nothing_but_the_clock() {
    let start_clock = Gateway::start(&Script::default(), START).take_inputs().remove(0);
    for seed in 0..10 {
        let script = Script::parse(&kafka_lab_sim::soak::soak(seed, 100).script.to_string()).script;
        let shifted = Script::of(script.seed, [&start_clock].into_iter().chain(script.commands()).cloned());
        let (late, early) = (Run::play(&shifted), Run::play(&script));
        assert_eq!(late.events().len(), early.events().len() + 1, "seed {seed}");
        for (late, early) in late.events()[1..].iter().zip(early.events()) {
            assert_eq!(late.tick.0 - START.0, early.tick.0, "seed {seed}");
            assert!(late.kind.is_same_variant(&early.kind), "seed {seed}: {late:?}, {early:?}");
        }
    }
}

//! Creating, changing, describing and deleting topics.

use super::*;

pub(super) const STEPS: &[Step] = &[
    |it| it.create_topics(),
    |it| it.create_topics(),
    |it| it.create_topics(),
    |it| it.delete_topics(),
    |it| it.create_partitions(),
    |it| it.metadata(),
    |it| it.metadata(),
    |it| it.describe_topics(),
    |it| it.elect_leaders(),
    |it| it.reassign(),
];

impl Generator<'_> {
    pub(super) fn create_usual_topics(&mut self) -> Outcome<()> {
        use create_topics_request::CreatableTopic;
        let missing = [("a", 3), ("b", 2)].into_iter().filter(|(name, _)| !self.topics.contains_key(*name));
        let topics = missing.map(|(name, num_partitions)| {
            message!(CreatableTopic { name: text(name), num_partitions, replication_factor: 1 })
        });
        let request = message!(CreateTopicsRequest { topics: topics.collect(), timeout_ms: TIMEOUT_MS });
        self.change(&request)
    }

    fn any_topic(&self) -> String {
        let usual = self.pick(&["a", "b", "c", "c", "d", "e", "x.y", "x_y"]);
        let (longest, too_long) = ("n".repeat(249), "n".repeat(250));
        self.mostly(usual, &["", ".", "..", "no good", "zażółć", "__mine", "A", &longest, &too_long]).to_owned()
    }

    fn replicas(&self) -> Vec<BrokerId> {
        let unusual = self.pick::<&[i32]>(&[&[], &[1, 1], &[2], &[1, 2], &[-1]]);
        self.pick(&[&[1], &[1], &[1], unusual]).iter().map(|id| BrokerId(*id)).collect()
    }

    fn create_topics(&mut self) -> Outcome<()> {
        use create_topics_request::*;
        let validate_only = self.chance(35);
        let mut topics = self.some(|| {
            let assignment = |index| {
                let partition_index = self.mostly(index, &[0, 5, -1]);
                message!(CreatableReplicaAssignment { partition_index, broker_ids: self.replicas() })
            };
            let config = |(name, value): (&str, Option<&str>)| {
                message!(CreatableTopicConfig { name: text(name), value: value.map(text) })
            };
            let (is_manual, name) = (self.chance(25), self.any_topic());
            let configs = if self.chance(50) { self.some(|| self.topic_setting(validate_only)) } else { Vec::new() };
            message!(CreatableTopic {
                name: text(self.mostly(&name, &["__cluster_metadata", "__consumer_offsets"])),
                num_partitions: self.mostly(if is_manual { -1 } else { self.pick(&[-1, 1, 2, 4]) }, &[0, -2, 1]),
                replication_factor: self.mostly(if is_manual { -1 } else { self.pick(&[-1, 1]) }, &[0, -2, 1, 3, 999]),
                assignments: (0..if is_manual { 2 } else { 0 }).map(assignment).collect(),
                configs: configs.into_iter().map(config).collect(),
            })
        });
        // Kafka only looks for collisions with older topics, and would create both. The lab refuses the second.
        topics.dedup_by(|one, other| {
            one.name != other.name && one.name.replace('.', "_") == other.name.replace('.', "_")
        });
        self.change(&message!(CreateTopicsRequest { topics, validate_only, timeout_ms: TIMEOUT_MS }))
    }

    fn delete_topics(&mut self) -> Outcome<()> {
        use delete_topics_request::DeleteTopicState;
        let mut request = message!(DeleteTopicsRequest { timeout_ms: TIMEOUT_MS });
        if self.chance(40) {
            request.topic_names = self.some(|| text(&self.any_topic()));
        } else {
            // No client mixes names and ids.
            let usual = self.pick(&[(true, false), (false, true)]);
            request.topics = self.some(|| {
                let name = self.any_topic();
                let (has_name, has_id) = self.mostly(usual, &[(true, true), (false, false)]);

                let topic_id = if has_id { self.topic_id(&name) } else { Uuid::nil() };
                message!(DeleteTopicState { name: has_name.then(|| text(&name)), topic_id })
            });
        }
        self.change(&request)
    }

    fn create_partitions(&mut self) -> Outcome<()> {
        use create_partitions_request::*;
        let topics = self.some(|| {
            let name = self.topic();
            let count = self.topics.get(name).map_or(1, |(_, count)| *count) + self.pick(&[1, 1, 2, 0, -1]);
            let given = self.some(|| message!(CreatePartitionsAssignment { broker_ids: self.replicas() }));
            let (count, assignments) = (self.mostly(count, &[0, -1]), self.chance(35).then_some(given));
            message!(CreatePartitionsTopic { name: text(name), count, assignments })
        });
        let validate_only = self.chance(30);
        self.change(&message!(CreatePartitionsRequest { topics, validate_only, timeout_ms: TIMEOUT_MS }))
    }

    fn metadata(&mut self) -> Outcome<()> {
        use metadata_request::MetadataRequestTopic;
        let (by_id, allow_auto_topic_creation) = (self.chance(20), self.chance(50));
        let mut names = self.some(|| self.any_topic());
        // Which of two colliding names is created would depend on their hashes.
        names.dedup_by_key(|it| it.replace('.', "_"));
        let topics = names.iter().map(|name| match by_id {
            true => message!(MetadataRequestTopic { topic_id: self.topic_id(name), name: None }),
            false => message!(MetadataRequestTopic { name: Some(text(name)) }),
        });
        let topics = topics.collect();
        let request = message!(MetadataRequest {
            topics: (by_id || self.chance(85)).then_some(topics),
            allow_auto_topic_creation,
            include_topic_authorized_operations: self.chance(30),
            include_cluster_authorized_operations: !by_id && self.chance(10),
        });
        self.call_in(if by_id { 12 } else { i16::from(request.topics.is_none()) }..=13, &request)?;
        // A real broker creates them in the background. It forwards requests in order, so this one comes after that.
        self.probe(&message!(ListPartitionReassignmentsRequest { timeout_ms: TIMEOUT_MS }))?;
        self.await_metadata()
    }

    fn describe_topics(&mut self) -> Outcome<()> {
        use describe_topic_partitions_request::*;
        let cursor = message!(Cursor { topic_name: text(self.topic()), partition_index: self.partition().min(99) });
        let names = if self.chance(30) {
            Vec::new()
        } else {
            self.some(|| self.pick(&[self.topic().into(), self.any_topic()]))
        };
        let request = message!(DescribeTopicPartitionsRequest {
            topics: names
                .iter()
                .filter(|it| !it.is_empty())
                .map(|name| message!(TopicRequest { name: text(name) }))
                .collect(),
            response_partition_limit: self.pick(&[2_000, 2_000, 2_000, 3, 1, 0]),
            cursor: self.chance(30).then_some(cursor),
        });
        self.read(&request)
    }

    fn elect_leaders(&mut self) -> Outcome<()> {
        use elect_leaders_request::TopicPartitions;
        let topics =
            self.per_partition(|it| it, |name, partitions| message!(TopicPartitions { topic: text(name), partitions }));
        let (topic_partitions, election_type) =
            (self.chance(80).then_some(topics), self.mostly(self.pick(&[0, 1]), &[2]));
        self.read(&message!(ElectLeadersRequest { election_type, topic_partitions, timeout_ms: TIMEOUT_MS }))
    }

    fn reassign(&mut self) -> Outcome<()> {
        use alter_partition_reassignments_request::*;
        use list_partition_reassignments_request::ListPartitionReassignmentsTopics as Listed;
        if self.chance(30) {
            let topics = self.per_partition(
                |it| it,
                |name, partition_indexes| message!(Listed { name: text(name), partition_indexes }),
            );
            let topics = self.chance(50).then_some(topics);
            return self.read(&message!(ListPartitionReassignmentsRequest { topics, timeout_ms: TIMEOUT_MS }));
        }
        let topics = self.per_partition(
            |partition_index| {
                message!(ReassignablePartition { partition_index, replicas: self.chance(75).then(|| self.replicas()) })
            },
            |name, partitions| message!(ReassignableTopic { name: text(name), partitions }),
        );
        let allow_replication_factor_change = self.chance(70);
        self.change(&message!(AlterPartitionReassignmentsRequest {
            topics,
            allow_replication_factor_change,
            timeout_ms: TIMEOUT_MS
        }))
    }
}

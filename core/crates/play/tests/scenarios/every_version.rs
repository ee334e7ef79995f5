//! A script's version only chooses its defaults, so Kafka's behaviour holds in all of them.

use kafka_lab_model::ids::{BrokerId, Offset, PartitionId, TopicName};

use super::play;

const VERSIONS: [u32; 4] = [1, 2, 3, 4];

#[test]
fn an_empty_follower_catches_up_with_a_log_that_starts_inside_a_batch() {
    for version in VERSIONS {
        let run = play(&format!(
            "version {version}\ncluster brokers=2 controllers=1\ntopic orders replication.factor=2\nwait 1s
             reassign 1,2 partition=orders-0\nstop 2\nwait 2s\nproducer p1 acks=1\nsend p1 count=5 topic=orders\nwait 1s
             delete-records before=2 partition=orders-0\nwait 1s\nstart 2\nwait 20s"
        ));
        let orders = PartitionId { topic: TopicName::read("orders").unwrap(), index: 0 };
        let follower = run.end().partition(orders).broker(BrokerId(2)).unwrap();
        assert_eq!(follower.log.log_end(), Offset(5), "version {version}");
    }
}

#[test]
fn topics_whose_names_have_the_same_java_hash_have_different_ids() {
    for version in VERSIONS {
        let run = play(&format!("version {version}\ncluster brokers=1 controllers=1\ntopic Aa\ntopic BB\nwait 1s"));
        let ids = run.end().topic_ids();
        assert_ne!(ids.get("Aa").unwrap(), ids.get("BB").unwrap(), "version {version}");
    }
}

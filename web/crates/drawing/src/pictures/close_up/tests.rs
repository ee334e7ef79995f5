//! No text in a close-up collides, and nothing leaves the picture.

use kafka_lab_model::ids::Tick;
use kafka_lab_picture::close_up::{Focus, Kind};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::Script;

use super::assert_legible;

#[test]
fn the_starting_points_stay_legible_from_an_empty_cluster_through_a_failover() {
    for (kind, script) in [
        (Kind::Queue, include_str!("../../../../../content/sandbox-share-group.lab")),
        (Kind::Tiers, include_str!("../../../../../content/sandbox-tiered-storage.lab")),
        (Kind::Zones, include_str!("../../../../../content/sandbox-follower-reads.lab")),
        (Kind::Cache, include_str!("../../../../../content/sandbox-page-cache.lab")),
    ] {
        let script =
            script.replace("cluster", "cluster offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1");
        let script = Script::parse(&format!("{script}wait 5s\ncrash 1\nwait 12s")).script;
        let mut live = LiveCluster::start(&script, None);
        for ms in (0..script.duration_ms()).step_by(1_300) {
            live.seek(Tick(ms));
            assert_legible(&live.close_up(Focus { kind, partition: None, group: None }));
        }
    }
}

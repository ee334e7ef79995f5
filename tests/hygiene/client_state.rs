//! Brokers and coordinators go by a request alone, so that they can serve clients that aren't simulated.

use super::text::{regex, without_comments};

const SERVERS: [&str; 3] = ["broker/", "coordinator/", "seam/replication.rs"];

pub(crate) fn check(path: &str, text: &str) -> Vec<String> {
    let in_world = path.strip_prefix("core/crates/sim/src/world/");
    if !in_world.is_some_and(|path| SERVERS.iter().any(|server| path.starts_with(server))) {
        return Vec::new();
    }
    let accessors = "consumer|producer|place|producer_settings|transacting|membership|reads_committed|group_of|\
                     group_partition|commit_epoch|topic_id_at|leader_known";
    let client_state = regex(&format!(r"world\s*\.producers|\.(consumers|places|client_metadata)\b|\.({accessors})\("));
    client_state.find_iter(&without_comments(path, text)).map(|found| format!("{path}: {}", found.as_str())).collect()
}

#[test]
fn a_broker_that_looks_up_a_consumer_is_reported() {
    let code = "let is_committed = self.world.reads_committed(id);";
    assert_eq!(check("core/crates/sim/src/world/broker/read.rs", code).len(), 1);
    assert!(check("core/crates/sim/src/world/consumer/poll.rs", code).is_empty());
}

//! The words of a cluster's menus.

pub const TOPIC_NAMES: [&str; 6] = ["orders", "payments", "clicks", "emails", "stock", "returns"];
pub const PRODUCER_NAMES: [&str; 6] = ["checkout", "gateway", "website", "mobile", "scanner", "importer"];
pub const GROUP_NAMES: [&str; 6] = ["billing", "shipping", "audit", "search", "fraud", "reports"];

pub const BROKER: &str = "Broker";
pub const CONTROLLER: &str = "Controller";
pub const TOPIC: &str = "Topic";
pub const PARTITION: &str = "Partition";
pub const PRODUCER: &str = "Producer";
pub const CONSUMER: &str = "Consumer";
pub const GROUP: &str = "Group";
pub const ZONE: &str = "Zone";
pub const CLUSTER: &str = "Cluster";
pub const NOTHING: &str = "Nothing can be changed here right now.";

pub const NEW_BROKER: &str = "Add a broker";
pub const NEW_TOPIC: &str = "Add a topic";
pub const NEW_PRODUCER: &str = "Add a producer";
pub const NEW_GROUP: &str = "Add a consumer group";
pub const PARTITIONS: &str = "Partitions";
pub const WRITES_TO: &str = "Writes to";
pub const RESUME_GROUP: &str = "Or resume a stopped group";
pub const READS: &str = "Reads from";

pub const DISK: &str = "Disk delay";
pub const NETWORK: &str = "Network";
pub const DISCONNECT: &str = "Reset its connections";
pub const LOSE_ZONE: &str = "Lose the zone";
pub const RESTORE_ZONE: &str = "Restore the zone";
pub const REPLICAS: &str = "Replicas";
pub const DRAIN: &str = "Move them away";
pub const REMOVE: &str = "Remove this broker";
pub const SPREAD: &str = "Spread replicas evenly";
pub const RESTORE_ALL: &str = "Restore everything";
pub const LATENCY: &str = "Network latency";

pub const CRASH_LEADER: &str = "Crash its leader";
pub const ELECT_PREFERRED: &str = "Elect the preferred leader";
pub const ELECT_ALL_PREFERRED: &str = "Elect preferred leaders";
pub const ELECT_UNCLEAN: &str = "Force an unclean election";
pub const ADD_PARTITION: &str = "Add a partition";
pub const DELETE_TOPIC: &str = "Delete the topic";
pub const CLEANUP: &str = "Old records";
pub const KEEP_A_WEEK: &str = "Keep 7 days";
pub const KEEP_BRIEFLY: &str = "Keep 5 s";
pub const COMPACT: &str = "Compact";
pub const CHECK_RETENTION: &str = "Apply retention now";

pub const RATE: &str = "Records per second";
pub const SKEW: &str = "Records with the hot key";
pub const EVEN: &str = "No hot key";
pub const ACKS: &str = "acks (restarts the producer)";
pub const LINGER: &str = "linger.ms (restarts the producer)";
pub const WORK: &str = "Work per record";
pub const WRITE_ROWS: &str = "Write rows by";
pub const PAUSE: &str = "Pause its partitions";
pub const RESUME: &str = "Resume its partitions";
pub const NO_REPLY: &str = "No reply";
pub const ADD_MEMBER: &str = "Add a member";
pub const REMOVE_MEMBER: &str = "Remove a member";
pub const REMOVE_GROUP: &str = "Remove this group";
pub const REMOVE_CONSUMER: &str = "Remove this consumer";
pub const REMOVE_PRODUCER: &str = "Remove this producer";
pub const TRANSACTION: &str = "Transaction";
pub const ROLLING_RESTART: &str = "Rolling restart";
pub const PROTOCOL: &str = "Rebalance protocol (a rolling restart)";
pub const ISOLATION: &str = "isolation.level (a rolling restart)";

pub const SEND_SLOW: &str = "Send a slow job";
pub const SEND_BAD: &str = "Send a job that always fails";
pub const RENEW_LOCKS: &str = "Renew locks (restarts the members)";
pub const NEVER: &str = "Never";
pub const RENEW_OFTEN: &str = "Every 10 s";
pub const POLL: &str = "Poll";
pub const ACKNOWLEDGEMENTS: [&str; 4] = ["Accept", "Release", "Reject", "Renew"];
pub const REMOTE_STORE: &str = "Remote store";
pub const UP: &str = "Up";
pub const DOWN: &str = "Down";
pub const STORE_LATENCY: &str = "The store's latency";
pub const ENABLE_TIERS: &str = "Turn on tiered storage";
pub const AS_TOTAL: &str = "Same as retention.ms";
pub const ADD_REPLICA: &str = "Give it a replica of";
pub const REPLAY: &str = "Read again from the start";
pub const RUNS_IN: &str = "Runs in zone (restarts it)";
pub const CLIENT_RACK: &str = "client.rack (restarts it)";
pub const NOT_SET: &str = "Not set";
pub const VALUES: &str = "Values";
pub const JSON: &str = "JSON";
pub const RANDOM: &str = "Random";
pub const PAGE_CACHE: &str = "Page cache";
pub const DISK_READS: &str = "Disk reads per second";

pub const SHARE_GROUP_NOTE: &str = "A share group's members can read the same partition, and lock each record.";
pub const STORE_LATENCY_NOTE: &str = "A read fails if it takes longer than remote.fetch.max.wait.ms.";
pub const NO_SHRINKING: &str =
    "Kafka can't remove one partition. A client that still uses a deleted topic usually recreates it.";
pub const REMOVAL_KEEPS_REPLICAS: &str = "Kafka won't replace its replicas, so move them away first.";
pub const OFFSETS_REMAIN: &str = "A removed group's committed offsets stay until they expire.";
pub const NO_REPLY_NOTE: &str = "With no reply, it does the work, but each call times out.";
pub const ROLLING_NOTE: &str = "Every 10 s, one member closes cleanly and returns 2 s later.";
pub const TRANSACTIONAL_NOTE: &str = "It only sends during a transaction. Begin one from its menu.";
pub const AUTOMATIC_ELECTIONS: &str = "The controller also does this every five minutes.";
pub const CLEANUP_NOTE: &str = "Brokers compact every 15 s, but only apply retention every five minutes.";

pub fn service(name: impl std::fmt::Display) -> String {
    format!("Service {name}")
}

pub fn in_transactions(topic: impl std::fmt::Display) -> String {
    format!("{topic}, in transactions")
}

pub fn as_share_group(topic: impl std::fmt::Display) -> String {
    format!("{topic}, as a share group")
}

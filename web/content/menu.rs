//! The words of a cluster's menus.

pub(crate) const TOPIC_NAMES: [&str; 6] = ["orders", "payments", "clicks", "emails", "stock", "returns"];
pub(crate) const PRODUCER_NAMES: [&str; 6] = ["checkout", "gateway", "website", "mobile", "scanner", "importer"];
pub(crate) const GROUP_NAMES: [&str; 6] = ["billing", "shipping", "audit", "search", "fraud", "reports"];

pub(crate) const BROKER: &str = "Broker";
pub(crate) const CONTROLLER: &str = "Controller";
pub(crate) const TOPIC: &str = "Topic";
pub(crate) const PARTITION: &str = "Partition";
pub(crate) const PRODUCER: &str = "Producer";
pub(crate) const CONSUMER: &str = "Consumer";
pub(crate) const GROUP: &str = "Group";
pub(crate) const ZONE: &str = "Zone";
pub(crate) const CLUSTER: &str = "Cluster";
pub(crate) const NOTHING: &str = "Nothing can be changed here right now.";

pub(crate) const NEW_BROKER: &str = "Add a broker";
pub(crate) const NEW_TOPIC: &str = "Add a topic";
pub(crate) const NEW_PRODUCER: &str = "Add a producer";
pub(crate) const NEW_GROUP: &str = "Add a consumer group";
pub(crate) const PARTITIONS: &str = "Partitions";
pub(crate) const WRITES_TO: &str = "Writes to";
pub(crate) const READS: &str = "Reads from";

pub(crate) const CRASH: &str = "Crash";
pub(crate) const FREEZE: &str = "Freeze";
pub(crate) const THAW: &str = "Unfreeze";
pub(crate) const START: &str = "Start again";
pub(crate) const STOP: &str = "Shut down";
pub(crate) const WIPE: &str = "Wipe its disk";
pub(crate) const DISK: &str = "Disk delay";
pub(crate) const NETWORK: &str = "Network";
pub(crate) const ISOLATE: &str = "Cut off";
pub(crate) const CUT_FROM_CLUSTER: &str = "Cut off, except from clients";
pub(crate) const RECONNECT: &str = "Reconnect";
pub(crate) const LOSE_ZONE: &str = "Lose the zone";
pub(crate) const RESTORE_ZONE: &str = "Restore the zone";
pub(crate) const REPLICAS: &str = "Replicas";
pub(crate) const DRAIN: &str = "Move them away";
pub(crate) const REMOVE: &str = "Remove this broker";
pub(crate) const SPREAD: &str = "Spread replicas evenly";
pub(crate) const RESTORE_ALL: &str = "Restore everything";
pub(crate) const LATENCY: &str = "Network latency";

pub(crate) const CRASH_LEADER: &str = "Crash its leader";
pub(crate) const ELECT_PREFERRED: &str = "Elect the preferred leader";
pub(crate) const ELECT_ALL_PREFERRED: &str = "Elect preferred leaders";
pub(crate) const ELECT_UNCLEAN: &str = "Force an unclean election";
pub(crate) const ADD_PARTITION: &str = "Add a partition";
pub(crate) const DELETE_TOPIC: &str = "Delete the topic";
pub(crate) const CLEANUP: &str = "Old records";
pub(crate) const KEEP_A_WEEK: &str = "Keep 7 days";
pub(crate) const KEEP_BRIEFLY: &str = "Keep 5 s";
pub(crate) const COMPACT: &str = "Compact";
pub(crate) const CHECK_RETENTION: &str = "Apply retention now";

pub(crate) const RATE: &str = "Records per second";
pub(crate) const SKEW: &str = "Records with the hot key";
pub(crate) const EVEN: &str = "No hot key";
pub(crate) const ACKS: &str = "acks (restarts the producer)";
pub(crate) const LINGER: &str = "linger.ms (restarts the producer)";
pub(crate) const WORK: &str = "Work per record";
pub(crate) const WRITE_ROWS: &str = "Write rows by";
pub(crate) const ADD_MEMBER: &str = "Add a member";
pub(crate) const REMOVE_MEMBER: &str = "Remove a member";
pub(crate) const REMOVE_GROUP: &str = "Remove this group";
pub(crate) const REMOVE_CONSUMER: &str = "Remove this consumer";
pub(crate) const REMOVE_PRODUCER: &str = "Remove this producer";
pub(crate) const TRANSACTION: &str = "Transaction";
pub(crate) const BEGIN: &str = "Begin";
pub(crate) const COMMIT: &str = "Commit";
pub(crate) const ABORT: &str = "Abort";
pub(crate) const ROLLING_RESTART: &str = "Rolling restart";
pub(crate) const PROTOCOL: &str = "Rebalance protocol (a rolling restart)";
pub(crate) const ISOLATION: &str = "isolation.level (a rolling restart)";

pub(crate) const NO_SHRINKING: &str = "Kafka can't remove one partition, because its records would have nowhere to go.";
pub(crate) const REMOVAL_KEEPS_REPLICAS: &str = "Kafka won't replace its replicas, so move them away first.";
pub(crate) const OFFSETS_REMAIN: &str = "A removed group's committed offsets stay until they expire.";
pub(crate) const ROLLING_NOTE: &str = "Every 10 s, one member closes cleanly and returns 2 s later.";
pub(crate) const TRANSACTIONAL_NOTE: &str = "It only sends during a transaction. Begin one from its menu.";
pub(crate) const AUTOMATIC_ELECTIONS: &str = "The controller also does this every five minutes.";
pub(crate) const CLEANUP_NOTE: &str = "Brokers compact every 15 s, but only apply retention every five minutes.";

pub(crate) const CLOCK_IS_STOPPED: &str = "Time only passes when you wait.";

pub(crate) const TARGET: &str = "What to change";

pub(crate) const CHOOSE_TARGET: &str = "Select something to change";

pub(crate) fn wait(seconds: u32) -> String {
    format!("Wait {seconds} s")
}

pub(crate) fn in_transactions(topic: impl std::fmt::Display) -> String {
    format!("{topic}, in transactions")
}

//! Every time that a world waits by itself, and every refusal that it gives, against the class of Kafka that it stands
//! for. A new one has no line here, and is asked for one.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use regex::Regex;

use super::fixtures::folder;
use super::settings::default_of;

/// A constant of the world or its rules, and what it is in Kafka.
enum Origin {
    /// A setting, with its scope; and how many milliseconds its unit has.
    Setting(&'static str, i64),
    /// Fixed in this class.
    Class(&'static str),
    /// The lab's own.
    Lab,
}

use Origin::{Class, Lab, Setting};

/// Name, default in milliseconds, origin.
const TIMES: &[(&str, i64, Origin)] = &[
    ("world/REQUEST_TIMEOUT_MS", 30_000, Setting("broker/replica.socket.timeout.ms", 1)),
    ("world/FETCH_WAIT_MS", 500, Setting("broker/replica.fetch.wait.max.ms", 1)),
    ("world/TIMESTAMP_AFTER_MAX_MS", 3_600_000, Setting("topic/message.timestamp.after.max.ms", 1)),
    ("world/FETCH_BACKOFF_MS", 1_000, Setting("broker/replica.fetch.backoff.ms", 1)),
    ("world/CONTROLLER_SOCKET_TIMEOUT_MS", 30_000, Setting("broker/controller.socket.timeout.ms", 1)),
    ("world/OFFSETS_COMMIT_TIMEOUT_MS", 5_000, Setting("broker/offsets.commit.timeout.ms", 1)),
    ("world/ADD_PARTITIONS_BACKOFF_MS", 20, Setting("broker/add.partitions.to.txn.retry.backoff.ms", 1)),
    ("world/ADD_PARTITIONS_RETRY_MS", 100, Setting("broker/add.partitions.to.txn.retry.backoff.max.ms", 1)),
    ("world/JOIN_GRACE_MS", 5_000, Class("AbstractCoordinator")),
    ("world/METADATA_FETCH_WAIT_MS", 500, Class("KafkaRaftClient")),
    ("world/MARK_CHECKPOINT_INTERVAL_MS", 5_000, Setting("broker/replica.high.watermark.checkpoint.interval.ms", 1)),
    ("world/API_TIMEOUT_MS", 60_000, Setting("consumer/default.api.timeout.ms", 1)),
    ("world/CLOSE_TIMEOUT_MS", 30_000, Class("ConsumerUtils")),
    ("world/IDLE_MS", 1_000, Lab),
    ("world/PRUNE_INTERVAL_MS", 100, Lab),
    ("world/SETTLE_MS", 3_000, Lab),
    ("world/TRAFFIC_SETTLE_MS", 100, Lab),
    ("world/METADATA_MAX_IDLE_MS", 300_000, Setting("producer/metadata.max.idle.ms", 1)),
    ("world/LATENCY_MS", 10, Lab),
    ("world/CLEANING_MS", 1_000, Lab),
    ("world/MAX_POLL_INTERVAL_MS", 300_000, Setting("consumer/max.poll.interval.ms", 1)),
    ("world/PRODUCER_ID_EXPIRATION_MS", 86_400_000, Setting("broker/producer.id.expiration.ms", 1)),
    (
        "transaction_checks/TIMED_OUT_CHECK_MS",
        10_000,
        Setting("broker/transaction.abort.timed.out.transaction.cleanup.interval.ms", 1),
    ),
    ("world/MARKER_TIMEOUT_MS", 30_000, Setting("producer/request.timeout.ms", 1)),
    ("world/PRODUCER_ID_CHECK_MS", 600_000, Setting("broker/producer.id.expiration.check.interval.ms", 1)),
    ("dirtiest_log/CLEANER_BACKOFF_MS", 15_000, Setting("broker/log.cleaner.backoff.ms", 1)),
    ("offset_expiry/OFFSETS_RETENTION_MS", 604_800_000, Setting("broker/offsets.retention.minutes", 60_000)),
    ("offset_expiry/OFFSETS_CHECK_INTERVAL_MS", 600_000, Setting("broker/offsets.retention.check.interval.ms", 1)),
    ("broker_session/SESSION_TIMEOUT_MS", 9_000, Setting("broker/broker.session.timeout.ms", 1)),
    ("broker_session/HEARTBEAT_INTERVAL_MS", 2_000, Setting("broker/broker.heartbeat.interval.ms", 1)),
    ("controller_contact/CATCHING_UP_INTERVAL_MS", 10, Class("BrokerLifecycleManager")),
    ("controller_contact/STOPPING_INTERVAL_MS", 50, Class("BrokerLifecycleManager")),
    ("controller_contact/NO_CONTROLLER_INTERVAL_MS", 100, Class("NodeToControllerRequestThread")),
    ("produce_retry/RETRY_BACKOFF_MS", 100, Setting("producer/retry.backoff.ms", 1)),
    ("produce_retry/RETRY_BACKOFF_MAX_MS", 1_000, Setting("producer/retry.backoff.max.ms", 1)),
    ("quorum_timer/ELECTION_TIMEOUT_MS", 1_000, Setting("broker/controller.quorum.election.timeout.ms", 1)),
    ("quorum_timer/FETCH_TIMEOUT_MS", 2_000, Setting("broker/controller.quorum.fetch.timeout.ms", 1)),
    ("quorum_timer/ELECTION_BACKOFF_MAX_MS", 1_000, Setting("broker/controller.quorum.election.backoff.max.ms", 1)),
    ("quorum_timer/REQUEST_TIMEOUT_MS", 2_000, Setting("broker/controller.quorum.request.timeout.ms", 1)),
    ("quorum_timer/RETRY_BACKOFF_MS", 20, Setting("broker/controller.quorum.retry.backoff.ms", 1)),
    ("quorum_timer/RECONNECT_BACKOFF_MS", 500, Class("KafkaRaftManager")),
    ("reconnect/RECONNECT_BACKOFF_MS", 50, Setting("producer/reconnect.backoff.ms", 1)),
    ("reconnect/RECONNECT_BACKOFF_MAX_MS", 1_000, Setting("producer/reconnect.backoff.max.ms", 1)),
    ("retention/RETENTION_FIRST_CHECK_MS", 30_000, Setting("broker/log.initial.task.delay.ms", 1)),
    ("retention/RETENTION_CHECK_INTERVAL_MS", 300_000, Setting("broker/log.retention.check.interval.ms", 1)),
    (
        "unasked_election/ELECTION_CHECK_INTERVAL_MS",
        300_000,
        Setting("broker/leader.imbalance.check.interval.seconds", 1_000),
    ),
];

/// What becomes due in a world by itself, and the class whose clock it is.
const DUE: &[(&str, &str)] = &[
    ("Delivery", "the network"),
    ("Linger", "RecordAccumulator"),
    ("SendAgain", "RecordAccumulator"),
    ("DeliveryOver", "RecordAccumulator"),
    ("ProducerCall", "KafkaProducer"),
    ("Handler", "the application"),
    ("Restart", "the application"),
    ("Relay", "the application"),
    ("MaxBlock", "KafkaProducer"),
    ("InitProducerId", "TransactionManager"),
    ("WaitOver", "DelayedOperation"),
    ("BackOff", "AbstractFetcherThread"),
    ("FollowerFetch", "AbstractFetcherThread"),
    ("Commit", "ConsumerCoordinator"),
    ("Poll", "KafkaConsumer"),
    ("AskLeader", "Metadata"),
    ("RefreshMetadata", "Metadata"),
    ("Register", "BrokerLifecycleManager"),
    ("Heartbeat", "BrokerLifecycleManager"),
    ("Learn", "KafkaRaftClient"),
    ("AskIsr", "AlterPartitionManager"),
    ("RegularWork", "ReplicaManager"),
    ("Cleaner", "LogCleaner"),
    ("Cleaned", "LogCleaner"),
    ("Retention", "LogManager"),
    ("OffsetExpiry", "GroupCoordinatorService"),
    ("ProducerExpiry", "LogManager"),
    ("TransactionExpiry", "TransactionStateManager"),
    ("Member", "AbstractCoordinator"),
    ("GroupTime", "GroupMetadataManager"),
    ("Transacting", "TransactionManager"),
    ("TransactionTime", "TransactionCoordinator"),
    ("OffsetStable", "ConsumerCoordinator"),
    ("MetadataWaitOver", "KafkaRaftClient"),
    ("SessionOver", "BrokerHeartbeatManager"),
    ("Feature", "SharePartition, RemoteLogManager and DelayedFetch"),
    ("Elect", "QuorumController"),
    ("QuorumTime", "KafkaRaftClient"),
    ("QuorumFetch", "KafkaRaftClient"),
    ("TimeOut", "NetworkClient"),
    ("Connection", "SocketServer"),
];

/// A controller's refusal, Kafka's name for it, and the class that gives it.
const REFUSALS: &[(&str, &str, &str)] = &[
    ("ControllerError/NotController", "NOT_CONTROLLER", "QuorumController"),
    ("ControllerError/DuplicateBrokerRegistration", "DUPLICATE_BROKER_REGISTRATION", "ClusterControlManager"),
    ("ControllerError/StaleBrokerEpoch", "STALE_BROKER_EPOCH", "ClusterControlManager"),
    ("AlterCheck/Accept", "NONE", "ReplicationControlManager"),
    ("AlterCheck/NewLeaderElected", "NEW_LEADER_ELECTED", "ReplicationControlManager"),
    ("AlterCheck/NotController", "NOT_CONTROLLER", "ReplicationControlManager"),
    ("AlterCheck/FencedLeaderEpoch", "FENCED_LEADER_EPOCH", "ReplicationControlManager"),
    ("AlterCheck/NotTheLeader", "INVALID_REQUEST", "ReplicationControlManager"),
    ("AlterCheck/InvalidUpdateVersion", "INVALID_UPDATE_VERSION", "ReplicationControlManager"),
    ("AlterCheck/NotReplicas", "INVALID_REQUEST", "ReplicationControlManager"),
    ("AlterCheck/WithoutLeader", "INVALID_REQUEST", "ReplicationControlManager"),
    ("AlterCheck/StillRecovering", "INVALID_REQUEST", "ReplicationControlManager"),
    ("AlterCheck/IneligibleReplica", "INELIGIBLE_REPLICA", "ReplicationControlManager"),
    ("QuorumFetchCheck/FencedLeaderEpoch", "FENCED_LEADER_EPOCH", "KafkaRaftClient"),
    ("QuorumFetchCheck/UnknownLeaderEpoch", "UNKNOWN_LEADER_EPOCH", "KafkaRaftClient"),
    ("QuorumFetchCheck/NotLeader", "NOT_LEADER_OR_FOLLOWER", "KafkaRaftClient"),
    ("QuorumFetchCheck/Diverging", "NONE", "KafkaRaftClient"),
    ("QuorumFetchCheck/Counts", "NONE", "KafkaRaftClient"),
];

fn core_file(path: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/crates").join(path);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn files_below(folder: &Path) -> Vec<PathBuf> {
    let paths = std::fs::read_dir(folder).expect("a folder of the core").map(|entry| entry.expect("an entry").path());
    paths.flat_map(|path| if path.is_dir() { files_below(&path) } else { vec![path] }).collect()
}

/// The files of the world and of its rules, without those that are tests.
fn sources() -> Vec<PathBuf> {
    let folders = ["sim/src/world", "model/src/rules"]
        .map(|folder| Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/crates").join(folder));
    let paths = folders.iter().flat_map(|folder| files_below(folder));
    let is_test = |path: &PathBuf| ["testing.rs", "quorum_story.rs"].iter().any(|name| path.ends_with(name));
    paths.filter(|path| path.extension().is_some_and(|end| end == "rs") && !is_test(path)).collect()
}

#[test]
fn every_time_has_its_line_and_kafkas_default() {
    let constant = Regex::new(r"const ([A-Z_]+_MS): \w+ = ([0-9_]+);").expect("a pattern");
    let written = Regex::new(r"plus_ms\(([0-9_]{2,}|[2-9])\)").expect("a pattern");
    let mut found = BTreeMap::new();
    for path in sources() {
        let text = std::fs::read_to_string(&path).expect("a source");
        let code = text.split("#[cfg(test)]").next().unwrap_or_default();
        let stem = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
        let place = if path.ancestors().any(|folder| folder.ends_with("src/world")) { "world" } else { stem };
        for [name, value] in constant.captures_iter(code).map(|found| found.extract().1) {
            found.insert(format!("{place}/{name}"), value.replace('_', "").parse::<i64>().expect("a number"));
        }
        assert!(!written.is_match(code), "{}: a time without a name", path.display());
    }
    let listed = TIMES.iter().map(|(name, ms, _)| ((*name).to_owned(), *ms)).collect();
    assert_eq!(found, listed);
    for (name, ms, origin) in TIMES {
        match origin {
            Setting(setting, unit_ms) => {
                assert_eq!(default_of(setting).parse::<i64>().map(|n| n * unit_ms), Ok(*ms), "{name}")
            }
            Class(class) => assert!(class.starts_with(|first: char| first.is_ascii_uppercase()), "{name}"),
            Lab => {}
        }
    }
}

/// The variants of an enum, as they stand in its file.
fn variants(path: &str, name: &str) -> BTreeSet<String> {
    let text = core_file(path);
    let (_, rest) = text.split_once(&format!("enum {name} {{\n")).unwrap_or_else(|| panic!("{path} has no {name}"));
    let (body, _) = rest.split_once("\n}").expect("it ends");
    let variant = Regex::new(r"(?m)^    ([A-Z]\w*)").expect("a pattern");
    variant.captures_iter(body).map(|found| found[1].to_owned()).collect()
}

#[test]
fn whatever_becomes_due_has_its_line() {
    let listed: BTreeSet<String> = DUE.iter().map(|(name, _)| (*name).to_owned()).collect();
    assert_eq!(variants("sim/src/world/due/mod.rs", "Due"), listed);
}

#[test]
fn every_refusal_has_its_line_and_kafkas_name() {
    let enums = [
        ("sim/src/state/message.rs", "ControllerError"),
        ("model/src/rules/controller/alter_partition_check.rs", "AlterCheck"),
        ("model/src/rules/quorum/quorum_fetch.rs", "QuorumFetchCheck"),
    ];
    let named = |(path, name): (&str, &str)| {
        variants(path, name).into_iter().map(|variant| format!("{name}/{variant}")).collect::<Vec<_>>()
    };
    let found: BTreeSet<String> = enums.into_iter().flat_map(named).collect();
    assert_eq!(found, REFUSALS.iter().map(|(name, ..)| (*name).to_owned()).collect());
    let errors = std::fs::read_to_string(folder("names").join("errors.csv")).expect("Kafka's errors");
    for (name, error, _) in REFUSALS {
        assert!(errors.lines().any(|line| line.split(',').next() == Some(error)), "{name}: {error}");
    }
}

#[test]
fn brokers_have_kafkas_error_codes() {
    let errors = std::fs::read_to_string(folder("names").join("errors.csv")).expect("Kafka's errors");
    for error in kafka_lab_sim::client::ErrorCode::ALL {
        assert!(errors.lines().any(|line| line == format!("{},{}", error.name(), error.code())), "{error:?}");
    }
}

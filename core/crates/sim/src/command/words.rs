//! The table of commands, shared by the parser, the terminal's completion and the manual.
//!
//! `docs/dev/recipes.md` says how to add one.

use super::Command;
use super::reference::{CommandDoc, Section, options};
use crate::application::DatabaseRole;

/// One command, for people.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommandHelp {
    pub word: &'static str,
    pub usage: &'static str,
    pub says: &'static str,
}

/// Expands to separate items, so that a program only links the text that it uses.
///
/// An entry starts with its variant of [`Command`], and a field if that decides the word. `session` replaces the
/// example in a running cluster of version 4, where `p1`, `c1` and `t1` stand for names that exist.
macro_rules! commands {
    ($(
        $variant:ident $({ $field:ident: $value:pat })? => $word:literal in $section:ident $(with $($set:ident),+)? {
            example: $usage:literal,
            $(session: $session:literal,)?
            summary: $says:literal,
            $(details: $details:literal,)?
        }
    )+) => {
        pub(super) const WORDS: &[&str] = &[$($word),+];

        /// Every command, in the order in which a script meets them.
        pub const HELP: &[CommandHelp] = &[$(CommandHelp { word: $word, usage: $usage, says: $says }),+];

        pub(crate) const SESSIONS: &[(&str, &str)] = &[$($(($word, $session),)?)+];

        /// Every command with its details and options.
        pub const REFERENCE: &[CommandDoc] = &[$(CommandDoc {
            help: CommandHelp { word: $word, usage: $usage, says: $says },
            section: Section::$section,
            details: concat!($($details)?),
            option_sets: &[$($(options::$set),+)?],
        }),+];

        impl Command {
            /// The first word of its line in a script.
            #[must_use]
            pub fn word(&self) -> &'static str {
                match self {
                    Command::WaitSteps { .. } => "wait",
                    Command::On { command, .. } => command.word(),
                    Command::CommitOffset { .. } => "commit",
                    Command::SendMany { .. } => "send",
                    Command::ElectAll(_) => "elect",
                    Command::DeliverOldest { .. } => "deliver",
                    Command::DropOldest { .. } => "drop",
                    Command::Deferred(command) => command.word(),
                    Command::External(_) => "external-client",
                    $(Command::$variant { $($field: $value,)? .. } => $word,)+
                }
            }
        }
    };
}

commands! {
    Cluster => "cluster" in Cluster with CLUSTER, TOPIC_SETTINGS, TIMINGS, BROKER_FEATURES {
        example: "cluster brokers=3 controllers=1",
        summary: "starts brokers 1 to n",
        details: "Must come first, and only once. Before version 4, it also creates the topic `t1`.",
    }
    Network => "network" in Network with NETWORK {
        example: "network latency.ms=10 jitter.ms=0",
        summary: "sets the latency of every link",
    }
    Link => "link" in Network with LINK {
        example: "link 2-1 latency.ms=200",
        summary: "sets the latency in one direction",
        details: "Overrides `network`.",
    }
    Producer => "producer" in Producers with CLIENT, PRODUCER, COMPRESSION, ZONE {
        example: "producer p1 acks=all linger.ms=5 batch.size=16384",
        session: "producer web acks=all linger.ms=5",
        summary: "adds a producer",
        details: "Can also replace one that has crashed.",
    }
    Consumer => "consumer" in Consumers with CLIENT, CONSUMER, MEMBER, TOPIC, CLIENT_RACK, ZONE, SLOW_RECORDS {
        example: "consumer c1 poll=loop auto.offset.reset=latest",
        session: "consumer indexer group.id=search auto.offset.reset=earliest topic=t1",
        summary: "adds a consumer",
        details: "Without `group=`, it reads on its own and has its own committed offsets.",
    }
    Schedule => "schedule" in Time {
        example: "schedule auto",
        summary: "auto: messages arrive when due; hand: you deliver them",
    }
    Send => "send" in Producers with SEND, RECORDS, TOPIC {
        example: "send p1 key=ada value=+50 partition=0 topic=t1",
        session: "send p1 key=order-42 value=hello",
        summary: "gives a producer one record, or many",
        details: "Blocks for up to `max.block.ms` if the topic isn't in the producer's metadata or its buffer is full. \
                  The script carries on, but that producer's later calls wait their turn.",
    }
    Traffic => "traffic" in Producers with TRAFFIC, RECORDS, TOPIC {
        example: "traffic p1 rate=5 keys=20 hot=60 bytes=200",
        summary: "makes a producer send records at a steady rate",
        details: "Replaces the producer's earlier traffic. It pauses while the producer is blocked or down, and \
                  between a transactional producer's transactions.",
    }
    Transaction => "transaction" in Producers {
        example: "transaction p1 begin",
        session: "producer bank transactional.id=bank\nwait 1s\ntransaction bank begin",
        summary: "begins, commits or aborts a producer's transaction",
        details: "`commit` flushes unsent records and `abort` discards them. Wait for either to finish before the \
                  next `begin`.",
    }
    SendOffsets => "add-offsets" in Producers with ADD_OFFSETS {
        example: "add-offsets p1 consumer=c1",
        session: "producer relay transactional.id=relay\nwait 1s\ntransaction relay begin\n\
                  add-offsets relay consumer=c1",
        summary: "commits a consumer's position in a producer's transaction",
        details: "This is `sendOffsetsToTransaction()`.",
    }
    Flush => "flush" in Producers {
        example: "flush p1",
        summary: "sends the open batch now",
        details: "Doesn't wait for the response.",
    }
    RemoveProducer => "remove-producer" in Producers {
        example: "remove-producer p1",
        summary: "closes a producer once its records have been delivered or have failed",
        details: "This is `close()`. Refused during a transaction. `producer` or `send` brings it back.",
    }
    Fetch => "fetch" in Manual with TOPIC_OF_PARTITION, PARTITION {
        example: "fetch 2",
        session: "schedule hand\ndisconnect 2-1\nfetch 2\nschedule auto",
        summary: "makes a follower fetch now",
        details: "Refused while its last fetch is unanswered.",
    }
    Poll => "poll" in Consumers with PARTITION {
        example: "poll c1",
        session: "consumer reader poll=hand topic=t1\npoll reader",
        summary: "makes a consumer poll once",
        details: "Returns records that it has already fetched, or sends a fetch.",
    }
    Commit => "commit" in Consumers with COMMIT {
        example: "commit c1",
        summary: "commits a consumer's position",
        details: "This is `commitSync()`, which retries for up to 60 s.",
    }
    Seek => "seek" in Consumers with SEEK {
        example: "seek c1 offset=0",
        summary: "moves a consumer's position",
    }
    Pause => "pause" in Consumers with PAUSE {
        example: "pause c1",
        summary: "stops a consumer from fetching its partitions, while it keeps polling",
        details: "Needs version 4. A partition that is revoked comes back unpaused, as after any eager rebalance.",
    }
    Resume => "resume" in Consumers with PAUSE {
        example: "resume c1",
        summary: "lets a consumer fetch its paused partitions again",
        details: "Needs version 4.",
    }
    Close => "close" in Consumers {
        example: "close c1",
        summary: "closes a consumer, which leaves its group",
        details: "With auto-commit, it commits first. A static member keeps its partitions until its session \
                  expires. `start` brings it back.",
    }
    Restart => "restart" in Consumers {
        example: "restart c1",
        summary: "kills a consumer and starts it again; for a broker, use stop and start",
        details: "It doesn't commit or leave, so unless it is a static member, its group waits for its old session to \
                  expire. For a clean restart, use `close` and then `start`.",
    }
    Work => "work" in Consumers with WORK {
        example: "work c1 ms=200",
        summary: "changes how long a consumer takes per record",
    }
    Deploy => "deploy" in Consumers with DEPLOY {
        example: "deploy c1 program=balances-v2",
        summary: "runs a different program, which builds its table from the log",
    }
    Storage => "storage" in Rules {
        example: "storage keep",
        summary: "sets what happens to records that have been read",
        details: "Kafka's rule is `keep`. With `delete-on-acknowledge`, a commit deletes them, as in a queue.",
    }
    Topic => "topic" in Cluster with NEW_TOPIC, TOPIC_SETTINGS, TIERING, TIMESTAMPS {
        example: "topic orders partitions=6",
        session: "topic clicks partitions=6",
        summary: "creates a topic, or adds partitions to it, through the controller",
        details: "Options other than `partitions` only apply to a new topic.",
    }
    Config => "config" in Cluster with TOPIC_SETTINGS, TOPIC, PARTITION, TIERING, TIMESTAMPS {
        example: "config min.insync.replicas=2",
        summary: "changes the topic's settings, through the controller",
        details: "Needs at least one setting, and leaves the others unchanged.",
    }
    CommitRule => "commit-rule" in Rules {
        example: "commit-rule isr",
        summary: "sets when a record counts as committed",
        details: "The argument says which replicas must have it. Kafka's rule is `isr`.",
    }
    TruncationRule => "truncation-rule" in Rules {
        example: "truncation-rule kip-320",
        summary: "sets where a new follower truncates its log",
        details: "Kafka's rule is `kip-320`; the others are its predecessors.",
    }
    Crash => "crash" in Faults with CRASH, TOPIC_OF_PARTITION, PARTITION {
        example: "crash 2",
        summary: "kills any process, even a producer; keep=8 cuts the power with only the records before offset 8 \
                  flushed",
        details: "A consumer must be a group member. A producer loses its unsent records; bring it back with \
                  `producer`.",
    }
    Stop => "stop" in Faults {
        example: "stop 2",
        summary: "makes a broker hand over leadership and stop cleanly",
    }
    Start => "start" in Faults {
        example: "start 2",
        session: "stop 2\nwait 5s\nstart 2",
        summary: "starts a process that is down",
    }
    Freeze => "freeze" in Faults {
        example: "freeze 2",
        summary: "freezes a process",
        details: "Its connections stay open, as in a long garbage collection pause.",
    }
    Thaw => "thaw" in Faults {
        example: "thaw 2",
        session: "freeze 2\nthaw 2",
        summary: "resumes a frozen process",
    }
    Wipe => "wipe" in Faults {
        example: "wipe 2",
        session: "crash 2\nwipe 2",
        summary: "empties the disk of a broker that is down",
    }
    Sync => "sync" in Faults with PARTITION {
        example: "sync 2",
        summary: "flushes a broker's writes to disk",
    }
    SlowDisk => "slow-disk" in Faults with SLOW_DISK {
        example: "slow-disk 2 ms=400",
        summary: "sets how long a broker's disk writes take",
    }
    FillDisk => "fill-disk" in Faults {
        example: "fill-disk 2",
        summary: "fills a broker's disk",
        details: "Its next append halts it, and it can't start until there is room.",
    }
    FreeDisk => "free-disk" in Faults {
        example: "free-disk 2",
        session: "fill-disk 2\nfree-disk 2",
        summary: "makes room on a full disk",
        details: "A broker that has halted still needs `start`.",
    }
    Clock => "clock" in Faults with CLOCK {
        example: "clock 2 ahead.ms=60000",
        summary: "sets how far a broker's clock is ahead",
    }
    Fencing => "fencing" in Rules with FENCING {
        example: "fencing sequence=false",
        summary: "sets which counters brokers check before they accept a request",
        details: "Kafka checks all three.",
    }
    Disconnect => "disconnect" in Network {
        example: "disconnect p1-1",
        summary: "breaks a client's connection, so its pending requests fail",
        details: "Requests in flight may still arrive.",
    }
    Cut => "cut" in Network with BOTH {
        example: "cut 2-1",
        summary: "drops everything on a link; both=true cuts both directions",
    }
    Heal => "heal" in Network with BOTH {
        example: "heal 2-1",
        summary: "restores a link that was cut",
    }
    DropNext => "drop-next" in Network {
        example: "drop-next fetch 2-1",
        summary: "drops the next message of this kind on a link",
    }
    Elect => "elect" in Cluster with TOPIC_OF_PARTITION, PARTITION {
        example: "elect preferred",
        summary: "triggers a preferred or unclean leader election",
        details: "For a single partition, it is refused if it would change nothing. In version 4, `topic=*` means \
                  the whole cluster.",
    }
    Reassign => "reassign" in Cluster with TOPIC_OF_PARTITION, PARTITION {
        example: "reassign 2,3,1",
        session: "reassign 3,2,1 partition=t1-0",
        summary: "moves the partition to these brokers; the first is preferred",
    }
    SpreadReplicas => "spread-replicas" in Cluster with SPREAD_REPLICAS {
        example: "spread-replicas brokers=1,2,3",
        session: "add-broker rack=a\nwait 5s\nspread-replicas",
        summary: "reassigns all partitions evenly to these brokers",
        details: "Use it to fill a new broker or drain an old one, as with `kafka-reassign-partitions --generate`. \
                  A leader that remains a replica keeps leading until the next preferred election.",
    }
    AddBroker => "add-broker" in Cluster with ADD_BROKER {
        example: "add-broker 4 rack=a",
        summary: "starts a new broker with an empty disk",
        details: "The number is optional. Existing partitions stay where they are.",
    }
    RemoveBroker => "remove-broker" in Cluster {
        example: "remove-broker 3",
        summary: "stops a broker, discards its disk and unregisters it",
        details: "Drain it first, or its partitions are left a replica short.",
    }
    DeleteTopic => "delete-topic" in Cluster {
        example: "delete-topic t1",
        summary: "deletes a topic and its committed offsets, through the controller",
        details: "`topic` can create it again, with a new topic id.",
    }
    Fence => "fence" in Manual {
        example: "fence 2",
        summary: "makes the controller declare a broker dead",
    }
    Learn => "learn" in Manual {
        example: "learn 2",
        session: "schedule hand\ndisconnect 2-k1\nlearn 2\nschedule auto",
        summary: "makes a broker fetch the metadata now",
    }
    Heartbeat => "heartbeat" in Manual {
        example: "heartbeat 2",
        session: "schedule hand\ndisconnect 2-k1\nheartbeat 2\nschedule auto",
        summary: "makes a broker send its heartbeat now",
    }
    Register => "register" in Manual {
        example: "register 2",
        session: "schedule hand\ncrash 2\nstart 2\nregister 2\nschedule auto",
        summary: "makes a newly started broker register now",
    }
    CheckIsr => "check-isr" in Manual with TOPIC_OF_PARTITION, PARTITION {
        example: "check-isr 1",
        summary: "makes a leader check for lagging replicas now",
    }
    Checkpoint => "checkpoint" in Manual with TOPIC_OF_PARTITION, PARTITION {
        example: "checkpoint 2",
        summary: "makes a broker save its high watermark to disk now",
    }
    CheckRetention => "check-retention" in Manual with TOPIC_OF_PARTITION, PARTITION {
        example: "check-retention 1",
        summary: "makes a broker look for old segments to delete now",
    }
    DeleteRecords => "delete-records" in Cluster with DELETE_RECORDS, TOPIC_OF_PARTITION, PARTITION {
        example: "delete-records before=5",
        session: "delete-records before=2 partition=t1-0",
        summary: "deletes records before this offset (default: high watermark)",
        details: "Refused under `cleanup.policy=compact`.",
    }
    Hold => "hold" in Network {
        example: "hold 2-1",
        summary: "holds back messages in one direction",
    }
    Release => "release" in Network {
        example: "release 2-1",
        summary: "releases held messages",
    }
    Deliver => "deliver" in Network {
        example: "deliver fetch.2-1.4",
        session: "hold 2-1\nwait 1s\ndeliver fetch.2-1\nrelease 2-1",
        summary: "delivers one message now",
    }
    Drop => "drop" in Network {
        example: "drop fetch.2-1.4",
        session: "hold 2-1\nwait 1s\ndrop fetch.2-1\nrelease 2-1",
        summary: "drops one message",
    }
    Wait => "wait" in Time with WAIT {
        example: "wait 500",
        summary: "lets time pass: milliseconds, or 5s, 10m, 2h, 7d",
    }
    Step => "step" in Time {
        example: "step 1",
        summary: "runs the next scheduled events",
        details: "Each step is one delivery, timer or background task, and moves the clock to it.",
    }
    Name => "name" in Time with NAME {
        example: "name producer checkout order=1",
        session: "name producer spare order=99",
        summary: "declares a name before its first use",
        details: "You never need to write this. A printed script has it where a fork introduced names out of order.",
    }
    Mark => "mark" in Time {
        example: "mark name",
        summary: "names this point in the script",
    }
    NodeIds => "node-ids" in Cluster {
        example: "node-ids 1001,1002,1003",
        summary: "gives the brokers other ids than 1, 2, 3…",
        details: "Needs version 4. Later brokers count on from the last id. Before `cluster`, it sets the ids for \
                  everything, as in `crash 1002`. After it, only external clients see them.",
    }
    AddPartition => "partition" in Cluster with NEW_PARTITION, TOPIC_SETTINGS {
        example: "partition refunds-0 replicas=2,3,1",
        summary: "creates a topic's next partition, with the given replicas, leader and ISR",
        details: "Needs version 4. Partition 0 creates the topic, and only its line's topic settings apply.",
    }
    Process => "process" in Applications with PROCESS, PROCESS_OUTPUT, PROCESS_AGGREGATE,
        PROCESS_SUM, PROCESS_WINDOW, PROCESS_DATABASE, PROCESS_SERVICE, PROCESS_RETRY, PROCESS_WORKERS {
        example: "process c1 fail.on=bad",
        session: "process c1 database=ledger write=upsert",
        summary: "gives a consumer a handler that writes each record to a topic or a database",
        details: "Needs version 4. A second `process` replaces the settings. See [Pipelines](pipelines.md) and \
                  [Streams and tables](streams.md).",
    }
    Service => "service" in Applications with SERVICE {
        example: "service cards down ms=30s",
        session: "process c1 service=cards retries=100\nservice cards down ms=3s",
        summary: "takes a service that handlers call `down`, or brings it `up`",
        details: "Needs version 4. With `no-reply`, the service does the work, but each call times out.",
    }
    UseDatabase { role: DatabaseRole::Saves(_) } => "save" in Applications with SAVE {
        example: "save p1 database=shop",
        summary: "makes a producer's application save each record in its database first",
        details: "Needs version 4.",
    }
    UseDatabase { role: DatabaseRole::Relays(_) } => "relay" in Applications with RELAY {
        example: "relay p2 database=shop",
        session: "save p1 database=shop mode=outbox\nproducer outbox\nrelay outbox database=shop",
        summary: "makes a producer send the records in a database's outbox",
        details: "Needs version 4. It deletes up to 100 rows at a time, once all of them are acknowledged.",
    }
    Supervise => "supervise" in Consumers with SUPERVISE {
        example: "supervise c1 delay.ms=10s",
        summary: "restarts a consumer after each crash",
        details: "Needs version 4. `close` stops the consumer, even while it is waiting to be restarted.",
    }
    Advertise => "advertise" in Cluster {
        example: "advertise 2 kafka-2:9092",
        summary: "sets a broker's advertised.listeners, from its next start",
        details: "Needs version 4. At time 0, it applies at once. Simulated clients only reach broker N at \
                  `kafka-N:9092`, but can always bootstrap. Brokers and Kafka's tools aren't affected.",
    }
    ResizeDisk => "resize-disk" in Cluster with RESIZE_DISK {
        example: "resize-disk 2 bytes=5000000",
        summary: "sets the capacity of a broker's disk",
        details: "Needs version 4. Once its segments fill the disk, the broker halts as after `fill-disk`.",
    }
    ShareConsumer => "share-consumer" in Consumers
        with CLIENT, SHARE_CONSUMER, TOPIC, ZONE, SLOW_RECORDS {
        example: "share-consumer c2 group=g2",
        session: "share-consumer worker group.id=workers topic=t1",
        summary: "adds a member of a share group",
        details: "The other consumer commands work on it too, except for those that set a position.",
    }
    ShareGroup => "share-group" in Consumers with SHARE_GROUP {
        example: "share-group g2 share.auto.offset.reset=earliest",
        session: "share-group workers share.auto.offset.reset=earliest",
        summary: "changes a share group's settings",
        details: "The group needn't exist yet.",
    }
    Acknowledge => "acknowledge" in Consumers with ACKNOWLEDGE {
        example: "acknowledge c1 accept",
        session: "share-group reviews share.auto.offset.reset=earliest\n\
                  share-consumer clerk group.id=reviews topic=t1 poll=hand share.acknowledgement.mode=explicit\n\
                  poll clerk\nwait 1s\nacknowledge clerk release",
        summary: "accepts, releases, rejects or renews a share consumer's records",
        details: "Needs `share.acknowledgement.mode=explicit`. The next poll returns renewed records again.",
    }
    RemoteStore => "remote-store" in Faults with REMOTE_STORE {
        example: "remote-store down",
        summary: "takes the remote store down, or brings it up",
        details: "It only affects tiered topics.",
    }
    PageCache => "page-cache" in Cluster with PAGE_CACHE {
        example: "page-cache 1 bytes=100000 disk.bytes.per.second=50000",
        summary: "gives a broker a page cache, or resizes it",
        details: "A new cache is empty, so the broker's logs are flushed first. Without one, reads take no time.",
    }
    AddFault => "fault" in Network with FAULT {
        example: "fault slow-commit hold api=OffsetCommit",
        summary: "adds a rule that holds, delays, drops or fails clients' requests, or runs commands at one",
        details: "Needs version 4. See [Faults at a request](faults.md).",
    }
    ReleaseFault => "release-fault" in Network {
        example: "release-fault slow-commit",
        session: "fault slow-fetch hold api=Fetch\nwait 1s\nrelease-fault slow-fetch",
        summary: "releases what a rule is holding or delaying, and keeps the rule",
    }
    ClearFault => "clear-fault" in Network {
        example: "clear-fault slow-commit",
        session: "fault slow-write hold api=Produce\nwait 1s\nclear-fault slow-write",
        summary: "removes a rule and releases what it is holding; without a name, all rules",
    }
}

//! Why a command could not be done, and what to do instead.

use super::endpoint_name;
use crate::command::MAX_BROKERS;
use crate::event::Refusal;
use crate::ids::TopicName;

/// Why a command could not be done, without a full stop.
#[must_use]
#[expect(clippy::too_many_lines, reason = "a list: every refusal stands in it once")]
pub fn refused(refusal: Refusal) -> String {
    match refusal {
        Refusal::NoCluster => String::from("there is no cluster yet; start one with `cluster brokers=2`"),
        Refusal::ClusterExists => String::from("there is already a cluster; a script can only have one"),
        Refusal::NoSuchBroker(id) => format!("there is no broker {id}; `cluster brokers=3` creates brokers 1 to 3"),
        Refusal::NoSuchProducer(id) => format!("there is no producer {id}; add it with `producer {id}`"),
        Refusal::NoSuchConsumer(id) => format!("there is no consumer {id}; add it with `consumer {id}`"),
        Refusal::NoSuchPartition(id) => {
            format!("there is no partition {id}; `topic {} partitions=…` adds more", id.topic)
        }
        Refusal::NoSuchTopic(name) => format!("there is no topic {name}; `topic {name} partitions=3` creates it"),
        Refusal::TooFewBrokers(there) => {
            format!("each replica needs its own broker, but the cluster only has {there}; ask for fewer replicas")
        }
        Refusal::AllFenced => {
            String::from("all brokers are fenced, so none could lead the new partitions; bring one back first")
        }
        Refusal::NoFewerPartitions(now) => {
            format!("the topic's partition count is already {now}, and it can only go up; ask for more")
        }
        Refusal::NobodyLeads => String::from("the partition has no leader right now; wait until it has one"),
        Refusal::NotDeleted => String::from(
            "you can't delete records from a topic with `cleanup.policy=compact`; delete a key with `value=null`",
        ),
        Refusal::AboveHighWatermark(mark) => {
            format!("only committed records can be deleted, and the high watermark is {mark}")
        }
        Refusal::ConsumerStopped(..) | Refusal::NoMember(_) | Refusal::NoAssignment(_) | Refusal::NoCoordinator => {
            super::groups::refused(refusal)
        }
        Refusal::NotTransactional(_) | Refusal::NoTransactions | Refusal::NotNow(..) => {
            super::transactions::refused(refusal)
        }
        Refusal::ProducerExists(id) => format!("there is already a producer {id}; use another number"),
        Refusal::ConsumerExists(id) => format!("there is already a consumer {id}; close it or use another name"),
        Refusal::LeaderDoesNotFetch(id) => {
            format!("broker {id} is the leader, so it has nobody to fetch from; `fetch` is for followers")
        }
        Refusal::AlreadyAsked(request) => {
            format!(
                "{} is still waiting for the reply to {request}; `wait 100` first, or deliver or drop the message",
                endpoint_name(request.from)
            )
        }
        Refusal::NotOnTheWay(message) => {
            format!("message {message} isn't on its way; it has already arrived, was lost, or was never sent")
        }
        Refusal::NoController => String::from(
            "no controller is active; start one that is down, or begin the script with `cluster controllers=1`",
        ),
        Refusal::NoSuchController(id) => {
            format!("there is no controller {id}; `cluster controllers=3` creates controllers k1 to k3")
        }
        Refusal::NotRunning(end) => {
            let name = endpoint_name(end);
            format!("{name} isn't running; use `start {end}` if it is down, or `thaw {end}` if it is frozen")
        }
        Refusal::Running(end) => {
            format!("{} is still running; use `crash {end}` or `stop {end}` first", endpoint_name(end))
        }
        Refusal::DoesNotLead(id) => format!("broker {id} isn't the leader, and only the leader can do that"),
        Refusal::HasNoLeader(id) => {
            format!("broker {id} doesn't know which leader to fetch from yet; it will find out from the metadata")
        }
        Refusal::CannotKeep { flushed, log_end } => {
            format!("`keep` must be between offsets {flushed} (end of the flushed records) and {log_end} (log end)")
        }
        Refusal::IsRegistered(id) => format!("broker {id} is already registered; it only registers when it starts"),
        Refusal::NothingToElect => String::from(
            "an election would change nothing; either the right broker already leads or no candidate is running",
        ),
        Refusal::NothingToReassign => {
            String::from("the partition is already on these brokers, in this order; change the brokers or the order")
        }
        Refusal::IsFenced(id) => format!("broker {id} is fenced until the controller gets its heartbeats again"),
        Refusal::NothingDue => {
            String::from("nothing is scheduled to happen; send something, or let time pass with `wait`")
        }

        Refusal::BrokerExists(id) => format!("there is already a broker {id}; `add-broker` picks a free number"),
        Refusal::TooManyBrokers => format!("a cluster can have at most {MAX_BROKERS} brokers; remove one first"),
        Refusal::LastBroker(id) => format!("broker {id} is the only broker; add another one first"),
        Refusal::NotRegistered(id) => format!("broker {id} hasn't registered yet; `wait 1s` first"),
        Refusal::TooFewTargets { topic, replication_factor } => format!(
            "{topic} has a replication factor of {replication_factor}, and each replica needs its own running \
             broker; add brokers, or drop replicas with `reassign`"
        ),
        Refusal::AlreadySpread => String::from("no replica would move; name other brokers, or use `reassign`"),
        Refusal::InternalTopic(topic) => {
            format!("{topic} is an internal topic, and deleting it isn't simulated")
        }
        Refusal::DiskAlreadyFull(id) => {
            format!("broker {id}'s disk is already full; `free-disk {id}` makes room")
        }
        Refusal::DiskNotFull(id) => format!("broker {id}'s disk isn't full; `fill-disk {id}` fills it"),
        Refusal::Connection(error) => error.to_string(),
        Refusal::NodeIdInUse(id) => format!("broker {id} can't change its node id while clients are connected"),
        Refusal::InvalidTimestamp(time) if time.0 < 0 => format!(
            "a timestamp can't be negative, and the clock starts at 0; `wait {}s` first",
            time.0.unsigned_abs().div_ceil(1_000)
        ),
        Refusal::InvalidTimestamp(_) => {
            String::from("a broker rejects a timestamp that is more than an hour ahead (INVALID_TIMESTAMP)")
        }
        Refusal::NotAssigned(id, None) => {
            format!("consumer {id} has no partitions (IllegalStateException); wait until it is assigned some")
        }
        Refusal::NotAssigned(id, Some(partition)) => {
            format!("consumer {id} isn't assigned {partition} (IllegalStateException); choose one of its partitions")
        }
        Refusal::Application(refusal) => super::applications::refusal(refusal),
        Refusal::Fault(refusal) => super::faults::refusal(refusal),
        Refusal::Feature(refusal) => super::features::refusal(refusal),
        Refusal::NoTopics => String::from("there is no topic; `topic orders partitions=3` creates one"),
        Refusal::AmbiguousTopic { topics, count, partition } => which_topic(&topics, count, partition),
        Refusal::AmbiguousPartition { topic, count } => {
            format!("which partition? {topic} has {count}; add one of `partition=0` to `partition={}`", count - 1)
        }
        Refusal::NothingInFlight { kind, link } => {
            format!("no {} is in flight on {link}; `hold {link}` and `wait` to catch one", kind.word())
        }
    }
}

fn which_topic(topics: &[Option<TopicName>], count: usize, partition: Option<u16>) -> String {
    let option =
        |topic| partition.map_or_else(|| format!("`topic={topic}`"), |index| format!("`partition={topic}-{index}`"));
    let mut options: Vec<_> = topics.iter().flatten().map(option).collect();
    let last =
        if count > options.len() { format!("another of the {count}") } else { options.pop().unwrap_or_default() };
    format!("which topic? Use {} or {last}", options.join(", "))
}

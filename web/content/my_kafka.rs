//! The strings of My Kafka.

pub(crate) const HEADING: &str = "My Kafka";
pub(crate) const SHARED_HEADING: &str = "A shared Kafka";
pub(crate) const EMPTY: &str = "Ten of Kafka's decisions are yours to write. Choose one to build it.";
const SHARED: &str = "These parts came from a link or a file. Your own are unchanged.";

pub(crate) fn passed(parts: usize, all: usize) -> String {
    format!("You have built {parts} of {all} parts.")
}

pub(crate) const PRODUCER: &str = "producer";
pub(crate) const CONTROLLER: &str = "controller";
pub(crate) const LEADER: &str = "leader";
pub(crate) const FOLLOWER: &str = "follower";
pub(crate) const CONSUMERS: &str = "consumers";

pub(crate) const KAFKAS: &str = "Kafka's";
pub(crate) const YOURS: &str = "yours";
pub(crate) const THEIRS: &str = "shared";
pub(crate) const PASSED: &str = "passed";
pub(crate) const UNPROVEN: &str = "unproven";
pub(crate) const REVEALED: &str = "solution shown";
pub(crate) const FAILED: &str = "failed";
pub(crate) const CALL: &str = "call";

pub(crate) const RUN: &str = "Run the cluster";
pub(crate) const STOP: &str = "Close the cluster";
pub(crate) const TRY: &str = "Select a broker and crash it to put the election and truncation rules to work. This \
    cluster has very short segments and retention. Skip ahead to see compaction, and five minutes ahead for deletion.";
pub(crate) const LINKED_CLUSTER: &str = "Code from the link replaces some of Kafka's rules in this cluster.";
pub(crate) const ATTACK_ALL: &str = "Attack these parts";
pub(crate) const CANCEL: &str = "Cancel";
pub(crate) const ATTACKING: &str = "Attacking ";
pub(crate) const EXPORT: &str = "Export";
pub(crate) const IMPORT: &str = "Import";
pub(crate) const FILE_NAME: &str = "my-kafka.rhai";
pub(crate) const CODE: &str = "Read the code";
pub(crate) const ADOPT: &str = "Use these parts in my Kafka";
pub(crate) const ADOPT_NOTE: &str = "Where they replace yours, your code stays available in that scene's Build it.";
pub(crate) const BACK: &str = "Back to my Kafka";
pub(crate) const BAD_LINK: &str = "The link is damaged";
pub(crate) const TOO_LARGE: &str = "It is too large to be a set of parts.";
pub(crate) const NOT_TEXT: &str = "The file can't be read as text.";
pub(crate) const NO_PARTS: &str = "It doesn't contain any of the ten parts.";
pub(crate) const NOT_LOADED: &str = "The interpreter couldn't be downloaded. Reload the page to try again.";

pub(crate) const REAL_CLIENTS: &str = "Connect a real client";
pub(crate) const SERVE: &str = "./lab watch";
pub(crate) const SERVE_WITHOUT_PARTS: &str = "In your copy of the lab's repository, this starts three brokers that \
    your own programs can connect to. Once you have built a part, they can run on it.";
pub(crate) const SERVE_WITH_PARTS: &str = "Save the file in your copy of the lab's repository, and run this there. It \
    starts three brokers that follow these rules, at 127.0.0.1:9092, and a page that shows them.";
pub(crate) const SAVE: &str = "Download ";
pub(crate) const CLIENT_PARTS: &str = "The cluster runs the seven parts of the controller, the leader and the \
    follower. A real client brings the other three: its library chooses a key's partition and assigns partitions, and \
    your program applies the records.";
pub(crate) const PROGRAMS: &str = "Get complete programs in Python and Java";

pub(crate) fn unreadable(reason: &str) -> String {
    format!("The code couldn't be opened. {reason}")
}

pub(crate) fn left_out(function: &str, error: &str) -> String {
    format!("Kafka's rule is running instead of {function}, which doesn't compile: {error}")
}

pub(crate) fn stopped(function: &str, error: &str) -> String {
    format!("The cluster stopped at a call of {function}: {}", error.replace('`', ""))
}

pub(crate) fn shared_passed(parts: usize, all: usize) -> String {
    format!("{SHARED} Passed an attack in this browser: {parts} of {all}.")
}

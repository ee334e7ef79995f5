//! The text of the sandbox when it shows a cluster with real clients.

use std::fmt::Display;

pub(super) const CONNECTING: &str = "Connecting to the cluster…";
pub(super) const NO_SERVER: &str = "No cluster is attached to this page. To start one, run kafka-lab serve, or \
    ./lab watch in a clone of the lab, and open the address that it prints.";
pub(super) const DISCONNECTED: &str = "The cluster isn't answering. You can still look back and save the recording.";
pub(super) const NO_FILE: &str = "With kafka-lab serve, real Kafka clients connect to the lab on your machine, and you \
    can save a recording of what they did. Open one here to replay it. The file stays in your browser.";
pub(super) const IN_THE_PAST: &str = "You are looking back, while the cluster runs on. Changes apply to the present.";
pub(super) const DAMAGED_SAMPLE: &str = "This moment of the recording is damaged, or needs a newer version of the lab.";
pub(super) const READ_ONLY: &str = "A recording can't be changed.";
pub(super) const UNREADABLE: &str = "the browser couldn't read it";
pub(super) const EMPTY: &str = "it is empty";
pub(super) const LIVE: &str = "Live";
pub(super) const SAVE: &str = "Save recording";
pub(super) const OPEN: &str = "Open a recording";
pub(super) const FILE_NAME: &str = "cluster.kafka-recording";
pub(super) const CLIENTS: &str = "Clients";
pub(super) const NO_CLIENTS: &str = "No real client has connected yet.";

pub(super) const FETCHED: [&str; 2] = [
    "fetched",
    "Records that brokers have returned to consumers, including repeats. Brokers can't see what was processed.",
];
pub(super) const LOST: [&str; 2] = [
    "lost",
    "Acknowledged records that their partition's latest leader doesn't have. The latest losses are shown here, and \
     the server's summary has all of them.",
];

pub(super) fn hint(bootstrap_servers: &str) -> String {
    format!("bootstrap.servers={bootstrap_servers}")
}

pub(super) fn window(minutes: i64) -> String {
    format!("Keeps up to {minutes} minutes")
}

pub(super) fn opened(name: &str) -> String {
    format!("Replaying {name}. Select a client to see its records and requests.")
}

pub(super) fn not_opened(name: &str, reason: impl Display) -> String {
    format!("{name} couldn't be opened: {reason}.")
}

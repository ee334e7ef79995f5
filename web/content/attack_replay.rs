//! The strings for watching the run that breaks a promise.

pub(super) const RUN: &str = "The run that breaks this promise";
pub(super) const SCALED_DOWN: &str = "This run is a small model of your design. It uses a few example records, and \
                                      only the partitions and brokers that matter here, so the numbering may differ.";
pub(super) const CLUSTER: &str = "Run the whole cluster in the sandbox";
pub(super) const SANDBOX: &str = "Open in the sandbox";

pub(super) fn received(records: &[String]) -> String {
    format!("By the end, the consumer has received: {}", records.join(", "))
}

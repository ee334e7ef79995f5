//! Scripts as the lab plays them, and where their records go.

use kafka_lab::command::Script;
use kafka_lab::event::{EventKind, ProducerEvent};
use kafka_lab::timeline::Run;

use crate::Outcome;

/// Into which partition the producer puts each record, in the order of the script.
pub(crate) fn partitions(script: &str) -> Outcome<Vec<u16>> {
    let parsed = Script::parse(script);
    if let Some(problem) = parsed.problems.first() {
        return Err(format!("the lab does not understand the script: {problem:?}").into());
    }
    let mut partitions = Vec::new();
    for event in Run::play(&parsed.script).events() {
        match &event.kind {
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { .. }) => {
                partitions.push(event.partition.ok_or("a record without a partition")?.index);
            }
            EventKind::Refused(why) => return Err(format!("the lab refuses a command: {why:?}").into()),
            _ => {}
        }
    }
    Ok(partitions)
}

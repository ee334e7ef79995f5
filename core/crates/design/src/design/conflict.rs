//! Knobs that Kafka refuses together. On the canvas the other knob gives way; in a text it is an error.

use super::knob::{Knob, Part};
use super::model::Design;
use super::workload::Workload;
use crate::command::{Acks, MAX_IN_FLIGHT};

/// Two knobs that don't go together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// Without a full stop.
    pub why: &'static str,
    /// Each of the two, with the position that would settle it.
    pub ways_out: [(Part, Knob, String); 2],
}

impl Design {
    /// The first conflict, if there is one.
    #[must_use]
    pub fn conflict(&self, workload: &Workload) -> Option<Conflict> {
        let Design { producer, topic, cluster, .. } = self;
        let conflict = |why, one, other| Some(Conflict { why, ways_out: [one, other] });
        let not_idempotent = (Part::Producer, Knob::Idempotence, "false".to_owned());
        if producer.idempotence && producer.acks != Acks::All {
            let all = (Part::Producer, Knob::Acks, Acks::All.to_string());
            return conflict("idempotence needs acks=all", not_idempotent, all);
        }
        if producer.idempotence && producer.max_in_flight > MAX_IN_FLIGHT {
            let five = (Part::Producer, Knob::MaxInFlight, MAX_IN_FLIGHT.to_string());
            return conflict("idempotence allows at most 5 requests in flight", not_idempotent, five);
        }
        if usize::from(topic.replication_factor) > cluster.brokers.len() {
            let fewer = (Part::Topic, Knob::ReplicationFactor, cluster.brokers.len().to_string());
            let more = (Part::Cluster, Knob::Brokers, topic.replication_factor.to_string());
            return conflict("each copy of a partition needs its own broker", fewer, more);
        }
        if topic.cleanup.compacts() && producer.key.is_none() {
            let deletes = (Part::Topic, Knob::Cleanup, "delete".to_owned());
            let keyed =
                workload.keys.first().map_or(deletes.clone(), |key| (Part::Producer, Knob::Key, key.name.clone()));
            return conflict("a compacted topic refuses records without a key", deletes, keyed);
        }
        None
    }

    /// Turns a knob, and any other that has to give way. Returns a sentence for each of those.
    ///
    /// # Errors
    /// What was expected instead of this value.
    pub fn turn(&mut self, part: Part, knob: Knob, value: &str, workload: &Workload) -> Result<Vec<String>, String> {
        let before = self.clone();
        self.set(part, knob, value)?;
        let said = |other: Knob, now: &str, why: &str| format!("{} is now {now}, because {why}.", other.name());
        let moved = before.differences(self).into_iter().filter(|moved| moved.knob != knob);
        let mut notes: Vec<_> = moved.map(|moved| said(moved.knob, &moved.right, "each zone needs a broker")).collect();
        while let Some(Conflict { why, ways_out: [first, second] }) = self.conflict(workload) {
            let (part, other, value) = if first.1 == knob { second } else { first };
            self.set(part, other, &value)?;
            notes.push(said(other, &value, why));
        }
        Ok(notes)
    }
}

//! What a compact picture gives up, step by step, until it fits its box, and which machines it spares.

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::picture::{Focus, Host};
use kafka_lab_picture::frame::{Frame, ReplicaRole, Tape, TapeId};

use super::View;
use crate::pictures::stage::naming::Naming;
use crate::pictures::stage::question::Place;

/// From the richest to the leanest. Each level includes the savings of those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Detail {
    /// Quiet clients are chips.
    Full,
    /// Records are lower.
    LowRecords,
    /// A client is a row if that is lower than its card.
    ClientRows,
    /// A verdict is one line, and a tray one row. From here on, something is left out.
    Brief,
    /// Machines that the stop doesn't name have no instruments, and their logs no rows under them.
    NamedOnly,
    /// A row of clients that are all folded is left out.
    NoIdleRow,
    /// A record only has its key.
    SmallRecords,
    /// Only the subject has rows under its log.
    BareLogs,
    /// Only the subject has instruments.
    SubjectOnly,
    /// Brokers that the stop doesn't name are chips.
    BrokerChips,
    /// The strips above and below everything are left out, unless they are the subject.
    NoStrips,
}

impl Detail {
    pub(super) const ALL: [Detail; 11] = [
        Detail::Full,
        Detail::LowRecords,
        Detail::ClientRows,
        Detail::Brief,
        Detail::NamedOnly,
        Detail::NoIdleRow,
        Detail::SmallRecords,
        Detail::BareLogs,
        Detail::SubjectOnly,
        Detail::BrokerChips,
        Detail::NoStrips,
    ];

    /// Whether a machine keeps its instruments, and the rows under its logs if it has any.
    pub(super) fn spares(self, relevance: Relevance, has_logs: bool) -> bool {
        match relevance {
            Relevance::Subject => true,
            Relevance::Named if has_logs => self < Detail::BareLogs,
            Relevance::Named => self < Detail::SubjectOnly,
            Relevance::Other => self < Detail::NamedOnly,
        }
    }
}

/// How much a stop is about a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Relevance {
    Other,
    /// By the caption, the question, a verdict or an annotation.
    Named,
    /// The step's subject, or where its question is answered.
    Subject,
}

impl View {
    /// `logs` are those in the machine.
    #[must_use]
    pub fn relevance(&self, frame: &Frame, host: &Host, logs: &[&Tape]) -> Relevance {
        if frame.picture.flow.is_some() {
            return if logs.is_empty() { Relevance::Named } else { Relevance::Subject };
        }
        let holds = |id: &TapeId| logs.iter().any(|tape| tape.id == *id);
        let place = self.answer.as_ref().map(|answer| &answer.question.place);
        let is_asked = match place {
            Some(Place::OnTape { tape, .. }) => holds(tape),
            Some(Place::InTable { consumer, .. }) => *host == Host::from(*consumer),
            Some(Place::OfRecord { producer }) => *host == Host::from(*producer),
            _ => false,
        };
        let is_subject = match &frame.picture.subject {
            Some(Focus::Host(Host::Log(id))) => holds(id),
            Some(Focus::Host(Host::Cleaner)) => !logs.is_empty(),
            Some(Focus::Host(subject)) => subject == host,
            _ => false,
        };
        if is_asked || is_subject {
            return Relevance::Subject;
        }
        let is_among_logs = frame.picture.subject.as_ref().is_none_or(|subject| *subject == Focus::Logs)
            || matches!(place, Some(Place::AtBrokers { .. } | Place::AtPartitions));
        // A run without a subject, or a chart of a group, is about the clients too.
        let is_among_clients = frame.picture.subject.is_none() || !frame.groups.is_empty();
        let is_client = matches!(host, Host::Node(Endpoint::Producer(_) | Endpoint::Consumer(_)));
        let is_named = is_among_logs && !logs.is_empty()
            || is_among_clients && is_client
            || logs.iter().any(|tape| self.names_log(frame, tape))
            || matches!(host, Host::Node(node) if self.names_machine(frame, *node));
        if is_named { Relevance::Named } else { Relevance::Other }
    }

    fn names_log(&self, frame: &Frame, tape: &Tape) -> bool {
        match (&tape.id, tape.role) {
            _ if frame.picture.annotations_of(&tape.id).next().is_some() => true,
            (TapeId::Partition(id), _) => {
                self.mentions.includes(&format!("partition {}", id.index))
                    || self.mentions.includes(&frame.picture.cast.label(id))
            }
            (_, ReplicaRole::Leader) => self.mentions.includes("leader") || self.mentions.includes("replica"),
            _ => self.mentions.includes("follower") || self.mentions.includes("replica"),
        }
    }

    fn names_machine(&self, frame: &Frame, node: Endpoint) -> bool {
        let kind = match node {
            Endpoint::Producer(_) => Some("producer"),
            Endpoint::Consumer(_) => Some("consumer"),
            Endpoint::Broker(_) | Endpoint::Controller(_) => None,
        };
        frame.picture.verdicts.iter().any(|verdict| verdict.to == node || verdict.from == Some(node))
            || self.mentions.includes(&Naming::of(frame).machine(node))
            || kind.is_some_and(|kind| self.mentions.includes(kind) && !frame.picture.quiet.contains(&node))
    }
}

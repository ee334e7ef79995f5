//! What a reader has been told the meaning of. A lesson leaves the rest off its stage; everywhere else all is shown.

use super::{
    Cell, CellKind, CellState, Frame, FrameDifference, Membership, ReaderMarkKind, Tape, TapeId, TapeMark, Term, Terms,
};
use crate::event::{
    BrokerEvent, ClientEvent, ConsumerEvent, ControllerEvent, EventKind, GroupEvent, LogEvent, NetworkEvent,
    ProducerEvent, ReplicaEvent, TransactionEvent,
};
use crate::ids::{Endpoint, TopicName};
use crate::narration::{Noun, without_high_watermark};

impl Frame {
    /// Whether each tape is a partition's.
    #[must_use]
    pub fn has_lanes(&self) -> bool {
        self.tapes.iter().any(|tape| matches!(tape.id, TapeId::Partition(_)))
    }

    /// Leaves out what none of these terms is for.
    pub fn keep_to(&mut self, terms: Terms) {
        if terms == Terms::ALL {
            return;
        }
        let knows = |term| terms.contains(term);
        let is_coordinators = |id: &TapeId| matches!(id, TapeId::Partition(id) if id.topic == TopicName::TRANSACTIONS);
        self.tapes.retain(|tape| knows(Term::TransactionLog) || !is_coordinators(&tape.id));
        self.tapes.iter_mut().for_each(|tape| tape.keep_to(terms));
        if !knows(Term::LeaderEpoch) && !self.has_lanes() {
            self.overlook_missed_epochs();
        }
        self.metadata = self.metadata.take().filter(|_| knows(Term::MetadataTape));
        self.topic = self.topic.filter(|_| knows(Term::MinInSyncReplicas));
        if !knows(Term::Controller) {
            let is_one = |end: Endpoint| matches!(end, Endpoint::Controller(_));
            self.actors.retain(|actor| !is_one(actor.id));
            self.wires.retain(|wire| !is_one(wire.link.from) && !is_one(wire.link.to));
            self.messages.retain(|message| !is_one(message.id.from) && !is_one(message.id.to));
        }
        if !knows(Term::MetadataLog) {
            self.messages.retain(|message| !message.id.kind.is_of_metadata());
        }
        if !knows(Term::ConsumerGroup) && !self.groups.is_empty() {
            let is_one = |end: Endpoint| matches!(end, Endpoint::Broker(_));
            self.actors.retain(|actor| !is_one(actor.id));
            self.messages.retain(|message| !is_one(message.id.from) && !is_one(message.id.to));
        }
        for actor in &mut self.actors {
            actor.lines.retain(|line| line.required_term().is_none_or(knows));
            actor.pending.iter_mut().for_each(|pending| pending.begins_batch &= knows(Term::Batch));
        }
        if !knows(Term::HighWatermark) {
            if self.caption.speaks_of(Noun::HighWatermark) {
                self.caption.spans.clear();
            }
            self.messages.iter_mut().for_each(|message| without_high_watermark(&mut message.label));
        }
    }

    /// Without epochs, nothing is out of date about following the broker that leads, even if it was elected anew.
    fn overlook_missed_epochs(&mut self) {
        let mut beliefs = self.tapes.iter().filter_map(|tape| tape.standing.as_ref()?.belief);
        let leader = beliefs.find(|belief| belief.is_current).map(|belief| belief.leader);
        for belief in self.tapes.iter_mut().filter_map(|tape| tape.standing.as_mut()?.belief.as_mut()) {
            belief.is_current |= Some(belief.leader) == leader;
        }
    }
}

/// What one must have been told to understand what the story says of an event.
#[must_use]
pub fn term_of_event(kind: &EventKind) -> Option<Term> {
    match kind {
        EventKind::Producer(_, ProducerEvent::ProducerAdded { .. }) => Some(Term::Acks),
        EventKind::Producer(
            _,
            ProducerEvent::RecordAccumulated { .. } | ProducerEvent::FlushAsked | ProducerEvent::ProducerEnded { .. },
        ) => Some(Term::Batch),
        EventKind::Client(ClientEvent::LeaderLearnt { .. } | ClientEvent::LeaderDoubted { .. })
        | EventKind::Replica(
            ReplicaEvent::BecameLeader { .. } | ReplicaEvent::BecameFollower { .. } | ReplicaEvent::LostRole { .. },
        ) => Some(Term::Leader),
        EventKind::Controller(ControllerEvent::MetadataAppended { .. })
        | EventKind::Broker(
            BrokerEvent::Registered { .. } | BrokerEvent::MetadataCaughtUp { .. } | BrokerEvent::ControllerKnown { .. },
        ) => Some(Term::Controller),
        EventKind::Network(
            NetworkEvent::MessageSent { message, .. }
            | NetworkEvent::MessageDelivered { message }
            | NetworkEvent::MessageDropped { message },
        ) => {
            let is_one = |end: Endpoint| matches!(end, Endpoint::Controller(_));
            match is_one(message.id.from) || is_one(message.id.to) {
                true => Some(Term::Controller),
                // Who reads of batches and fetches has been told what they are.
                false => Some(Term::Batch),
            }
        }
        EventKind::Replica(ReplicaEvent::EpochEndTold { .. }) => Some(Term::LeaderEpoch),
        EventKind::Network(NetworkEvent::RequestGivenUp { request, .. }) => {
            matches!(request.to, Endpoint::Controller(_)).then_some(Term::Controller)
        }
        EventKind::Log(LogEvent::SegmentRolled { .. } | LogEvent::SegmentsDeleted { .. }) => Some(Term::Segment),
        EventKind::Log(LogEvent::CleaningBegan { .. } | LogEvent::LogCleaned { .. }) => Some(Term::Compaction),
        EventKind::Group(
            GroupEvent::OffsetCommitted { .. } | GroupEvent::OffsetExpired { .. } | GroupEvent::OffsetLoaded { .. },
        )
        | EventKind::Consumer(_, ConsumerEvent::CommitConfirmed { .. }) => Some(Term::CommittedOffset),
        EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { .. } | ReplicaEvent::HighWatermarkLearned { .. }) => {
            Some(Term::HighWatermark)
        }
        EventKind::Group(GroupEvent::GroupTurned { .. })
        | EventKind::Consumer(_, ConsumerEvent::MemberTurned { .. }) => Some(Term::ConsumerGroup),
        EventKind::Producer(_, ProducerEvent::ProducerIdAssigned { .. })
        | EventKind::Log(LogEvent::ProducersExpired { .. }) => Some(Term::ProducerId),
        EventKind::Producer(_, ProducerEvent::ProducerTurned { .. })
        | EventKind::Transaction(TransactionEvent::TransactionTurned { .. } | TransactionEvent::BatchHeld { .. })
        | EventKind::Consumer(_, ConsumerEvent::RecordsSkipped { .. }) => Some(Term::Transaction),
        _ => None,
    }
}

impl FrameDifference {
    /// What one must have been told to see what differs.
    #[must_use]
    pub fn term(&self) -> Option<Term> {
        match self {
            FrameDifference::Role { .. } => Some(Term::Leader),
            FrameDifference::InSync { .. } => Some(Term::InSyncReplicas),
            FrameDifference::Controller { .. } => Some(Term::Controller),
            FrameDifference::Mark { mark, .. } => match mark {
                TapeMark::HighWatermark => Some(Term::HighWatermark),
                TapeMark::LastStable => Some(Term::LastStableOffset),
                TapeMark::Reader(_, ReaderMarkKind::Position) => Some(Term::Position),
                TapeMark::Reader(_, ReaderMarkKind::Committed) => Some(Term::CommittedOffset),
                TapeMark::LogStart | TapeMark::LogEnd => None,
            },
            FrameDifference::Tape { .. }
            | FrameDifference::Cell { .. }
            | FrameDifference::Row { .. }
            | FrameDifference::Reader { .. }
            | FrameDifference::Message { .. } => None,
        }
    }
}

impl Tape {
    fn keep_to(&mut self, terms: Terms) {
        let knows = |term| terms.contains(term);
        self.terms = terms;
        if !knows(Term::Committed) {
            let hatched = self.cells.iter_mut().filter(|cell| cell.state == CellState::NotCommitted);
            hatched.for_each(|cell| cell.state = CellState::Committed);
        }
        if !knows(Term::LeaderEpoch) {
            self.epochs.clear();
        }
        if !knows(Term::ProducerEpoch) {
            let is_marker = |cell: &&mut Cell| matches!(cell.kind, CellKind::CommitMarker | CellKind::AbortMarker);
            self.cells.iter_mut().filter(is_marker).for_each(|cell| cell.value = None);
        }
        if !knows(Term::Batch) {
            self.batches.clear();
        }
        if !knows(Term::Segment) {
            self.segments.clear();
        }
        self.last_stable = self.last_stable.filter(|_| knows(Term::LastStableOffset));
        self.compaction = self.compaction.take().filter(|_| knows(Term::Compaction));
        self.marks.retain(|mark| match mark.kind {
            ReaderMarkKind::Position => knows(Term::Position),
            ReaderMarkKind::Committed => knows(Term::CommittedOffset),
        });
        if let Some(standing) = &mut self.standing {
            if !knows(Term::EligibleLeaderReplicas) && standing.membership == Membership::Eligible {
                standing.membership = Membership::Outside;
            }
            if !knows(Term::LeaderEpoch)
                && let Some(belief) = &mut standing.belief
            {
                belief.can_change = false;
            }
            standing.fenced &= knows(Term::Controller);
            standing.behind = standing.behind.filter(|_| knows(Term::MetadataLog));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::Script;
    use crate::frame::{Window, describe, of_world};
    use crate::timeline::Run;

    fn told(terms: Terms) -> String {
        let script = "version 1\ncluster brokers=2 controllers=1\nproducer p1\nconsumer c1\n\
            send p1 key=ada value=+50\nwait 12\n";
        let run = Run::play(&Script::parse(script).script);
        let mut frame = of_world(run.end(), Window::ALL);
        frame.keep_to(terms);
        describe(&frame)
    }

    #[test]
    fn what_was_not_explained_is_not_there() {
        let all = told(Terms::ALL);
        for word in ["leader", "high watermark", "ISR", "acks=", "controller", "position", "no commit", "min 1"] {
            assert!(all.contains(word), "{word}: {all}");
            assert!(!told(Terms::NONE).contains(word), "{word}: {}", told(Terms::NONE));
        }
    }

    #[test]
    fn the_story_names_no_epoch_before_epochs_are_explained() {
        let run = Run::play(&Script::parse("version 1\ncluster brokers=2 controllers=1\ncrash 1\nwait 12000\n").script);
        let elected = run
            .events()
            .iter()
            .rfind(|event| matches!(event.kind, EventKind::Replica(ReplicaEvent::BecameLeader { .. })));
        let told = |terms| crate::words::story(elected.expect("broker 2 takes over")).keep_to(terms).to_string();
        assert_eq!(told(Terms::ALL), "Broker 2 is now the leader. Its epoch, 1, begins at offset 0.");
        assert_eq!(told(Terms::ALL.without(Term::LeaderEpoch)), "Broker 2 is now the leader.");
    }

    #[test]
    fn each_term_brings_its_own() {
        let told = told(Terms::NONE.with(Term::HighWatermark));
        assert!(told.contains("high watermark") && !told.contains("acks="), "{told}");
    }
}

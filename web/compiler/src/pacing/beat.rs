//! What the player must know of one event: when it happened, and what it is to the eye.

use std::ops::Range;
use std::sync::Arc;

use kafka_lab_model::ids::{ConsumerIndex, Endpoint, MessageId, MessageKind, Tick};
use kafka_lab_picture::frame::shows_groups;
use kafka_lab_sim::event::{
    BrokerEvent, ClientEvent, ConsumerEvent, ControllerEvent, Event, EventKind, GroupEvent, LogEvent, NetworkEvent,
    ProcessEvent, ProducerEvent, ReplicaEvent, TransactionEvent,
};
use kafka_lab_sim::groups::GroupTurn;
use kafka_lab_sim::groups::member::MemberTurn;
use kafka_lab_sim::timeline::{Run, Sides};
use kafka_lab_sim::world::Body;

/// How many events of a run have happened: 0 is before the first, the run's length is after the last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Moment(pub usize);

impl Moment {
    pub const START: Moment = Moment(0);

    #[must_use]
    pub fn next(self) -> Moment {
        Moment(self.0 + 1)
    }
}

/// The kinds of event that a learner can jump to, and that the scrub track tells apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum BeatKind {
    /// A command of the script took effect.
    Command,
    /// Records were appended to a log.
    Append,
    /// A high watermark, or another mark of a tape, moved.
    MarkMoved,
    /// A message left.
    Sent,
    /// A message arrived.
    Arrived,
    /// A message was lost on its way.
    Dropped,
    /// A producer was told that its records are safe.
    Acknowledged,
    /// A consumer was given records, or its position moved.
    Read,
    /// A consumer's offset was committed.
    Committed,
    /// A process, a disk or a link failed, or a log was cut.
    Fault,
    /// Another leader, another role, another ISR.
    Leadership,
    /// A program applied a record to its table.
    Applied,
    /// Anything else.
    Other,
}

impl BeatKind {
    /// In the order in which the transport offers them.
    pub const JUMPS: [BeatKind; 9] = [
        BeatKind::Append,
        BeatKind::MarkMoved,
        BeatKind::Acknowledged,
        BeatKind::Read,
        BeatKind::Committed,
        BeatKind::Arrived,
        BeatKind::Dropped,
        BeatKind::Fault,
        BeatKind::Leadership,
    ];
}

/// One event, as the player sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Beat {
    pub tick: Tick,
    pub kind: BeatKind,
    /// Left out of stepping, of the track and of presentation time unless asked for.
    pub routine: bool,
    /// The message that left, arrived or was dropped.
    pub message: Option<MessageId>,
    /// Of two runs that are played in step, where it happens. A run alone is the left one.
    pub sides: Sides,
    /// It is shown when the simulated clock reaches it, and gets no time of its own.
    pub real_time: bool,
    /// It is shown for longer than others of its kind: a truncation that drops records, or a counter's tick.
    pub is_slow: bool,
}

impl Beat {
    /// All events of a run. Who tries in vain again and again is followed once, until there is news.
    #[must_use]
    pub fn all(run: &Run) -> Vec<Self> {
        let mut tried = Vec::new();
        let has_groups = shows_groups(run.end());
        let has_transactions = run.end().has_transactions();
        let mut before = None;
        let mut cleans_until = Tick::ZERO;
        let beats = run.events().iter().map(|event| {
            let beat = Beat::of(event, event.tick, Sides::Left);
            let is_known = is_known(&event.kind, &mut tried);
            let is_unseen = has_groups && !is_seen_of_group(event, &mut before);
            let is_unseen = is_unseen || has_transactions && is_backstage(event);
            if let EventKind::Log(LogEvent::CleaningBegan { cleaning, .. }) = &event.kind {
                cleans_until = cleaning.until;
            }
            // The cleaner's progress has no events of its own.
            let is_progress = event.tick < cleans_until && matches!(event.kind, EventKind::TimePassed { .. });
            Beat { routine: beat.routine && !is_progress || is_known || is_unseen, ..beat }
        });
        let mut beats: Vec<Beat> = beats.collect();
        for reply in 0..beats.len() {
            if !beats[reply].routine {
                follow_fetch(&run.events()[..=reply], &mut beats);
            }
        }
        beats
    }

    /// A copy in which these ranges of events play by the simulated clock.
    #[must_use]
    pub fn with_real_time(beats: &[Beat], ranges: &[Range<usize>]) -> Arc<[Beat]> {
        use BeatKind::{Acknowledged, Fault, Leadership, Read};
        let paced = |(index, beat): (usize, &Beat)| {
            let real_time = ranges.iter().any(|range| range.contains(&index));
            // Steady traffic has so many events that it would take up most of the scrubber.
            let is_detail = real_time && !matches!(beat.kind, Acknowledged | Fault | Leadership | Read);
            Beat { real_time, routine: beat.routine || is_detail, ..*beat }
        };
        beats.iter().enumerate().map(paced).collect()
    }

    /// Makes traffic routine from a few seconds after each change, which lets real time speed up until the next one.
    pub(crate) fn fast_forward(beats: &mut [Beat]) {
        const WATCHED_MS: i64 = 2_500;
        let mut changed_at = beats.first().map_or(Tick::ZERO, |first| first.tick);
        for beat in beats {
            if !beat.routine && matches!(beat.kind, BeatKind::Command | BeatKind::Fault | BeatKind::Leadership) {
                changed_at = beat.tick;
            }
            beat.routine |= beat.tick > changed_at.plus_ms(WATCHED_MS);
        }
    }

    /// The event, at a tick of its run or of two runs in step.
    #[must_use]
    pub fn of(event: &Event, tick: Tick, sides: Sides) -> Self {
        let Event { kind: happened, .. } = event;
        Beat {
            tick,
            kind: kind(happened),
            routine: happened.is_bookkeeping(),
            message: message(happened),
            sides,
            real_time: false,
            is_slow: matches!(happened, EventKind::Log(LogEvent::LogTruncated { from, to, .. }) if to < from),
        }
    }
}

/// A fetch that repeats an earlier one is routine, unless it finds records: without it, they would seem to be pushed.
/// `events` end with what may be its reply.
fn follow_fetch(events: &[Arc<Event>], beats: &mut [Beat]) {
    let Some((Event { kind: EventKind::Network(NetworkEvent::MessageSent { message, .. }), tick, .. }, before)) =
        events.split_last().map(|(last, before)| (&**last, before))
    else {
        return;
    };
    let Body::FetchResponse { request, answer: Ok(fetched) } = &message.body else { return };
    let of_request = |place: &usize| beats[*place].message == Some(*request);
    let mut same_tick = (0..before.len()).rev().take_while(|place| before[*place].tick == *tick);
    let Some(arrived) = same_tick.find(of_request).filter(|_| !fetched.batches.is_empty()) else { return };
    if let Some(sent) = (0..arrived).rfind(of_request) {
        (beats[sent].routine, beats[arrived].routine) = (false, false);
    }
}

/// Whether brokers settle it among themselves. Pictures of several partitions don't show what one tells the other, and
/// what a coordinator writes down is seen when it has decided.
fn is_backstage(event: &Event) -> bool {
    let is_broker = |end| matches!(end, Endpoint::Broker(_));
    match &event.kind {
        EventKind::Network(
            NetworkEvent::MessageSent { message, .. }
            | NetworkEvent::MessageDelivered { message }
            | NetworkEvent::MessageDropped { message },
        ) => is_broker(message.id.from) && is_broker(message.id.to),
        EventKind::Transaction(TransactionEvent::TransactionTurned { .. }) => false,
        // A commit flushes, and a pipeline's script reads its next order by a seek.
        EventKind::Transaction(TransactionEvent::BatchHeld { .. } | TransactionEvent::BatchReleased { .. })
        | EventKind::Producer(_, ProducerEvent::FlushAsked)
        | EventKind::Consumer(_, ConsumerEvent::PositionSought { .. }) => true,
        _ => event.partition.is_some_and(|partition| partition.topic.is_internal()),
    }
}

/// Whether a picture of groups shows it. It has no logs, and what a member gets or gives up at a time changes at once.
fn is_seen_of_group(event: &Event, before: &mut Option<(Tick, ConsumerIndex)>) -> bool {
    match &event.kind {
        EventKind::Consumer(
            consumer,
            ConsumerEvent::PartitionAssigned { .. } | ConsumerEvent::PartitionRevoked { .. },
        ) => {
            let now = Some((event.tick, *consumer));
            std::mem::replace(before, now) != now
        }
        EventKind::Network(
            NetworkEvent::MessageSent { message, .. }
            | NetworkEvent::MessageDelivered { message }
            | NetworkEvent::MessageDropped { message },
        ) => {
            matches!(message.body, Body::Group { .. } | Body::GroupResponse { .. } | Body::OffsetCommit { .. })
        }
        EventKind::Consumer(_, ConsumerEvent::MemberTurned { turn, .. }) => {
            matches!(turn, MemberTurn::FellOut | MemberTurn::HasToJoin)
        }
        EventKind::Group(GroupEvent::GroupTurned { turn, .. }) => *turn == GroupTurn::Phase,
        EventKind::Consumer(_, ConsumerEvent::RecordsRead { busy_until, .. }) => *busy_until > event.tick,
        EventKind::Consumer(
            _,
            ConsumerEvent::CommitRefused { .. } | ConsumerEvent::ConsumerAdded { .. } | ConsumerEvent::Closed,
        )
        | EventKind::Process(
            ProcessEvent::Crashed { .. }
            | ProcessEvent::Started { .. }
            | ProcessEvent::Froze { .. }
            | ProcessEvent::Thawed { .. },
        ) => true,
        kind => kind.is_of_features(),
    }
}

/// Who tried in vain, and what: a request of a kind to somebody, or else to find out who leads.
type Tried = (Endpoint, Option<(Endpoint, MessageKind)>);

fn is_known(kind: &EventKind, tried: &mut Vec<Tried>) -> bool {
    let to_whom = |id: &MessageId| Some((id.to, id.kind));
    let again = match kind {
        EventKind::Client(ClientEvent::LeaderDoubted { client }) => (*client, None),
        // A batch is no routine: its records wait.
        EventKind::Network(NetworkEvent::RequestGivenUp { request, .. }) if request.kind != MessageKind::Produce => {
            (request.from, to_whom(request))
        }
        EventKind::Network(NetworkEvent::MessageDropped { message }) if message.routine => {
            (message.id.from, to_whom(&message.id))
        }
        EventKind::Network(NetworkEvent::MessageDelivered { message }) if !kind.is_bookkeeping() => {
            tried.retain(|(who, _)| *who != message.id.to);
            return false;
        }
        EventKind::Commanded(_) => {
            tried.clear();
            return false;
        }
        _ => return false,
    };
    let is_known = tried.contains(&again);
    if !is_known {
        tried.push(again);
    }
    is_known
}

fn kind(kind: &EventKind) -> BeatKind {
    match kind {
        EventKind::Commanded(_) | EventKind::Refused(_) => BeatKind::Command,
        EventKind::Log(LogEvent::BatchAppended { .. } | LogEvent::BatchCopied { .. }) => BeatKind::Append,
        EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { .. } | ReplicaEvent::HighWatermarkLearned { .. }) => {
            BeatKind::MarkMoved
        }
        EventKind::Network(NetworkEvent::MessageSent { .. }) => BeatKind::Sent,
        EventKind::Network(NetworkEvent::MessageDelivered { .. }) => BeatKind::Arrived,
        EventKind::Network(NetworkEvent::MessageDropped { .. }) => BeatKind::Dropped,
        EventKind::Producer(_, ProducerEvent::Acknowledged { .. }) => BeatKind::Acknowledged,
        EventKind::Consumer(
            _,
            ConsumerEvent::RecordsRead { .. }
            | ConsumerEvent::PositionReset { .. }
            | ConsumerEvent::PositionSought { .. }
            | ConsumerEvent::PartitionAssigned { .. }
            | ConsumerEvent::ConsumerRestarted { .. },
        ) => BeatKind::Read,
        EventKind::Group(GroupEvent::OffsetCommitted { .. }) => BeatKind::Committed,
        EventKind::Consumer(_, ConsumerEvent::RowChanged { .. } | ConsumerEvent::RowLeft { .. }) => BeatKind::Applied,
        EventKind::Process(ProcessEvent::Crashed { .. })
        | EventKind::Consumer(_, ConsumerEvent::Closed)
        | EventKind::Producer(_, ProducerEvent::ProducerEnded { .. })
        | EventKind::Process(ProcessEvent::Froze { .. })
        | EventKind::Broker(BrokerEvent::DiskWiped { .. })
        | EventKind::Network(NetworkEvent::LinkCut { .. })
        | EventKind::Log(LogEvent::ReplicaDeleted { .. })
        | EventKind::Consumer(_, ConsumerEvent::PartitionRevoked { .. } | ConsumerEvent::CommitRefused { .. })
        | EventKind::Log(LogEvent::LogTruncated { .. }) => BeatKind::Fault,
        EventKind::Replica(
            ReplicaEvent::BecameLeader { .. }
            | ReplicaEvent::BecameFollower { .. }
            | ReplicaEvent::LostRole { .. }
            | ReplicaEvent::IsrCommitted { .. },
        )
        | EventKind::Controller(ControllerEvent::ControllerActivated { .. }) => BeatKind::Leadership,
        _ if kind.is_of_features() => BeatKind::Read,
        _ => BeatKind::Other,
    }
}

fn message(kind: &EventKind) -> Option<MessageId> {
    match kind {
        EventKind::Network(
            NetworkEvent::MessageSent { message, .. }
            | NetworkEvent::MessageDelivered { message }
            | NetworkEvent::MessageDropped { message },
        ) => Some(message.id),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_lab_sim::command::Script;

    #[test]
    fn a_repeated_fetch_is_followed_if_it_finds_records() {
        let script = "version 1\ncluster brokers=1\nproducer p1 linger.ms=0\n\
            consumer c1 poll=hand auto.offset.reset=earliest\n\
            send p1 key=ada value=+50\nwait 60\npoll c1\nwait 60\nseek c1 offset=0\npoll c1\nwait 60\n";
        let run = Run::play(&Script::parse(script).script);
        let is_fetch =
            |beat: &Beat| beat.kind == BeatKind::Sent && beat.message.is_some_and(|id| id.kind == MessageKind::Fetch);
        let routine: Vec<bool> = Beat::all(&run).into_iter().filter(is_fetch).map(|beat| beat.routine).collect();
        assert_eq!(routine, [false, false]);
    }
}

//! What on a stage can be pointed at, clicked and focused.

use kafka_lab_model::ids::{ConsumerIndex, Endpoint, MessageId, Offset};
use kafka_lab_picture::cluster::Entity;
use kafka_lab_picture::frame::TapeId;
use kafka_lab_picture::frame::picture::Knob;
use kafka_lab_sim::command::Link;

/// One thing on a stage. It keeps its name while the run plays and in every fork.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// A whole log, by its label at the left.
    Tape(TapeId),
    Cell {
        tape: TapeId,
        offset: Offset,
    },
    /// A batch, by its base offset.
    Batch {
        tape: TapeId,
        base: Offset,
    },
    /// A segment, by its base offset.
    Segment {
        tape: TapeId,
        base: Offset,
    },
    Mark {
        tape: TapeId,
        mark: MarkName,
    },
    /// The set of replicas in sync, by its bracket and its words.
    Isr,
    /// A producer, a consumer or a controller.
    Actor(Endpoint),
    /// What a consumer's program has folded.
    Table(ConsumerIndex),
    Message(MessageId),
    /// What messages between two ends travel on, named by the direction from the end that comes first.
    Link(Link),
    /// The tile that shows a setting.
    Knob(Knob),
}

/// The marks that touch a tape.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkName {
    HighWatermark,
    LastStable,
    LogEnd,
    /// Where a consumer reads next.
    Position(ConsumerIndex),
    /// What a consumer has committed.
    Committed(ConsumerIndex),
}

/// `None` for what isn't a process.
#[must_use]
pub fn endpoint(entity: Entity) -> Option<Endpoint> {
    match entity {
        Entity::Broker(id) => Some(id.into()),
        Entity::Controller(id) => Some(id.into()),
        Entity::Producer(id) => Some(id.into()),
        Entity::Member(id) => Some(id.into()),
        Entity::Zone(_) | Entity::Partition(_) | Entity::Group(_) => None,
    }
}

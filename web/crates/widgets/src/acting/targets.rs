//! Maps what is selected in a picture to what actions are done to.

use kafka_lab_picture::frame::{Frame, TapeId};
use kafka_lab_play::actions::Target;

use web_drawing::pictures::stage::{MarkName, Subject};

/// What was chosen on the stage, if it can be acted upon. A record is its broker's, and a partition its leader's.
pub(super) fn target_of(subject: &Subject, frame: &Frame) -> Option<Target> {
    match subject {
        Subject::Tape(lane @ TapeId::Partition(_))
        | Subject::Cell { tape: lane @ TapeId::Partition(_), .. }
        | Subject::Batch { tape: lane @ TapeId::Partition(_), .. } => {
            let leader = frame.tapes.iter().find(|tape| tape.id == *lane)?.led_by?;
            Some(Target::Machine(leader.into()))
        }
        Subject::Mark { tape: TapeId::Broker(id), mark: MarkName::HighWatermark } => Some(Target::Mark(*id)),
        Subject::Table(id) | Subject::Mark { mark: MarkName::Position(id) | MarkName::Committed(id), .. } => {
            Some(Target::Consumer(*id))
        }
        Subject::Tape(TapeId::Broker(id))
        | Subject::Cell { tape: TapeId::Broker(id), .. }
        | Subject::Batch { tape: TapeId::Broker(id), .. }
        | Subject::Mark { tape: TapeId::Broker(id), .. } => Some(Target::Machine((*id).into())),
        Subject::Actor(node) => Some((*node).into()),
        Subject::Isr => Some(Target::Isr),
        Subject::Knob(knob) => Some(Target::Knob(*knob)),
        Subject::Message(id) => Some(Target::Message(*id)),
        Subject::Link(link) => Some(Target::Link(*link)),
        Subject::Tape(_) | Subject::Cell { .. } | Subject::Batch { .. } => None,
        Subject::Mark { .. } | Subject::Segment { .. } => None,
    }
}

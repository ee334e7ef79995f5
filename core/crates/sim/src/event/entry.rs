//! An entry of a run's list of events: the story, "why?", metrics, pictures and tests are all read off that.

pub use crate::state::PendingSend;

use super::EventKind;
use crate::ids::{EventId, Names, PartitionId, Tick};

/// Something that happened, when, and why. Where a kind names a broker, that broker's replica of `partition` is meant.
#[derive(Debug, PartialEq, Eq)]
pub struct Event {
    /// Its place in the run.
    pub id: EventId,
    pub tick: Tick,
    /// Where there are several partitions: the one that it is about.
    pub partition: Option<PartitionId>,
    pub kind: EventKind,
    /// What set it off; none for a command.
    pub trigger: Option<EventId>,
    /// What it rested on besides: who last touched the things it was decided by.
    pub rests_on: Vec<EventId>,
    /// The names at the time, so that the event can be described on its own.
    pub names: Names,
}

impl Event {
    /// The virtual time when it has happened.
    #[must_use]
    pub fn over_at(&self) -> Tick {
        match self.kind {
            EventKind::TimePassed { ms } => self.tick.plus_ms(ms),
            _ => self.tick,
        }
    }
}

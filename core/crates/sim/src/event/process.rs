//! A process starts, stops, crashes or freezes.

use super::Subject;
use crate::ids::{BrokerId, Endpoint, Offset};

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum ProcessEvent {
    /// A process died. Its memory is gone; the log ends where `log_end` says, earlier if power was lost too.
    Crashed { at: Endpoint, log_end: Offset, lost_power: bool },
    /// A broker has handed over, written all down, and stopped.
    Stopped { broker: BrokerId },
    Started { at: Endpoint },
    Froze { at: Endpoint },
    Thawed { at: Endpoint },
    /// A broker was told to stop; it asks the controller for leave.
    StopAsked { broker: BrokerId },
    /// The broker exited during startup because its disk is full.
    StartFailed { broker: BrokerId },
}

impl ProcessEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::Crashed { at: Endpoint::Broker(broker), .. } => {
                vec![Subject::Process(Endpoint::Broker(*broker)), Subject::Log(*broker), Subject::Role(*broker)]
            }
            Self::Started { at: Endpoint::Broker(broker) } => {
                vec![Subject::Process(Endpoint::Broker(*broker)), Subject::HighWatermark(*broker)]
            }
            Self::Crashed { at, .. } | Self::Started { at } | Self::Froze { at } | Self::Thawed { at } => {
                vec![Subject::Process(*at)]
            }
            Self::Stopped { broker } => {
                vec![Subject::Process(Endpoint::Broker(*broker)), Subject::Role(*broker)]
            }
            Self::StopAsked { broker } => vec![Subject::Process(Endpoint::Broker(*broker))],
            Self::StartFailed { broker } => vec![Subject::Process((*broker).into())],
        }
    }
}

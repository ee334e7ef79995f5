//! A broker's machine, and its dealings with the controller.

use super::Subject;
use crate::host::Address;
use crate::ids::{BrokerId, ControllerId, Offset, Rack, Tick};
use crate::state::MetadataRecord;
use std::sync::Arc;

#[derive(Debug, PartialEq, Eq)]
#[rustfmt::skip]
pub enum BrokerEvent {
    /// A machine with an empty disk. `starts` counts the starts of earlier machines with the same id.
    BrokerAdded { broker: BrokerId, rack: Option<Rack>, starts: u32 },
    /// The machine and its disk are gone. It is still assigned `replicas` partitions, `offline` of them leaderless.
    BrokerRemoved { broker: BrokerId, replicas: usize, offline: usize },
    AddressConfigured { broker: BrokerId, address: Address },
    ClockSet { broker: BrokerId, ahead_ms: i64 },
    DiskWiped { broker: BrokerId },
    DiskSlowed { broker: BrokerId, ms: u32 },
    DiskFilled { broker: BrokerId },
    DiskFreed { broker: BrokerId },
    DiskResized { broker: BrokerId, bytes: u64 },
    /// An append found the disk full. The broker halts at the end of the step.
    LogDirFailed { broker: BrokerId },
    /// A broker's start is registered.
    Registered { broker: BrokerId, epoch: i64 },
    /// A broker replayed a record: from here on it believes what the record says.
    MetadataReplayed { broker: BrokerId, offset: Offset, record: Arc<MetadataRecord> },
    /// A broker that has started has replayed what was committed: from here on it takes part.
    MetadataCaughtUp { broker: BrokerId },
    /// A broker goes to another controller from now on.
    ControllerKnown { broker: BrokerId, controller: ControllerId },
    /// The next regular look at the ISR, and the next checkpoint, are due then.
    DutiesPlanned { broker: BrokerId, next_isr_check: Tick, next_checkpoint: Tick },
}

impl BrokerEvent {
    pub(super) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::DiskWiped { broker } => {
                vec![Subject::Log(*broker), Subject::Disk(*broker)]
            }
            Self::DiskSlowed { broker, .. } => vec![Subject::Disk(*broker)],
            Self::ClockSet { broker, .. } => vec![Subject::Clock(*broker)],
            Self::MetadataReplayed { broker, .. } => vec![Subject::Image(*broker)],
            Self::Registered { broker, .. }
            | Self::MetadataCaughtUp { broker }
            | Self::ControllerKnown { broker, .. }
            | Self::DutiesPlanned { broker, .. } => vec![Subject::Duties(*broker)],
            Self::BrokerAdded { broker, .. }
            | Self::BrokerRemoved { broker, .. }
            | Self::DiskFilled { broker }
            | Self::DiskResized { broker, .. }
            | Self::AddressConfigured { broker, .. }
            | Self::DiskFreed { broker }
            | Self::LogDirFailed { broker } => vec![Subject::Process((*broker).into())],
        }
    }
}

//! Full disks. A broker has one log directory, and halts when a write to it fails (`LogManager.handleLogDirFailure`).

use crate::event::{BrokerEvent, EventKind, Refusal, Subject};
use crate::host::DiskUsage;
use crate::ids::BrokerId;
use crate::state::DiskSpace;
use crate::world::{Acting, Broker, ErrorCode, Process, World};

impl World {
    #[must_use]
    pub fn is_disk_full(&self, id: BrokerId) -> bool {
        self.brokers.get(&id).is_some_and(|broker| broker.disk_space != DiskSpace::Available)
            || self.disk_usage(id).is_some_and(|usage| usage.percent() == 100)
    }

    /// `None` unless `resize-disk` has given the disk a capacity. Only log segments count.
    #[must_use]
    pub fn disk_usage(&self, id: BrokerId) -> Option<DiskUsage> {
        let capacity_bytes = self.brokers.get(&id)?.host.capacity_bytes?;
        Some(DiskUsage { used_bytes: self.partitions.log_bytes(id), capacity_bytes })
    }
}

impl Acting<'_> {
    pub(in crate::world) fn fill_disk(&mut self, broker: BrokerId) -> Result<(), Refusal> {
        self.world.machine(broker.into())?;
        if self.world.is_disk_full(broker) {
            return Err(Refusal::DiskAlreadyFull(broker));
        }
        self.emit(EventKind::Broker(BrokerEvent::DiskFilled { broker }));
        Ok(())
    }

    pub(in crate::world) fn free_disk(&mut self, broker: BrokerId) -> Result<(), Refusal> {
        self.world.machine(broker.into())?;
        if !self.world.is_disk_full(broker) {
            return Err(Refusal::DiskNotFull(broker));
        }
        self.emit(EventKind::Broker(BrokerEvent::DiskFreed { broker }));
        Ok(())
    }

    pub(in crate::world) fn resize_disk(&mut self, broker: BrokerId, bytes: u64) -> Result<(), Refusal> {
        self.world.machine(broker.into())?;
        self.emit(EventKind::Broker(BrokerEvent::DiskResized { broker, bytes }));
        Ok(())
    }

    /// Must precede every append.
    pub(super) fn check_disk_space(&mut self, broker: BrokerId) -> Result<(), ErrorCode> {
        if !self.world.is_disk_full(broker) {
            return Ok(());
        }
        if self.world.brokers.get(&broker).is_some_and(|it| it.disk_space != DiskSpace::Failed) {
            self.emit_then(EventKind::Broker(BrokerEvent::LogDirFailed { broker }));
        }
        Err(ErrorCode::KafkaStorageError)
    }

    /// Runs after each handler, so that none has to cope with its own broker disappearing.
    pub(in crate::world) fn halt_failed_brokers(&mut self) {
        let has_failed = |broker: &&Broker| broker.disk_space == DiskSpace::Failed && broker.process == Process::Up;
        while let Some(broker) = self.world.brokers.values().find(has_failed) {
            let at = broker.id.into();
            self.trigger = self.view().last_touch(Subject::Process(at));
            if self.crash(at, None).is_err() {
                return;
            }
        }
    }
}

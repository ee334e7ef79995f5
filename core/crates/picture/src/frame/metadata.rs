//! The metadata log, as the controller that leads has it, and how far everybody else has read it.

use crate::ids::{ControllerId, Endpoint, Offset};
use crate::narration;
use crate::world::{Controller, Process, World};

/// Its newest records, and who has come how far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MetadataView {
    /// Whose log it is.
    pub of: ControllerId,
    /// Ascending.
    pub records: Vec<MetadataCell>,
    /// The next offset that each broker will replay, and each other controller will copy. Who is down is left out.
    pub readers: Vec<(Endpoint, Offset)>,
}

/// A record of the metadata log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MetadataCell {
    pub offset: Offset,
    /// What it is about: "broker 1".
    pub about: String,
    /// What it says: "fenced".
    pub says: String,
    /// A majority of the controllers has it.
    pub is_committed: bool,
}

/// More have no room on any stage.
const RECORDS_MOST: usize = 12;

/// None without a controller that runs.
pub(super) fn view(world: &World) -> Option<MetadataView> {
    let runs = |controller: &&Controller| controller.process == Process::Up;
    let longest =
        world.controllers.values().filter(runs).max_by_key(|controller| (controller.voter.epoch, controller.committed));
    let of = world.active_controller().or(longest)?;
    let from = of.log_end().plus(-i64::try_from(RECORDS_MOST).unwrap_or(0));
    let records = of.log.range(from..).map(|(offset, written)| {
        let (about, says) = narration::metadata_label(&written.record, written.partition);
        let [about, says] = [about, says].map(|text| world.names().resolve(text));
        MetadataCell { offset: *offset, about, says, is_committed: *offset < of.committed }
    });
    let brokers = world.brokers.values().filter(|broker| broker.process == Process::Up);
    let brokers = brokers.map(|broker| (Endpoint::Broker(broker.id), broker.image.end));
    let others = world.controllers.values().filter(runs).filter(|other| other.id != of.id);
    let others = others.map(|other| (Endpoint::Controller(other.id), other.log_end()));
    Some(MetadataView { of: of.id, records: records.collect(), readers: brokers.chain(others).collect() })
}

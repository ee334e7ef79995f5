//! The faults that are at work in a toy's world: those that are present, and those that it is still recovering from.

use super::faults::{Place, is_link_of, processes};
use crate::groups::GroupPhase;
use crate::ids::{Endpoint, Tick};
use crate::outcome::has_stalled_request;
use crate::queries::{Health, metadata};
use crate::waits::{Wait, waiting_for};
use crate::world::{PartitionView, World};

/// A world has recovered once nothing has been amiss for this long.
const CALM_MS: i64 = 2_000;
/// Another fault can keep it from ever getting there, so a mended one counts for no longer than this.
const RECOVERY_MS_MAX: i64 = 15_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "kebab-case"))]
pub enum FaultKind {
    /// It was the leader when it crashed.
    LeaderDown,
    FollowerDown,
    ControllerDown,
    WriterDown,
    ReaderDown,
    BrokerFrozen,
    ReaderFrozen,
    /// Any machine, from all others.
    CutOff,
    LinkCut,
}

impl FaultKind {
    pub(super) fn state(self) -> &'static str {
        match self {
            FaultKind::BrokerFrozen | FaultKind::ReaderFrozen => "frozen",
            FaultKind::CutOff | FaultKind::LinkCut => "cut off",
            _ => "down",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PresentFault {
    pub(super) place: Place,
    pub(super) kind: FaultKind,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Faults {
    /// The machines that the learner has cut off. Their peers may have no links left either.
    pub(super) cut_off: Vec<Endpoint>,
    /// Oldest first.
    pub(super) present: Vec<PresentFault>,
    /// Each with the time when it was mended.
    mended: Vec<(FaultKind, Tick)>,
    last_amiss: Tick,
}

impl Faults {
    pub(super) fn at_work(&self) -> impl Iterator<Item = FaultKind> {
        self.present.iter().map(|fault| fault.kind).chain(self.mended.iter().map(|(kind, _)| *kind))
    }

    /// `restarting` is a machine that is down on purpose. A consumer that was closed is no fault either.
    pub(super) fn update(&mut self, view: PartitionView<'_>, now: Tick, restarting: Option<Endpoint>) {
        let world = view.world;
        let mut present = Vec::new();
        for id in processes(world).filter(|id| Some(*id) != restarting) {
            present.extend(self.of_process(view, id).map(|kind| PresentFault { place: Place::Machine(id), kind }));
        }
        present
            .extend(self.cut_off.iter().map(|id| PresentFault { place: Place::Machine(*id), kind: FaultKind::CutOff }));
        for link in world.network.cut.keys().filter(|link| link.from < link.to) {
            if !self.cut_off.iter().any(|id| is_link_of(world, *id, *link)) {
                present.push(PresentFault { place: Place::Wire(*link), kind: FaultKind::LinkCut });
            }
        }
        for fault in self.present.iter().filter(|fault| !present.contains(fault)) {
            self.mended.push((fault.kind, now));
            self.last_amiss = now;
        }
        present.sort_by_key(|fault| self.present.iter().position(|old| old == fault).unwrap_or(usize::MAX));
        self.present = present;
        let is_stalled = !self.mended.is_empty() && has_stalled_request(world);
        if is_stalled || !self.mended.is_empty() && is_amiss(world) {
            self.last_amiss = now;
        }
        let is_calm = now.0 - self.last_amiss.0 >= CALM_MS;
        // A lost request ends with its timeout, however long that is.
        self.mended.retain(|(_, at)| !is_calm && (is_stalled || now.0 - at.0 < RECOVERY_MS_MAX));
    }

    fn of_process(&self, view: PartitionView<'_>, id: Endpoint) -> Option<FaultKind> {
        Some(match (Health::of(view.world, id), id) {
            (Health::Up | Health::Stopped, _) => return None,
            (Health::Frozen, Endpoint::Consumer(_)) => FaultKind::ReaderFrozen,
            (Health::Frozen, _) => FaultKind::BrokerFrozen,
            (Health::Crashed, Endpoint::Controller(_)) => FaultKind::ControllerDown,
            (Health::Crashed, Endpoint::Producer(_)) => FaultKind::WriterDown,
            (Health::Crashed, Endpoint::Consumer(_)) => FaultKind::ReaderDown,
            (Health::Crashed, Endpoint::Broker(broker)) => {
                let is_known =
                    |kind: &FaultKind| self.present.contains(&PresentFault { place: Place::Machine(id), kind: *kind });
                let leads = metadata(view).is_none_or(|known| known.partition.leader == Some(broker));
                let role = if leads { FaultKind::LeaderDown } else { FaultKind::FollowerDown };
                [FaultKind::LeaderDown, FaultKind::FollowerDown].into_iter().find(is_known).unwrap_or(role)
            }
        })
    }
}

/// Whether a running client is held up, or a group is rebalancing.
fn is_amiss(world: &World) -> bool {
    let is_running_client = |id: &Endpoint| {
        matches!(id, Endpoint::Producer(_) | Endpoint::Consumer(_)) && Health::of(world, *id) == Health::Up
    };
    let is_held_up = |client| {
        let views = world.partitions_of_users().into_iter().map(|id| world.partition(id));
        !views.flat_map(|view| waiting_for(view, client)).all(|wait| Wait::is_delay(&wait))
    };
    let mut phases = world.groups().into_iter().filter_map(|group| world.group_state(group));
    processes(world).filter(is_running_client).any(is_held_up)
        || phases.any(|(phase, _)| !matches!(phase, GroupPhase::Stable | GroupPhase::Empty))
}

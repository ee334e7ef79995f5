//! A compacted log: how far it is clean, what the next cleaning may touch, and the offsets that are gone.

use super::{Cell, CellKind, CellState, Window};
use crate::ids::{Offset, Tick};
use crate::world::{BrokerView, PartitionView, Process, World};

/// Of a tape whose topic is compacted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CompactionView {
    /// Below this the log is clean.
    pub clean_to: Offset,
    /// From here on nothing may be cleaned yet. What lies between is dirty.
    pub cleanable_to: Offset,
    /// How much of all that may be cleaned is dirty, in millionths of its bytes.
    pub dirty_millionths: u32,
    /// It has to be more than this (`min.cleanable.dirty.ratio`).
    pub min_dirty_millionths: u32,
    /// While a cleaning is under way: where each key of the dirty part stands last.
    pub latest: Option<Vec<Offset>>,
    /// Records that the cleaning under way leaves out.
    pub gone: Vec<Offset>,
    /// Tombstones that have been through a cleaning, and from when on another one takes them.
    pub horizons: Vec<(Offset, Tick)>,
}

/// None for a log that is not compacted.
pub(super) fn view(world: &World, broker: BrokerView<'_>, window: Window) -> Option<CompactionView> {
    let settings = broker.known.log.filter(|settings| settings.cleanup.compacts())?;
    let (cleaning, dirt) = world.dirt(broker.replica, settings, world.tick.plus_ms(broker.node.clock_ahead_ms).0);
    let running = broker.compaction.running.as_ref();
    let all_bytes = u128::from(dirt.clean_bytes) + u128::from(dirt.cleanable_bytes);
    let millionths = (u128::from(dirt.cleanable_bytes) * 1_000_000).checked_div(all_bytes).unwrap_or(0);
    let first_dirty = running.map_or(cleaning.first_dirty, |running| running.first_dirty);
    let horizons = broker.log.batches_from(window.from).take_while(|batch| batch.base_offset() < window.to);
    let horizons =
        horizons.filter_map(|batch| Some((batch.batch.delete_horizon_ms()?, batch))).flat_map(|(at, batch)| {
            let tombstones = batch.batch.records.iter().filter(|record| record.value.is_none());
            tombstones.map(move |record| (record.offset, Tick(at).plus_ms(-broker.node.clock_ahead_ms)))
        });
    Some(CompactionView {
        clean_to: first_dirty,
        cleanable_to: running.map_or(cleaning.upper_bound, |running| running.upper_bound).max(first_dirty),
        dirty_millionths: u32::try_from(millionths).unwrap_or(u32::MAX),
        min_dirty_millionths: settings.min_dirty_millionths,
        latest: running.map(|running| running.latest.clone()),
        gone: running.iter().flat_map(|running| &running.cleaned.gone).map(|gone| gone.offset).collect(),
        horizons: horizons.collect(),
    })
}

/// Puts a cell wherever a cleaning has left none: a batch without records keeps its first offset, all others are gaps.
pub(super) fn fill_gaps(view: PartitionView<'_>, broker: BrokerView<'_>, cells: &mut Vec<Cell>, window: Window) {
    if view.state.ledger.cleaned.is_empty() {
        return;
    }
    let is_down = matches!(broker.node.process, Process::Down { .. });
    let cell = |offset: Offset, kind| Cell {
        offset,
        kind,
        state: if offset < broker.high_watermark || is_down { CellState::Committed } else { CellState::NotCommitted },
        record: None,
        key: None,
        value: None,
    };
    let log = &broker.log;
    let mut filled: Vec<Cell> = Vec::with_capacity(cells.len());
    let mut expected = log.log_start.max(window.from);
    let mut kept = std::mem::take(cells).into_iter().peekable();
    let end = log.log_end().min(window.to);
    while expected < end {
        match kept.next_if(|cell| cell.offset <= expected) {
            Some(cell) => {
                expected = expected.max(cell.offset.plus(1));
                filled.push(cell);
            }
            None => {
                let holds = log.batches_from(expected).next();
                let is_empty = holds.is_some_and(|batch| batch.base_offset() == expected && batch.names.is_empty());
                filled.push(cell(expected, if is_empty { CellKind::EmptyBatch } else { CellKind::Gap }));
                expected = expected.plus(1);
            }
        }
    }
    filled.extend(kept);
    *cells = filled;
}

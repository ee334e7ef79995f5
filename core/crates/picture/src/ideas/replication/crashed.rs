//! What a crashed broker's log looks like. The world only has its checkpoint, but a lesson has the history.

use crate::event::{EventKind, ProcessEvent};
use crate::frame::{CellState, Frame, TapeId, Term};
use crate::ideas::Context;
use crate::world::Process;

/// A record that wasn't committed when its broker went down stays striped.
pub(in crate::ideas) fn keep_stripes(context: &Context<'_>, frame: &mut Frame) {
    let partition = context.partition().id;
    let is_alone = context.world.partitions_of_users() == [partition];
    for tape in frame.tapes.iter_mut().filter(|tape| is_alone && tape.terms.contains(Term::Committed)) {
        let TapeId::Broker(id) = tape.id else { continue };
        if !matches!(context.world.process(id.into()), Process::Down { .. }) {
            continue;
        }
        let went_down = context.events().iter().rposition(|event| match event.kind {
            EventKind::Process(ProcessEvent::Crashed { at, .. }) => at == id.into(),
            EventKind::Process(ProcessEvent::Stopped { broker }) => broker == id,
            _ => false,
        });
        let mark = went_down
            .and_then(|moment| Some(context.run.world_at(moment).partition(partition).broker(id)?.high_watermark));
        let unsure = tape
            .cells
            .iter_mut()
            .filter(|it| it.state == CellState::Committed && mark.is_some_and(|mark| it.offset >= mark));
        unsure.for_each(|cell| cell.state = CellState::NotCommitted);
    }
}

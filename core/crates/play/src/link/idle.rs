//! Links from before idle time was skipped may point into a stretch that no longer has any events.

use super::Place;
use crate::command::{Command, Line, Script};
use crate::timeline::Run;
use crate::world::{SKIPPING_WAIT_MS_MIN, World};

/// Ends the first line of a run whose place is one that an engine with skipping has.
pub(crate) const MARKER: &str = " skips";
/// The longest run that a link of format 1 can come from.
const FORMAT_1_EVENTS_MAX: usize = 200_000;

pub(crate) fn may_skip(script: &Script) -> bool {
    script.commands().filter_map(Command::wait_ms).any(|ms| ms >= SKIPPING_WAIT_MS_MIN)
}

/// Splits a long wait at the place, which doesn't change the outcome but makes the run pass through that moment.
pub(crate) fn pin(script: &mut Script, place: Place) -> Place {
    let place = match place {
        Place::Events(events) => {
            let world = World::new(script.seed).without_skipping();
            Place::of(&Run::play_in(world, script, events.min(FORMAT_1_EVENTS_MAX)), events)
        }
        Place::Command { .. } => place,
    };
    if let Place::Command { number: number @ 1.., ms: elapsed_ms @ 1.., .. } = place
        && let Some(Line { command: Command::Wait { ms }, .. }) = script.lines.get_mut(number - 1)
        && *ms >= SKIPPING_WAIT_MS_MIN
        && let Some(elapsed_ms) = u32::try_from(elapsed_ms).ok().filter(|elapsed_ms| elapsed_ms < ms)
    {
        let rest = Command::Wait { ms: std::mem::replace(ms, elapsed_ms) - elapsed_ms };
        script.lines.insert(number, Line::unnumbered(rest));
    }
    place
}

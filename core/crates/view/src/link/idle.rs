//! Links from before idle time was skipped may point into a stretch that no longer has any events.

use super::Place;
use crate::command::{Command, Script, ScriptLine};
use crate::timeline::Run;
use crate::world::SKIPPING_WAIT_MS_MIN;

/// Ends the first line of a run whose place is one that an engine with skipping has.
pub(super) const MARKER: &str = " skips";
/// The longest run that a link of format 1 can come from.
const FORMAT_1_EVENTS_MAX: usize = 200_000;

pub(super) fn may_skip(script: &Script) -> bool {
    script.commands().any(|command| matches!(command, Command::Wait { ms } if *ms >= SKIPPING_WAIT_MS_MIN))
}

/// Splits a long wait at the place, which doesn't change the outcome but makes the run pass through that moment.
pub(super) fn pin(script: &mut Script, place: Place) -> Place {
    let place = match place {
        Place::Events(events) => {
            Place::of(&Run::play_without_skipping(script, events.min(FORMAT_1_EVENTS_MAX)), events)
        }
        Place::Command { .. } => place,
    };
    if let Place::Command { number: number @ 1.., ms: elapsed_ms @ 1.., .. } = place
        && let Some(ScriptLine { command: Command::Wait { ms }, .. }) = script.lines.get_mut(number - 1)
        && *ms >= SKIPPING_WAIT_MS_MIN
        && let Some(elapsed_ms) = u32::try_from(elapsed_ms).ok().filter(|elapsed_ms| elapsed_ms < ms)
    {
        let rest = Command::Wait { ms: std::mem::replace(ms, elapsed_ms) - elapsed_ms };
        script.lines.insert(number, ScriptLine { number: 0, command: rest });
    }
    place
}

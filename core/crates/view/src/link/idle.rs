//! Links from before idle time was skipped may point into a stretch that no longer has any events.

use super::Place;
use crate::command::Command;
use crate::scenario::{Line, Scenario, Statement};
use crate::world::{SKIPPING_WAIT_MS_MIN, World};

/// Ends the first line of a run whose place is one that an engine with skipping has.
pub(crate) const MARKER: &str = " skips";
/// The longest run that a link of format 1 can come from.
const FORMAT_1_EVENTS_MAX: usize = 200_000;

pub(crate) fn may_skip(scenario: &Scenario) -> bool {
    scenario.statements().filter_map(Statement::wait_ms).any(|ms| ms >= SKIPPING_WAIT_MS_MIN)
}

/// Splits a long wait at the place, which doesn't change the outcome but makes the run pass through that moment.
pub(crate) fn pin(scenario: &mut Scenario, place: Place) -> Place {
    let place = match place {
        Place::Events(events) => {
            let world = World::new(scenario.seed).without_skipping();
            Place::of(&scenario.play_in(world, events.min(FORMAT_1_EVENTS_MAX)), events)
        }
        Place::Command { .. } => place,
    };
    if let Place::Command { number: number @ 1.., ms: elapsed_ms @ 1.., .. } = place
        && let Some(Line { statement: Statement::Command(Command::Wait { ms }), .. }) =
            scenario.lines.get_mut(number - 1)
        && *ms >= SKIPPING_WAIT_MS_MIN
        && let Some(elapsed_ms) = u32::try_from(elapsed_ms).ok().filter(|elapsed_ms| elapsed_ms < ms)
    {
        let rest = Command::Wait { ms: std::mem::replace(ms, elapsed_ms) - elapsed_ms };
        scenario.lines.insert(number, Line::unnumbered(rest));
    }
    place
}

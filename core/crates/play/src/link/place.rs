//! How a link names a moment.

use crate::timeline::{Moment, Run};
use std::fmt;
use std::str::FromStr;

/// A moment of a run that another engine finds too, though it has other events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// `230`: after so many events. Only links of format 1 say it so.
    Events(Moment),
    /// `12.3400.2`: 3,400 ms into the twelfth command, after two of the events that it has at that very tick. Before
    /// the first command all three are 0.
    Command { number: usize, ms: i64, events: usize },
}

impl Place {
    /// Where a run stands at a moment.
    #[must_use]
    pub fn of(run: &Run, moment: Moment) -> Self {
        let moment = moment.min(run.len());
        let number = run.executed().partition_point(|executed| executed.from < moment);
        let begun = number.checked_sub(1).and_then(|last| run.executed().get(last));
        let happened = begun.and_then(|executed| run.events().get(executed.from..moment)).unwrap_or_default();
        let (Some(first), Some(last)) = (happened.first(), happened.last()) else {
            return Place::Command { number: 0, ms: 0, events: 0 };
        };
        let now = last.over_at();
        let earlier = happened.partition_point(|event| event.over_at() < now);
        Place::Command { number, ms: now.0 - first.tick.0, events: happened.len() - earlier }
    }

    /// Right after so many commands.
    pub(crate) fn after(commands: usize) -> Self {
        Place::Command { number: commands, ms: i64::MAX, events: usize::MAX }
    }

    /// The moment of a run. If this run has none there, the last one before.
    #[must_use]
    pub fn moment(self, run: &Run) -> Moment {
        let (number, ms, events) = match self {
            Place::Events(events) => return events.min(run.len()),
            Place::Command { number, ms, events } => (number, ms, events),
        };
        let Some(last) = number.checked_sub(1) else { return 0 };
        let Some(executed) = run.executed().get(last) else { return run.len() };
        let its_own = run.events().get(executed.from..executed.to).unwrap_or_default();
        let Some(first) = its_own.first() else { return executed.to };
        let now = first.tick.plus_ms(ms);
        let earlier = its_own.partition_point(|event| event.over_at() < now);
        let until_now = its_own.partition_point(|event| event.over_at() <= now);
        executed.from + earlier.saturating_add(events).min(until_now)
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Place::Events(events) => events.fmt(f),
            Place::Command { number, ms, events } => write!(f, "{number}.{ms}.{events}"),
        }
    }
}

impl FromStr for Place {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let Some((number, rest)) = text.split_once('.') else { return text.parse().map(Place::Events) };
        let (ms, events) = rest.split_once('.').unwrap_or((rest, ""));
        Ok(Place::Command { number: number.parse()?, ms: ms.parse()?, events: events.parse()? })
    }
}

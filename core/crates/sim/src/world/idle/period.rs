//! Finds the period of a loop in the requests that it has sent.

use crate::event::{Appended, Route};
use crate::ids::Tick;

/// Bounds the search, and so the longest period that is found.
const REQUESTS_MAX: usize = 4_096;
const KNOWN_CYCLES_MAX: usize = 64;

pub(super) struct Request {
    pub sent: Tick,
    pub route: Route,
    /// What the loop wrote between this request and the next.
    pub appends: Vec<Appended>,
}

/// The requests of one period, each with the time until the next.
pub(super) type Cycle = Vec<(Route, i64)>;

/// Oldest first.
#[derive(Default)]
pub(super) struct Requests(Vec<Request>);

impl Requests {
    pub(super) fn push(&mut self, sent: Tick, route: Route) {
        if self.0.len() == REQUESTS_MAX {
            self.0.drain(..REQUESTS_MAX / 2);
        }
        self.0.push(Request { sent, route, appends: Vec::new() });
    }

    pub(super) fn push_append(&mut self, appended: Appended) {
        if let Some(last) = self.0.last_mut() {
            last.appends.push(appended);
        }
    }

    /// Like [`Requests::period`], but a cycle that is `known` only has to occur once. A new one becomes known.
    pub(super) fn known_period(&self, unit_ms: i64, known: &mut Vec<Cycle>) -> Option<(i64, &[Request])> {
        let last = |length: usize| self.0.get(self.0.len().checked_sub(length + 1)?..);
        let step = |pair: &[Request]| (pair[0].route, pair[1].sent.0 - pair[0].sent.0);
        for cycle in known.iter() {
            if let Some(seen @ [first, .., next]) = last(cycle.len())
                && first.route == next.route
                && (next.sent.0 - first.sent.0) % unit_ms == 0
                && seen.windows(2).map(step).eq(cycle.iter().copied())
            {
                return Some((next.sent.0 - first.sent.0, &seen[..cycle.len()]));
            }
        }
        let (ms, cycle) = self.period(unit_ms)?;
        if known.len() < KNOWN_CYCLES_MAX {
            known.push(last(cycle.len())?.windows(2).map(step).collect());
        }
        Some((ms, cycle))
    }

    /// The shortest period that is a multiple of `unit_ms` and has just occurred twice, with its requests.
    pub(super) fn period(&self, unit_ms: i64) -> Option<(i64, &[Request])> {
        let (last, earlier) = self.0.split_last()?;
        (1..=earlier.len() / 2).find_map(|length| {
            let cycle = &earlier[earlier.len() - length..];
            let ms = last.sent.0 - cycle[0].sent.0;
            let mut pairs = self.0.iter().rev().zip(self.0.iter().rev().skip(length)).take(length + 1);
            let repeats = |(new, old): (&Request, &Request)| new.route == old.route && new.sent.0 - old.sent.0 == ms;
            (ms > 0 && ms % unit_ms == 0 && pairs.all(repeats)).then_some((ms, cycle))
        })
    }
}

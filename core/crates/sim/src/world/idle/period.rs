//! Finds the period of a loop in the requests that it has sent.

use crate::event::{Appended, Route};
use crate::ids::Tick;

/// Bounds the search, and so the longest period that is found.
const REQUESTS_MAX: usize = 4_096;

pub(super) struct Request {
    pub sent: Tick,
    pub route: Route,
    /// What the loop wrote between this request and the next.
    pub appends: Vec<Appended>,
}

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

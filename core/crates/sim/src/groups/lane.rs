//! A partition over time: which member of a group reads it, and when none does.

use crate::ids::{ConsumerIndex, Tick};

/// A partition, and who has read it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// In order. Only those of the last may still go on.
    pub spans: Vec<Span>,
}

/// A member reads a partition from then on, until it lets go, or still does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub member: ConsumerIndex,
    pub from: Tick,
    pub until: Option<Tick>,
}

impl Lane {
    pub fn begin(&mut self, member: ConsumerIndex, now: Tick) {
        self.spans.push(Span { member, from: now, until: None });
    }

    pub fn end(&mut self, member: ConsumerIndex, now: Tick) {
        let open = self.spans.iter_mut().filter(|span| span.member == member && span.until.is_none());
        open.for_each(|span| span.until = Some(now));
    }

    /// Whoever reads it now. Of several, only the last can commit.
    pub fn readers(&self) -> impl DoubleEndedIterator<Item = ConsumerIndex> {
        self.spans.iter().filter(|span| span.until.is_none()).map(|span| span.member)
    }

    /// When nobody has read it in this time, in order.
    #[must_use]
    pub fn gaps(&self, from: Tick, until: Tick) -> Vec<(Tick, Tick)> {
        let mut gaps = Vec::new();
        let mut read_to = from;
        for span in &self.spans {
            let begins = span.from.min(until);
            if begins > read_to {
                gaps.push((read_to, begins));
            }
            read_to = read_to.max(span.until.unwrap_or(until));
        }
        if until > read_to {
            gaps.push((read_to, until));
        }
        gaps
    }

    /// For how long that was, added up.
    #[must_use]
    pub fn stopped_ms(&self, from: Tick, until: Tick) -> i64 {
        self.gaps(from, until).into_iter().map(|(from, until)| until.0 - from.0).sum()
    }
}

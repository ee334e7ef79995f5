//! The offset index that a broker builds when it goes through a segment (Kafka: `LogSegment.recover`): an entry
//! whenever 4 KiB have gone by, each above the one before it. An offset that goes back at such a place stops it.

use crate::ids::Offset;

/// `index.interval.bytes`, unless somebody changes it.
const INTERVAL_BYTES: u64 = 4096;

/// The index so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Rebuild {
    /// Where the batch of the last entry begins.
    entry_at: u64,
    last: Option<Offset>,
    has_stopped: bool,
}

impl Rebuild {
    /// Takes the next batch. The last entry's offset, if the batch needs an entry and does not lie above that; told
    /// once.
    pub(super) fn take(&mut self, position: u64, last: Offset) -> Option<Offset> {
        if self.has_stopped || position.saturating_sub(self.entry_at) <= INTERVAL_BYTES {
            return None;
        }
        match self.last {
            Some(before) if last <= before => {
                self.has_stopped = true;
                Some(before)
            }
            _ => {
                (self.entry_at, self.last) = (position, Some(last));
                None
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_offset_that_goes_back_matters_where_an_entry_is_due() {
        let mut rebuild = Rebuild::default();
        let taken = [(0, 0), (4096, 1), (4097, 9), (8000, 3), (8194, 8), (9000, 2)];
        let told = taken.map(|(position, last)| rebuild.take(position, Offset(last)));
        assert_eq!(told, [None, None, None, None, Some(Offset(9)), None]);
    }
}

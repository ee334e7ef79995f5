//! A service that a handler calls, which fails for a while for some records.

use super::DatabaseName;
use crate::ids::{RecordId, Tick};
use crate::random::{Purpose, draw};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Service {
    /// Handlers that call the same service meet the same failures.
    pub name: DatabaseName,
    /// Which records fail is drawn from the seed.
    pub fail_one_in: Option<u32>,
    /// From a record's first failed call until its calls succeed.
    pub fail_ms: u32,
}

impl Service {
    pub const FAIL_MS: u32 = 20_000;

    /// Whether a call for the record with this origin fails now.
    pub(crate) fn fails(self, seed: u64, origin: RecordId, first_failure: Option<Tick>, now: Tick) -> bool {
        if let Some(since) = first_failure {
            return now < since.plus_ms(self.fail_ms.into());
        }
        let name = self.name.to_string().bytes().fold(0_u64, |hash, byte| hash.wrapping_mul(31) ^ u64::from(byte));
        let entity = name ^ (u64::from(origin.producer.0) << 56);
        self.fail_one_in
            .is_some_and(|bound| draw(seed, entity, Purpose::Script, origin.count.into(), bound.into()) == 0)
    }
}

//! A service that handlers call. It can fail for some records, be down, or do its work and not reply.

use super::DatabaseName;
use crate::ids::{RecordId, Tick};
use crate::random::{Purpose, draw};
use rpds::RedBlackTreeMapSync;

/// How a handler calls a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Service {
    /// Handlers that call the same service meet the same failures.
    pub name: DatabaseName,
    /// Which records fail is drawn from the seed.
    pub fail_one_in: Option<u32>,
    /// From a record's first failed call until its calls succeed.
    pub fail_ms: u32,
    /// Each call names the record's origin, so the service can recognise a repeat.
    pub has_idempotency_key: bool,
}

impl Service {
    pub const FAIL_MS: u32 = 20_000;

    /// What a call for the record with this origin does now.
    pub(crate) fn call(self, state: &ServiceState, seed: u64, origin: RecordId, now: Tick) -> Call {
        let outage = state.outage_at(now);
        let (effect, error) = match outage {
            Some(Outage { kind: OutageKind::Down, until }) => (None, Some(CallError::Down { until })),
            _ if self.is_flaky_for(state, seed, origin, now) => (None, Some(CallError::Flaky { ms: self.fail_ms })),
            Some(Outage { until, .. }) => (Some(self.effect(state, origin)), Some(CallError::NoReply { until })),
            None => (Some(self.effect(state, origin)), None),
        };
        Call { service: self.name, effect, error }
    }

    fn effect(self, state: &ServiceState, origin: RecordId) -> CallEffect {
        match state.served.get(&origin) {
            None => CallEffect::First,
            Some(served) if served.has_key && self.has_idempotency_key => CallEffect::Deduplicated,
            Some(_) => CallEffect::Repeated,
        }
    }

    fn is_flaky_for(self, state: &ServiceState, seed: u64, origin: RecordId, now: Tick) -> bool {
        if let Some(since) = state.first_failures.get(&origin) {
            return now < since.plus_ms(self.fail_ms.into());
        }
        let Some(bound) = self.fail_one_in else { return false };
        let name = self.name.to_string().bytes().fold(0_u64, |hash, byte| hash.wrapping_mul(31) ^ u64::from(byte));
        let entity = name ^ (u64::from(origin.producer.0) << 56);
        draw(seed, entity, Purpose::Script, origin.count.into(), bound.into()) == 0
    }
}

/// One call to a service. With both an effect and an error, the work was done but the caller can't know.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Call {
    pub service: DatabaseName,
    pub effect: Option<CallEffect>,
    pub error: Option<CallError>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallEffect {
    First,
    /// The service did the same record's work again.
    Repeated,
    /// It knew the idempotency key, and did nothing.
    Deduplicated,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallError {
    /// It fails this record for so long from its first call.
    Flaky {
        ms: u32,
    },
    Down {
        until: Option<Tick>,
    },
    /// The call timed out.
    NoReply {
        until: Option<Tick>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OutageKind {
    Down,
    /// It does the work, but each call times out.
    NoReply,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Outage {
    pub kind: OutageKind,
    /// `None` lasts until a command ends it.
    pub until: Option<Tick>,
}

/// What a service has done for one record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Served {
    pub times: u32,
    has_key: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ServiceState {
    pub(crate) outage: Option<Outage>,
    /// By the record's origin.
    pub served: RedBlackTreeMapSync<RecordId, Served>,
    /// How many of those were served more than once.
    pub duplicates: usize,
    /// When it first failed for the record with this origin, outside an outage.
    first_failures: RedBlackTreeMapSync<RecordId, Tick>,
}

impl ServiceState {
    #[must_use]
    pub fn outage_at(&self, now: Tick) -> Option<Outage> {
        self.outage.filter(|outage| outage.until.is_none_or(|until| now < until))
    }

    pub(crate) fn apply(&mut self, call: Call, origin: RecordId, has_key: bool, now: Tick) {
        if matches!(call.error, Some(CallError::Flaky { .. })) && !self.first_failures.contains_key(&origin) {
            self.first_failures.insert_mut(origin, now);
        }
        if matches!(call.effect, Some(CallEffect::First | CallEffect::Repeated)) {
            let before = self.served.get(&origin).copied().unwrap_or_default();
            self.duplicates += usize::from(before.times == 1);
            self.served.insert_mut(origin, Served { times: before.times + 1, has_key: before.has_key || has_key });
        }
    }
}

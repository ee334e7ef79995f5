//! Numbers of a service, and of the orders that it is called for.

use std::fmt;

use kafka_lab_sim::application::OutageKind;

use super::orders::{OrderBook, input_partition};
use super::{Quantity, Sight, reference};
use crate::ids::Offset;
use crate::narration::Sentence;

/// The table in `reference.rs` defines each of these.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfService {
    Outage,
    Charged,
    ChargedTwice,
    NeverCharged,
    SetAside,
    BehindBadOrder,
}

impl From<OfService> for Quantity {
    fn from(of: OfService) -> Self {
        Quantity::OfService(of)
    }
}

impl OfService {
    pub(super) fn read(self, sight: &Sight) -> Option<i64> {
        let (world, input) = (&sight.world, input_partition(&sight.world)?);
        let tally = || OrderBook::read(world, sight.summarizer(), input, Offset::ZERO).tally();
        let count = match self {
            OfService::Outage => match world.services().values().find_map(|service| service.outage_at(sight.now)) {
                None => 0,
                Some(outage) if outage.kind == OutageKind::Down => 1,
                Some(_) => 2,
            },
            OfService::Charged => tally().charged,
            OfService::ChargedTwice => tally().charged_twice,
            OfService::NeverCharged => tally().never_charged,
            OfService::SetAside => tally().set_aside,
            OfService::BehindBadOrder => tally().behind_bad_order,
        };
        Some(count as i64)
    }

    pub(super) fn words(self) -> Sentence {
        Sentence::new().say(match self {
            OfService::Outage => "the service's outage (0 = none)",
            OfService::Charged => "orders that are charged",
            OfService::ChargedTwice => "orders that are charged more than once",
            OfService::NeverCharged => "orders that are never charged",
            OfService::SetAside => "bad orders in the dead letters",
            OfService::BehindBadOrder => "orders that wait behind a bad one",
        })
    }
}

impl fmt::Display for OfService {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(reference::name_of(&(*self).into()))
    }
}

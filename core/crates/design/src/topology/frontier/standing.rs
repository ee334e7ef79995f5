//! Where a design lies among others: its cost, its latency and the failures that it survives. All are calculated.

use std::cmp::Ordering;

use crate::design::units::{dollars, time};
use crate::topology::{Aspect, NodeId, System};
use crate::words::count;

/// A smaller saving, in percent, isn't worth a decision.
const SAVING_PERCENT_MIN: u64 = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// Dollars a month.
    pub cost: u64,
    /// For the writes along the slowest route.
    pub latency_ms: u64,
    /// Each of these is that of the weakest write.
    pub copies: u8,
    pub spare_brokers: u8,
    pub spares_zone: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub aspect: Aspect,
    pub is_gain: bool,
    /// Completes "It …".
    pub says: String,
    pub(super) is_notable: bool,
}

impl Difference {
    /// Completes "if …", for a price.
    pub(super) fn matters_if(&self) -> &'static str {
        match self.aspect {
            Aspect::Money => "the budget got tighter",
            Aspect::Latency => "somebody had to wait for each write",
            Aspect::Durability => "a lost record cost more than it does here",
            _ => "writes had to go on through such an outage",
        }
    }
}

impl Standing {
    /// `None` for a design that is incomplete or overloaded.
    #[must_use]
    pub fn of(system: &System) -> Option<Standing> {
        if system.gap().is_some() || system.load().is_overloaded() {
            return None;
        }
        let writers = |topic| system.topology.inputs(NodeId::Topic(topic)).map(move |writer| (topic, writer));
        let pairs = system.hops().flat_map(|(topic, _)| writers(topic));
        let writes = Vec::from_iter(pairs.filter_map(|(topic, writer)| system.written_by(topic, writer)));
        // A majority of the controllers has to survive too.
        let [first, _, third] = system.topology.controller_zones(&system.context);
        Some(Standing {
            cost: system.cost(),
            latency_ms: system.latency_along(&system.slowest_route()?, 0).total(),
            copies: writes.iter().map(|hop| hop.copies_at_least()).min()?,
            spare_brokers: writes.iter().map(|hop| hop.brokers_to_spare()).min()?,
            spares_zone: first != third && writes.iter().all(|hop| hop.can_spare_a_zone()),
        })
    }

    /// Such as "keeps writing with 1 broker or a zone down".
    #[must_use]
    pub fn resilience(&self) -> String {
        let zone = if self.spares_zone { " or a zone" } else { "" };
        match self.spare_brokers {
            0 => "stops writing if a broker is down".to_owned(),
            spare => format!("keeps writing with {}{zone} down", count(spare, "broker")),
        }
    }

    /// Every way in which this one is better or worse.
    #[must_use]
    pub fn against(&self, other: &Standing) -> Vec<Difference> {
        let (saving, wait) = (self.cost.abs_diff(other.cost), time(self.latency_ms.abs_diff(other.latency_ms)));
        let (copies, spare) = (count(self.copies, "copy"), self.spare_brokers);
        let rows = [
            (
                Aspect::Money,
                other.cost.cmp(&self.cost),
                [format!("saves {} a month", dollars(saving)), format!("costs {} more a month", dollars(saving))],
            ),
            (
                Aspect::Latency,
                other.latency_ms.cmp(&self.latency_ms),
                [format!("acknowledges a write {wait} sooner"), format!("acknowledges a write {wait} later")],
            ),
            (
                Aspect::Availability,
                self.spares_zone.cmp(&other.spares_zone),
                ["keeps writing while a zone is down".to_owned(), "can't write while a zone is down".to_owned()],
            ),
            (
                Aspect::Availability,
                spare.cmp(&other.spare_brokers),
                [
                    format!("keeps writing with {} down", count(spare, "broker")),
                    format!("can't write with {} down", count(spare + 1, "broker")),
                ],
            ),
            (
                Aspect::Durability,
                self.copies.cmp(&other.copies),
                [format!("is sure of {copies} of each write"), format!("is only sure of {copies} of each write")],
            ),
        ];
        let differing = rows.into_iter().filter(|(_, ordering, _)| ordering.is_ne());
        let differences = differing.map(|(aspect, ordering, [gain, price])| {
            let is_gain = ordering == Ordering::Greater;
            let is_notable = aspect != Aspect::Money || 100 * saving >= SAVING_PERCENT_MIN * self.cost.max(other.cost);
            Difference { aspect, is_gain, says: if is_gain { gain } else { price }, is_notable }
        });
        differences.collect()
    }
}

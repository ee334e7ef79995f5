//! When the active controller elects a leader that nobody asked for (Kafka: `QuorumController.registerElectPreferred`,
//! `registerElectUnclean`, `ReplicationControlManager.maybeBalancePartitionLeaders`, `maybeElectUncleanLeaders`).
//!
//! A broker that comes back does not lead again because it is back. Every five minutes the controller looks whether
//! each partition is led by the first of its list, and whether one without a leader may have an unclean one.

use super::election::{BrokerList, Registration};
use crate::ids::Tick;

/// What an operator asks the controller to elect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ElectionType {
    /// The first of the replica list, if it is fit.
    Preferred,
    /// Any live replica, if there is no leader.
    Unclean,
}

/// `leader.imbalance.check.interval.seconds`, while `auto.leader.rebalance.enable` is on; and
/// `unclean.leader.election.interval.ms`, which has the same default.
pub const ELECTION_CHECK_INTERVAL_MS: i64 = 300_000;

/// Which election the controller tries when it looks at this partition; none if its leader is the preferred one.
/// `unclean_enabled`: `unclean.leader.election.enable`.
#[must_use]
pub fn unasked_election<List: BrokerList>(
    partition: &Registration<List>,
    unclean_enabled: bool,
) -> Option<ElectionType> {
    match partition.leader {
        None if unclean_enabled => Some(ElectionType::Unclean),
        leader if leader == partition.replicas.first().copied() => None,
        _ => Some(ElectionType::Preferred),
    }
}

/// When the controller looks next: at the end of each interval since it became active.
#[must_use]
pub fn next_election_check(active_since: Tick, now: Tick) -> Tick {
    let looks = (now.0 - active_since.0 + ELECTION_CHECK_INTERVAL_MS - 1) / ELECTION_CHECK_INTERVAL_MS;
    active_since.plus_ms(looks.max(1) * ELECTION_CHECK_INTERVAL_MS)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::BrokerId;
    use crate::rules::testing::led_by_1;
    use crate::settings::Setting;

    #[test]
    fn who_is_not_preferred_is_replaced_and_who_is_missing_found() {
        let led_by = |leader: Option<u8>| Registration { leader: leader.map(BrokerId), ..led_by_1() };
        assert_eq!(unasked_election(&led_by(Some(1)), true), None);
        assert_eq!(unasked_election(&led_by(Some(2)), true), Some(ElectionType::Preferred));
        assert_eq!(unasked_election(&led_by(None), true), Some(ElectionType::Unclean));
        assert_eq!(unasked_election(&led_by(None), false), Some(ElectionType::Preferred));
    }

    #[test]
    fn it_looks_every_five_minutes_but_not_as_it_begins() {
        let next = |now| next_election_check(Tick(1_000), Tick(now)).0;
        assert_eq!([1_000, 300_999, 301_000, 301_001].map(next), [301_000, 301_000, 301_000, 601_000]);
    }

    #[test]
    fn the_interval_is_kafkas_default() {
        let default = |name| Setting::named(name).expect("listed").default;
        assert_eq!(default("broker/leader.imbalance.check.interval.seconds"), "300");
        assert_eq!(default("broker/auto.leader.rebalance.enable"), "true");
    }
}

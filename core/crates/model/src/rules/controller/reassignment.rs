//! How a partition moves to other brokers (Kafka: `PartitionReassignmentReplicas`, `kafka-reassign-partitions`).
//!
//! At first who comes is added, and nobody leaves: the replicas are the old ones and the new ones. Once all that come
//! are in sync, one record takes out who is to go. A replica that was late before need not be in time for that, unless
//! there will be fewer replicas than before (since 4.3, KAFKA-19975).

use super::election::{BrokerList, Registration};
use crate::ids::{BrokerId, BrokerSet};

/// Which replicas a partition has, and which of them come and go.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment<List = Vec<BrokerId>> {
    /// Their order is the order of preference.
    pub replicas: List,
    /// They are replicas already, and have to be in sync before the reassignment is done.
    pub adding: List,
    /// They are replicas still.
    pub removing: List,
}

/// Who is in `list` and not in `other`, in ascending order.
fn minus(list: &[BrokerId], other: &[BrokerId]) -> Vec<BrokerId> {
    let set = |brokers: &[BrokerId]| brokers.iter().copied().collect::<BrokerSet>();
    set(list).minus(set(other)).iter().collect()
}

/// What a reassignment to `target` begins with. One that is under way already counts as what there is.
#[must_use]
pub fn begin_reassignment(partition: &Registration, target: &[BrokerId]) -> Assignment {
    let or_as_before =
        |list: Vec<BrokerId>, before: &Vec<BrokerId>| if list.is_empty() { before.clone() } else { list };
    let removing = minus(&partition.replicas, target);
    let replicas = target.iter().chain(&removing).copied().collect();
    let adding = minus(target, &partition.replicas);
    Assignment {
        replicas,
        adding: or_as_before(adding, &partition.adding),
        removing: or_as_before(removing, &partition.removing),
    }
}

/// What is left once it is done, with the ISR of then; none while it has to wait, or if there is nothing to do.
#[must_use]
pub fn complete_reassignment<List: BrokerList>(
    wanted: &Assignment<List>,
    isr: &[BrokerId],
) -> Option<(Assignment<List>, List)> {
    if wanted.adding.is_empty() && wanted.removing.is_empty() {
        return None;
    }
    let stay = |list: &[BrokerId]| -> List {
        list.iter().copied().filter(|broker| !wanted.removing.contains(broker)).collect()
    };
    let (replicas, isr) = (stay(&wanted.replicas), stay(isr));
    let in_sync = |list: &[BrokerId]| list.iter().all(|replica| isr.contains(replica));
    let gets_smaller = wanted.adding.len() < wanted.removing.len();
    let done = !isr.is_empty() && in_sync(&wanted.adding) && (!gets_smaller || in_sync(&replicas));
    done.then(|| (Assignment { replicas, adding: List::default(), removing: List::default() }, isr))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::testing::{brokers, led_by_1};

    #[test]
    fn who_comes_is_added_and_nobody_leaves_yet() {
        let begun = begin_reassignment(&led_by_1(), &brokers(&[4, 2]));
        let expected =
            Assignment { replicas: brokers(&[4, 2, 1, 3]), adding: brokers(&[4]), removing: brokers(&[1, 3]) };
        assert_eq!(begun, expected);
        assert_eq!(complete_reassignment(&begun, &brokers(&[1, 2, 3])), None, "broker 4 lacks records");
        assert_eq!(complete_reassignment(&begun, &brokers(&[1, 3, 4])), None, "two replicas, and 2 lacks records");
        let done = Assignment { replicas: brokers(&[4, 2]), adding: vec![], removing: vec![] };
        assert_eq!(complete_reassignment(&begun, &brokers(&[1, 2, 4])), Some((done, brokers(&[2, 4]))));
    }

    #[test]
    fn who_was_late_before_holds_up_nothing_if_there_will_be_as_many() {
        let begun = begin_reassignment(&led_by_1(), &brokers(&[1, 3, 4]));
        assert_eq!(complete_reassignment(&begun, &brokers(&[1, 3])), None, "broker 4 lacks records");
        let done = Assignment { replicas: brokers(&[1, 3, 4]), adding: vec![], removing: vec![] };
        assert_eq!(complete_reassignment(&begun, &brokers(&[1, 4])), Some((done, brokers(&[1, 4]))));
        let nobody_stays = begin_reassignment(&led_by_1(), &brokers(&[3]));
        assert_eq!(complete_reassignment(&nobody_stays, &brokers(&[1, 2])), None);
    }

    #[test]
    fn another_order_is_no_reassignment() {
        let begun = begin_reassignment(&led_by_1(), &brokers(&[3, 2, 1]));
        assert_eq!(begun, Assignment { replicas: brokers(&[3, 2, 1]), adding: vec![], removing: vec![] });
        assert_eq!(complete_reassignment(&begun, &brokers(&[1, 2, 3])), None);
    }
}

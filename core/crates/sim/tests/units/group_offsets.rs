//! Offsets that are committed in a transaction.

use crate::ids::GroupIndex;
use crate::ids::{GroupId, Offset, PartitionId, ProducerId, Tick};
use crate::transactions::{CommittedOffset, GroupOffsets};

const GROUP: GroupId = GroupId::Named(GroupIndex(1));
const PRODUCER: ProducerId = ProducerId(7);

fn after(commits: &[(Option<ProducerId>, i64)]) -> GroupOffsets {
    let mut offsets = GroupOffsets::default();
    for (written_at, (producer, offset)) in (0..).zip(commits) {
        let commit = CommittedOffset { offset: Offset(*offset), written_at: Offset(written_at), time: Tick(0) };
        offsets.commit(*producer, GROUP, PartitionId::FIRST, commit);
    }
    offsets
}

fn committed(offsets: &GroupOffsets) -> Option<i64> {
    offsets.committed(GROUP, PartitionId::FIRST).map(|commit| commit.offset.0)
}

#[test]
fn a_transactions_offsets_count_once_it_commits() {
    let mut offsets = after(&[(None, 3), (Some(PRODUCER), 5)]);
    assert_eq!((committed(&offsets), offsets.is_unstable(GROUP, PartitionId::FIRST)), (Some(3), true));
    let mut aborted = offsets.clone();
    aborted.end_transaction(PRODUCER, true);
    offsets.end_transaction(PRODUCER, false);
    assert_eq!([committed(&aborted), committed(&offsets)], [Some(3), Some(5)]);
    assert!(![aborted, offsets].iter().any(|offsets| offsets.is_unstable(GROUP, PartitionId::FIRST)));
}

#[test]
fn the_commit_that_was_written_last_wins() {
    let mut offsets = after(&[(Some(PRODUCER), 5), (None, 3)]);
    offsets.end_transaction(PRODUCER, false);
    assert_eq!(committed(&offsets), Some(3));
}

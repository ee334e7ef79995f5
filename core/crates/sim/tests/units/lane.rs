//! Who has read a partition, and when.

use crate::groups::{Lane, Span};
use crate::ids::{ConsumerIndex, Tick};

fn lane(spans: &[(u8, i64, Option<i64>)]) -> Lane {
    let span = |(member, from, until): &(u8, i64, Option<i64>)| Span {
        member: ConsumerIndex(*member),
        from: Tick(*from),
        until: until.map(Tick),
    };
    Lane { spans: spans.iter().map(span).collect() }
}

#[test]
fn a_gap_is_where_nobody_reads() {
    let lane = lane(&[(1, 10, Some(20)), (2, 25, Some(40)), (1, 30, None)]);
    assert_eq!(lane.gaps(Tick(0), Tick(50)), [(Tick(0), Tick(10)), (Tick(20), Tick(25))]);
    assert_eq!(lane.stopped_ms(Tick(0), Tick(50)), 15);
    assert_eq!(lane.gaps(Tick(22), Tick(24)), [(Tick(22), Tick(24))]);
    assert_eq!(lane.gaps(Tick(26), Tick(60)), []);
}

#[test]
fn nobody_has_ever_read_an_empty_lane() {
    assert_eq!(lane(&[]).gaps(Tick(3), Tick(5)), [(Tick(3), Tick(5))]);
}

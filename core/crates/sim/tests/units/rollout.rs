//! A group's members are replaced one after another.

use crate::assignors::Assignor;
use crate::command::Script;
use crate::command::{GroupProtocol, Membership, Strategies};
use crate::deployment::{Deployment, Restarts, Rollout};
use crate::groups::member::Step;
use crate::ids::{GroupIndex, PartitionId, Tick, TopicName};
use crate::timeline::Run;

fn settings(protocol: GroupProtocol, assignor: Assignor) -> Membership {
    let strategies = Strategies { first: assignor, second: None };
    Membership { protocol, strategies, ..Membership::of(GroupIndex(1)) }
}

fn eager() -> Membership {
    settings(GroupProtocol::Classic, Assignor::Range)
}

fn cooperative() -> Membership {
    settings(GroupProtocol::Classic, Assignor::CooperativeSticky)
}

fn consumer() -> Membership {
    settings(GroupProtocol::Consumer, Assignor::Range)
}

fn has(group: &Deployment, member: usize) -> Vec<u16> {
    group.member(member).owned.iter().map(|partition| partition.index).collect()
}

/// One member has all six partitions, and another one joins.
fn second_joins(settings: Membership) -> Deployment {
    let mut group = Deployment::new(6);
    group.add(settings);
    group.run_until(Tick(20_000));
    assert_eq!(has(&group, 0), [0, 1, 2, 3, 4, 5]);
    group.add(settings);
    group.run_until(Tick(60_000));
    group
}

#[test]
fn an_eager_group_stands_still_while_one_joins() {
    let group = second_joins(eager());
    assert_eq!([has(&group, 0), has(&group, 1)], [[0, 1, 2], [3, 4, 5]]);
    assert!(group.lanes().0.iter().all(|lane| lane.stopped_ms(Tick(20_000), group.now) > 0));
}

#[test]
fn a_cooperative_group_reads_on() {
    let group = second_joins(cooperative());
    assert_eq!([has(&group, 0), has(&group, 1)], [[0, 1, 2], [3, 4, 5]]);
    let stopped = |lane: usize| group.lanes().0[lane].stopped_ms(Tick(20_000), group.now);
    assert_eq!([0, 1, 2].map(stopped), [0, 0, 0]);
    assert!([3, 4, 5].map(stopped).iter().all(|ms| *ms > 0));
    // One round to take them away, one to give them.
    assert_eq!(group.epoch(), 3);
}

#[test]
fn by_the_consumer_protocol_nobody_waits_for_all() {
    let group = second_joins(consumer());
    let mut both = [has(&group, 0), has(&group, 1)];
    assert_eq!(both.each_ref().map(Vec::len), [3, 3]);
    let kept = std::mem::take(&mut both[0]);
    let stopped = |lane: u16| group.lanes().0[usize::from(lane)].stopped_ms(Tick(20_000), group.now);
    assert!(kept.into_iter().all(|lane| stopped(lane) == 0));
}

fn one_by_one(settings: Membership, is_static: bool) -> Rollout {
    let (settings, restarts) = (Membership { is_static, ..settings }, Restarts::OneByOne { pause_ms: 20_000 });
    Rollout { members: 3, partitions: 6, settings, restarts, down_ms: 5_000, kills: false, works_ms: 0 }
}

#[test]
fn static_members_restart_without_a_rebalance() {
    for settings in [eager(), cooperative(), consumer()] {
        let (named, random) = (one_by_one(settings, true).play(), one_by_one(settings, false).play());
        assert_eq!(named.rebalances, 0, "{settings:?}");
        assert!(random.rebalances >= 6, "{settings:?}: {}", random.rebalances);
    }
}

#[test]
fn who_was_stuck_cannot_commit() {
    for settings in [eager(), cooperative(), consumer()] {
        let mut group = second_joins(settings);
        group.work(0, 360_000);
        group.run_until(Tick(380_000));
        assert_eq!(has(&group, 1), [0, 1, 2, 3, 4, 5], "{settings:?}");
        for index in 0..6 {
            let may_commit = group.who_may_commit(PartitionId { topic: TopicName::FIRST, index });
            assert_eq!(may_commit, [1], "{settings:?}");
        }
        group.run_until(Tick(500_000));
        assert_eq!(has(&group, 0).len(), 3, "{settings:?}");
    }
}

#[test]
fn a_hundred_members_with_a_thousand_partitions_settle() {
    for settings in [eager(), cooperative(), consumer()] {
        let restarts = Restarts::Together;
        let rolled =
            Rollout { members: 100, partitions: 1_000, settings, restarts, down_ms: 5_000, kills: false, works_ms: 0 }
                .play();
        assert!(rolled.lanes.all_are_read(), "{settings:?}");
    }
}

/// A group is taken over to the other protocol while its members are replaced, one after the other.
#[test]
fn members_of_both_protocols_share_a_group() {
    for (first, second) in [(eager(), consumer()), (consumer(), eager())] {
        let mut group = Deployment::new(2);
        group.add(first);
        group.run_until(Tick(20_000));
        group.add(second);
        group.run_until(Tick(40_000));
        assert_eq!([has(&group, 0).len(), has(&group, 1).len()], [1, 1], "{first:?}");
        assert_eq!(group.member(1).step, Step::Member);
    }
}

/// A process that is killed has not committed its last work, and is missed only when its session is over.
#[test]
fn who_is_killed_costs_more() {
    let rollout = |kills| Rollout {
        members: 3,
        partitions: 6,
        settings: cooperative(),
        restarts: Restarts::OneByOne { pause_ms: 61_000 },
        down_ms: 5_000,
        kills,
        works_ms: 0,
    };
    let (closed, killed) = (rollout(false).play(), rollout(true).play());
    assert_eq!(closed.repeated_ms, 0);
    assert!(killed.repeated_ms > 0);
    assert!(killed.stopped_ms > closed.stopped_ms, "{} {}", killed.stopped_ms, closed.stopped_ms);
}

/// What is reckoned without records happens in a world, too. There, members hear of each other at other moments between
/// two heartbeats.
#[test]
fn a_world_plays_the_same_rollout() {
    for settings in [eager(), cooperative(), consumer()] {
        for is_static in [false, true] {
            let rollout = one_by_one(settings, is_static);
            let played = rollout.play();
            let parsed = Script::parse(&rollout.script().expect("it is small"));
            assert_eq!(parsed.problems, []);
            let run = Run::play(&parsed.script);
            let begins = run.world_at(run.moment_of_mark("show").expect("a mark"));
            let (group, end) = (GroupIndex(1), run.end());
            let rounds = |at: &crate::world::World| at.group_state(group).expect("it has a coordinator").1;
            assert_eq!(rounds(end) - rounds(&begins), played.rebalances, "{settings:?}");
            let stopped_ms = end.stopped_ms(group) - begins.stopped_ms(group);
            // Half a round of heartbeats for each partition and restart.
            let apart_ms = (stopped_ms - played.stopped_ms).abs();
            assert!(apart_ms <= 6 * 3 * 2_500, "{settings:?}: {stopped_ms} ms, {} ms", played.stopped_ms);
        }
    }
}

/// Everybody waits for the slowest member, unless the group has no rounds.
#[test]
fn busy_members_hold_up_an_eager_group_most() {
    let stopped_ms = |settings, works_ms| {
        let restarts = Restarts::OneByOne { pause_ms: 60_000 };
        let rollout = Rollout { members: 3, partitions: 6, settings, restarts, down_ms: 5_000, kills: false, works_ms };
        rollout.play().stopped_ms
    };
    let [idle, busy] = [0, 15_000].map(|works_ms| stopped_ms(eager(), works_ms));
    assert!(busy > 3 * idle, "{idle} {busy}");
    assert!(busy > stopped_ms(cooperative(), 15_000));
}

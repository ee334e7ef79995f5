//! Consumer groups in a world: the stories of scene 07.

use crate::support::play;
use expect_test::{Expect, expect};
use kafka_lab::event::{ConsumerEvent, EventKind, GroupEvent};
use kafka_lab::groups::GroupTurn;
use kafka_lab::groups::member::MemberTurn;
use kafka_lab_analysis::words::story;
use std::fmt::Write;

/// What becomes of the group and its partitions after `mark here`, and what each member has in the end.
fn check(script: &str, expected: &Expect) {
    let run = play(script);
    let mut text = String::new();
    for event in run.events().iter().skip(run.moment_of_mark("here").unwrap_or(0)) {
        let is_told = match &event.kind {
            EventKind::Consumer(_, ConsumerEvent::MemberTurned { turn, .. }) => {
                !matches!(turn, MemberTurn::Beats | MemberTurn::Joined)
            }
            EventKind::Group(GroupEvent::GroupTurned { turn, .. }) => *turn != GroupTurn::Heard,
            EventKind::Consumer(
                _,
                ConsumerEvent::PartitionAssigned { .. }
                | ConsumerEvent::PartitionRevoked { .. }
                | ConsumerEvent::CommitRefused { .. },
            )
            | EventKind::Refused(_) => true,
            _ => false,
        };
        if is_told {
            writeln!(text, "{:>7} {}", event.tick.0, story(event)).expect("a string takes it");
        }
    }
    let world = run.end();
    for consumer in world.default_partition().consumers() {
        let places = world
            .partitions_of_users()
            .into_iter()
            .filter(|partition| world.partition(*partition).consumer(consumer.id).is_some_and(|at| at.assigned));
        let has: Vec<String> = places.map(|partition| partition.index.to_string()).collect();
        writeln!(text, "{} has {}", consumer.id, has.join(" ")).expect("a string takes it");
    }
    expected.assert_eq(&text);
}

/// Six partitions, and one member that has them all.
fn one_member(settings: &str) -> String {
    format!(
        "cluster brokers=1 partitions=6 offsets.topic.num.partitions=1\nnetwork latency.ms=1\n\
         consumer c1 group=g1 auto.offset.reset=earliest {settings}\nwait 10000\nmark here\n"
    )
}

fn second_joins(settings: &str) -> String {
    format!("{}consumer c2 group=g1 auto.offset.reset=earliest {settings}\nwait 15000\n", one_member(settings))
}

#[test]
fn eager_members_let_go_of_everything() {
    check(
        &second_joins("partition.assignment.strategy=range"),
        &expect![[r#"
              10000 Consumer c2 asks to join group g1.
              10003 Group g1 is rebalancing, so all its members have to rejoin.
              12008 Consumer c1 learns that the group is rebalancing. It will rejoin on its next poll.
              12008 Consumer c1 asks to join group g1.
              12008 Partition 0: Consumer c1 gives up the partition.
              12008 Partition 1: Consumer c1 gives up the partition.
              12008 Partition 2: Consumer c1 gives up the partition.
              12008 Partition 3: Consumer c1 gives up the partition.
              12008 Partition 4: Consumer c1 gives up the partition.
              12008 Partition 5: Consumer c1 gives up the partition.
              12009 Group g1 now has all its members. Generation 2 begins.
              12011 Group g1 has a new assignment.
              12012 Consumer c1 now has 3 partitions.
              12012 Partition 0: Consumer c1 gets the partition, and reads it from offset 0.
              12012 Partition 1: Consumer c1 gets the partition, and reads it from offset 0.
              12012 Partition 2: Consumer c1 gets the partition, and reads it from offset 0.
              12012 Consumer c2 now has 3 partitions.
              12012 Partition 3: Consumer c2 gets the partition, and reads it from offset 0.
              12012 Partition 4: Consumer c2 gets the partition, and reads it from offset 0.
              12012 Partition 5: Consumer c2 gets the partition, and reads it from offset 0.
            c1 has 0 1 2
            c2 has 3 4 5
        "#]],
    );
}

#[test]
fn cooperative_members_read_on() {
    check(
        &second_joins("partition.assignment.strategy=cooperative-sticky"),
        &expect![[r#"
              10000 Consumer c2 asks to join group g1.
              10003 Group g1 is rebalancing, so all its members have to rejoin.
              12008 Consumer c1 learns that the group is rebalancing. It will rejoin on its next poll.
              12008 Consumer c1 asks to join group g1.
              12009 Group g1 now has all its members. Generation 2 begins.
              12011 Group g1 has a new assignment.
              12012 Consumer c1 now has 3 partitions.
              12012 Partition 3: Consumer c1 gives up the partition.
              12012 Partition 4: Consumer c1 gives up the partition.
              12012 Partition 5: Consumer c1 gives up the partition.
              12012 Consumer c2 gets no partitions.
              12012 Consumer c1 asks to join group g1.
              12013 Group g1 is rebalancing, so all its members have to rejoin.
              15014 Consumer c2 learns that the group is rebalancing. It will rejoin on its next poll.
              15014 Consumer c2 asks to join group g1.
              15015 Group g1 now has all its members. Generation 3 begins.
              15017 Group g1 has a new assignment.
              15018 Consumer c1 now has 3 partitions.
              15018 Consumer c2 now has 3 partitions.
              15018 Partition 3: Consumer c2 gets the partition, and reads it from offset 0.
              15018 Partition 4: Consumer c2 gets the partition, and reads it from offset 0.
              15018 Partition 5: Consumer c2 gets the partition, and reads it from offset 0.
            c1 has 0 1 2
            c2 has 3 4 5
        "#]],
    );
}

/// Its program is given another record while it asks to join. The others wait until it has worked on that, too.
#[test]
fn a_cooperative_member_that_works_keeps_the_others_waiting() {
    let script = "cluster brokers=1 partitions=2 offsets.topic.num.partitions=1\nnetwork latency.ms=1\nproducer p1\n\
        consumer c1 group=g1 partition.assignment.strategy=cooperative-sticky auto.offset.reset=earliest \
        work.ms=5000\nwait 10000\nmark here\nsend p1 partition=t1-0 key=ada value=1\nwait 100\n\
        send p1 partition=t1-0 key=bo value=2\n\
        consumer c2 group=g1 partition.assignment.strategy=cooperative-sticky auto.offset.reset=earliest\nwait 15000\n";
    check(
        script,
        &expect![[r#"
              10100 Consumer c2 asks to join group g1.
              10103 Group g1 is rebalancing, so all its members have to rejoin.
              12008 Consumer c1 learns that the group is rebalancing. It will rejoin on its next poll.
              15008 Consumer c1 asks to join group g1.
              15009 Group g1 now has all its members. Generation 2 begins.
              20010 Group g1 has a new assignment.
              20011 Consumer c1 now has 1 partition.
              20011 Partition 1: Consumer c1 gives up the partition.
              20011 Consumer c2 gets no partitions.
              20011 Consumer c1 asks to join group g1.
              20012 Group g1 is rebalancing, so all its members have to rejoin.
              23013 Consumer c2 learns that the group is rebalancing. It will rejoin on its next poll.
              23013 Consumer c2 asks to join group g1.
              23014 Group g1 now has all its members. Generation 3 begins.
              23016 Group g1 has a new assignment.
              23017 Consumer c1 now has 1 partition.
              23017 Consumer c2 now has 1 partition.
              23017 Partition 1: Consumer c2 gets the partition, and reads it from offset 0.
            c1 has 0
            c2 has 1
        "#]],
    );
}

#[test]
fn by_the_consumer_protocol_each_member_gets_there_by_itself() {
    check(
        &second_joins("group.protocol=consumer"),
        &expect![[r#"
              10000 Consumer c2 asks to join group g1.
              10001 Group g1 is now in epoch 3. Its members may get different partitions.
              10004 Consumer c1 learns which partitions it will get.
              10004 Consumer c1 now has 3 partitions.
              10004 Partition 3: Consumer c1 gives up the partition.
              10004 Partition 4: Consumer c1 gives up the partition.
              10004 Partition 5: Consumer c1 gives up the partition.
              15003 Group g1 has a new assignment.
              15004 Consumer c2 learns which partitions it will get.
              15004 Consumer c2 now has 3 partitions.
              15004 Partition 3: Consumer c2 gets the partition, and reads it from offset 0.
              15004 Partition 4: Consumer c2 gets the partition, and reads it from offset 0.
              15004 Partition 5: Consumer c2 gets the partition, and reads it from offset 0.
            c1 has 0 1 2
            c2 has 3 4 5
        "#]],
    );
}

/// The work is done twice, the bookmark is safe.
#[test]
fn a_member_that_was_stuck_cannot_commit() {
    let script = "cluster brokers=1 partitions=1 offsets.topic.num.partitions=1\nnetwork latency.ms=1\n\
        producer p1\nconsumer c1 group=g1 auto.offset.reset=earliest work.ms=360000\n\
        consumer c2 group=g1 auto.offset.reset=earliest\nwait 10000\nmark here\nsend p1 key=ada value=1\n\
        wait 355000\ncommit c1\nwait 20000\n";
    check(
        script,
        &expect![[r#"
             310007 Consumer c1 is no longer a member of group g1. It didn't poll within max.poll.interval.ms=300000.
             310008 Group g1 is rebalancing, so all its members have to rejoin.
             312008 Consumer c2 learns that the group is rebalancing. It will rejoin on its next poll.
             312008 Consumer c2 asks to join group g1.
             312009 Group g1 now has all its members. Generation 2 begins.
             312011 Group g1 has a new assignment.
             312012 Consumer c2 now has 1 partition.
             312012 Partition 0: Consumer c2 gets the partition, and reads it from offset 0.
             365000 Partition 0: Consumer c1 can't commit: UNKNOWN_MEMBER_ID. Whoever resumes from the committed offset may read its records again.
             370007 Consumer c1 asks to join group g1.
             370007 Partition 0: Consumer c1 has lost the partition. Another consumer may already be reading it.
             370010 Group g1 is rebalancing, so all its members have to rejoin.
             372014 Consumer c2 learns that the group is rebalancing. It will rejoin on its next poll.
             372014 Consumer c2 asks to join group g1.
             372014 Partition 0: Consumer c2 gives up the partition.
             372015 Group g1 now has all its members. Generation 3 begins.
             372017 Group g1 has a new assignment.
             372018 Consumer c1 now has 1 partition.
             372018 Partition 0: Consumer c1 gets the partition, and reads it from offset 0.
             372018 Consumer c2 gets no partitions.
            c1 has 0
            c2 has 
        "#]],
    );
}

#[test]
fn a_static_member_restarts_unnoticed() {
    let script = format!("{}crash c1\nwait 20000\nstart c1\nwait 10000\n", one_member("static=true"));
    check(
        &script,
        &expect![[r#"
              30000 Consumer c1 asks to join group g1.
              30004 Consumer c1 now has 6 partitions.
              30004 Partition 0: Consumer c1 gets the partition, and reads it from offset 0.
              30004 Partition 1: Consumer c1 gets the partition, and reads it from offset 0.
              30004 Partition 2: Consumer c1 gets the partition, and reads it from offset 0.
              30004 Partition 3: Consumer c1 gets the partition, and reads it from offset 0.
              30004 Partition 4: Consumer c1 gets the partition, and reads it from offset 0.
              30004 Partition 5: Consumer c1 gets the partition, and reads it from offset 0.
            c1 has 0 1 2 3 4 5
        "#]],
    );
}

/// The next coordinator goes on where the last one has written.
#[test]
fn a_group_outlives_its_coordinator() {
    let script = "cluster brokers=3 controllers=1 partitions=2 offsets.topic.num.partitions=1\n\
        consumer c1 group=g1 auto.offset.reset=earliest\nconsumer c2 group=g1 auto.offset.reset=earliest\n\
        wait 10000\nmark here\ncrash 1\nwait 30000\n";
    check(
        script,
        &expect![[r#"
          18010 Broker 2 now coordinates group g1.
        c1 has 0
        c2 has 1
    "#]],
    );
}

/// By the consumer protocol the members' epochs are written, too.
#[test]
fn a_group_of_the_consumer_protocol_outlives_its_coordinator() {
    let script = "cluster brokers=3 controllers=1 partitions=2 offsets.topic.num.partitions=1\n\
        consumer c1 group=g1 auto.offset.reset=earliest group.protocol=consumer\n\
        consumer c2 group=g1 auto.offset.reset=earliest group.protocol=consumer\n\
        wait 20000\nmark here\ncrash 1\nwait 30000\n";
    check(
        script,
        &expect![[r#"
          28135 Broker 2 now coordinates group g1.
        c1 has 0
        c2 has 1
    "#]],
    );
}

/// What an empty group was does not bind who comes next.
#[test]
fn an_empty_group_begins_anew_in_the_other_protocol() {
    let script = "cluster brokers=1 partitions=1 offsets.topic.num.partitions=1\n\
        consumer c1 group=g1 auto.offset.reset=earliest\nwait 10000\nclose c1\nwait 100\nmark here\n\
        consumer c2 group=g1 auto.offset.reset=earliest group.protocol=consumer\nwait 1000\nclose c2\nwait 100\n\
        consumer c3 group=g1 auto.offset.reset=earliest\nwait 10000\n";
    check(
        script,
        &expect![[r#"
              10100 Consumer c2 asks to join group g1.
              10110 Group g1 has a new assignment.
              10120 Consumer c2 learns which partitions it will get.
              10120 Consumer c2 now has 1 partition.
              10120 Partition 0: Consumer c2 gets the partition, and reads it from offset 0.
              11100 Consumer c2 leaves group g1.
              11100 Partition 0: Consumer c2 gives up the partition.
              11110 Group g1 has no members left.
              11200 Consumer c3 asks to join group g1.
              11210 Broker 1 now coordinates group g1.
              11230 Group g1 is rebalancing, so all its members have to rejoin.
              14230 Group g1 now has all its members. Generation 1 begins.
              14250 Group g1 has a new assignment.
              14260 Consumer c3 now has 1 partition.
              14260 Partition 0: Consumer c3 gets the partition, and reads it from offset 0.
            c1 has 
            c2 has 
            c3 has 0
        "#]],
    );
}

/// The leader of the group looks for new partitions when it refreshes its metadata, every five minutes.
#[test]
fn a_group_finds_new_partitions() {
    let script = |settings: &str| {
        format!(
            "cluster brokers=1 controllers=1 partitions=1 offsets.topic.num.partitions=1\nnetwork latency.ms=1\n\
             consumer c1 group=g1 auto.offset.reset=earliest {settings}\n\
             consumer c2 group=g1 auto.offset.reset=earliest {settings}\n\
             wait 10000\nmark here\ntopic t1 partitions=2\nwait 310000\n"
        )
    };
    check(
        &script(""),
        &expect![[r#"
             306008 Consumer c1 learns that its topics have changed. It will rejoin on its next poll.
             306008 Consumer c1 asks to join group g1.
             306008 Partition 0: Consumer c1 gives up the partition.
             306009 Group g1 is rebalancing, so all its members have to rejoin.
             309008 Consumer c2 learns that the group is rebalancing. It will rejoin on its next poll.
             309008 Consumer c2 asks to join group g1.
             309009 Group g1 now has all its members. Generation 2 begins.
             309011 Group g1 has a new assignment.
             309012 Consumer c1 now has 1 partition.
             309012 Partition 0: Consumer c1 gets the partition, and reads it from offset 0.
             309012 Consumer c2 now has 1 partition.
             309012 Partition 1: Consumer c2 gets the partition, and reads it from offset 0.
            c1 has 0
            c2 has 1
        "#]],
    );
    check(
        &script("group.protocol=consumer"),
        &expect![[r#"
              10003 Group g1 is now in epoch 4. Its members may get different partitions.
              10003 Group g1 has a new assignment.
              10004 Consumer c2 learns which partitions it will get.
              10004 Consumer c2 now has 1 partition.
              10004 Partition 1: Consumer c2 gets the partition, and reads it from offset 0.
            c1 has 0
            c2 has 1
        "#]],
    );
}

/// Its members are restarted one after the other, first into the consumer protocol and then back.
#[test]
#[expect(clippy::too_many_lines, reason = "a story, event by event")]
fn a_group_changes_its_protocol_online() {
    let script = "cluster brokers=1 partitions=4 offsets.topic.num.partitions=1\nnetwork latency.ms=1\n\
        consumer c1 group=g1 auto.offset.reset=earliest\nconsumer c2 group=g1 auto.offset.reset=earliest\n\
        wait 10000\nmark here\nclose c1\nwait 10\n\
        consumer c3 group=g1 auto.offset.reset=earliest group.protocol=consumer\nwait 20000\nclose c2\nwait 10\n\
        consumer c4 group=g1 auto.offset.reset=earliest group.protocol=consumer\nwait 20000\nclose c3\nwait 10\n\
        consumer c5 group=g1 auto.offset.reset=earliest\nwait 20000\nclose c4\nwait 10\n\
        consumer c6 group=g1 auto.offset.reset=earliest\nwait 20000\n";
    check(
        script,
        &expect![[r#"
              10000 Consumer c1 leaves group g1.
              10000 Partition 0: Consumer c1 gives up the partition.
              10000 Partition 1: Consumer c1 gives up the partition.
              10001 Group g1 is rebalancing, so all its members have to rejoin.
              10010 Consumer c3 asks to join group g1.
              10011 Group g1 is now in epoch 2. Its members may get different partitions.
              10012 Consumer c3 learns which partitions it will get.
              10012 Consumer c3 now has 2 partitions.
              10012 Partition 0: Consumer c3 gets the partition, and reads it from offset 0.
              10012 Partition 1: Consumer c3 gets the partition, and reads it from offset 0.
              12008 Consumer c2 learns that the group is rebalancing. It will rejoin on its next poll.
              12008 Consumer c2 asks to join group g1.
              12008 Partition 2: Consumer c2 gives up the partition.
              12008 Partition 3: Consumer c2 gives up the partition.
              12009 Group g1 has a new assignment.
              12012 Consumer c2 now has 2 partitions.
              12012 Partition 2: Consumer c2 gets the partition, and reads it from offset 0.
              12012 Partition 3: Consumer c2 gets the partition, and reads it from offset 0.
              30010 Consumer c2 leaves group g1.
              30010 Partition 2: Consumer c2 gives up the partition.
              30010 Partition 3: Consumer c2 gives up the partition.
              30011 Group g1 is now in epoch 3. Its members may get different partitions.
              30013 Group g1 has a new assignment.
              30014 Consumer c3 learns which partitions it will get.
              30014 Consumer c3 now has 4 partitions.
              30014 Partition 2: Consumer c3 gets the partition, and reads it from offset 0.
              30014 Partition 3: Consumer c3 gets the partition, and reads it from offset 0.
              30020 Consumer c4 asks to join group g1.
              30021 Group g1 is now in epoch 4. Its members may get different partitions.
              35015 Group g1 is now in epoch 4. Its members may get different partitions.
              35016 Consumer c3 learns which partitions it will get.
              35016 Consumer c3 now has 2 partitions.
              35016 Partition 2: Consumer c3 gives up the partition.
              35016 Partition 3: Consumer c3 gives up the partition.
              35023 Group g1 has a new assignment.
              35024 Consumer c4 learns which partitions it will get.
              35024 Consumer c4 now has 2 partitions.
              35024 Partition 2: Consumer c4 gets the partition, and reads it from offset 0.
              35024 Partition 3: Consumer c4 gets the partition, and reads it from offset 0.
              50020 Consumer c3 leaves group g1.
              50020 Partition 0: Consumer c3 gives up the partition.
              50020 Partition 1: Consumer c3 gives up the partition.
              50021 Group g1 is now in epoch 5. Its members may get different partitions.
              50025 Group g1 has a new assignment.
              50026 Consumer c4 learns which partitions it will get.
              50026 Consumer c4 now has 4 partitions.
              50026 Partition 0: Consumer c4 gets the partition, and reads it from offset 0.
              50026 Partition 1: Consumer c4 gets the partition, and reads it from offset 0.
              50030 Consumer c5 asks to join group g1.
              50033 Group g1 is now in epoch 6. Its members may get different partitions.
              50036 Consumer c5 gets no partitions.
              55027 Group g1 is now in epoch 6. Its members may get different partitions.
              55028 Consumer c4 learns which partitions it will get.
              55028 Consumer c4 now has 2 partitions.
              55028 Partition 2: Consumer c4 gives up the partition.
              55028 Partition 3: Consumer c4 gives up the partition.
              56038 Consumer c5 learns that the group is rebalancing. It will rejoin on its next poll.
              56038 Consumer c5 asks to join group g1.
              56039 Group g1 has a new assignment.
              56042 Consumer c5 now has 2 partitions.
              56042 Partition 2: Consumer c5 gets the partition, and reads it from offset 0.
              56042 Partition 3: Consumer c5 gets the partition, and reads it from offset 0.
              70030 Consumer c4 leaves group g1.
              70030 Partition 0: Consumer c4 gives up the partition.
              70030 Partition 1: Consumer c4 gives up the partition.
              70031 Group g1 is rebalancing, so all its members have to rejoin.
              70040 Consumer c6 asks to join group g1.
              71044 Consumer c5 learns that the group is rebalancing. It will rejoin on its next poll.
              71044 Consumer c5 asks to join group g1.
              71044 Partition 2: Consumer c5 gives up the partition.
              71044 Partition 3: Consumer c5 gives up the partition.
              71045 Group g1 now has all its members. Generation 7 begins.
              71047 Group g1 has a new assignment.
              71048 Consumer c5 now has 2 partitions.
              71048 Partition 0: Consumer c5 gets the partition, and reads it from offset 0.
              71048 Partition 1: Consumer c5 gets the partition, and reads it from offset 0.
              71048 Consumer c6 now has 2 partitions.
              71048 Partition 2: Consumer c6 gets the partition, and reads it from offset 0.
              71048 Partition 3: Consumer c6 gets the partition, and reads it from offset 0.
            c1 has 
            c2 has 
            c3 has 
            c4 has 
            c5 has 0 1
            c6 has 2 3
        "#]],
    );
}

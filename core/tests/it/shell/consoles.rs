//! Console clients in several sessions.

use super::*;

/// The quickstart in two sessions, with a crash of the leader. Returns what the consumer printed.
fn quickstart(step_ms: i64) -> (String, u64) {
    let mut console = Console::new("");
    let [first, second] = [(); 2].map(|()| console.shell.open(SessionMode::Live));
    for (session, input, wait_ms, status) in [
        (first, typed("@topics --create --topic a --replica-assignment 1:2:3"), 1_000, Status::Prompt),
        (first, typed("@console-producer --topic a\none"), 1_000, Status::Reading),
        (second, typed("@console-consumer --topic a --group g --from-beginning"), 20_000, Status::Running),
        (console.session, typed("crash 1"), 0, Status::Prompt),
        (first, typed("two"), 20_000, Status::Reading),
        (first, typed("three"), 0, Status::Reading),
        (first, Input::Interrupt, 1_000, Status::Prompt),
        (second, Input::Interrupt, 1_000, Status::Prompt),
    ] {
        console.shell.send(session, &input);
        (0..wait_ms / step_ms).for_each(|_| console.shell.advance_to(console.shell.now().plus_ms(step_ms)));
        assert_eq!(console.shell.status(session), status, "{input:?}");
    }
    assert_eq!(console.shell.exit_code(second), 130);
    console.expect("@consumer-groups --reset-offsets --group g --all-topics --to-current --export", "a,0,3\n");
    console.assert_replays();
    (console.output(second), console.shell.gateway().world().hash())
}

#[test]
fn the_quickstart_survives_a_crash_and_does_not_depend_on_the_frame_rate() {
    let (output, hash) = quickstart(1_000);
    assert!(output.starts_with("one\ntwo\nthree\n!") && output.ends_with("a total of 3 messages\n"), "{output}");
    assert_eq!(quickstart(8), (output, hash));
}

#[test]
fn members_share_a_topic_and_hand_over_without_duplicates() {
    for property in
        ["group.protocol=classic", "group.protocol=consumer", "partition.assignment.strategy=CooperativeStickyAssignor"]
    {
        let mut console = Console::new("\ntopic a partitions=2");
        console.run(&format!("READ='@console-consumer --topic a --group g --command-property {property}'"));
        let write = r"printf 'a\t1\nd\t2\n' | @console-producer --topic a --reader-property parse.key=true; sleep 1";
        console.run(&format!(
            "$READ > first & sleep 8; {write}; $READ > second & sleep 15; {write}; kill %1; sleep 8; {write}"
        ));
        assert_eq!(console.run("wc -l < first; wc -l < second"), "3\n3\n", "{property}");
        console.expect("kill -9 %2; @consumer-groups --list --state", "Stable");
        console.expect("sleep 46; @consumer-groups --list --state", "Empty");
    }
}

#[test]
fn a_console_consumer_shares_a_group_with_a_simulated_one() {
    let mut console = Console::new("\ntopic a partitions=2");
    console.run("@console-consumer --topic a --group billing & sleep 6; consumer app group.id=billing; sleep 9");
    assert_eq!(
        console.run("@consumer-groups --describe --group billing --members --verbose | grep -o 'a:[01] ' | sort"),
        "a:0 \na:1 \n"
    );
    assert_eq!(console.shell.complete("kafka-consumer-groups.sh --group b"), ["billing"]);
}

#[test]
fn a_second_interrupt_kills_a_producer_that_cannot_flush() {
    let mut console = Console::new("\ntopic a\nwait 1s\ncrash 1");
    console.run("@console-producer --topic a\nstuck");
    for status in [Status::Running, Status::Prompt] {
        console.shell.send(console.session, &Input::Interrupt);
        assert_eq!(console.shell.run_until_idle(console.session, console.shell.now().plus_ms(2_000)), status);
    }
}

#[test]
fn many_records_arrive_in_order_with_every_codec() {
    let mut console = Console::new("\ntopic a max.message.bytes=5000");
    for (index, codec) in ["none", "gzip", "snappy", "lz4", "zstd"].iter().enumerate() {
        let (first, last) = (index * 1_000 + 1, index * 1_000 + 1_000);
        assert_eq!(
            console.run(&format!("seq {first} {last} | @console-producer --topic a --compression-codec {codec}")),
            ""
        );
    }
    assert!(console.run("@console-consumer --topic a --from-beginning 2>/dev/null") == console.run("seq 5000"));
    console.expect("@console-consumer --topic a --from-beginning | head -n 2", "1\n2\n!");
}

#[test]
fn a_record_without_a_key_fails_its_whole_batch_in_a_compacted_topic() {
    let mut console = Console::new("\ntopic a cleanup.policy=compact");
    console.run(r"printf 'parse.key=true\nignore.error=true' > reader");
    let output = console.run(r"printf 'k\tv\nv' | @console-producer --topic a --reader-config reader");
    assert_eq!([output.matches("part of a batch").count(), output.matches("without key").count()], [1, 1], "{output}");
}

#[test]
fn a_consumer_with_a_rack_reads_from_its_follower_until_that_fails() {
    let mut console = Console::new("racks=a,b,c replica.selector.class=RackAwareReplicaSelector");
    console.run("@topics --create --topic a --replica-assignment 1:2:3");
    console.run("@console-consumer --topic a --partition 0 --offset 0 --command-property client.rack=b > read &");
    let write = |value| format!("echo {value} | @console-producer --topic a; sleep 2; cat read");
    assert_eq!(console.run(&format!("sleep 3; hold console-consumer-1; {}", write("near"))), "near\n");
    console.expect(&format!("release console-consumer-1; stop 2; {}", write("far")), "near\nfar\n");
}

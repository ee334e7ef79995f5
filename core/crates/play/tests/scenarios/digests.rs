//! Links count events, so a script has to keep its events' number, times and causes.

use kafka_lab_sim::event::{EventKind, NetworkEvent};
use std::fmt::Write;

use super::play;

/// Each line of the file has a script's path, its number of events, and an FNV-1a hash of them.
#[test]
fn scripts_keep_their_events() {
    let mut digests = String::new();
    for line in include_str!("digests.txt").lines() {
        let (path, _) = line.split_once(' ').expect("a path and a digest");
        let run = play(&std::fs::read_to_string(format!("tests/scenarios/scripts/{path}")).expect("a script"));
        let mut text = String::new();
        for event in run.events() {
            write!(text, ";{}", event.tick.0).unwrap();
            for cause in event.trigger.iter().flat_map(|trigger| [trigger].into_iter().chain(&event.rests_on)) {
                write!(text, " {}", cause.0).unwrap();
            }
        }
        let hash = text.bytes().fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
        writeln!(digests, "{path} {} {hash:08x}", run.len()).unwrap();
    }
    expect_test::expect_file!["digests.txt"].assert_eq(&digests);
}

#[test]
fn idle_partitions_add_nothing_to_fetches() {
    let cases = [
        ("", "", ""),
        ("racks=a,b,c replica.selector.class=RackAwareReplicaSelector", "", ""),
        ("remote.log.storage.system.enable=true", "remote.storage.enable=true", ""),
        ("", "", "page-cache 1 bytes=2000"),
        ("", "", "fault watch pass api=Produce nth=all"),
    ];
    for (cluster, topic, command) in cases {
        let listed = |idle: usize| {
            let run = play(&format!(
                "version 4\ncluster brokers=3 default.replication.factor=3 {cluster}\ntopic busy\n\
                 topic idle partitions={idle} {topic}\nwait 1s\n{command}\n\
                 consumer c topic=idle enable.auto.commit=false client.rack=c\n\
                 producer p\ntraffic p topic=busy rate=20\nwait 5s"
            ));
            let late = run.events().iter().filter(|event| event.tick.0 > 4_000);
            let parts = late.map(|event| match &event.kind {
                EventKind::Network(NetworkEvent::MessageSent { message, .. }) => message.parts().count(),
                _ => 0,
            });
            parts.sum::<usize>()
        };
        assert_eq!(listed(300), listed(15), "{cluster}{command}");
    }
}

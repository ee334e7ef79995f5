//! The queue of what is due next agrees with a scan of every partition.

use crate::command::Script;
use crate::event::{EventKind, LogEvent, ReplicaEvent};
use crate::ids::BrokerId;
use crate::timeline::{EVENTS_MOST, Run};
use crate::world::World;

/// Plays the script, then checks a queue that is built from a snapshot and updated by replayed events.
fn check(script: &Script) -> Run {
    let run = Run::play_in(World::new(script.seed).with_checked_queue(), script, EVENTS_MOST);
    let middle = run.len() / 2;
    let mut world = run.world_at(middle);
    for event in run.events().iter().skip(middle).take(100) {
        world = world.with_checked_queue();
        world.apply_event(event);
        // A checked queue panics here if it is wrong.
        let _ = world.next_due_at();
    }
    run
}

#[test]
fn the_queue_agrees_with_a_scan_in_random_runs() {
    for seed in 0..100 {
        check(&crate::sample::script(seed, 60));
        check(&crate::soak::soak(seed, 300).script);
    }
}

#[test]
fn the_queue_agrees_with_a_scan_on_periodic_checks() {
    let happens = |script: &str, is_expected: fn(&EventKind) -> bool| {
        let parsed = Script::parse(script);
        assert_eq!(parsed.problems, []);
        let run = check(&parsed.script);
        let mut in_second = run.events().iter().filter(|event| event.partition.is_some_and(|id| id.index == 1));
        assert!(in_second.any(|event| is_expected(&event.kind)), "{script}");
    };
    let sends = "send p1 partition=0 key=a value=1\nsend p1 partition=1 key=b value=1\nwait 2000\n".repeat(3);
    let aged = |setting: &str| {
        let cluster = format!("version 2\ncluster brokers=1 partitions=2 segment.ms=1000 {setting}");
        format!("{cluster}\nproducer p1\n{sends}wait 90000000")
    };
    happens(&aged("retention.ms=60000"), |kind| matches!(kind, EventKind::Log(LogEvent::SegmentsDeleted { .. })));
    happens(&aged("cleanup.policy=compact"), |kind| matches!(kind, EventKind::Log(LogEvent::LogCleaned { .. })));
    happens(&aged(""), |kind| matches!(kind, EventKind::Log(LogEvent::ProducersExpired { .. })));
    let restart = "version 2\ncluster brokers=2 controllers=1 partitions=4\ncrash 2\nwait 15000\nstart 2\nwait 290000";
    happens(restart, |kind| matches!(kind, EventKind::Replica(ReplicaEvent::BecameLeader { broker: BrokerId(2), .. })));
}

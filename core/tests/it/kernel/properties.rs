//! What holds in every run, tried on random scenarios of the whole engine.

use super::scenarios::scenarios;
use kafka_lab::event::{EventKind, LogEvent};
use kafka_lab::ids::Offset;
use kafka_lab::timeline::{Timeline, Walk};
use kafka_lab::world::World;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use std::collections::BTreeMap;
use std::sync::Arc;

#[test]
fn every_promise_holds_in_every_world_of_random_runs() {
    for script in scenarios(400, 60) {
        let (run, mut world) = (Run::play(&script), World::new(script.seed));
        let mut high_watermarks: BTreeMap<_, Offset> = BTreeMap::new();
        for event in run.events() {
            world.apply_event(event);
            assert_eq!(world.broken_promise(), None, "after {event:?} of\n{script}");
            let partition = event.partition.map_or_else(|| world.default_partition(), |id| world.partition(id));
            if matches!(event.kind, EventKind::Log(LogEvent::LogDeleted { .. })) {
                high_watermarks.retain(|(id, _, _, _), _| *id != partition.id);
            }
            for (leader, leading) in world.brokers.keys().filter_map(|id| partition.leading(*id)) {
                let term = (partition.id, leader.id, leading.epoch, leader.node.duties.start);
                let before = high_watermarks.insert(term, leader.high_watermark);
                assert!(before <= Some(leader.high_watermark), "it went back at {event:?} of\n{script}");
            }
        }
        assert!(world == *run.end(), "the events aren't the run of\n{script}");
    }
}

#[test]
fn a_seek_shows_what_playing_shows() {
    for script in scenarios(40, 80) {
        let (run, mut world) = (Run::play(&script), World::new(script.seed));
        let stride = run.len() / crate::sample_size(100, usize::MAX) + 1;
        for (moment, event) in run.events().iter().enumerate() {
            assert!(moment % stride != 0 || run.world_at(moment) == world, "moment {moment} of\n{script}");
            world.apply_event(event);
        }
    }
}

#[test]
fn a_walk_to_and_fro_shows_what_a_seek_shows() {
    for script in scenarios(20, 80) {
        let run = Arc::new(Run::play(&script));
        let (mut walk, end) = (Walk::along(Arc::clone(&run)), run.len());
        for moment in [0, 1, 2, 5, 5, 63, 64, 65, 200, 130, 128, 127, 3, end, end + 1, end / 2, end / 2 + 1] {
            assert!(*walk.to(moment) == run.world_at(moment), "moment {moment} of\n{script}");
        }
    }
}

#[test]
fn a_fork_that_changes_nothing_ends_the_same() {
    for script in scenarios(60, 40) {
        let trunk = Arc::new(Run::play(&script));
        let mut timeline = Timeline::of_runs(Arc::clone(&trunk), None);
        for moment in (0..=8).map(|part| trunk.len() * part / 8) {
            let (branch, forked_at) = timeline.fork(Timeline::TRUNK, moment, &[]);
            let run = timeline.run(branch);
            // A fork can split a `wait` in two, so the histories may differ.
            assert!(run.world_at(forked_at).has_same_state(&trunk.world_at(forked_at)), "at {moment} of\n{script}");
            assert!(run.end().has_same_state(trunk.end()), "after a fork at {moment} of\n{script}");
        }
    }
}

#[test]
fn every_event_but_commands_has_a_cause_before_it() {
    for script in scenarios(60, 60) {
        let run = Run::play(&script);
        for line in run.executed() {
            for (index, event) in run.events()[line.from..line.to].iter().enumerate() {
                let is_command = index == 0 || matches!(event.kind, EventKind::Commanded(_));
                assert!(event.trigger.is_some() || is_command, "{event:?} of\n{script}");
                assert!(event.trigger.is_none() || index > 0, "{event:?} of\n{script}");
                assert!(event.trigger.iter().chain(&event.rests_on).all(|cause| *cause < event.id), "{event:?}");
            }
        }
    }
}

#[test]
fn printing_and_parsing_are_inverse() {
    for script in scenarios(300, 60) {
        let parsed = Script::parse(&script.to_string());
        assert_eq!((parsed.problems, parsed.script.seed), (vec![], script.seed), "{script}");
        assert!(parsed.script.commands().eq(script.commands()), "{script}");
    }
}

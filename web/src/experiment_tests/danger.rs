//! A caption never reassures in danger, and an action that does nothing says why.

use kafka_lab_analysis::summary::FindingKind;
use kafka_lab_model::ids::Tick;
use kafka_lab_picture::close_up::{Focus, Kind};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_play::outcome::{Change, Effect};
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::world::{Process, World};

use super::findings::press;
use super::second_opinion::served_again;
use super::trial::Trial;

const REASSURANCES: [&str; 2] = ["can still be written", "Nothing changed"];

/// A plain count of the machines that run: some have failed, and no more may.
fn has_no_spare(world: &World) -> bool {
    let is_at_minimum = |all: usize, running: usize, needed: usize| running < all && running <= needed;
    let controllers = world.controllers.values().filter(|controller| controller.process == Process::Up).count();
    let mut partitions = world.partitions_of_users().into_iter().map(|id| world.partition(id));
    is_at_minimum(world.controllers.len(), controllers, world.controllers.len() / 2 + 1)
        || partitions.any(|view| {
            let known = view.brokers().map(|broker| broker.known).max_by_key(|known| known.partition.partition_epoch);
            known.is_some_and(|known| {
                let replicas = &known.partition.replicas;
                let running = replicas.iter().filter(|id| world.process((**id).into()) == Process::Up).count();
                is_at_minimum(replicas.len() - known.partition.adding.len(), running, known.min_in_sync())
            })
        })
}

pub(super) fn disagreements(trial: &Trial) -> Vec<String> {
    let (caption, changes) = (&trial.report.caption, &trial.outcome.changes);
    let mut problems = Vec::new();
    if has_no_spare(trial.next.run.end()) && REASSURANCES.iter().any(|words| caption.contains(words)) {
        problems.push("danger: it reassures");
    }
    let leader = changes.iter().find_map(|change| match change {
        Change::Effect(Effect::Elected { leader, .. }) => Some(leader),
        _ => None,
    });
    if leader.is_some_and(|id| !["took over", "leads"].iter().any(|does| caption.contains(&format!("{id} {does}")))) {
        problems.push("danger: it omits the new leader");
    }
    let is_replay = matches!(trial.action.command(), Some(Command::Seek { .. } | Command::Deploy { .. }));
    // A card that is charged again is harm, however deliberate the replay.
    if is_replay && trial.outcome.records(&[FindingKind::Reprocessed]) > served_again(trial) {
        problems.push("replay: it is reported as harm");
    }
    if ["gets nothing new.", "has no confirmation."].iter().any(|words| caption.contains(words)) {
        problems.push("no effect: it doesn't say why");
    }
    problems.into_iter().map(str::to_owned).collect()
}

fn caption(step: &str, stop: usize, presses: &str) -> String {
    press(step, stop, presses).pop().unwrap().caption()
}

#[test]
fn a_failed_write_does_not_crowd_out_the_new_leader() {
    let captions: Vec<_> = (0..4).map(|stop| caption("04/commit", stop, "Crash (broker 1)")).collect();
    assert!(captions.iter().all(|caption| caption.contains("Broker 2 took over")), "{captions:#?}");
}

#[test]
fn the_last_copy_is_the_news_after_every_action() {
    for last in ["Crash (broker 3)", "Crash (broker 3), Send", "Crash (broker 3), Wait"] {
        let caption = caption("06/late-mark", 0, &format!("Crash (broker 2), {last}"));
        assert!(caption.contains("No spare copy is left"), "{caption}");
    }
}

#[test]
fn the_sandbox_says_that_two_crashes_leave_no_spare_copy() {
    let shop = include_str!("../../content/sandbox-shop.lab");
    let script = Script::parse(&format!("{shop}\ncrash 1\ncrash 2\nwait 60s")).script;
    let mut cluster = LiveCluster::start(&script, None);
    cluster.seek(Tick(script.duration_ms()));
    assert_eq!(cluster.frame().caption, "Brokers 1 and 2 are down. No spare copy is left.");
    let close_up = cluster.close_up(Focus { kind: Kind::Batches, partition: None, group: None });
    assert!(close_up.caption.ends_with("No spare copy is left."), "{}", close_up.caption);
}

#[test]
fn a_deliberate_replay_is_no_harm() {
    for (step, presses) in [
        ("03/past", "Wait, Move to offset 0 (consumer c1)"),
        ("follower-reads/fallback", "Go back to the start (consumer c1)"),
    ] {
        let trial = press(step, 9, presses).pop().unwrap();
        assert!(!trial.outcome.changes.iter().any(|change| matches!(change, Change::Harm(_))), "{}", trial.caption());
    }
}

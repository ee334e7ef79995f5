//! Experiments that once got a false or a useless answer.

use std::sync::Arc;

use expect_test::expect;
use kafka_lab_model::ids::{BrokerId, ConsumerIndex, Endpoint};
use kafka_lab_picture::close_up::Content;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_play::actions::Action;
use kafka_lab_play::outcome::{Deadline, Service};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

use super::counterfactual::timer_runs_out;
use super::picture;
use super::trial::{Stop, Trial};
use crate::content_tests::file;

/// Starts at a step's stop, and presses the buttons whose names start like these. After a `*` comes how one ends.
pub(super) fn press(step: &str, stop: usize, presses: &str) -> Vec<Trial> {
    let scene = file(&format!("{}.bin", step.split('/').next().unwrap()));
    let mut at = Stop::all(&scene).into_iter().filter(|it| it.name == step).take(stop + 1).last().unwrap();
    let mut folded = FoldedRun::new(Arc::clone(&at.run));
    let trials = presses.split(", ").map(|name| {
        let (start, end) = name.split_once('*').unwrap_or((name, ""));
        let action =
            at.cards().concat().into_iter().find(|it| it.name().starts_with(start) && it.name().ends_with(end));
        let trial = at.take(&action.unwrap_or_else(|| panic!("{} has no {name}", at.name)), &mut folded);
        at = trial.next.clone();
        trial
    });
    trials.collect()
}

#[test]
fn a_caption_says_the_outcome_and_then_its_cause() {
    let mut told = String::new();
    for (step, stop, presses) in [
        ("01/answer", 0, "Crash (broker 1), Start (broker 1)"),
        ("04a/log", 0, "Crash (controller k2), Crash (controller k3), Crash (broker 3), Send"),
        ("04a/log", 1, "Crash (controller k1), Start (controller k1)"),
        ("02a/two", 0, "Crash (broker 1), Poll"),
        ("02a/two", 0, "Send, Wait, Wait, Wait"),
        ("03/order", 0, "Crash (broker 2)"),
        ("04/told", 0, "Crash (broker 2), Crash (broker 3), Send"),
        ("06/late-mark", 0, "Crash (broker 2), Crash (broker 3), Send, Crash (broker 1), Start (broker 2)"),
        ("03/hot", 9, "Crash (consumer c1), Wait"),
        ("streams-and-tables/late", 9, "Crash (consumer biller), Send one now, Start (consumer biller)"),
        ("08/sequence", 9, "Send ada 50 again (producer p1)"),
        ("07/agree", 0, "Crash (consumer c1)"),
        ("08/transaction", 9, "Crash (consumer c1), Wait, Wait"),
        ("tiered-storage/local", 9, "Cut off (broker 1), Crash (broker 2)"),
        ("share-groups/locks", 9, "Send, Wait"),
        ("01/middle", 9, "Crash (broker 1), Poll (consumer c1), Poll (consumer c1)"),
        ("01/down", 9, "Crash (broker 1), Send bo"),
        ("04a/log", 0, "Cut*(broker 1), Send"),
        ("08/zombie", 9, "Unfreeze"),
        ("08/zombie", 9, "Crash (consumer c2)"),
        ("03/more", 9, "Crash (broker 1)"),
        ("03/more", 9, "Crash (consumer c1), Wait"),
        ("07/cooperative", 0, "Wait"),
        ("07/cooperative", 1, "Send"),
        ("07/cooperative", 1, "Start c4"),
        ("07/cooperative", 1, "Crash (consumer c3)"),
        ("08/transaction", 9, "Wait"),
        ("01a/more", 9, "Send"),
        ("04a/log", 0, "Cut off,*(broker 1), Send"),
        ("04a/silent", 9, "Freeze (controller k1), Unfreeze (controller k1)"),
        ("04/commit", 9, "Freeze (broker 1), Unfreeze (broker 1)"),
        ("04/slow", 9, "End the program"),
        ("04/slow", 9, "Restore"),
        ("02a/late", 9, "Send, Wait, Poll (consumer c2)"),
        ("03/hot", 9, "Stop cleanly (consumer c2)"),
        ("04/commit", 9, "Cut*1–3), Send, Wait, Wait, Restore, Wait"),
        ("04a/old", 9, "Cut*(broker 1), Send"),
        ("06/term", 1, "Crash (broker 2), Start (broker 1), Send"),
        ("07/agree", 0, "Cut off (consumer c1), Wait, Reconnect (consumer c1)"),
        ("05/acks", 9, "Crash (broker 1), Send*(producer p3)"),
        ("05a/table", 0, "Crash (broker 1), Send, Poll"),
        ("08/transaction", 9, "Crash (broker 2)"),
        ("08/transaction", 9, "Abort"),
        ("08/generation", 0, "Unfreeze"),
        ("tracer/caught-up", 9, "Drop the next fetch 2"),
        ("03/hot", 9, "Commit (consumer c1)"),
    ] {
        told += &format!("{step}\n");
        press(step, stop, presses).iter().for_each(|it| told += &format!("  {}: {}\n", it.action.name(), it.caption()));
    }
    expect_test::expect_file!["findings.txt"].assert_eq(&told);
}

fn texts(trial: &Trial) -> Vec<String> {
    super::quantities::texts(trial, &mut FoldedRun::new(Arc::clone(&trial.next.run)))
}

#[test]
fn a_producer_that_has_ended_gets_no_error() {
    for action in ["End the program", "Restart with"] {
        let trial = press("04/slow", 9, action).pop().unwrap();
        assert!(trial.caption().starts_with("Checkout ended without an answer for 2 records"), "{}", trial.caption());
        assert!(!texts(&trial).iter().any(|text| text.contains("failed") || text.contains("TIMED_OUT")), "{action}");
    }
}

#[test]
fn missed_orders_have_one_total_before_and_after_the_poll() {
    for trial in &press("02a/late", 9, "Send, Wait, Poll (consumer c2)")[1..] {
        let texts = texts(trial);
        let count = |wanted: &str| texts.iter().filter(|text| *text == wanted).count();
        assert_eq!([count("4 orders never invoiced"), count("never"), count("2 skipped")], [1, 4, 0], "{texts:?}");
        assert_ne!(count("2 more skipped"), 0, "{texts:?}");
    }
}

#[test]
fn a_skip_is_marked_on_the_member_that_committed_past_it() {
    let Trial { report, .. } = press("03/hot", 9, "Stop cleanly (consumer c2)").pop().unwrap();
    assert_eq!(report.marks, [(ConsumerIndex(2).into(), "1 skipped".to_owned())]);
}

#[test]
fn a_follower_whose_fetch_was_lost_gets_a_timer_that_runs_out() {
    let trial = press("04/commit", 9, "Cut*1–3), Send, Wait, Wait, Restore").pop().unwrap();
    assert_eq!(trial.outcome.timer.map(|timer| timer.deadline), Some(Deadline::Refetch(BrokerId(3))));
    assert_eq!(timer_runs_out(&trial), Some(true));
}

#[test]
fn a_refused_write_replaces_the_reply_to_a_dead_broker() {
    let trial = press("04/told", 0, "Crash (broker 2), Crash (broker 3), Send").pop().unwrap();
    let arrows =
        picture::frame(&trial.next).picture.verdicts.into_iter().map(|it| format!("to {}: {}", it.to, it.headline));
    expect!["to 1: refused: 1 in sync, needs 2"].assert_eq(&Vec::from_iter(arrows).join("; "));
}

#[test]
fn a_frozen_broker_keeps_its_box_after_it_is_fenced() {
    let trial = press("01a/send", 9, "Send, Wait").pop().unwrap();
    assert!(picture::frame(&trial.next).tapes.iter().all(|tape| tape.led_by.is_some()));
}

#[test]
fn a_hidden_reader_shows_its_table_once_it_is_polled() {
    let trial = press("05a/delete", 9, "Poll (consumer c2)").pop().unwrap();
    let tables = picture::frame(&trial.next).actors.into_iter().filter_map(|actor| actor.table);
    assert_eq!(tables.filter(|table| !table.rows.is_empty()).count(), 1);
}

#[test]
fn a_groups_harm_is_not_marked_on_one_of_two_members() {
    let Trial { report, .. } = press("07/cooperative", 1, "Start c4").pop().unwrap();
    assert!(report.caption.contains("orders-4 and orders-5 more than once"), "{}", report.caption);
    assert_eq!(report.marks, []);
}

#[test]
fn a_coordinator_goes_down_with_its_broker() {
    let close_up = |step, presses| {
        let Trial { next, .. } = press(step, 9, presses).pop().unwrap();
        next.picture.close_up(&mut FoldedRun::new(next.run), usize::MAX, None).unwrap()
    };
    let wiring = close_up("08/transaction", "Crash (broker 2)").wiring;
    assert_eq!(wiring.transaction_coordinator, Some(BrokerId(2)));
    let Content::Rebalance(group) = close_up("07/frozen", "Crash (broker 1)").content else { panic!("another view") };
    assert_eq!((&*group.state, &*group.changes.last().unwrap().1), ("unavailable", "broker 1 crashes"));
}

#[test]
fn a_deposed_leader_stays_deposed_when_its_successor_fails() {
    let Trial { outcome, next, .. } =
        press("tiered-storage/local", 9, "Cut off (broker 1), Crash (broker 2)").pop().unwrap();
    assert!(outcome.outages().any(|it| it.service == Service::Partition), "{outcome:?}");
    let drawn = next.picture.close_up(&mut FoldedRun::new(next.run), usize::MAX, None).unwrap().describe();
    assert!(drawn.contains("Broker 1: stale leader"), "{drawn}");
}

#[test]
fn the_cleaner_is_announced_if_it_will_remove_something_and_wait_goes_there() {
    let after_writing = |key: &str| {
        let script = format!(
            "version 1\n\
             cluster brokers=1 cleanup.policy=compact segment.ms=1000 min.compaction.lag.ms=60000\nproducer p1
             send p1 key=ada value=1\nsend p1 key={key} value=2\nwait 2s\nsend p1 key=cy value=3\nwait 1s"
        );
        let mut stop = Stop::all(&file("05a.bin")).pop().unwrap();
        stop.run = Arc::new(Run::play(&Script::parse(&script).script));
        stop.picture.moments = 0..stop.run.len();
        stop.take(&Action::wait(1_000), &mut FoldedRun::new(Arc::clone(&stop.run)))
    };
    assert_eq!(after_writing("bo").outcome.timer, None);
    let Trial { report, next, .. } = after_writing("ada");
    assert!(report.caption.ends_with("In 57 s, the cleaner removes outdated records."), "{}", report.caption);
    let waited = next.take(&next.cards().pop().unwrap()[0], &mut FoldedRun::new(Arc::clone(&next.run)));
    assert_eq!(waited.caption(), "The cleaner removed 1 record.");
}

#[test]
fn what_a_zombie_repeats_is_all_counted_and_is_not_blamed_on_its_successor() {
    let caption = press("07/zombie", 0, "Start c3, Wait, Unfreeze (consumer c1)").pop().unwrap().caption();
    assert!(caption.contains("processed 38 records") && caption.contains("Packing 1 lost touch"), "{caption}");
}

#[test]
fn no_timeout_is_announced_that_a_retry_will_prevent() {
    for (step, presses) in [
        ("why-fast/append", "Cut off (broker 2), Restore 2→k1, Send, Wait"),
        ("why-fast/cache", "Wait, Cut 2→1, Restore 2→1, Send*(producer singles), Send*(producer shop)"),
    ] {
        for trial in (0..3).flat_map(|stop| press(step, stop, presses)) {
            assert_ne!(timer_runs_out(&trial), Some(false), "{}", trial.caption());
        }
    }
}

#[test]
fn a_timeout_raises_the_epoch_in_the_picture() {
    let Stop { run, picture, .. } = press("08/transaction", 9, "Crash (consumer c1), Wait, Wait").pop().unwrap().next;
    expect![[r#"
        Topic payments: tom 10, ada 50, bo 20. Committed offset: 2.
        Aborted offset: 3.
        Billing 1: crashed. Billing 1: crashed.
        Sequence: none.
        Epoch: 1.
        Transactional id bill-a: epoch 1, aborted.
        Topic receipts: tom 10, ada 50, bo 20 aborted.
        A read_committed reader can get: tom, ada."#]]
    .assert_eq(&picture.close_up(&mut FoldedRun::new(run), usize::MAX, None).unwrap().describe());
}

#[test]
fn a_record_that_waits_behind_cut_links_gets_a_timer_that_runs_out() {
    for stop in 0..3 {
        let presses = "Cut off,*(broker 1), Poll*c2), Cut off (broker 2), Wait, Send";
        let trial = press("tracer/append", stop, presses).pop().unwrap();
        assert_ne!(super::counterfactual::timer_runs_out(&trial), Some(false), "{}", trial.next.run.script());
    }
}

#[test]
fn nobody_reads_a_partition_whose_leader_is_out_of_reach() {
    let chart = |step, presses| {
        let Trial { next, before, .. } = press(step, 9, presses).pop().unwrap();
        let close_up = next.picture.close_up(&mut FoldedRun::new(next.run), usize::MAX, None).unwrap();
        let Content::Rebalance(group) = close_up.content else { panic!("another view") };
        (group, before.tick.0)
    };
    let (group, crashed_at) = chart("07/frozen", "Crash (broker 1)");
    for lane in &group.lanes {
        assert_eq!(lane.reader, None);
        assert!(lane.spans.iter().all(|(_, period)| period.end <= crashed_at), "{lane:?}");
        assert!(lane.gaps.last().is_some_and(|gap| gap.start <= crashed_at && gap.end == group.period.end), "{lane:?}");
    }
    let (group, started_at) = chart("07/agree", "Crash (broker 1), Start (broker 1)");
    for lane in &group.lanes {
        assert!(lane.reader.is_some() && lane.gaps.iter().any(|gap| gap.contains(&(started_at - 1))), "{lane:?}");
    }
    let (group, cut_at) = chart("07/agree", "Cut*(consumer c1)");
    let gap_starts: Vec<_> = group.lanes.iter().filter_map(|lane| Some(lane.gaps.first()?.start)).collect();
    assert_eq!(gap_starts[..3], [cut_at; 3]);
}

#[test]
fn an_election_in_the_story_is_not_the_news_of_an_action() {
    for stop in 0..3 {
        let Trial { experiment, next, .. } = press("06/kept", stop, "Crash (controller").pop().unwrap();
        for moment in experiment.forked_at + 1..=next.run.len() {
            let banner = picture::frame_at(&next, moment).caption.to_string();
            assert!(!banner.contains("takes over"), "{banner}");
        }
    }
}

#[test]
fn the_banner_counts_every_file_that_has_expired() {
    let trials = press("02a/files", 0, "Wait, Wait, Wait");
    let banners = trials.iter().map(|trial| picture::frame(&trial.next).picture.verdicts.remove(0).headline);
    expect!["1 whole file deleted; 2 whole files deleted; 3 whole files deleted"]
        .assert_eq(&banners.collect::<Vec<_>>().join("; "));
}

#[test]
fn a_rebalance_for_a_new_partition_is_told_as_that() {
    let list = press("03/more", 9, "Crash (broker 1)").pop().unwrap().report.list.join("\n");
    assert!(list.contains("only now noticed that t1-3 had been added") && !list.contains("took over"), "{list}");
}

#[test]
fn a_broker_that_is_back_has_its_wires_again() {
    let Trial { next, experiment, .. } = press("03/order", 9, "Crash (broker 1), Start (broker 1)").pop().unwrap();
    let is_wired = |moment| {
        let links = picture::frame_at(&next, moment).connections;
        links.iter().any(|link| matches!(link.from, Endpoint::Consumer(_)) && link.to == BrokerId(1).into())
    };
    assert_eq!([experiment.forked_at, next.run.len()].map(is_wired), [false, true]);
}

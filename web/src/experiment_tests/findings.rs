//! Experiments that once got a false or a useless answer.

use std::sync::Arc;

use expect_test::expect;
use kafka_lab_view::fold::FoldedRun;
use kafka_lab_view::goal::Sight;

use super::picture;
use super::trial::{Stop, Trial};
use crate::content_tests::{file, scenes};

/// Starts at a step's stop, and presses the buttons whose names start like these.
fn press(step: &str, stop: usize, presses: &str) -> Vec<Trial> {
    let scene = file(&format!("{}.bin", step.split('/').next().unwrap()));
    let mut at = Stop::all(&scene).into_iter().filter(|it| it.name == step).take(stop + 1).last().unwrap();
    let mut folded = FoldedRun::new(Arc::clone(&at.run));
    let trials = presses.split(", ").map(|name| {
        let action = at.cards().concat().into_iter().find(|it| it.name().starts_with(name));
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
    ] {
        told += &format!("{step}\n");
        press(step, stop, presses).iter().for_each(|it| told += &format!("  {}: {}\n", it.action.name(), it.caption()));
    }
    expect_test::expect_file!["findings.txt"].assert_eq(&told);
}

#[test]
fn a_refused_write_replaces_the_reply_to_a_dead_broker() {
    let trial = press("04/told", 0, "Crash (broker 2), Crash (broker 3), Send").pop().unwrap();
    let arrows =
        picture::frame(&trial.next).picture.verdicts.into_iter().map(|it| format!("to {}: {}", it.to, it.headline));
    expect!["to 1: refused: 1 in sync, needs 2"].assert_eq(&Vec::from_iter(arrows).join("; "));
}

#[test]
fn a_timeout_raises_the_epoch_in_the_picture() {
    let Stop { run, picture, .. } = press("08/transaction", 9, "Crash (consumer c1), Wait, Wait").pop().unwrap().next;
    expect![[r#"
        Topic payments: tom 10, ada 50, bo 20. Committed offset: 2.
        Aborted offset: 3.
        Billing 1: bill-a, epoch 0. Reader 1: crashed.
        Sequence: none.
        Epoch: 1.
        Transactional id bill-a: epoch 1, aborted.
        Topic receipts: tom 10, ada 50, bo 20 aborted.
        A read_committed reader can get: tom, ada."#]]
    .assert_eq(&picture.close_up(&mut FoldedRun::new(run), usize::MAX, None).unwrap().describe());
}

#[test]
fn no_opener_is_won_by_a_single_press_on_a_handle() {
    let mut wins = String::new();
    for (scene, hook) in scenes().iter().filter_map(|it| Some((it, it.hook.as_ref()?))) {
        let is_judged = hook.controls.iter().all(|control| !control.is_final);
        for (stop, world) in
            Stop::all(scene).iter().zip(&hook.worlds).filter(|(_, it)| is_judged && !it.wins.is_empty())
        {
            let mut folded = FoldedRun::new(Arc::clone(&stop.run));
            let ends = stop.cards().concat().into_iter().map(|action| stop.take(&action, &mut folded).next);
            ends.filter(|it| world.is_won(&Sight::new(&it.run, it.run.len())))
                .for_each(|it| wins += &format!("{}\n", it.name));
        }
    }
    assert_eq!(wins, "");
}

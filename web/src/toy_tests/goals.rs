//! A task is only ticked for its stated reason, and what a toy says is true of the moves that were made.

use kafka_lab_play::toy::{Chart, Game};

use super::{after, game, games, play, play_until};

fn ticks(game: &Game) -> Vec<bool> {
    game.goal().tasks.iter().map(|task| task.is_done).collect()
}

fn figure(game: &Game, index: usize) -> i64 {
    game.frame().worlds[0].figures[index].0
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{text}");
}

#[test]
fn a_toy_opens_with_no_result_and_a_written_caption() {
    for (name, game) in games() {
        assert!(!game.goal().has_result() && game.written_caption().is_some(), "{name}");
        let shown = game.controls().len() - game.hidden_controls().len();
        assert!(shown <= 1, "{name} opens with {shown} controls");
    }
}

#[test]
fn a_followers_crash_counts_whatever_the_dial_says() {
    let mut game = after("04", &[("delay: 1.5 s", 1), ("Crash broker 3", 0)]);
    play_until(&mut game, |game| ticks(game) == [true, false]);
}

#[test]
fn the_tasks_can_be_done_in_any_order_and_stay_ticked() {
    let mut game = after("04", &[("delay: 4 s", 0)]);
    play_until(&mut game, |game| ticks(game) == [false, true]);
    game.make("delay: 0.3 s");
    game.make("Crash broker 2");
    play_until(&mut game, |game| game.goal().is_won());
}

#[test]
fn two_crashes_or_the_leaders_do_not_pass_for_a_followers() {
    let both = after("04", &[("Crash broker 2", 0), ("Crash broker 3", 5)]);
    assert_contains(&both.goal().note, "One crash is enough");
    for seconds in [1, 5] {
        let leader = after("04", &[("Crash broker 1", seconds)]);
        assert_contains(&leader.goal().note, "That was the leader");
        assert_eq!((ticks(&leader), leader.written_caption()), (vec![false, false], None));
    }
}

#[test]
fn a_fault_does_not_pass_for_a_hot_key_and_the_figure_is_the_highest_bar() {
    for (partitions, fault) in [("partitions: 4", "Crash packing 1"), ("partitions: 3", "Cut off packing 1")] {
        let game = after("03", &[(partitions, 8), (fault, 12)]);
        assert_eq!(ticks(&game), [true, false]);
        assert_contains(&game.goal().note, "Packing 1 is");
        let Some(Chart::Bars { bars, .. }) = &game.frame().worlds[0].chart else { panic!("another chart") };
        assert_eq!(bars.iter().map(|bar| bar.value).max(), Some(figure(&game, 0)));
    }
}

#[test]
fn a_crashed_reader_has_no_position_and_restarts_at_its_commit() {
    let mut game = after("02a", &[("Crash packing", 7)]);
    let committed = game.read("committed c1").expect("it has committed");
    assert_contains(&game.frame().caption, &format!("is gone. It will restart at its committed offset, {committed}."));
    game.make("Start packing");
    assert_eq!(game.read("position c1"), Some(committed));
    play(&mut game, 4_000);
    assert_eq!((figure(&game, 1), ticks(&game)[1]), (0, false));
}

#[test]
fn one_cut_is_one_fault_and_one_repair() {
    for scene in ["01a", "02"] {
        let mut game = after(scene, &[("Cut off broker 1", 2)]);
        let frame = game.frame();
        assert_eq!(frame.worlds[0].faults, ["broker 1 is cut off"]);
        assert_contains(&frame.caption, "Broker 1 is cut off. ");
        assert!(frame.caption.matches("cut off").count() == 1 && !frame.caption.contains("k1"), "{}", frame.caption);
        assert!(game.make("Reconnect broker 1"));
        assert_eq!(game.repairs(), []);
    }
}

#[test]
fn orders_that_never_arrive_are_lost_for_good_and_do_not_win() {
    let mut game = after("01a", &[("linger: 4 s", 0)]);
    play_until(&mut game, |game| ticks(game)[0] && game.read("unsent p1") == Some(2) && figure(game, 0) == 2);
    game.make("Cut off broker 1");
    game.make("flush");
    play(&mut game, 1_000);
    assert_eq!(figure(&game, 0), 2);
    game.make("end");
    play(&mut game, 1_000);
    assert_eq!((figure(&game, 1), ticks(&game)), (2, vec![true, false]));
    game.make("Reconnect broker 1");
    game.demonstrate_from_here();
    play_until(&mut game, |game| game.goal().is_won());
    assert_eq!(figure(&game, 1), 2);
}

#[test]
fn checkout_only_waits_for_a_reply_while_it_runs_and_has_sent_something() {
    let words = |game: &Game| game.frame().describe(game.toy());
    assert_contains(&words(&after("01a", &[("end", 1)])), "Checkout: not running");
    let mut game = game("04");
    play_until(&mut game, |game| game.read("pending p1") == Some(0));
    assert_contains(&words(&game), "Checkout: nothing waiting");
}

#[test]
fn the_obvious_press_shows_the_lesson_and_brings_the_next_control() {
    let game = after("02", &[("new", 3)]);
    assert_eq!(ticks(&game), [true, false]);
    assert_contains(&game.goal().note, "The log still had them");
    assert!(game.hidden_controls().is_empty());
}

#[test]
fn a_missed_chance_is_not_asked_for_any_longer() {
    let mut game = game("06");
    play_until(&mut game, |game| game.frame().is_holding);
    game.make("crash");
    play_until(&mut game, |game| game.goal().note.contains("Crash the new leader now"));
    play_until(&mut game, |game| game.read("deleted-copies") == Some(0));
    assert!(!game.goal().note.contains("Crash the new leader"));
    play_until(&mut game, |game| game.goal().note.contains("Start the others"));
}

#[test]
fn the_cleaners_caption_says_what_it_left() {
    let game = after("05a", &[("cleaner", 8)]);
    let left = game.read("cleaned-to").expect("it has cleaned");
    assert_eq!(
        game.frame().caption,
        format!("The cleaner removes records that newer ones have replaced. Its last pass left {left}.")
    );
}

#[test]
fn a_freeze_that_repeats_nothing_says_to_try_again() {
    let mut game = after("08", &[("reply", 3), ("idempotence: on", 0)]);
    play_until(&mut game, |game| game.read("committed c2") == game.read("end payments-0"));
    game.make("freeze");
    play_until(&mut game, |game| game.goal().note.contains("Thaw billing"));
    assert_eq!(game.read("doubled"), Some(0));
}

#[test]
fn a_consumer_that_leaves_does_not_pass_for_an_eager_rebalance() {
    let game = after("07", &[("protocol: cooperative", 1), ("slow", 1), ("consumers: 1", 5)]);
    assert_eq!((game.read("unread"), ticks(&game)), (Some(2), vec![false, false]));
    assert_contains(&game.goal().note, "Go back to two consumers");
}

#[test]
fn a_run_that_can_not_be_won_says_why() {
    let game = after("05", &[("minimum: 1", 1), ("freeze", 6), ("power", 8)]);
    assert!(game.goal().is_stuck && game.goal().has_result());
    assert_contains(&game.goal().note, "has lost a confirmed order too");
}

#[test]
fn a_dial_that_was_turned_during_an_outage_takes_effect_after_it() {
    let game = after("03", &[("Cut off broker 1", 8), ("partitions: 4", 1), ("Reconnect broker 1", 6)]);
    assert_eq!(game.read("partitions"), Some(4));
}

#[test]
fn a_write_on_a_slow_but_working_link_gets_no_countdown() {
    let mut game = game("04");
    assert!(game.make("Crash packing"));
    for _ in 0..60 {
        game.advance(100);
        let caption = game.frame().caption;
        assert!(!caption.contains("times out"), "{caption}");
    }
}

#[test]
fn a_counter_that_is_cut_off_gets_no_clicks() {
    let mut game = game("streams-and-tables");
    assert!(game.make("Cut off biller") && game.make("click"));
    for _ in 0..40 {
        game.advance(100);
    }
    assert_eq!(figure(&game, 0), 0, "it has dropped a click");
}

#[test]
fn a_crash_during_a_restart_does_not_pass_for_a_clean_end() {
    let mut game = after("01a", &[("linger: 3 s", 0)]);
    play_until(&mut game, |game| game.read("pending p1") == Some(0) && game.read("running p1") == Some(1));
    assert!(game.make("linger: 4 s") && game.make("Crash checkout"));
    play(&mut game, 2_000);
    assert!(!ticks(&game)[1]);
}

#[test]
fn a_caption_names_a_partition_as_the_picture_does() {
    let mut game = after("03", &[("Crash packing 1", 0)]);
    play_until(&mut game, |game| game.frame().caption.contains("took over partition 0"));
    let mut game = after("02", &[("Cut off accounting", 0), ("Crash checkout", 0)]);
    for _ in 0..40 {
        play(&mut game, 500);
        assert!(!game.frame().caption.contains("orders-0"), "{}", game.frame().caption);
    }
}

/// Its heartbeats were sent on to the active controller, and each refused ISR change turned it away again.
#[test]
fn a_deposed_leader_finds_the_active_controller_while_it_proposes_a_smaller_isr() {
    let mut game = game("04a");
    let moves = [("", 5), ("Cut off broker 1", 5), ("Cut off controller 2", 70), ("Cut off controller 3", 70)];
    for (text, frames) in moves {
        assert!(text.is_empty() || game.make(text));
        for _ in 0..frames {
            game.advance(100);
        }
    }
    game.repairs().iter().for_each(|repair| game.inject(repair));
    play_until(&mut game, |game| game.read("believed-leaders") == Some(1));
}

#[test]
fn a_toy_has_not_recovered_while_a_client_waits_for_a_lost_reply() {
    let mut game = after("07", &[("Cut off packing 1", 1), ("Reconnect packing 1", 10)]);
    assert_contains(&game.goal().note, "a moment to recover");
    assert!(!game.frame().caption.contains("can still be written and read"), "{}", game.frame().caption);
    play_until(&mut game, |game| game.written_caption().is_some());
}

#[test]
fn a_resent_receipt_is_not_called_a_payment_read_again() {
    let mut game = after("08", &[("reply", 0)]);
    play_until(&mut game, |game| game.read("doubled") == Some(1));
    assert_contains(&game.frame().caption, "sent 1 receipt again");
}

#[test]
fn a_caption_about_lost_orders_adds_up_to_all_of_them() {
    let game = after("why-fast", &[("linger: 1 s", 1), ("Cut off checkout", 7), ("Crash checkout", 1)]);
    let lost = game.read("vanished").expect("a count");
    assert!(lost > 10);
    assert_contains(&game.frame().caption, &format!("{lost} "));
}

#[test]
fn a_controller_that_is_cut_off_gives_up_on_nobody() {
    let mut game = after("04a", &[("Cut off controller 1", 0)]);
    for _ in 0..10 {
        game.advance(100);
        assert!(!game.frame().caption.contains("gives up on broker"), "{}", game.frame().caption);
    }
}

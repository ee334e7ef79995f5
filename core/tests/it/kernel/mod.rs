//! The kernel: a run is the same every time, wherever it is entered, and can be forked anywhere.

mod event_kinds;
mod properties;
mod scenarios;

use crate::support::{at_mark, play};
use expect_test::{Expect, expect, expect_file};
use kafka_lab::command::{Command, HELP, Script};
use kafka_lab::ids::{BrokerId, ConsumerIndex, Offset, ProducerIndex, RecordId};
use kafka_lab::timeline::{BranchId, Run, Timeline};
use kafka_lab::world::World;
use kafka_lab_analysis::explain::{Held, Question, Reason, explain};
use kafka_lab_analysis::words::{because, story};
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_picture::frame::{Window, describe, of_world};
use kafka_lab_sim::sample;
use proptest::prelude::*;
use std::sync::Arc;

/// One record, by hand, with one follower.
const ONE_RECORD: &str = include_str!("../../stories/one-record.lab");

#[test]
fn the_story_of_one_record() {
    let run = play(ONE_RECORD);
    let lines: Vec<String> = run
        .events()
        .iter()
        .filter(|event| !event.kind.is_bookkeeping())
        .map(|event| story(event).to_string())
        .collect();
    expect_file!["../../stories/one-record.txt"].assert_eq(&(lines.join("\n") + "\n"));
}

#[test]
fn the_frame_of_each_mark_in_words() {
    let run = play(ONE_RECORD);
    let mut text = String::new();
    for mark in ["copied", "promised", "read", "told"] {
        let frame = of_world(&at_mark(&run, mark), Window::ALL);
        text.push_str(&format!("== {mark}\n{}", describe(&frame)));
    }
    expect_file!["../../stories/one-record-frames.txt"].assert_eq(&text);
}

/// The mark that a follower's own fetch moves is told to it in the answer to the next one.
#[test]
fn a_follower_learns_the_mark_one_fetch_late() {
    let run = play(ONE_RECORD);
    let marks =
        |world: &World| world.default_partition().brokers().map(|broker| broker.high_watermark.0).collect::<Vec<i64>>();
    assert_eq!(marks(&at_mark(&run, "promised")), [0, 0]);
    assert_eq!(marks(&at_mark(&run, "read")), [1, 0]);
    assert_eq!(marks(run.end()), [1, 1]);
}

#[test]
fn a_members_session_timeout_is_part_of_the_state_and_its_hash() {
    let [short, short_again, long] = [10_000, 10_000, 45_000].map(|timeout_ms| {
        play(&format!(
            "version 2
             cluster brokers=1 controllers=1 partitions=2 offsets.topic.num.partitions=1
             consumer c1 group=g1 session.timeout.ms={timeout_ms}
             wait 100"
        ))
    });
    assert_eq!(short.end(), short_again.end());
    assert_eq!(short.end().hash(), short_again.end().hash());
    assert!(!short.end().has_same_state(long.end()));
    assert_ne!(short.end().hash(), long.end().hash());
}

#[test]
fn history_counts_for_equality_but_not_for_the_state_or_its_hash() {
    let [whole, split] = ["wait 20", "wait 10\nwait 10"].map(|waits| play(&format!("cluster brokers=1\n{waits}")));
    assert_ne!(whole.end(), split.end());
    assert!(whole.end().has_same_state(split.end()));
    assert_eq!(whole.end().hash(), split.end().hash());
}

#[test]
fn a_fork_says_what_differs_first() {
    let parsed = Script::parse(ONE_RECORD);
    let mut timeline = Timeline::new(&parsed.script);
    let moment = timeline.run(Timeline::TRUNK).moment_of_mark("promised").expect("marked");
    let message = "fetch.2-1.2";
    let drop = Script::parse(&format!("fetch 2\ndrop {message}")).script.commands().cloned().collect::<Vec<Command>>();
    let (branch, _) = timeline.fork(Timeline::TRUNK, moment, &drop);
    let difference = timeline.first_difference(Timeline::TRUNK, branch).expect("they differ");
    let left = difference.left.and_then(|id| timeline.run(Timeline::TRUNK).event(id.0 as usize));
    let right = difference.right.and_then(|id| timeline.run(branch).event(id.0 as usize));
    assert_eq!(
        left.map(|event| story(event).to_string()).as_deref(),
        Some("Broker 1 gets broker 2's fetch from offset 1.")
    );
    let lost = "The message “fetch offset 1” from broker 2 to broker 1 is lost.";
    assert_eq!(right.map(|event| story(event).to_string()).as_deref(), Some(lost));
    assert_eq!(timeline.first_difference(branch, branch), None);
    assert_eq!(timeline.branch(BranchId(99)).parent, None);
}

#[test]
fn a_broker_times_out_because_of_the_request_not_because_its_sender_gave_up() {
    let run = play(
        "cluster brokers=3 controllers=1\nproducer p1 acks=all linger.ms=0\nwait 500\ncut 3-1 both=true\n\
         send p1 key=ada value=+50\nwait 31000\n",
    );
    let told = |event: &Arc<kafka_lab::event::Event>| story(event).to_string();
    let answer = run.events().iter().find(|event| told(event).starts_with("Broker 1 stops waiting"));
    let cause = answer.and_then(|answer| run.events().iter().find(|event| Some(event.id) == answer.trigger));
    let cause = cause.map(told).expect("the write times out");
    assert!(cause.starts_with("Producer p1 has to wait."), "{cause}");
}

#[test]
fn why_not_names_the_condition_and_who_touched_it() {
    let run = play(ONE_RECORD);
    let record = RecordId { producer: ProducerIndex(1), count: 1 };
    let why = |mark: &str| explain(&at_mark(&run, mark), Question::NotAcknowledged(record)).reason;
    let held = |log_end: Option<i64>| Reason::MarkBelow {
        wanted: Offset(1),
        mark: Offset(0),
        held_by: Some(Held { broker: BrokerId(2), log_end: log_end.map(Offset) }),
    };
    assert_eq!(why("sent"), Reason::Unknown);
    assert_eq!(why("copied"), held(None));
    assert_eq!(why("promised"), held(Some(0)));
    assert_eq!(why("read"), Reason::ItHas);
    let unread = |offset| Question::NotReadable { at: BrokerId(1), offset: Offset(offset) };
    let words =
        "The high watermark is 0 and must reach 1. The leader is waiting for broker 2 to ask for an offset after 0.";
    assert_eq!(because(Question::MarkStands, &held(Some(0))).to_string(), words);
    let promised = at_mark(&run, "promised");
    let explanation = explain(&promised, unread(0));
    let touched = explanation.last_touch.and_then(|id| run.event(id.0 as usize)).map(|event| story(event).to_string());
    assert_eq!(touched.as_deref(), Some("Broker 1 learns that broker 2 has no records yet."));
    assert_eq!(explain(&promised, unread(1)).reason, Reason::BeyondLogEnd(Offset(1)));
    assert_eq!(explain(run.end(), Question::MarkStands).reason, Reason::AllCommitted);
    let reader = ConsumerIndex(1);
    assert_eq!(explain(&at_mark(&run, "read"), Question::ReadsNothing(reader)).reason, Reason::NotPolled);
}

fn check_problems(text: &str, expected: &Expect) {
    let problems: Vec<String> = Script::parse(text).problems.iter().map(ToString::to_string).collect();
    expected.assert_eq(&problems.join("\n"));
}

#[test]
fn problems_name_their_place() {
    check_problems(
        "cluster\nsend p1 key=\"ada\nwait soon\ndeliver fetch.2.4\nflush p1 now\nsend c1\n\
         version 9\nlink 2-1 latency.ms=x\nschedule later\nsend p1 value=\"\\q\"",
        &expect![[r#"
            line 1, column 8: the line ends here; expected brokers=…
            line 2, column 17: the line ends here; expected a closing quote
            line 3, column 6: found `soon`; expected a time from 0 to 30d (units: ms, s, m, h, d)
            line 4, column 9: found `fetch.2.4`; expected a message, such as fetch.2-1.4
            line 5, column 10: found `now`; expected the end of the line
            line 6, column 6: found `c1`; expected a producer, such as p1 or a name from an earlier line
            line 7, column 9: found `9`; expected 1, 2, 3 or 4
            line 8, column 10: found `latency.ms=x`; expected a time from 0 to 10m (units: ms, s, m, h, d)
            line 9, column 10: found `later`; expected auto or hand
            line 10, column 17: found `\q`; expected one of \" \\ \n \t \r \u{…}"#]],
    );
}

#[test]
fn damaged_scripts_are_read_or_refused_with_a_place() {
    let trials = crate::quick_or(200, crate::sample_size(1_000, 10_000));
    let letters: Vec<char> = "abcpdk019=-.+ \"\\\n#\u{e9}\u{1f600}".chars().collect();
    let mut problems_found = 0;
    let scripts: Vec<Vec<char>> = (0..50).map(|seed| sample::script(seed, 20).to_string().chars().collect()).collect();
    for (trial, script) in (0..trials).zip(scripts.iter().cycle()) {
        let pick = |count, bound: usize| {
            usize::try_from(draw(trial, count, Purpose::Script, 0, bound as u64)).expect("below the bound")
        };
        let mut text = script.clone();
        for hit in 0..=pick(1, 4) as u64 {
            let (at, letter) = (pick(10 + hit, text.len()), letters[pick(20 + hit, letters.len())]);
            match pick(30 + hit, 3) {
                0 => text[at] = letter,
                1 => text.insert(at, letter),
                _ => drop(text.remove(at)),
            }
        }
        let text: String = text.into_iter().collect();
        let parsed = Script::parse(&text);
        let lines: Vec<&str> = text.lines().collect();
        for problem in &parsed.problems {
            let line = lines.get(usize::try_from(problem.line).expect("small") - 1).expect("the line is there");
            let column = usize::try_from(problem.column).expect("small");
            assert!((1..=line.chars().count() + 1).contains(&column), "trial {trial}: {problem}");
            assert!(!problem.to_string().is_empty());
        }
        problems_found += parsed.problems.len();
        assert!(Run::play_at_most(&parsed.script, 400).len() <= 2_000, "trial {trial}");
    }
    assert!(problems_found as u64 > trials / 2, "{problems_found} problems");
}

#[test]
fn a_script_that_asks_for_too_much_is_cut() {
    let parsed = Script::parse("version 1\ncluster brokers=3\nproducer p1\ntraffic p1 rate=1\nwait 1d");
    let run = Run::play_at_most(&parsed.script, 1_000);
    assert!(run.is_cut());
    assert!(run.len() < 1_050, "{}", run.len());
}

proptest! {
    #![proptest_config(crate::seeded())]

    #[test]
    fn any_text_is_read_or_refused_with_a_place(text in "(?s).{0,200}") {
        let parsed = Script::parse(&text);
        for problem in parsed.problems {
            prop_assert!(problem.line >= 1 && problem.column >= 1);
        }
    }

    #[test]
    fn any_key_and_value_come_back(
        key in proptest::option::of(".{0,12}"),
        value in proptest::option::of("(?s).{0,12}"),
    ) {
        let send = Command::Send { producer: ProducerIndex(1), key, value };
        let parsed = Script::parse(&send.to_string());
        prop_assert_eq!(parsed.problems, vec![]);
        prop_assert_eq!(parsed.script.commands().next(), Some(&send));
    }

    #[test]
    fn a_script_with_lines_lost_or_moved_still_runs(seed in 0u64..200, cut in 0usize..40, swap in 0usize..40) {
        let mut lines = sample::script(seed, 40).lines;
        if cut < lines.len() {
            lines.remove(cut);
        }
        if swap + 1 < lines.len() {
            lines.swap(swap, swap + 1);
        }
        let run = Run::play(&Script { seed, lines });
        prop_assert_eq!(run.end().broken_promise(), None);
    }
}

#[test]
fn every_command_has_help_and_reads_back() {
    let words: std::collections::BTreeSet<&str> = HELP.iter().map(|help| help.word).collect();
    assert_eq!(words.len(), HELP.len(), "a word is there twice");
    let mut seen = std::collections::BTreeSet::new();
    for help in HELP {
        let parsed = Script::parse(help.usage);
        assert_eq!(parsed.problems, [], "the usage of {} must be a command", help.word);
        let command = parsed.script.commands().next().unwrap();
        assert_eq!(command.word(), help.word);
        assert_eq!(command.to_string().split(' ').next(), Some(help.word));
        seen.insert(help.word);
    }
    for seed in 0..200 {
        for command in sample::script(seed, 60).commands() {
            let printed = command.to_string();
            let word = printed.split(' ').next().unwrap_or_default();
            assert_eq!(word, command.word());
            assert!(seen.contains(word), "`{word}` is not in the table");
        }
    }
}

/// Scene 02: what one reader has acknowledged is gone for all in a queue, and stays in a log.
#[test]
fn a_late_reader_finds_everything_in_a_log_and_nothing_in_a_queue() {
    let story = |storage: &str| {
        let text = format!(
            "version 1\ncluster brokers=1 storage={storage}\nproducer p1 linger.ms=0\n\
             consumer c1 poll=hand auto.offset.reset=earliest program=balances-v2\n\
             send p1 key=ada value=+50\nsend p1 key=bo value=+20\nsend p1 key=ada value=-30\nwait 100\n\
             poll c1\nwait 100\ncommit c1\nwait 100\n\
             consumer c2 poll=hand auto.offset.reset=earliest program=orders\npoll c2\nwait 600\n"
        );
        let run = play(&text);
        let rows =
            |id| run.end().consumers[&ConsumerIndex(id)].table.clone().into_iter().collect::<Vec<(String, i64)>>();
        (rows(1), rows(2))
    };
    let balances = vec![(String::from("ada"), 20), (String::from("bo"), 20)];
    let orders = vec![(String::from("ada"), 2), (String::from("bo"), 1)];
    assert_eq!(story("keep"), (balances.clone(), orders));
    assert_eq!(story("delete-on-acknowledge"), (balances, vec![]));
}

/// The rule can change while records lie there: what a queue took does not come back, what a log has stays.
#[test]
fn a_queue_that_becomes_a_log_keeps_what_comes_from_then_on() {
    let run = play(
        "version 1\ncluster brokers=1 storage=delete-on-acknowledge\nproducer p1 linger.ms=0\n\
         consumer c1 poll=hand auto.offset.reset=earliest\nsend p1 key=ada value=+50\nwait 100\n\
         poll c1\nwait 100\ncommit c1\nwait 100\nmark log\nstorage keep\nsend p1 key=ada value=+50\nwait 100\n\
         poll c1\nwait 100\ncommit c1\nwait 100\n",
    );
    let ends = |world: &World| {
        world.default_partition().leader().map(|(leader, _)| (leader.log.log_start.0, leader.log.log_end().0))
    };
    assert_eq!(ends(&at_mark(&run, "log")), Some((1, 1)));
    assert_eq!(ends(run.end()), Some((1, 2)));
    assert_eq!(run.end().check(), None);
}

/// What the stage draws of a table, and what a screen reader hears.
#[test]
fn a_frame_tells_the_table_and_what_the_last_record_did_to_it() {
    let run = play(
        "version 1\ncluster brokers=1\nproducer p1 linger.ms=0\n\
         consumer c1 poll=hand auto.offset.reset=earliest program=balances-v1\nmark empty\n\
         send p1 key=ada value=+50\nwait 100\npoll c1\nwait 100\nmark folded\n\
         send p1 key=ada value=-20\nwait 100\npoll c1\nwait 100\n",
    );
    let said = |world: &World| describe(&of_world(world, Window::ALL));
    let told = |world: &World, words: &str| assert!(said(world).contains(words), "{}", said(world));
    told(&at_mark(&run, "empty"), "Its table (balances-v1): empty.\n");
    told(&at_mark(&run, "folded"), "Its table (balances-v1): ada 50. The record at offset 0 changed ada's row.\n");
    told(run.end(), "Its table (balances-v1): ada 50. The record at offset 1 didn't change ada's row.\n");
}

/// The table of any moment is the fold of the records below the position.
#[test]
fn a_new_version_of_the_program_corrects_its_table_by_replaying() {
    let run = play(
        "version 1\ncluster brokers=1\nproducer p1 linger.ms=0\n\
         consumer c1 auto.offset.reset=earliest program=balances-v1\n\
         send p1 key=ada value=+50\nsend p1 key=ada value=-20\nwait 200\nmark wrong\n\
         deploy c1 program=balances-v2\nmark empty\nwait 200\n",
    );
    let ada = |world: &World| world.consumers[&ConsumerIndex(1)].table.get("ada").copied();
    assert_eq!(ada(&at_mark(&run, "wrong")), Some(50));
    assert_eq!(ada(&at_mark(&run, "empty")), None);
    assert_eq!(ada(run.end()), Some(30));
}

#[test]
fn an_unknown_word_is_answered_with_the_nearest_command() {
    let problem = Script::parse("clustr brokers=2").problems.remove(0);
    let text = problem.to_string();
    assert!(text.starts_with("line 1, column 1: found `clustr`; expected a command, such as "), "{text}");
    assert!(text.ends_with("did you mean `cluster`?"), "{text}");
}

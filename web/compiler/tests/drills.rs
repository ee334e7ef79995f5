//! Plays every drill through the terminal, as a learner would. `DRILL=slug` plays only that one.

use std::fs;
use std::sync::Arc;

use kafka_lab_analysis::summary::FindingKind;
use kafka_lab_content::drills::{Case, Drill};
use kafka_lab_model::ids::Tick;
use kafka_lab_picture::cluster::metadata;
use kafka_lab_play::actions::menu::parse_lines;
use kafka_lab_play::drill::Verdict;
use kafka_lab_play::live::LiveCluster;
use kafka_lab_shell::player::{Action, Player};
use kafka_lab_shell::{Input, Status};
use kafka_lab_sim::command::Script;

fn drills() -> Vec<Drill> {
    #[derive(serde::Deserialize)]
    struct File {
        drill: Option<Drill>,
    }
    let files = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../content/incidents")).expect("the folder");
    let texts = files.flatten().map(|file| fs::read_to_string(file.path()).expect("a text file"));
    let mut drills: Vec<_> =
        texts.filter_map(|text| toml::from_str::<File>(&text).expect("an incident").drill).collect();
    drills.sort_by_key(|drill| drill.slug.clone());
    drills
}

fn chosen_drills() -> impl Iterator<Item = Drill> {
    drills().into_iter().filter(|drill| std::env::var("DRILL").ok().is_none_or(|slugs| slugs.contains(&drill.slug)))
}

/// Whether to play more than a sample: in `./lab test full`, and for a single drill.
fn is_full() -> bool {
    ["LAB_FULL", "DRILL"].into_iter().any(|name| std::env::var_os(name).is_some())
}

fn take_call(case: &Case, idle_ms: i64) -> LiveCluster {
    let parsed = Script::parse(&case.script);
    assert_eq!(parsed.problems, [], "{}", case.script);
    let mut live = LiveCluster::start(&parsed.script, None);
    live.enable_logs(kafka_lab_shell::logging::log);
    live.seek(Tick(case.starts_ms.cast_signed() + idle_ms));
    live
}

/// Types the input, waits for the prompt and asks for a verdict. Also returns the screen and the cluster.
fn attempt(case: &Case, live: &LiveCluster, input: &str) -> (Verdict, String, LiveCluster) {
    let mut live = live.clone();
    let mut player = Player::attach(&mut live);
    let rules = case.clone();
    player.restrict(Arc::new(move |world, command| rules.refuses(world, command)));
    player.insert(&mut live, Action::Input(0, Input::Text(input.to_owned())));
    let deadline = live.now().plus_ms(600_000);
    while player.screen(0).status(live.now()) != Status::Prompt {
        let next = live.now().plus_ms(1_000);
        assert!(next < deadline && !live.is_at_limit(), "never ends: {input}");
        player.seek(&mut live, next);
    }
    let mut judge = case.judge(&live);
    while live.now() < judge.until() && !live.is_at_limit() {
        player.seek(&mut live, judge.until());
        judge.observe(&live);
    }
    let rows: Vec<_> = player.screen(0).rows(live.now()).0.iter().map(|row| row.text.clone()).collect();
    let mut verdict = judge.finish(&live);
    if verdict.passed {
        let mut trials = judge.trials(&live);
        while trials.advance(1_000) {}
        verdict.trials = trials.finish();
    }
    (verdict, rows.join("\n"), live)
}

fn lacks_spare_copy(live: &LiveCluster) -> bool {
    let world = live.world();
    let mut all = world.partitions_of_users().into_iter().filter_map(|id| metadata(world.partition(id)));
    all.any(|known| {
        known.partition.isr.len() < known.partition.replicas.len() && known.partition.isr.len() == known.min_in_sync()
    })
}

/// Prints the outcome, and the screen too if that is a surprise.
fn is_judged(passes: bool, case: &Case, live: &LiveCluster, (label, input): (&str, &str)) -> bool {
    let (verdict, screen, end) = attempt(case, live, input);
    let failed: Vec<_> = verdict.checks.iter().filter(|it| !it.passed).map(|it| &it.evidence).collect();
    let warnings: Vec<_> = verdict.trials.iter().filter(|it| it.is_harmful).collect();
    println!("  {label}: {failed:?}, costs {:?}, warnings {warnings:?}", verdict.costs);
    // A shortcut must fail by its outcome, not by a typing mistake.
    let is_mistake =
        |line: &str| line.contains("Error") || line.starts_with("kafka-lab:") && !line.contains("listening");
    // A good fix only warns of a spare copy that is gone with a dead broker, and then it must.
    let is_about_spare: Vec<_> = warnings.iter().map(|it| it.evidence.starts_with("No spare copy is left")).collect();
    let expected = vec![true; usize::from(passes && lacks_spare_copy(&end))];
    let is_right = verdict.passed == passes && is_about_spare == expected && !screen.lines().any(is_mistake);
    if !is_right {
        println!("UNEXPECTED\n{screen}");
    }
    is_right
}

#[test]
fn a_fix_that_leaves_no_spare_copy_is_not_told_that_restarts_are_safe() {
    let drill = drills().into_iter().find(|drill| drill.slug == "failing-writes").expect("the drill");
    let lowers_minimum = |case: &Case| case.fixes[0].input.ends_with("min.insync.replicas=2");
    let case = (1..).map(|seed| drill.case(seed)).find(lowers_minimum).expect("a seed");
    let (verdict, ..) = attempt(&case, &take_call(&case, 0), &case.fixes[0].input);
    let restarts = verdict.trials.iter().find(|trial| trial.label.contains("restart")).expect("the trial");
    assert!(verdict.passed && restarts.is_harmful, "{verdict:?}");
    assert!(restarts.evidence.starts_with("No spare copy is left"), "{}", restarts.evidence);
}

#[test]
fn two_fixes_pass_while_doing_nothing_and_shortcuts_fail() {
    let mut is_right = true;
    for drill in chosen_drills() {
        let seeds = if is_full() { 5 } else { 1 };
        for seed in 1..=seeds {
            println!("{}, seed {seed}", drill.slug);
            let case = drill.case(seed);
            let live = take_call(&case, 0);
            assert!(case.fixes.len() >= 2 && case.fixes[0].input != case.fixes[1].input);
            for fix in &case.fixes {
                is_right &= is_judged(true, &case, &live, (&fix.label, &fix.input));
            }
            is_right &= is_judged(false, &case, &live, ("Do nothing", ""));
            for shortcut in &case.shortcuts {
                is_right &= is_judged(false, &case, &live, (&shortcut.label, &shortcut.input));
            }
        }
    }
    assert!(is_right, "look for UNEXPECTED in the output");
}

#[test]
fn ten_idle_minutes_neither_solve_a_drill_nor_spoil_its_fix() {
    let mut is_right = true;
    for drill in chosen_drills().step_by(if is_full() { 1 } else { 8 }) {
        println!("{}", drill.slug);
        let case = drill.case(0);
        let live = take_call(&case, 600_000);
        is_right &= is_judged(true, &case, &live, (&case.fixes[0].label, &case.fixes[0].input));
        is_right &= is_judged(false, &case, &live, ("Do nothing", ""));
    }
    assert!(is_right, "look for UNEXPECTED in the output");
}

#[test]
fn seeds_vary_every_drill_and_fill_in_every_variable() {
    assert!(drills().len() >= 10);
    for drill in drills() {
        assert_eq!(drill.validate(), Ok(()));
        assert!((2..=5).any(|seed| drill.case(seed).cause != drill.case(1).cause), "{}", drill.slug);
        for text in (1..=5).map(|seed| format!("{:?}", drill.case(seed))) {
            assert!(!text.split('{').any(|rest| rest.starts_with(char::is_lowercase)), "{text}");
        }
    }
}

fn case(slug: &str) -> Case {
    drills().iter().find(|drill| drill.slug == slug).expect("a drill").case(2)
}

#[test]
fn skipping_the_bad_record_costs_exactly_that_record() {
    let case = case("late-invoices");
    let live = take_call(&case, 0);
    let costs: Vec<_> = case.fixes.iter().map(|fix| attempt(&case, &live, &fix.input).0.costs.join(" ")).collect();
    assert_eq!(costs, ["", "`billing` skipped 1 record."]);
}

#[test]
fn nobody_on_call_can_change_the_load_the_code_or_the_hardware() {
    let case = case("late-invoices");
    let live = take_call(&case, 0);
    for line in [
        "traffic checkout rate=0",
        "work billing-1 ms=0",
        "consumer extra group.id=billing",
        "process billing-1",
        "seek billing-1 offset=99",
        "heal 1-2",
        "resize-disk 1 bytes=99000000",
    ] {
        let typed = live.script().parse_insertion(live.world().names(), line).script;
        assert!(typed.commands().any(|it| case.refuses(live.world(), it).is_some()), "{line}");
    }
}

#[test]
fn the_logs_have_the_lines_that_hints_point_to() {
    for (slug, clues) in [
        ("late-invoices", &["Exception while processing orders-"][..]),
        ("new-service", &["to node", "Expiring"]),
        ("repeated-work", &["poll timeout has expired", "CommitFailedException"]),
        ("failing-writes", &["NOT_ENOUGH_REPLICAS", "shut down completed", "exited unexpectedly"]),
        (
            "growing-lag",
            &["joins the consumer group", "Bumped group epoch", "new target assignment", "Found no committed"],
        ),
        ("missing-uploads", &["max.request.size"]),
        ("patch-night", &["marked as failed"]),
    ] {
        let live = take_call(&case(slug), 0);
        for clue in clues {
            assert!(live.logs().lines().iter().any(|line| line.message.contains(clue)), "{slug}: {clue}");
        }
    }
}

#[test]
fn the_logs_tell_a_clean_stop_from_a_crash_and_an_unknown_host_from_a_closed_port() {
    let logs =
        |case: &Case| String::from_iter(take_call(case, 0).logs().lines().iter().map(|it| format!("{}\n", it.message)));
    let text = logs(&case("failing-writes"));
    assert_eq!([text.matches("Fencing broker").count(), text.matches("to shut down has been granted").count()], [1, 1]);
    assert!(!logs(&case("growing-lag")).contains("generation"));
    let drill = drills().into_iter().find(|drill| drill.slug == "new-service").expect("a drill");
    for (host, is_unknown) in [("f3a91c07be52:", true), ("172.18.0.4:", false)] {
        let case = (0..50).map(|seed| drill.case(seed)).find(|case| case.script.contains(host)).expect("a seed");
        assert_eq!(logs(&case).contains("UnknownHostException"), is_unknown, "{host}");
    }
}

/// The input with one of its numeric settings at either extreme, for each of them.
fn extremes(input: &str) -> Vec<String> {
    /// As many partitions or consumers as the sandbox can show.
    const MANY: i32 = 24;
    let words: Vec<_> = input.split_inclusive(char::is_whitespace).collect();
    let mut variants = Vec::new();
    for (index, word) in words.iter().map(|word| word.trim_end()).enumerate() {
        let follows = |distance, other| index.checked_sub(distance).is_some_and(|at| words[at].trim_end() == other);
        let (name, value) = word.split_at(word.find('=').map_or(0, |at| at + 1));
        let highest = match value.parse::<u32>() {
            Ok(_) if !name.is_empty() => i32::MAX,
            Ok(1..) if follows(1, "--partitions") || follows(2, "scale") => MANY,
            _ => continue,
        };
        let (before, after) = (words[..index].concat(), &words[index..].concat()[word.len()..]);
        variants.extend([1, highest].map(|to| format!("{before}{name}{to}{after}")));
    }
    variants.retain(|variant| variant != input);
    variants
}

/// Judges without the judge: by an outage of another length, and by reading the consumers' settings.
fn is_harmful(mut live: LiveCluster) -> bool {
    let skipped = |live: &LiveCluster| live.summarizer().summary(live.world()).records(FindingKind::Skipped);
    let (before, consumers) = (skipped(&live), live.world().consumers.values());
    let lines = String::from_iter(consumers.map(|it| live.world().names().resolve(format!("close {}\n", it.id))));
    let script = format!("{lines}wait 40s\n{}", lines.replace("close ", "start "));
    live.execute(&parse_lines(live.script(), live.world(), &script).expect("valid lines"));
    live.seek(live.now().plus_ms(55_000));
    let mut members = live.world().consumers.values().filter_map(|it| it.settings.member);
    skipped(&live) > before || members.any(|it| it.max_poll_interval_ms > 600_000)
}

#[test]
fn no_extreme_value_that_does_harm_passes_without_a_warning() {
    let mut warnings = Vec::new();
    for drill in chosen_drills().filter(|it| is_full() || ["disk-alert", "repeated-work"].contains(&it.slug.as_str())) {
        let case = drill.case(7);
        let live = take_call(&case, 0);
        for input in case.fixes.iter().flat_map(|fix| extremes(&fix.input)) {
            let (verdict, _, end) = attempt(&case, &live, &input);
            let harmful: Vec<_> =
                verdict.trials.iter().filter(|it| it.is_harmful).map(|it| it.evidence.clone()).collect();
            println!("{input}\n  passed: {}, {harmful:?}", verdict.passed);
            assert!(!verdict.passed || verdict.has_warnings() || !is_harmful(end), "{input}");
            warnings.extend(harmful);
        }
    }
    for setting in ["retention.ms", "retention.bytes", "max.poll.interval.ms"] {
        let is_named = warnings.iter().any(|warning| warning.contains(&format!("You changed `{setting}`")));
        assert!(is_named || std::env::var_os("DRILL").is_some(), "{setting}: {warnings:?}");
    }
}

//! "Break my pipeline": what the search finds, and that it plays.

use expect_test::expect;
use kafka_lab::command::{Command, Script, TransactionVersion};
use kafka_lab::rules::fences::Fences;
use kafka_lab::timeline::Run;
use kafka_lab_sim::pipeline::{Action, Pipeline, PipelineSearch, PipelineState, Promise, soak};
use std::collections::BTreeMap;
use std::fmt::Write;

fn searched(fences: Fences, version: TransactionVersion) -> PipelineSearch {
    let mut search = PipelineSearch::new(Pipeline { fences, version }, 1);
    while search.work(100) {}
    search
}

fn without(change: impl FnOnce(&mut Fences)) -> Fences {
    let mut fences = Fences::default();
    change(&mut fences);
    fences
}

fn pipelines() -> [(&'static str, Fences, TransactionVersion); 5] {
    [
        ("Kafka", Fences::default(), TransactionVersion::V2),
        ("without sequence numbers", without(|fences| fences.sequence = false), TransactionVersion::V2),
        ("without producer epochs", without(|fences| fences.producer_epoch = false), TransactionVersion::V2),
        ("without generations", without(|fences| fences.generation = false), TransactionVersion::V2),
        ("transaction.version=1", Fences::default(), TransactionVersion::V1),
    ]
}

#[test]
fn each_fence_stops_what_no_other_does() {
    let mut matrix = String::new();
    for (name, fences, version) in pipelines() {
        let search = searched(fences, version);
        let broken = Promise::ALL.map(|promise| {
            let found = search.found().iter().find(|found| found.promise == promise);
            found.map_or_else(|| "kept".to_owned(), |found| format!("{} steps", found.cost.1))
        });
        writeln!(matrix, "{name}: {}; {} states", broken.join(", "), search.states()).expect("a string");
    }
    expect![[r#"
        Kafka: kept, kept, kept, kept; 464 states
        without sequence numbers: 7 steps, kept, kept, kept; 482 states
        without producer epochs: 8 steps, 11 steps, 6 steps, kept; 738 states
        without generations: 10 steps, kept, 14 steps, kept; 431 states
        transaction.version=1: kept, 13 steps, 14 steps, kept; 438 states
    "#]]
    .assert_eq(&matrix);
}

/// The script alone, played by the lab like any other, ends with the same broken promise.
#[test]
fn each_run_that_was_found_plays() {
    for (name, fences, version) in pipelines() {
        for found in searched(fences, version).found() {
            let run = Run::play(&found.script);
            let refused =
                run.events().iter().filter(|event| matches!(event.kind, kafka_lab::event::EventKind::Refused(_)));
            assert_eq!(refused.count(), 0, "{name}");
            let mut state = PipelineState::begin(Pipeline { fences, version });
            for action in &found.actions {
                assert!(!state.broken().contains(&found.promise), "{name}: a shorter run breaks it");
                state = state.after(*action).0;
            }
            assert!(state.broken().contains(&found.promise), "{name}");
            assert!(state.world.has_same_state(run.end()), "{name}: {:?}", found.promise);
            assert!(found.script.commands().any(|command| matches!(command, Command::Transaction { .. })));
        }
    }
}

#[test]
fn a_stuck_program_is_fenced_by_its_old_generation() {
    let settle = |mut state: PipelineState| {
        while let Some(delivery) = state.enabled().into_iter().find(|action| matches!(action, Action::Deliver(_))) {
            state = state.after(delivery).0;
        }
        state
    };
    let broken = |fences| {
        let mut state = PipelineState::begin(Pipeline { fences, version: TransactionVersion::V2 });
        for action in [Action::Works(0), Action::GetsStuck, Action::Works(1), Action::Works(0)] {
            assert!(state.enabled().contains(&action), "{action:?}");
            state = settle(state.after(action).0);
        }
        state.broken()
    };
    assert_eq!(broken(Fences::default()), []);
    assert_eq!(broken(without(|fences| fences.generation = false)), [Promise::NoDuplicate]);
}

/// A stored run for each fence: what gets through without it, and doesn't with it.
#[test]
fn a_stored_run_breaks_what_its_fence_guards() {
    let stored = [
        (include_str!("../pipeline/without-sequence.lab"), Promise::NoDuplicate),
        (include_str!("../pipeline/without-producer-epoch.lab"), Promise::NoTornTransaction),
        (include_str!("../pipeline/without-generation.lab"), Promise::NoDuplicate),
    ];
    for (text, promise) in stored {
        let script = Script::parse(text).script;
        assert_eq!(PipelineState::played(&script).broken(), [promise], "{text}");
        let mut guarded = Script::of(script.seed, Vec::new());
        let others = script.commands().filter(|command| !matches!(command, Command::Fencing(_)));
        others.cloned().for_each(|command| guarded.push(command));
        assert_eq!(PipelineState::played(&guarded).broken(), [], "{text}");
    }
}

/// Faults of all kinds, on one broker and on three. `./lab cli pipeline --seeds` plays as many as you like.
#[test]
fn random_runs_keep_every_promise_only_with_all_fences() {
    let broken = |seeds: std::ops::Range<u64>, fences: Fences| {
        seeds.into_iter().find_map(|seed| soak(seed, 60, fences).broken.first().copied())
    };
    assert_eq!(broken(0..100, Fences::default()), None);
    assert_eq!(broken(0..10, without(|fences| fences.sequence = false)), Some(Promise::NoDuplicate));
    assert_eq!(broken(60..70, without(|fences| fences.generation = false)), Some(Promise::NoDuplicate));
    assert_eq!(broken(830..840, without(|fences| fences.producer_epoch = false)), Some(Promise::NoLoss));
}

/// In these runs the program used to take an order during a rebalance, and to commit its result without any offset.
#[test]
fn a_program_takes_no_order_while_it_has_no_partition() {
    for seed in [2_841, 3_412, 3_524, 8_489] {
        let soaked = soak(seed, 60, Fences::default());
        assert!(soaked.broken.is_empty() && soaked.is_over, "seed {seed}: {:?}", soaked.broken);
    }
}

/// Whoever meets a moment again does not look at it again. So what comes of it must not depend on how it came about.
#[test]
fn moments_with_the_same_fingerprint_go_on_alike() {
    let fences = without(|fences| fences.producer_epoch = false);
    for (fences, version) in [(Fences::default(), TransactionVersion::V2), (fences, TransactionVersion::V1)] {
        let mut known: BTreeMap<u64, Vec<(bool, u64)>> = BTreeMap::new();
        let mut frontier = vec![(PipelineState::begin(Pipeline { fences, version }), 0)];
        while let Some((state, faults)) = frontier.pop() {
            let nexts = state.enabled().into_iter().map(|action| (action.is_fault(), state.after(action).0));
            let nexts: Vec<(bool, PipelineState)> = nexts.collect();
            let mut goes_on: Vec<(bool, u64)> =
                nexts.iter().map(|(is_fault, next)| (*is_fault, next.fingerprint())).collect();
            goes_on.sort_unstable();
            goes_on.dedup();
            if let Some(before) = known.get(&state.fingerprint()) {
                assert_eq!(*before, goes_on, "{version:?}");
                continue;
            }
            known.insert(state.fingerprint(), goes_on);
            let within = nexts.into_iter().map(|(is_fault, next)| (next, faults + u8::from(is_fault)));
            frontier.extend(within.filter(|(_, faults)| *faults <= 1));
        }
    }
}

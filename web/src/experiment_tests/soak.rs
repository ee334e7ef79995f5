//! Takes offered actions at every stop, and checks each outcome.
//!
//! By default, that is one sequence for each stop. `./lab soak --what-ifs` sets `WHAT_IFS` to `all`, for every action
//! at every main stop, or to a range of seeds. `SCENE=05a` with `--nocapture` prints one scene's captions.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_lab_analysis::summary::FindingKind;
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_play::outcome::{Change, untaught_term};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;

use super::trial::{Stop, Trial};
use super::{annotations, counterfactual, danger, looks, picture, programs, quantities, relevance, second_opinion};
use crate::content_tests::scenes;

#[derive(Default)]
struct Tally {
    checked: BTreeMap<&'static str, usize>,
    problems: Vec<String>,
}

impl Tally {
    /// With `replays`, it also plays again without the cause, and plays on to the timer. Few captions blame a setting,
    /// so those are always played again.
    fn check(&mut self, trial: &Trial, folded: &mut FoldedRun, replays: bool) {
        let (Trial { next, report, experiment, .. }, run) = (trial, &trial.next.run);
        println!("{}: {}", next.name, trial.caption());
        let mut problems = [second_opinion::disagreements(trial), picture::disagreements(next, folded)].concat();
        problems.extend(annotations::disagreements(trial));
        problems.extend(programs::signs_of_life(trial, folded));
        problems.extend([quantities::disagreements(trial, folded), danger::disagreements(trial)].concat());
        problems.extend(relevance::disagreements(trial, folded));
        if let Some(unseen) = looks::unseen(&trial.action, next, folded) {
            *self.checked.entry("looks").or_default() += 1;
            problems.extend(unseen);
        }
        let is_refused = run.events()[experiment.forked_at..].iter().any(|it| matches!(it.kind, EventKind::Refused(_)));
        let harms = trial
            .outcome
            .changes
            .iter()
            .filter(|it| matches!(it, Change::Harm(harm) if harm.kind < FindingKind::Stuck))
            .count();
        // A setting is named whether or not it has been taught.
        let words = report.caption.split(" Here ").next().unwrap().replace("(min.insync.replicas)", "");
        // So is a thing that the learner has just acted on.
        let is_taught =
            untaught_term(&words, next.terms).is_none() || untaught_term(&trial.action.name(), next.terms).is_some();
        for (name, holds) in [
            (
                "played",
                Some(!run.is_cut() && !is_refused && run.world_at(experiment.forked_at).has_same_state(&trial.before)),
            ),
            ("taught words", Some(report.caption.ends_with('.') && is_taught)),
            (
                "harm told",
                (harms > 0).then(|| report.list.len() >= harms || report.caption.matches(" record").count() >= harms),
            ),
            ("timer", replays.then(|| counterfactual::timer_runs_out(trial)).flatten()),
            ("without the action", replays.then(|| counterfactual::needs_the_action(trial, folded)).flatten()),
            ("with the default", counterfactual::needs_the_setting(trial)),
        ] {
            *self.checked.entry(name).or_default() += usize::from(holds.is_some());
            problems.extend((holds == Some(false)).then(|| name.to_owned()));
        }
        self.problems.extend(problems.into_iter().map(|it| format!("{it} | {} | {}", next.name, report.caption)));
    }

    fn play_sequence(&mut self, start: &Stop, folded: &mut FoldedRun, seed: u64, length: u64) -> Stop {
        (0..length).fold(start.clone(), |stop, turn| {
            let pick = |count: u64, bound: usize| draw(seed, turn, Purpose::Script, count, bound as u64) as usize;
            // Learners press the buttons and Wait, which come last, far more often than they open a card.
            let cards = stop.cards();
            let card = &cards[[pick(0, cards.len()), cards.len() - 2, cards.len() - 1][pick(1, 7) / 3]];
            let trial = stop.take(&card[pick(2, card.len())], folded);
            self.check(&trial, folded, seed.is_multiple_of(4));
            trial.next
        })
    }

    fn play_every_action(&mut self, stop: &Stop, folded: &mut FoldedRun) {
        let actions = stop.cards().concat();
        for (_, action) in actions.iter().enumerate().filter(|(index, it)| !actions[..*index].contains(it)) {
            self.check(&stop.take(action, folded), folded, false);
        }
    }
}

#[test]
fn every_what_if_gets_a_true_answer() {
    let (only, mode) = (std::env::var("SCENE").ok(), std::env::var("WHAT_IFS").unwrap_or_default());
    let chosen = scenes().into_iter().filter(|scene| only.as_ref().is_none_or(|slug| *slug == scene.slug));
    let stops = Vec::from_iter(chosen.flat_map(|scene| Stop::all(&scene)).filter(|it| it.is_main || mode.is_empty()));
    let (mut tally, mut folded) = (Tally::default(), FoldedRun::new(Arc::clone(&stops[0].run)));
    for (stop, index) in stops.iter().zip(0..) {
        if let Some((first, end)) = mode.split_once("..") {
            for seed in
                (first.parse().unwrap()..end.parse().unwrap()).filter(|seed: &u64| seed % stops.len() as u64 == index)
            {
                tally.play_sequence(stop, &mut folded, seed, 2 + draw(seed, 9, Purpose::Script, 0, 4));
            }
        } else if mode == "all" {
            tally.play_every_action(stop, &mut folded);
        } else {
            let end = tally.play_sequence(stop, &mut folded, index, 2);
            let shared = Script::parse_saved(&end.run.script().to_string());
            assert!(shared.problems.is_empty(), "{} can't be shared", end.name);
            assert!(
                Run::play(&end.run.script()).events() == end.run.events(),
                "{}: its link would show another run",
                end.name
            );
            folded.follow(&end.run);
            picture::assert_drawable(&end, &mut folded);
        }
    }
    println!("checked: {:?}", tally.checked);
    assert!(tally.problems.is_empty(), "{} problems:\n{}", tally.problems.len(), tally.problems.join("\n"));
    assert!(
        only.is_some() || !mode.is_empty() || tally.checked.values().all(|count| *count > 0),
        "{:?}",
        tally.checked
    );
}

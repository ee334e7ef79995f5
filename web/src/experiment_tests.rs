//! Takes random offered actions at every stop of every lesson. `SCENE=05a` with `--nocapture` prints the captions.

use std::sync::Arc;

use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_sim::command::Command;
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::scenario::Scenario;
use kafka_lab_sim::timeline::Run;
use kafka_lab_view::actions::{Action, Cue, Experiment, Mode, Offer, Target};
use kafka_lab_view::close_up::Content;
use kafka_lab_view::fold::FoldedRun;
use kafka_lab_view::frame::{Frame, Terms, on_stage};
use kafka_lab_view::ideas::illustrate;

use crate::content_tests::{practices, scenes};
use web_drawing::pictures::close_up::assert_legible;
use web_drawing::pictures::stage::layers;
use web_drawing::pictures::stage::layout::{Layout, View};
use web_platform::content::PictureText;
use web_playback::player::Moment;
use web_playback::player::reel::{Direction, Source};

fn frame_at(run: &Arc<Run>, moment: usize, picture: &PictureText, terms: Terms) -> Frame {
    let unfolded = picture.partition_in(run.end());
    let direction = Direction { picture, unfolded, terms, asking: false, illustrate: Some(illustrate) };
    Source::new(run).lesson_frame(Moment(moment), direction)
}

/// The cards of every process, wire and position, and of each log's newest record.
fn cards(offer: Offer<'_>) -> Vec<Vec<Action>> {
    let wires = offer.frame.wires.iter().map(|wire| Target::Link(wire.link));
    let mut cards = Vec::from_iter(offer.targets().into_iter().chain(wires).map(|target| offer.on(target)));
    assert!(cards.iter().all(|card| !card.is_empty()), "a card is empty: {:?}", offer.targets());
    for tape in &offer.frame.tapes {
        cards.extend(tape.cells.last().map(|cell| offer.on_record(&tape.id, cell.offset)));
        cards.extend(tape.marks.iter().map(|mark| offer.on_position(mark.consumer, &tape.id)));
    }
    cards.push(offer.targets().into_iter().filter_map(|target| offer.primary(target)).chain(offer.general()).collect());
    cards.retain(|card| !card.is_empty());
    cards
}

/// Takes two actions in a row, and returns what was said.
fn experiment(story: &Arc<Run>, picture: &PictureText, terms: Terms, seed: u64) -> String {
    let (mut run, mut moment, mut said) = (Arc::clone(story), picture.moments.end, String::new());
    for turn in 0..2 {
        let world = run.world_at(moment);
        let cards = cards(Offer {
            frame: &on_stage(&world, picture.partition_in(&world)),
            world: &world,
            terms,
            mode: Mode::Experiment,
            listed: &[],
        });
        let pick = |count: u64, bound: usize| {
            draw(seed, moment as u64, Purpose::Script, 2 * turn + count, bound as u64) as usize
        };
        let card = &cards[pick(0, cards.len())];
        let action = &card[pick(1, card.len())];
        let experiment = Experiment::plan(&run, moment, action);
        let (script, fork) = (&experiment.scenario, Arc::new(run.resume(&experiment.scenario)));
        assert!(turn == 0 || fork.events() == script.play().events(), "its link would show another run:\n{script}");
        let events = || fork.events()[experiment.forked_at..].iter().map(|event| &event.kind);
        assert!(!fork.is_cut() && !events().any(|kind| matches!(kind, EventKind::Refused(_))), "{script}");
        assert!(!fork.end().has_same_state(&world), "{} changed nothing:\n{script}", action.name());
        assert!(fork.world_at(moment).has_same_state(&world), "the past has changed:\n{script}");
        assert_eq!(Scenario::parse_saved(&script.to_string()).problems, [], "it can't be shared:\n{script}");
        let caption = experiment.caption(&fork, terms);
        assert!(caption.ends_with('.'), "{caption}:\n{script}");
        said += &format!(" [{}] {caption}", action.name());
        let frame = frame_at(&fork, fork.len(), picture, terms);
        match picture.close_up(&mut FoldedRun::new(Arc::clone(&fork)), fork.len(), None) {
            // With a fourth zone, the picture scrolls on a phone.
            Some(close_up) if matches!(close_up.content, Content::Zones(_)) => assert_ne!(close_up.describe(), ""),
            Some(close_up) => assert_legible(&close_up),
            None => assert_ne!(layers::draw(layers::STANDARD, &frame, &Layout::of(&frame, &View::of_width(390.0))), []),
        }
        (moment, run) = (fork.len(), fork);
    }
    said
}

#[test]
fn every_offered_action_is_played_told_and_leaves_the_story_as_it_was() {
    let (only, seeds) = (std::env::var("SCENE").ok(), if std::env::var_os("LAB_FULL").is_some() { 10 } else { 1 });
    for scene in scenes().into_iter().filter(|scene| only.as_ref().is_none_or(|slug| *slug == scene.slug)) {
        let story = Arc::new(Scenario::parse(&scene.script).scenario.play());
        for (step, seed) in scene.beats.iter().flat_map(|step| (0..seeds).map(move |seed| (step, seed))) {
            for picture in &step.pictures {
                println!("{}/{}{}", scene.slug, step.id, experiment(&story, picture, step.terms, seed));
            }
        }
    }
}

#[test]
fn every_fault_of_a_main_story_is_the_learners_own_press() {
    for scene in scenes().into_iter().filter(|scene| scene.slug.starts_with('0')) {
        let run = Scenario::parse(&scene.script).scenario.play();
        for (step, picture) in scene.beats.iter().flat_map(|step| step.pictures.iter().map(move |it| (step, it))) {
            let label = Cue::between(&run, picture.moments.clone()).map(|cue| cue.label).unwrap_or_default();
            let lines = run.executed().iter().filter(|line| !step.is_deeper && picture.moments.contains(&line.from));
            for command in lines.filter_map(|line| line.line.statement.unscoped()) {
                let is_fault = matches!(command, Command::Crash { .. } | Command::Freeze { .. } | Command::Cut { .. });
                let is_named = label.to_lowercase().starts_with(command.word()) && !label.contains("then");
                assert!(is_named || !is_fault, "{}/{}: {command} in {label}", scene.slug, step.id);
            }
        }
    }
}

#[test]
fn every_kind_of_move_in_a_challenges_solution_is_on_a_card() {
    let (scenes, mut missing) = (scenes(), Vec::new());
    for (slug, practice) in practices() {
        let steps = &scenes.iter().find(|scene| scene.slug == slug).unwrap().beats;
        let terms = steps.iter().rfind(|step| !step.is_deeper).unwrap().terms;
        for challenge in practice.challenges.iter().filter(|challenge| challenge.controls.is_empty()) {
            let [start, run] =
                ["", &challenge.solution].map(|moves| Scenario::parse(&challenge.with(moves)).scenario.play());
            let first = start.moment_of_mark("here").unwrap_or(start.len());
            let moves =
                run.executed().iter().filter(|line| line.from >= first).take(challenge.solution.lines().count());
            for line in moves.filter(|line| line.line.statement.wait_ms().is_none()) {
                let (world, word) = (&run.world_at(line.from), line.line.statement.unscoped().map(Command::word));
                let offer = Offer { frame: &on_stage(world, None), world, terms, mode: Mode::Move, listed: &[] };
                let mut offered = offer.all_targets().into_iter().flat_map(|target| offer.on(target));
                if !offered.any(|action| action.command().map(Command::word) == word) {
                    missing.push(format!("{slug}/{}: {}", challenge.id, line.line.statement));
                }
            }
        }
    }
    assert_eq!(missing, Vec::<String>::new());
}

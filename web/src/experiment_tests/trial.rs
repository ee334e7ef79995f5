//! A place where a learner can act, and one action taken there.

use std::sync::Arc;

use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::{Terms, on_stage};
use kafka_lab_play::actions::{Action, Mode, Offer, Target};
use kafka_lab_play::experiment::Experiment;
use kafka_lab_play::outcome::{Outcome, Report};
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;
use web_platform::content::{PictureText, SceneText};

#[derive(Clone)]
pub(super) struct Stop {
    /// Its address, and the presses since.
    pub name: String,
    pub run: Arc<Run>,
    pub picture: PictureText,
    pub terms: Terms,
    pub is_main: bool,
    pub wait_ms: Option<u32>,
}

pub(super) struct Trial {
    pub action: Action,
    pub before: World,
    pub experiment: Experiment,
    pub outcome: Outcome,
    pub report: Report,
    pub next: Stop,
}

impl Stop {
    /// Every stop of every step.
    pub(super) fn all(scene: &SceneText) -> Vec<Stop> {
        let (story, mut all) = (Arc::new(Run::play(&Script::parse(&scene.script).script)), Vec::new());
        for (step, picture) in scene.beats.iter().flat_map(|step| std::iter::repeat(step).zip(step.pictures.clone())) {
            let (name, run) = (format!("{}/{}", scene.slug, step.id), Arc::clone(&story));
            all.push(Stop { name, run, picture, terms: step.terms, is_main: !step.is_deeper, wait_ms: None });
        }
        all
    }

    /// The cards of every process, wire and position and of each log's newest record, then the buttons, then Wait.
    pub(super) fn cards(&self) -> Vec<Vec<Action>> {
        let world = &self.run.world_at(self.picture.moments.end);
        let frame = &on_stage(world, self.picture.partition_in(world));
        let offer = Offer { frame, world, terms: self.terms, mode: Mode::Experiment, listed: &[] };
        let wires = frame.wires.iter().map(|wire| Target::Link(wire.link));
        let mut cards = Vec::from_iter(offer.targets().into_iter().chain(wires).map(|target| offer.on(target)));
        assert!(cards.iter().all(|card| !card.is_empty()), "{}: a card is empty: {:?}", self.name, offer.targets());
        for tape in &frame.tapes {
            cards.extend(tape.cells.last().map(|cell| offer.on_record(&tape.id, cell.offset)));
            cards.extend(tape.marks.iter().map(|mark| offer.on_position(mark.consumer, &tape.id)));
        }
        cards
            .extend(frame.messages.iter().map(|it| Target::Message(it.id)).chain([Target::Isr]).map(|it| offer.on(it)));
        let targets = offer.targets().into_iter().chain(self.picture.view.own_targets(world));
        cards.push(targets.filter_map(|target| offer.primary(target)).collect());
        cards.push(self.wait_ms.map_or_else(|| offer.general(), |ms| vec![Action::wait_for_timer(ms)]));
        cards.retain(|card| !card.is_empty());
        cards
    }

    pub(super) fn take(&self, action: &Action, folded: &mut FoldedRun) -> Trial {
        self.trial(action, Experiment::begin(&self.run, self.picture.moments.end, action).settle(), folded)
    }

    /// Only the action's first moments.
    pub(super) fn glance(&self, action: &Action, folded: &mut FoldedRun) -> Trial {
        self.trial(action, Experiment::begin(&self.run, self.picture.moments.end, action), folded)
    }

    fn trial(&self, action: &Action, experiment: Experiment, folded: &mut FoldedRun) -> Trial {
        let (outcome, run) = (experiment.outcome(folded), Arc::clone(&experiment.run));
        let shown = outcome.clone().without(&self.picture.hidden(run.end()));
        let (report, before) = (experiment.report(&shown, self.terms), self.run.world_at(experiment.forked_at));
        let (name, picture) = (
            format!("{} > {}", self.name, action.name()),
            self.picture.clone().of_experiment(report.clone(), run.len()),
        );
        let next = Stop { name, run, picture, wait_ms: report.wait_ms, ..*self };
        Trial { action: action.clone(), before, experiment, outcome, report, next }
    }
}

impl Trial {
    pub(super) fn caption(&self) -> String {
        self.next.picture.cast.for_run(&self.next.run).caption(&self.report.caption)
    }
}

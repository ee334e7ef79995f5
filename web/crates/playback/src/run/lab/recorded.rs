//! A lab for runs that were played elsewhere.

use std::sync::Arc;

use kafka_lab_analysis::words::Sentence;
use kafka_lab_model::ids::{EventId, GroupIndex};
use kafka_lab_sim::timeline::{BranchId, Run, Timeline};
use leptos::prelude::*;

use super::Lab;
use crate::player::Moment;

impl Lab {
    /// Goes to an event and asks why it happened. The finding is its caption, and heads its chain of causes.
    pub fn explain(self, id: EventId, finding: Option<Sentence>) {
        self.finding.set_value(finding.map(|text| (id, text)));
        self.show(Timeline::TRUNK, Moment::START);
        self.choose(id);
        self.ask_why(id);
    }

    pub fn finding_at(self, id: EventId) -> Option<Sentence> {
        let (at, text) = self.finding.get_value()?;
        (at == id && self.branch.get_untracked() == Timeline::TRUNK).then_some(text)
    }

    /// Shows a run beside the lesson, at its start.
    pub fn open_run(self, run: Arc<Run>) -> BranchId {
        self.leave_lesson();
        self.playback.selected.set(None);
        let branch = self.timeline.write_value().add_run(run);
        self.beside.set(branch);
        self.show(branch, Moment::START);
        branch
    }

    /// Compares the end of a run with another branch, under a `heading`.
    pub fn open_beside(self, baseline: BranchId, run: Arc<Run>, heading: ViewFn) {
        let end = Moment(run.len());
        let branch = self.open_run(run);
        self.beside.set(baseline);
        self.beside_begins.set_value(Some(Moment(self.run_of(baseline).len())));
        self.heading.set(Some((branch, heading)));
        self.playback.seek(end);
        self.compare(true);
    }

    pub fn heading(self) -> Option<AnyView> {
        self.heading.get().filter(|(branch, _)| *branch == self.branch.get()).map(|(_, heading)| heading.run())
    }

    /// Shows a run at a moment. With a `baseline`, which it was forked from at the given moment, the two are compared.
    pub fn recorded(
        run: Arc<Run>,
        moment: Moment,
        baseline: Option<(Arc<Run>, Moment)>,
        group: Option<GroupIndex>,
    ) -> Self {
        let lab = Lab { group, ..Lab::new("") };
        lab.compare(baseline.is_some());
        let (timeline, branch) = match baseline {
            Some((baseline, forked_at)) => {
                lab.left_at.set_value(forked_at);
                (Timeline::of_runs(baseline, Some((run, forked_at.0))), BranchId(1))
            }
            None => (Timeline::of_runs(run, None), Timeline::TRUNK),
        };
        lab.timeline.set_value(timeline);
        lab.show(branch, moment);
        lab
    }
}

//! Sends a scene's results to the host: statements, completion and the attempt to save.

use leptos::prelude::*;

use super::attempt::{Entries, SavedAttempt};
use super::host::Host;
use super::report::Report;
use super::session::Session;
use super::statement::{Activity, Grade, Outcome, Statement};
use web_drawing::paint::element::number;
use web_platform::animation::wall_ms;
use web_platform::course::SceneId;
use web_platform::progress::Progress;
use web_platform::storage::Keep;

#[derive(Clone)]
pub(super) struct Gradebook {
    pub(super) host: Host,
    /// The scene's name in messages.
    pub(super) name: String,
    /// The scene as a whole.
    pub(super) activity: Activity,
    pass_percent: u32,
    started_ms: f64,
}

impl Gradebook {
    pub(super) fn new(session: Session, name: &str, title: &str) -> Self {
        session.options.with_untracked(|options| Gradebook {
            host: session.host,
            name: name.to_owned(),
            activity: Activity::scene(&options.activity, name, title),
            pass_percent: options.pass_percent,
            started_ms: wall_ms(),
        })
    }

    /// Reports one try at a question, an exercise or a brief. Only full marks are a success.
    pub(super) fn record(&self, verb: &str, activity: &Activity, grade: Grade, response: Option<String>) {
        let statement = Box::new(Statement::now(verb, activity, Outcome { response, ..grade.outcome(100) }));
        self.host.tell(&Report::Statement { statement });
    }

    /// A `restored` attempt was complete before it was opened, so it has been recorded already.
    pub(super) fn complete(&self, activity: &Activity, grade: Grade, restored: bool) {
        let duration = Some(format!("PT{}S", number((wall_ms() - self.started_ms) / 1_000.0)));
        let outcome = Outcome { duration, ..grade.outcome(self.pass_percent) };
        let statement = Box::new(Statement::now("completed", activity, outcome));
        if !restored {
            self.host.tell(&Report::Statement { statement: statement.clone() });
        }
        self.host.tell(&Report::Completed { scene: self.name.clone(), statement, restored });
    }

    /// Sends the attempt now, and again whenever it changes. It has what is stored within `work_key`, and `more_work`.
    pub(super) fn report_attempts(
        &self,
        scene: SceneId,
        work_key: String,
        more_work: Signal<Entries>,
        grade: Signal<Grade>,
    ) {
        let (keep, progress) = (Keep::use_context(), Progress::use_context());
        let (host, pass_percent) = (self.host, self.pass_percent);
        let current = Memo::new(move |_| {
            keep.track();
            let mut saved = SavedAttempt::load(keep, progress, scene, &work_key);
            saved.work.extend(more_work.get());
            (saved, grade.get())
        });
        Effect::new(move |_| {
            let (saved, grade) = current.get();
            let (full, attempt, passed) = (saved.encode(), saved.compact().encode(), grade.passes(pass_percent));
            host.tell(&Report::Attempt { scene: scene.name().to_owned(), attempt, full, grade, passed });
        });
    }
}

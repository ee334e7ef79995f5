//! The design canvas in a frame: what happens on it becomes messages to the host.

use leptos::prelude::*;

use super::earlier_work::{EarlierWork, Subject};
use super::gradebook::Gradebook;
use super::problem::{Problem, Wrong};
use super::received::Value;
use super::report::{Ready, Report};
use super::session::Session;
use super::statement::{Grade, Kind};
use page_canvas::{CanvasPage, Notice, Score};
use web_platform::course::SceneId;
use web_platform::designs::{SavedDesign, flat};
use web_platform::storage::Keep;

const SCENE: SceneId = SceneId::CANVAS;

#[component]
pub(super) fn Canvas(session: Session) -> impl IntoView {
    session.enter_without_stage();
    let host = session.host;
    let on_attack = StoredValue::new(None::<Callback<Score>>);
    let tell = Callback::new(move |notice| match notice {
        Notice::Opened { briefs } => {
            host.tell(&Report::Ready(Ready { beats: briefs, ..Ready::new(SCENE.name(), SCENE.entry().title) }));
        }
        Notice::Started { brief, title, max, design } => {
            on_attack.set_value(Some(grade_brief(session, &brief, &title, max, design)))
        }
        Notice::Attacked(score) => _ = on_attack.get_value().map(|on_attack| on_attack.try_run(score)),
        Notice::Decided { brief, markdown, on_received } => {
            host.request(&Report::Decision { brief, markdown }, on_received);
        }
        Notice::Unreadable(says) => {
            host.report(&Problem { place: "address".to_owned(), wrong: Wrong::Link(says) }, &Value::Nothing);
        }
    });
    view! { <CanvasPage route=session.page host=Some(tell)/> }
}

/// Returns the handler for the brief's attacks. The best one counts, so experimenting never lowers a grade.
fn grade_brief(session: Session, brief: &str, title: &str, max: usize, design: Signal<SavedDesign>) -> Callback<Score> {
    let (keep, book) = (Keep::use_context(), Gradebook::new(session, SCENE.name(), SCENE.entry().title));
    let activity = book.activity.child(Kind::Brief, brief, title);
    EarlierWork::offer(Subject::Brief(brief.to_owned()));
    let (best_key, brief) = (flat::best_score_key(brief), brief.to_owned());
    let work = Signal::derive(move || flat::entries(&brief, &design.read()));
    let stored = move |key: &str| keep.read(key).and_then(|best| best.parse().ok()).unwrap_or(0_usize).min(max);
    let best = RwSignal::new(stored(&best_key));
    let grade = move |score| Grade { score, max, complete: score == max };
    book.report_attempts(SCENE, best_key.clone(), work, Signal::derive(move || grade(best.get())));
    let is_completed = StoredValue::new(false);
    Callback::new(move |attack: Score| {
        let (score, is_solved) = (attack.score, attack.solved);
        book.host.tell(&Report::Promises(attack));
        book.record("attempted", &activity, grade(score), None);
        if score > best.get_untracked() {
            best.set(score);
            keep.write(&best_key, &score.max(stored(&best_key)).to_string());
        }
        if is_solved && !is_completed.get_value() {
            is_completed.set_value(true);
            book.complete(&activity, grade(score), false);
        }
    })
}

//! The design canvas in a frame: what happens on it becomes messages to the host.

use leptos::prelude::*;

use super::address;
use super::host::Host;
use super::problem::{Problem, Wrong};
use super::received::Value;
use super::report::{Progress, Report};
use super::session::now_ms;
use super::statement::Statement;
use crate::canvas::{CanvasPage, Notice};
use crate::course::SceneId;
use crate::route::Route;

#[component]
pub(super) fn Canvas(host: Host, route: Signal<Route>) -> impl IntoView {
    let scene = SceneId::CANVAS;
    // When the brief was opened, until it is solved.
    let since_ms = StoredValue::new(None);
    let tell = Callback::new(move |notice| match notice {
        Notice::Opened { briefs } => {
            since_ms.set_value(Some(now_ms()));
            host.tell(&Report::Ready { scene, title: scene.entry().title, beats: briefs, end: 0 });
        }
        Notice::Attacked(score) => {
            let (questions, right, is_solved) = (score.total, score.points, score.solved);
            host.tell(&Report::Promises(score));
            if let Some(began_ms) = since_ms.get_value().filter(|_| is_solved) {
                since_ms.set_value(None);
                let progress = Progress { scene, beats: 1, seen: 1, questions, answered: questions, right };
                let statement = Statement::of(&progress, address::page_of(scene), (now_ms() - began_ms) / 1_000.0);
                host.tell(&Report::Completed { scene, statement: Box::new(statement) });
            }
        }
        Notice::Decided { brief, markdown } => host.tell(&Report::Decision { brief, markdown }),
        Notice::Unreadable(says) => {
            host.report(&Problem { place: "address".to_owned(), wrong: Wrong::Link(says) }, &Value::Nothing);
        }
    });
    let route = Signal::derive(move || route.with(address::place_in_lab));
    view! { <CanvasPage route host=Some(tell)/> }
}

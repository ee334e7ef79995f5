//! An author's mistake, shown where the picture would be.

use kafka_lab_content::figure::FigureError;
use leptos::prelude::*;

use super::problem::{Problem, Wrong};
use super::session::Session;
use super::words;
use web_drawing::sentence::with_code;

pub(super) fn mistake_view(session: Session, error: FigureError) -> AnyView {
    let FigureError { attribute, line, message } = error.clone();
    session.enter_without_stage();
    session.host.report_fatal(&Problem { place: format!("?{attribute}"), wrong: Wrong::Figure(error) });
    let heading = line.as_ref().map_or_else(|| words::in_attribute(attribute), |(number, _)| words::in_line(*number));
    view! {
        <div class="embed-mistake" role="alert">
            <h1>{with_code(&heading)}</h1>
            {line.map(|(_, text)| view! { <pre translate="no">{text}</pre> })}
            <p>{with_code(&message)}</p>
        </div>
    }
    .into_any()
}

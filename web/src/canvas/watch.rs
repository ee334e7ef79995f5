//! The run that breaks a promise, on the course's own stage.

use kafka_lab::design::Verdict;
use kafka_lab::event::EventKind;
use kafka_lab::frame::Terms;
use kafka_lab::link;
use kafka_lab::timeline::Run;
use leptos::prelude::*;

use super::board::{Board, focus_soon};
use super::words;
use crate::content::PracticeText;
use crate::player::Moment;
use crate::route::{Query, Route};
use crate::scene::{Lab, News, Picture};

#[component]
pub(super) fn Watch(board: Board, promise: String, verdict: Verdict) -> impl IntoView {
    let lab = Lab::new(verdict.script.as_deref().unwrap_or_default());
    let run = lab.lesson();
    lab.playback.seek(run.moment_of_mark(PracticeText::SHOW).map_or(Moment::START, Moment));
    lab.playback.keep_to(Terms::ALL.after_scene());
    let ends = verdict.steps.last().cloned().unwrap_or_default();
    lab.set_outcome(Callback::new(move |()| {
        let Moment(now) = lab.playback.moment().get();
        let ends = (now >= lab.lesson().len()).then(|| view! { <p class="outcome-first broken">{ends.clone()}</p> });
        let got = received(&lab.lesson(), now);
        Some(view! { {ends} <p>{(!got.is_empty()).then(|| words::received(&got))}</p> }.into_any())
    }));
    Effect::new(move |_| untrack(|| lab.playback.play_out()));
    window().scroll_to_with_x_and_y(0.0, 0.0);
    focus_soon(".canvas-watch h2");
    let sandbox = board.host.is_none().then(|| {
        let query = Query(vec![(link::RUN.to_owned(), link::write(&run, run.len()))]);
        view! { <a class="button" href=Route::Sandbox { query }.to_string()>{words::SANDBOX}</a> }
    });
    view! {
        <div class="scene canvas-watch">
            <article class="prose">
                <p class="kicker">{words::RUN}</p>
                <h2 tabindex="-1">{promise}</h2>
                <p class="canvas-bad">{verdict.says}</p>
                <ol>{verdict.steps.into_iter().map(|step| view! { <li>{step}</li> }).collect_view()}</ol>
                <p class="canvas-row">
                    <button class="button primary" type="button" on:click=move |_| board.close()>{words::BACK}</button>
                    {sandbox}
                </p>
                <p class="note">{words::SCALED_DOWN}</p>
            </article>
            <section class="stage-column" aria-label=crate::words::scene::STAGE>
                <Picture lab forking=None controls=true/>
                <News lab/>
            </section>
        </div>
    }
}

/// The records that consumers have got up to this moment. A stage shows where a consumer is, but not how it got there.
fn received(run: &Run, moment: usize) -> Vec<String> {
    let (mut sent, mut got) = (Vec::new(), Vec::new());
    for event in run.events().iter().take(moment) {
        match &event.kind {
            EventKind::RecordAccumulated { record, .. } => sent.push(record),
            EventKind::RecordsRead { records, .. } => {
                got.extend(records.iter().filter_map(|(_, name)| sent.iter().copied().find(|sent| sent.name == *name)));
            }
            _ => {}
        }
    }
    got.iter().map(|record| record.key.iter().chain(&record.value).cloned().collect::<Vec<_>>().join(" ")).collect()
}

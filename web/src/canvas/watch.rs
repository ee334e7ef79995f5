//! The run that breaks a promise, on the course's own stage.

use kafka_lab::design::Verdict;
use kafka_lab::link;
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
    Effect::new(move |_| untrack(|| lab.playback.play_out()));
    window().scroll_to_with_x_and_y(0.0, 0.0);
    focus_soon(".canvas-watch .primary");
    let sandbox = board.host.is_none().then(|| {
        let query = Query(vec![(link::RUN.to_owned(), link::write(&run, run.len()))]);
        view! { <a class="button-plain" href=Route::Sandbox { query }.to_string()>{words::SANDBOX}</a> }
    });
    view! {
        <div class="scene canvas-watch">
            <article class="prose">
                <p class="canvas-row">
                    <button class="button primary" type="button" on:click=move |_| board.close()>{words::BACK}</button>
                    {sandbox}
                </p>
                <p class="kicker">{words::RUN}</p>
                <h2>{promise}</h2>
                <p class="canvas-bad">{verdict.says}</p>
                <ol>{verdict.steps.into_iter().map(|step| view! { <li>{step}</li> }).collect_view()}</ol>
                <p class="note">{words::SCALED_DOWN}</p>
            </article>
            <section class="stage-column" aria-label=crate::words::scene::STAGE>
                <Picture lab forking=None controls=true/>
                <News lab/>
            </section>
        </div>
    }
}

//! Plays the run that breaks a promise on the cluster view.

use kafka_lab::design::{Replay, Verdict};
use kafka_lab::event::EventKind;
use kafka_lab::link;
use kafka_lab::timeline::Run;
use kafka_lab_sim::scenario::Scenario;
use leptos::prelude::*;

use super::board::Board;
use super::diagnosis::Guess;
use super::words;
use crate::platform::content::PracticeText;
use crate::platform::focus::focus_soon;
use crate::platform::history::close_on_back;
use crate::platform::route::{Query, Route};
use crate::widgets::cluster_player::{ClusterPlayer, Side};

/// Runs with more reads than this are about amounts, not about single records.
const RECEIVED_MAX: usize = 4;

#[derive(Clone)]
pub(super) struct Watched {
    pub promise: String,
    pub verdict: Verdict,
    /// The promise's index, if it is one of the brief's.
    pub index: Option<usize>,
}

impl Watched {
    /// Returns `None` if the verdict has no run. `about` is the id of the element that states the promise.
    pub(super) fn button(self, board: Board, about: &str) -> Option<AnyView> {
        self.verdict.script.as_ref()?;
        let id = format!("watch-{about}");
        let button = view! {
            <button class="canvas-link" type="button" id=id.clone() aria-describedby=about.to_owned()
                on:click=move |_| board.watch(self.clone(), id.clone())>{words::WATCH}</button>
        };
        Some(button.into_any())
    }
}

#[component]
pub(super) fn Watch(board: Board, watched: Watched) -> impl IntoView {
    let Watched { promise, verdict, index } = watched;
    close_on_back(move || board.close());
    // The design may have changed since its promises were attacked.
    let sizing = index.and(board.attacking.target.get_untracked()).unwrap_or_else(|| board.sizing.get_untracked());
    let check = index.and_then(|index| Some(board.promises.get_untracked().get(index)?.check.clone()));
    let Replay { script, steps, scale } = Replay::new(&sizing, check.as_ref(), &verdict)?;
    let script = Scenario::parse(&script).scenario;
    let (run, sides) = (script.play(), vec![Side::new("", &script)]);
    let records = Some(received(&run)).filter(|records| (1..=RECEIVED_MAX).contains(&records.len()));
    let cause = move || index.is_none_or(|index| board.is_revealed(index)).then(|| verdict.says.clone());
    window().scroll_to_with_x_and_y(0.0, 0.0);
    focus_soon(".canvas-watch h2");
    let sandbox = board.host.is_none().then(|| {
        let query = Query(vec![(link::RUN.to_owned(), link::write(&run, run.len()))]);
        view! { <a class="button" href=Route::Sandbox { query }.to_string()>{words::SANDBOX}</a> }
    });
    Some(view! {
        <div class="canvas-watch">
            <div class="prose">
                <p class="kicker">{words::RUN}</p>
                <h2 tabindex="-1">{promise}</h2>
            </div>
            <section aria-label=crate::platform::words::scene::STAGE>
                <ClusterPlayer sides start_at=PracticeText::SHOW autoplay=true/>
            </section>
            <div class="prose">
                <ol>{steps.into_iter().map(|step| view! { <li>{step}</li> }).collect_view()}</ol>
                {records.map(|records| view! { <p>{words::received(&records)}</p> })}
                <div>
                    {index.map(|index| view! { <Guess board index id="guess-watched".to_owned()/> })}
                    <p class="canvas-bad" role="status">{move || cause()}</p>
                </div>
                <p class="canvas-row">
                    <button class="button primary" type="button" on:click=move |_| board.close()>{words::BACK}</button>
                    {sandbox}
                </p>
                <p class="note">{scale.unwrap_or_else(|| words::SCALED_DOWN.to_owned())}</p>
            </div>
        </div>
    })
}

/// The records that consumers received, in order. The cluster view only counts them.
pub(super) fn received(run: &Run) -> Vec<String> {
    let (mut sent, mut got) = (Vec::new(), Vec::new());
    for event in run.events() {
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

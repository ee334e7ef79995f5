//! Plays the run that breaks a promise on the cluster view.

#[path = "../../../content/attack_replay.rs"]
mod words;

use kafka_lab_play::link;
use kafka_lab_sim::client::NodeIds;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::event::{ConsumerEvent, EventKind, ProducerEvent};
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use crate::cluster_player::{ClusterPlayer, Side};
use web_platform::content::PracticeText;
use web_platform::focus::focus_soon;
use web_platform::history::close_on_back;
use web_platform::links::Frame;
use web_platform::route::{Query, Route};

/// Runs with more reads than this are about amounts, not about single records.
const RECEIVED_MAX: usize = 4;

/// `back` labels the button that closes it.
#[component]
pub fn AttackReplay(
    title: String,
    /// The part before `mark show` only sets the cluster up.
    script: String,
    steps: Vec<String>,
    cause: String,
    /// The ids to show for brokers 1, 2, 3…
    #[prop(optional_no_strip)]
    node_ids: Option<NodeIds>,
    /// What the sandbox opens instead of this run.
    #[prop(optional_no_strip)]
    cluster: Option<Route>,
    back: &'static str,
    on_close: Callback<()>,
) -> impl IntoView {
    close_on_back(move || on_close.run(()));
    let script = node_ids.map_or_else(|| Script::parse(&script).script, |ids| Script::parse_renumbered(&script, ids));
    let (run, sides) = (Run::play(&script), vec![Side::new("", &script)]);
    let records = Some(received(&run)).filter(|records| (1..=RECEIVED_MAX).contains(&records.len()));
    window().scroll_to_with_x_and_y(0.0, 0.0);
    focus_soon(".canvas-watch h2");
    let sandbox = use_context::<Frame>().is_none().then(|| {
        let query = || Query(vec![(link::RUN.to_owned(), link::write(&run, run.len()))]);
        let (label, route) =
            cluster.map_or_else(|| (words::SANDBOX, Route::Sandbox { query: query() }), |it| (words::CLUSTER, it));
        view! { <a class="button" href=route.to_string()>{label}</a> }
    });
    view! {
        <div class="canvas-watch">
            <div class="prose">
                <p class="kicker">{words::RUN}</p>
                <h2 tabindex="-1">{title}</h2>
            </div>
            <section aria-label=web_platform::words::scene::STAGE>
                <ClusterPlayer sides start_at=PracticeText::SHOW autoplay=true/>
            </section>
            <div class="prose">
                <ol>{steps.into_iter().map(|step| view! { <li>{step}</li> }).collect_view()}</ol>
                {records.map(|records| view! { <p>{words::received(&records)}</p> })}
                <p class="canvas-bad">{cause}</p>
                <p class="canvas-row">
                    <button class="button primary" type="button" on:click=move |_| on_close.run(())>{back}</button>
                    {sandbox}
                </p>
                <p class="note">{words::SCALED_DOWN}</p>
            </div>
        </div>
    }
}

/// The records that consumers received, in order. The cluster view only counts them.
fn received(run: &Run) -> Vec<String> {
    let (mut sent, mut got) = (Vec::new(), Vec::new());
    for event in run.events() {
        match &event.kind {
            EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => sent.push(record),
            EventKind::Consumer(_, ConsumerEvent::RecordsRead { records, .. }) => {
                got.extend(records.iter().filter_map(|(_, name)| sent.iter().copied().find(|sent| sent.name == *name)));
            }
            _ => {}
        }
    }
    got.iter().map(|record| record.key.iter().chain(&record.value).cloned().collect::<Vec<_>>().join(" ")).collect()
}

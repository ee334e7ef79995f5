//! "Break my pipeline": every schedule of a program that reads, works and writes in transactions, with each of Kafka's
//! fences taken away in turn.

mod attack;
#[path = "../../../../../content/pipeline.rs"]
mod words;

use kafka_lab_analysis::words::counted;
use kafka_lab_sim::pipeline::{Found, Promise};
use leptos::prelude::*;

use self::attack::{Answer, Attack};
use web_platform::slices::Slices;
use web_platform::work::in_memory;
use web_playback::run::lab::Lab;
use web_widgets::controls::choice_button;

/// So many states are looked at before the page may draw again.
const STATES_AT_ONCE: usize = 40;

/// The most failures that a run can be given. With three, the answer takes minutes.
const FAULTS_MOST: u8 = 2;

/// What is known so far, and the search that adds to it. Whoever reads on while it searches finds it here again.
#[derive(Clone, Copy, Default)]
struct Answers {
    rows: RwSignal<Vec<Answer>>,
    slices: Slices,
}

/// Plays the run that breaks a promise.
type Watch = Callback<(Attack, Found)>;

#[component]
pub(crate) fn Pipeline(lab: Lab) -> impl IntoView {
    let faults = RwSignal::new(1);
    let answers @ Answers { rows, .. } = in_memory();
    let is_searching = Signal::derive(move || rows.read().iter().any(|row| !row.is_complete));
    let search = move |_| {
        answers.search(faults.get_untracked());
        web_widgets::scroll::look_at(".beat.open .pipeline > .primary", ".pipeline-attacks");
    };
    // Here, not in a row: rows are drawn anew while the search goes on.
    let told = RwSignal::new((String::new(), String::new()));
    let outcome = Callback::new(move |()| told.with(|(said, causes)| verdict(lab, said, causes)));
    let watch = Callback::new(move |(attack, found): (Attack, Found)| {
        told.set((format!("{}: {}", attack.name(), attack::broken(found.promise)), attack::causes(attack, &found)));
        lab.open(&found.script.to_string(), true);
        lab.outcome.set(Some(outcome));
    });
    let choices = (1..=FAULTS_MOST).map(|count| choice_button("button", count, faults, count));
    view! {
        <div class="pipeline">
            {super::choice_row(words::FAULTS, choices.collect())}
            <button class="button primary" type="button" on:click=search>
                {move || if is_searching.get() { words::SEARCHING } else { words::SEARCH }}
            </button>
            <p class="note">{words::PROMISES} " " {words::NOTE}</p>
            <div role="status" aria-busy=move || is_searching.get().to_string()>
                {move || rows.with(|rows| matrix(watch, rows))}
            </div>
            <p class="note">{words::NOT_MODELLED}</p>
        </div>
    }
}

impl Answers {
    /// Searches each pipeline in turn.
    fn search(self, faults: u8) {
        self.rows.set(Attack::ALL.map(Answer::to).to_vec());
        let mut searches = Attack::ALL.into_iter().map(move |attack| attack.search(faults)).enumerate().peekable();
        self.slices.run(move || {
            let Some((row, search)) = searches.peek_mut() else { return false };
            let has_more = search.work(STATES_AT_ONCE);
            self.rows.write()[*row].learn(search, !has_more);
            has_more || searches.next().is_some()
        });
    }
}

/// Each pipeline with its promises.
fn matrix(watch: Watch, rows: &[Answer]) -> Option<AnyView> {
    let attacks = rows.iter().map(|answer| {
        let promises = Promise::ALL.map(|promise| {
            view! { <div><dt>{attack::name_of(promise)}</dt><dd>{cell(watch, answer, promise)}</dd></div> }
        });
        let states = counted(u64::try_from(answer.states).unwrap_or(u64::MAX));
        view! {
            <li>
                <p>
                    <strong>{answer.attack.name()}</strong> " "
                    <span class="note">{states} " " {words::STATES}</span>
                </p>
                <dl>{promises.into_iter().collect_view()}</dl>
            </li>
        }
    });
    let list =
        || view! { <ol class="pipeline-attacks" aria-label=words::LIST>{attacks.collect_view()}</ol> }.into_any();
    (!rows.is_empty()).then(list)
}

/// What the run has come to, once it was shown to its end.
fn verdict(lab: Lab, said: &str, causes: &str) -> Option<AnyView> {
    let is_over = lab.playback.is_at_end();
    let (said, causes) = (said.to_owned(), causes.to_owned());
    is_over.then(|| view! { <p class="outcome-first broken">{said}</p><p>{causes}</p> }.into_any())
}

/// What has become of a promise: a run that breaks it can be watched.
fn cell(watch: Watch, answer: &Answer, promise: Promise) -> AnyView {
    match answer.broken.iter().find(|found| found.promise == promise) {
        Some(found) => {
            let (found, attack, (_, steps)) = (found.clone(), answer.attack, found.cost);
            let play = move |_| watch.run((attack, found.clone()));
            let label = format!("{}, {}: {}. {}", attack::name_of(promise), attack.name(), words::BROKEN, words::WATCH);
            let title = format!("{} {steps} {}", words::WATCH, words::STEPS);
            view! {
                <button class="button pipeline-broken" type="button" aria-label=label title=title on:click=play>
                    {words::BROKEN}
                </button>
            }
            .into_any()
        }
        None if answer.is_complete => view! { <span>{words::KEPT}</span> }.into_any(),
        None => view! { <span class="note">{words::OPEN}</span> }.into_any(),
    }
}

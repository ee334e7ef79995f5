//! "Break my pipeline": every schedule of a program that reads, works and writes in transactions, with each of Kafka's
//! fences taken away in turn.

mod attack;
#[path = "../../../../../content/pipeline.rs"]
mod words;

use gloo_timers::callback::Timeout;
use kafka_lab::pipeline::{Found, PipelineSearch, Promise};
use kafka_lab::words::counted;
use leptos::prelude::*;
use send_wrapper::SendWrapper;

use self::attack::{Answer, Attack};
use crate::playback::run::lab::Lab;

/// So many states are looked at before the page may draw again.
const STATES_AT_ONCE: usize = 40;

/// The most failures that a run can be given. With three, the answer takes minutes.
const FAULTS_MOST: u8 = 2;

/// What is known so far, and which search may add to it. Whoever reads on while it searches finds it here again.
#[derive(Clone, Default)]
struct Answers {
    rows: ArcRwSignal<Vec<Answer>>,
    /// The number of the search that was begun last. An older one stops.
    latest: ArcRwSignal<u32>,
}

/// Plays the run that breaks a promise.
type Watch = Callback<(Attack, Found)>;

thread_local!(static ANSWERS: Answers = Answers::default());

#[component]
pub(crate) fn Pipeline(lab: Lab) -> impl IntoView {
    let faults = RwSignal::new(1);
    let answers = ANSWERS.with(Answers::clone);
    let known = answers.rows.clone();
    let is_searching = Signal::derive(move || known.with(|rows| rows.iter().any(|row| !row.is_complete)));
    let rows = answers.rows.clone();
    let search = move |_| {
        answers.rows.set(Attack::ALL.map(Answer::to).to_vec());
        answers.latest.update(|latest| *latest += 1);
        crate::widgets::scroll::look_at(".beat.open .pipeline > .primary", ".pipeline-attacks");
        answers.clone().go_on(answers.latest.get_untracked(), 0, Attack::ALL[0].search(faults.get_untracked()));
    };
    // Here, not in a row: rows are drawn anew while the search goes on.
    let told = RwSignal::new((String::new(), String::new()));
    let outcome = Callback::new(move |()| told.with(|(said, causes)| verdict(lab, said, causes)));
    let watch = Callback::new(move |(attack, found): (Attack, Found)| {
        told.set((format!("{}: {}", attack.name(), attack::broken(found.promise)), attack::causes(attack, &found)));
        lab.open(&found.script.to_string(), true);
        lab.set_outcome(outcome);
    });
    let choices = (1..=FAULTS_MOST).map(|count| {
        let is_chosen = move || faults.get() == count;
        view! {
            <button class="button" type="button" aria-pressed=move || is_chosen().to_string()
                on:click=move |_| faults.set(count)>
                {count}
            </button>
        }
    });
    view! {
        <div class="pipeline">
            <div class="deployment-choice" role="group" aria-label=words::FAULTS>
                <span>{words::FAULTS}</span>
                {choices.collect_view()}
            </div>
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
    /// Looks at some more states, shows what is known, and lets the page breathe.
    fn go_on(self, number: u32, row: usize, mut search: PipelineSearch) {
        let slice = Timeout::new(0, move || {
            if self.latest.get_untracked() != number {
                return;
            }
            let has_more = search.work(STATES_AT_ONCE);
            self.rows.update(|rows| {
                if let Some(answer) = rows.get_mut(row) {
                    answer.learn(&search, !has_more);
                }
            });
            if has_more {
                self.go_on(number, row, search);
            } else if let Some(next) = Attack::ALL.get(row + 1) {
                let faults = search.most_faults();
                self.go_on(number, row + 1, next.search(faults));
            }
        });
        SendWrapper::new(slice).take().forget();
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
    let is_over = lab.playback.moment().get() >= lab.playback.end().get();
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

//! What opens the course: programs that all talk to each other, and the same programs with a log in the middle. The
//! learner sets how many there are; the picture is counted out from that.

use kafka_lab_play::toy::{GoalState, Site};
use leptos::prelude::*;

use super::controls::{Dial, dial};
use super::{Effort, Opener};
use web_drawing::caption::publish_caption;
use web_drawing::pictures::integration::{Integration, integration_view};
use web_platform::signals::on_change;
use web_platform::words::wires as words;
use web_playback::player::words::programs;

const MOST: usize = 9;
const CONNECTIONS_MAX: usize = 20;

pub(super) fn stage(opener: Opener) -> AnyView {
    let (writers, readers, has_log) = (RwSignal::new(5), RwSignal::new(6), RwSignal::new(false));
    let connections = move || if has_log.get() { writers.get() + readers.get() } else { writers.get() * readers.get() };
    let state = Signal::derive(move || Integration {
        writers: &programs::WRITERS[..writers.get()],
        readers: &programs::READERS[..readers.get()],
        log: has_log.get().then_some(programs::LOG),
    });
    let caption = move || match (connections(), has_log.get()) {
        (1, _) => words::ONE.to_owned(),
        (count, true) => format!("{count}{}", words::WITH_LOG),
        (count, false) => format!("{count}{}", words::WITHOUT_LOG),
    };
    publish_caption(caption);
    Effect::new(move |before: Option<()>| {
        let (programs, connections) = (writers.get() + readers.get(), connections());
        opener.effort.write_value().moves += usize::from(before.is_some());
        opener.goal.update(|state| *state = Some(goal(state.take(), programs, connections)));
    });
    let demonstrate = move |_| {
        opener.effort.set_value(Effort::DEMONSTRATION);
        writers.set(MOST);
        readers.set(MOST);
        has_log.set(true);
    };
    on_change(move || opener.demonstrations.get(), demonstrate);
    view! {
        <section class="stage-column toy" aria-label=words::LABEL>
            <figure class="stage">
                <div class="toy-area">
                    <div class="toy-box">{integration_view(words::LABEL, state)}</div>
                    <div class="toy-row">
                        {count(words::WRITERS, Site::Writer, writers)}
                        <button class="button" type="button" on:click=move |_| has_log.update(|has| *has = !*has)>
                            {move || if has_log.get() { words::TAKE_OUT } else { words::PUT_IN }}
                        </button>
                        {count(words::READERS, Site::Readers, readers)}
                    </div>
                </div>
                <figcaption class="stage-caption"><span role="status">{move || caption()}</span></figcaption>
            </figure>
        </section>
    }
    .into_any()
}

/// What was ticked `before` stays so.
#[must_use]
pub fn goal(before: Option<GoalState>, programs: usize, connections: usize) -> GoalState {
    let mut goal = before.unwrap_or_else(|| GoalState::open(words::TASKS));
    let has_all = programs == 2 * MOST;
    for (task, is_met) in goal.tasks.iter_mut().zip([has_all, has_all && connections < CONNECTIONS_MAX]) {
        task.is_done |= is_met;
    }
    if goal.is_won() {
        words::WON.clone_into(&mut goal.note);
    }
    goal
}

fn count(label: &str, site: Site, count: RwSignal<usize>) -> AnyView {
    dial(Dial {
        label: label.to_owned(),
        site,
        values: (1..=MOST).map(|it| it.to_string()).collect(),
        position: Signal::derive(move || count.get() - 1),
        acts_on_release: false,
        turn: Callback::new(move |to: usize| count.set(to + 1)),
    })
}

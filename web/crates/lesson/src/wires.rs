//! What opens the course: programs that all talk to each other, and the same programs with a log in the middle. The
//! learner sets how many there are; the picture is counted out from that.

use leptos::prelude::*;

use web_drawing::pictures::integration::{Integration, integration_view};
use web_platform::words::hook::WON;
use web_platform::words::wires as words;
use web_playback::player::words::programs;

const MOST: u8 = 9;
const CONNECTIONS_MAX: u32 = 20;

#[component]
pub(crate) fn Wires(button: String, onward: ViewFn) -> impl IntoView {
    let (writers, readers) = (RwSignal::new(5_u8), RwSignal::new(6_u8));
    let has_log = RwSignal::new(false);
    let connections = move || {
        let (writers, readers) = (u32::from(writers.get()), u32::from(readers.get()));
        if has_log.get() { writers + readers } else { writers * readers }
    };
    let state = Signal::derive(move || Integration {
        writers: &programs::WRITERS[..writers.get().into()],
        readers: &programs::READERS[..readers.get().into()],
        log: has_log.get().then_some(programs::LOG),
    });
    let told = move || match (connections(), has_log.get()) {
        (1, _) => words::ONE.to_owned(),
        (count, true) => format!("{count}{}", words::WITH_LOG),
        (count, false) => format!("{count}{}", words::WITHOUT_LOG),
    };
    let is_won = move || (writers.get(), readers.get()) == (MOST, MOST) && connections() < CONNECTIONS_MAX;
    let verdict = move || is_won().then(|| view! { <p class="is-won">{WON}</p> {onward.run()} });
    view! {
        <section class="stage-column hook" aria-label=words::LABEL>
            <p class="hook-goal">{words::GOAL}</p>
            <div class="hook-controls">
                <Count label=words::WRITERS count=writers/>
                <Count label=words::READERS count=readers/>
                <button class="button primary hook-demo" type="button"
                    on:click=move |_| has_log.update(|has| *has = !*has)>
                    {move || if has_log.get() { words::TAKE_OUT.to_owned() } else { button.clone() }}
                </button>
            </div>
            <p class="hook-outcome" role="status">{move || told()}</p>
            <figure class="stage wires">{integration_view(words::LABEL, state)}</figure>
            <div class="hook-foot"><div class="hook-verdict" role="status">{verdict}</div></div>
        </section>
    }
}

/// How many programs of a kind there are.
#[component]
fn Count(label: &'static str, count: RwSignal<u8>) -> impl IntoView {
    let typed = move |event| {
        if let Ok(number) = event_target_value(&event).parse::<u8>() {
            count.set(number.clamp(1, MOST));
        }
    };
    view! {
        <label class="hook-key">
            {label}
            <input type="range" min="1" max=MOST.to_string() prop:value=move || count.get().to_string()
                on:input=typed/>
            <span class="data">{move || count.get()}</span>
        </label>
    }
}

//! "Go to": an offset, a time, a key, a producer.

use kafka_lab_analysis::words::counted;
use kafka_lab_inspect::inspect::{Sought, read_time, side_name};
use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::reading::Reading;
use super::words;

#[component]
pub(super) fn GoTo(reading: Reading) -> impl IntoView {
    let kind = RwSignal::new(0_usize);
    let wanted = RwSignal::new(String::new());
    let side = RwSignal::new(0_u8);
    let kinds = words::KINDS.iter().enumerate();
    let kinds = kinds.map(|(place, (name, _))| view! { <option value=place.to_string()>{*name}</option> });
    let go = move |event: SubmitEvent| {
        event.prevent_default();
        match sought(kind.get_untracked(), &wanted.get_untracked()) {
            Ok(sought) => reading.find(side.get_untracked(), sought),
            Err(said) => reading.notice.set(Some(said)),
        }
    };
    let expected = move || format!("{}{}.", words::EXPECTED, words::KINDS[kind.get()].1);
    view! {
        <div>
            <form class="segments-go" on:submit=go>
                <span>{words::GO_TO}</span>
                <select aria-label=words::GO_TO
                    on:change=move |event| kind.set(event_target_value(&event).parse().unwrap_or(0))>
                    {kinds.collect_view()}
                </select>
                <input type="text" autocomplete="off" spellcheck="false" aria-label=words::WANTED
                    aria-describedby="segments-expected" on:input=move |event| wanted.set(event_target_value(&event))/>
                {reading.are_two().then(|| view! { <span>{words::IN} " " <Sides side label=words::IN/></span> })}
                <button class="button" type="submit">{words::GO}</button>
                <span class="note" id="segments-expected">{move || expected()}</span>
            </form>
            <Looking reading/>
        </div>
    }
}

/// Where two folders are open, in which of them.
#[component]
pub(super) fn Sides(side: RwSignal<u8>, #[prop(optional)] label: Option<&'static str>) -> impl IntoView {
    let options = [0_u8, 1].map(|side| view! { <option value=side.to_string()>{side_name(side)}</option> });
    view! {
        <select aria-label=label on:change=move |event| side.set(event_target_value(&event).parse().unwrap_or(0))>
            {options.collect_view()}
        </select>
    }
}

/// How far a search has come, and the way to give it up.
#[component]
fn Looking(reading: Reading) -> impl IntoView {
    let far = move || reading.looking.get().map(|at| format!("{} {}", words::LOOKING, counted(at)));
    view! {
        <Show when=move || reading.looking.with(Option::is_some)>
            <p class="segments-paging">
                {move || far()}
                <button class="button" type="button" on:click=move |_| reading.stop_looking()>
                    {words::STOP_LOOKING}
                </button>
            </p>
        </Show>
    }
}

/// What was typed, as something to look for; or what was expected.
fn sought(kind: usize, typed: &str) -> Result<Sought, String> {
    let number = || typed.trim().replace([',', '_'], "").parse::<i64>().ok();
    let sought = match kind {
        0 => number().filter(|offset| *offset >= 0).map(Sought::Offset),
        1 => read_time(typed).map(Sought::Time),
        2 => Some(typed).filter(|key| !key.is_empty()).map(|key| Sought::Key(key.to_owned())),
        _ => number().map(Sought::Producer),
    };
    let (name, expected) = words::KINDS.get(kind).copied().unwrap_or_default();
    sought.ok_or_else(|| format!("Invalid {name}: \u{201c}{typed}\u{201d}. {}{expected}.", words::EXPECTED))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_typed_is_understood_or_what_was_expected_is_said() {
        assert_eq!(sought(0, " 1,024 "), Ok(Sought::Offset(1024)));
        assert_eq!(sought(1, "1970-01-02"), Ok(Sought::Time(86_400_000)));
        assert_eq!(sought(2, " a"), Ok(Sought::Key(" a".to_owned())));
        assert_eq!(sought(3, "4000"), Ok(Sought::Producer(4000)));
        for (kind, typed) in [(0, "-1"), (0, "x"), (1, "soon"), (2, ""), (3, "p1")] {
            let said = sought(kind, typed).expect_err("not understood");
            assert!(said.contains("Expected") && said.contains(words::KINDS[kind].0), "{said}");
        }
    }
}

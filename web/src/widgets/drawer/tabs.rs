//! The tabs of the drawer, as WAI-ARIA describes them: arrows move between them, the panel follows.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;

use super::bytes::Bytes;
use super::code::Code;
use super::metrics::Metrics;
use super::script::ScriptPanel;
use super::space_time::SpaceTime;
use super::story::Story;
use super::why::Why;
use crate::drawing::stage::Subject;
use crate::platform::words::drawer as words;
use crate::playback::run::lab::Lab;
use crate::widgets::compare::Differences;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Tab {
    Story,
    Why,
    Bytes,
    Code,
    Script,
    SpaceTime,
    Metrics,
    /// While there are two runs to compare.
    Differences,
}

impl Tab {
    const ALL: [(Tab, &str, &str); 8] = [
        (Tab::Story, "story", words::STORY),
        (Tab::Why, "why", words::WHY),
        (Tab::Bytes, "bytes", words::BYTES),
        (Tab::Code, "code", words::CODE),
        (Tab::Script, "script", words::SCRIPT),
        (Tab::SpaceTime, "space-time", words::SPACE_TIME),
        (Tab::Metrics, "metrics", words::METRICS),
        (Tab::Differences, "differences", words::DIFFERENCES),
    ];

    /// Those that there are now.
    fn there(two_runs: bool) -> impl Iterator<Item = (Tab, &'static str, &'static str)> {
        Tab::ALL.into_iter().filter(move |(tab, _, _)| two_runs || *tab != Tab::Differences)
    }

    fn name(self) -> &'static str {
        Tab::ALL.iter().find(|(tab, _, _)| *tab == self).map_or("", |(_, name, _)| name)
    }

    /// The tab so many places further on, around the end.
    fn turned(self, by: isize, two_runs: bool) -> Tab {
        let there: Vec<Tab> = Tab::there(two_runs).map(|(tab, _, _)| tab).collect();
        let at = there.iter().position(|tab| *tab == self).unwrap_or(0).checked_add_signed(by);
        let at = at.unwrap_or(there.len() - 1) % there.len();
        there[at]
    }
}

/// The tabs and the panel of the chosen one.
#[component]
pub fn Drawer(lab: Lab, in_sandbox: bool) -> impl IntoView {
    let tab = RwSignal::new(Tab::Story);
    let sheet_open = RwSignal::new(false);
    Effect::new(move |_| {
        tab.track();
        to_the_top();
    });
    // Who clicks a thing on the stage wants to know about it.
    Effect::new(move |before: Option<Option<Subject>>| {
        let chosen = lab.playback.selected.get();
        let is_to_act = lab.playback.is_selected_to_act.try_update_value(std::mem::take).unwrap_or_default();
        let is_new = chosen.is_some() && before.is_some_and(|before| before != chosen);
        if is_new && !is_to_act && tab.get_untracked() == Tab::Story {
            tab.set(Tab::Why);
        }
        chosen
    });
    Effect::new(move |before: Option<u32>| {
        let now = lab.wanted();
        // The request can come before the drawer has loaded.
        if before.unwrap_or(0) != now {
            tab.set(Tab::Why);
            sheet_open.set(true);
            come_into_view();
        }
        now
    });
    let two_runs = Memo::new(move |_| lab.compared_with().is_some());
    Effect::new(move |_| {
        if !two_runs.get() && tab.get() == Tab::Differences {
            tab.set(Tab::Story);
        }
    });
    let panel = move || match tab.get() {
        Tab::Story => view! { <Story lab in_sandbox/> }.into_any(),
        Tab::Why => view! { <Why lab/> }.into_any(),
        Tab::Bytes => view! { <Bytes lab/> }.into_any(),
        Tab::Code => view! { <Code lab/> }.into_any(),
        Tab::Script => view! { <ScriptPanel lab/> }.into_any(),
        Tab::SpaceTime => view! { <SpaceTime lab to_why=Callback::new(move |()| tab.set(Tab::Why))/> }.into_any(),
        Tab::Metrics => view! { <Metrics lab/> }.into_any(),
        Tab::Differences => view! { <Differences lab/> }.into_any(),
    };
    // All panels but the differences speak of one run.
    let of_one = move || lab.is_comparing() && tab.get() != Tab::Differences;
    view! {
        <section class="drawer" class:sheet-open=move || sheet_open.get() class:asked=move || tab.get() != Tab::Story
            aria-label=words::LABEL>
            <button class="button drawer-open" type="button" aria-expanded=move || sheet_open.get().to_string()
                on:click=move |_| sheet_open.update(|open| *open = !*open)>
                {move || if sheet_open.get() { words::CLOSE } else { words::OPEN }}
            </button>
            <div class="drawer-sheet">
                <TabList tab two_runs/>
                <Show when=of_one><p class="note drawer-of">{words::OF_YOURS}</p></Show>
                <div class="drawer-panel" id="drawer-panel" role="tabpanel" tabindex="0"
                    aria-labelledby=move || format!("tab-{}", tab.get().name())>
                    {move || panel()}
                </div>
            </div>
        </section>
    }
}

#[component]
fn TabList(tab: RwSignal<Tab>, two_runs: Memo<bool>) -> impl IntoView {
    let on_key = move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => tab.get_untracked().turned(1, two_runs.get_untracked()),
            "ArrowLeft" => tab.get_untracked().turned(-1, two_runs.get_untracked()),
            "Home" => Tab::Story,
            "End" => Tab::Story.turned(-1, two_runs.get_untracked()),
            _ => return,
        };
        event.prevent_default();
        // The arrows of the transport must not hear it too.
        event.stop_propagation();
        tab.set(next);
        focus_tab(next);
    };
    let one = move |(this, name, label)| {
        view! {
            <button type="button" role="tab" id=format!("tab-{name}") aria-controls="drawer-panel"
                aria-selected=move || (tab.get() == this).to_string()
                tabindex=move || if tab.get() == this { "0" } else { "-1" }
                on:click=move |_| {
                    tab.set(this);
                    come_into_view();
                }>
                {label}
            </button>
        }
    };
    view! {
        <div class="tabs" role="tablist" aria-label=words::LABEL on:keydown=on_key>
            <For each=move || Tab::there(two_runs.get()) key=|(_, name, _)| *name children=one/>
        </div>
    }
}

/// Another panel is read from its beginning.
fn to_the_top() {
    if let Some(panel) = document().get_element_by_id("drawer-panel") {
        panel.set_scroll_top(0);
    }
}

/// Under a high picture the drawer lies out of sight: whoever asks for a panel is shown it.
fn come_into_view() {
    request_animation_frame(|| {
        let Ok(Some(column)) = document().query_selector(".stage-column") else { return };
        column.set_scroll_top(column.scroll_height());
    });
}

fn focus_tab(tab: Tab) {
    let button = document().get_element_by_id(&format!("tab-{}", tab.name()));
    if let Some(button) = button.and_then(|button| button.dyn_into::<web_sys::HtmlElement>().ok()) {
        // A tab that can't take the focus is still selected.
        let _ = button.focus();
    }
}

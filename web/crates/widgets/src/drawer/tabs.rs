//! The drawer's tabs and their panels.

use leptos::prelude::*;

use super::bytes::Bytes;
use super::code::Code;
use super::metrics::Metrics;
use super::script::ScriptPanel;
use super::space_time::SpaceTime;
use super::story::Story;
use super::why::Why;
use crate::compare::Differences;
use crate::controls::TabList;
use web_drawing::pictures::stage::Subject;
use web_platform::dom::find;
use web_platform::words::drawer as words;
use web_playback::run::lab::Lab;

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
    fn there(two_runs: bool) -> Vec<(Tab, &'static str)> {
        let tabs = Tab::ALL.into_iter().map(|(tab, _, label)| (tab, label));
        tabs.filter(|(tab, _)| two_runs || *tab != Tab::Differences).collect()
    }

    fn id(self) -> String {
        format!("tab-{}", Tab::ALL.iter().find(|(tab, _, _)| *tab == self).map_or("", |(_, name, _)| name))
    }
}

/// The tabs and the panel of the chosen one.
#[component]
pub fn Drawer(lab: Lab, in_sandbox: bool) -> impl IntoView {
    let tab = RwSignal::new(Tab::Story);
    let sheet_open = RwSignal::new(false);
    Effect::new(move |_| {
        tab.track();
        // Another panel is read from its beginning.
        find("#drawer-panel").inspect(|panel| panel.set_scroll_top(0));
    });
    // Who clicks a thing on the stage wants to know about it.
    Effect::new(move |before: Option<Option<Subject>>| {
        let chosen = lab.playback.selected.get();
        let is_new = chosen.is_some() && before.is_some_and(|before| before != chosen);
        if is_new && tab.get_untracked() == Tab::Story {
            tab.set(Tab::Why);
        }
        chosen
    });
    Effect::new(move |before: Option<u32>| {
        let now = lab.wanted.get();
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
                <TabList tabs=Signal::derive(move || Tab::there(two_runs.get())) selected=tab id_of=Tab::id
                    panel_id="drawer-panel" label=words::LABEL on_click=come_into_view/>
                <Show when=of_one><p class="note drawer-of">{words::OF_YOURS}</p></Show>
                <div class="drawer-panel" id="drawer-panel" role="tabpanel" tabindex="0"
                    aria-labelledby=move || tab.get().id()>
                    {move || panel()}
                </div>
            </div>
        </section>
    }
}

/// Under a high picture the drawer lies out of sight: whoever asks for a panel is shown it.
fn come_into_view() {
    request_animation_frame(|| _ = find(".stage-column").map(|column| column.set_scroll_top(column.scroll_height())));
}

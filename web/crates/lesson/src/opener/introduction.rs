//! One screen has no room for both a scene's title and its toy's goal. So the title comes first, and the toy waits.

use leptos::prelude::*;

use super::Opener;
use web_platform::animation::wants_motion;
use web_platform::build::IS_PRERENDER;
use web_platform::events::{closest, use_window_event};
use web_platform::focus::catch_focus;
use web_platform::signals::{on_change, set_if_changed};
use web_platform::words::opener as words;
use web_widgets::one_screen::is_one_screen;

/// A handle that is copied freely.
#[derive(Clone, Copy)]
pub struct Introduction {
    opener: Opener,
    is_open: RwSignal<bool>,
}

impl Introduction {
    /// It lasts until its button is pressed or the toy is used.
    #[must_use]
    pub fn new(opener: Opener) -> Self {
        // A prerendered page leaves it to the style sheet.
        let is_open = RwSignal::new(IS_PRERENDER || is_one_screen());
        if is_one_screen() {
            opener.is_playing.set(false);
        }
        on_change(move || opener.is_playing.get(), move |_| set_if_changed(is_open, false));
        let end_if_in_toy = move |event: &web_sys::Event| {
            if is_open.get_untracked() && closest(event, ".toy").is_some() {
                is_open.set(false);
                opener.is_playing.update(|is_playing| *is_playing |= wants_motion());
            }
        };
        use_window_event(leptos::ev::click, move |event| end_if_in_toy(&event));
        use_window_event(leptos::ev::input, move |event| end_if_in_toy(&event));
        Introduction { opener, is_open }
    }

    /// The style sheet shows the title in place of the goal for as long as this button is there.
    pub fn start_button(self) -> AnyView {
        let start = move |_| {
            self.opener.is_playing.set(true);
            catch_focus(".toy-pause, .toy-row input");
        };
        let button = move || {
            view! { <button class="button primary toy-start" type="button" on:click=start>{words::START}</button> }
        };
        (move || self.is_open.get().then(button)).into_any()
    }
}

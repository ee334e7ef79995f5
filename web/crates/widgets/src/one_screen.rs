//! In a narrow window, a stop is one screen and its text scrolls by itself. The layout is in `style/one_screen.css`.

use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use web_platform::dom::{find, find_all, matches_media, observe_scrolling, observe_size};
use web_platform::events::use_window_event;
use web_platform::signals::set_if_changed;
use web_platform::words::scene as words;

/// As in the style sheet.
const NARROW: &str = "(max-width: 68rem)";
/// The text's own margin doesn't count as more text.
const SLACK_PX: i32 = 10;
/// A text that overflows its area by this much can have the picture's room.
const LONG_TEXT_PX: i32 = 500;
/// A page of text starts with the last lines of the one before.
const OVERLAP_PX: i32 = 48;

/// Whether the window is one in which the course's pages are one screen.
#[must_use]
pub fn is_one_screen() -> bool {
    matches_media(NARROW) && find("[data-presenting]").is_none()
}

/// [`is_one_screen`], as the window changes size.
#[must_use]
pub fn use_one_screen() -> Signal<bool> {
    let is_so = RwSignal::new(is_one_screen());
    use_window_event(leptos::ev::resize, move |_| set_if_changed(is_so, is_one_screen()));
    is_so.into()
}

/// The box that the text scrolls in, while the page is one screen. A tall opener's text has none.
#[must_use]
pub fn text_area() -> Option<Element> {
    if !is_one_screen() {
        return None;
    }
    find(".one-screen > .prose").filter(|text| text.client_width() > 0)
}

/// Goes back to the text's first line.
pub fn rewind_text() {
    text_area().inspect(|text| text.set_scroll_top(0));
}

fn turn_page(pages: i32) {
    if let Some(text) = text_area() {
        let page_px = (text.client_height() - OVERLAP_PX).max(OVERLAP_PX / 2);
        text.set_scroll_top(text.scroll_top() + pages * page_px);
    }
}

/// Goes at the end of the text. It shows that there is more, and turns the page for those who can't scroll it.
/// `is_expanded` is set while a long text has taken the picture's room.
#[component]
pub fn TextCues(#[prop(optional)] is_expanded: RwSignal<bool>) -> impl IntoView {
    let node = NodeRef::<Div>::new();
    let [has_earlier, has_more, is_long] = [false; 3].map(RwSignal::new);
    let measure = move || {
        let Some(text) = text_area() else { return };
        set_if_changed(is_long, text.scroll_height() - text.client_height() > LONG_TEXT_PX);
        set_if_changed(has_earlier, text.scroll_top() > SLACK_PX);
        set_if_changed(has_more, text.scroll_height() - text.client_height() - text.scroll_top() > SLACK_PX);
    };
    Effect::new(move |_| {
        let Some(text) = node.get().and_then(|node| node.parent_element()) else { return };
        observe_scrolling(&text, Box::new(move |_| measure()));
        find_all(&text, ":scope > *").iter().chain([&text]).for_each(|part| observe_size(part, Box::new(measure)));
    });
    // The Tab key and screen readers scroll the text by themselves.
    view! {
        <div class="text-cues" class:has-more=has_more class:is-expanded=is_expanded aria-hidden="true" node_ref=node>
            <button class="text-cue is-room" type="button" tabindex="-1"
                hidden=move || !is_long.get() && !is_expanded.get()
                on:click=move |_| is_expanded.update(|is| *is = !*is)>
                {move || if is_expanded.get() { words::SHOW_PICTURE } else { words::MORE_ROOM }}
            </button>
            <button class="text-cue is-up" type="button" tabindex="-1" hidden=move || !has_earlier.get()
                on:click=move |_| turn_page(-1)>"\u{2191}"</button>
            <button class="text-cue" type="button" tabindex="-1" hidden=move || !has_more.get()
                on:click=move |_| turn_page(1)>"\u{2193}"</button>
        </div>
    }
}

//! Lets Back close a view, such as a replay, by giving it a history entry at its page's address.
//!
//! An entry can't be deleted, so one whose view is gone is skipped. An entry's state is only a set of flags.

use std::cell::{Cell, RefCell};

use gloo_timers::callback::Timeout;
use leptos::prelude::*;
use wasm_bindgen::prelude::*;

use super::events::use_window_event;
use super::worker::part;
use crate::build::IS_BROWSER;

const VIEW: u8 = 1;
/// Another page was opened from this view.
const HAS_NEXT: u8 = 2;
/// The reader has changed what the address opened.
const EDITED: u8 = 4;

#[wasm_bindgen]
extern "C" {
    type History;
    #[wasm_bindgen(thread_local_v2, js_name = history)]
    static HISTORY: History;
    #[wasm_bindgen(method, getter)]
    fn state(this: &History) -> JsValue;
    #[wasm_bindgen(method, catch, js_name = pushState)]
    fn push_state(this: &History, flags: u8, title: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch, js_name = replaceState)]
    fn replace_state(this: &History, flags: u8, title: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(method)]
    fn go(this: &History, steps: i32);
    #[wasm_bindgen(method, setter = scrollRestoration)]
    fn set_scroll_restoration(this: &History, mode: &str);
}

type Close = Box<dyn FnOnce()>;

thread_local! {
    /// What closes each open view. Views inside each other share one entry.
    static VIEWS: RefCell<Vec<(u32, Close)>> = RefCell::default();
    static NEXT_ID: Cell<u32> = const { Cell::new(0) };
    /// Whether the next `popstate` is our own doing.
    static IS_TRAVERSING: Cell<bool> = const { Cell::new(false) };
}

pub fn is_framed() -> bool {
    IS_BROWSER && window().parent().ok().flatten().is_some_and(|parent| parent != window())
}

/// A frame's history is its host's.
fn owns_history() -> bool {
    IS_BROWSER && !is_framed()
}

/// Call it once, in the root component.
pub fn use_history() {
    if !owns_history() {
        return;
    }
    let address = || window().location().hash().unwrap_or_default();
    let previous = RefCell::new(address());
    // Unless this is a reload, the reader may have come back from another site.
    if ["performance", "navigation", "type"].into_iter().fold(JsValue::from(window()), |it, name| part(&it, name)) == 1
    {
        reconcile();
    } else {
        arrive(false);
    }
    use_window_event(leptos::ev::Custom::<web_sys::Event>::new("popstate"), move |_| {
        if !IS_TRAVERSING.take() {
            VIEWS.take().into_iter().for_each(|(_, close)| close());
        }
        arrive(previous.replace(address()) == address());
    });
}

/// Makes Back call `close`, for as long as the current component exists.
pub fn close_on_back(close: impl FnOnce() + 'static) {
    if !owns_history() {
        return;
    }
    let id = NEXT_ID.replace(NEXT_ID.get() + 1);
    VIEWS.with_borrow_mut(|views| views.push((id, Box::new(close))));
    reconcile();
    on_cleanup(move || {
        VIEWS.with_borrow_mut(|views| views.retain(|(other, _)| *other != id));
        // The same click may yet follow a link or open another view.
        Timeout::new(0, reconcile).forget();
    });
}

fn arrive(is_from_same_address: bool) {
    if !has(VIEW) {
        Timeout::new(0, reconcile).forget();
    } else if is_from_same_address && has(HAS_NEXT) {
        HISTORY.with(|history| history.go(1));
    } else {
        if !is_from_same_address {
            add(HAS_NEXT);
        }
        reconcile();
    }
}

/// Moves to a view's entry if a view is open, and off it otherwise.
fn reconcile() {
    HISTORY.with(|history| match (VIEWS.with_borrow(|views| !views.is_empty()), has(VIEW)) {
        _ if IS_TRAVERSING.get() => {}
        (true, false) => {
            // Closing a view moves the focus, and the browser mustn't scroll away from that.
            history.set_scroll_restoration("manual");
            _ = history.push_state(flags() | VIEW, "");
        }
        (false, true) => {
            IS_TRAVERSING.set(true);
            history.go(-1);
        }
        (false, false) => history.set_scroll_restoration("auto"),
        (true, true) => {}
    });
}

/// Lets a reload or a return to this entry be told from opening its address again.
pub fn mark_edited() {
    add(EDITED);
}

pub fn is_edited() -> bool {
    has(EDITED)
}

fn flags() -> u8 {
    HISTORY.with(History::state).as_f64().unwrap_or_default() as u8
}

fn has(flag: u8) -> bool {
    flags() & flag != 0
}

fn add(flag: u8) {
    if owns_history() && !has(flag) {
        _ = HISTORY.with(|history| history.replace_state(flags() | flag, ""));
    }
}

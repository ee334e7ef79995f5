//! Keeps a lesson's prose and controls in view beside or below the stage.

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use crate::playback::run::lab::Lab;

/// Who left the lesson goes on in the step that was left.
pub(crate) fn back_to_lesson(lab: Lab) {
    lab.back_to_lesson();
    request_animation_frame(focus_beat);
}

/// So much of what can be done is seen at least.
const SEEN_PX: f64 = 240.0;

/// On narrow screens what can be done stands under the stage, at the page's top: who reads further down is taken there.
pub(crate) fn look_at_acts() {
    let acts = document().query_selector(".acting").ok().flatten();
    let Some(top) = acts.map(|acts| acts.get_bounding_client_rect().top()) else { return };
    let covered = covered_px();
    if top < covered {
        window().scroll_by_with_x_and_y(0.0, top - covered);
    }
    // On wide ones it stands below the stage, in a column that scrolls by itself.
    let height = window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(f64::MAX);
    if let Some(column) = document().query_selector(".stage-column").ok().flatten().filter(|_| top > height - SEEN_PX) {
        #[expect(clippy::cast_possible_truncation, reason = "pixels of a page")]
        column.set_scroll_top(column.scroll_top() + (top - height + SEEN_PX) as i32);
    }
}

/// The open step's heading gets the focus, so that who reads with the ears hears where they are, and comes into view.
pub(crate) fn focus_beat() {
    use wasm_bindgen::JsCast;
    look_at_stage();
    // The scene's beginning is the top of the page.
    let Some(heading) = open_heading() else { return window().scroll_to_with_x_and_y(0.0, 0.0) };
    if let Some(heading) = heading.dyn_ref::<web_sys::HtmlElement>() {
        let options = web_sys::FocusOptions::new();
        options.set_prevent_scroll(true);
        // A heading that can't be focused is still there to be read.
        let _ = heading.focus_with_options(&options);
    }
    let (top, covered) = (heading.get_bounding_client_rect().top(), covered_px());
    let height = window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(f64::MAX);
    let step = document().query_selector(".beat.open").ok().flatten();
    let is_cut_off = step.is_some_and(|step| step.get_bounding_client_rect().bottom() > height);
    if top < covered || top > height * MOST_OF_THE_WINDOW || is_cut_off {
        window().scroll_by_with_x_and_y(0.0, top - covered - HEADING_GAP_PX);
    }
    keep_uncovered(covered, FOLLOWS);
}

/// The picture is what counts next: nothing that is under it stays scrolled over it.
pub(crate) fn look_at_stage() {
    if let Some(column) = document().query_selector(".stage-column").ok().flatten() {
        column.set_scroll_top(0);
    }
}

fn open_heading() -> Option<web_sys::Element> {
    document().query_selector(".beat.open h2").ok().flatten()
}

/// How far down something lies over the prose: on narrow screens the stage, on wide ones the header.
pub(crate) fn covered_px() -> f64 {
    let find = |selector| document().query_selector(selector).ok().flatten();
    let bounds =
        [".header", ".stage-top"].into_iter().filter_map(find).map(|element| element.get_bounding_client_rect());
    bounds.filter(|bounds| bounds.left() <= 1.0).map(|bounds| bounds.bottom()).fold(0.0, f64::max)
}

/// Where something lies over the page's lower end: on phones the transport.
pub(crate) fn covered_from_px() -> f64 {
    let height = window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(f64::MAX);
    let transport = document().query_selector(".transport").ok().flatten().map(|bar| bar.get_bounding_client_rect());
    let is_over = |bounds: &web_sys::DomRect| bounds.left() <= 1.0 && bounds.bottom() >= height - 1.0;
    transport.filter(is_over).map_or(height, |bounds| bounds.top())
}

/// Scrolls on to the end of the last of these as far as the first one stays in view, or back to the first. What has
/// come between them, or over them, is laid out one frame later. Who has read on past them is left alone.
pub(crate) fn look_at(first: &'static str, last: &'static str) {
    scroll_to(first, last, f64::MIN);
}

/// A part of the open step has come late, and may have pushed its end out of the window. Never scrolls back.
pub(crate) fn make_room() {
    // Whatever is read now stays in view: the sentences before a question, or else the whole step.
    const BEFORE_QUESTION: &str = ".beat.open .piece + .piece:has(+ .ask)";
    let has_pieces = document().query_selector(BEFORE_QUESTION).ok().flatten().is_some();
    scroll_to(if has_pieces { BEFORE_QUESTION } else { ".beat.open h2" }, ".beat.open", 0.0);
}

fn scroll_to(first: &'static str, last: &'static str, least_px: f64) {
    let look = move || {
        let bounds = |selector| Some(document().query_selector(selector).ok()??.get_bounding_client_rect());
        let (Some(first), Some(last)) = (bounds(first), bounds(last)) else { return };
        if first.bottom() < 0.0 {
            return;
        }
        let above = first.top() - covered_px() - HEADING_GAP_PX;
        let below = last.bottom() - covered_from_px() + HEADING_GAP_PX;
        let by = below.max(0.0).min(above).max(least_px);
        if by.abs() >= 1.0 {
            window().scroll_by_with_x_and_y(0.0, by);
        }
    };
    request_animation_frame(move || request_animation_frame(look));
}

/// The stage over the prose grows while its parts come, and would cover a heading that stood under it. A reader who has
/// scrolled on is left alone.
fn keep_uncovered(covered: f64, times: usize) {
    let again = move || {
        let Some(top) = open_heading().map(|heading| heading.get_bounding_client_rect().top()) else { return };
        let now = covered_px();
        if top < covered {
            return;
        }
        if top < now {
            window().scroll_by_with_x_and_y(0.0, top - now - HEADING_GAP_PX);
        }
        if let Some(left) = times.checked_sub(1) {
            keep_uncovered(now, left);
        }
    };
    Timeout::new(FOLLOWS_AFTER_MS, again).forget();
}

const FOLLOWS: usize = 4;

const FOLLOWS_AFTER_MS: u32 = 200;

/// A heading further down than this has too little of its text in view.
const MOST_OF_THE_WINDOW: f64 = 0.5;

/// What stays free above a heading that was scrolled to.
const HEADING_GAP_PX: f64 = 16.0;

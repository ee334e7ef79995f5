//! Keeps a lesson's prose and controls in view beside or below the stage.

use gloo_timers::callback::Timeout;
use leptos::prelude::*;

use web_platform::dom::{bounds_of, find, matches_media, window_height};
use web_platform::events::use_window_event;
use web_platform::focus::focus_without_scrolling;
use web_platform::signals::set_if_changed;
use web_playback::run::lab::Lab;

/// Who left the lesson goes on in the step that was left.
pub fn back_to_lesson(lab: Lab) {
    lab.back_to_lesson();
    request_animation_frame(focus_beat);
}

/// Keeps `is_wide` equal to whether the style sheets put the stage beside the prose.
pub fn track_two_columns(is_wide: RwSignal<bool>) {
    let measure = move || set_if_changed(is_wide, matches_media("(min-width: 68.01rem)"));
    measure();
    use_window_event(leptos::ev::resize, move |_| measure());
}

/// So much of what can be done is seen at least.
const SEEN_PX: f64 = 240.0;

/// On narrow screens what can be done stands under the stage, at the page's top: who reads further down is taken there.
pub fn look_at_acts() {
    let Some(top) = bounds_of(".acting").map(|acts| acts.top()) else { return };
    let (covered, height) = (covered_px(), window_height());
    if top < covered {
        window().scroll_by_with_x_and_y(0.0, top - covered);
    }
    // On wide ones it stands below the stage, in a column that scrolls by itself.
    if let Some(column) = find(".stage-column").filter(|_| top > height - SEEN_PX) {
        #[expect(clippy::cast_possible_truncation, reason = "pixels of a page")]
        column.set_scroll_top(column.scroll_top() + (top - height + SEEN_PX) as i32);
    }
}

/// The open step's heading gets the focus, so that who reads with the ears hears where they are, and comes into view.
pub fn focus_beat() {
    look_at_stage();
    // The scene's beginning is the top of the page.
    let Some(heading) = find(OPEN_HEADING) else { return window().scroll_to_with_x_and_y(0.0, 0.0) };
    focus_without_scrolling(&heading);
    let (top, covered, height) = (heading.get_bounding_client_rect().top(), covered_px(), window_height());
    let is_cut_off = bounds_of(".beat.open").is_some_and(|step| step.bottom() > covered_from_px());
    if top < covered || top > height * MOST_OF_THE_WINDOW || is_cut_off {
        window().scroll_by_with_x_and_y(0.0, top - covered - HEADING_GAP_PX);
    }
    // In a low window the stage takes the whole height, once the header has scrolled away.
    if let Some(stage) = bounds_of(".stage-top").filter(|stage| stage.bottom() > height + 1.0) {
        window().scroll_by_with_x_and_y(0.0, stage.top());
    }
    keep_uncovered(covered, FOLLOWS);
}

/// The picture is what counts next: nothing that is under it stays scrolled over it.
pub fn look_at_stage() {
    find(".stage-column").inspect(|column| column.set_scroll_top(0));
}

/// How far down something lies over the prose: on narrow screens the stage, on wide ones the header.
pub fn covered_px() -> f64 {
    let bounds = [".header", ".stage-top"].into_iter().filter_map(bounds_of);
    bounds.filter(|bounds| bounds.left() <= 1.0).map(|bounds| bounds.bottom()).fold(0.0, f64::max)
}

/// Where something lies over the page's lower end: the column's buttons, or on phones the transport.
pub(crate) fn covered_from_px() -> f64 {
    let (bars, height) =
        ([".transport", ".one-step .beat-controls"].into_iter().filter_map(bounds_of), window_height());
    let is_over = |bounds: &web_sys::DomRect| bounds.left() <= 1.0 && bounds.bottom() >= height - 1.0;
    bars.filter(is_over).map(|bounds| bounds.top()).fold(height, f64::min)
}

/// Scrolls on to the end of the last of these as far as the first one stays in view, or back to the first. What has
/// come between them, or over them, is laid out one frame later. Who has read on past them is left alone.
pub fn look_at(first: &'static str, last: &'static str) {
    scroll_to(first, last, f64::MIN);
}

/// Like [`look_at`], but it never scrolls back.
pub fn look_ahead(first: &'static str, last: &'static str) {
    scroll_to(first, last, 0.0);
}

/// A part of the open step has come late, and may have pushed its end out of the window. Never scrolls back.
pub fn make_room() {
    // Whatever is read now stays in view: the sentences before a question, or else the whole step.
    const BEFORE_QUESTION: &str = ".beat.open .piece + .piece:has(+ .ask)";
    look_ahead(if find(BEFORE_QUESTION).is_some() { BEFORE_QUESTION } else { OPEN_HEADING }, ".beat.open");
}

fn scroll_to(first: &'static str, last: &'static str, least_px: f64) {
    let look = move || {
        let (Some(first), Some(last)) = (bounds_of(first), bounds_of(last)) else { return };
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
        let Some(top) = bounds_of(OPEN_HEADING).map(|heading| heading.top()) else { return };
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

const OPEN_HEADING: &str = ".beat.open h2";
const FOLLOWS: usize = 4;

const FOLLOWS_AFTER_MS: u32 = 200;

/// A heading further down than this has too little of its text in view.
const MOST_OF_THE_WINDOW: f64 = 0.5;

/// What stays free above a heading that was scrolled to.
const HEADING_GAP_PX: f64 = 16.0;

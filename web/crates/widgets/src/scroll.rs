//! Keeps a lesson's prose and controls in view. On one screen the text scrolls, and elsewhere the window.

use leptos::prelude::*;

use web_platform::dom::{bounds_of, find, window_height};
use web_platform::focus::focus_without_scrolling;
use web_playback::run::lab::Lab;

use crate::one_screen::{is_one_screen, text_area};

/// Who left the lesson goes on in the step that was left.
pub fn back_to_lesson(lab: Lab) {
    lab.back_to_lesson();
    request_animation_frame(focus_beat);
}

/// So much of what can be done is seen at least.
const SEEN_PX: f64 = 240.0;

/// On narrow screens what can be done stands under the stage, at the page's top: who reads further down is taken there.
pub fn look_at_acts() {
    let Some(top) = bounds_of(".acting").map(|acts| acts.top()).filter(|_| text_area().is_none()) else { return };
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
    let heading = find(OPEN_HEADING);
    heading.iter().for_each(focus_without_scrolling);
    if let Some(text) = text_area() {
        return text.set_scroll_top(0);
    }
    // The scene's beginning is the top of the page.
    let Some(heading) = heading else { return window().scroll_to_with_x_and_y(0.0, 0.0) };
    let (top, covered, height) = (heading.get_bounding_client_rect().top(), covered_px(), window_height());
    let is_cut_off = bounds_of(".beat.open").is_some_and(|step| step.bottom() > covered_from_px());
    if top < covered || top > height * MOST_OF_THE_WINDOW || is_cut_off {
        scroll_by(top - covered - HEADING_GAP_PX);
    }
}

/// Moves the text up by this much.
pub fn scroll_by(px: f64) {
    match text_area() {
        Some(text) => text.scroll_by_with_x_and_y(0.0, px),
        None => window().scroll_by_with_x_and_y(0.0, px),
    }
}

/// The picture is what counts next: nothing that is under it stays scrolled over it.
pub fn look_at_stage() {
    find(".stage-column").inspect(|column| column.set_scroll_top(0));
}

/// How far down something lies over the prose: on narrow screens the stage, on wide ones the header.
pub fn covered_px() -> f64 {
    if let Some(text) = text_area() {
        return text.get_bounding_client_rect().top();
    }
    let bounds = [".header", ".stage-top"].into_iter().filter_map(bounds_of);
    bounds.filter(|bounds| bounds.left() <= 1.0).map(|bounds| bounds.bottom()).fold(0.0, f64::max)
}

/// Where something lies over the page's lower end: the column's buttons, or on phones the transport.
pub(crate) fn covered_from_px() -> f64 {
    if let Some(text) = text_area() {
        return text.get_bounding_client_rect().bottom();
    }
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

/// Like [`look_at`], but it never scrolls back. On one screen, the text stays at its first line.
pub fn look_ahead(first: &'static str, last: &'static str) {
    if !is_one_screen() {
        scroll_to(first, last, 0.0);
    }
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
        if first.bottom() < 0.0 && text_area().is_none() {
            return;
        }
        let gap = if text_area().is_some() { TEXT_AREA_GAP_PX } else { HEADING_GAP_PX };
        let above = first.top() - covered_px() - gap;
        let below = last.bottom() - covered_from_px() + gap;
        let by = below.max(0.0).min(above).max(least_px);
        if by.abs() >= 1.0 {
            scroll_by(by);
        }
    };
    request_animation_frame(move || request_animation_frame(look));
}

const OPEN_HEADING: &str = ".beat.open h2";

/// A heading further down than this has too little of its text in view.
const MOST_OF_THE_WINDOW: f64 = 0.5;

/// What stays free above a heading that was scrolled to.
const HEADING_GAP_PX: f64 = 16.0;
/// Any more would show half of the line before.
const TEXT_AREA_GAP_PX: f64 = 6.0;

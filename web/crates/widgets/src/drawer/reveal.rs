//! Keeps the line that matters in view in the drawer's panel.

use leptos::prelude::*;
use web_sys::Element;

use web_platform::dom::{find, window_height};

/// Scrolls the panel, and only the panel, so that this line can be seen.
pub(super) fn reveal(line: &'static str) {
    // A panel that was just opened has its lines one frame later.
    request_animation_frame(move || request_animation_frame(move || scroll_to(line)));
}

fn scroll_to(line: &str) {
    let (Some(panel), Some(line)) = (find("#drawer-panel"), find(line)) else { return };
    // It is the last one, with as many before it as there is room for.
    panel.set_scroll_top(0);
    let (panel_box, line_box) = (panel.get_bounding_client_rect(), line.get_bounding_client_rect());
    // Under a high picture the panel's lower end is out of sight.
    let mut by = line_box.bottom() + CLEAR_PX - panel_box.bottom().min(window_height());
    if by <= 0.0 {
        return;
    }
    let top = panel_box.top() + CLEAR_PX;
    // No line is cut at the top: the first one that would be whole begins there.
    let from_top = |item: &Element| item.get_bounding_client_rect().top() - top;
    let before = std::iter::successors(Some(line), Element::previous_element_sibling);
    let whole = before.map(|item| from_top(&item)).take_while(|from_top| *from_top >= by);
    by = whole.last().unwrap_or(by);
    // Whole pixels are enough to scroll by.
    #[expect(clippy::cast_possible_truncation, reason = "a panel is never 2^31 pixels high")]
    panel.set_scroll_top(by.ceil() as i32);
}

/// What stays free above and below the line.
const CLEAR_PX: f64 = 4.0;

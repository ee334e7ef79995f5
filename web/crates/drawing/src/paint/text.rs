//! Measuring text without a browser. A style sheet may make any label bold, so that is how all are measured.

use super::advances::SANS;
use super::shape::{Anchor, Bounds, Line, TextStyle};

/// The width of a character of IBM Plex Mono, in ems.
const ADVANCE_EM: f64 = 0.6;
/// Above and below the baseline, in ems: what the letters reach, not the line's full height.
const ASCENT_EM: f64 = 0.78;
const DESCENT_EM: f64 = 0.22;

#[must_use]
pub fn width_px(text: &str, style: TextStyle) -> f64 {
    text.chars().map(|letter| advance_em(letter, style)).sum::<f64>() * style.size_px()
}

fn advance_em(letter: char, style: TextStyle) -> f64 {
    match letter {
        // Chinese, Japanese and Korean letters and pictures come from another typeface.
        '\u{2e80}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}' | '\u{ff00}'..='\u{ff60}' | '\u{1f000}'..='\u{3ffff}' => 1.2,
        _ if style.is_monospace() => ADVANCE_EM,
        ' '..='~' => f64::from(SANS[letter as usize - 0x20]) / 1_000.0,
        '·' | '\u{a0}' | '’' => 0.36,
        '…' | '—' | '←'..='↔' => 0.88,
        _ => 0.68,
    }
}

/// The box that a line of text covers.
#[must_use]
pub fn bounds(line: &Line) -> Bounds {
    let width = width_px(&line.text, line.style);
    let x = match line.anchor {
        Anchor::Start => line.at.x,
        Anchor::Middle => line.at.x - width / 2.0,
        Anchor::End => line.at.x - width,
    };
    let size = line.style.size_px();
    Bounds { x, y: line.at.y - ASCENT_EM * size, width, height: (ASCENT_EM + DESCENT_EM) * size }
}

/// The text if it fits into `width`, else as much of its beginning as fits with "…" after it.
#[must_use]
pub fn elide(text: &str, style: TextStyle, width: f64) -> String {
    // Control characters would be drawn as boxes or not at all; foreign records may hold any.
    let clean: String = text.chars().map(|c| if c.is_control() { '·' } else { c }).collect();
    if width_px(&clean, style) <= width + 0.01 {
        return clean;
    }
    let mut taken_em = advance_em('…', style);
    let fits = |letter: &char| {
        taken_em += advance_em(*letter, style);
        taken_em * style.size_px() <= width
    };
    let mut head: String = clean.chars().take_while(fits).collect();
    head.push('…');
    head
}

/// The text in two, if it is wider than `width`: broken after the last "_", "-", "." or blank that fits.
#[must_use]
pub fn broken(text: &str, style: TextStyle, width: f64) -> (&str, &str) {
    let fits = |(at, _): &(usize, char)| width_px(text[..=*at].trim_end(), style) <= width;
    let is_joint = |(_, c): &(usize, char)| matches!(c, '_' | '-' | '.' | ' ');
    let joint = || text.char_indices().filter(is_joint).take_while(fits).last();
    match joint().filter(|_| width_px(text, style) > width) {
        Some((at, _)) => text.split_at(at + 1),
        None => (text, ""),
    }
}

/// The text on up to three lines. Whatever still doesn't fit is elided.
pub fn wrap(mut text: &str, style: TextStyle, width: f64) -> Vec<String> {
    let mut lines = Vec::new();
    while !text.is_empty() {
        let (head, rest) = if lines.len() < 2 { broken(text, style, width) } else { (text, "") };
        lines.push(elide(head.trim_end(), style, width));
        text = rest;
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_text_stays() {
        assert_eq!(elide("ada", TextStyle::Small, 40.0), "ada");
    }

    #[test]
    fn a_long_text_keeps_its_beginning_and_fits() {
        let elided = elide("customer-000194", TextStyle::Small, 40.0);
        assert_eq!(elided, "cust…");
        assert!(width_px(&elided, TextStyle::Small) <= 40.0);
    }

    #[test]
    fn no_width_at_all_leaves_the_sign_that_something_is_there() {
        assert_eq!(elide("ada", TextStyle::Small, 0.0), "…");
    }

    #[test]
    fn letters_of_any_script_are_never_cut_in_two() {
        assert_eq!(elide("łóżko-żółte", TextStyle::Offset, 30.0), "łóż…");
    }

    #[test]
    fn wide_letters_take_two_places() {
        let elided = elide("日本語のテキスト", TextStyle::Small, 40.0);
        assert_eq!(elided, "日本…");
        assert!(width_px(&elided, TextStyle::Small) <= 40.0);
    }

    #[test]
    fn a_name_is_broken_where_its_parts_join() {
        let style = TextStyle::SmallValue;
        let room = width_px("__consumer_offse", style);
        assert_eq!(broken("__consumer_offsets-0", style, room), ("__consumer_", "offsets-0"));
        assert_eq!(broken("partition 0", style, room), ("partition 0", ""));
        assert_eq!(broken("łóżko żółte i białe", style, room), ("łóżko żółte i ", "białe"));
        assert_eq!(broken("averyverylongname", style, room), ("averyverylongname", ""));
    }

    #[test]
    fn control_characters_are_shown_as_dots() {
        assert_eq!(elide("a\nb\0", TextStyle::Small, 99.0), "a·b·");
    }
}

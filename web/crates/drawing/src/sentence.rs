//! A sentence of the core as text whose nouns wear their colours.

use std::ops::Range;

use kafka_lab_analysis::words::{Sentence, Span, clock};
use kafka_lab_model::ids::Tick;
use leptos::prelude::*;

use web_platform::content::{Inline, noun_class};

/// The sentence, its nouns in their colours.
#[must_use]
pub fn sentence(sentence: Sentence) -> AnyView {
    let spans = sentence.spans.into_iter().map(|span| match span {
        Span::Plain(words) => with_identifiers(&words),
        Span::Noun(noun, words) => view! { <span class=noun_class(noun)>{with_identifiers(&words)}</span> }.into_any(),
    });
    spans.collect_view().into_any()
}

/// A moment of the run as the transport says it.
#[must_use]
pub fn seconds(tick: Tick) -> String {
    clock(tick)
}

/// Text whose lines don't break inside "10 s", "broker 3" or "KIP-101".
pub fn unbroken(text: &str) -> AnyView {
    let runs = runs(text).into_iter().map(|(run, is_whole)| match is_whole {
        true => view! { <span class="whole">{run.to_owned()}</span> }.into_any(),
        false => with_identifiers(run),
    });
    runs.collect_view().into_any()
}

/// Text in which a translator leaves settings, file names and error codes as they are.
pub fn with_identifiers(text: &str) -> AnyView {
    let (mut pieces, mut end) = (Vec::new(), 0);
    for range in identifiers(text) {
        pieces.push(text[end..range.start].to_owned().into_any());
        end = range.end;
        pieces.push(view! { <span translate="no">{text[range].to_owned()}</span> }.into_any());
    }
    let rest = text[end..].to_owned();
    // As one element, it is laid out like plain text in a flex container too.
    if pieces.is_empty() { rest.into_any() } else { view! { <span>{pieces}{rest}</span> }.into_any() }
}

/// Where the text has words such as `acks`, `linger.ms`, `key=ada` or `REQUEST_TIMED_OUT`.
fn identifiers(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_letter = |letter: char| letter.is_ascii_alphanumeric();
    text.split_ascii_whitespace().map(move |word| word.trim_matches(|it| !is_letter(it))).filter_map(move |word| {
        let name = word.split_once(['.', '=', '_']).map(|(name, _)| name);
        let is_identifier = name.is_some_and(|name| name.len() > 1 && name.ends_with(char::is_alphabetic));
        let start = word.as_ptr().addr() - text.as_ptr().addr();
        (is_identifier || word == "acks").then_some(start..start + word.len())
    })
}

/// A sentence from the core, in which backticks mark code.
pub fn with_code(sentence: &str) -> AnyView {
    let pieces = sentence.split('`').enumerate().map(|(index, piece)| match index % 2 {
        0 => unbroken(piece),
        _ => view! { <code translate="no">{piece.to_owned()}</code> }.into_any(),
    });
    pieces.collect_view().into_any()
}

/// Spans of which only code and links are marked up.
pub fn code_spans(spans: &[Inline]) -> AnyView {
    let spans = spans.iter().map(|span| match span {
        Inline::Code(code) => view! { <code translate="no">{code.clone()}</code> }.into_any(),
        Inline::Link { address, text } => web_platform::links::prose_link(address, text.clone()),
        other => with_identifiers(other.text()),
    });
    spans.collect_view().into_any()
}

/// Words that stay with the number after them.
const NUMBERED: [&str; 5] = ["KIP-", "Broker ", "broker ", "epoch ", "offset "];

/// The text in runs, each with whether it stays on one line.
fn runs(mut text: &str) -> Vec<(&str, bool)> {
    let mut runs = Vec::new();
    let ends_word = |rest: &str| !rest.starts_with(|next: char| next.is_ascii_alphabetic());
    let whole_at = |text: &str| {
        let name = NUMBERED.into_iter().find_map(|name| text.strip_prefix(name));
        let number = name.unwrap_or(text);
        let rest = number.trim_start_matches(|digit: char| digit.is_ascii_digit());
        let unit = || [" s", " ms"].into_iter().find_map(|unit| rest.strip_prefix(unit).filter(|rest| ends_word(rest)));
        let rest = name.map(|_| rest).or_else(unit).filter(|_| rest.len() < number.len())?;
        Some(text.len() - rest.len())
    };
    while let Some((at, length)) = text.char_indices().find_map(|(at, _)| Some((at, whole_at(&text[at..])?))) {
        runs.extend([(&text[..at], false), (&text[at..at + length], true)]);
        text = &text[at + length..];
    }
    runs.push((text, false));
    runs.retain(|(run, _)| !run.is_empty());
    runs
}

#[cfg(test)]
mod tests {
    use super::{identifiers, runs};

    #[test]
    fn settings_and_error_codes_are_told_from_words_and_numbers() {
        let text = "With acks=all (or acks), e.g. after 1.5 s, it fails: NOT_ENOUGH_REPLICAS. Raise linger.ms.";
        let found: Vec<_> = identifiers(text).map(|range| &text[range]).collect();
        assert_eq!(found, ["acks=all", "acks", "NOT_ENOUGH_REPLICAS", "linger.ms"]);
    }

    #[test]
    fn a_time_and_a_proposals_name_stay_on_one_line() {
        let expected = [("After ", false), ("30 s", true), (", 2 steps (", false), ("KIP-101", true), (")", false)];
        assert_eq!(runs("After 30 s, 2 steps (KIP-101)"), expected);
    }
}

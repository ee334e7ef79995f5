//! Makes the random choices in a script's template.

use crate::sample::Draws;

pub(super) fn pick<'a>(draws: &mut Draws, choices: &[&'a str]) -> &'a str {
    choices[draws.below(choices.len() as u64) as usize]
}

/// Replaces each `{a|b}` with one of its choices, from the inside out.
pub(super) fn make_choices(draws: &mut Draws, mut text: String) -> String {
    while let Some(open) = text.rfind('{') {
        let close = open + text[open..].find('}').expect("braces are balanced");
        let choice = pick(draws, &text[open + 1..close].split('|').collect::<Vec<_>>()).to_owned();
        text.replace_range(open..=close, &choice);
    }
    text
}

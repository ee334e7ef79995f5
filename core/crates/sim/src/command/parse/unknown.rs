//! Explains an option that its command doesn't take: not simulated, misplaced, misspelled or repeated.

use super::{Arguments, Expected, Problem, aliases};
use crate::command::features::settings::BrokerFeatures;
use crate::command::features::{is_dormant, is_unsupported};
use crate::command::reference::{has_option, option_names};
use crate::command::version::VERSION_WITHOUT_DEFAULT_TOPIC;
use crate::command::words::WORDS;
use crate::command::{BrokerConfig, Timings};

/// Every setting of Kafka 4.3.1, followed by its scopes: `b`roker, `c`onsumer, `p`roducer and `t`opic. The table in
/// `settings` would be several times the size in the app, and isn't complete.
const KAFKA_SETTINGS: &str = include_str!("kafka-settings.txt");

const NO_SPACES: Expected = Expected::Rule("an option as name=value, without spaces around the `=`");

/// The settings that Kafka has for whatever this command configures.
fn kafka_settings(verb: &str) -> impl Iterator<Item = &'static str> {
    let wanted: &[char] = match verb {
        "cluster" => &['b', 't'],
        "topic" | "config" => &['t'],
        "producer" => &['p'],
        "consumer" | "share-consumer" => &['c'],
        _ => &[],
    };
    let rows = if wanted.is_empty() { "" } else { KAFKA_SETTINGS }.lines().filter_map(|row| row.split_once(' '));
    rows.filter(move |(_, scopes)| scopes.contains(wanted)).map(|(name, _)| name)
}

fn known_names(verb: &str) -> impl Iterator<Item = &'static str> {
    option_names(verb).chain(aliases(verb).map(|(alias, _)| alias)).chain(kafka_settings(verb))
}

/// The commands that an option belongs on.
pub(super) fn commands_with(name: &str) -> impl Iterator<Item = &'static str> {
    let has = move |verb: &str| known_names(verb).any(|known| known == name);
    WORDS.iter().copied().filter(move |verb| has(verb) && !(*verb == "share-consumer" && has("consumer")))
}

/// Removes the options that the command doesn't take, with a problem for each.
pub(super) fn remove(verb: &str, rest: &mut Arguments, version: u32, brokers: Option<BrokerFeatures>) -> Vec<Problem> {
    let is_tracing = rest.trace.is_some();
    let is_too_new = |name: &str| {
        version < VERSION_WITHOUT_DEFAULT_TOPIC
            && (name == BrokerConfig::AUTO_CREATE
                || Timings::NAMES.contains(&name) && !is_tracing
                || brokers.is_some_and(|it| is_dormant(verb, name, it)))
    };
    let mut problems = Vec::new();
    for token in std::mem::take(&mut rest.tokens) {
        match token.name.as_deref() {
            Some("") => problems.push(Problem { found: "=".to_owned(), ..*rest.wrong(&token, NO_SPACES) }),
            // The value is left out of the message, because it could be a password.
            Some(name) if !has_option(verb, name) || is_too_new(name) || is_unsupported(name, &token.text) => {
                problems.push(Problem { found: name.to_owned(), ..*rest.wrong(&token, diagnose(verb, name)) });
            }
            Some(name) if rest.has(name) => problems.push(*rest.wrong(&token, Expected::SingleValue)),
            _ => rest.tokens.push(token),
        }
    }
    problems
}

fn diagnose(verb: &str, name: &str) -> Expected {
    if kafka_settings(verb).any(|known| known == name) || (verb == "cluster" && name.starts_with("listener.name.")) {
        return Expected::SimulatedSetting;
    }
    // `partition` is an option elsewhere, but on a `topic` line it is a slip.
    let plural = option_names(verb).find(|known| known.trim_end_matches('s') == name.trim_end_matches('s'));
    if plural.is_none() && commands_with(name).next().is_some() {
        return Expected::OtherCommand;
    }
    Expected::KnownOption { nearest: nearest(name, known_names(verb)) }
}

/// The candidate that a word is most likely a misspelling or an abbreviation of.
pub(super) fn nearest(word: &str, candidates: impl Iterator<Item = &'static str>) -> Option<&'static str> {
    let word = word.to_ascii_lowercase().replace('_', ".");
    let limit = (word.len() / 3).clamp(1, 3);
    let score = |known: &str| {
        let distance = (word.len().abs_diff(known.len()) <= limit).then(|| strsim::osa_distance(&word, known));
        let is_abbreviation = known.strip_prefix(&word).is_some_and(|rest| rest.starts_with('.'));
        distance.filter(|distance| *distance <= limit).or(is_abbreviation.then_some(limit + 1))
    };
    candidates.filter_map(|known| Some((score(known)?, known))).min_by_key(|(score, _)| *score).map(|(_, known)| known)
}

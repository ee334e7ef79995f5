//! How a line that is being typed may go on. Reads the same table as the help and the errors.

use super::Expected;
use super::reference::{aliases, option_names, parameters};
use super::words::HELP;
use crate::ids::Names;

/// What is there to be named.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Known {
    /// `p1`, `c1`, `c2`.
    pub clients: Vec<String>,
    /// `fetch.2-1.4`.
    pub messages: Vec<String>,
}

/// The words that the last word of `line` may become, in their order. Empty if nothing is known to fit.
#[must_use]
pub fn complete(line: &str, known: &Known) -> Vec<String> {
    complete_with_names(line, known, &Names::default())
}

/// Like [`complete`], in a run that has these names.
#[must_use]
pub fn complete_with_names(line: &str, known: &Known, names: &Names) -> Vec<String> {
    let (before, prefix) = line.rsplit_once(' ').unwrap_or(("", line));
    let mut words: Vec<String> = Vec::new();
    for word in candidates(before, prefix, known, names).into_iter().map(|word| names.resolve(word)) {
        if word.starts_with(prefix) && word != prefix && !words.contains(&word) {
            words.push(word);
        }
    }
    words
}

fn candidates(before: &str, prefix: &str, known: &Known, names: &Names) -> Vec<String> {
    let words: Vec<&str> = before.split_whitespace().collect();
    let Some((&verb, given)) = words.split_first() else {
        return HELP.iter().map(|help| help.word.to_owned()).collect();
    };
    let Some(help) = HELP.iter().find(|help| help.word == verb) else { return Vec::new() };
    let parameters = parameters(&format!("{} {}", help.usage, if verb == "consumer" { "group=g1" } else { "" }));
    if let Some((name, _)) = prefix.split_once('=') {
        let option = aliases(verb).find(|(alias, _)| *alias == name).map_or(name, |(_, option)| option);
        let matching = parameters.iter().filter(|parameter| parameter.name == Some(option));
        let values = matching.flat_map(|parameter| values(parameter.expected, prefix, known, names));
        return values.map(|value| format!("{name}={value}")).collect();
    }
    if let Some(next) = parameters.iter().filter(|parameter| parameter.name.is_none()).nth(given.len()) {
        return values(next.expected, prefix, known, names);
    }
    // The full list is long, so only the example's options are offered until a letter is typed.
    let common = help.usage.split(' ').filter_map(|word| word.split_once('=')).map(|(name, _)| name);
    let others = option_names(verb).chain(aliases(verb).map(|(alias, _)| alias)).filter(|_| !prefix.is_empty());
    let options = common.chain(others).map(|name| format!("{name}="));
    options.filter(|option| !given.iter().any(|word| word.starts_with(option))).collect()
}

fn values(expected: Expected, prefix: &str, known: &Known, names: &Names) -> Vec<String> {
    let clients = known.clients.iter().cloned();
    match expected {
        Expected::OneOf(words) => words.iter().map(|word| (*word).to_owned()).collect(),
        Expected::ProducerName => clients.filter(|name| names.producer(name).is_some()).collect(),
        Expected::ConsumerName | Expected::MachineName => {
            clients.filter(|name| names.consumer(name).is_some()).collect()
        }
        Expected::ProcessName => clients.collect(),
        Expected::LinkName => match prefix.split_once('-').filter(|(from, _)| from.parse::<u8>().is_ok()) {
            Some((broker, _)) => clients.map(|name| format!("{broker}-{name}")).collect(),
            None => clients.map(|name| name + "-").collect(),
        },
        Expected::MessageName => known.messages.clone(),
        Expected::NewName(kind) => {
            names.iter().filter(|(id, _)| id.kind == kind).map(|(_, name)| name.to_owned()).collect()
        }
        _ => Vec::new(),
    }
}

//! Finds incidents by a symptom, an error's name or a pasted log.

use super::Incident;
use crate::model::Inline;
use crate::search::text::{WORDS_MAX, is_quoted, letters, occurrences, terms};

const EXPLANATION_WEIGHT: usize = 1;

/// The matching incidents, best first. If the query quotes any known errors, its other words are ignored.
#[must_use]
pub fn search<'a>(incidents: &'a [Incident], query: &str) -> Vec<&'a Incident> {
    let (query, quoted) = (query.to_ascii_lowercase(), letters(query));
    let by_error = best(incidents, &|incident| error_score(incident, &quoted));
    let terms = terms(&query);
    match terms.len() {
        0 => incidents.iter().collect(),
        1..=WORDS_MAX if by_error.is_empty() => best(incidents, &|incident| word_score(incident, &terms)),
        _ => by_error,
    }
}

/// Whether a result only matches an ambiguous error, some of the words, or the words of its explanation.
#[must_use]
pub fn is_weak_match(incident: &Incident, query: &str) -> bool {
    let (query, quoted) = (query.to_ascii_lowercase(), letters(query));
    if error_score(incident, &quoted) > 0 {
        return incident.errors.iter().all(|error| !is_quoted(error, &quoted) || incident.ambiguous.contains(error));
    }
    let terms = terms(&query);
    let weights = weights(incident, &terms);
    weights.len() < terms.len() || weights.iter().max() == Some(&EXPLANATION_WEIGHT)
}

/// Those that score more than half as much as the best one.
fn best<'a>(incidents: &'a [Incident], score: &dyn Fn(&Incident) -> usize) -> Vec<&'a Incident> {
    let mut ranked: Vec<(usize, &Incident)> = Vec::new();
    for incident in incidents {
        let score = score(incident);
        ranked.insert(ranked.partition_point(|(other, _)| *other >= score), (score, incident));
    }
    ranked.iter().filter(|(score, _)| 2 * score > ranked[0].0).map(|(_, incident)| *incident).collect()
}

/// Longer matches are more specific.
fn error_score(incident: &Incident, quoted: &str) -> usize {
    incident.errors.iter().filter(|error| is_quoted(error, quoted)).map(|error| letters(error).len()).sum()
}

/// Zero unless most of the terms match.
fn word_score(incident: &Incident, terms: &[&str]) -> usize {
    let weights = weights(incident, terms);
    if 2 * weights.len() > terms.len() { weights.iter().sum::<usize>() * weights.len() } else { 0 }
}

/// One for each term that matches.
fn weights(incident: &Incident, terms: &[&str]) -> Vec<usize> {
    let Incident { title, keywords, symptom, errors, cause, fix, .. } = incident;
    let fields = [
        (4, format!("{title} {keywords} {}", errors.join(" "))),
        (3, symptom.clone()),
        (EXPLANATION_WEIGHT, format!("{} {}", Inline::plain(cause), Inline::plain(fix))),
    ]
    .map(|(weight, text)| (weight, text.to_ascii_lowercase()));
    let weights = terms.iter().filter_map(|term| Some(fields.iter().find(|(_, text)| occurrences(term, text) > 0)?.0));
    weights.collect()
}

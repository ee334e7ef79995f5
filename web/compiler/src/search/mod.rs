//! The site's search: an index that is built with the content, and how a query is ranked against it.

mod documents;
pub(crate) mod text;

use serde::{Deserialize, Serialize};

use self::text::{WORDS_MAX, is_quoted, letters, occurrences, terms, words};

const TITLE_WEIGHT: usize = 8;
const KEYWORD_WEIGHT: usize = 6;
/// A word counts once for each time that the body has it, up to this.
const BODY_WEIGHT_MAX: usize = 4;
/// A quoted error outranks any words.
const ERROR_SCORE: usize = 100;
/// The step that teaches what was asked for outranks whatever only mentions it.
const TOPIC_SCORE: usize = 60;
/// A shorter word is one letter away from too many others.
const TYPO_LETTERS_MIN: usize = 5;
/// A shorter phrase turns up inside unrelated words.
const PHRASE_LETTERS_MIN: usize = 7;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    Step,
    Drill,
    Term,
    Incident,
    Brief,
    Manual,
}

/// One thing that can be found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Document {
    pub kind: Kind,
    pub title: String,
    /// A route, such as `#/04/shrink`, or a place in the manual, such as `cli.html#run`.
    pub address: String,
    /// What a result may quote. It gives away no answer.
    summary: String,
    /// Searched like the summary, but never shown.
    details: String,
    keywords: String,
    /// A newcomer's words for what it teaches, in lower case.
    topics: String,
    /// Names and fragments of messages, as they appear in logs.
    errors: Vec<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Index(Vec<Document>);

struct Query<'a> {
    terms: Vec<&'a str>,
    letters: String,
}

impl Index {
    pub const FILE: &'static str = "search.bin";

    /// The matches, best first. Each further result of a kind counts for less, so that the first few differ in kind.
    #[must_use]
    pub fn search(&self, query: &str) -> Vec<&Document> {
        let query = self.corrected(&query.to_ascii_lowercase());
        let query = Query { terms: terms(&query), letters: letters(&query) };
        let mut found: Vec<_> = self.0.iter().map(|it| (it.score(&query), it)).filter(|(it, _)| *it > 0).collect();
        let rank = |(score, document): &(usize, &Document)| (usize::MAX - score, document.kind as u8);
        found.sort_by_key(rank);
        let mut earlier = [0; Kind::Manual as usize + 1];
        for (score, document) in &mut found {
            earlier[document.kind as usize] += 1;
            *score = *score * 100 / (1 + earlier[document.kind as usize]);
        }
        found.sort_by_key(rank);
        found.into_iter().map(|(_, document)| document).collect()
    }

    /// Replaces each word that no document has with a title's word or a keyword that is one typo away.
    fn corrected(&self, query: &str) -> String {
        let terms = terms(query);
        let joined = |fields: fn(&Document) -> [&str; 3]| {
            Vec::from_iter(self.0.iter().flat_map(fields)).join(" ").to_ascii_lowercase()
        };
        let headings = joined(|document| [&document.title, &document.keywords, &document.topics]);
        let bodies = joined(|document| [&document.summary, &document.details, ""]);
        let is_unknown =
            |term: &str| term.len() >= TYPO_LETTERS_MIN && !headings.contains(term) && !bodies.contains(term);
        let unknown = terms.iter().filter(|term| terms.len() <= WORDS_MAX && is_unknown(term));
        unknown.fold(query.to_owned(), |query, term| {
            let is_near = |word: &&str| word.len().abs_diff(term.len()) <= 1 && strsim::osa_distance(term, word) == 1;
            query.replace(term, words(&headings).find(is_near).unwrap_or(term))
        })
    }
}

impl Document {
    /// Zero unless it has an error that the query quotes, the query as a phrase, or most of its words.
    fn score(&self, query: &Query) -> usize {
        let quoted = self.errors.iter().filter(|error| is_quoted(error, &query.letters));
        let by_error = quoted.map(|error| ERROR_SCORE + error.len()).max().unwrap_or(0);
        if query.terms.len() > WORDS_MAX {
            return by_error;
        }
        let keywords = format!("{} {}", self.keywords, self.errors.join(" "));
        let body = format!("{} {}", self.summary, self.details);
        let [title, keywords, body] = [&self.title, &keywords, &body].map(|text| text.to_ascii_lowercase());
        let weight = |count: &dyn Fn(&str) -> usize| {
            let heading = (count(&title).min(1) * TITLE_WEIGHT).max(count(&keywords).min(1) * KEYWORD_WEIGHT);
            heading + count(&body).min(BODY_WEIGHT_MAX)
        };
        let weights = query.terms.iter().map(|term| weight(&|text| occurrences(term, text)));
        let weights: Vec<_> = weights.filter(|weight| *weight > 0).collect();
        let has_most = 3 * weights.len() > 2 * query.terms.len();
        let by_words = if has_most { weights.iter().sum::<usize>() / query.terms.len() } else { 0 };
        let is_phrase = query.letters.len() >= PHRASE_LETTERS_MIN;
        let by_phrase = if is_phrase { weight(&|text| letters(text).matches(&query.letters).count()) } else { 0 };
        let is_taught = !query.terms.is_empty() && query.terms.iter().all(|term| occurrences(term, &self.topics) > 0);
        by_error + by_words + 2 * by_phrase + usize::from(is_taught) * TOPIC_SCORE
    }

    /// The first sentence of its summary that has the most of the query's words.
    #[must_use]
    pub fn excerpt(&self, query: &str) -> &str {
        let query = query.to_ascii_lowercase();
        let terms = terms(&query);
        let missing = |sentence: &&str| {
            let sentence = sentence.to_ascii_lowercase();
            terms.iter().filter(|term| occurrences(term, &sentence) == 0).count()
        };
        self.summary.split_inclusive(". ").min_by_key(missing).unwrap_or_default().trim()
    }
}

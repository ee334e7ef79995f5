//! The site's search: an index that is built with the content, and how a query is ranked against it.

mod documents;
pub(crate) mod text;

use serde::{Deserialize, Serialize};

use self::text::{WORDS_MAX, is_quoted, letters, occurrences, terms};

const TITLE_WEIGHT: usize = 8;
const KEYWORD_WEIGHT: usize = 6;
/// A word counts once for each time that the body has it, up to this.
const BODY_WEIGHT_MAX: usize = 4;
/// A quoted error outranks any words.
const ERROR_SCORE: usize = 100;
/// A shorter phrase turns up inside unrelated words.
const PHRASE_LETTERS_MIN: usize = 7;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    Step,
    Drill,
    Term,
    Incident,
    Brief,
}

/// One thing that can be found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Document {
    pub kind: Kind,
    pub title: String,
    /// A route, such as `#/04/shrink`.
    pub address: String,
    /// What a result may quote. It gives away no answer.
    summary: String,
    /// Searched like the summary, but never shown.
    details: String,
    keywords: String,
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
        let query = query.to_ascii_lowercase();
        let query = Query { terms: terms(&query), letters: letters(&query) };
        let mut found: Vec<_> = self.0.iter().map(|it| (it.score(&query), it)).filter(|(it, _)| *it > 0).collect();
        let rank = |(score, document): &(usize, &Document)| (usize::MAX - score, document.kind as u8);
        found.sort_by_key(rank);
        let mut earlier = [0; Kind::Brief as usize + 1];
        for (score, document) in &mut found {
            earlier[document.kind as usize] += 1;
            *score = *score * 100 / (1 + earlier[document.kind as usize]);
        }
        found.sort_by_key(rank);
        found.into_iter().map(|(_, document)| document).collect()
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
        by_error + by_words + 2 * by_phrase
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

//! How a query and the texts that it is compared with are split into words.

/// Longer text is a log, in which only errors count.
pub(crate) const WORDS_MAX: usize = 24;
const STOP_WORDS: &str = "a after an and apache are at but can common does error errors for from get how i in is it \
    its kafka keeps me message messages my not of on org our s some t the to was we when why with";

/// The words of a lower-case query that are worth looking for.
pub(crate) fn terms(query: &str) -> Vec<&str> {
    words(query).filter(|word| !STOP_WORDS.split(' ').any(|stop| stop == *word)).take(WORDS_MAX + 1).collect()
}

/// How many words of a lower-case text start with the term's stem.
pub(crate) fn occurrences(term: &str, text: &str) -> usize {
    let stem = stem(term);
    words(text).filter(|word| word.starts_with(stem)).count()
}

/// `text` has been reduced to its [`letters`]. Some clients say "Error" where Java says "Exception".
pub(crate) fn is_quoted(error: &str, text: &str) -> bool {
    let error = letters(error);
    text.contains(&error) || text.contains(&error.replace("exception", "error"))
}

/// Ignores case, numbers and punctuation, which differ between clients and between log lines.
pub(crate) fn letters(text: &str) -> String {
    text.chars().filter(char::is_ascii_alphabetic).map(|letter| letter.to_ascii_lowercase()).collect()
}

/// Drops a common ending, so that "duplicated" finds "duplicates".
fn stem(term: &str) -> &str {
    let mut stems = ["ing", "ed", "es", "e", "s"].into_iter().filter_map(|ending| term.strip_suffix(ending));
    stems.find(|stem| stem.len() > 3).unwrap_or(term)
}

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| letter.is_ascii() && !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}

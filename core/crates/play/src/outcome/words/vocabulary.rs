//! The words that a learner only knows once a term has been taught.

use crate::frame::{Term, Terms};

/// Later terms first, so that a link leads to the scene that explains all of a sentence.
const WORDS: [(&str, Term); 15] = [
    ("transaction", Term::Transaction),
    ("idempoten", Term::ProducerId),
    ("rebalanc", Term::ConsumerGroup),
    ("coordinator", Term::ConsumerGroup),
    ("epoch", Term::LeaderEpoch),
    ("truncat", Term::LeaderEpoch),
    ("compact", Term::Compaction),
    ("unclean", Term::UncleanElections),
    ("min.insync", Term::MinInSyncReplicas),
    ("acks", Term::Acks),
    ("controller", Term::Controller),
    ("watermark", Term::HighWatermark),
    ("isr", Term::InSyncReplicas),
    ("segment", Term::Segment),
    ("batch", Term::Batch),
];

/// A term that the text uses, and that isn't among these.
#[must_use]
pub fn untaught_term(text: &str, terms: Terms) -> Option<Term> {
    let text = text.to_ascii_lowercase();
    let uses = |stem| text.split([' ', '(']).any(|word| word.starts_with(stem));
    WORDS.into_iter().find(|(stem, term)| !terms.contains(*term) && uses(*stem)).map(|(_, term)| term)
}

//! The colour of a noun, as the style sheets name it.

use kafka_lab_analysis::words::Noun;

/// The class that gives a noun its colour, in prose, in the story and on the stage.
#[must_use]
pub fn noun_class(noun: Noun) -> &'static str {
    match noun {
        Noun::Leader => "noun leader",
        Noun::Follower => "noun follower",
        Noun::Broker(_) => "noun broker",
        Noun::Producer => "noun producer",
        Noun::Consumer => "noun consumer",
        Noun::HighWatermark => "noun high-watermark",
        Noun::Transaction => "noun transaction",
        Noun::Danger => "noun danger",
        Noun::Data => "noun data",
        Noun::Aside(_) => "",
    }
}

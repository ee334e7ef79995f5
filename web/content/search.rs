//! The strings of the site's search.

use kafka_lab_analysis::words::count;
use kafka_lab_content::search::Kind;

pub(super) const LABEL: &str = "Search the course";
pub(super) const EXAMPLES: &str = "A word, a setting or an error";
pub(super) const SCOPE: &str = "Finds steps, terms, incidents, drills and design briefs.";
pub(super) const SCOPE_WITH_MANUAL: &str = "Finds steps, terms, incidents, drills, design briefs and the manual.";
pub(super) const NOTHING: &str = "Nothing matches. Try fewer words, or the name of a setting.";
pub(super) const RESULTS: &str = "Results";

pub(super) fn found(shown: usize, all: usize) -> String {
    if shown < all { format!("The best {shown} of {all} results") } else { count(all, "result") }
}

pub(super) fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Step => "Step",
        Kind::Drill => "Drill",
        Kind::Term => "Glossary",
        Kind::Incident => "Incident",
        Kind::Brief => "Design brief",
        Kind::Manual => "Manual",
    }
}

/// An optional lesson has a name instead of a number.
pub(super) fn scene(slug: &str, title: &str, is_optional: bool) -> String {
    let topic = title.split(':').next().unwrap_or(title);
    if is_optional { topic.to_owned() } else { format!("Scene {slug}, {topic}") }
}

//! Designs of well-known kinds of system, for a system of one's own to start from.

macro_rules! texts {
    ($($name:literal)*) => {
        [$(include_str!(concat!("../../systems/", $name, ".txt"))),*]
    };
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkedDesign {
    pub title: &'static str,
    /// Its trade-off, and how to break it.
    pub description: String,
    pub text: &'static str,
}

impl WorkedDesign {
    /// A text's first comment is its title, and the others are its description.
    pub fn all() -> impl Iterator<Item = WorkedDesign> {
        let texts =
            texts!["click-counts" "alerts" "news-feed" "change-capture" "job-queue" "retried-payments" "archive"];
        texts.into_iter().map(|text| {
            let mut comments = text.lines().filter_map(|line| line.strip_prefix("# "));
            let title = comments.next().unwrap_or_default();
            WorkedDesign { title, description: Vec::from_iter(comments).join(" "), text }
        })
    }
}

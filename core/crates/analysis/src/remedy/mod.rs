//! Changes that should prevent a finding's harm, and the replay that shows whether they do.
//!
//! [`propose`] plays nothing. [`Remedy::apply`] gives the changed script, a [`Trial`] plays it, and [`Outcome`]
//! compares the two summaries.

/// `options!["acks" = "all", "retries"]` sets the first, and returns the second to its default.
macro_rules! options {
    (@value) => { None };
    (@value $value:expr) => { Some($value.to_string()) };
    ($($name:literal $(= $value:expr)?),*) => { vec![$(($name, options!(@value $($value)?))),*] };
}

mod case;
mod edit;
mod outcome;
mod propose;
mod settings;
mod storage;
mod trial;
mod work;

pub use outcome::Outcome;
pub use propose::propose;
pub use trial::Trial;

use crate::summary::Setting;
use edit::{Edit, Selector};

/// A statement's options by name. One without a value returns to its default.
type Options = Vec<(&'static str, Option<String>)>;

/// The options whose condition holds.
fn needed(options: impl IntoIterator<Item = (bool, Options)>) -> Options {
    options.into_iter().filter(|(is_needed, _)| *is_needed).flat_map(|(_, options)| options).collect()
}

/// A change to a script. Its texts have the run's names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// An imperative without a full stop.
    pub text: String,
    /// A cost that a replay of this run may not show.
    pub caveat: Option<&'static str>,
    edits: Vec<Edit>,
}

impl Remedy {
    fn new(text: impl Into<String>, edits: Vec<Edit>) -> Self {
        Remedy { text: text.into(), caveat: None, edits }
    }

    /// `subjects` has each one's name, and the edit that sets its options.
    fn set(options: &Options, noun: &str, subjects: Vec<(String, Edit)>) -> Self {
        let shown = options.iter().filter_map(|(name, value)| Some(format!("{name}={}", value.as_ref()?)));
        let plural = if subjects.len() > 1 { "s" } else { "" };
        let (names, edits): (Vec<_>, _) = subjects.into_iter().unzip();
        let text = format!("Set {} on {noun}{plural} {}", Vec::from_iter(shown).join(", "), names.join(", "));
        Remedy::new(text.trim_end(), edits)
    }

    fn on_brokers(options: Options) -> Self {
        Remedy::set(&options, "the brokers", vec![(String::new(), Edit::Set(Selector::Cluster, options.clone()))])
    }

    fn and(mut self, other: Remedy) -> Self {
        if !other.edits.is_empty() {
            self.text = format!("{}, and {}{}", self.text, other.text[..1].to_lowercase(), &other.text[1..]);
            self.edits.extend(other.edits);
        }
        self
    }

    /// Whether it gives this setting another value.
    fn replaces(&self, setting: &Setting) -> bool {
        let mut options = self.edits.iter().flat_map(|edit| match edit {
            Edit::Set(_, options) | Edit::SetTopic { options, .. } => &options[..],
            _ => &[],
        });
        options.any(|(name, value)| *name == setting.name && value.as_ref().is_some_and(|new| *new != setting.value))
    }

    fn costing(self, caveat: &'static str) -> Self {
        Remedy { caveat: Some(caveat), ..self }
    }
}

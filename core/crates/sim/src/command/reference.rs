//! The language's reference as data. `docs/scripts.md` is generated from it.
//!
//! Commands are listed in `words.rs`, and their options in each subject's `options.rs`. The values that an argument
//! accepts aren't written down twice: [`parameters`] asks the parser. The parser only uses the names, so the
//! descriptions are only linked into programs that show them.

mod index;
pub(super) mod options;

pub use super::parse::{LINES_MAX, aliases, format_ms, parameters};
pub use super::version::CLUSTER_DEFAULTS;
pub use super::words::REFERENCE;
use super::{CommandHelp, Expected};
pub(super) use index::{has_option, option_names, prerequisite};

/// The section of the reference that a command belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Section {
    Cluster,
    Producers,
    Consumers,
    Applications,
    Time,
    Faults,
    Network,
    Manual,
    Rules,
}

impl Section {
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Section::Cluster => "Cluster and topics",
            Section::Producers => "Producers and transactions",
            Section::Consumers => "Consumers and groups",
            Section::Applications => "Processors and databases",
            Section::Time => "Time and marks",
            Section::Faults => "Processes and disks",
            Section::Network => "Network",
            Section::Manual => "Background work on demand",
            Section::Rules => "Changing Kafka's rules",
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct CommandDoc {
    /// The name, an example and a summary.
    pub help: CommandHelp,
    pub section: Section,
    /// Markdown that follows the summary. May be empty.
    pub details: &'static str,
    pub option_sets: &'static [OptionSet],
}

impl CommandDoc {
    #[must_use]
    pub fn find(word: &str) -> Option<&'static CommandDoc> {
        REFERENCE.iter().find(|command| command.help.word == word)
    }

    pub fn options(&self) -> impl Iterator<Item = &'static OptionDoc> {
        self.option_sets.iter().flat_map(|set| set.options)
    }

    /// What the parser accepts for an option. `None` if it doesn't read that option for this command.
    #[must_use]
    pub fn expected(&self, set: &OptionSet, option: &OptionDoc) -> Option<Expected> {
        let all = parameters(&format!("{} {}", self.help.usage, set.requires));
        all.iter().find(|parameter| parameter.name == Some(option.name)).map(|parameter| parameter.expected)
    }
}

/// Options that are documented together.
#[derive(Clone, Copy, Debug)]
pub struct OptionSet {
    /// A set with a title gets a table of its own. The others are listed with their command.
    pub title: Option<&'static str>,
    /// Markdown that introduces the table. May be empty.
    pub note: &'static str,
    /// An option without which the parser rejects these, such as `group=g1`. May be empty.
    pub requires: &'static str,
    pub options: &'static [OptionDoc],
}

#[derive(Clone, Copy, Debug)]
pub struct OptionDoc {
    pub name: &'static str,
    pub default: DefaultValue,
    pub meaning: &'static str,
    /// Replaces the parser's description of the values, where they depend on other options.
    pub values: Option<&'static str>,
}

/// What applies when an option is left out.
#[derive(Clone, Copy, Debug)]
pub enum DefaultValue {
    Required,
    /// Returns the value as a script would spell it.
    Value(fn() -> String),
    /// No single value has the same effect, so it is described in words.
    Described(&'static str),
}

/// An argument that the parser looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parameter {
    /// `None` for a positional argument.
    pub name: Option<&'static str>,
    pub expected: Expected,
}

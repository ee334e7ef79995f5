//! What is wrong with a line of a script, and where.

use super::LINES_MAX;
use super::duration::format_ms;
use super::names::is_client;
use super::unknown::{commands_with, nearest};
use crate::command::version::VERSION_WITHOUT_DEFAULT_TOPIC as LATEST;
use crate::command::words::WORDS;
use crate::command::{MAX_BROKERS, VERSION, VERSION_WITH_IDEMPOTENCE, VERSION_WITH_KAFKA_DEFAULTS};
use crate::ids::{MessageKind, NameId, NameKind};
use std::fmt;

/// A place in a script that could not be understood.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// 1 for the first line.
    pub line: u32,
    /// In characters; 1 for the first.
    pub column: u32,
    /// The text that stands there; empty at the end of a line.
    pub found: String,
    pub expected: Expected,
}

/// What should have stood there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    /// One of [`COMMANDS`](crate::command::COMMANDS).
    CommandWord,
    /// The version that this engine speaks.
    KnownVersion,
    /// A whole number of this range, both ends included.
    Number {
        least: i64,
        most: i64,
    },
    /// From 0 to 1, as in `0.5`.
    Ratio,
    /// One of these words.
    OneOf(&'static [&'static str]),
    ProducerName,
    ConsumerName,
    /// A broker's number.
    BrokerNumber,
    /// Brokers' numbers with commas between them, each once, as in `2,3,1`.
    BrokerList,
    /// A broker's number, or a controller such as k1.
    MachineName,
    ProcessName,
    /// As in `g1`.
    GroupName,
    /// As in `x1`.
    TransactionalId,
    /// As in `range,cooperative-sticky`.
    Strategies,
    /// A kind of message, such as `fetch`.
    MessageKind,
    /// As in `orders`.
    TopicName,
    /// One for each broker.
    RackList,
    /// As in `orders-0`.
    PartitionName,
    /// Two ends with a dash between them, as in `2-1`.
    LinkName,
    /// As in `fetch.2-1.4`.
    MessageName,
    /// A bare word or a text in quotes.
    Text,
    /// This option, which the command needs, as in `offset=0`.
    Option(&'static str),
    /// A quote that ends the text.
    ClosingQuote,
    /// One of `\" \\ \n \t \r \u{…}`.
    Escape,
    /// Nothing more: the command ends before this.
    EndOfLine,
    /// A time in this range of milliseconds, with or without a unit: `500`, `1.5s`, `7d`.
    Duration {
        least: i64,
        most: i64,
    },
    /// A valid name for something new.
    NewName(NameKind),
    /// A name that isn't taken.
    UnusedName,
    /// A group's name that isn't also the name of a consumer without a group.
    DistinctGroupName,
    /// At most 99 names of each kind.
    FewerNames,
    /// The script is over the line limit, and none of it is played.
    FewerLines,
    /// Kafka has this setting, but the lab ignores it. See [`Problem::is_warning`].
    SimulatedSetting,
    /// The option belongs on a different command.
    OtherCommand,
    /// No command has this option.
    KnownOption {
        nearest: Option<&'static str>,
    },
    /// The line sets this option twice.
    SingleValue,
    /// The option only applies together with this one.
    Prerequisite(&'static str),
    /// A rule that the line breaks, worded to follow "expected".
    Rule(&'static str),
}

impl Problem {
    /// Whether the line is valid, and only has a setting that the lab ignores.
    #[must_use]
    pub fn is_warning(&self) -> bool {
        self.expected == Expected::SimulatedSetting
    }

    /// A complete explanation, for the problems that "found …; expected …" doesn't describe well.
    #[must_use]
    pub fn advice(&self) -> Option<String> {
        let found = &self.found;
        Some(match self.expected {
            Expected::SimulatedSetting if let Some(needs) = crate::command::features::requirement(found) => {
                format!("`{found}` is ignored here; it needs {needs}")
            }
            Expected::SimulatedSetting => {
                format!("`{found}` is a Kafka setting that isn't simulated, so it is ignored")
            }
            Expected::OtherCommand => {
                let commands: Vec<_> = commands_with(found).collect();
                format!("`{found}` doesn't apply here; it belongs on `{}`", commands.join("` or `"))
            }
            Expected::KnownOption { nearest: Some(name) } => {
                format!("found `{found}`, which isn't an option; did you mean `{name}`?")
            }
            Expected::KnownOption { nearest: None } => format!("found `{found}`, which isn't an option"),
            Expected::SingleValue => format!("`{found}` repeats a setting that is already on this line"),
            Expected::Prerequisite(name) => format!("`{found}` only applies together with `{name}=…`"),
            Expected::FewerLines => format!(
                "the script is over the limit of {LINES_MAX} lines, so nothing is played; for many records, use \
                 `send p1 count=N` or `traffic p1 rate=N`"
            ),
            _ => return None,
        })
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: ", self.line, self.column)?;
        match (self.advice(), self.found.as_str()) {
            (Some(advice), _) => f.write_str(&advice),
            (None, "") => write!(f, "the line ends here; expected {}", self.expected),
            (None, found) => write!(f, "found `{found}`; expected {}", self.expected),
        }?;
        let commands = WORDS.iter().copied().chain(["version", "seed"]);
        let meant = nearest(&self.found, commands).filter(|_| self.expected == Expected::CommandWord);
        meant.map_or(Ok(()), |word| write!(f, "; did you mean `{word}`?"))
    }
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Expected::CommandWord => {
                f.write_str("a command, such as `send`, `crash` or `wait` (the script reference lists them)")
            }
            Expected::KnownVersion => {
                write!(f, "{VERSION}, {VERSION_WITH_IDEMPOTENCE}, {VERSION_WITH_KAFKA_DEFAULTS} or {LATEST}")
            }
            Expected::Number { least, most: i64::MAX } => write!(f, "a whole number, {least} or more"),
            Expected::Number { least, most } => write!(f, "a whole number from {least} to {most}"),
            Expected::Duration { least, most } => {
                match *most {
                    i64::MAX => write!(f, "a time of {} or more", format_ms(*least))?,
                    most => write!(f, "a time from {} to {}", format_ms(*least), format_ms(most))?,
                }
                f.write_str(" (units: ms, s, m, h, d)")
            }
            Expected::Ratio => f.write_str("a number from 0 to 1, such as 0.5"),
            Expected::OneOf(words) => write!(f, "{}", words.join(" or ")),
            Expected::ProducerName => f.write_str("a producer, such as p1 or a name from an earlier line"),
            Expected::ConsumerName => f.write_str("a consumer, such as c1 or a name from an earlier line"),
            Expected::BrokerNumber => write!(f, "a broker number from 1 to {MAX_BROKERS}"),
            Expected::BrokerList => f.write_str("comma-separated broker numbers, without repeats, such as 2,3,1"),
            Expected::MachineName => f.write_str("a broker number, a controller such as k1, or a consumer such as c1"),
            Expected::ProcessName => f.write_str("a broker number, a controller such as k1, or a client such as p1"),
            Expected::GroupName => f.write_str("a consumer group, such as g1"),
            Expected::TransactionalId => f.write_str("a transactional id, such as x1"),
            Expected::Strategies => {
                f.write_str("one or two of range, roundrobin, sticky and cooperative-sticky, separated by a comma")
            }
            Expected::MessageKind => {
                let words: Vec<&str> = MessageKind::ALL.iter().map(|kind| kind.word()).collect();
                write!(f, "a kind of message: {}", words.join(", "))
            }
            Expected::TopicName => f.write_str(
                "a topic name: up to 249 letters, digits, `.`, `_` and `-` (32 before version 4), such as orders",
            ),
            Expected::RackList => {
                f.write_str("one rack per broker, comma-separated, up to 25 letters each, such as a,b,a")
            }
            Expected::PartitionName => f.write_str("a partition, such as 0 or orders-0"),
            Expected::LinkName => f.write_str("a link, such as 2-1"),
            Expected::MessageName => f.write_str("a message, such as fetch.2-1.4"),
            Expected::Text => f.write_str("a word, or text in quotes"),
            Expected::Option(name) | Expected::Prerequisite(name) => write!(f, "{name}=…"),
            Expected::ClosingQuote => f.write_str("a closing quote"),
            Expected::Escape => f.write_str(r#"one of \" \\ \n \t \r \u{…}"#),
            Expected::NewName(kind) if is_client(*kind) => write!(
                f,
                "a {}'s number, such as {}, or a name: a letter, then up to 31 letters, digits, `_` and `-`",
                kind.word(),
                NameId { kind: *kind, index: 1 }
            ),
            Expected::NewName(_) => f.write_str("a name of up to 249 letters, digits and `._-:/@`"),
            Expected::UnusedName => f.write_str("a name that isn't taken"),
            Expected::DistinctGroupName => f.write_str("different names for a group and a consumer without a group"),
            Expected::FewerNames => f.write_str("at most 99 names of each kind"),
            Expected::FewerLines => write!(f, "at most {LINES_MAX} lines"),
            Expected::SimulatedSetting => f.write_str("a setting that the lab simulates"),
            Expected::OtherCommand | Expected::KnownOption { .. } => f.write_str("one of this command's options"),
            Expected::SingleValue => f.write_str("each option only once"),
            Expected::Rule(rule) => f.write_str(rule),
            Expected::EndOfLine => f.write_str("the end of the line"),
        }
    }
}

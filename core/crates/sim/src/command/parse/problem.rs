//! What is wrong with a line of a script, and where.

use super::duration::format_ms;
use crate::command::words::WORDS;
use crate::command::{MAX_BROKERS, VERSION, VERSION_WITH_IDEMPOTENCE};
use crate::ids::MessageKind;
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
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: ", self.line, self.column)?;
        match self.found.as_str() {
            "" => f.write_str("the line ends here")?,
            found => write!(f, "found `{found}`")?,
        }
        write!(f, "; expected {}", self.expected)
    }
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Expected::CommandWord => write!(f, "a command: {}", WORDS.join(", ")),
            Expected::KnownVersion => write!(f, "{VERSION} or {VERSION_WITH_IDEMPOTENCE}"),
            Expected::Number { least, most: i64::MAX } => write!(f, "a whole number, {least} or more"),
            Expected::Number { least, most } => write!(f, "a whole number from {least} to {most}"),
            Expected::Duration { least, most } => {
                match *most {
                    i64::MAX => write!(f, "a time of {} or more", format_ms(*least))?,
                    most => write!(f, "a time from {} to {}", format_ms(*least), format_ms(most))?,
                }
                f.write_str(", in milliseconds or with a unit (ms, s, m, h, d)")
            }
            Expected::Ratio => f.write_str("a number from 0 to 1, such as 0.5"),
            Expected::OneOf(words) => write!(f, "{}", words.join(" or ")),
            Expected::ProducerName => f.write_str("a producer, such as p1"),
            Expected::ConsumerName => f.write_str("a consumer, such as c1"),
            Expected::BrokerNumber => write!(f, "a broker number from 1 to {MAX_BROKERS}"),
            Expected::BrokerList => f.write_str("comma-separated broker numbers, without repeats, such as 2,3,1"),
            Expected::MachineName => {
                f.write_str("a broker number, a controller such as k1, or a group member such as c1")
            }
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
            Expected::TopicName => {
                f.write_str("a topic name: up to 32 letters, digits, `.`, `_` and `-`, such as orders")
            }
            Expected::RackList => {
                f.write_str("one rack per broker, comma-separated, up to 8 letters each, such as a,b,a")
            }
            Expected::PartitionName => f.write_str("a partition, such as 0 or orders-0"),
            Expected::LinkName => f.write_str("a link, such as 2-1"),
            Expected::MessageName => f.write_str("a message, such as fetch.2-1.4"),
            Expected::Text => f.write_str("a word, or text in quotes"),
            Expected::Option(name) => write!(f, "{name}=…"),
            Expected::ClosingQuote => f.write_str("a closing quote"),
            Expected::Escape => f.write_str(r#"one of \" \\ \n \t \r \u{…}"#),
            Expected::EndOfLine => f.write_str("the end of the line"),
        }
    }
}

//! Every `name=value` option, with its default and meaning. `words.rs` says which commands take which sets.

use super::DefaultValue::{self, Described, Required, Value};
use super::{OptionDoc, OptionSet};
pub(crate) use crate::command::application::options::*;
pub(crate) use crate::command::cluster::options::*;
pub(crate) use crate::command::cluster::timings::TIMINGS;
pub(crate) use crate::command::consumer::options::*;
pub(crate) use crate::command::faults::options::*;
pub(crate) use crate::command::features::options::*;
use crate::command::parse::DEFAULT_LATENCY_MS;
pub(crate) use crate::command::producer::options::*;
pub(crate) use crate::command::topic::options::*;
use crate::rules::fences::Fences;

pub(crate) const fn option(name: &'static str, default: DefaultValue, meaning: &'static str) -> OptionDoc {
    OptionDoc { name, default, meaning, values: None }
}

impl OptionDoc {
    pub(crate) const fn with_values(self, values: &'static str) -> Self {
        OptionDoc { values: Some(values), ..self }
    }
}

pub(crate) const fn untitled(options: &'static [OptionDoc]) -> OptionSet {
    OptionSet { title: None, note: "", requires: "", options }
}

pub(crate) const TOPIC: OptionSet = untitled(&[option("topic", Described("[inferred](#topics)"), "The topic to use.")]);

pub(crate) const TOPIC_OF_PARTITION: OptionSet =
    OptionSet { title: Some("Choosing a topic"), note: "Needs version 4.", ..TOPIC };

pub(crate) const PARTITION: OptionSet = OptionSet {
    title: Some("Choosing a partition"),
    note: "Even with it, `config` changes the whole topic, and `poll` and `sync` cover all partitions.",
    requires: "",
    options: &[option("partition", Described("[inferred](#topics)"), "The partition that the command acts on.")],
};

pub(crate) const CRASH: OptionSet = untitled(&[option(
    "keep",
    Described("no power loss"),
    "For a broker: an offset between the last flush and the log end. Its other partitions lose everything that \
         wasn't flushed.",
)]);

pub(crate) const WAIT: OptionSet = untitled(&[option(
    "steps",
    Described("all"),
    "Stops after this many steps. Forks use it to cut a long wait short.",
)]);

pub(crate) const SLOW_DISK: OptionSet = untitled(&[option("ms", Required, "Delay per write; 0 restores the disk.")]);

pub(crate) const RESIZE_DISK: OptionSet = untitled(&[option("bytes", Required, "Room for log segments.")]);

pub(crate) const SUPERVISE: OptionSet = untitled(&[option("delay.ms", Required, "The pause before each restart.")]);

pub(crate) const CLOCK: OptionSet =
    untitled(&[option("ahead.ms", Required, "Difference from the simulation's clock.")]);

pub(crate) const NETWORK: OptionSet = untitled(&[
    option("latency.ms", Value(|| DEFAULT_LATENCY_MS.to_string()), "One-way delay."),
    option(
        "jitter.ms",
        Value(|| u32::default().to_string()),
        "Maximum random delay added to each message. Messages on a link stay in order.",
    ),
]);

pub(crate) const LINK: OptionSet = untitled(&[option("latency.ms", Required, "One-way delay.")]);

pub(crate) const BOTH: OptionSet =
    untitled(&[option("both", Value(|| bool::default().to_string()), "Includes the opposite direction.")]);

pub(crate) const DELETE_RECORDS: OptionSet = untitled(&[option(
    "before",
    Described("the high watermark"),
    "The new log start offset, at most the high watermark.",
)]);

pub(crate) const FENCING: OptionSet = untitled(&[
    option(
        "sequence",
        Value(|| Fences::default().sequence.to_string()),
        "Checks sequence numbers, which stops duplicate batches.",
    ),
    option(
        "producer.epoch",
        Value(|| Fences::default().producer_epoch.to_string()),
        "Checks producer epochs, which stops a producer that has been replaced.",
    ),
    option(
        "generation",
        Value(|| Fences::default().generation.to_string()),
        "Checks group generations, which stops commits from a former member.",
    ),
]);

pub(crate) const CLIENT: OptionSet = untitled(&[option(
    "client.id",
    Described("the client's name"),
    "Names the client if the line doesn't. It also appears in a group's records, and starts a classic member id.",
)]);

pub(crate) const NAME: OptionSet =
    untitled(&[option("order", Required, "Its position among the names of its kind, which breaks ties in a run.")]);

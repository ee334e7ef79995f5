//! One topic and its clients as a set of knobs, what follows from them, and attacks on what they promise.
//!
//! A brief is a problem: a [`Workload`], and [`Promise`]s. A [`Design`] is an answer to it. A [`Hop`] puts the two
//! together by formulas, which is quick enough for every turn of a knob. An [`Attack`] judges one promise, by a search
//! or by runs of a world wherever the engine can show it. No verdict is stored anywhere.

pub(crate) mod attack;
pub(crate) mod configuration;
mod conflict;
pub(crate) mod decision;
mod isr;
pub(crate) mod knob;
mod model;
mod model_answer;
mod placement;
mod promise;
pub mod quantity;
pub mod rate;
pub(crate) mod sizing;
pub(crate) mod text;
pub mod units;
mod workload;

pub use attack::{Attack, Effect, Outcome, SearchCache, Verdict};
pub use configuration::{ConfigFile, configuration};
pub use conflict::Conflict;
pub use decision::TradeOff;
pub use isr::{IsrSnapshot, PartitionIsr, stop_warning};
pub use knob::{Difference, Knob, Part};
pub use model::{
    BROKERS_MOST, Broker, BrokerSize, Cluster, Commit, Compression, Design, Features, GROUPS_MOST, Group,
    PARTITIONS_MOST, Partitioner, Producer, Rebalance, Topic,
};
pub use placement::{Outage, Placement};
pub use promise::{Check, KeyScope, Promise};
pub use sizing::{Basis, Figure, Gauge, Hop, Reading};
pub use text::Problem;
pub use workload::{Key, Reader, SinkKind, Workload};

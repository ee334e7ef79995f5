//! The design canvas: a system as a set of knobs, what follows from them, and attacks on what it promises.
//!
//! A [`Brief`] is a problem: a [`Workload`], and [`Promise`]s. A [`Design`] is an answer to it. [`Sizing`] puts the two
//! together by formulas, which is quick enough for every turn of a knob. An [`Attack`] judges one promise, by a search
//! or by runs of a world wherever the engine can show it. No verdict is stored anywhere.

mod attack;
mod brief;
mod configuration;
mod conflict;
mod decision;
mod isr;
mod knob;
mod migration;
mod model;
mod model_answer;
mod placement;
mod sizing;
mod text;
pub mod units;
mod workload;

pub use attack::{Attack, Outcome, SearchCache, Verdict};
#[doc(hidden)]
pub use attack::{Case, Change, Diagnosis, Effect, Finding, Fix, Replay};
pub use brief::{Brief, Check, Example, Promise, Surprise};
pub use configuration::{ConfigFile, configuration};
pub use conflict::Conflict;
#[doc(hidden)]
pub use decision::answered_trade_offs;
pub use decision::{DecisionRecord, TradeOff, trade_offs};
#[doc(hidden)]
pub use isr::{IsrSnapshot, PartitionIsr, stop_warning};
pub use knob::{Difference, Knob, Part};
#[doc(hidden)]
pub use migration::{KeyMove, Migration};
pub use model::{
    BROKERS_MOST, Broker, BrokerSize, Cluster, Commit, Compression, Design, GROUPS_MOST, Group, PARTITIONS_MOST,
    Partitioner, Producer, Rebalance, Topic,
};
pub use placement::{Outage, Placement};
#[doc(hidden)]
pub use sizing::Gauge;
pub use sizing::{Basis, Figure, Reading, Sizing};
pub use text::Problem;
pub use workload::{Key, Reader, SinkKind, Workload};

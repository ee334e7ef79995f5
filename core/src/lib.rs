//! The lab's core: a log, its bytes and its replication, as Apache Kafka does them.
//!
//! Nothing in here knows that a browser, a wall clock, a thread or a colour exists:
//! time, randomness and the order of the network are arguments.
//!
//! Only the names in these examples are stable. Any other can change in any release.
//!
//! # Examples
//!
//! Play a script, then look at the cluster at two moments of the run:
//!
//! ```
//! use kafka_lab::command::Script;
//! use kafka_lab::ids::{Offset, PartitionId};
//! use kafka_lab::timeline::Run;
//! use kafka_lab::world::World;
//!
//! let parsed = Script::parse(
//!     "cluster brokers=3
//!      producer p1 acks=all
//!      send p1 key=ada value=5
//!      mark sent
//!      wait 1000",
//! );
//! assert_eq!(parsed.problems, []);
//! let run = Run::play(&parsed.script);
//!
//! let high_watermark = |world: &World| Some(world.partition(PartitionId::FIRST).leader()?.0.high_watermark);
//! let sent = run.moment_of_mark("sent").expect("the script has this mark");
//! assert_eq!(high_watermark(&run.world_at(sent)), Some(Offset(0)));
//! assert_eq!(high_watermark(run.end()), Some(Offset(1)));
//! ```
//!
//! With the `design` feature, audit a cluster's files:
//!
//! ```
//! use kafka_lab::audit::{Audit, Options, Source};
//!
//! let file = Source { name: "producer.properties".to_owned(), text: "acks=1".to_owned() };
//! let mut audit = Audit::from_sources(&[file], &Options::default());
//! // Proves each finding with a run, a few milliseconds at a time.
//! while audit.work() {}
//! assert!(audit.report().findings.iter().any(|finding| finding.rule == "weak-acks"));
//! ```
//!
//! # Features
//!
//! Features add to the API; none changes how a script runs. For a smaller build, set `default-features = false`.
//!
//! | Feature | Adds |
//! |---|---|
//! | `cli` (default) | the `kafka-lab` program, and all other features |
//! | `codecs` | compressed batches, and inspecting and cleaning a broker's files |
//! | `design` | designs, briefs, attacks and audits |
//! | `json` | reports and records as JSON |
//! | `link` | runs encoded in links |
//! | `parts` | the interpreter behind `kafka-lab attack`; it has no supported API |
//! | `serde` | serialization of findings |

#[cfg(feature = "cli")]
pub mod cli;

// The simulator.
#[doc(inline)]
pub use kafka_lab_analysis::summary;
#[doc(inline)]
pub use kafka_lab_model::{ids, rules, settings};
#[cfg(feature = "link")]
#[doc(inline)]
pub use kafka_lab_play::link;
#[doc(inline)]
pub use kafka_lab_sim::{command, event, groups, state, timeline, transactions, world};

// Kafka's files.
#[cfg(feature = "codecs")]
#[doc(inline)]
pub use kafka_lab_inspect::cleanup;
#[doc(inline)]
pub use kafka_lab_inspect::inspect;
#[doc(inline)]
pub use kafka_lab_model::{bytes, files, log, records, text};

#[cfg(feature = "design")]
#[doc(inline)]
pub use kafka_lab_audit as audit;
#[cfg(feature = "parts")]
#[doc(inline)]
pub use kafka_lab_parts as parts;

/// Designs for one topic and its clients, the briefs that they answer, and attacks on their promises.
#[cfg(feature = "design")]
pub mod design {
    #[doc(inline)]
    pub use kafka_lab_design::{brief::*, design::*};
}

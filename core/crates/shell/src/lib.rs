//! Kafka's command-line tools, and a small shell to type them in, for a simulated cluster. `docs/shell.md` is the
//! manual.
//!
//! A tool is an `async fn` that parses its flags, sends requests through the client API and prints. [`Shell`] polls
//! the tools as simulated time passes, so nothing blocks, and the same inputs at the same times repeat a session.
//!
//! This is an internal crate, without a compatibility promise.

macro_rules! outln {
    ($process:expr, $($format:tt)+) => { $process.print(&(format!($($format)+) + "\n")) };
}

macro_rules! errln {
    ($process:expr, $($format:tt)+) => { $process.eprint(&(format!($($format)+) + "\n")) };
}

mod builtins;
mod client;
mod complete;
mod data_folder;
mod datetime;
mod equivalent;
mod failure;
mod host;
mod interpreter;
pub mod logging;
pub mod player;
mod policy;
mod process;
mod shell;
mod syntax;
mod terminal;
mod tools;

pub use complete::complete_command;
pub use equivalent::kafka_equivalent;
pub use policy::Policy;
pub use shell::{DEFAULT_CLUSTER, Input, START_TIME, SessionId, Shell};
pub use terminal::{Output, SessionMode, Status, Stream};

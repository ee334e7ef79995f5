//! "Break my pipeline": a program that consumes, processes and produces in transactions, and all that can come from the
//! past while it does: retries, delayed requests, and its own predecessor, which was taken for dead.
//!
//! What is searched is the lab's own engine, by hand: each state is a [`World`](crate::world::World), and each action a
//! few commands. So a run that breaks a promise is a script that plays, and nothing has to be modelled a second time.

mod key;
mod key_part;
mod program;
mod promise;
mod search;
mod soak;
mod state;

pub use promise::Promise;
pub use search::{Cost, Found, PipelineSearch};
pub use soak::{Soaked, soak};
pub use state::{Action, PipelineState};

use crate::command::{Command, Script, TransactionVersion};
use crate::rules::fences::Fences;

/// How many orders the program has to process in a search.
const ORDERS: i64 = 2;

/// The pipeline that is attacked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pipeline {
    pub fences: Fences,
    pub version: TransactionVersion,
}

impl Pipeline {
    /// One program has its partition, and has not begun to work. From here on everything happens by hand.
    #[must_use]
    pub fn set_up(self) -> Script {
        let Pipeline { fences, version } = self;
        let mut script = Script::parse(&format!(
            "version 1\n\
             cluster brokers=1 controllers=1 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 \
             transaction.version={}\n\
             topic results partitions=1\n\
             producer p9 linger.ms=0\n\
             send p9 key=0 value=order\n\
             send p9 key=1 value=order\n\
             consumer c1 group=g1 auto.offset.reset=earliest session.timeout.ms=6000 heartbeat.interval.ms=1000 \
             max.poll.interval.ms=6000\n\
             producer p1 transactional.id=x1 linger.ms=0\n\
             wait 5000\n\
             schedule hand\n",
            version.level()
        ))
        .script;
        if fences != Fences::default() {
            script.push(Command::Fencing(fences));
        }
        script
    }
}

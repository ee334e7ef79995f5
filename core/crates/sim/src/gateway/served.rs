//! A gateway that follows the wall clock, and can run indefinitely.

use super::{ExecuteError, Gateway, Mode, is_name};
use crate::client::NodeId;
use crate::command::Script;
use crate::event::Event;
use crate::ids::Tick;
use crate::seam::SharedRules;
use crate::timeline::LiveRun;
use crate::world::World;
use std::sync::Arc;

#[derive(Clone, Debug)]
pub struct ServeOptions {
    pub rules: Option<SharedRules>,
    /// The limit on [`World::memory_bytes`].
    pub memory_bytes_max: u64,
    /// Gives the cluster and its topics other ids than another cluster with the same script.
    pub id_salt: u64,
}

impl Default for ServeOptions {
    fn default() -> Self {
        ServeOptions { rules: None, memory_bytes_max: 1 << 30, id_salt: 0 }
    }
}

impl Gateway {
    /// Like [`Gateway::start`], but it keeps no inputs, and links have no latency unless the script sets one. The
    /// caller has to [take the events](Gateway::take_events) regularly.
    #[must_use]
    pub fn serve(script: &Script, now: Tick, options: ServeOptions) -> Self {
        let run = LiveRun::of(World::served(script.seed, options.id_salt, options.memory_bytes_max), options.rules);
        Gateway::new(run, Mode::Served, script, now)
    }

    /// Everything that has happened in a served or borrowed run since the last call.
    pub fn take_events(&mut self) -> Vec<Arc<Event>> {
        std::mem::take(&mut self.inbox.events)
    }

    /// Like [`Gateway::execute`], but it leaves the clock alone. Lines after a wait run when their time comes.
    ///
    /// # Errors
    /// If a line is invalid, or one before the first wait is refused. See [`Gateway::take_refusal`] for the others.
    pub fn schedule(&mut self, text: &str) -> Result<(), ExecuteError> {
        let (mut at, mut result) = (self.now(), Ok(()));
        for command in self.commands(text)? {
            match command.wait_ms() {
                Some(ms) => at = at.plus_ms(ms.into()),
                None if at == self.now() || is_name(&command) => result = result.and(self.insert(command)),
                None => self.scheduled.insert(self.scheduled.partition_point(|it| it.0 <= at), (at, command)),
            }
        }
        result
    }

    #[must_use]
    pub fn is_listening(&self, node: NodeId) -> bool {
        self.nodes().any(|(broker, id)| id == node && self.world().accepts_connections(broker))
    }

    /// Whether producers are being refused for lack of memory.
    #[must_use]
    pub fn is_memory_full(&self) -> bool {
        self.world().is_memory_full()
    }

    #[must_use]
    pub fn stop_reason(&self) -> Option<String> {
        let failure = self.world().failed_decision().and_then(|decision| {
            Some(format!("`{}` failed: {}", decision.question.part().name(), decision.answer.as_ref().err()?))
        });
        self.run.is_cut().then(|| failure.unwrap_or_else(|| "The script does too much at once.".to_owned()))
    }
}

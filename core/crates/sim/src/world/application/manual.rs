//! A handler whose calls a script makes (`calls=hand`), and how it carries on by itself from there.

use crate::application::Phase;
use crate::command::Command;
use crate::ids::{ConsumerIndex, TopicName};
use crate::transactions::ProducerStep;
use crate::world::Acting;

impl Acting<'_> {
    /// Lets a manual handler take its next record, if this command sends that record's output. Returns whether it did.
    pub(in crate::world) fn send_as_handler(&mut self, command: &Command, topic: TopicName) -> bool {
        let Command::Send { producer, key, value } = command else { return false };
        let Some(id) = self.world.handler_with(*producer) else { return false };
        let handler = self.world.handler(id).filter(|it| it.settings.is_manual && it.settings.output == Some(topic));
        let Some(handler) = handler.cloned() else { return false };
        if !handler.tasks.peek().is_some_and(|task| task.row.key == *key && task.row.value == *value) {
            return false;
        }
        self.attempt_task(id, &handler);
        true
    }

    /// Enters the loop at the point that the script's calls have reached.
    pub(super) fn take_over(&mut self, id: ConsumerIndex) {
        use ProducerStep::{AbortableError, Aborting, Committing, InTransaction};
        let Some(handler) = self.world.handler(id) else { return };
        let has_tasks = !handler.tasks.is_empty();
        let is_uncommitted = handler.offsets.values().any(|(first, next)| first < next);
        let transaction = self.world.handler_producer(id).and_then(|it| it.transacting.as_ref()).map(|it| it.step());
        let phase = match transaction {
            _ if !has_tasks && !is_uncommitted => Phase::Idle,
            None | Some(InTransaction) => Phase::Processing,
            Some(Committing) => Phase::Committing,
            Some(Aborting | AbortableError(_)) => Phase::Aborting,
            Some(_) if has_tasks => Phase::Polled,
            // Its commit has returned, and the markers are on their way.
            Some(_) => Phase::Idle,
        };
        self.enter(id, phase);
    }
}

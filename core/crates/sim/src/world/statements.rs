//! Executes statements. Those that are commands continue in `acting.rs`.

use super::{Acting, Recording, World};
use crate::command::parse::DeferredCommand;
use crate::command::statement::Statement;
use crate::command::{Command, Link};
use crate::event::{ClusterEvent, ClusterRefusal, Refusal};
use crate::features::{AddedSettings, FaultRefusal};
use crate::ids::{MessageId, MessageKind, PartitionId};

impl World {
    /// [`World::perform`] for any statement. It emits at least one event, which is how links find its moments.
    #[doc(hidden)]
    pub fn execute(&mut self, statement: &Statement, recording: &mut Recording) {
        let mut settings = &AddedSettings::default();
        let resolved = match *statement {
            Statement::Command(ref command) => return self.perform(command, recording),
            Statement::Feature(ref feature) => {
                return self.handle(statement, recording, |acting| acting.execute_feature(feature));
            }
            Statement::Fault(ref fault) => {
                return self.handle(statement, recording, |acting| acting.execute_fault(fault));
            }
            Statement::Deferred(ref command) => return self.execute_deferred(command, recording),
            Statement::NodeIds(ids) => return self.handle(statement, recording, |acting| acting.set_node_ids(ids)),
            Statement::AddPartition(ref new) => {
                return self.handle(statement, recording, |acting| acting.add_partition(new));
            }
            Statement::ElectAll(kind) => return self.handle(statement, recording, |acting| acting.elect_all(kind)),
            Statement::Process { consumer, ref settings } => {
                return self.handle(statement, recording, |acting| acting.set_handler(consumer, settings));
            }
            Statement::UseDatabase { producer, database, role } => {
                return self.handle(statement, recording, |acting| acting.use_database(producer, database, role));
            }
            Statement::Advertise { broker, address } => {
                return self.handle(statement, recording, |acting| acting.advertise(broker, address));
            }
            Statement::ResizeDisk { broker, bytes } => {
                return self.handle(statement, recording, |acting| acting.resize_disk(broker, bytes));
            }
            Statement::Supervise { consumer, delay_ms } => {
                return self.handle(statement, recording, |acting| acting.supervise(consumer, delay_ms));
            }
            Statement::External(ref input) => return self.handle_external_input(input, recording),
            Statement::WithOptions { ref command, index, settings: ref given } => {
                settings = given;
                index.map_or_else(
                    || Ok(command.clone()),
                    |index| {
                        let topic = self.infer_topic(command, Some(index))?;
                        Ok(Command::On { partition: PartitionId { topic, index }, command: Box::new(command.clone()) })
                    },
                )
            }
            Statement::DeliverOldest { kind, link } => {
                self.oldest(kind, link).map(|message| Command::Deliver { message })
            }
            Statement::DropOldest { kind, link } => self.oldest(kind, link).map(|message| Command::Drop { message }),
        };
        match resolved {
            Ok(command) => {
                self.act(self.entry_partition(), recording, |acting| acting.perform_with(&command, settings))
            }
            Err(refusal) => self.handle(statement, recording, |_| Err(refusal)),
        }
    }

    pub(super) fn execute_deferred(&mut self, command: &DeferredCommand, recording: &mut Recording) {
        let resolved = command.resolve(&self.names, |role| self.broker_in_role(role));
        match resolved.and_then(|statements| statements.ok_or(FaultRefusal::StaleCommand.into())) {
            Ok(statements) => statements.iter().for_each(|statement| self.execute(statement, recording)),
            Err(refusal) => self.handle(&Statement::Deferred(command.clone()), recording, |_| Err(refusal)),
        }
    }

    /// Runs the handler of a statement that doesn't resolve to a command.
    fn handle(
        &mut self,
        statement: &Statement,
        recording: &mut Recording,
        handler: impl FnOnce(&mut Acting<'_>) -> Result<(), Refusal>,
    ) {
        self.act(PartitionId::FIRST, recording, |acting| {
            acting.attempt(ClusterEvent::StatementStarted { word: statement.word() }.into(), |acting| {
                let lacks_cluster = acting.world.brokers.is_empty() && !matches!(statement, Statement::NodeIds(_));
                if lacks_cluster { Err(Refusal::NoCluster) } else { handler(acting) }
            });
            acting.end_step();
        });
    }

    fn oldest(&self, kind: MessageKind, link: Link) -> Result<MessageId, Refusal> {
        let matching =
            self.network.on_the_way.keys().filter(|id| (id.kind, id.from, id.to) == (kind, link.from, link.to));
        matching.min_by_key(|id| id.count).copied().ok_or(ClusterRefusal::NothingInFlight { kind, link }.into())
    }
}

//! Which of the lab's commands someone on call could carry out.

use kafka_lab_model::ids::{Endpoint, GroupId, TopicName};
use kafka_lab_sim::command::{Command, TransactionStep};
use kafka_lab_sim::scenario::{Scenario, Statement};
use kafka_lab_sim::world::{Consumer, World};

use super::Case;

const SIMULATION: &str = "That changes the simulation itself, which nobody on call can do.";
const CODE: &str = "That would change the application's code. You can change its settings with `redeploy`.";
const OFFSETS: &str = "Only the application can do that. To move a group's offsets, use `kafka-consumer-groups.sh`.";
const TRAFFIC: &str = "The traffic comes from customers, so you can't change it.";
const ONLY_KEYS: &str = "You can change the keys of a producer's traffic, but not its rate, topic or values.";
const WORK: &str = "You can't change how long the application takes per record. To add instances of it, use `scale`.";
const DEAD: &str = "That machine doesn't power on, and won't be repaired today.";

impl Case {
    /// Why this drill doesn't allow a statement now. Kafka's tools are always allowed.
    #[must_use]
    pub fn refuses(&self, world: &World, statement: &Statement) -> Option<&'static str> {
        match (statement, statement.unscoped()) {
            (Statement::Process { consumer, settings }, _) => {
                let group = world.consumers.get(consumer)?.group();
                let members = world.consumers.values().filter(|it| it.group() == group);
                members.filter_map(Consumer::handler).any(|it| it.settings.fail_on != settings.fail_on).then_some(CODE)
            }
            (Statement::Deferred(_), _) => Some("Find out which broker that is, and use its number."),
            (_, Some(Command::Consumer { id, settings })) => {
                let group = settings.member.map(|member| GroupId::Named(member.group));
                let mut peers = world.consumers.values().filter(|it| it.id == *id || Some(it.group()) == group);
                peers.any(|it| it.settings.work_ms != settings.work_ms).then_some(WORK)
            }
            (_, Some(Command::Traffic { .. })) if self.is_usual_traffic(statement) => None,
            (_, Some(Command::Traffic { .. })) => Some(if self.terms.may_rekey { ONLY_KEYS } else { TRAFFIC }),
            (_, Some(Command::Transaction { step: TransactionStep::Commit, .. })) => {
                Some("Only the application knows whether a transaction is safe to commit.")
            }
            (_, Some(Command::Start { at: Endpoint::Broker(broker) } | Command::Wipe { broker })) => {
                self.terms.is_dead(world, *broker).then_some(DEAD)
            }
            _ => match statement.word() {
                "topic" | "config" | "elect" | "reassign" | "spread-replicas" | "delete-topic" | "delete-records"
                | "add-broker" | "remove-broker" | "advertise" | "start" | "stop" | "crash" | "sync" | "producer"
                | "remove-producer" | "send" | "flush" | "transaction" | "close" | "restart" | "supervise" | "wait"
                | "name" | "mark" | "external-client" => None,
                "work" => Some(WORK),
                "seek" | "commit" | "add-offsets" => Some(OFFSETS),
                "deploy" | "poll" | "save" | "relay" => Some(CODE),
                "resize-disk" | "free-disk" => Some("No more disk space is available today."),
                _ => Some(SIMULATION),
            },
        }
    }

    /// Whether this is the traffic that the script last gave its producer, apart from keys that may change.
    fn is_usual_traffic(&self, new: &Statement) -> bool {
        let Some(Command::Traffic { producer, rate, records }) = new.unscoped() else { return false };
        let script = Scenario::parse(&self.script).scenario;
        let is_same = script.lines.iter().rev().map(|line| &line.statement).find_map(|old| match old.unscoped()? {
            Command::Traffic { producer: id, rate: old_rate, records: old_records } if id == producer => {
                let is_same_load = (old_rate, &old_records.values) == (rate, &records.values)
                    && topic(new).is_none_or(|it| Some(it) == topic(old));
                Some(old == new || self.terms.may_rekey && is_same_load)
            }
            _ => None,
        });
        is_same == Some(true)
    }
}

fn topic(statement: &Statement) -> Option<TopicName> {
    match statement.as_command()? {
        Command::OnTopic { topic, .. } => Some(*topic),
        Command::On { partition, .. } => Some(partition.topic),
        _ => None,
    }
}

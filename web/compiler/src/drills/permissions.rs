//! Which of the lab's commands someone on call could carry out.

use kafka_lab_model::ids::{Endpoint, GroupId};
use kafka_lab_sim::command::{Command, Script, TransactionStep};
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
    /// Why this drill doesn't allow a command now. Kafka's tools are always allowed.
    #[must_use]
    pub fn refuses(&self, world: &World, command: &Command) -> Option<&'static str> {
        match command.unscoped() {
            Command::Process { consumer, settings } => {
                let group = world.consumers.get(consumer)?.group();
                let members = world.consumers.values().filter(|it| it.group() == group);
                members.filter_map(Consumer::handler).any(|it| it.settings.fail_on != settings.fail_on).then_some(CODE)
            }
            Command::Deferred(_) => Some("Find out which broker that is, and use its number."),
            Command::Consumer { id, settings, .. } => {
                let group = settings.member.map(|member| GroupId::Named(member.group));
                let mut peers = world.consumers.values().filter(|it| it.id == *id || Some(it.group()) == group);
                peers.any(|it| it.settings.work_ms != settings.work_ms).then_some(WORK)
            }
            Command::Traffic { .. } if self.is_usual_traffic(command) => None,
            Command::Traffic { .. } => Some(if self.terms.may_rekey { ONLY_KEYS } else { TRAFFIC }),
            Command::Transaction { step: TransactionStep::Commit, .. } => {
                Some("Only the application knows whether a transaction is safe to commit.")
            }
            Command::Start { at: Endpoint::Broker(broker) } | Command::Wipe { broker } => {
                self.terms.is_dead(world, *broker).then_some(DEAD)
            }
            _ => match command.word() {
                "topic" | "config" | "elect" | "reassign" | "spread-replicas" | "delete-topic" | "delete-records"
                | "add-broker" | "remove-broker" | "advertise" | "start" | "stop" | "crash" | "sync" | "producer"
                | "remove-producer" | "send" | "flush" | "transaction" | "close" | "restart" | "supervise" | "wait"
                | "name" | "mark" | "external-client" => None,
                "work" => Some(WORK),
                "seek" | "commit" | "add-offsets" => Some(OFFSETS),
                "deploy" | "poll" | "pause" | "resume" | "save" | "relay" => Some(CODE),
                "resize-disk" | "free-disk" => Some("No more disk space is available today."),
                _ => Some(SIMULATION),
            },
        }
    }

    /// Whether this is the traffic that the script last gave its producer, apart from keys that may change.
    fn is_usual_traffic(&self, new: &Command) -> bool {
        let Command::Traffic { producer, rate, records } = new.unscoped() else { return false };
        let script = Script::parse(&self.script).script;
        let is_same = script.lines.iter().rev().map(|line| &line.command).find_map(|old| match old.unscoped() {
            Command::Traffic { producer: id, rate: old_rate, records: old_records } if id == producer => {
                let is_same_load = (old_rate, &old_records.values, old_records.timestamp)
                    == (rate, &records.values, records.timestamp)
                    && new.named_topic().is_none_or(|it| Some(it) == old.named_topic());
                Some(old == new || self.terms.may_rekey && is_same_load)
            }
            _ => None,
        });
        is_same == Some(true)
    }
}

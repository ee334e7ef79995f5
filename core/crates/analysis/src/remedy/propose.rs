//! The remedies for each cause, with values that follow from the run.

use kafka_lab_sim::application::Failure;

use super::case::Case;
use super::{Edit, Remedy, Selector, needed};
use crate::command::{Command, GroupProtocol};
use crate::ids::{BrokerId, ProducerIndex, TopicName};
use crate::summary::{Cause, Finding, GroupCause, StreamCause, Summary};
use crate::world::World;

const NEW_TOPICS: &str = "This creates the topics that way. Adding partitions later would move keys.";

/// The most promising first. `world` is the one that the summary describes.
#[must_use]
pub fn propose(finding: &Finding, summary: &Summary, world: &World) -> Vec<Remedy> {
    let (case, mut remedies) = (Case { finding, summary, world }, Vec::new());
    for cause in finding.blamed() {
        let by_setting = cause.blamed_settings().into_iter().filter_map(|setting| case.for_setting(cause, &setting));
        for remedy in case.for_cause(cause).into_iter().chain(by_setting) {
            if !remedy.edits.is_empty() && !remedies.contains(&remedy) {
                remedies.push(remedy);
            }
        }
    }
    remedies
}

impl Case<'_> {
    /// Remedies that take more than another value for a blamed setting.
    fn for_cause(self, cause: Cause) -> Option<Remedy> {
        use Cause::*;
        Some(match cause {
            CommittedShort { .. } | CommittedAhead => {
                let edits = self.members().map(|it| Edit::Set(Selector::CommitOffset(it.id), options!["offset"]));
                Remedy::new("Commit the consumer's position, which is the next offset to read", edits.collect())
            }
            PollIntervalExceeded { .. } => self.for_setting(cause, &cause.blamed_settings()[1])?,
            RetriesOutlastPoll { interval_ms, .. } => {
                self.on_handlers(Some(self.keep_polling(interval_ms.into())).filter(|options| !options.is_empty())?)
            }
            AwaitedSession { consumer, reads_other_topic: true, .. } => {
                let (topic, group) = (self.world.consumers.get(&consumer)?.topic(), self.group()?);
                let moved = Vec::from_iter(self.members().filter(|it| it.topic() == topic).map(|it| it.id));
                let options = options!["group", "group.id" = self.name(format!("{group}-{topic}"))];
                self.on("consumer", Selector::Consumer, &moved, options)
            }
            TransactionalIdShared { other } => {
                let options = options!["transactional.id" = self.name(other) + "-own"];
                self.on("producer", Selector::Producer, &[other], options).costing(
                    "Only do this for separate applications. A replacement must keep the id, to fence a zombie.",
                )
            }
            ProducerCrashed { linger_ms: ..=5 } => {
                let producer = *self.producers().first()?;
                let edit = Edit::Replace(Selector::Crash(producer.into()), Command::RemoveProducer { producer }.into());
                Remedy::new(self.name(format!("Close producer {producer} before its program ends")), vec![edit])
                    .costing("A program that really crashes has no chance to do that.")
            }
            DualWrite => {
                let id = *self.producers().first()?;
                let (database, _) = self.world.producers.get(&id)?.database_role()?;
                let script = format!("producer outbox-relay\nrelay outbox-relay database={database}");
                let relay = Remedy::new("Add a relay", vec![Edit::Append { after: Selector::Save(id), script }]);
                self.on("service", Selector::Save, &[id], options!["mode" = "outbox"]).and(relay)
            }
            CompressionGrows { linger_ms: None, .. } => self.on_producers(options!["compression.type" = "none"]),
            TopicNotCreated(topic) => {
                let script = self.name(format!("topic {topic}"));
                Remedy::new(
                    self.name(format!("Create topic {topic}")),
                    vec![Edit::Append { after: Selector::Cluster, script }],
                )
                .costing("If the name is misspelled, correct the producer instead.")
            }
            ReplicaOnRemovedBroker { broker, .. } => self.drain(broker)?,
            Work(cause) => self.for_work(cause)?,
            Group(cause) => self.for_group(cause)?,
            _ => return self.for_handler(cause).or_else(|| self.for_storage(cause)),
        })
    }

    fn for_group(self, cause: GroupCause) -> Option<Remedy> {
        Some(match cause {
            GroupCause::Sought { consumer, to } => {
                let text = self.name(format!("Leave out consumer {consumer}'s seek to offset {to}"));
                Remedy::new(text, vec![Edit::Remove(Selector::Seek(consumer, to))])
                    .costing("To process records again on purpose, first clear what was built from them.")
            }
            GroupCause::GroupIdChanged { consumer, .. } => self
                .on(
                    "consumer",
                    Selector::Consumer,
                    &[consumer],
                    options!["group", "group.id" = self.name(self.group()?)],
                )
                .costing("To rename a group, copy its committed offsets to the new one first."),
            GroupCause::AtCapacity { .. } | GroupCause::ShareAtCapacity { .. } => {
                let Cause::Group(GroupCause::FallingBehind { arrived, processed, .. }) = self.finding.cause else {
                    return None;
                };
                // Half of what would just keep up, because keys are seldom spread evenly.
                let faster = |ms: u32| u64::from(ms) * processed as u64 / (2 * arrived as u64);
                let ms = faster(self.members().map(|it| it.settings.work_ms).min()?);
                let mut options = options!["work.ms" = ms];
                if let Some(slow_ms) = self.members().filter_map(|it| self.slow_ms(it)).min() {
                    options.extend(options!["slow.ms" = faster(slow_ms)]);
                }
                let mut remedy = self.on_consumers(options);
                remedy.edits.extend(self.members().map(|it| Edit::Set(Selector::Work(it.id), options!["ms" = ms])));
                remedy.costing("That takes a faster application. Otherwise, spread the work over more members.")
            }
            _ => return None,
        })
    }

    fn for_handler(self, cause: Cause) -> Option<Remedy> {
        use Cause::*;
        let handler = self.handler()?;
        Some(match cause {
            OutputRepeated { .. } | CountedAgain { is_transactional: false, .. } => {
                let mut edits = Vec::from_iter(self.producers().into_iter().map(|id| {
                    let options =
                        options!["transactional.id" = self.name(id), "acks" = "all", "enable.idempotence", "retries"];
                    Edit::Set(Selector::Producer(id), options)
                }));
                // A count has to skip its own aborted changes when it restores them.
                if handler.operator.aggregate().is_some() {
                    edits.extend(self.on_consumers(options!["isolation.level" = "read_committed"]).edits);
                }
                Remedy::new("Give each handler's producer a transactional.id", edits)
                    .costing("Readers of the output need isolation.level=read_committed.")
            }
            WorkRetried { failure: Failure::Call(service, error), .. } => self.outwait(service, error)?,
            WorkCrashed { failure: Failure::BadRecord, .. } | WorkRetried { .. } => self.on_handlers(needed([
                (handler.retries > 2, options!["retries" = 2]),
                (handler.producer.is_some(), options!["on.error", "dead.letter.topic" = "dead-letters"]),
                (handler.producer.is_none(), options!["on.error" = "skip"]),
            ])),
            TookDetour { .. } if handler.retry_topic.is_some() => {
                let consumers = self.world.consumers.values();
                let all = Vec::from_iter(consumers.filter_map(|it| it.handler()?.settings.retry_topic.map(|_| it.id)));
                self.on("handler", Selector::Process, &all, options!["retry.topic", "retry.attempts", "retries" = 100])
                    .costing("A retry in place holds up the records behind it.")
            }
            NotCopartitioned { left, right, .. } | RowInOtherPartition { stream: left, table: right } => {
                self.copartition([left.topic, right.topic])?
            }
            Stream(StreamCause::FutureTimestamp { producer, .. }) => self.use_send_time(vec![producer]),
            Stream(StreamCause::RowIsNewer { producers, .. }) => self.use_send_time(producers.to_vec()),
            StoreFull { consumer } => {
                let input = self.world.consumers.get(&consumer)?.topic();
                let topics = [input].into_iter().chain(handler.operator.second_input());
                self.on_topics(topics, options!["partitions" = 4 * self.partition_count(input)]).costing(NEW_TOPICS)
            }
            NoChangelog { consumer, partition } => {
                let input = handler.operator.second_input().unwrap_or(self.world.consumers.get(&consumer)?.topic());
                self.copartition([input, partition.topic])?
            }
            RowAtOtherMember { consumer, stream, table } => {
                let range = match self.world.consumers.get(&consumer)?.settings.member?.protocol {
                    GroupProtocol::Classic => options!["partition.assignment.strategy" = "range"],
                    GroupProtocol::Consumer => options!["group.remote.assignor" = "range"],
                };
                self.copartition([stream.topic, table.topic]).unwrap_or_else(|| self.on_consumers(range))
            }
            _ => return None,
        })
    }

    /// Moves the replicas of a broker that was removed to brokers that are left, at the time of its removal.
    fn drain(self, broker: BrokerId) -> Option<Remedy> {
        let removed = self.finding.origins.last()?.tick;
        let mut script = String::new();
        for &partition in &self.finding.partitions {
            let replicas = &crate::queries::metadata(self.world.partition(partition))?.partition.replicas;
            let spare = self.world.brokers.keys().filter(|id| !replicas.contains(id));
            let target = replicas.iter().filter(|id| **id != broker).chain(spare).take(replicas.len());
            let target: Vec<_> = target.map(ToString::to_string).collect();
            script += &self.name(format!("reassign {} partition={partition}\n", target.join(",")));
        }
        let text = self.name(format!("Reassign broker {broker}'s replicas to the other brokers"));
        Some(Remedy::new(text, vec![Edit::Schedule { at: removed, script }]))
    }

    fn use_send_time(self, mut producers: Vec<ProducerIndex>) -> Remedy {
        producers.dedup();
        let names = Vec::from_iter(producers.iter().map(|id| self.name(format!("producer {id}")))).join(" and ");
        let edits = producers.iter().map(|id| Edit::Set(Selector::Send(*id), options!["timestamp", "late", "late.ms"]));
        Remedy::new(format!("Date each record from {names} when it is sent"), edits.collect())
    }

    fn partition_count(self, topic: TopicName) -> usize {
        self.world.partition_views().filter(|view| view.id.topic == topic).count()
    }

    /// `None` if they already have equally many partitions.
    fn copartition(self, topics: [TopicName; 2]) -> Option<Remedy> {
        let [left, right] = topics.map(|topic| self.partition_count(topic));
        let remedy = (left != right).then(|| self.on_topics(topics, options!["partitions" = left.max(right)]))?;
        Some(remedy.costing(NEW_TOPICS))
    }
}

//! What a command means if it names no topic or partition, in a cluster that started without `t1`.

use super::{Acting, World};
use crate::command::{Command, ElectionType, Scope};
use crate::event::{ControllerEvent, EventKind, Refusal};
use crate::ids::{PartitionId, TopicName};

/// How much of a topic a command acts on, unless it names a partition.
#[derive(Clone, Copy)]
enum Extent {
    Topic,
    EachPartition,
    /// Its offsets or replicas only make sense for one.
    OnePartition,
}

/// `None` for a command that needs no topic.
fn extent(command: &Command) -> Option<Extent> {
    Some(match command {
        Command::Traffic { rate, .. } if rate.thousandths == 0 => return None,
        Command::Send { .. }
        | Command::SendMany { .. }
        | Command::Traffic { .. }
        | Command::Consumer { .. }
        | Command::Config(_) => Extent::Topic,
        Command::Elect(_)
        | Command::Fetch { .. }
        | Command::CheckIsr { .. }
        | Command::Checkpoint { .. }
        | Command::CheckRetention { .. } => Extent::EachPartition,
        Command::Reassign { .. } | Command::DeleteRecords { .. } | Command::Crash { keep: Some(_), .. } => {
            Extent::OnePartition
        }
        _ => return None,
    })
}

impl World {
    /// Whether the cluster started without `t1`, so that a command without a topic has it inferred.
    #[must_use]
    pub fn infers_topics(&self) -> bool {
        self.infers_topics
    }

    /// The topics that exist, without the internal ones, in ascending order.
    #[must_use]
    pub fn user_topics(&self) -> Vec<TopicName> {
        self.partitions_of_users().into_iter().filter(|id| id.index == 0).map(|id| id.topic).collect()
    }

    /// The command with its `topic=` filled in, or `None` if it is complete.
    pub(super) fn with_inferred_topic(&self, command: &Command) -> Result<Option<Command>, Refusal> {
        if let Command::On { scope: Scope::Index(index), command } = command {
            let partition = PartitionId { topic: self.infer_topic(command, Some(*index))?, index: *index };
            return Ok(Some(command.clone().on(partition)));
        }
        if !self.infers_topics || extent(command).is_none() {
            return Ok(None);
        }
        Ok(Some(command.clone().on(self.infer_topic(command, None)?)))
    }

    /// The client's own topic, or else the only one. `partition` is the number that the line has, if any.
    pub(super) fn infer_topic(&self, command: &Command, partition: Option<u16>) -> Result<TopicName, Refusal> {
        let (own, mut candidates) = (self.own_topics(command)?, self.user_topics());
        candidates.retain(|topic| own.is_empty() || own.contains(topic));
        let reads_all =
            matches!(command, Command::Consumer { settings, .. } if settings.member.is_some_and(|it| it.every_topic));
        match candidates[..] {
            // A client whose topic was deleted isn't redirected to another.
            [] => Err(own.first().map_or(Refusal::NoTopics, |topic| Refusal::NoSuchTopic(*topic))),
            [only] => Ok(only),
            [any, ..] if reads_all && partition.is_none() => Ok(any),
            [first, second, ..] => {
                let topics = [Some(first), Some(second), candidates.get(2).copied()];
                Err(Refusal::AmbiguousTopic { topics, count: candidates.len(), partition })
            }
        }
    }

    fn own_topics(&self, command: &Command) -> Result<Vec<TopicName>, Refusal> {
        Ok(match *command {
            Command::Send { producer, .. } | Command::SendMany { producer, .. } | Command::Traffic { producer, .. } => {
                match self.producer(producer)?.traffic() {
                    Some(traffic) => vec![traffic.to.topic],
                    None => {
                        self.client_metadata.get(&producer.into()).into_iter().flat_map(|it| it.used_topics()).collect()
                    }
                }
            }
            Command::Consumer { settings, .. } if let Some(new) = settings.member.filter(|it| !it.every_topic) => {
                let peers = self.consumers.values().filter(|consumer| {
                    consumer.settings.member.is_some_and(|it| it.group == new.group && !it.every_topic)
                });
                peers.map(|consumer| consumer.topic()).collect()
            }
            Command::Poll { consumer }
            | Command::Seek { consumer, .. }
            | Command::Pause { consumer }
            | Command::Resume { consumer }
            | Command::Commit { consumer }
            | Command::CommitOffset { consumer, .. } => {
                let consumer = self.consumer(consumer)?;
                if consumer.settings.member.is_some_and(|it| it.every_topic) {
                    Vec::new()
                } else {
                    vec![consumer.topic()]
                }
            }
            _ => Vec::new(),
        })
    }

    fn needs_election(&self, partition: PartitionId, kind: ElectionType) -> bool {
        self.partition(partition).active_controller().is_none_or(|controller| {
            let known = &controller.known.partition;
            known.leader.is_none() || kind == ElectionType::Preferred && known.leader != known.replicas.first().copied()
        })
    }
}

impl Acting<'_> {
    /// Carries out a command that names a topic but no partition.
    pub(super) fn carry_out_in(&mut self, topic: TopicName, command: &Command) -> Result<(), Refusal> {
        let mut partitions: Vec<_> =
            self.world.partitions_of(topic).filter(|id| !self.world.partition(*id).is_deleted()).collect();
        match (extent(command), partitions.len()) {
            (_, 0) => return Err(Refusal::NoSuchTopic(topic)),
            (Some(Extent::OnePartition), count @ 2..) => {
                return Err(Refusal::AmbiguousPartition { topic, count });
            }
            (Some(Extent::EachPartition), _) => {}
            _ => partitions.truncate(1),
        }
        // `kafka-leader-election` counts ELECTION_NOT_NEEDED as success.
        if let Command::Elect(kind) = *command {
            partitions.retain(|partition| self.world.needs_election(*partition, kind));
            if partitions.is_empty() {
                self.emit(EventKind::Controller(ControllerEvent::ElectionNotNeeded { topic, kind }));
            }
        }
        self.carry_out_in_each(partitions, command)
    }

    /// `kafka-leader-election --all-topic-partitions`, which includes the internal topics.
    pub(super) fn elect_all(&mut self, kind: ElectionType) -> Result<(), Refusal> {
        let mut partitions = self.world.partitions();
        partitions.retain(|id| !self.world.partition(*id).is_deleted() && self.world.needs_election(*id, kind));
        for topic in self.world.user_topics().into_iter().filter(|_| partitions.is_empty()) {
            self.emit(EventKind::Controller(ControllerEvent::ElectionNotNeeded { topic, kind }));
        }
        self.carry_out_in_each(partitions, &Command::Elect(kind))
    }

    fn carry_out_in_each(&mut self, partitions: Vec<PartitionId>, command: &Command) -> Result<(), Refusal> {
        let trigger = self.trigger;
        let results = partitions.into_iter().map(|partition| {
            self.trigger = trigger;
            self.on(partition, |acting| acting.carry_out(command))
        });
        // It is only refused if it applies nowhere. That a broker leads some partitions isn't why it can't fetch.
        let rank = |result: &Result<(), Refusal>| result.err().map(|it| !matches!(it, Refusal::AlreadyAsked(_)));
        results.min_by_key(rank).unwrap_or(Ok(()))
    }
}

//! Checks an operator against its consumer, and creates its topics (Kafka Streams: `InternalTopicManager`).

use crate::application::{Aggregate, ApplicationRefusal, HandlerSettings};
use crate::command::{CleanupPolicy, LogChange, TopicChange};
use crate::event::Refusal;
use crate::state::Consumer;
use crate::world::{Acting, World};

impl World {
    pub(super) fn check_operator(
        &self,
        consumer: &Consumer,
        settings: &HandlerSettings,
    ) -> Result<(), ApplicationRefusal> {
        let (id, operator) = (consumer.id, &settings.operator);
        let is_share = self.share_consumer(id).is_some();
        let is_transactional = settings.producer.is_some_and(|producer| self.transacting(producer).is_some());
        let reads_all = consumer.settings.member.is_some_and(|member| member.every_topic);
        let changelog = operator.aggregate().map(|aggregate| aggregate.changelog);
        let shares_changelog = |other: &&Consumer| {
            let aggregate = other.handler().and_then(|handler| handler.settings.operator.aggregate());
            other.group() != consumer.group() && aggregate.is_some_and(|other| Some(other.changelog) == changelog)
        };
        if settings.subscriptions().next().is_some() && (is_share || consumer.member().is_none()) {
            Err(ApplicationRefusal::NeedsGroup(id))
        } else if [operator.second_input(), changelog].contains(&Some(consumer.topic())) {
            Err(ApplicationRefusal::JoinsItself(id))
        } else if operator.has_changelog() && (is_share || reads_all) {
            Err(ApplicationRefusal::NeedsOwnPartitions(id))
        } else if changelog.is_some() && is_transactional && !consumer.settings.reads_committed {
            Err(ApplicationRefusal::NeedsReadCommitted(id))
        } else if let Some((topic, other)) = changelog.zip(self.consumers.values().find(shares_changelog)) {
            Err(ApplicationRefusal::ChangelogInUse(topic, other.id))
        } else {
            Ok(())
        }
    }
}

impl Acting<'_> {
    /// Those that exist keep their settings.
    pub(super) fn create_topics_of(&mut self, consumer: &Consumer, aggregate: &Aggregate) -> Result<(), Refusal> {
        let sizes = self.world.topic_sizes();
        let input = *sizes.get(&consumer.topic()).ok_or(ApplicationRefusal::NoInput(consumer.topic()))?;
        let partitions = aggregate.repartition.and_then(|topic| sizes.get(&topic).copied()).unwrap_or(input);
        if let Some(&found) = sizes.get(&aggregate.changelog).filter(|found| **found != partitions) {
            return Err(ApplicationRefusal::ChangelogSize { topic: aggregate.changelog, found, partitions }.into());
        }
        let changelog = match aggregate.windows {
            Some(windows) => (CleanupPolicy::CompactAndDelete, Some(windows.retention_ms())),
            None => (CleanupPolicy::Compact, None),
        };
        let repartition = aggregate.repartition.map(|topic| (topic, (CleanupPolicy::Delete, Some(-1))));
        for (topic, (cleanup, retention_ms)) in repartition.into_iter().chain([(aggregate.changelog, changelog)]) {
            if !sizes.contains_key(&topic) {
                let log = LogChange { cleanup: Some(cleanup), retention_ms, ..LogChange::default() };
                self.create_partitions(topic, partitions, None, TopicChange { log, ..TopicChange::default() })?;
            }
        }
        Ok(())
    }
}

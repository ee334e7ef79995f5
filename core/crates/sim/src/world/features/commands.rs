//! The three features' statements, and what they add to other commands.

use crate::command::{Command, LogChange, LogSettings, TopicChange};
use crate::event::{EventKind, Refusal};
use crate::features::FeatureRefusal::{Consumer, Invalid};
use crate::features::{
    ClientOptions, FeatureEvent, FeatureRefusal, FeatureStatement, GroupName, LOCK_DURATION, Note, RemoteStore,
    Settings, ShareEvent, TierConfig, TierEvent, TierProblem,
};
use crate::ids::{Endpoint, PartitionId, TopicName};
use crate::world::{Acting, World};

const LOCK_OUT_OF_BOUNDS: FeatureRefusal = Invalid(
    "the lock duration must be between the cluster's `group.share.min.record.lock.duration.ms` and \
     `group.share.max.record.lock.duration.ms`, which are 15 s and 60 s by default",
);

impl From<TierProblem> for Refusal {
    fn from(problem: TierProblem) -> Self {
        Refusal::from(Invalid(match problem {
            TierProblem::NoRemoteStorage => {
                "the cluster has no remote store; start it with `remote.log.storage.system.enable=true`"
            }
            TierProblem::Compacted => "a tiered topic can't be compacted; use `cleanup.policy=delete`",
            TierProblem::LocalExceedsTotal { .. } => "local retention can't exceed the topic's total retention",
            TierProblem::LocalDiffersWithoutCopying { .. } => {
                "with `remote.log.copy.disable=true`, local retention must equal the total; set it to -2"
            }
            TierProblem::DisabledWithoutDeleting => {
                "turning tiering off deletes the remote segments, so it needs `remote.log.delete.on.disable=true`"
            }
        }))
    }
}

impl World {
    /// Checks all of a topic's settings as they would be after a change.
    pub(in crate::world) fn validate_tiering(
        &self,
        topic: TopicName,
        settings: &Settings,
        log: LogSettings,
    ) -> Result<(), TierProblem> {
        let may_delete = settings.get("remote.log.delete.on.disable") == Some("true");
        match TierConfig::of(settings) {
            Some(_) if !self.has_remote_storage() => Err(TierProblem::NoRemoteStorage),
            Some(config) => config.validate(log),
            None if self.tier_config(topic).is_some() && !may_delete => Err(TierProblem::DisabledWithoutDeleting),
            None => Ok(()),
        }
    }
}

impl Acting<'_> {
    pub(super) fn execute_feature(&mut self, statement: &FeatureStatement) -> Result<(), Refusal> {
        match *statement {
            FeatureStatement::ShareConsumer { id, group, topic, ref settings } => {
                self.add_share_consumer(id, group, topic, settings)?;
                self.set_client_options(id.into(), settings);
            }
            FeatureStatement::ShareGroup { group, ref settings } => {
                if settings
                    .parsed(LOCK_DURATION)
                    .is_some_and(|ms| !self.world.broker_features().allows_lock_duration(ms))
                {
                    return Err(LOCK_OUT_OF_BOUNDS.into());
                }
                let group = GroupName::from(self.world.names.resolve(group));
                self.configure_group(&group, settings.over(self.world.feature_state().group_settings.get(&group)));
            }
            FeatureStatement::Acknowledge(acknowledge) => self.acknowledge_by_hand(acknowledge)?,

            FeatureStatement::RemoteStore { is_up, latency_ms } => {
                let latency_ms = latency_ms.unwrap_or(self.world.feature_state().store.latency_ms);
                let store = RemoteStore { is_up, latency_ms };
                self.emit_feature(FeatureEvent::Tier(TierEvent::StoreChanged(store)), |state| state.store = store);
            }
        }
        Ok(())
    }

    pub(super) fn carry_out_with(&mut self, command: &Command, settings: &Settings) -> Result<(), Refusal> {
        let is_share_group = |id| self.world.feature_state().share_groups.contains_key(&*self.world.names.resolve(id));
        match *command.unscoped() {
            Command::Cluster(cluster) => {
                let features = cluster.broker.features.0;
                features.allows_lock_duration(features.lock_duration_ms).then_some(()).ok_or(LOCK_OUT_OF_BOUNDS)?;
                self.carry_out(command)?;
                self.emit_feature(FeatureEvent::Noted(Note::Settings), |_| {});
            }
            Command::Topic { topic, settings: change, .. } => {
                self.change_topic(command, topic, change.log, settings)?
            }
            Command::Config(change) => {
                let topic = match command {
                    Command::OnTopic { topic, .. } | Command::On { partition: PartitionId { topic, .. }, .. } => *topic,
                    _ => self.partition.topic,
                };
                self.change_topic(command, topic, change.log, settings)?;
            }
            Command::Consumer { settings, .. } if settings.member.is_some_and(|it| is_share_group(it.group)) => {
                return Err(Invalid("that is a share group; join it with `share-consumer`, or use another name").into());
            }
            Command::Consumer { id, .. } => {
                self.carry_out(command)?;
                self.set_client_options(id.into(), settings);
            }
            Command::Producer { id, .. } => {
                self.carry_out(command)?;
                self.set_client_options(id.into(), settings);
            }
            Command::Poll { consumer } if self.world.share_consumer(consumer).is_some() => {
                self.poll_by_hand(consumer)?
            }
            Command::Seek { consumer, .. }
            | Command::CommitOffset { consumer, .. }
            | Command::Deploy { consumer, .. }
                if self.world.share_consumer(consumer).is_some() =>
            {
                return Err(Consumer(consumer, "is a share consumer, which has no position of its own").into());
            }
            // A fork can split these between any two steps.
            Command::Wait { .. } | Command::WaitSteps { .. } | Command::Step { .. } => return self.carry_out(command),
            _ => self.carry_out(command)?,
        }
        self.clean_up_shares();
        Ok(())
    }

    fn set_client_options(&mut self, client: Endpoint, settings: &Settings) {
        if !settings.is_empty() || self.world.client_options(client).is_some() {
            let options = ClientOptions::of(settings);
            self.emit_feature(FeatureEvent::Noted(Note::Settings), |state| state.clients.insert_mut(client, options));
        }
    }

    fn change_topic(
        &mut self,
        command: &Command,
        topic: TopicName,
        change: LogChange,
        settings: &Settings,
    ) -> Result<(), Refusal> {
        let view = self.world.partition(PartitionId { topic, index: 0 });
        let known = view.active_controller().map(|it| it.known).or(view.state.known.values().next());
        let known = known.filter(|it| it.partition.is_known());
        if known.is_some() && matches!(command, Command::Topic { .. }) {
            return self.carry_out(command);
        }
        let log = change.of(known.map_or(self.world.topic.config.log_defaults, |it| it.log));
        let all = settings.over(self.world.feature_state().topic_settings.get(&topic));
        self.world.validate_tiering(topic, &all, log.unwrap_or_default())?;
        if known.is_none() || *command.unscoped() != Command::Config(TopicChange::default()) {
            self.carry_out(command)?;
        } else if !self.world.controllers.is_empty() {
            view.active_controller().ok_or(Refusal::NoController)?;
        }
        self.configure_tiering(topic, all);
        Ok(())
    }

    /// Replaces a topic's settings with validated ones.
    pub(in crate::world) fn configure_tiering(&mut self, topic: TopicName, settings: Settings) {
        if *self.world.feature_state().topic_settings.get(&topic).unwrap_or(&Settings::default()) == settings {
            return;
        }
        let config = TierConfig::of(&settings);
        let is_disabled = config.is_none() && self.world.tier_config(topic).is_some();
        let emptied: Vec<_> = self.world.partitions_of(topic).filter(|_| is_disabled).collect();
        self.emit_feature(FeatureEvent::Tier(TierEvent::Configured { topic, settings: settings.clone() }), |state| {
            state.topic_settings.insert_mut(topic, settings);
            emptied.iter().for_each(|partition| _ = state.remote_logs.remove_mut(partition));
            match config {
                Some(config) => state.tiered_topics.insert_mut(topic, config),
                None => _ = state.tiered_topics.remove_mut(&topic),
            }
        });
        for partition in emptied {
            let logs =
                self.world.partition(partition).brokers().map(|it| (it.id, it.log.log_start, it.log.local_start()));
            for (broker, from, to) in logs.filter(|(_, from, to)| from < to).collect::<Vec<_>>() {
                self.on(partition, |acting| acting.emit(EventKind::LogStartMoved { broker, from, to }));
            }
        }
    }

    /// Replaces a group's settings with validated ones.
    pub(in crate::world) fn configure_group(&mut self, group: &GroupName, settings: Settings) {
        self.emit_share(group, ShareEvent::Configured(settings.clone()), |state| {
            state.group_settings.insert_mut(group.clone(), settings);
        });
    }
}

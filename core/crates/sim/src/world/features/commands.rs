//! The optional features' commands, and what they add to other commands.

use crate::command::{Command, LogSettings, TopicChange};
use crate::event::{EventKind, LogEvent, Refusal};
use crate::features::{
    ClientOptions, FeatureRefusal, GroupName, Note, RemoteStore, ShareEvent, ShareProblem, TierConfig, TierEvent,
    TierProblem, TierSettings,
};
use crate::features::{ClientSettings, GroupSettings, NamedSettings};
use crate::ids::{Endpoint, GroupIndex, PartitionId, TopicName};
use crate::world::{Acting, World};

impl World {
    fn tier_settings_of(&self, topic: TopicName) -> TierSettings {
        self.feature_state().topic_settings.get(&topic).copied().unwrap_or_default()
    }

    /// Checks all of a topic's settings as they would be after a change.
    pub(in crate::world) fn validate_tiering(
        &self,
        topic: TopicName,
        settings: &TierSettings,
        log: LogSettings,
    ) -> Result<(), TierProblem> {
        let may_delete = settings.deletes_on_disable == Some(true);
        match TierConfig::of(settings) {
            Some(_) if !self.has_remote_storage() => Err(TierProblem::NoRemoteStorage),
            Some(config) => config.validate(log),
            None if self.tier_config(topic).is_some() && !may_delete => Err(TierProblem::DisabledWithoutDeleting),
            None => Ok(()),
        }
    }
}

impl Acting<'_> {
    pub(in crate::world) fn configure_share_group(
        &mut self,
        group: GroupIndex,
        settings: &GroupSettings,
    ) -> Result<(), Refusal> {
        if settings.lock_duration_ms.is_some_and(|ms| !self.world.broker_features().allows_lock_duration(ms)) {
            return Err(FeatureRefusal::LockDurationOutOfBounds.into());
        }
        let group = GroupName::from(self.world.names.resolve(group));
        let mut all = self.world.feature_state().group_settings.get(&group).cloned().unwrap_or_default();
        all.share = settings.over(&all.share);
        self.emit_share(&group, ShareEvent::Configured(all));
        Ok(())
    }

    pub(in crate::world) fn set_remote_store(&mut self, is_up: bool, latency_ms: Option<u32>) {
        let latency_ms = latency_ms.unwrap_or(self.world.feature_state().store.latency_ms);
        self.emit_tier(TierEvent::StoreChanged(RemoteStore { is_up, latency_ms }));
    }

    pub(in crate::world) fn carry_out_with_features(&mut self, command: &Command) -> Result<(), Refusal> {
        let is_share_group = |id| self.world.feature_state().share_groups.contains_key(&*self.world.names.resolve(id));
        match *command.unscoped() {
            Command::Cluster { settings: cluster, .. } => {
                let features = cluster.broker.features;
                features
                    .allows_lock_duration(features.lock_duration_ms)
                    .then_some(())
                    .ok_or(FeatureRefusal::LockDurationOutOfBounds)?;
                self.carry_out(command)?;
                self.emit_note(Note::BrokersConfigured);
            }
            Command::Topic { topic, settings, .. } => self.change_topic(command, topic, settings)?,
            Command::Config(change) => {
                self.change_topic(command, command.named_topic().unwrap_or(self.partition.topic), change)?;
            }
            Command::Consumer { settings, .. } if settings.member.is_some_and(|it| is_share_group(it.group)) => {
                return Err(FeatureRefusal::IsShareGroup.into());
            }
            Command::Consumer { id, ref client, .. } => {
                self.carry_out(command)?;
                self.set_client_options(id.into(), client, !client.is_empty());
            }
            Command::Producer { id, ref client, .. } => {
                self.carry_out(command)?;
                self.set_client_options(id.into(), client, !client.is_empty());
            }
            Command::Poll { consumer } if self.world.share_consumer(consumer).is_some() => {
                self.poll_by_hand(consumer)?
            }
            Command::Pause { consumer } | Command::Resume { consumer }
                if self.world.share_consumer(consumer).is_some() =>
            {
                return Err(crate::application::ApplicationRefusal::ShareCannotPause(consumer).into());
            }
            Command::Seek { consumer, .. }
            | Command::CommitOffset { consumer, .. }
            | Command::Deploy { consumer, .. }
                if self.world.share_consumer(consumer).is_some() =>
            {
                return Err(FeatureRefusal::Consumer(consumer, ShareProblem::NoPosition).into());
            }
            // A fork can split these between any two steps.
            Command::Wait { .. } | Command::WaitSteps { .. } | Command::Step { .. } => return self.carry_out(command),
            _ => self.carry_out(command)?,
        }
        self.clean_up_shares();
        Ok(())
    }

    pub(in crate::world) fn carry_out_share_command(&mut self, command: &Command) -> Result<(), Refusal> {
        match command {
            Command::ShareConsumer { id, group, topic, settings } => {
                self.add_share_consumer(*id, *group, *topic, settings)?;
                self.set_client_options((*id).into(), &settings.client(), !settings.is_empty());
                Ok(())
            }
            Command::ShareGroup { group, settings } => self.configure_share_group(*group, settings),
            Command::Acknowledge(acknowledge) => self.acknowledge_by_hand(*acknowledge),
            _ => unreachable!("only the share groups' commands come here"),
        }
    }

    pub(in crate::world) fn set_client_options(
        &mut self,
        client: Endpoint,
        settings: &ClientSettings,
        is_configured: bool,
    ) {
        if is_configured || self.world.client_options(client).is_some() {
            self.emit_note(Note::ClientConfigured(client, ClientOptions::of(settings)));
        }
    }

    fn change_topic(&mut self, command: &Command, topic: TopicName, settings: TopicChange) -> Result<(), Refusal> {
        let view = self.world.partition(PartitionId { topic, index: 0 });
        let known = view.active_controller().map(|it| it.known).or(view.state.known.values().next());
        let known = known.filter(|it| it.partition.is_known());
        if known.is_some() && matches!(command, Command::Topic { .. }) {
            return self.carry_out(command);
        }
        let log = settings.log.of(known.map_or(self.world.topic.config.log_defaults, |it| it.log));
        let all = settings.tiering.over(&self.world.tier_settings_of(topic));
        self.world.validate_tiering(topic, &all, log.unwrap_or_default())?;
        if known.is_none() || settings.in_metadata() != TopicChange::default() {
            self.carry_out(command)?;
        } else if !self.world.controllers.is_empty() {
            view.active_controller().ok_or(Refusal::NoController)?;
        }
        self.configure_tiering(topic, all);
        if !settings.timestamps.is_empty()
            && let Some(update) = self.world.with_overrides(topic, settings.timestamps.entries())
        {
            self.emit_note(Note::TopicConfigured(update));
        }
        Ok(())
    }

    /// Replaces a topic's settings with validated ones.
    pub(in crate::world) fn configure_tiering(&mut self, topic: TopicName, settings: TierSettings) {
        if self.world.tier_settings_of(topic) == settings {
            return;
        }
        let is_disabled = TierConfig::of(&settings).is_none() && self.world.tier_config(topic).is_some();
        let emptied: Vec<_> = self.world.partitions_of(topic).filter(|_| is_disabled).collect();
        self.emit_tier(TierEvent::Configured { topic, settings });
        for partition in emptied {
            let logs =
                self.world.partition(partition).brokers().map(|it| (it.id, it.log.log_start, it.log.local_start()));
            for (broker, from, to) in logs.filter(|(_, from, to)| from < to).collect::<Vec<_>>() {
                self.on(partition, |acting| acting.emit(EventKind::Log(LogEvent::LogStartMoved { broker, from, to })));
            }
        }
    }
}

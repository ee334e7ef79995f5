//! The front page's cluster, in which one broker at a time can be crashed. Nothing here depends on the browser.

use kafka_lab_model::ids::{BrokerId, Tick};
use kafka_lab_sim::command::Command;
use kafka_lab_sim::scenario::Scenario;
use kafka_lab_sim::world::Role;
use kafka_lab_view::cluster::{BrokerBox, ClusterFrame, ClusterState, Entity, Health, Lesson, Note, ReplicaRole};
use kafka_lab_view::frame::Terms;
use kafka_lab_view::live::LiveCluster;

use super::words;

/// The sandbox's first starting point.
const SCRIPT: &str = include_str!("../../../content/sandbox-shop.lab");

pub(super) struct Demo {
    pub cluster: LiveCluster,
    /// The broker that was crashed last.
    victim: Option<BrokerId>,
    is_down: bool,
}

impl Demo {
    pub(super) fn new() -> Self {
        let script = Scenario::parse(SCRIPT).scenario;
        let mut cluster = LiveCluster::start(&script, None);
        cluster.seek(Tick(script.duration_ms()));
        Demo { cluster, victim: None, is_down: false }
    }

    pub(super) fn advance(&mut self, ms: i64) {
        self.cluster.seek(self.cluster.now().plus_ms(ms));
        if self.cluster.is_at_limit() {
            *self = Demo::new();
        }
    }

    pub(super) fn crashed(&self) -> Option<BrokerId> {
        self.victim.filter(|_| self.is_down)
    }

    /// Restarts the crashed broker. If there is none, crashes the `chosen` one, or else a leader.
    pub(super) fn toggle_broker(&mut self, chosen: Option<BrokerId>) {
        let world = self.cluster.world();
        let leader = world.partitions_of_users().into_iter().find_map(|id| Some(world.leader_of(id)?.0));
        let Some(broker) = self.crashed().or(chosen).or(leader) else { return };
        let at = broker.into();
        self.cluster.insert(&[if self.is_down { Command::Start { at } } else { Command::Crash { at, keep: None } }]);
        (self.victim, self.is_down) = (Some(broker), !self.is_down);
    }

    pub(super) fn frame(&self) -> ClusterFrame {
        let mut frame = self.cluster.frame();
        frame.adapt_to(Lesson::new(Terms::ALL, Vec::new()));
        ClusterFrame { caption: self.narrate(&frame.state).unwrap_or(frame.caption), ..frame }
    }

    /// A caption for a newcomer. Overlapping failures get the usual caption instead.
    fn narrate(&self, state: &ClusterState) -> Option<String> {
        let Some(id) = self.victim else { return Some(words::HEALTHY.to_owned()) };
        let (victim, others): (Vec<_>, Vec<_>) =
            state.brokers.iter().partition(|broker| broker.node.entity == Entity::Broker(id));
        let is_in_sync = |broker: &&BrokerBox| {
            let mut roles = broker.replicas.iter().map(|row| row.role);
            broker.node.session.is_none() && roles.all(|role| matches!(role, ReplicaRole::Leader | ReplicaRole::InSync))
        };
        let victim = victim.first().filter(|_| others.iter().all(is_in_sync))?;
        let is_flowing = state.producers.iter().all(|producer| producer.backlog.delayed.is_empty());
        let lost = self.cluster.summarizer().counts().lost;
        Some(match victim.node.health {
            Health::Up if is_in_sync(victim) && is_flowing && self.has_rejoined(id) => words::recovered(id, lost),
            Health::Up => words::catching_up(id),
            _ if !victim.node.notes.contains(&Note::Fenced) => words::undetected(id),
            _ if is_flowing => words::failed_over(id, lost),
            _ => words::failing_over(id),
        })
    }

    /// After a quick restart, the ISR still lists a broker that isn't replicating yet.
    fn has_rejoined(&self, id: BrokerId) -> bool {
        let world = self.cluster.world();
        world.partitions_of_users().into_iter().all(|partition| {
            let replica = world.partition(partition).broker(id);
            replica.is_some_and(|replica| matches!(replica.role, Role::Leader(_) | Role::Follower(_)))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The distinct captions of the next 15 seconds.
    fn captions(demo: &mut Demo) -> Vec<String> {
        let mut captions = Vec::new();
        for _ in 0..300 {
            captions.push(demo.frame().caption);
            demo.advance(50);
        }
        captions.dedup();
        captions
    }

    #[test]
    fn the_caption_follows_a_crash_and_a_recovery() {
        let mut demo = Demo::new();
        assert_eq!(demo.frame().caption, words::HEALTHY);
        demo.toggle_broker(None);
        let id = demo.crashed().unwrap();
        assert_eq!(captions(&mut demo), [words::undetected(id), words::failing_over(id), words::failed_over(id, 0)]);
        demo.toggle_broker(None);
        assert_eq!(captions(&mut demo), [words::catching_up(id), words::recovered(id, 0)]);
    }

    #[test]
    fn an_instant_restart_is_not_an_instant_recovery() {
        let (mut demo, id) = (Demo::new(), BrokerId(2));
        demo.toggle_broker(Some(id));
        demo.toggle_broker(None);
        assert_eq!(captions(&mut demo), [words::catching_up(id), words::recovered(id, 0)]);
    }
}

//! The front page's cluster, in which every machine can be crashed. Nothing here depends on the browser.

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_model::ids::{BrokerId, Endpoint, Tick};
use kafka_lab_picture::cluster::{
    BrokerBox, ClusterFrame, ClusterState, Entity, Health, Lesson, Note, ReplicaRole, controller_label,
};
use kafka_lab_picture::frame::{Term, Terms};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::world::Role;

use super::words::{self, Losses};

/// The sandbox's first starting point.
const SCRIPT: &str = include_str!("../../../content/sandbox-shop.lab");

pub(super) struct Demo {
    pub cluster: LiveCluster,
    /// The machine that was crashed or restarted last.
    victim: Option<Endpoint>,
    /// In the order in which they were crashed.
    down: Vec<Endpoint>,
}

impl Demo {
    pub(super) fn new() -> Self {
        let script = Script::parse(SCRIPT).script;
        let mut cluster = LiveCluster::start(&script, None);
        cluster.seek(Tick(script.duration_ms()));
        Demo { cluster, victim: None, down: Vec::new() }
    }

    pub(super) fn advance(&mut self, ms: i64) {
        self.cluster.seek(self.cluster.now().plus_ms(ms));
        if self.cluster.is_at_limit() {
            *self = Demo::new();
        }
    }

    /// The button's target, and whether it is down: the `chosen` machine, or else the last one that was crashed.
    pub(super) fn target(&self, chosen: Option<Endpoint>) -> Option<(Endpoint, bool)> {
        chosen.or(self.down.last().copied()).map(|node| (node, self.down.contains(&node)))
    }

    pub(super) fn name(&self, node: Endpoint) -> String {
        let name = self.cluster.world().names().resolve(node);
        match node {
            Endpoint::Broker(_) => format!("broker {name}"),
            Endpoint::Controller(_) => words::CONTROLLER.to_owned(),
            Endpoint::Producer(_) | Endpoint::Consumer(_) => name,
        }
    }

    /// Crashes or restarts the [`Demo::target`]. If there is none, crashes a leader.
    pub(super) fn toggle(&mut self, chosen: Option<Endpoint>) {
        let world = self.cluster.world();
        let leader = world.partitions_of_users().into_iter().find_map(|id| Some(world.leader_of(id)?.0));
        let Some((at, is_down)) = self.target(chosen).or(leader.map(|id| (id.into(), false))) else { return };
        if is_down {
            self.cluster.execute(&restart(at));
            self.down.retain(|other| *other != at);
        } else {
            self.cluster.execute(&[Command::Crash { at, keep: None }]);
            self.down.push(at);
        }
        self.victim = Some(at);
    }

    /// Without the terms that a newcomer couldn't guess.
    pub(super) fn frame(&self) -> ClusterFrame {
        let mut frame = self.cluster.frame();
        let narration = self.narrate(&frame.state);
        frame.adapt_to(Lesson::new(Terms::ALL.without(Term::Acks), Vec::new()));
        frame.state.brokers.iter_mut().for_each(|broker| broker.node.notes.retain(|note| *note != Note::Fenced));
        let count = frame.state.controllers.len();
        let mut caption = narration.unwrap_or(frame.caption);
        for node in &mut frame.state.controllers {
            let name = node.full_name();
            caption = caption.replace(&name, words::CONTROLLER);
            caption = caption.replace(&sentence_case(name), &sentence_case(words::CONTROLLER.to_owned()));
            node.name = controller_label(&node.name, count);
        }
        ClusterFrame { caption, ..frame }
    }

    /// A caption for a newcomer, about one broker. Other failures get the usual caption instead.
    fn narrate(&self, state: &ClusterState) -> Option<String> {
        let id = match self.victim {
            None => return Some(words::HEALTHY.to_owned()),
            Some(at @ Endpoint::Broker(id)) if self.down.iter().all(|other| *other == at) => id,
            Some(_) => return None,
        };
        let (victim, others): (Vec<_>, Vec<_>) =
            state.brokers.iter().partition(|broker| broker.node.entity == Entity::Broker(id));
        let is_in_sync = |broker: &&BrokerBox| {
            let mut roles = broker.replicas.iter().map(|row| row.role);
            broker.node.session.is_none() && roles.all(|role| matches!(role, ReplicaRole::Leader | ReplicaRole::InSync))
        };
        let victim = victim.first().filter(|_| others.iter().all(is_in_sync))?;
        let is_flowing = state.producers.iter().all(|producer| producer.backlog.delayed.is_empty());
        let holds_up_writes = victim.replicas.iter().any(|row| row.role != ReplicaRole::OutOfSync);
        let lost = self.losses();
        Some(match victim.node.health {
            Health::Up if is_in_sync(victim) && self.has_rejoined(id) => words::recovered(id, lost),
            Health::Up => words::catching_up(id),
            _ if !victim.node.notes.contains(&Note::Fenced) => return holds_up_writes.then(|| words::undetected(id)),
            _ if is_flowing => words::failed_over(id, lost),
            _ => words::failing_over(id),
        })
    }

    fn losses(&self) -> Losses {
        let (summarizer, producers) = (self.cluster.summarizer(), self.cluster.world().producers.keys());
        let (counts, in_checkout_crashes) =
            (summarizer.counts(), producers.map(|id| summarizer.lost_in_crashes(*id)).sum());
        Losses { by_cluster: counts.lost - in_checkout_crashes, in_checkout_crashes, failed: counts.failed }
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

/// A producer is a new process with the script's settings, which takes up the script's last traffic.
fn restart(at: Endpoint) -> Vec<Command> {
    if !matches!(at, Endpoint::Producer(_)) {
        return vec![Command::Start { at }];
    }
    let script = Script::parse(SCRIPT).script;
    let start = script.commands().find(|it| matches!(it.unscoped(), Command::Producer { .. }));
    let traffic = script.commands().filter(|it| matches!(it.unscoped(), Command::Traffic { .. })).last();
    start.into_iter().chain(traffic).cloned().collect()
}

#[cfg(test)]
mod tests {
    use web_drawing::paint::subject::endpoint;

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
        demo.toggle(None);
        let Some((Endpoint::Broker(id), true)) = demo.target(None) else { panic!("no broker is down") };
        assert_eq!(
            captions(&mut demo),
            [words::undetected(id), words::failing_over(id), words::failed_over(id, Losses::default())]
        );
        demo.toggle(None);
        assert_eq!(captions(&mut demo), [words::catching_up(id), words::recovered(id, Losses::default())]);
    }

    #[test]
    fn every_machine_can_be_crashed_while_another_is_down_and_the_shop_recovers() {
        let nodes = Vec::from_iter(Demo::new().frame().state.nodes().filter_map(|node| endpoint(node.entity)));
        assert_eq!(nodes.len(), 7);
        let down = |demo: &Demo| demo.frame().state.nodes().filter(|node| node.health == Health::Crashed).count();
        for &node in &nodes[1..] {
            let mut demo = Demo::new();
            demo.toggle(Some(nodes[0]));
            demo.toggle(Some(node));
            demo.advance(1_000);
            assert_eq!((down(&demo), demo.target(None)), (2, Some((node, true))), "{node}");
            demo.toggle(None);
            demo.toggle(None);
            demo.advance(15_000);
            let acknowledged = demo.cluster.summarizer().counts().acknowledged;
            demo.advance(2_000);
            assert!(down(&demo) == 0 && demo.cluster.summarizer().counts().acknowledged > acknowledged, "{node}");
        }
    }

    #[test]
    fn what_checkout_loses_in_a_crash_is_not_blamed_on_the_cluster() {
        let mut demo = Demo::new();
        let checkout = endpoint(demo.frame().state.producers[0].node.entity);
        demo.toggle(None);
        demo.advance(5_000);
        demo.toggle(checkout);
        demo.advance(1_000);
        demo.toggle(None);
        demo.toggle(None);
        demo.advance(30_000);
        let (ClusterFrame { state, caption, .. }, lost) = (demo.frame(), demo.cluster.summarizer().counts().lost);
        let blame = format!("again. Checkout lost {lost} orders that it hadn't delivered when it crashed.");
        assert!(lost > 1 && caption.ends_with(&blame), "{caption}");
        assert!(state.producers[0].node.notes.contains(&Note::Lost(lost)));
        let mut notes = state.brokers.iter().flat_map(|broker| &broker.replicas).flat_map(|row| &row.notes);
        assert!(!notes.any(|note| matches!(note, Note::Lost(_))));
    }

    #[test]
    fn the_caption_calls_the_controller_what_the_picture_does() {
        let mut demo = Demo::new();
        demo.toggle(endpoint(demo.frame().state.controllers[0].entity));
        let captions = captions(&mut demo);
        assert!(captions[0].starts_with("The controller crashed."), "{captions:?}");
        assert!(captions.iter().all(|caption| !caption.contains("k1")), "{captions:?}");
    }

    #[test]
    fn an_instant_restart_is_not_an_instant_recovery() {
        let (mut demo, id) = (Demo::new(), BrokerId(2));
        demo.toggle(Some(id.into()));
        demo.toggle(None);
        assert_eq!(captions(&mut demo), [words::catching_up(id), words::recovered(id, Losses::default())]);
    }
}

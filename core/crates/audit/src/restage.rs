//! Moves a proof's run to a topic of the audited cluster. Attacks only know `t1`.

use kafka_lab_model::ids::{BrokerId, ControllerId, Endpoint, MessageId, MessageKind, PartitionId, TopicName};
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;

use crate::Proof;
use crate::command::{ClusterSettings, Schedule, TopicChange};

/// Leaves room for a partition's number within the script language's limit.
const NAME_CHARS_MAX: usize = 29;
const MANUAL: Command = Command::Schedule(Schedule::ByHand);

impl Proof {
    /// Its script with this topic, or `None` if the run can't be played on it.
    #[must_use]
    pub fn script_on(&self, topic: &str) -> Option<String> {
        let topic = TopicName::read(topic.get(..NAME_CHARS_MAX).unwrap_or(topic))?;
        let script = Script::parse(&self.script).script;
        let commands: Vec<_> = script.commands().collect();
        let [Command::Cluster { settings: cluster, version }, body @ ..] = &commands[..] else { return None };
        let mut staged = setup(cluster, *version, topic, body.contains(&&MANUAL));
        staged.extend(body.iter().filter(|command| ***command != MANUAL).map(|command| restage(command, topic)));
        let script = Script::of(script.seed, staged).to_string();
        let parsed = Script::parse(&script);
        let is_refused = Run::play(&parsed.script).events().iter().any(|it| matches!(it.kind, EventKind::Refused(_)));
        (parsed.problems.is_empty() && !is_refused).then_some(script)
    }
}

fn restage(command: &Command, topic: TopicName) -> Command {
    match command.clone() {
        command @ (Command::Consumer { .. } | Command::Send { .. }) => command.on(topic),
        command @ (Command::Fetch { .. }
        | Command::CheckIsr { .. }
        | Command::Elect(_)
        | Command::Crash { keep: Some(_), .. }) => command.on(PartitionId { topic, index: 0 }),
        Command::Deliver { message } => Command::Deliver { message: restage_message(message) },
        Command::Drop { message } => Command::Drop { message: restage_message(message) },
        command => command,
    }
}

/// Starts the cluster, and replaces `t1` with the topic.
fn setup(cluster: &ClusterSettings, version: u32, topic: TopicName, is_manual: bool) -> Vec<Command> {
    let ClusterSettings { brokers, partitions, replication_factor, log, .. } = *cluster;
    let mut cluster = ClusterSettings { controllers: 1, partitions: 1, replication_factor: brokers, ..*cluster };
    (cluster.broker.topic_defaults, cluster.log) = (true, Some(log.unwrap_or_default()));
    let mut commands = vec![Command::Cluster { settings: cluster, version }];
    commands.extend(is_manual.then_some(MANUAL));
    let (replication_factor, settings) = (Some(replication_factor), TopicChange::default());
    commands.push(Command::DeleteTopic { topic: TopicName::FIRST });
    commands.push(Command::Topic { topic, partitions, replication_factor, settings });
    if is_manual {
        commands.extend((1..=brokers).map(BrokerId).flat_map(fetch_metadata));
    } else {
        commands.push(Command::Wait { ms: 200 });
    }
    commands
}

fn fetch_metadata(broker: BrokerId) -> [Command; 3] {
    let deliver = |kind, from, to| Command::Deliver { message: MessageId { kind, from, to, count: 1 } };
    let controller = Endpoint::Controller(ControllerId(1));
    [
        Command::Learn { broker },
        deliver(MessageKind::FetchMetadata, broker.into(), controller),
        deliver(MessageKind::FetchMetadataResponse, controller, broker.into()),
    ]
}

fn restage_message(message: MessageId) -> MessageId {
    // The setup has used each broker's first metadata fetch.
    let used = matches!(message.kind, MessageKind::FetchMetadata | MessageKind::FetchMetadataResponse);
    MessageId { count: message.count + u32::from(used), ..message }
}

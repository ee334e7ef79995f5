//! Restages a verdict's script with the design's own topic and clients, for the audit's cluster view.
//!
//! Attacks use fixed names such as `t1` and `p1`, so that one search can serve many designs.

use super::Verdict;
use super::outage::UNNAMED_PARTITION;
use super::trial::Played;
use crate::command::{ClusterSettings, Command, Link, Schedule, TopicChange};
use crate::design::Sizing;
use crate::ids::names::NAMED;
use crate::ids::{
    BrokerId, ConsumerIndex, ControllerId, Endpoint, MessageId, MessageKind, NameId, NameKind, Names, PartitionId,
    ProducerIndex, TopicName,
};
use crate::scenario::{Scenario, Statement};
use crate::words::sentence_case;

/// Leaves room for a numeric suffix within the script language's limit.
const NAME_CHARS_MAX: usize = 29;
/// The checker's name for the record that it loses.
const CHECKER_RECORD: &str = "m0";
const RECORD_KEY: &str = "ada";
const RECORD_VALUE: &str = "+50";

/// An attack as it is shown to the learner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replay {
    /// The part before `mark show` only sets the cluster up.
    pub script: String,
    pub steps: Vec<String>,
}

impl Replay {
    /// Returns `None` if the verdict has no run. Keeps the generic names if a script can't use the design's.
    #[must_use]
    pub fn new(sizing: &Sizing, verdict: &Verdict) -> Option<Replay> {
        let script = verdict.script.as_deref()?;
        let named = Replay::named(sizing, &Scenario::parse(script).scenario, &verdict.steps);
        let generic = || Replay { script: script.into(), steps: verdict.steps.clone() };
        Some(named.filter(|replay| Played::of(&replay.script).is_some()).unwrap_or_else(generic))
    }

    fn named(sizing: &Sizing, scenario: &Scenario, steps: &[String]) -> Option<Replay> {
        const MANUAL: Command = Command::Schedule(Schedule::ByHand);
        let commands: Vec<_> = scenario.statements().map(Statement::as_command).collect::<Option<_>>()?;
        let [Command::Cluster(cluster), body @ ..] = &commands[..] else { return None };
        if usize::from(cluster.brokers) > sizing.design.cluster.brokers.len() {
            return None;
        }
        let topic = TopicName::read(&sizing.design.topic.name.chars().take(NAME_CHARS_MAX).collect::<String>())?;
        let mut staged = setup(cluster, topic, body.contains(&&MANUAL));
        staged.extend(body.iter().filter(|command| ***command != MANUAL).map(|command| restage(command, topic)));
        let names = client_names(sizing);
        Some(Replay {
            script: staged.iter().map(|command| names.resolve(command) + "\n").collect(),
            steps: steps.iter().map(|step| fill_in(step, PartitionId { topic, index: 0 })).collect(),
        })
    }
}

/// Starts the cluster, and replaces `t1` with the design's topic.
fn setup(cluster: &ClusterSettings, topic: TopicName, is_manual: bool) -> Vec<Command> {
    let ClusterSettings { brokers, partitions, replication_factor, log, .. } = *cluster;
    let mut cluster = ClusterSettings { controllers: 1, partitions: 1, replication_factor: brokers, ..*cluster };
    (cluster.broker.topic_defaults, cluster.log) = (true, Some(log.unwrap_or_default()));
    let mut commands = vec![Command::Cluster(cluster)];
    commands.extend(is_manual.then_some(Command::Schedule(Schedule::ByHand)));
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

/// Points a command at the design's topic and named clients.
fn restage(command: &Command, topic: TopicName) -> Command {
    let on_topic = |command| Command::OnTopic { topic, command: Box::new(command) };
    match command.clone() {
        Command::Producer { id, settings } => Command::Producer { id: ProducerIndex(named(id.0)), settings },
        Command::Consumer { id, settings } => on_topic(Command::Consumer { id: ConsumerIndex(named(id.0)), settings }),
        Command::Send { producer, mut key, mut value } => {
            if value.as_deref() == Some(CHECKER_RECORD) {
                (key, value) = (Some(RECORD_KEY.to_owned()), Some(RECORD_VALUE.to_owned()));
            }
            on_topic(Command::Send { producer: ProducerIndex(named(producer.0)), key, value })
        }
        Command::Flush { producer } => Command::Flush { producer: ProducerIndex(named(producer.0)) },
        Command::Disconnect { link } => {
            Command::Disconnect { link: Link { from: named_endpoint(link.from), to: named_endpoint(link.to) } }
        }
        Command::Deliver { message } => Command::Deliver { message: restage_message(message) },
        Command::Drop { message } => Command::Drop { message: restage_message(message) },
        command @ (Command::Fetch { .. }
        | Command::CheckIsr { .. }
        | Command::Elect(_)
        | Command::Crash { keep: Some(_), .. }) => {
            Command::On { partition: PartitionId { topic, index: 0 }, command: Box::new(command) }
        }
        command => command,
    }
}

fn restage_message(MessageId { kind, from, to, count }: MessageId) -> MessageId {
    // The setup has used each broker's first metadata fetch.
    let used = u32::from(matches!(kind, MessageKind::FetchMetadata | MessageKind::FetchMetadataResponse));
    MessageId { kind, from: named_endpoint(from), to: named_endpoint(to), count: count + used }
}

/// The index under which [`client_names`] lists the client with this number.
fn named(number: u8) -> u8 {
    number.saturating_add(NAMED.start() - 1)
}

fn named_endpoint(endpoint: Endpoint) -> Endpoint {
    match endpoint {
        Endpoint::Producer(id) => ProducerIndex(named(id.0)).into(),
        Endpoint::Consumer(id) => ConsumerIndex(named(id.0)).into(),
        Endpoint::Broker(_) | Endpoint::Controller(_) => endpoint,
    }
}

fn client_names(sizing: &Sizing) -> Names {
    let mut names = Names::default();
    let mut add = |kind, number, name: &str| names.insert(NameId { kind, index: named(number) }, name);
    let producer = identifier(&sizing.workload.source);
    add(NameKind::Producer, 1, &producer);
    (2..=3).for_each(|number| add(NameKind::Producer, number, &format!("{producer}-{number}")));
    add(NameKind::Consumer, 1, &identifier(sizing.design.groups.first().map_or("reader", |group| &group.name)));
    names
}

fn identifier(name: &str) -> String {
    name.chars().take(NAME_CHARS_MAX).map(|letter| if letter.is_ascii_alphanumeric() { letter } else { '-' }).collect()
}

/// A verdict's steps are text in the released API, so the names in them stand in for values.
fn fill_in(step: &str, partition: PartitionId) -> String {
    step.replace(CHECKER_RECORD, &format!("{RECORD_KEY} {RECORD_VALUE}"))
        .replace(UNNAMED_PARTITION, &partition.to_string())
        .replace(&sentence_case(UNNAMED_PARTITION.to_owned()), &format!("Partition {partition}"))
}

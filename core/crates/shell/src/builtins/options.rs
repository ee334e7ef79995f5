//! The options of the lab's commands, with their default or current values, for `help` and completion.

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_model::ids::PartitionId;
use kafka_lab_play::actions::menu::settings::client_options;
use kafka_lab_sim::command::reference::{CLUSTER_DEFAULTS, CommandDoc, DefaultValue, OptionDoc};
use kafka_lab_sim::command::{Command, ProducerSettings, TopicChange};
use kafka_lab_sim::examples::example;
use kafka_lab_sim::gateway::Gateway;

/// Which of a command's options can change on a running cluster, and how.
fn live_changes(verb: &str) -> &'static str {
    match verb {
        "producer" => {
            "None of these can change while it runs: `redeploy` restarts it with new ones. `help producer NAME` \
             shows a producer's values."
        }
        "consumer" => {
            "While it runs, only work.ms (`work`) and program (`deploy`) can change. For the others, use \
             `redeploy`. `help consumer NAME` shows a consumer's values."
        }
        "topic" => {
            "The brokers' settings can override these defaults. Later, `topic` adds partitions, `reassign` changes \
             replicas and `config` changes the rest."
        }
        "config" => {
            "All of these can change live. `help config TOPIC` shows a topic's values. For a broker's settings, use \
             kafka-configs.sh."
        }
        "cluster" => {
            "On a running cluster, kafka-configs.sh can change the defaults of topic settings, and `add-broker` and \
             `storage` work. The rest can't change. For the current values, use kafka-configs.sh --bootstrap-server \
             localhost:9092 --describe --all --entity-type brokers."
        }
        _ => "",
    }
}

pub(super) fn help(gateway: &Gateway, doc: &CommandDoc, subject: Option<&str>) -> Result<String, String> {
    let verb = doc.help.word;
    if let Some(name) = subject.filter(|_| current(gateway, verb, subject).is_none()) {
        return Err(format!("`{verb}` has no values for `{name}`. Try `help {verb}`."));
    }
    let summary = format!("{}. {}", sentence_case(doc.help.says.to_owned()), without_links(doc.details));
    let mut lines = vec![example(&doc.help, gateway.world()), summary];
    lines.extend(describe(gateway, doc, subject).iter().map(|(name, text)| format!("  {name} {text}")));
    lines.push(live_changes(verb).to_owned());
    Ok(lines.iter().filter(|line| !line.is_empty()).flat_map(|line| [line.trim_end(), "\n"]).collect())
}

/// Each option's name, and its value and meaning. `subject` is a client or a topic, which need not exist.
pub(crate) fn describe(gateway: &Gateway, doc: &CommandDoc, subject: Option<&str>) -> Vec<(&'static str, String)> {
    let (label, values) = match current(gateway, doc.help.word, subject) {
        Some(values) => ("now", gateway.world().names().resolve(values)),
        None => ("default", defaults(gateway, doc.help.word)),
    };
    let describe = |option: &OptionDoc| {
        let known = values.split(' ').find_map(|pair| pair.strip_prefix(option.name)?.strip_prefix('='));
        let value = match (known, option.default) {
            (Some(value), _) => format!("{label}: {value}"),
            (None, DefaultValue::Required) => "required".to_owned(),
            (None, DefaultValue::Value(value)) => format!("{label}: {}", value()),
            (None, DefaultValue::Described(text)) => format!("default: {}", without_links(text)),
        };
        (name(option), format!("({value}) {}", without_links(option.meaning)))
    };
    doc.options().map(describe).collect()
}

/// Kafka's name for it.
pub(crate) fn name(option: &OptionDoc) -> &'static str {
    if option.name == "group" { "group.id" } else { option.name }
}

/// The reference has the defaults of script version 1, so these `name=value` pairs correct it.
fn defaults(gateway: &Gateway, verb: &str) -> String {
    let parsed = gateway.parse("producer p1").script;
    let Some(Command::Producer { settings, .. }) = parsed.commands().next() else {
        return String::new();
    };
    match verb {
        _ if *settings == ProducerSettings::default() => String::new(),
        "producer" => producer_values(settings),
        "consumer" => "enable.auto.commit=true".to_owned(),
        "cluster" => CLUSTER_DEFAULTS.map(|(name, value)| format!("{name}={value}")).join(" "),
        _ => String::new(),
    }
}

fn producer_values(settings: &ProducerSettings) -> String {
    format!("{settings} retries={} enable.idempotence={}", settings.retries, settings.idempotence)
}

/// The settings of a client or a topic, as `name=value` pairs.
fn current(gateway: &Gateway, verb: &str, subject: Option<&str>) -> Option<String> {
    let (world, names) = (gateway.world(), gateway.world().names());
    match verb {
        "producer" => {
            let producer = world.producers.get(&names.producer(subject?)?)?;
            Some(producer_values(&producer.settings) + &client_options(world, producer.id.into()))
        }
        "consumer" => {
            let consumer = world.consumers.get(&names.consumer(subject?)?)?;
            Some(format!(
                "{} topic={}{}",
                consumer.settings,
                consumer.topic(),
                client_options(world, consumer.id.into())
            ))
        }
        "share-group" => Some(world.features()?.group_settings.get(subject?)?.to_string()),
        "config" => {
            let mut topics = world.user_topics();
            topics.retain(|topic| subject.is_none_or(|name| names.resolve(topic) == name));
            let [topic] = topics[..] else { return None };
            let view = world.partition(PartitionId { topic, index: 0 });
            let known = view.active_controller()?.known;
            let log = known.log.unwrap_or_default().into();
            let max_message_bytes = known.partition.leader.map(|leader| view.max_message_bytes(leader));
            let tiers = world.features().and_then(|it| it.topic_settings.get(&topic)).cloned().unwrap_or_default();
            Some(format!("topic={topic}{tiers}{}", TopicChange { log, max_message_bytes, ..known.topic.into() }))
        }
        _ => None,
    }
}

/// The manual's Markdown without its emphasis, its links' targets and its notes on script versions.
fn without_links(text: &str) -> String {
    let mut pieces = text.split("](");
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces
        .filter_map(|piece| piece.split_once(')'))
        .fold(first, |text, (_, rest)| text + rest)
        .replace('[', "")
        .replace("**", "")
        .replace("Needs version 4. ", "")
        .replace("Needs version 4.", "")
}

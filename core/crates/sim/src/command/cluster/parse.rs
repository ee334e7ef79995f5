//! Parses the commands and options of the cluster.

use super::{BrokerConfig, ClusterSettings, MAX_BROKERS, TIMED_OUT_CHECK, VERIFIES_PARTITIONS};
use crate::command::parse::{Arguments, Read, broker, expected_broker, read_broker, read_brokers, yes_or_no};
use crate::command::topic::parse::{PARTITIONS_MOST, log_change, max_message_bytes, topic};
use crate::command::{Command, Expected, LogSettings, TransactionVersion};
use crate::ids::{Rack, TopicName};
use crate::rules::storage::StorageRule;
use crate::rules::transaction_checks::TransactionChecks;

/// Returns `None` if the command belongs to another subject.
pub(in crate::command) fn command(word: &str, rest: &mut Arguments) -> Read<Option<Command>> {
    let names = rest.declared_names();
    Ok(Some(match word {
        "cluster" => Command::cluster(cluster(rest)?),
        "add-broker" => Command::AddBroker {
            broker: rest.optional(expected_broker(&names), |text| read_broker(&names, text))?,
            rack: rest.take("rack", Expected::Rule("up to 25 letters, digits and dashes"), Rack::read)?,
        },
        "remove-broker" => Command::RemoveBroker { broker: broker(rest)? },
        "spread-replicas" => Command::SpreadReplicas {
            brokers: rest.take("brokers", Expected::BrokerList, |text| read_brokers(&names, text))?.unwrap_or_default(),
            topic: rest.take("topic", Expected::TopicName, TopicName::read)?,
        },
        "fill-disk" => Command::FillDisk { broker: broker(rest)? },
        "free-disk" => Command::FreeDisk { broker: broker(rest)? },
        "storage" => Command::Storage(rest.word(&STORAGE, read_storage)?),
        _ => return Ok(None),
    }))
}

fn cluster(rest: &mut Arguments) -> Read<ClusterSettings> {
    let default = ClusterSettings::of_brokers(rest.needed_number("brokers", 1, MAX_BROKERS.into())?);
    let replicas = rest.number("replication.factor", 1, default.brokers.into())?;
    let checks = default.transaction_checks;
    let broker = BrokerConfig::parse(rest)?;
    let default_replicas = broker.default_replication_factor.map_or(default.brokers, |n| n.min(default.brokers));
    let mut settings = ClusterSettings {
        replication_factor: replicas.unwrap_or(default_replicas),
        partitions: rest.number("partitions", 1, PARTITIONS_MOST)?.unwrap_or(broker.num_partitions),
        controllers: rest.number("controllers", 0, 5)?.unwrap_or(default.controllers),
        storage: storage(rest)?,
        topic: topic(rest)?,
        max_message_bytes: max_message_bytes(rest)?,
        elr: yes_or_no(rest, "elr")?.unwrap_or(default.elr),
        lag_max_ms: rest.number("replica.lag.time.max.ms", 1, 600_000)?.unwrap_or(default.lag_max_ms),
        log: log_change(rest)?.of(broker.topic_defaults.then(LogSettings::default)),
        offsets_partitions: rest.number("offsets.topic.num.partitions", 1, 50)?.unwrap_or(default.offsets_partitions),
        transaction_partitions: rest
            .number("transaction.state.log.num.partitions", 1, 50)?
            .unwrap_or(default.transaction_partitions),
        transaction_version: rest
            .number("transaction.version", 0, 2)?
            .map_or(default.transaction_version, TransactionVersion::of_level),
        transaction_checks: TransactionChecks {
            verifies_partitions: yes_or_no(rest, VERIFIES_PARTITIONS)?.unwrap_or(checks.verifies_partitions),
            timed_out_check_ms: rest.number(TIMED_OUT_CHECK, 1, 86_400_000)?.unwrap_or(checks.timed_out_check_ms),
        },
        broker,
        ..default
    };
    let racks = rest.take("racks", Expected::RackList, |text| read_racks(text, default.brokers))?;
    for (slot, rack) in settings.racks.iter_mut().zip(racks.unwrap_or_default()) {
        *slot = Some(rack);
    }
    Ok(settings)
}

/// As in `a,b,a`: one for each broker.
fn read_racks(text: &str, brokers: u8) -> Option<Vec<Rack>> {
    let racks: Vec<Rack> = text.split(',').map(Rack::read).collect::<Option<_>>()?;
    (racks.len() == usize::from(brokers)).then_some(racks)
}

fn storage(rest: &mut Arguments) -> Read<StorageRule> {
    Ok(rest.option("storage", &STORAGE, read_storage)?.unwrap_or(StorageRule::Keep))
}

const STORAGE: [&str; 2] = ["keep", "delete-on-acknowledge"];

fn read_storage(word: &str) -> Option<StorageRule> {
    match word {
        "keep" => Some(StorageRule::Keep),
        "delete-on-acknowledge" => Some(StorageRule::DeleteOnAcknowledge),
        _ => None,
    }
}

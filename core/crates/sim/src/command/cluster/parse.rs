//! Parses the commands and options of the cluster.

use super::{BROKERS_MOST, ClusterSettings, Racks, TIMED_OUT_CHECK, VERIFIES_PARTITIONS};
use crate::command::parse::{Arguments, Read, yes_or_no};
use crate::command::topic::parse::{PARTITIONS_MOST, log_change, topic};
use crate::command::{Command, Expected, TransactionVersion};
use crate::ids::Rack;
use crate::rules::storage::StorageRule;
use crate::rules::transaction_checks::TransactionChecks;

/// Returns `None` if the command belongs to another subject.
pub(in crate::command) fn command(word: &str, rest: &mut Arguments) -> Read<Option<Command>> {
    Ok(Some(match word {
        "cluster" => Command::Cluster(cluster(rest)?),
        "storage" => Command::Storage(rest.word(&STORAGE, read_storage)?),
        _ => return Ok(None),
    }))
}

fn cluster(rest: &mut Arguments) -> Read<ClusterSettings> {
    let default = ClusterSettings::of_brokers(rest.needed_number("brokers", 1, 5)?);
    let replicas = rest.number("replication.factor", 1, default.brokers.into())?;
    let checks = default.transaction_checks;
    Ok(ClusterSettings {
        replication_factor: replicas.unwrap_or(default.brokers),
        partitions: rest.number("partitions", 1, PARTITIONS_MOST)?.unwrap_or(default.partitions),
        controllers: rest.number("controllers", 0, 5)?.unwrap_or(default.controllers),
        storage: storage(rest)?,
        topic: topic(rest)?,
        elr: yes_or_no(rest, "elr")?.unwrap_or(default.elr),
        lag_max_ms: rest.number("replica.lag.time.max.ms", 1, 600_000)?.unwrap_or(default.lag_max_ms),
        log: log_change(rest)?.of(None),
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
        racks: rest
            .take("racks", Expected::RackList, |text| read_racks(text, default.brokers))?
            .unwrap_or(default.racks),
        ..default
    })
}

/// As in `a,b,a`: one for each broker.
fn read_racks(text: &str, brokers: u8) -> Option<Racks> {
    let mut racks = [None; BROKERS_MOST];
    let words: Vec<&str> = text.split(',').collect();
    for (rack, word) in racks.iter_mut().zip(&words) {
        *rack = Some(Rack::read(word)?);
    }
    (words.len() == usize::from(brokers)).then_some(racks)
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

//! What is wrong beside the partitions: files that a broker reads when it starts, and folders that are no partition's.

use std::collections::{BTreeMap, BTreeSet};

use crate::ids::Offset;
use crate::inspect::Owner;
use crate::inspect::answer::Told;
use crate::inspect::folder::FileGiven;
use crate::inspect::folder::partition_name::partition_in;
use crate::inspect::reader::finding::{Finding, Recovery, Wrong};
use crate::inspect::reader::folder::broker::Broker;
use crate::inspect::reader::folder::name::{Kind, kind_of};
use crate::inspect::reader::folder::reaction::finding_in;
use crate::inspect::reader::inspector::Inspector;
use crate::inspect::reader::snapshot_ends::BOOTSTRAP;
use crate::inspect::words::told_in;

/// Where a broker with tiered storage keeps indexes: it passes the folder over.
const REMOTE_INDEXES: &str = "remote-log-index-cache";
/// Where a controller keeps the cluster's metadata.
const METADATA: &str = "__cluster_metadata-0";

/// Takes one of the broker's files; says what is wrong with it.
pub(super) fn take(broker: &mut Broker, file: &FileGiven, bytes: &[u8]) -> Vec<Told> {
    if file.name == BOOTSTRAP {
        return bootstrap(bytes);
    }
    let kind = kind_of(&file.name);
    let finding = finding_in(kind, bytes, broker.take(kind, bytes).err());
    finding.iter().map(|finding| told_in(&file.name, finding, &[], Recovery::Last)).collect()
}

fn bootstrap(bytes: &[u8]) -> Vec<Told> {
    let mut inspector = Inspector::new(BOOTSTRAP, bytes.len() as u64);
    while let Some(range) = inspector.wants() {
        let from = usize::try_from(range.start).unwrap_or(usize::MAX);
        inspector.feed(bytes.get(from..).unwrap_or_default());
    }
    let wrong = inspector.findings().iter().filter(|finding| finding.wrong.is_wrong());
    wrong.map(|finding| told(BOOTSTRAP, finding.position, finding.wrong.clone(), Recovery::Bootstrap)).collect()
}

/// What only all files together tell.
pub(super) fn check(broker: &Broker, files: &[FileGiven], folders: &BTreeSet<String>) -> Vec<Told> {
    let mut found = Vec::new();
    let has = |kind: Kind| files.iter().any(|file| kind_of(&file.name) == kind);
    let strange = folders.iter().filter(|folder| partition_in(folder).is_none() && *folder != REMOTE_INDEXES);
    found.extend(strange.map(|folder| told(folder, 0, Wrong::NoPartition, Recovery::Last)));
    if !has(Kind::Meta) {
        let is_kraft = folders.contains(METADATA);
        found.push(told("meta.properties", 0, Wrong::NoMeta { is_kraft }, Recovery::Last));
    }
    found.extend(gone(broker, folders));
    found
}

/// Partitions with records that the checkpoints name, and that have no folder. When a topic is deleted, its partitions
/// leave the recovery points at once, and the high watermarks some seconds later.
fn gone(broker: &Broker, folders: &BTreeSet<String>) -> Vec<Told> {
    let name = |(topic, partition): &(String, i32)| format!("{topic}-{partition}");
    let points = |points: &Option<BTreeMap<(String, i32), Offset>>| points.clone().unwrap_or_default();
    let (flushed, marks) = (points(&broker.recovery_points), points(&broker.high_watermarks));
    let is_gone = |partition: &&(String, i32)| !folders.contains(&name(partition));
    let had_records = |partition: &&(String, i32)| {
        [&flushed, &marks].iter().any(|points| points.get(*partition).is_some_and(|offset| *offset > Offset::ZERO))
    };
    let lost: Vec<String> = flushed.keys().filter(is_gone).filter(had_records).map(name).collect();
    let deleted =
        marks.keys().filter(is_gone).filter(had_records).filter(|partition| !flushed.contains_key(*partition));
    let deleted: Vec<String> = deleted.map(name).collect();
    let of = |all: &[String]| Some((all.first()?.clone(), all.len() as u64));
    let lost = of(&lost).map(|(first, partitions)| {
        told("recovery-point-offset-checkpoint", 0, Wrong::FoldersLost { first, partitions }, Recovery::Last)
    });
    let deleted = of(&deleted).map(|(first, partitions)| {
        told("replication-offset-checkpoint", 0, Wrong::FoldersGone { first, partitions }, Recovery::Last)
    });
    lost.into_iter().chain(deleted).collect()
}

pub(super) fn owner(broker: &Broker) -> Option<Owner> {
    let meta = broker.meta.as_ref()?;
    Some(Owner { node_id: meta.node_id, cluster_id: meta.cluster_id.clone(), is_kraft: broker.is_kraft() })
}

fn told(file: &str, position: u64, wrong: Wrong, recovery: Recovery) -> Told {
    told_in(file, &Finding { position, offset: None, wrong }, &[], recovery)
}

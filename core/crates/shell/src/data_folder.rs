//! A read-only view of each broker's log directory.
//!
//! Tutorials keep it in many places, so a path counts by its end: a partition's folder, or a name such as `kafka-logs`.

use kafka_lab_model::bytes::BatchHeader;
use kafka_lab_model::files::{PartitionMetadata, Uuid};
use kafka_lab_model::ids::{BrokerId, Offset, PartitionId};
use kafka_lab_model::log::{SegmentConfig, SegmentIndexes};
use kafka_lab_sim::client::admin::{LOG_DIR, PartitionName};
use kafka_lab_sim::gateway::Gateway;
use kafka_lab_sim::world::{BrokerView, PartitionView, Process};
use std::collections::BTreeSet;

const OFFSET_ENTRY_BYTES: u64 = 8;
const TIME_ENTRY_BYTES: u64 = 12;

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    /// As it was typed, with any wildcard filled in.
    pub path: String,
    pub broker: BrokerId,
    pub kind: Kind,
}

#[derive(Clone, Debug)]
pub(crate) enum Kind {
    Root,
    Partition(PartitionId),
    Text(String),
    Log {
        partition: PartitionId,
        base: Offset,
        bytes: u64,
    },
    /// An active segment's is a sparse file of its maximum size.
    Index {
        bytes: u64,
        used_bytes: u64,
    },
}

impl Entry {
    pub(crate) fn name(&self) -> &str {
        self.path.rsplit('/').next().unwrap_or_default()
    }

    pub(crate) fn is_folder(&self) -> bool {
        matches!(self.kind, Kind::Root | Kind::Partition(_))
    }

    /// Sorted by name.
    pub(crate) fn children(&self, gateway: &Gateway) -> Vec<Entry> {
        let mut children = match self.kind {
            Kind::Root => root(gateway, self.broker),
            Kind::Partition(id) => partition(gateway, self.broker, id).unwrap_or_default(),
            _ => Vec::new(),
        };
        children.sort_by(|(one, _), (other, _)| one.cmp(other));
        let path = |name| if self.path.is_empty() { name } else { format!("{}/{name}", self.path) };
        children.into_iter().map(|(name, kind)| Entry { path: path(name), broker: self.broker, kind }).collect()
    }
}

pub(crate) fn folder_name(gateway: &Gateway, id: PartitionId) -> PartitionName {
    PartitionName::new(gateway.world().names().resolve(id.topic), id.index.into())
}

/// The node id in a folder such as `broker-2` or `kafka-logs-2`.
pub(crate) fn named_node(folder: &str) -> Option<i32> {
    ["broker-", "kafka-logs-", "kafka-", "broker", "kafka"]
        .iter()
        .find_map(|start| folder.strip_prefix(start)?.parse().ok())
}

/// Everything that matches a path, or what to try instead. `None` if it isn't in a log directory.
///
/// Without a broker in the path, a partition is its leader's, and the rest is the first broker's.
pub(crate) fn find(gateway: &Gateway, path: &str) -> Option<Result<Vec<Entry>, String>> {
    let (world, parts) = (gateway.world(), Vec::from_iter(path.trim_end_matches('/').split('/')));
    let partitions =
        Vec::from_iter(world.partitions().into_iter().map(|id| (id, folder_name(gateway, id).to_string())));
    let is_root = |part: &&str| {
        part.ends_with("logs")
            || part.ends_with("data") && !part.contains('.')
            || *part == "kafka"
            || named_node(part).is_some()
    };
    let is_partition = |part: &&str| !part.starts_with('*') && partitions.iter().any(|(_, name)| matches(part, name));
    let depth = parts.iter().rposition(is_partition).or_else(|| Some(parts.iter().rposition(is_root)? + 1))?;
    let (folders, rest) = parts.split_at(depth);
    let named =
        partitions.iter().find(|(_, name)| rest.first().is_some_and(|part| *part != "*" && matches(part, name)));
    let broker = match (folders.iter().rev().find_map(|folder| named_node(folder)), named) {
        (Some(node), _) => gateway.nodes().find(|(_, other)| *other == node).map(|(id, _)| id),
        (None, Some((id, _))) => {
            let view = world.partition(*id);
            view.leader()
                .map(|(leader, _)| leader)
                .or_else(|| view.brokers().find(has_folder))
                .map(|replica| replica.id)
        }
        (None, None) => world.brokers.keys().next().copied(),
    };
    let Some(broker) = broker else { return Some(Err("There is no such replica.".into())) };
    let root = Entry { path: folders.join("/"), broker, kind: Kind::Root };
    Some(rest.iter().try_fold(vec![root], |folders, part| {
        let children = Vec::from_iter(folders.iter().flat_map(|folder| folder.children(gateway)));
        let found = Vec::from_iter(children.iter().filter(|child| matches(part, child.name())).cloned());
        match &folders[0] {
            _ if !found.is_empty() => Ok(found),
            Entry { kind: Kind::Partition(_), .. } => {
                let similar =
                    children.iter().map(Entry::name).filter(|name| !part.ends_with(".log") || name.ends_with(".log"));
                Err(format!("The folder has {}.", Vec::from_iter(similar).join(", ")))
            }
            _ if named.is_some() => Err("There is no such replica.".into()),
            _ => Err(substitute(path)
                .map_or_else(|| format!("`ls {LOG_DIR}` lists what the lab has of a broker's files."), str::to_owned)),
        }
    }))
}

/// What to use instead of a well-known file that the lab's brokers don't have.
pub(crate) fn substitute(path: &str) -> Option<&'static str> {
    Some(match path.rsplit('/').next()? {
        _ if path.contains("__cluster_metadata") => {
            "The lab doesn't keep the metadata log as files. Use kafka-metadata-quorum.sh describe --status."
        }
        "server.properties" | "broker.properties" | "controller.properties" | "kafka.properties" => {
            "For a broker's settings, use kafka-configs.sh --describe --all --entity-type brokers --entity-name 1."
        }
        "meta.properties" => "For the cluster's id and nodes, use kafka-metadata-quorum.sh describe --status.",
        "server.log" | "controller.log" | "state-change.log" | "log-cleaner.log" | "kafkaServer.out" => {
            "The lab's brokers log no messages. For leaders and replicas, use kafka-topics.sh --describe."
        }
        _ => return None,
    })
}

/// `*` stands for any text.
fn matches(pattern: &str, name: &str) -> bool {
    let Some((first, rest)) = pattern.split_once('*') else { return pattern == name };
    let (middle, last) = rest.rsplit_once('*').unwrap_or(("", rest));
    let inner = name.strip_prefix(first).and_then(|name| name.strip_suffix(last));
    inner.and_then(|inner| middle.split('*').try_fold(inner, |rest, part| Some(rest.split_once(part)?.1))).is_some()
}

fn has_folder(replica: &BrokerView<'_>) -> bool {
    replica.known.partition.replicas.contains(&replica.id) || replica.log.log_end() > Offset::ZERO
}

fn root(gateway: &Gateway, broker: BrokerId) -> Vec<(String, Kind)> {
    // Kafka creates an internal topic on first use.
    let is_used = |view: &PartitionView<'_>| view.brokers().any(|replica| replica.log.log_end() > Offset::ZERO);
    let used = BTreeSet::from_iter(gateway.world().partition_views().filter(is_used).map(|view| view.id.topic));
    let views =
        gateway.world().partition_views().filter(|it| !it.id.topic.is_internal() || used.contains(&it.id.topic));
    let replicas = Vec::from_iter(views.filter_map(|view| Some((view.id, view.broker(broker).filter(has_folder)?))));
    let checkpoint = |name: &str, offset: fn(&BrokerView<'_>) -> Option<Offset>| {
        let rows = Vec::from_iter(replicas.iter().filter_map(|(id, replica)| {
            Some(format!("{} {} {}\n", folder_name(gateway, *id).topic, id.index, offset(replica)?))
        }));
        (format!("{name}-offset-checkpoint"), Kind::Text(format!("0\n{}\n{}", rows.len(), rows.concat())))
    };
    let checkpoints = [
        checkpoint("cleaner", |replica| replica.compaction.clean_to),
        checkpoint("log-start", |replica| {
            let first = replica.log.segments.iter().next()?;
            Some(replica.log.log_start).filter(|start| *start > first.base)
        }),
        checkpoint("recovery-point", |replica| Some(replica.disk.flushed)),
        checkpoint("replication", |replica| Some(replica.disk.checkpointed)),
    ];
    replicas
        .iter()
        .map(|(id, _)| (folder_name(gateway, *id).to_string(), Kind::Partition(*id)))
        .chain(checkpoints)
        .collect()
}

fn partition(gateway: &Gateway, broker: BrokerId, id: PartitionId) -> Option<Vec<(String, Kind)>> {
    let replica = gateway.world().partition(id).broker(broker)?;
    let metadata = PartitionMetadata::new(Uuid(gateway.world().current_topic_id(id))).encode();
    let mut files = vec![
        ("leader-epoch-checkpoint".to_owned(), Kind::Text(replica.epochs.checkpoint())),
        ("partition.metadata".to_owned(), Kind::Text(String::from_utf8(metadata).ok()?)),
    ];
    for segment in replica.log.segments.iter() {
        // A clean stop closes the active segment's indexes too, which trims them.
        let is_closed = replica.node.process == Process::Down { clean: true };
        let (base, is_active) = (segment.base, segment.base == replica.log.segments.active.base && !is_closed);
        let mut indexes = SegmentIndexes::new(base, SegmentConfig::default());
        for bytes in gateway.read_segment(broker, &folder_name(gateway, id), base)?.iter().map(|batch| batch.encode()) {
            indexes.append(&BatchHeader::decode(&bytes).ok()?, bytes.len()).ok()?;
        }
        if !is_active {
            indexes.close();
        }
        let index = |entries: usize, entry_bytes: u64| {
            let (used_bytes, max_bytes) =
                (entries as u64 * entry_bytes, replica.known.log.unwrap_or_default().segment_index_bytes);
            Kind::Index {
                bytes: if is_active { max_bytes / entry_bytes * entry_bytes } else { used_bytes },
                used_bytes,
            }
        };
        let kinds = [
            ("log", Kind::Log { partition: id, base, bytes: segment.size_bytes }),
            ("index", index(indexes.offset_index().entries().len(), OFFSET_ENTRY_BYTES)),
            ("timeindex", index(indexes.time_index().entries().len(), TIME_ENTRY_BYTES)),
        ];
        files.extend(kinds.map(|(extension, kind)| (format!("{:020}.{extension}", base.0), kind)));
    }
    Some(files)
}

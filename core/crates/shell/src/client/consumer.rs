//! A consumer's subscription, positions and fetching. `membership.rs` has the rest.

use super::admin::{EARLIEST, LATEST, list_offsets_request, non_member};
use super::assignment::assignor_of;
use super::config::{Config, Properties};
use super::{Client, leader_of};
use crate::failure::{Exception, Outcome, unsupported};
use crate::host::{race, race_all};
use crate::process::Process;
use kafka_lab_model::assignors::Assignor;
use kafka_lab_model::bytes::Record;
use kafka_lab_model::ids::{LeaderEpoch, Offset, Tick};
use kafka_lab_model::settings::Scope;
use kafka_lab_model::settings::value::duration_ms;
use kafka_lab_sim::client::admin::PartitionName;
use kafka_lab_sim::client::*;
use regex_lite::Regex;
use std::cell::RefCell;
use std::collections::BTreeMap;

const SUPPORTED: [&str; 20] = [
    "allow.auto.create.topics",
    "auto.commit.interval.ms",
    "auto.offset.reset",
    "client.rack",
    "enable.auto.commit",
    "exclude.internal.topics",
    "fetch.max.bytes",
    "fetch.max.wait.ms",
    "fetch.min.bytes",
    "group.id",
    "group.instance.id",
    "group.protocol",
    "group.remote.assignor",
    "heartbeat.interval.ms",
    "isolation.level",
    "max.partition.fetch.bytes",
    "max.poll.interval.ms",
    "metadata.max.age.ms",
    "partition.assignment.strategy",
    "session.timeout.ms",
];

pub(crate) enum Source {
    Topic(String),
    Pattern(Regex),
    /// Without a group, from an offset, [`EARLIEST`] or [`LATEST`].
    Partition(PartitionName, i64),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Position {
    /// `None` until it has been reset.
    pub offset: Option<Offset>,
    /// That of the last record read.
    pub epoch: Option<LeaderEpoch>,
    is_caught_up: bool,
}

impl Position {
    pub(super) const UNKNOWN: Position = Position { offset: None, epoch: None, is_caught_up: false };

    pub(super) fn at(offset: Offset, epoch: Option<LeaderEpoch>) -> Self {
        Position { offset: Some(offset), epoch, is_caught_up: false }
    }
}

/// Takes a record, and returns whether it wants another.
type Handler<'a> = &'a dyn Fn(&PartitionName, &Record) -> bool;

pub(crate) struct Consumer<'a> {
    pub(super) client: Client<'a>,
    source: Source,
    pub(super) assignors: Vec<Assignor>,
    pub(super) topics: RefCell<Vec<TopicMetadata>>,
    /// Its keys are the assignment.
    pub(super) positions: RefCell<BTreeMap<PartitionName, Position>>,
    pub(super) member: RefCell<MemberIdentity>,
    /// Each with the time at which it expires.
    read_replicas: RefCell<BTreeMap<PartitionName, (NodeId, Tick)>>,
}

impl<'a> Consumer<'a> {
    pub(crate) fn new(process: &'a Process, properties: &Properties, bootstrap: &str, source: Source) -> Outcome<Self> {
        let config = Config::new(process, "Consumer", Scope::Consumer, &SUPPORTED, properties)?;
        let strategy = config.text("partition.assignment.strategy");
        let Some(assignors) = strategy.split(',').map(assignor_of).collect() else {
            return unsupported(format!("{strategy} in the console consumer"));
        };
        let member = MemberIdentity {
            group_instance_id: config.optional("group.instance.id"),
            ..non_member(config.text("group.id"))
        };
        let consumer = Consumer {
            client: Client::new(process, config, bootstrap)?,
            source,
            assignors,
            topics: RefCell::default(),
            positions: RefCell::default(),
            member: RefCell::new(member),
            read_replicas: RefCell::default(),
        };
        let (protocol, excluded): (_, &[_]) = match consumer.is_classic() {
            true => ("CLASSIC", &["group.remote.assignor"]),
            false => ("CONSUMER", &["partition.assignment.strategy", "heartbeat.interval.ms", "session.timeout.ms"]),
        };
        match excluded.iter().find(|name| properties.contains_key(**name)) {
            Some(name) => Err(Exception::config(format!("{name} cannot be set when group.protocol={protocol}")).into()),
            None => Ok(consumer),
        }
    }

    pub(crate) fn is_classic(&self) -> bool {
        self.client.config.text("group.protocol").eq_ignore_ascii_case("classic")
    }

    /// Whether it has partitions, and has reached the end of each.
    pub(crate) fn is_caught_up(&self) -> bool {
        let positions = self.positions.borrow();
        !positions.is_empty() && positions.values().all(|position| position.is_caught_up)
    }

    /// Reads until the handler has had enough.
    pub(crate) async fn run(&self, handler: Handler<'_>) -> Result<(), Exception> {
        let Client { host, config, .. } = &self.client;
        match &self.source {
            Source::Topic(topic) | Source::Partition(PartitionName { topic, .. }, _) => {
                self.topics
                    .replace(vec![self.client.await_topic(topic, config.is_on("allow.auto.create.topics")).await?]);
            }
            Source::Pattern(_) => {
                while !self.refresh_metadata().await {
                    self.client.back_off(2).await;
                }
            }
        }
        let refresh = async {
            loop {
                host.sleep(config.number("metadata.max.age.ms").max(100)).await;
                self.refresh_metadata().await;
            }
        };
        let read = race(self.fetch_all(handler), refresh);
        if let Source::Partition(name, start) = &self.source {
            let position = if *start < 0 { Position::UNKNOWN } else { Position::at(Offset(*start), None) };
            self.positions.borrow_mut().insert(name.clone(), position);
            return read.await;
        }
        race(async { match self.stay_in_group().await? {} }, read).await
    }

    /// Returns false if the broker didn't answer.
    pub(super) async fn refresh_metadata(&self) -> bool {
        let config = &self.client.config;
        let response = match &self.source {
            Source::Topic(topic) | Source::Partition(PartitionName { topic, .. }, _) => {
                self.client.metadata(Some(&[topic]), config.is_on("allow.auto.create.topics")).await
            }
            Source::Pattern(_) => self.client.metadata(None, false).await,
        };
        let Some(mut topics) = response.map(|all| Vec::from_iter(all.into_iter().flatten())) else { return false };
        match &self.source {
            Source::Pattern(pattern) => topics.retain(|it| {
                pattern.is_match(&it.name) && !(it.is_internal && config.is_on("exclude.internal.topics"))
            }),
            // A deleted topic stays in the subscription.
            _ if topics.is_empty() => return true,
            _ => {}
        }
        self.topics.replace(topics);
        true
    }

    /// A position can only be reset at the leader.
    fn read_replica(&self, name: &PartitionName) -> Option<NodeId> {
        self.position(name)?.offset.and(self.read_replicas.borrow().get(name).map(|(node, _)| *node))
    }

    fn by_node(&self) -> BTreeMap<Option<NodeId>, Vec<PartitionName>> {
        let (topics, mut by_node) = (self.topics.borrow(), BTreeMap::<_, Vec<_>>::new());
        for name in self.positions.borrow().keys() {
            let leader = topics.iter().find(|it| it.name == name.topic).and_then(|it| leader_of(it, name.partition));
            by_node.entry(self.read_replica(name).or(leader)).or_default().push(name.clone());
        }
        by_node
    }

    /// Follows the leader's choice of a replica, until that expires or a fetch fails (KIP-392).
    fn update_read_replica(&self, name: &PartitionName, result: &ApiResult<FetchedPartition>) {
        let (Client { host, config, .. }, mut replicas) = (&self.client, self.read_replicas.borrow_mut());
        if let Ok(FetchedPartition { preferred_read_replica: Some(node), .. }) = result {
            replicas.insert(name.clone(), (*node, host.after(config.number("metadata.max.age.ms"))));
        } else if result.is_err() || replicas.get(name).is_some_and(|(_, expires)| host.now() > *expires) {
            replicas.remove(name);
        }
    }

    /// Runs a loop for each broker, and starts over when the assignment or a partition's broker changes.
    async fn fetch_all(&self, handler: Handler<'_>) -> Result<(), Exception> {
        loop {
            let plan = self.by_node();
            let loops = race_all(plan.iter().map(|(node, names)| self.fetch_from(*node, names, handler)));
            if let Some(result) = self.client.host.unless(|| self.by_node() != plan, loops).await {
                return result;
            }
        }
    }

    async fn fetch_from(
        &self,
        node: Option<NodeId>,
        names: &[PartitionName],
        handler: Handler<'_>,
    ) -> Result<(), Exception> {
        let mut failed_attempts = 0;
        loop {
            self.reset_positions(node, names).await?;
            let ready: Vec<_> = names
                .iter()
                .filter_map(|name| Some((name, self.position(name)?)))
                .filter(|it| it.1.offset.is_some())
                .collect();
            let Response::Fetch(results) = self.client.call(node, self.fetch_request(&ready)).await else {
                return Err(Exception::of(ErrorCode::UnknownServerError));
            };
            let mut has_failed = ready.len() < names.len();
            for ((name, from), result) in ready.iter().copied().zip(&results) {
                match result {
                    // A follower may just be behind, so only the leader's errors count.
                    Err(_) if self.read_replica(name).is_some() => has_failed = true,
                    _ if self.position(name) != Some(from) => {}
                    Ok(fetched) if !self.deliver(name, fetched, handler).await => return Ok(()),
                    Ok(_) => {}
                    Err(it) if it.error == ErrorCode::OffsetOutOfRange => self.seek(name, Position::UNKNOWN),
                    // The remote store is down or too slow.
                    Err(it) if it.error == ErrorCode::UnknownServerError && failed_attempts == 0 => {
                        let offset = from.offset.unwrap_or(Offset::ZERO);
                        let message =
                            format!("Unknown server error while fetching offset {offset} for topic-partition {name}");
                        self.client.log("WARN", "clients.consumer.internals.FetchCollector", &message);
                        has_failed = true;
                    }
                    Err(_) => has_failed = true,
                }
            }
            if has_failed {
                self.client.back_off(failed_attempts).await;
                self.refresh_metadata().await;
            }
            ready.iter().zip(&results).for_each(|((name, _), result)| self.update_read_replica(name, result));
            failed_attempts = if has_failed { failed_attempts + 1 } else { 0 };
            // Without latency or a fetch wait, the loop would never let time pass.
            self.client.host.sleep(1).await;
        }
    }

    fn position(&self, name: &PartitionName) -> Option<Position> {
        self.positions.borrow().get(name).copied()
    }

    /// Does nothing if the partition has been revoked.
    fn seek(&self, name: &PartitionName, to: Position) {
        if let Some(position) = self.positions.borrow_mut().get_mut(name) {
            *position = to;
        }
    }

    fn isolation_level(&self) -> IsolationLevel {
        match self.client.config.text("isolation.level") {
            "read_committed" => IsolationLevel::ReadCommitted,
            _ => IsolationLevel::ReadUncommitted,
        }
    }

    fn fetch_request(&self, positions: &[(&PartitionName, Position)]) -> FetchRequest {
        let config = &self.client.config;
        let fetch = |name, from: &Position| FetchPartition {
            fetch_offset: from.offset.unwrap_or(Offset::ZERO),
            current_leader_epoch: None,
            last_fetched_epoch: from.epoch.filter(|_| self.read_replica(name).is_none()),
            max_bytes: config.int("max.partition.fetch.bytes"),
        };
        FetchRequest {
            isolation_level: self.isolation_level(),
            rack_id: config.rack(),
            max_wait_ms: config.int("fetch.max.wait.ms"),
            min_bytes: config.int("fetch.min.bytes"),
            max_bytes: config.int("fetch.max.bytes"),
            partitions: positions.iter().map(|(name, from)| ((*name).into(), fetch(*name, from))).collect(),
        }
    }

    async fn reset_positions(&self, leader: Option<NodeId>, names: &[PartitionName]) -> Result<(), Exception> {
        let mut unknown: Vec<_> = names.iter().filter(|name| self.position(name) == Some(Position::UNKNOWN)).collect();
        let mut timestamp_ms = match (&self.source, self.client.config.text("auto.offset.reset")) {
            _ if unknown.is_empty() => return Ok(()),
            (Source::Partition(_, start @ ..0), _) => *start,
            (_, "earliest") => EARLIEST,
            (_, "latest") => LATEST,
            (_, policy) if let Some(ms) = policy.strip_prefix("by_duration:").and_then(duration_ms) => {
                self.client.host.now().0.saturating_sub_unsigned(ms).max(0)
            }
            _ => {
                let names = Vec::from_iter(unknown.iter().map(ToString::to_string)).join(", ");
                let message = format!("Undefined offset with no reset policy for partitions: [{names}]");
                return Err(Exception::kafka("clients.consumer.NoOffsetForPartitionException", message));
            }
        };
        while !unknown.is_empty() {
            let request = list_offsets_request(&unknown, timestamp_ms, self.isolation_level());
            let Response::ListOffsets(results) = self.client.call(leader, request).await else { break };
            for (name, result) in std::mem::take(&mut unknown).into_iter().zip(results) {
                match result {
                    Ok(Some(found)) => self.seek(name, Position::at(found.offset, None)),
                    Ok(None) if timestamp_ms != LATEST => unknown.push(name),
                    _ => {}
                }
            }
            timestamp_ms = LATEST;
        }
        Ok(())
    }

    /// Moves the position record by record, so that only what was handled is committed. Returns false to stop.
    async fn deliver(&self, name: &PartitionName, fetched: &FetchedPartition, handler: Handler<'_>) -> bool {
        if let Some((_, end)) = fetched.diverging_epoch {
            self.seek(
                name,
                Position::at(self.position(name).and_then(|it| it.offset).map_or(end, |it| it.min(end)), None),
            );
        }
        let mut aborted = fetched.aborted_transactions.clone();
        for batch in fetched.batches.iter().map(Batch::decoded) {
            let epoch = Some(batch.partition_leader_epoch);
            let has_begun =
                |(producer, first): &(_, Offset)| *producer == batch.producer_id && *first <= batch.last_offset();
            if batch.attributes.is_control() {
                aborted.retain(|it| !has_begun(it));
            } else if !aborted.iter().any(has_begun) {
                for record in &batch.records {
                    let Some(next) = self.position(name).and_then(|it| it.offset) else { return true };
                    if record.offset >= next {
                        self.seek(name, Position::at(record.offset.plus(1), epoch));
                        if !handler(name, record) {
                            return false;
                        }
                        self.client.process.wait_for_reader().await;
                    }
                }
            }
            self.seek(name, Position::at(batch.next_offset(), epoch));
        }
        let is_committed = self.isolation_level() == IsolationLevel::ReadCommitted;
        let end = if is_committed { fetched.last_stable_offset } else { fetched.high_watermark };
        if let Some(position) = self.positions.borrow_mut().get_mut(name) {
            position.is_caught_up = position.offset >= Some(end);
        }
        true
    }
}

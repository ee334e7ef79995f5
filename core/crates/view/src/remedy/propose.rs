//! The remedies for each cause, with values that follow from the run.

use super::{Edit, Remedy};
use crate::command::{Acks, ProducerSettings};
use crate::ids::{GroupId, ProducerIndex, TopicName};
use crate::summary::{Cause, Client, Finding, FindingKind, Setting, Summary};
use crate::world::{Consumer, World};
use kafka_lab_sim::application::HandlerSettings;

/// A limit that was too low is multiplied by this, unless the run shows what it takes.
const FACTOR: i64 = 10;
const FEWER_COPIES: &str = "Writes are then acknowledged with fewer copies.";
const UNCLEAN: &str = "An unclean election can lose acknowledged records.";

/// The most promising first. `world` is the one that the summary describes.
#[must_use]
pub fn propose(finding: &Finding, summary: &Summary, world: &World) -> Vec<Remedy> {
    let (case, mut remedies) = (Case { finding, summary, world }, Vec::new());
    for cause in finding.blamed() {
        let by_setting = cause.settings().into_iter().filter_map(|setting| case.for_setting(cause, &setting));
        for remedy in case.for_cause(cause).into_iter().chain(by_setting) {
            if !remedy.edits.is_empty() && !remedies.contains(&remedy) {
                remedies.push(remedy);
            }
        }
    }
    remedies
}

#[derive(Clone, Copy)]
pub(super) struct Case<'a> {
    pub finding: &'a Finding,
    summary: &'a Summary,
    pub world: &'a World,
}

impl<'a> Case<'a> {
    /// Remedies that take more than another value for a blamed setting.
    #[expect(clippy::too_many_lines, reason = "a table with one row per cause")]
    fn for_cause(self, cause: Cause) -> Option<Remedy> {
        use Cause::*;
        Some(match cause {
            CommittedShort { .. } | CommittedAhead => {
                let edits = Remedy::on_lines("commit", "", self.member_names(), "offset=").edits;
                Remedy::new("Commit the consumer's position, which is the next offset to read", edits)
            }
            PollIntervalExceeded { .. } => self.for_setting(cause, &cause.settings()[1])?,
            AwaitedSession { consumer, reads_other_topic: true, .. } => {
                let (topic, group) = (self.world.consumers.get(&consumer)?.topic(), self.group_name()?);
                let moved = self.members().filter(|member| member.topic() == topic).map(|member| self.name(member.id));
                Remedy::on_lines(
                    "consumer",
                    "consumer",
                    moved.collect(),
                    &self.name(format!("group= group.id={group}-{topic}")),
                )
            }
            OutputRepeated { .. } | CountedAgain { is_transactional: false, .. } => {
                let names = self.producers().into_iter().map(|id| self.name(id));
                let edits = names.map(|name| Edit::Set {
                    line: format!("producer {name}"),
                    options: format!("transactional.id={name} acks=all enable.idempotence= retries="),
                });
                // A count has to skip its own aborted changes when it restores them.
                let restores = self.handler().is_some_and(|handler| handler.operator.aggregate().is_some());
                let readers = self.member_names().into_iter().filter(|_| restores).map(|name| Edit::Set {
                    line: format!("consumer {name}"),
                    options: "isolation.level=read_committed".into(),
                });
                Remedy::new("Give each handler's producer a transactional.id", edits.chain(readers).collect())
                    .costing("Readers of the output need isolation.level=read_committed.")
            }
            BadRecordCrash { .. } | BadRecordRetried { .. } => {
                let handler = self.handler()?;
                let retries = if handler.retries > 2 { "retries=2 " } else { "" };
                match handler.producer {
                    Some(_) => self.on_handlers(&format!("{retries}on.error= dead.letter.topic=dead-letters")),
                    None => self.on_handlers(&format!("{retries}on.error=skip")),
                }
            }
            TookDetour { .. } if self.handler()?.retry_topic.is_some() => {
                let all = self
                    .world
                    .consumers
                    .values()
                    .filter(|other| other.handler().is_some_and(|handler| handler.settings.retry_topic.is_some()));
                Remedy::on_lines(
                    "process",
                    "handler",
                    all.map(|other| self.name(other.id)).collect(),
                    "retry.topic= retry.attempts= retries=100",
                )
                .costing("A retry in place holds up the records behind it.")
            }
            NotCopartitioned { left, right, .. } => {
                let count = |topic| self.world.partition_views().filter(|view| view.id.topic == topic).count();
                self.on_topics(
                    [left.topic, right.topic],
                    &format!("partitions={}", count(left.topic).max(count(right.topic))),
                )
                .costing("This creates the topics that way. Adding partitions later would move keys.")
            }
            TransactionalIdShared { other } => {
                let name = self.name(other);
                Remedy::on_lines("producer", "producer", vec![name.clone()], &format!("transactional.id={name}-own"))
                    .costing(
                        "Only do this for separate applications. A replacement must keep the id, to fence a zombie.",
                    )
            }
            ProducerCrashed { linger_ms: ..=5 } => {
                let name = self.name(self.producers().first()?);
                let edit = Edit::Replace { line: format!("crash {name}"), script: format!("remove-producer {name}") };
                Remedy::new(format!("Close producer {name} before its program ends"), vec![edit])
                    .costing("A program that really crashes has no chance to do that.")
            }
            DualWrite => {
                let producer = self.world.producers.get(self.producers().first()?)?;
                let (name, (database, _)) = (self.name(producer.id), producer.database_role()?);
                let script = format!("producer outbox-relay\nrelay outbox-relay database={database}");
                let relay = Remedy::new("Add a relay", vec![Edit::Append { line: format!("save {name}"), script }]);
                Remedy::on_lines("save", "service", vec![name], "mode=outbox").and(relay)
            }
            CompressionGrows { linger_ms: None, .. } => self.on_producers("compression.type=none"),
            _ => return self.for_storage(cause),
        })
    }

    fn for_setting(self, cause: Cause, setting: &Setting) -> Option<Remedy> {
        let change = Change { name: setting.name, value: &setting.value, number: setting.value.parse().unwrap_or(0) };
        self.for_consumer(cause, change)
            .or_else(|| self.for_producer(cause, change))
            .or_else(|| self.for_cluster(cause, change))
    }

    fn for_producer(self, cause: Cause, change: Change<'_>) -> Option<Remedy> {
        let is_too_long = matches!(cause, Cause::OpenTransaction { .. } | Cause::AwaitedTransaction { .. });
        if is_too_long && change.name == "transaction.timeout.ms" {
            let is_blamed = |settings: ProducerSettings| {
                settings.transactional_id.is_some() && i64::from(settings.transaction_timeout_ms) == change.number
            };
            let names = self
                .world
                .producers
                .values()
                .filter(|other| is_blamed(other.settings))
                .map(|other| self.name(other.id));
            return Some(Remedy::on_lines("producer", "producer", names.collect(), &change.to(5_000)));
        }
        let settings = self.world.producers.get(self.producers().first()?)?.settings;
        let idempotence = [
            (settings.acks != Acks::All, "acks=all"),
            (!settings.idempotence, "enable.idempotence=true"),
            (settings.retries == 0, "retries=2147483647"),
            (settings.max_in_flight > 5, "max.in.flight.requests.per.connection=5"),
        ];
        let idempotence =
            Vec::from_iter(idempotence.into_iter().filter_map(|(is_needed, option)| is_needed.then_some(option)));
        Some(self.on_producers(&match change.name {
            "enable.idempotence" if settings.idempotence => {
                return Some(
                    self.on_producers("enable.idempotence=false retries=2147483647")
                        .costing("A retry can then duplicate or reorder records."),
                );
            }
            "acks" | "enable.idempotence" => idempotence.join(" "),
            "retries" if settings.retries == 0 && settings.acks == Acks::All => idempotence.join(" "),
            "retries" => change.to(i32::MAX),
            "linger.ms" if matches!(cause, Cause::CompressionGrows { .. }) => change.raised(1_000),
            "linger.ms" => change.to(0),
            "max.in.flight.requests.per.connection" => change.to(1),
            "delivery.timeout.ms" | "max.block.ms" => change.raised(120_000),
            "transaction.timeout.ms" => change.to((change.number * FACTOR).clamp(60_000, 900_000)),
            "buffer.memory" => change.raised(32 << 20),
            // A topic accepts this much by default.
            "max.request.size" if change.number * FACTOR <= 1 << 20 => change.raised(1 << 20),
            "max.request.size" => {
                let topics = self.world.partitions_of_users().into_iter().map(|partition| partition.topic);
                let limit = self.on_topics(topics, &Change { name: "max.message.bytes", ..change }.raised(1 << 20));
                return Some(self.on_producers(&change.raised(1 << 20)).and(limit));
            }
            _ => return None,
        }))
    }

    fn for_consumer(self, cause: Cause, change: Change<'_>) -> Option<Remedy> {
        let share_group = |options: String| {
            let name = self.group_name()?;
            let mut remedy = Remedy::on_lines("share-group", "share group", vec![name.clone()], &options);
            remedy.edits.push(Edit::Append { line: "cluster".into(), script: format!("share-group {name} {options}") });
            Some(remedy)
        };
        Some(self.on_consumers(&match (change.name, cause) {
            ("share.record.lock.duration.ms", _) => return share_group(change.to(60_000)),
            ("share.partition.max.record.locks", _) => return share_group(change.to(4_000)),
            ("commit", _) => return Some(self.on_handlers("commit=after")),
            ("grace.ms", Cause::DroppedAsLate { needed_ms, .. }) => {
                let remedy = self.on_handlers(&change.to((needed_ms + 999) / 1_000 * 1_000));
                return Some(remedy.costing("Windows stay open for longer, so their final results come later."));
            }
            ("emit", _) => {
                return Some(self.on_handlers("emit=updates").costing("Readers then get a result for every record."));
            }
            ("write", _) => return Some(self.on_handlers("write=upsert")),
            ("on.error", _) if self.handler()?.producer.is_some() => {
                return Some(self.on_handlers("on.error= dead.letter.topic=dead-letters"));
            }
            ("retries", Cause::RetriesOutlastPoll { .. }) => return Some(self.on_handlers("retries=0")),
            ("retry.backoff.ms", _) => return Some(self.on_handlers(&change.to((change.number / FACTOR).max(1)))),
            ("delay.ms", Cause::DelayOutlastsPoll { interval_ms, .. }) => {
                return Some(self.on_handlers(&change.to(interval_ms / 2)));
            }
            ("max.poll.interval.ms", Cause::SlowRebalance { .. }) | ("max.poll.records", Cause::AwaitedPoll { .. }) => {
                "max.poll.records=1".into()
            }
            ("max.poll.interval.ms", _) => change.raised(2 * self.record_ms()),
            ("max.poll.records", Cause::PollIntervalExceeded { interval_ms, .. }) => {
                change.to((i64::from(interval_ms) / 2 / self.record_ms().max(1)).max(1))
            }
            ("session.timeout.ms", Cause::MemberExpelled { .. }) => change.to((change.number * FACTOR).min(1_800_000)),
            ("session.timeout.ms", _) => "session.timeout.ms=6000 heartbeat.interval.ms=2000".into(),
            ("auto.offset.reset", _) => change.to(if change.value == "earliest" { "latest" } else { "earliest" }),
            ("enable.auto.commit", _) if change.value == "true" => {
                "enable.auto.commit=false auto.commit.interval.ms=".into()
            }
            ("enable.auto.commit", _) => "enable.auto.commit=true auto.commit.interval.ms=100".into(),
            ("auto.commit.interval.ms", _) => change.to(100),
            ("isolation.level", _) if change.value == "read_uncommitted" => change.to("read_committed"),
            ("partition.assignment.strategy" | "group.remote.assignor", Cause::JoinSplit { .. }) => change.to("range"),
            ("partition.assignment.strategy", _) => change.to("roundrobin"),
            ("group.remote.assignor", _) => change.to("uniform"),
            ("group.instance.id", _) => {
                let edit = |name| Edit::Set { line: format!("consumer {name}"), options: change.to(name) };
                return Some(Remedy::new(
                    "Give each member its own group.instance.id",
                    self.member_names().into_iter().map(edit).collect(),
                ));
            }
            _ => return None,
        }))
    }

    fn for_cluster(self, cause: Cause, change: Change<'_>) -> Option<Remedy> {
        use Cause::*;
        let (brokers, elapsed_ms) = (self.world.brokers.len(), self.world.tick.0);
        let fewer = match cause {
            BelowMinInSync { in_sync, .. }
            | WasBelowMinInSync { in_sync, .. }
            | CoordinatorBelowMinInSync { in_sync, .. } => in_sync as i64,
            _ => change.number - 1,
        };
        Some(match (change.name, cause) {
            ("min.insync.replicas", CoordinatorBelowMinInSync { partition, .. }) => {
                let mut remedy = Remedy::on_brokers(&change.to(fewer)).costing(FEWER_COPIES);
                remedy.edits.extend(self.on_topics([partition.topic], &change.to(fewer)).edits);
                remedy
            }
            (_, CoordinatorBelowMinInSync { .. }) => Remedy::on_brokers(&change.to(fewer)).costing(FEWER_COPIES),
            ("message.timestamp.type", _) => self
                .on_own_topics(&change.to("LogAppendTime"))
                .costing("The producer's timestamps are then lost. Correcting them keeps them."),
            (_, NoCoordinator { .. }) => Remedy::on_brokers(&change.to(brokers.min(3)))
                .costing("This only applies when the topic is created. An existing one needs a reassignment."),
            (_, InternalTopicMissing { .. }) => Remedy::on_brokers(&change.to(brokers.min(3))),
            ("min.insync.replicas", _) if self.finding.kind == FindingKind::Lost => {
                self.on_own_topics(&change.to(change.number + 1))
            }
            ("min.insync.replicas", _) => self.on_own_topics(&change.to(fewer)).costing(FEWER_COPIES),
            ("replication.factor", _) if brokers == 1 => {
                Remedy::on_brokers("brokers=3 controllers=1 racks=").and(self.on_own_topics(&change.to(3)))
            }
            ("replication.factor", _) => self.on_own_topics(&change.to(brokers.min(3))),
            (_, UncleanElection { .. }) => self.on_own_topics(&change.to(false)),
            (_, NoLeader { .. }) => self.on_own_topics(&change.to(true)).costing(UNCLEAN),
            (_, BatchTooLarge { .. }) => self.on_own_topics(&change.raised(1 << 20)),
            (_, RetentionTime { .. } | TombstoneExpired { .. }) => {
                self.on_own_topics(&change.to(whole_days_ms(change.number.max(elapsed_ms))))
            }
            (_, RetentionSize { .. }) => self.on_own_topics(&change.raised(1 << 30)),
            (_, MissingKey | ChangeCompacted) => self
                .on_own_topics(&change.to("delete"))
                .costing("This ends compaction, so the latest value of a key can expire."),
            (_, TableRowsExpired { .. }) => self.on_own_topics(&change.to("compact")),
            ("offsets.retention.minutes", _) => Remedy::on_brokers(&change.to(whole_days_ms(elapsed_ms) / 60_000)),
            ("transactional.id.expiration.ms", _) => Remedy::on_brokers(&change.to(whole_days_ms(elapsed_ms))),
            ("transaction.partition.verification.enable", _) => Remedy::on_brokers(&change.to(true)),
            ("transaction.version", _) => Remedy::on_brokers(&change.to(2)),
            _ => return None,
        })
    }

    /// The longest that one record can take any member.
    fn record_ms(self) -> i64 {
        let of = |member: &Consumer| {
            let options = self.world.features().and_then(|features| features.clients.get(&member.id.into()));
            let slow_ms = options.and_then(|options| options.slow.as_ref()).map_or(0, |(_, ms)| *ms);
            let work_ms = i64::from(member.settings.work_ms.max(slow_ms));
            work_ms
                + member.handler().map_or(0, |handler| {
                    let HandlerSettings { retries, retry_backoff_ms, delay_ms, .. } = *handler.settings;
                    i64::from(retries) * (work_ms + i64::from(retry_backoff_ms)) + i64::from(delay_ms)
                })
        };
        self.members().map(of).max().unwrap_or(0)
    }

    pub(super) fn name(self, id: impl std::fmt::Display) -> String {
        self.world.names().resolve(id)
    }

    fn group_name(self) -> Option<String> {
        let Client::Group(GroupId::Named(id)) = self.finding.client? else { return None };
        Some(self.name(id))
    }

    fn members(self) -> impl Iterator<Item = &'a Consumer> {
        self.world.consumers.values().filter(move |consumer| match self.world.share_consumer(consumer.id) {
            Some(share) => self.group_name().is_some_and(|name| *name == *share.group),
            None => self.finding.client == Some(Client::Group(consumer.group())),
        })
    }

    fn member_names(self) -> Vec<String> {
        self.members().map(|member| self.name(member.id)).collect()
    }

    fn handler(self) -> Option<&'a HandlerSettings> {
        self.members().find_map(Consumer::handler).map(|handler| &*handler.settings)
    }

    /// For a group, those of its handlers.
    fn producers(self) -> Vec<ProducerIndex> {
        match self.finding.client {
            Some(Client::Producer(id)) => {
                let relay = || self.world.relay_of(self.world.producers.get(&id)?.database_role()?.0);
                vec![self.finding.failed_write.and_then(|_| relay()).map_or(id, |relay| relay.id)]
            }
            _ => self.members().filter_map(|member| member.handler()?.settings.producer).collect(),
        }
    }

    fn on_producers(self, options: &str) -> Remedy {
        Remedy::on_lines(
            "producer",
            "producer",
            self.producers().into_iter().map(|id| self.name(id)).collect(),
            options,
        )
    }

    fn on_consumers(self, options: &str) -> Remedy {
        Remedy::on_lines("consumer", "consumer", self.member_names(), options)
    }

    fn on_handlers(self, options: &str) -> Remedy {
        Remedy::on_lines("process", "handler", self.member_names(), options)
    }

    pub(super) fn on_own_topics(self, options: &str) -> Remedy {
        let Finding { failed_write, partitions, origins, .. } = self.finding;
        let unavailable = origins.iter().filter_map(|origin| match origin.cause {
            Cause::WasOffline { partition, .. } | Cause::WasBelowMinInSync { partition, .. } => Some(partition.topic),
            _ => None,
        });
        let own = partitions.iter().map(|partition| partition.topic).filter(|_| failed_write.is_none());
        self.on_topics(own.chain(*failed_write).chain(unavailable), options)
    }

    pub(super) fn on_topics(self, topics: impl IntoIterator<Item = TopicName>, options: &str) -> Remedy {
        let names = std::collections::BTreeSet::from_iter(topics).into_iter().map(|topic| self.name(topic)).collect();
        Remedy::set(options, "topic", names, |topic, options| {
            let configured = self.summary.configured.iter().find(|(id, _)| self.name(id) == topic).map(|(_, at)| *at);
            Edit::SetTopic { topic, options, configured }
        })
    }
}

/// A blamed setting, which writes itself with another value.
#[derive(Clone, Copy)]
struct Change<'a> {
    name: &'static str,
    value: &'a str,
    /// 0 if the value isn't a number.
    number: i64,
}

impl Change<'_> {
    fn to(self, value: impl std::fmt::Display) -> String {
        format!("{}={value}", self.name)
    }

    fn raised(self, minimum: i64) -> String {
        self.to(self.number.saturating_mul(FACTOR).max(minimum).min(i32::MAX.into()))
    }
}

/// The fewest days that are longer than this.
fn whole_days_ms(ms: i64) -> i64 {
    (ms / 86_400_000 + 1).saturating_mul(86_400_000)
}

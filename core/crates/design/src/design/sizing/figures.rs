//! The numbers under the canvas, each with its calculation in words.

use super::{CONSUMER_PRICE, ClusterLoad, Demand, Hop, TRANSACTION_SPEED, TRANSFER_CENTS, UPSERT_SPEED};
use crate::command::Acks;
use crate::design::model::Group;
use crate::design::units::{MILLION, bytes, decimal, dollars, percent, scaled, time};
use crate::design::workload::KEYS_HASHED_MOST;
use crate::words::{count, counted};

/// Something that follows from a design.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    pub name: String,
    pub normal: Reading,
    /// With one broker down, while it recovers; none if that changes nothing.
    pub degraded: Option<Reading>,
    /// How it was computed, with this design's numbers.
    pub how: String,
    pub basis: Basis,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    pub says: String,
    /// Something is over its limit, or has stopped.
    pub is_bad: bool,
}

/// How far a figure can be trusted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// It follows from Kafka's rules.
    Rule,
    /// Runs of a world agree with it within this bound (`core/tests/it/design/sizing.rs`).
    Run { within: &'static str },
    /// Worlds have no bandwidth, disks or prices to check it with.
    RuleOfThumb,
}

impl Reading {
    pub(crate) fn fine(says: impl Into<String>) -> Reading {
        Reading { says: says.into(), is_bad: false }
    }

    pub(crate) fn bad(says: impl Into<String>) -> Reading {
        Reading { says: says.into(), is_bad: true }
    }
}

impl Hop {
    /// Always the same ones in the same order, for one set of groups.
    #[must_use]
    pub fn figures(&self) -> Vec<Figure> {
        self.figures_with(self.load())
    }

    /// `load` has only this topic.
    pub(crate) fn figures_with(&self, load: ClusterLoad<'_>) -> Vec<Figure> {
        let first = [load.cost_figure(), self.latency_figure(load), self.disk_figure(), self.network_figure()];
        let groups = self.design.groups.iter().map(|group| self.lag_figure(group, self.demand(group)));
        let deliveries = self.design.groups.iter().map(|group| self.delivery_figure(group));
        let middle = [self.load_figure(), self.parallelism_figure()].into_iter().chain(self.guarantees());
        let last = [self.failover_figure(), load.recovery_figure(), self.record_figure()];
        first.into_iter().chain(groups).chain(middle).chain(deliveries).chain(last).collect()
    }

    /// "the leader", "3 copies".
    pub(in crate::design) fn waits_for(&self, in_sync: u8) -> String {
        match self.design.producer.acks {
            Acks::None => "nobody".to_owned(),
            Acks::All if in_sync > 1 => count(in_sync, "copy"),
            Acks::Leader | Acks::All => "the leader".to_owned(),
        }
    }

    fn latency_figure(&self, load: ClusterLoad<'_>) -> Figure {
        let (topic, producer, is_overloaded) = (&self.design.topic, &self.design.producer, load.is_overloaded());
        let reading = |in_sync| match in_sync {
            0 => Reading::bad("no leader"),
            _ if is_overloaded => Reading::bad("no figure: a broker is full"),
            _ if producer.acks == Acks::All && in_sync < topic.needs_in_sync() => Reading::bad("writes are refused"),
            _ => Reading::fine(format!("{}, waits for {}", time(self.latency_ms(in_sync)), self.waits_for(in_sync))),
        };
        let (batch, hops, hop) = (self.batch_wait_ms(), self.hops(topic.replication_factor), self.hop_ms());
        let batching = if self.batches_fill_early() { "to fill a batch" } else { "of linger" };
        let queue_ms = self.queue_ms(topic.replication_factor);
        let queue = if queue_ms > 0 { format!(" + {} behind earlier requests", time(queue_ms)) } else { String::new() };
        Figure {
            name: "Write latency".to_owned(),
            normal: reading(topic.replication_factor),
            degraded: Some(reading(topic.replication_factor.saturating_sub(1))),
            how: format!(
                "{batch} ms {batching}{queue} + {hops} messages \u{d7} {hop} ms. A request and its reply are two \
                 messages, and waiting for followers adds two more. As a rule of thumb, a message takes 1 ms within a \
                 zone and 2 ms between zones. A broker handles one request at a time on each connection, so frequent \
                 requests can queue up at the peak. Slow disks add to this."
            ),
            basis: if queue_ms > 0 || self.batches_fill_early() {
                Basis::RuleOfThumb
            } else {
                Basis::Run { within: "1 ms" }
            },
        }
    }

    fn disk_figure(&self) -> Figure {
        let (topic, load) = (&self.design.topic, self.load());
        let holds = percent(self.burdens(None).iter().map(|burden| burden.holds).max().unwrap_or(0));
        let retained = u64::try_from(topic.retention_ms).ok().filter(|_| topic.cleanup.deletes());
        let is_growing = self.local_bytes() != self.final_bytes();
        let retained = self.horizon_ms.filter(|_| is_growing).or(self.design.features.local_retention_ms).or(retained);
        let part =
            if self.design.features.local_retention_ms.is_some() { "the topic's local part" } else { "the topic" };
        let retained = retained.map(|ms| format!("{}/s on average \u{d7} {}", bytes(self.average_bytes()), time(ms)));
        let compacted = self.key().and_then(|key| key.values).filter(|_| topic.cleanup.compacts()).map(|values| {
            let (keys, each) = (count(values, "key"), bytes(self.stored_bytes()));
            format!("{keys} \u{d7} {each} \u{d7} 2, since the cleaner waits until half the log is new")
        });
        let sum = retained.into_iter().chain(compacted).collect::<Vec<_>>().join(", or at most ");
        let (normal, how) = match load.disk_bytes().zip(self.local_bytes().map(bytes)) {
            Some((used, copy)) => (
                disk_reading(used, load),
                format!(
                    "One copy of {part} is {copy}: {sum}. The fullest broker has {holds} of that, plus a 1 GiB \
                     segment for each replica. Kafka doesn't make new copies when a broker is down."
                ),
            ),
            None => (Reading::bad("keeps growing"), "No record is ever removed, so any disk fills up.".to_owned()),
        };
        Figure { name: "Disk per broker".to_owned(), normal, degraded: None, how, basis: Basis::RuleOfThumb }
    }

    fn network_figure(&self) -> Figure {
        let load = self.load();
        let uploads =
            if self.design.features.local_retention_ms.is_some() { " Leaders also feed the remote store." } else { "" };
        let nearby = if self.design.features.follower_reads {
            " Followers take over the consumer groups' reads in their zones."
        } else {
            ""
        };
        let limit = self.design.cluster.size.network();
        let reading = |used| network_reading(used, limit);
        let (peak, groups) = (bytes(self.peak_bytes()), count(self.readers(), "group"));
        let followers = count(self.design.topic.replication_factor.saturating_sub(1), "follower");
        let busiest = percent(scaled(load.network(), MILLION, self.peak_bytes()));
        Figure {
            name: "Network per broker".to_owned(),
            normal: reading(load.network()),
            degraded: Some(reading(load.network_degraded())),
            how: format!(
                "At the peak, producers write {peak}/s. A broker receives data for each partition that it hosts. If it \
                 leads one, it sends that data to {followers} and {groups}. The busiest broker's traffic, in or \
                 out, reaches {busiest} of {peak}/s. When a broker is down, the next replica of each of \
                 its partitions takes over, and also feeds the replacement.{uploads}{nearby}"
            ),
            basis: Basis::RuleOfThumb,
        }
    }

    /// `demand` includes what the group reads from other topics.
    pub(crate) fn lag_figure(&self, group: &Group, demand: Demand) -> Figure {
        let is_shared = self.design.features.is_share_group(group);
        let (load, speed, growth) = (demand.load, demand.speed, demand.lag_growth());
        let normal = match demand.falls_behind() {
            false => Reading::fine(format!("{} busy", percent(demand.utilisation()))),
            true => Reading::bad(format!("lag grows by {}", growth.label())),
        };
        let degraded = match self.failover_ms().filter(|_| self.brokers_to_spare() > 0) {
            Some(ms) if demand.falls_behind() => {
                Some(Reading::bad(format!("plus a backlog of {}", counted(load.scaled(ms, 1_000).rounded()))))
            }
            Some(ms) => Some(Reading::fine(format!("a backlog of {}", counted(load.scaled(ms, 1_000).rounded())))),
            None => Some(Reading::bad("stalls")),
        };
        let reads = match is_shared {
            true => self.spread_in_words(group),
            false => format!("It reads {}.", count(self.partitions_each(group), "partition")),
        };
        let (upsert, transaction) = (100 - UPSERT_SPEED, 100 - TRANSACTION_SPEED);
        Figure {
            name: format!("Busiest consumer: {}", group.name),
            normal,
            degraded,
            how: format!(
                "{reads} With the worst assignment, that is {load} records a second at the peak. It \
                 can process {speed}. When a broker crashes, up to {load} records a second pile up until there is a \
                 new leader. As a rule of thumb, upserts cost {upsert}% of a consumer's speed and transactions \
                 {transaction}%."
            ),
            basis: if is_shared { Basis::RuleOfThumb } else { Basis::Run { within: "5% of the records sent" } },
        }
    }

    fn load_figure(&self) -> Figure {
        let spread = match self.key().map(|key| (key, key.values)) {
            Some((key, Some(values))) => {
                let (keys, first) = (count(values.min(KEYS_HASHED_MOST), "key"), key.value(0));
                let hot = if key.hot.is_empty() {
                    String::new()
                } else {
                    format!(" The busiest key alone has {}.", percent(key.hottest()))
                };
                let all = match values > KEYS_HASHED_MOST {
                    true => format!(" Their unevenness was scaled down to that of {}.", count(values, "key")),
                    false => String::new(),
                };
                format!("{keys}, starting with {first}, were hashed with murmur2, as the Java producer does.{all}{hot}")
            }
            Some(_) => "Every record has a different key, so they spread evenly.".to_owned(),
            None => "Without a key, producers fill the partitions evenly over time.".to_owned(),
        };
        let (share, peak) = (percent(self.fullest()), self.peak);
        Figure {
            name: "Busiest partition".to_owned(),
            normal: Reading::fine(format!("{}, {share}", self.at_peak(self.fullest()).label())),
            degraded: None,
            how: format!("{spread} The busiest partition gets {share} of {peak} records a second at the peak."),
            basis: Basis::Run { within: "1% of the records sent" },
        }
    }

    fn parallelism_figure(&self) -> Figure {
        let groups = if self.design.features.share_groups.is_empty() { "per group" } else { "except in a share group" };
        let (used, all) = (self.partitions_in_use(), count(self.shares.len(), "partition"));
        Figure {
            name: "Maximum active consumers".to_owned(),
            normal: Reading::fine(format!("{used} {groups}")),
            degraded: None,
            how: format!(
                "A partition has one reader in each consumer group, and records reach {used} of {all}. Any further \
                 consumers are idle."
            ),
            basis: Basis::Rule,
        }
    }

    fn failover_figure(&self) -> Figure {
        Figure {
            name: "New leader after a crash".to_owned(),
            normal: self.failover_ms().map_or(Reading::bad("none"), |ms| Reading::fine(format!("in {}", time(ms)))),
            degraded: None,
            how: "The controller waits for the broker's session to expire (broker.session.timeout.ms), and then \
                  elects another replica, if there is one. Until then, that broker's partitions can't be written or \
                  read."
                .to_owned(),
            basis: Basis::Run { within: "2 s" },
        }
    }

    fn record_figure(&self) -> Figure {
        let (records, sent) = (decimal(self.batch_hundredths(), 100), bytes(self.workload.record_bytes.into()));
        let compressed = match self.compressed_percent() {
            100 => "Nothing is compressed.".to_owned(),
            left => format!("Every record after the first is compressed to {left}% of its size, assuming JSON text."),
        };
        Figure {
            name: "Stored size of a record".to_owned(),
            normal: Reading::fine(bytes(self.stored_bytes())),
            degraded: None,
            how: format!(
                "A record is {sent}. A batch collects records for linger.ms, up to batch.size after compression, so \
                 on average it holds {records}. Each batch adds a 61-byte header. {compressed}"
            ),
            basis: Basis::RuleOfThumb,
        }
    }
}

fn disk_reading(used: u64, load: ClusterLoad<'_>) -> Reading {
    let (limit, full) = (load.disk_size(), load.time_to_fill().map(|it| format!(", {it}")).unwrap_or_default());
    Reading { says: format!("{} of {}{full}", bytes(used), bytes(limit)), is_bad: used > limit }
}

fn network_reading(used: u64, limit: u64) -> Reading {
    Reading { says: format!("{} of {}/s", decimal(used, MILLION), bytes(limit)), is_bad: used > limit }
}

impl ClusterLoad<'_> {
    /// The cluster's totals, then `groups`, then each topic's own figures. What a group delivers depends on its whole
    /// route, so that is left to the attacks.
    pub(crate) fn figures(self, groups: Vec<Figure>) -> Vec<Figure> {
        let mut figures = vec![self.cost_figure()];
        let size = self.cluster.size;
        let total = |figure: fn(&Hop) -> Figure, normal, degraded| {
            let parts = self.topics.iter().map(|it| format!(" Topic {}: {}", it.design.topic.name, figure(it).how));
            let how = format!("The topics are added up on each broker.{}", parts.collect::<String>());
            Some(Figure { normal, degraded, how, ..figure(self.topics.first()?) })
        };
        let disk = self.disk_bytes().map_or(Reading::bad("keeps growing"), |it| disk_reading(it, self));
        let [normal, degraded] =
            [self.network(), self.network_degraded()].map(|it| network_reading(it, size.network()));
        figures.extend(total(Hop::disk_figure, disk, None));
        figures.extend(total(Hop::network_figure, normal, Some(degraded)));
        figures.extend(groups);
        for topic in self.topics {
            let [available, copies, ..] = topic.guarantees();
            let own = [topic.latency_figure(self), topic.load_figure(), topic.parallelism_figure(), available, copies];
            figures.extend(own.map(|it| Figure { name: format!("{} ({})", it.name, topic.design.topic.name), ..it }));
        }
        figures.extend(self.topics.first().map(|_| self.recovery_figure()));
        figures
    }

    fn cost_figure(self) -> Figure {
        let cluster = self.cluster;
        let [brokers, consumers, transfer] = self.costs().map(dollars);
        let more = [("Reads between zones add", self.read_cost()), ("The remote store adds", self.store_cost())];
        let more: String =
            more.iter().filter_map(|(adds, cost)| Some(format!(" {adds} {}.", dollars((*cost)?)))).collect();
        let clients = if self.bills_reads { "producers" } else { "clients" };
        let (machines, each) = (count(cluster.brokers.len(), "broker"), dollars(self.broker_price()));
        Figure {
            name: "Monthly cost".to_owned(),
            normal: Reading::fine(dollars(self.cost())),
            degraded: None,
            how: format!(
                "{brokers} for {machines} at {each} each, {consumers} for consumers at ${CONSUMER_PRICE} each, and \
                 {transfer} for replication between zones at {TRANSFER_CENTS} cents a GB.{more} The prices are made \
                 up. Controllers and the {clients}' traffic aren't counted."
            ),
            basis: Basis::RuleOfThumb,
        }
    }

    fn recovery_figure(self) -> Figure {
        let (disk, network) =
            (self.disk_bytes().map_or("an ever larger log".to_owned(), bytes), bytes(self.cluster.size.network()));
        Figure {
            name: "Time to replace a broker".to_owned(),
            normal: self.recovery_ms().map_or(Reading::bad("never recovers"), |ms| Reading::fine(time(ms))),
            degraded: None,
            how: format!(
                "An empty broker has to copy up to {disk} from the other replicas. Each broker has {network}/s. \
                 Copying uses the bandwidth that average traffic leaves free, and the slowest transfer sets the time. \
                 Without a second copy or spare bandwidth, it never finishes."
            ),
            basis: Basis::RuleOfThumb,
        }
    }
}

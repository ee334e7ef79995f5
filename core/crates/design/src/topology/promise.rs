//! What a system has to keep: the brief's promises or its own, and the checks that every design has to pass.

use super::graph::Program;
use super::{Context, NodeId, NodeKind, System, Topology};
use crate::design::quantity::Unit;
use crate::design::units::{HOUR_MS, dollars, time};
use crate::design::{Check, KeyScope, Outage, Promise};
use crate::words::count;

pub(super) const PROMISES_MAX: usize = 20;
/// Each check's name in the text.
const NAMES: &str = "durable, available, stored-once, ordered, at-least-once, exactly-once, replay, rebuild, \
                     deletes, deploys, slow-records, counted-once, counts-late, recovers, latency or budget";

/// A check as a line of the text; `None` if every design has to pass it.
pub(super) fn print(check: &Check) -> Option<(&'static str, String)> {
    Some(match check {
        Check::Durable { failures } => ("durable", failures.to_string()),
        Check::Available { down } => ("available", if *down == Outage::Zone { "zone" } else { "broker" }.to_owned()),
        Check::StoredOnce => ("stored-once", true.to_string()),
        Check::Ordered { by } => ("ordered", by.to_string()),
        Check::AtLeastOnce { group } => ("at-least-once", group.clone()),
        Check::CountedOnce { processor } => ("counted-once", processor.clone()),
        Check::CountsLate { processor, seconds } => ("counts-late", format!("{processor} {seconds}s")),
        Check::ExactlyOnce { group } => ("exactly-once", group.clone()),
        Check::Replay { hours } => ("replay", format!("{hours}h")),
        Check::Latency { ms } => ("latency", format!("{ms}ms")),
        Check::Budget { dollars } => ("budget", dollars.to_string()),
        Check::Rebuild { by, hours } => ("rebuild", format!("{by} {hours}h")),
        Check::Deletes { by, hours } => ("deletes", format!("{by} {hours}h")),
        Check::Deploys { group, seconds } => ("deploys", format!("{group} {seconds}s")),
        Check::SlowRecords { group, seconds } => ("slow-records", format!("{group} {seconds}s")),
        Check::Recovers { hours } => ("recovers", format!("{hours}h")),
        Check::Fits | Check::KeepsUp => return None,
    })
}

/// A whole number of this many milliseconds, from 1 to `max`.
fn whole(text: &str, unit_ms: u64, max: u16) -> Option<u16> {
    let ms = Unit::Milliseconds.parse(text).filter(|ms| ms.is_multiple_of(unit_ms))?;
    (ms / unit_ms).try_into().ok().filter(|count| (1..=max).contains(count))
}

impl Topology {
    /// The inverse of [`print`]. The error is what was expected.
    pub(super) fn parse_promise(&self, name: &str, value: &str, context: &Context) -> Result<Check, String> {
        let is_end = |node: &NodeId| matches!(node, NodeId::Destination(_)) || self.is_join(*node);
        let end =
            || self.find(value).filter(is_end).map(|it| self.heading(it)).ok_or("a destination's or a join's heading");
        let amount = |unit: Unit| unit.parse(value).and_then(|it| u32::try_from(it).ok()).filter(|it| *it > 0);
        let (subject, limit) = value.rsplit_once(' ').map_or((value, ""), |(subject, limit)| (subject.trim(), limit));
        let hours = || whole(value, HOUR_MS, u16::MAX).ok_or("whole hours, such as 72h");
        let key = self.parse_scope(subject, context);
        let of_key = key.zip(whole(limit, HOUR_MS, u16::MAX)).ok_or("a key and whole hours, such as entity 72h");
        let destination =
            self.find(subject).filter(|it| matches!(it, NodeId::Destination(_))).map(|it| self.heading(it));
        let of_group = destination.zip(whole(limit, 1_000, 3_600)).ok_or("a destination's heading and 1s to 3600s");
        let is_processor = |node: &NodeId| self.worker(*node).is_some_and(|it| it.program == Program::Processor);
        let processor = |heading| self.find(heading).filter(is_processor).map(|it| self.heading(it));
        let of_count =
            processor(subject).zip(whole(limit, 1_000, 3_600)).ok_or("a processor's heading and 1s to 3600s");
        Ok(match (name, value.to_ascii_lowercase().as_str()) {
            ("durable", text) => {
                Check::Durable { failures: text.parse().ok().filter(|it| (1..=3).contains(it)).ok_or("1, 2 or 3")? }
            }
            ("available", "broker") => Check::Available { down: Outage::Broker },
            ("available", "zone") => Check::Available { down: Outage::Zone },
            ("available", _) => return Err("broker or zone".into()),
            ("stored-once", "true") => Check::StoredOnce,
            ("ordered", _) => Check::Ordered {
                by: self.parse_scope(value, context).ok_or("one of the keys, or KEY at destination NAME")?,
            },
            ("at-least-once", _) => Check::AtLeastOnce { group: end()? },
            ("exactly-once", _) => Check::ExactlyOnce { group: end()? },
            ("counted-once", _) => Check::CountedOnce { processor: processor(value).ok_or("a processor's heading")? },
            ("counts-late", _) => of_count.map(|(processor, seconds)| Check::CountsLate { processor, seconds })?,
            ("replay", _) => Check::Replay { hours: hours()? },
            ("recovers", _) => Check::Recovers { hours: hours()? },
            ("rebuild", _) => of_key.map(|(by, hours)| Check::Rebuild { by, hours })?,
            ("deletes", _) => of_key.map(|(by, hours)| Check::Deletes { by, hours })?,
            ("deploys", _) => of_group.map(|(group, seconds)| Check::Deploys { group, seconds })?,
            ("slow-records", _) => of_group.map(|(group, seconds)| Check::SlowRecords { group, seconds })?,
            ("latency", _) => Check::Latency { ms: amount(Unit::Milliseconds).ok_or("a time, such as 50ms")? },
            ("budget", _) => Check::Budget { dollars: amount(Unit::Count).ok_or("dollars a month")? },
            _ => return Err(format!("one of {NAMES}")),
        })
    }

    pub(super) fn toggle_promise(
        &mut self,
        promised: &[Check],
        check: &Check,
        context: &Context,
    ) -> Result<(), String> {
        let mut checks: Vec<_> = promised.iter().filter(|it| *it != check && print(it).is_some()).cloned().collect();
        checks.extend((!promised.contains(check)).then(|| check.clone()));
        if !context.is_open() {
            return Err("This brief decides what is promised.".into());
        } else if checks.len() > PROMISES_MAX {
            return Err(format!("A design can make up to {PROMISES_MAX} promises."));
        }
        self.promises = Some(checks);
        Ok(())
    }

    /// Promises follow a box to its new heading, and go when it goes.
    pub(super) fn redirect_promises(&mut self, from: &str, to: Option<&str>) {
        let Some(checks) = &mut self.promises else { return };
        let Some(to) = to else { return checks.retain(|check| check.named_box() != Some(from)) };
        for heading in checks.iter_mut().filter_map(Check::named_box_mut) {
            if heading == from {
                to.clone_into(heading);
            }
        }
    }
}

impl System {
    /// The brief's promises or the design's own. Then, with no weight, those of the basic checks that they leave out.
    #[must_use]
    pub fn promises(&self, given: &[Promise]) -> Vec<Promise> {
        let mut promises = match &self.topology.promises {
            Some(checks) => checks.iter().filter_map(|check| self.promise(check, given)).collect(),
            None => given.to_vec(),
        };
        self.follow_key(&mut promises);
        for (id, says, check) in [
            ("basic-fits", "Disks and network suffice.", Check::Fits),
            ("basic-keeps-up", "Every group keeps up.", Check::KeepsUp),
        ] {
            if promises.iter().all(|it| it.check != check) {
                promises.push(Promise { id: id.to_owned(), says: says.to_owned(), weight: 0, check });
            }
        }
        promises
    }

    /// The key that has taken the place of the example's, and the example's.
    fn replaced_key(&self) -> Option<(String, &String)> {
        let (topology, example) = (&self.topology, self.context.structure.example_key.as_ref()?);
        let keys: Vec<_> = topology.node_ids().filter_map(|node| topology.producer_of(node).key).collect();
        Some((keys.first().filter(|_| !keys.contains(example))?.clone(), example))
    }

    /// A promise about the example's key is about whichever key replaces that. Any other key is meant by its name.
    fn follow_key(&self, promises: &mut Vec<Promise>) {
        let Some((own, example)) = self.replaced_key() else { return };
        let before = promises.clone();
        promises.retain_mut(|promise| {
            let is_of_example = |by: &&mut KeyScope| by.key == *example && by.destination.is_none();
            let Some(by) = promise.check.scope_mut().filter(is_of_example) else { return true };
            by.key.clone_from(&own);
            promise.says = self.promise(&promise.check, &[]).map(|it| it.says).unwrap_or_default();
            before.iter().all(|other| other.check != promise.check)
        });
    }

    /// What a design in an open brief can promise.
    #[must_use]
    pub fn possible_promises(&self, given: &[Promise]) -> Vec<Promise> {
        let topology = &self.topology;
        let of_box = |node| {
            let group = topology.heading(node);
            let exact = (!topology.is_join(node)).then(|| {
                [
                    Check::ExactlyOnce { group: group.clone() },
                    Check::Deploys { group: group.clone(), seconds: 20 },
                    Check::SlowRecords { group: group.clone(), seconds: 60 },
                ]
            });
            [Check::AtLeastOnce { group }].into_iter().chain(exact.into_iter().flatten())
        };
        let ends = topology.node_ids().filter(|it| matches!(it, NodeId::Destination(_)) || topology.is_join(*it));
        let counts = topology.node_ids().filter(|node| topology.is_aggregate(*node)).flat_map(|node| {
            let processor = topology.heading(node);
            let late = [10, 60, 600].map(|seconds| Check::CountsLate { processor: processor.clone(), seconds });
            let has_windows = topology.windows(node, &self.context).is_some();
            [Check::CountedOnce { processor }].into_iter().chain(late.into_iter().filter(move |_| has_windows))
        });
        let keys = topology.keys(&self.context).into_iter().map(|key| key.name);
        let keys = keys.filter(|key| self.replaced_key().is_none_or(|(_, example)| key != example));
        let orders = keys.flat_map(|key| self.possible_scopes(&key)).flat_map(|by| {
            [
                Check::Ordered { by: by.clone() },
                Check::Rebuild { by: by.clone(), hours: 365 * 24 },
                Check::Deletes { by, hours: 72 },
            ]
        });
        let general = [
            Check::Durable { failures: 1 },
            Check::Durable { failures: 2 },
            Check::Available { down: Outage::Broker },
            Check::Available { down: Outage::Zone },
            Check::StoredOnce,
            Check::Replay { hours: 72 },
            Check::Recovers { hours: 4 },
            Check::Latency { ms: 20 },
            Check::Latency { ms: 100 },
        ];
        let budgets = [2_500, 10_000].map(|dollars| Check::Budget { dollars });
        let checks = counts.chain(ends.flat_map(of_box)).chain(orders).chain(general).chain(budgets);
        checks.filter_map(|check| self.promise(&check, given)).collect()
    }

    /// The key by itself and, if there are several destinations, at each that it concerns.
    fn possible_scopes(&self, key: &str) -> Vec<KeyScope> {
        let (topology, ends) = (&self.topology, self.topology.ends());
        let named = topology.destination_ids().filter(|it| ends.len() > 1 && ends.contains(it));
        let headings = named.filter(|it| topology.concerns(key, *it, &self.context)).map(|it| topology.heading(it));
        let destinations = [None].into_iter().chain(headings.map(Some));
        destinations.map(|destination| KeyScope { key: key.to_owned(), destination }).collect()
    }

    /// A promise that the brief also makes keeps its id, words and weight.
    fn promise(&self, check: &Check, given: &[Promise]) -> Option<Promise> {
        if let Some(promise) = given.iter().find(|it| it.check == *check) {
            return Some(promise.clone());
        }
        let end = check.named_box().and_then(|heading| self.topology.find(heading));
        let name = end.map(|it| self.name(it)).unwrap_or_default();
        let span = |hours: &u16| time(u64::from(*hours) * HOUR_MS);
        let by = check.scope().map_or("", |scope| &scope.key);
        let whose = end.map(|_| format!(" for {name}")).unwrap_or_default();
        let way = end.map(|end| self.topology.on_the_way_to(end)).unwrap_or_default();
        let is_selected = way.iter().any(|it| self.topology.is_selective(*it));
        let is_counted = way.iter().any(|it| self.topology.is_aggregate(*it));
        let has_windows = way.iter().any(|it| self.topology.windows(*it, &self.context).is_some());
        let says = match check {
            Check::CountedOnce { .. } | Check::CountsLate { .. } if !self.topology.is_aggregate(end?) => return None,
            Check::CountedOnce { .. } if self.topology.windows(end?, &self.context).is_some() => {
                format!("In {name}, every record is counted once, unless its window has closed.")
            }
            Check::CountedOnce { .. } => format!("In {name}, every record is counted once."),
            Check::CountsLate { seconds, .. } => {
                format!("In {name}, records up to {} late are counted.", time(u64::from(*seconds) * 1_000))
            }
            Check::AtLeastOnce { .. } if self.topology.is_lookup(end?) => {
                format!("In {name}, each record finds its row, if that was there first.")
            }
            Check::AtLeastOnce { .. } if self.kind(end?) == NodeKind::Join => {
                format!("In {name}, records with the same key meet.")
            }
            Check::AtLeastOnce { .. } if has_windows => {
                format!("Every record is in the totals that reach {name}, unless its window has closed.")
            }
            Check::AtLeastOnce { .. } if is_counted => format!("Every record is in the totals that reach {name}."),
            Check::AtLeastOnce { .. } if is_selected => format!("Every record that is meant for {name} reaches it."),
            Check::AtLeastOnce { .. } => format!("Every record reaches {name}."),
            Check::ExactlyOnce { .. } => format!("Each record takes effect in {name} exactly once."),
            Check::Ordered { .. } if end.is_some() => format!("Records with the same {by} reach {name} in order."),
            Check::Ordered { .. } => format!("Records with the same {by} stay in order."),
            Check::Durable { failures } => {
                format!("An acknowledged record survives any {}.", count(*failures, "failure"))
            }
            Check::Available { .. } => {
                format!("Records can be written and read while one {} is down.", print(check)?.1)
            }
            Check::Replay { hours } => {
                format!("A consumer can be away for {} without missing a record.", span(hours))
            }
            Check::Latency { ms } => format!("The writes along a route take no more than {}.", time((*ms).into())),
            Check::Budget { dollars: limit } => {
                format!("The system costs no more than {} a month.", dollars((*limit).into()))
            }
            Check::Rebuild { hours, .. } => {
                format!("A new consumer{whose} finds each {by}'s last value, even after {}.", span(hours))
            }
            Check::Deletes { hours, .. } => {
                format!("A consumer{whose} that is away for {} still learns of each deleted {by}.", span(hours))
            }
            Check::Deploys { seconds, .. } => {
                format!("A deployment pauses a partition for {name} by at most {seconds} s on average.")
            }
            Check::SlowRecords { seconds, .. } => {
                format!("A record can take {seconds} s in {name} without its work starting over.")
            }
            Check::Recovers { hours } => {
                format!("A lost broker is replaced within {}, and the peak fits meanwhile.", span(hours))
            }
            _ => "A retry doesn't store a record twice.".to_owned(),
        };
        let (kind, value) = print(check)?;
        Some(Promise { id: format!("{kind}-{}", value.replace(' ', "-")), says, weight: 1, check: check.clone() })
    }
}

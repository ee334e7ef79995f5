//! What a system has to keep: the brief's promises or its own, and the checks that every design has to pass.

use super::{Context, NodeId, NodeKind, System, Topology};
use crate::design::quantity::Unit;
use crate::design::units::{HOUR_MS, dollars, time};
use crate::design::{Check, Outage, Promise};
use crate::words::count;

pub(super) const PROMISES_MAX: usize = 20;
/// Each check's name in the text.
const NAMES: &str = "durable, available, stored-once, ordered, at-least-once, exactly-once, replay, latency or budget";

/// A check as a line of the text; `None` if a design can't choose it.
pub(super) fn print(check: &Check) -> Option<(&'static str, String)> {
    Some(match check {
        Check::Durable { failures } => ("durable", failures.to_string()),
        Check::Available { down } => ("available", if *down == Outage::Zone { "zone" } else { "broker" }.to_owned()),
        Check::StoredOnce => ("stored-once", true.to_string()),
        Check::Ordered { by } => ("ordered", by.clone()),
        Check::AtLeastOnce { group } => ("at-least-once", group.clone()),
        Check::ExactlyOnce { group } => ("exactly-once", group.clone()),
        Check::Replay { hours } => ("replay", format!("{hours}h")),
        Check::Latency { ms } => ("latency", format!("{ms}ms")),
        Check::Budget { dollars } => ("budget", dollars.to_string()),
        _ => return None,
    })
}

impl Topology {
    /// The inverse of [`print`]. The error is what was expected.
    pub(super) fn parse_promise(&self, name: &str, value: &str, context: &Context) -> Result<Check, String> {
        let is_end = |node: &NodeId| matches!(node, NodeId::Destination(_)) || self.is_join(*node);
        let end =
            || self.find(value).filter(is_end).map(|it| self.heading(it)).ok_or("a destination's or a join's heading");
        let amount = |unit: Unit| unit.parse(value).and_then(|it| u32::try_from(it).ok()).filter(|it| *it > 0);
        Ok(match (name, value.to_ascii_lowercase().as_str()) {
            ("durable", text) => {
                Check::Durable { failures: text.parse().ok().filter(|it| (1..=3).contains(it)).ok_or("1, 2 or 3")? }
            }
            ("available", "broker") => Check::Available { down: Outage::Broker },
            ("available", "zone") => Check::Available { down: Outage::Zone },
            ("available", _) => return Err("broker or zone".into()),
            ("stored-once", "true") => Check::StoredOnce,
            ("ordered", _) if self.keys(context).iter().any(|it| it.name == value) => {
                Check::Ordered { by: value.into() }
            }
            ("ordered", _) => return Err("one of the keys".into()),
            ("at-least-once", _) => Check::AtLeastOnce { group: end()? },
            ("exactly-once", _) => Check::ExactlyOnce { group: end()? },
            ("replay", _) => {
                let hours = Unit::Milliseconds.parse(value).filter(|ms| *ms > 0 && ms.is_multiple_of(HOUR_MS));
                Check::Replay {
                    hours: hours.and_then(|ms| (ms / HOUR_MS).try_into().ok()).ok_or("whole hours, such as 72h")?,
                }
            }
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
        checks.retain(|check| to.is_some() || check.group() != Some(from));
        for check in checks {
            if let Check::AtLeastOnce { group } | Check::ExactlyOnce { group } = check
                && let Some(to) = to.filter(|_| group == from)
            {
                to.clone_into(group);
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

    /// What a design in an open brief can promise.
    #[must_use]
    pub fn possible_promises(&self, given: &[Promise]) -> Vec<Promise> {
        let topology = &self.topology;
        let of_box = |node| {
            let group = topology.heading(node);
            let exact = (!topology.is_join(node)).then(|| Check::ExactlyOnce { group: group.clone() });
            [Check::AtLeastOnce { group }].into_iter().chain(exact)
        };
        let ends = topology.node_ids().filter(|it| matches!(it, NodeId::Destination(_)) || topology.is_join(*it));
        let orders = topology.keys(&self.context).into_iter().map(|key| Check::Ordered { by: key.name });
        let general = [
            Check::Durable { failures: 1 },
            Check::Durable { failures: 2 },
            Check::Available { down: Outage::Broker },
            Check::Available { down: Outage::Zone },
            Check::StoredOnce,
            Check::Replay { hours: 72 },
            Check::Latency { ms: 20 },
            Check::Latency { ms: 100 },
        ];
        let budgets = [2_500, 10_000].map(|dollars| Check::Budget { dollars });
        let checks = ends.flat_map(of_box).chain(orders).chain(general).chain(budgets);
        checks.filter_map(|check| self.promise(&check, given)).collect()
    }

    /// A promise that the brief also makes keeps its id, words and weight.
    fn promise(&self, check: &Check, given: &[Promise]) -> Option<Promise> {
        if let Some(promise) = given.iter().find(|it| it.check == *check) {
            return Some(promise.clone());
        }
        let end = check.group().and_then(|heading| self.topology.find(heading));
        let name = end.map(|it| self.name(it)).unwrap_or_default();
        let says = match check {
            Check::AtLeastOnce { .. } if self.kind(end?) == NodeKind::Join => {
                format!("In {name}, records with the same key meet.")
            }
            Check::AtLeastOnce { .. } => format!("Every record reaches {name}."),
            Check::ExactlyOnce { .. } => format!("Each record takes effect in {name} exactly once."),
            Check::Ordered { by } => format!("Records with the same {by} stay in order."),
            Check::Durable { failures } => {
                format!("An acknowledged record survives any {}.", count(*failures, "failure"))
            }
            Check::Available { .. } => {
                format!("Records can be written and read while one {} is down.", print(check)?.1)
            }
            Check::Replay { hours } => {
                format!("A consumer can be away for {} without missing a record.", time(u64::from(*hours) * HOUR_MS))
            }
            Check::Latency { ms } => format!("The writes along a route take no more than {}.", time((*ms).into())),
            Check::Budget { dollars: limit } => {
                format!("The system costs no more than {} a month.", dollars((*limit).into()))
            }
            _ => "A retry doesn't store a record twice.".to_owned(),
        };
        let (kind, value) = print(check)?;
        Some(Promise { id: format!("{kind}-{}", value.replace(' ', "-")), says, weight: 1, check: check.clone() })
    }
}

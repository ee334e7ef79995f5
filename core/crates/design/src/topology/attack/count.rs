//! Tries to make a count wrong: by splitting a key, by a fault on the way to it, and by a late record.

use super::Finding;
use super::fault::Fault;
use super::join::{Side, record_with};
use super::plan::{Plan, Task, TrialTask};
use super::routing::{PARTITIONS_MAX, Routing};
use super::trial::{Harm, QUIET_MS, Trial};
use crate::command::Command;
use crate::design::attack::order::VALUES_TRIED;
use crate::design::attack::{Failure, capacity};
use crate::design::units::time;
use crate::design::{Check, Knob};
use crate::ids::Tick;
use crate::topology::miniature::{Miniature, Options, Record, SHOW};
use crate::topology::operation::Operation;
use crate::topology::setting::key_setting;
use crate::topology::{Context, NodeId, Parameter, Setting, Topology};

/// A window's size makes no difference to how late a record can be, and a broker refuses timestamps far ahead.
const TRIAL_WINDOW_MS: u32 = 4_000;
/// A lookup's table has to keep its rows for this long.
const TABLE_HOURS: u16 = 365 * 24;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum CountFault {
    /// Nothing fails. A second record with the same key takes this route, and the input has this many partitions.
    Pair { second: Vec<NodeId>, partitions: u16, value: u64, from_gateway: bool },
    /// A record from the last millisecond of a window arrives this late.
    Late { late_ms: u32, grace_ms: u32 },
}

fn task(route: &[NodeId], count: NodeId, fault: CountFault, explanation: Option<Finding>) -> Task {
    let trial = Trial { route: route.to_vec(), fault: Fault::Count(count, fault) };
    Task::Trial(Box::new(TrialTask { trial, breaks: &[Harm::Missing], explanation }))
}

impl Plan<'_> {
    /// Whether each key of this aggregate has one total. The routes end at its output.
    pub(super) fn one_total_per_key(&self, count: NodeId, routes: &[Vec<NodeId>]) -> Vec<Task> {
        let topology = &self.system.topology;
        let side = |route: &Vec<NodeId>| self.side(&topology.along(&[route]), topology.input(count)?);
        let Some((first, one)) = routes.first().and_then(|route| Some((route, side(route)?))) else {
            return Vec::new();
        };
        let keys = topology.keys(&self.system.context);
        let pair = |(second, other): (&Vec<NodeId>, Side)| {
            let partitions = one.routing.partitions.min(PARTITIONS_MAX);
            // The first record never comes from the gateway.
            let uses_crc = one.routing.uses_crc && one.writer != NodeId::Gateway;
            let routings = [
                Routing { partitions, uses_crc, ..one.routing.clone() },
                Routing { partitions, ..other.routing.clone() },
            ];
            let homes = |value| routings.each_ref().map(|it| it.partition(&record_with(&keys, value, false), &keys));
            let value = (1..VALUES_TRIED).find(|value| matches!(homes(*value), [a, b] if a != b)).unwrap_or(1);
            let from_gateway = other.writer == NodeId::Gateway;
            let fault = CountFault::Pair { second: second.clone(), partitions, value, from_gateway };
            task(first, count, fault, Some(self.explain_split(count, [&one, &other])))
        };
        routes.iter().filter_map(|route| Some((route, side(route)?))).map(pair).collect()
    }

    fn explain_split(&self, count: NodeId, sides @ [one, other]: [&Side; 2]) -> Finding {
        let (system, name) = (self.system, self.system.name(count));
        let topic = system.name(NodeId::Topic(one.topic));
        let ((node, setting), says) = match sides.map(|side| &side.routing.key) {
            [Some(first), Some(second)] if first != second => (
                key_setting(other.owner),
                format!(
                    "Some records in {topic} have the key {first}, and others {second}, so {name} mixes two counts."
                ),
            ),
            [Some(_), Some(_)] => (
                (if other.routing.uses_crc { other.writer } else { one.writer }, Setting::Knob(Knob::Partitioner)),
                format!(
                    "Java hashes a key with murmur2 and librdkafka with CRC-32, so one key lands in two partitions of \
                     {topic}. Each partition counts for itself, and nothing reports an error."
                ),
            ),
            _ => (key_setting(count), format!("Records in {topic} have no key, so {name} has nothing to count by.")),
        };
        system.broken(Failure::WrongKey, (node, Some(setting)), says)
    }

    /// Whether this aggregate counts a record that is this late. The routes end at its output.
    pub(super) fn lateness(&self, count: NodeId, routes: &[Vec<NodeId>], late_ms: u32) -> Vec<Task> {
        let (system, topology, name) = (self.system, &self.system.topology, self.system.name(count));
        let input = topology.input(count).and_then(|topic| system.hop(topic.topic()?));
        if input.zip(system.keyed_input(count)).is_some_and(|(all, keyed)| keyed.peak < all.peak) {
            let (node, setting) = key_setting(count);
            let says = format!("Records without a key reach {name}, which skips them whether or not they are late.");
            let skipped = system.broken(Failure::WrongKey, (node, Some(setting)), says);
            return vec![skipped.pinned(count, "records without a key aren't counted").into()];
        }
        let Some(windows) = topology.windows(count, &system.context) else {
            let says = format!("Without windows, {name} counts a record however late it is.");
            return vec![Finding::new(capacity::calculated(&says)).into()];
        };
        let [late, grace] = [late_ms, windows.grace_ms].map(|ms| time(ms.into()));
        let says = format!(
            "A record from the end of a window can arrive {late} after it, but {name} closes the window after a grace \
             period of {grace}, and drops whatever comes later."
        );
        let mut dropped = system.broken(Failure::Removed, (count, Some(Setting::Parameter(Parameter::Grace))), says);
        let short_ms = late_ms.saturating_sub(windows.grace_ms);
        dropped.detail =
            dropped.detail.measured("the time that the grace period falls short by", short_ms.into(), time);
        let keeps_timestamps = |route: &&Vec<NodeId>| {
            let restamps = |node: &NodeId| {
                topology.operation(*node) == Some(Operation::Join) || *node != count && topology.is_aggregate(*node)
            };
            (route[0] != NodeId::SOURCE || topology.saves_in().is_none()) && !route.iter().any(restamps)
        };
        let fault = CountFault::Late { late_ms, grace_ms: windows.grace_ms.min(late_ms) };
        let trial = routes.iter().find(keeps_timestamps).map(|route| task(route, count, fault, Some(dropped.clone())));
        let says = format!(
            "The windows of {name} stay open for {grace} of stream time after their end. A program before it that \
             falls behind makes its records later still."
        );
        let calculated = match short_ms {
            0 => Finding::new(capacity::calculated(&says)),
            _ => dropped.pinned(count, "a late record is dropped"),
        };
        trial.into_iter().chain([calculated.into()]).collect()
    }

    /// Whether a lookup's table can be rebuilt from its topic, and survives a failure.
    pub(super) fn table(&self, lookup: NodeId) -> Option<Vec<Task>> {
        let topology = &self.system.topology;
        let table = topology.table_of(lookup)?;
        let (write, by) = ((table.topic()?, topology.input(table)?), topology.hop(table.topic()?).producer.key?);
        let checks = [Check::Rebuild { by, hours: TABLE_HOURS }, Check::Durable { failures: 1 }];
        Some(checks.into_iter().filter_map(|check| self.hop(write, None, check)).collect())
    }
}

impl CountFault {
    /// Whether both records are counted: in one total, or if one is late, in whichever windows.
    pub(super) fn is_survived(&self, totals: &[i64]) -> bool {
        totals.iter().sum::<i64>() >= 2 && (totals.len() == 1 || matches!(self, CountFault::Late { .. }))
    }

    pub(super) fn play(
        &self,
        trial: &Trial,
        count: NodeId,
        mut topology: Topology,
        context: &Context,
    ) -> Option<Miniature> {
        match *self {
            CountFault::Pair { partitions, .. } => {
                let input = topology.input(count)?.topic()?;
                topology.topics[input].partitions = partitions;
                topology.align_joins_before(count);
            }
            CountFault::Late { grace_ms, .. } => {
                topology.parameters.insert((count, Parameter::Window), TRIAL_WINDOW_MS.into());
                topology.parameters.insert((count, Parameter::Grace), grace_ms.into());
            }
        }
        let mut run = Miniature::new(&topology, context, Options::default());
        run.wait(Miniature::JOIN_MS.max(TRIAL_WINDOW_MS));
        run.execute(Command::Mark { name: SHOW.to_owned() });
        let record = |value, from_gateway| record_with(&topology.keys(context), value, from_gateway);
        let records = match *self {
            CountFault::Pair { ref second, value, from_gateway, .. } => {
                run.trace.cast.shows_hashes = true;
                [(&trial.route, record(value, false)), (second, record(value, from_gateway))]
            }
            CountFault::Late { late_ms, .. } => [late_ms, 0].map(|ahead_ms| {
                let timestamp = Some(Tick(i64::from(TRIAL_WINDOW_MS - 1 + ahead_ms)));
                (&trial.route, Record { timestamp, ..record(1, false) })
            }),
        };
        for (index, (route, record)) in records.iter().enumerate() {
            if let (CountFault::Late { late_ms, .. }, 1) = (self, index) {
                run.mark(format!("The next record happened {} earlier, as a window ended.", time((*late_ms).into())));
            }
            run.send_along(route, record);
            run.settle(QUIET_MS);
        }
        Some(run)
    }
}

//! Tries to make a count wrong: by splitting a key, by a fault on the way to it, and by a late record.

use super::Finding;
use super::fault::Fault;
use super::join::{Side, record_with, separating_value};
use super::plan::{Plan, Task};
use super::routing::{PARTITIONS_MAX, Routing};
use super::trial::{Harm, QUIET_MS, Trial};
use crate::application::Emit;
use crate::command::Command;
use crate::design::attack::{Failure, capacity};
use crate::design::units::time;
use crate::design::{Check, Knob};
use crate::ids::Tick;
use crate::topology::miniature::{Miniature, Options, Record, SHOW};
use crate::topology::operation::Operation;
use crate::topology::setting::key_setting;
use crate::topology::stream::Content;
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
    /// Nothing fails. Two records with the same key reach a sum as running totals.
    Updates,
}

fn task(route: &[NodeId], count: NodeId, fault: CountFault, explanation: Option<Finding>) -> Task {
    Task::trial(route, Fault::Count(count, fault), &[Harm::Missing, Harm::Duplicated], explanation)
}

impl Plan<'_> {
    /// Whether each key of this aggregate has one total, at the end of `all` these routes. `routes` end at its output.
    pub(super) fn one_total_per_key(&self, count: NodeId, routes: &[Vec<NodeId>], all: &[Vec<NodeId>]) -> Vec<Task> {
        let topology = &self.system.topology;
        let is_merged = all.iter().filter(|it| it.contains(&count)).all(|it| self.merges_totals(count, it));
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
            let value = separating_value(routings.each_ref(), &keys).unwrap_or(1);
            let from_gateway = other.writer == NodeId::Gateway;
            let fault = CountFault::Pair { second: second.clone(), partitions, value, from_gateway };
            task(first, count, fault, self.explain_split(count, [&one, &other]))
        };
        let matters = |other: &Side| !is_merged || one.routing.key.is_none() || other.routing.key != one.routing.key;
        let pairs = routes.iter().filter_map(|route| Some((route, side(route).filter(matters)?))).map(pair);
        self.split_by_window(count).into_iter().chain(pairs).collect()
    }

    /// Whether the next aggregate on this route gets the same result if two partitions each count a part of a key.
    fn merges_totals(&self, count: NodeId, route: &[NodeId]) -> bool {
        let (topology, context) = (&self.system.topology, &self.system.context);
        let is_final = topology.windows(count, context).is_some_and(|it| it.emit == Emit::Final);
        let mut later = route.iter().skip_while(|it| **it != count).skip(1).filter_map(|it| topology.operation(*it));
        let next = later.find(|it| !matches!(it, Operation::Forward | Operation::Lookup));
        next == Some(if is_final { Operation::Sum } else { Operation::Count })
    }

    fn split_by_window(&self, count: NodeId) -> Option<Task> {
        let says = format!(
            "The keys that reach {} include a window of {}, so it keeps a separate total for each of those windows. \
             A new key removes the window.",
            self.system.name(count),
            time(self.system.inherited_window_ms(count.worker()?)?.into())
        );
        let found = self.system.broken(Failure::WrongKey, (count, Some(Setting::Rekey)), says);
        Some(found.pinned(count, "a key has several totals").into())
    }

    /// Whether a sum adds up running totals. The route ends at its output.
    pub(super) fn summed_updates(&self, sum: NodeId, route: &[NodeId]) -> Option<[Task; 2]> {
        let (system, topology) = (self.system, &self.system.topology);
        let input = topology.shape_along(route.split_last()?.1, &system.context);
        let (Content::Updates(earlier), Operation::Sum) = (input.content, topology.operation(sum)?) else {
            return None;
        };
        let key = system.counted_key(earlier.worker()?)?;
        // A key that never repeats has only one total.
        topology.keys(&system.context).iter().find(|it| it.name == key)?.values?;
        let says = format!(
            "Each result of {} is a running total that includes the one before it, but {} adds them all up. Totals \
             of 1 and 2 make 3. Sum the original records, or a window's final results.",
            system.name(earlier),
            system.name(sum)
        );
        let setting = topology.windows(earlier, &system.context).map(|_| Setting::Parameter(Parameter::Emit));
        let found = system.broken(Failure::Duplicated, (earlier, setting), says);
        Some([
            task(route, sum, CountFault::Updates, Some(found.clone())),
            found.pinned(sum, "the sum is too high").into(),
        ])
    }

    /// `None` if nothing in the design splits a key.
    fn explain_split(&self, count: NodeId, sides @ [one, other]: [&Side; 2]) -> Option<Finding> {
        let (system, name) = (self.system, self.system.name(count));
        let topic = system.name(NodeId::Topic(one.topic));
        let ((node, setting), says) = match sides.map(|side| &side.routing.key) {
            _ if system.topology.repartitions(count) => return None,
            [Some(first), Some(second)] if first != second => (
                key_setting(other.owner),
                format!(
                    "Some records in {topic} have the key {first}, and others {second}, so {name} mixes two counts."
                ),
            ),
            [Some(_), Some(_)]
                if one.routing.uses_crc == other.routing.uses_crc
                    && other.writer != NodeId::Gateway
                    && one.writer != NodeId::Gateway =>
            {
                return None;
            }
            [Some(_), Some(_)] => (
                (if other.routing.uses_crc { other.writer } else { one.writer }, Setting::Knob(Knob::Partitioner)),
                format!(
                    "Java hashes a key with murmur2 and librdkafka with CRC-32, so one key lands in two partitions of \
                     {topic}. Each partition counts for itself, and nothing reports an error."
                ),
            ),
            _ => (key_setting(count), format!("Records in {topic} have no key, so {name} has nothing to count by.")),
        };
        Some(system.broken(Failure::WrongKey, (node, Some(setting)), says))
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
        let input = |route: &Vec<NodeId>| topology.shape_along(&route[..route.len() - 1], &system.context);
        let keeps_timestamps = |route: &&Vec<NodeId>| input(route).has_source_time && self.blockage(route).is_none();
        let fault = CountFault::Late { late_ms, grace_ms: windows.grace_ms.min(late_ms) };
        let trial = routes.iter().find(keeps_timestamps).map(|route| task(route, count, fault, Some(dropped.clone())));
        let says = format!(
            "The windows of {name} stay open for {grace} of stream time after their end. A program before it that \
             falls behind makes its records later still."
        );
        let calculated = match short_ms {
            0 => Finding::new(capacity::calculated(&says)),
            _ if !routes.is_empty() && routes.iter().all(|it| input(it).content != Content::Events) => {
                Finding::unknown(&format!(
                    "A late record reaches {name} as part of a total, and the lab can't tell how late that is. A grace \
                 period of {late} would cover the record's own delay."
                ))
            }
            _ => dropped.pinned(count, "a late record is dropped"),
        };
        trial.into_iter().chain([calculated.into()]).collect()
    }

    /// Whether every row gets into a lookup's table, which can be rebuilt from its topic, and survives a failure.
    pub(super) fn table(&self, lookup: NodeId) -> Option<Vec<Task>> {
        let topology = &self.system.topology;
        let table = topology.table_of(lookup)?;
        let Some(mut routes) = self.good_routes(table) else { return Some(vec![Task::too_many_routes()]) };
        let (writers, by) = (self.writers(table.topic()?), topology.hop(table.topic()?).producer.key?);
        let mut tasks =
            Vec::from_iter(self.hop(*writers.first()?, None, Check::Rebuild { by: by.into(), hours: TABLE_HOURS }));
        tasks.extend(self.durable_along(&routes));
        // A source that writes straight to the table has nothing to skip.
        routes.retain(|route| route.len() > 2);
        tasks.extend(self.no_value_skipped(routes));
        Some(tasks)
    }
}

impl CountFault {
    /// Both records have to be counted: in one total, or if one is late, in whichever windows.
    pub(super) fn harm(&self, totals: &[i64]) -> Option<Harm> {
        let sum = totals.iter().sum::<i64>();
        match self {
            CountFault::Pair { .. } => (sum < 2 || totals.len() > 1).then_some(Harm::Missing),
            CountFault::Late { .. } => (sum < 2).then_some(Harm::Missing),
            CountFault::Updates => (sum > 2).then_some(Harm::Duplicated),
        }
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
            CountFault::Updates => topology.set_operation(count, Operation::Sum),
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
            CountFault::Updates => [(); 2].map(|()| (&trial.route, record(1, false))),
            CountFault::Late { late_ms, .. } => [late_ms, 0].map(|ahead_ms| {
                let timestamp = Some(Tick(i64::from(TRIAL_WINDOW_MS - 1 + ahead_ms)));
                (&trial.route, Record { timestamp, ..record(1, false) })
            }),
        };
        for (index, (route, record)) in records.iter().enumerate() {
            if let (CountFault::Late { late_ms, .. }, 1) = (self, index) {
                run.mark(format!("The next record happened {} earlier, as a window ended.", time((*late_ms).into())));
            }
            run.steer(route);
            run.send_along(route, record);
            run.settle(QUIET_MS);
        }
        Some(run)
    }
}

//! `samples.txt`: a few records for each way through a design.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::topology::operation::Operation;
use crate::topology::route::next_on;
use crate::topology::{NodeId, Parameter, System};

const HEADER: &str = "\
# Each line is a source and a value. A value has an amount, then the keys, then what each condition decides.
# Sending adds an id. StandIns.java reads these fields.
";
/// Which value of its keys each record has, so that their counts differ.
const KEY_NUMBERS: [u64; 6] = [1, 2, 1, 3, 2, 1];
/// A sample only fails on purpose if it is dealt with in this time.
const FAILURE_MS_MAX: u64 = 60_000;

impl System {
    /// A lookup's rows go before the records that need them.
    pub(super) fn sending_order(&self) -> Vec<NodeId> {
        let mut sources = Vec::from_iter(self.topology.source_ids().filter(|it| self.topology.entry(*it).is_some()));
        sources.sort_by_cached_key(|source| Reverse(self.topology.tables_fed_by(*source)));
        sources
    }

    pub(super) fn samples(&self) -> String {
        let (topology, mut text) = (&self.topology, HEADER.to_owned());
        let is_used = |key: &str| topology.node_ids().any(|it| self.sends_with(it, key));
        let keys = Vec::from_iter(topology.keys(&self.context).into_iter().filter(|it| is_used(&it.name)));
        for source in self.sending_order() {
            let plain =
                self.decisions(source).into_iter().flat_map(|it| KEY_NUMBERS.map(|number| (number, it.clone())));
            let all = plain.chain(self.exceptions(source).into_iter().map(|it| (KEY_NUMBERS[0], it)));
            text += "\n";
            for (index, (number, decisions)) in (1..).zip(all) {
                let fields = keys.iter().map(|key| key.value(key.values.map_or(index, |values| number.min(values))));
                let value = Vec::from_iter([(10 * index).to_string()].into_iter().chain(fields).chain(decisions));
                text += &format!("{} {}\n", topology.identifier(source), value.join(","));
            }
        }
        text
    }

    fn sends_with(&self, node: NodeId, key: &str) -> bool {
        node.source().or(node.worker()).is_some() && self.topology.producer_of(node).key.as_deref() == Some(key)
    }

    /// The fields that take a record along this route.
    fn steering(&self, route: &[NodeId]) -> Vec<String> {
        let topology = &self.topology;
        let decide = |node: &NodeId| match topology.operation(*node)? {
            Operation::Filter => Some(format!("{}=yes", topology.identifier(*node))),
            Operation::Branch => {
                Some(format!("{}={}", topology.identifier(*node), topology.identifier(next_on(route, *node)?)))
            }
            _ => None,
        };
        route.iter().filter_map(decide).collect()
    }

    /// The ways that good records take from a source to this box.
    fn routes_from(&self, source: NodeId, end: NodeId) -> impl Iterator<Item = Vec<NodeId>> {
        let routes = self.topology.routes(end).unwrap_or_else(|| vec![self.topology.route(end)]);
        routes.into_iter().filter(move |it| it[0] == source && !it.iter().any(|it| self.topology.holds_failures(*it)))
    }

    /// One set for each way to a topic, except for those that another continues.
    fn decisions(&self, source: NodeId) -> Vec<Vec<String>> {
        let routes = self.hops().flat_map(|(topic, _)| self.routes_from(source, NodeId::Topic(topic)));
        let all = BTreeSet::from_iter(routes.map(|route| self.steering(&route)));
        all.iter().filter(|it| !all.iter().any(|other| other != *it && other.starts_with(it))).cloned().collect()
    }

    /// One record that each filter drops, one that a service fails for once, and one that can't be parsed.
    fn exceptions(&self, source: NodeId) -> Vec<Vec<String>> {
        let System { topology, context, .. } = self;
        let workers = Vec::from_iter(topology.node_ids().filter(|it| it.worker().is_some()));
        let towards = |node: &NodeId, last: String| {
            let route = self.routes_from(source, topology.input(*node)?).next()?;
            Some([self.steering(&route), vec![last]].concat())
        };
        let filters = workers.iter().filter(|it| topology.operation(**it) == Some(Operation::Filter));
        let mut all = Vec::from_iter(filters.filter_map(|it| towards(it, format!("{}=no", topology.identifier(*it)))));

        let sets_aside = |it| topology.dead_letters(it).is_some() || topology.worker(it).is_some_and(|it| it.skips);
        let is_quick = |node| {
            let modes = topology.failure_modes(node, context);
            modes.iter().all(|it| it.retrying_ms + it.deferred_ms <= FAILURE_MS_MAX)
        };
        let flaky = Vec::from_iter(workers.iter().filter(|it| topology.flaky_service(**it, context).is_some()));
        let retries = |it| self.tries(it) > 1;
        if flaky.iter().all(|it| is_quick(**it) && (retries(**it) || sets_aside(**it))) {
            all.extend(
                flaky.iter().filter_map(|it| towards(it, format!("{}=flaky", self.name(topology.output(**it)?)))),
            );
        }
        let mut readers = topology.first_topic(source).into_iter().flat_map(|it| topology.readers(it));
        let survives = readers.all(|it| is_quick(NodeId::Worker(it)) && sets_aside(NodeId::Worker(it)));
        if survives && topology.parameter(source, Parameter::BadOneIn, context) > 0 {
            all.push(vec!["malformed".to_owned()]);
        }
        all
    }
}

//! The changes that the lab tries when a box or a setting is blamed: other values, and other structures.

use super::context::Counted;
use super::operation::Operation;
use super::{Edit, NodeId, NodeKind, Parameter, Setting, System, Topology};
use crate::design::units::time;

#[derive(Clone, Debug)]
pub(super) struct Remedy {
    /// The boxes that can be blamed for needing it, the main one first.
    pub blames: Vec<NodeId>,
    pub setting: Option<Setting>,
    pub edits: Vec<Edit>,
    /// An imperative without a full stop.
    pub says: String,
}

impl Remedy {
    fn structural(blames: &[NodeId], edits: Vec<Edit>, says: String) -> Remedy {
        Remedy { blames: blames.to_vec(), setting: None, edits, says }
    }

    pub(super) fn applied_to(&self, system: &System) -> Option<Topology> {
        let mut topology = system.topology.clone();
        self.edits.iter().all(|edit| topology.apply(edit, &system.context).is_ok()).then_some(topology)
    }
}

impl System {
    pub(super) fn remedies(&self) -> Vec<Remedy> {
        let is_choice = |it: &Setting| !matches!(it, Setting::Parameter(it) if it.is_fact());
        let settings =
            |node| self.topology.settings(node, &self.context).into_iter().filter(is_choice).map(move |it| (node, it));
        let values = self.boxes().flat_map(settings).flat_map(|(node, setting)| self.other_values(node, setting));
        let workers = (0..self.topology.workers.len()).map(NodeId::Worker);
        let structures = workers.flat_map(|node| {
            let rekeyings = self.context.workload.keys.iter().map(move |key| self.rekeying(node, &key.name));
            let others =
                [self.retry_topic(node), self.dead_letter_topic(node), self.bypass(node), self.no_retry_topic(node)];
            others.into_iter().chain(rekeyings).flatten()
        });
        values.chain(structures).chain(self.outbox()).collect()
    }

    /// The closest first.
    fn other_values(&self, node: NodeId, setting: Setting) -> Vec<Remedy> {
        let (mut choices, now) = (setting.choices(&self.topology, &self.context), self.get(node, setting));
        // A typed number may be between the choices, and a join may need that number in its other input.
        let mut joins = self.topology.outputs(node).map(|it| it.to).filter(|it| self.topology.is_join(*it));
        let partners = joins.next().into_iter().flat_map(|join| self.topology.inputs(join));
        for value in partners.map(|it| self.get(it, setting)).chain([now.clone()]) {
            if let Some(number) = value.parse::<u64>().ok().filter(|_| !choices.contains(&value)) {
                let smaller = choices.iter().take_while(|it| it.parse().is_ok_and(|it: u64| it < number)).count();
                choices.insert(smaller, value);
            }
        }
        let here = choices.iter().position(|value| *value == now).unwrap_or(0);
        let mut others: Vec<_> = choices.into_iter().enumerate().filter(|(_, value)| *value != now).collect();
        // Of two neighbours, the higher one is usually the safer.
        others.sort_by_key(|(index, _)| (index.abs_diff(here), *index < here));
        let remedy = |(_, value): (usize, String)| Remedy {
            blames: vec![node],
            setting: Some(setting),
            says: format!("Set {} to \u{201c}{}\u{201d} in {}", setting.name(), setting.label(&value), self.name(node)),
            edits: vec![Edit::Set(node, setting, value)],
        };
        others.into_iter().map(remedy).collect()
    }

    fn next_topic(&self) -> NodeId {
        NodeId::Topic(self.topology.topics.len())
    }

    fn next_worker(&self) -> NodeId {
        NodeId::Worker(self.topology.workers.len())
    }

    /// A new topic for a worker's failures, with this value of [`Setting::Role`].
    fn failure_topic(&self, worker: NodeId, role: &str) -> Remedy {
        let topic = self.next_topic();
        let edits = vec![
            Edit::Add(NodeKind::Topic),
            Edit::Connect(worker, topic),
            Edit::Set(topic, Setting::Role, role.into()),
        ];
        let says =
            format!("Add a topic for the {}, and connect {} to it", Setting::Role.label(role), self.name(worker));
        Remedy::structural(&[worker], edits, says)
    }

    fn dead_letter_topic(&self, worker: NodeId) -> Option<Remedy> {
        (self.topology.meets_failures(worker, &self.context) && self.topology.dead_letters(worker).is_none())
            .then(|| self.failure_topic(worker, "dead-letters"))
    }

    fn retry_topic(&self, worker: NodeId) -> Option<Remedy> {
        self.topology.flaky_service(worker, &self.context)?;
        self.topology.retry_topic(worker).is_none().then(|| self.failure_topic(worker, "retries"))
    }

    fn no_retry_topic(&self, worker: NodeId) -> Option<Remedy> {
        let topic = self.topology.retry_topic(worker)?;
        Some(Remedy::structural(&[topic, worker], vec![Edit::Remove(topic)], format!("Remove {}", self.name(topic))))
    }

    /// Only offered where the key can't simply be changed.
    fn rekeying(&self, worker: NodeId, key: &str) -> Option<Remedy> {
        let (input, processor, topic) = (self.topology.input(worker)?, self.next_worker(), self.next_topic());
        let is_fixed = self.context.structure.source_key.as_ref()? != key
            && self.topology.first_topic(NodeId::SOURCE) == input.topic();
        let edits = vec![
            Edit::Add(NodeKind::Processor),
            Edit::Add(NodeKind::Topic),
            Edit::Connect(input, processor),
            Edit::Connect(processor, topic),
            Edit::Disconnect(input, worker),
            Edit::Connect(topic, worker),
            Edit::Set(processor, Setting::Rekey, key.to_owned()),
        ];
        let [from, to] = [input, worker].map(|node| self.name(node));
        let says = format!("Put a processor and a second topic between {from} and {to}, and make {key} the new key");
        (is_fixed && self.kind(worker) == NodeKind::Consumer)
            .then(|| Remedy::structural(&[input, NodeId::SOURCE], edits, says))
    }

    /// Only for a processor that is the one link between two topics.
    fn bypass(&self, processor: NodeId) -> Option<Remedy> {
        let topology = &self.topology;
        let is_plain = matches!(topology.operation(processor)?, Operation::Forward | Operation::Join);
        let (input, output) = (topology.input(processor).filter(|_| is_plain)?, topology.output(processor)?);
        let is_alone = |node| topology.inputs(node).count() == 1;
        let readers = topology.readers(output.topic().filter(|_| is_alone(processor) && is_alone(output))?);
        let rewire = |reader| [Edit::Disconnect(output, reader), Edit::Connect(input, reader)];
        let mut edits: Vec<_> = readers.map(NodeId::Worker).flat_map(rewire).collect();
        // The last topic goes first, so that no index shifts.
        let own = topology.edges.iter().rev().filter(|it| it.from == processor && is_alone(it.to));
        edits.extend(own.map(|it| Edit::Remove(it.to)).chain([Edit::Remove(processor)]));
        let [name, input_name, output_name] = [processor, input, output].map(|node| self.name(node));
        let says = format!("Remove {name} and {output_name}, and read {input_name} directly");
        Some(Remedy::structural(&[processor], edits, says))
    }

    fn outbox(&self) -> Option<Remedy> {
        let (database, topic) = (self.topology.saves_in()?, self.topology.entry(NodeId::SOURCE)?.to);
        let edits = vec![
            Edit::Add(NodeKind::Relay),
            Edit::Connect(database, NodeId::Relay),
            Edit::Disconnect(NodeId::SOURCE, topic),
            Edit::Connect(NodeId::Relay, topic),
        ];
        let [source, from, to] = [NodeId::SOURCE, database, topic].map(|node| self.name(node));
        let says = format!("Add a relay, connect {from} to it, and let it write to {to} instead of {source}");
        Some(Remedy::structural(&[NodeId::SOURCE, database], edits, says))
    }

    /// The next step towards closing the [gap](System::gap) at this box.
    pub(super) fn completion(&self, at: NodeId) -> Remedy {
        let topology = &self.topology;
        let mut remedies = self.connections(at).into_iter().map(|(edits, says)| Remedy::structural(&[at], edits, says));
        remedies.find(|it| it.applied_to(self).is_some()).unwrap_or_else(|| {
            // A box of the brief's can't go, so make room for what it needs.
            let mut spares =
                [at].into_iter().chain(topology.inputs(at)).chain([NodeId::Relay]).chain(topology.node_ids());
            let spare = spares.find(|it| topology.is_removable(*it)).unwrap_or(at);
            Remedy::structural(&[at], vec![Edit::Remove(spare)], format!("Remove {}", self.name(spare)))
        })
    }

    /// Ways to give this box what it lacks, the best first.
    fn connections(&self, at: NodeId) -> Vec<(Vec<Edit>, String)> {
        let (topology, name) = (&self.topology, self.name(at));
        let connect =
            |from, to| (vec![Edit::Connect(from, to)], format!("Connect {} to {}", self.name(from), self.name(to)));
        let unfed = || topology.node_ids().filter(|it| it.source().is_none() && topology.input(*it).is_none());
        let needs_topic = |node: &NodeId| match node {
            NodeId::Source(_) => topology.entry(*node).is_none(),
            _ => {
                (*node == NodeId::Relay || topology.worker(*node).is_some_and(|it| it.is_processor()))
                    && topology.output(*node).is_none()
            }
        };
        let mut topics: Vec<_> =
            self.hops().map(|(it, _)| NodeId::Topic(it)).filter(|it| !topology.holds_failures(*it)).collect();
        topics.reverse();
        let lacks_input = topology.inputs(at).count() < 1 + usize::from(topology.is_join(at));
        match at {
            NodeId::Cluster => vec![(vec![Edit::Add(NodeKind::Source)], "Add a source".to_owned())],
            NodeId::Relay if lacks_input => {
                Vec::from_iter(self.topology.source_database(&self.context).map(|it| connect(it, at)))
            }
            NodeId::Relay if let Some(entry) = topology.entry(NodeId::SOURCE) => {
                let (edits, says) = connect(at, entry.to);
                let says = format!("{says}, instead of {}", self.name(entry.from));
                vec![([vec![Edit::Disconnect(entry.from, entry.to)], edits].concat(), says)]
            }
            NodeId::Worker(_) if lacks_input => topics.iter().map(|topic| connect(*topic, at)).collect(),
            _ if needs_topic(&at) => {
                let edits = vec![Edit::Add(NodeKind::Topic), Edit::Connect(at, self.next_topic())];
                let existing = unfed().filter(|it| it.topic().is_some() && topology.output(*it).is_none());
                existing
                    .map(|it| connect(at, it))
                    .chain([(edits, format!("Add a topic, and connect {name} to it"))])
                    .collect()
            }
            NodeId::Worker(_) => {
                let waiting = unfed().filter(|it| matches!(it, NodeId::Destination(_)) && self.can_feed(at, *it));
                waiting.map(|it| connect(at, it)).collect()
            }
            NodeId::Topic(_) => topology.node_ids().filter(needs_topic).map(|it| connect(it, at)).collect(),
            _ if !lacks_input => Vec::from_iter(self.counting(at)),
            _ if self.context.source_database() == Some(at) => vec![connect(NodeId::SOURCE, at)],
            _ => Vec::from_iter(match topics.iter().find(|topic| self.can_feed(**topic, at)) {
                Some(&topic) => {
                    let worker = self.next_worker();
                    let edits =
                        vec![Edit::Add(NodeKind::Consumer), Edit::Connect(topic, worker), Edit::Connect(worker, at)];
                    Some((edits, format!("Add a consumer group between {} and {name}", self.name(topic))))
                }
                None => self.joining().filter(|_| self.is_joined(at)),
            }),
        }
    }

    /// Has a processor count as this destination of the brief's needs, or else adds one before its group.
    fn counting(&self, destination: NodeId) -> Option<(Vec<Edit>, String)> {
        let topology = &self.topology;
        let counted = self.context.structure.counted.as_ref();
        let Counted { by, window_ms, .. } = counted.filter(|it| it.destination == topology.identifier(destination))?;
        let route = topology.route(destination);
        let processors = route.iter().copied().filter(|node| self.kind(*node) == NodeKind::Processor);
        let (mut edits, processor) = match (processors.max_by_key(|node| topology.is_aggregate(*node)), &route[..]) {
            (Some(processor), _) => (Vec::new(), processor),
            (None, &[.., input, group, _]) => {
                let (processor, topic) = (self.next_worker(), self.next_topic());
                let mut edits =
                    vec![Edit::Add(NodeKind::Processor), Edit::Add(NodeKind::Topic), Edit::Disconnect(input, group)];
                edits.extend(
                    [(input, processor), (processor, topic), (topic, group)].map(|(from, to)| Edit::Connect(from, to)),
                );
                (edits, processor)
            }
            (None, _) => return None,
        };
        let input_key = route.iter().take_while(|node| **node != processor).filter_map(|node| node.topic()).last();
        let set = |parameter, value: String| Edit::Set(processor, Setting::Parameter(parameter), value);
        edits.extend([set(Parameter::Operator, "count".into()), set(Parameter::Window, window_ms.to_string())]);
        if topology.hop(input_key?).producer.key.as_ref() != Some(by) || topology.repartitions(processor) {
            edits.push(Edit::Set(processor, Setting::Rekey, by.clone()));
        }
        let says = format!("Have a processor count by {by}, in windows of {}", time((*window_ms).into()));
        Some((edits, says)).filter(|(edits, _)| {
            Remedy::structural(&[], edits.clone(), String::new()).applied_to(self).as_ref() != Some(topology)
        })
    }

    /// Adds a join of the brief's two sources, with a topic for its results.
    fn joining(&self) -> Option<(Vec<Edit>, String)> {
        let (left, right) = (self.topology.entry(NodeId::SOURCE)?.to, self.topology.entry(NodeId::Source(1))?.to);
        let (join, mut edits) = (self.next_worker(), vec![Edit::Add(NodeKind::Join), Edit::Add(NodeKind::Topic)]);
        edits
            .extend([(left, join), (right, join), (join, self.next_topic())].map(|(from, to)| Edit::Connect(from, to)));
        Some((
            edits,
            format!("Add a join of {} and {}, and a topic for its results", self.name(left), self.name(right)),
        ))
    }
}

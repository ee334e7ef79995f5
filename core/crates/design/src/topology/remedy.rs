//! The changes that the lab tries when a box or a setting is blamed: other values, and other structures.

use super::{Edit, NodeId, NodeKind, Setting, System, Topology};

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
        let settings = |node| self.topology.settings(node, &self.context).into_iter().map(move |it| (node, it));
        let values = self.boxes().flat_map(settings).flat_map(|(node, setting)| self.other_values(node, setting));
        let workers = (0..self.topology.workers.len()).map(NodeId::Worker);
        let structures = workers.flat_map(|node| {
            let rekeyings = self.context.workload.keys.iter().map(move |key| self.rekeying(node, &key.name));
            [self.dead_letter_topic(node), self.bypass(node)].into_iter().chain(rekeyings).flatten()
        });
        values.chain(structures).chain(self.outbox()).collect()
    }

    /// The closest first.
    fn other_values(&self, node: NodeId, setting: Setting) -> Vec<Remedy> {
        let (choices, now) = (setting.choices(&self.context), self.topology.get(node, setting));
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

    fn dead_letter_topic(&self, worker: NodeId) -> Option<Remedy> {
        let edits = vec![Edit::Add(NodeKind::Topic), Edit::Connect(worker, self.next_topic())];
        let says = format!("Add a topic for the dead letters, and connect {} to it", self.name(worker));
        (self.topology.meets_bad_records(worker, &self.context) && self.topology.dead_letters(worker).is_none())
            .then(|| Remedy::structural(&[worker], edits, says))
    }

    /// Only offered where the key can't simply be changed.
    fn rekeying(&self, worker: NodeId, key: &str) -> Option<Remedy> {
        let (input, processor, topic) = (self.topology.input(worker)?, self.next_worker(), self.next_topic());
        let is_fixed =
            self.context.structure.source_key.as_ref()? != key && self.topology.first_topic() == input.topic();
        let edits = vec![
            Edit::Add(NodeKind::Processor),
            Edit::Add(NodeKind::Topic),
            Edit::Connect(input, processor),
            Edit::Connect(processor, topic),
            Edit::Connect(topic, worker),
            Edit::Set(processor, Setting::Rekey, key.to_owned()),
        ];
        let [from, to] = [input, worker].map(|node| self.name(node));
        let says = format!("Put a processor and a second topic between {from} and {to}, and make {key} the new key");
        (is_fixed && self.kind(worker) == NodeKind::Consumer)
            .then(|| Remedy::structural(&[input, NodeId::Source], edits, says))
    }

    fn bypass(&self, processor: NodeId) -> Option<Remedy> {
        let topology = &self.topology;
        let (input, output) = (topology.input(processor)?, topology.output(processor)?);
        let mut edits: Vec<_> =
            topology.readers(output.topic()?).map(|it| Edit::Connect(input, NodeId::Worker(it))).collect();
        // The last topic goes first, so that no index shifts.
        edits.extend(topology.inputs.values().rev().filter(|it| it.from == processor).map(|it| Edit::Remove(it.to)));
        edits.push(Edit::Remove(processor));
        let [name, input_name, output_name] = [processor, input, output].map(|node| self.name(node));
        Some(Remedy::structural(
            &[processor],
            edits,
            format!("Remove {name} and {output_name}, and read {input_name} directly"),
        ))
    }

    fn outbox(&self) -> Option<Remedy> {
        let (database, topic) = (self.topology.saves_in()?, NodeId::Topic(self.topology.first_topic()?));
        let edits = vec![
            Edit::Add(NodeKind::Relay),
            Edit::Connect(database, NodeId::Relay),
            Edit::Connect(NodeId::Relay, topic),
        ];
        let says =
            format!("Add a relay, connect {} to it, and connect it to {}", self.name(database), self.name(topic));
        Some(Remedy::structural(&[NodeId::Source, database], edits, says))
    }

    /// The next step towards closing the [gap](System::gap) at this box.
    pub(super) fn completion(&self, at: NodeId) -> Remedy {
        let topology = &self.topology;
        let remedy = |edits, says| Remedy::structural(&[at], edits, says);
        let connect = |from, to| {
            remedy(vec![Edit::Connect(from, to)], format!("Connect {} to {}", self.name(from), self.name(to)))
        };
        let unfed = || topology.node_ids().filter(|it| topology.input(*it).is_none() && *it != topology.route(at)[0]);
        let needs_topic = |node: &NodeId| {
            matches!(self.kind(*node), NodeKind::Processor | NodeKind::Relay) && topology.output(*node).is_none()
        };
        let last_topic =
            self.hops().map(|(it, _)| NodeId::Topic(it)).filter(|it| !topology.holds_dead_letters(*it)).last();
        let found = match at {
            NodeId::Relay if topology.input(at).is_none() => self.context.source_database().map(|it| connect(it, at)),
            NodeId::Worker(_) if topology.input(at).is_none() => last_topic.map(|topic| connect(topic, at)),
            _ if at == NodeId::Source || needs_topic(&at) => {
                let first = topology.first_topic().filter(|_| at == NodeId::Relay);
                Some(match first.or_else(|| unfed().find_map(NodeId::topic)) {
                    Some(topic) => connect(at, NodeId::Topic(topic)),
                    None => remedy(
                        vec![Edit::Add(NodeKind::Topic), Edit::Connect(at, self.next_topic())],
                        format!("Add a topic, and connect {} to it", self.name(at)),
                    ),
                })
            }
            NodeId::Worker(_) => unfed().find(|it| matches!(it, NodeId::Destination(_))).map(|it| connect(at, it)),
            NodeId::Topic(_) => topology.node_ids().find(needs_topic).map(|it| connect(it, at)),
            _ if self.context.source_database() == Some(at) => Some(connect(NodeId::Source, at)),
            _ => last_topic.map(|topic| {
                let edits = vec![
                    Edit::Add(NodeKind::Consumer),
                    Edit::Connect(topic, self.next_worker()),
                    Edit::Connect(self.next_worker(), at),
                ];
                remedy(edits, format!("Add a consumer group between {} and {}", self.name(topic), self.name(at)))
            }),
        };
        found.filter(|it| it.applied_to(self).is_some()).unwrap_or_else(|| {
            // A box of the brief's can't go, so make room for what it needs.
            let spare = [at, NodeId::Relay]
                .into_iter()
                .chain(topology.node_ids())
                .find(|it| topology.contains(*it) && topology.is_removable(*it))
                .unwrap_or(at);
            remedy(vec![Edit::Remove(spare)], format!("Remove {}", self.name(spare)))
        })
    }
}

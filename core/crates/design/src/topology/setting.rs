//! The settings of each box. Most are a hop's [`Knob`]s, and are read and written through a [`Design`].

use super::{Context, Feature, NodeId, NodeKind, Topology};
use crate::application::WriteMode;
use crate::design::{Commit, Design, Knob, Part};

/// The value of [`Setting::Rekey`] that keeps the input's key.
const KEEP_KEY: &str = "none";
const WRITE_MODES: [WriteMode; 3] = [WriteMode::Insert, WriteMode::Upsert, WriteMode::WithOffset];
const RETRIES_MAX: u32 = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    Knob(Knob),
    Feature(Feature),
    Rekey,
    Isolation,
    Retries,
    OnError,
    Write,
}

/// Two settings that Kafka refuses together, each with the value that would settle it.
pub(super) struct Conflict {
    pub why: &'static str,
    pub ways_out: [(NodeId, Setting, String); 2],
}

impl Setting {
    fn row(self) -> (&'static str, &'static str, &'static [&'static str]) {
        match self {
            Setting::Knob(knob) => (knob.name(), knob.says(), &[]),
            Setting::Feature(feature) => feature.row(),
            Setting::Rekey => (
                "new-key",
                "A new key regroups the records in the next topic. It can't restore an order that was already lost.",
                &[KEEP_KEY],
            ),
            Setting::Isolation => (
                "isolation.level",
                "With read_committed, a consumer skips the records of aborted transactions.",
                &["read_uncommitted", "read_committed"],
            ),
            Setting::Retries => (
                "retries",
                "How often a failed record is tried again, a second apart, while the records behind it wait. Retries \
                 help with brief outages, which the canvas doesn't model, but never with a bad record.",
                &["0", "2", "10"],
            ),
            Setting::OnError => (
                "on-error",
                "What happens after a record's last attempt, unless this box is connected to a dead-letter topic.",
                &["crash", "skip"],
            ),
            Setting::Write => (
                "write",
                "An insert adds a row every time. An upsert overwrites the row with the record's id, but is slower. \
                 Saving the offset in the row's database transaction stops a consumer's repeats, but not a duplicate \
                 that is already in the topic.",
                &["insert", "upsert", "with-offset"],
            ),
        }
    }

    #[must_use]
    pub fn name(self) -> &'static str {
        self.row().0
    }

    #[must_use]
    pub fn says(self) -> &'static str {
        self.row().1
    }

    /// The values that the canvas offers.
    #[must_use]
    pub fn choices(self, context: &Context) -> Vec<String> {
        match self {
            Setting::Knob(knob) => knob.choices(&context.workload),
            Setting::Rekey => Knob::Key.choices(&context.workload),
            _ => self.row().2.iter().map(|word| (*word).to_owned()).collect(),
        }
    }

    /// A value as people say it.
    #[must_use]
    pub fn label(self, value: &str) -> String {
        match (self, value) {
            (Setting::Knob(Knob::Commit), "transaction") => "in a Kafka transaction",
            (Setting::Knob(knob), _) => return knob.label(value),
            (Setting::Feature(feature), _) => return feature.label(value),
            (Setting::Rekey, KEEP_KEY) => "keep the key",
            (Setting::Write, "upsert") => "upsert by id",
            (Setting::Write, "with-offset") => "with its offset",
            _ => value,
        }
        .to_owned()
    }
}

impl Topology {
    /// Every setting that a box has, the most important first.
    pub(super) fn all_settings(&self, node: NodeId) -> Vec<Setting> {
        let knobs = |knobs: &[Knob]| knobs.iter().copied().map(Setting::Knob).collect::<Vec<_>>();
        let with = |settings: Vec<Setting>, features: &[Feature]| {
            settings.into_iter().chain(features.iter().copied().map(Setting::Feature)).collect()
        };
        let batching = knobs(&[Knob::Linger, Knob::Compression]);
        match node {
            _ if !self.contains(node) => Vec::new(),
            NodeId::Source => knobs(Part::Producer.knobs()),
            NodeId::Gateway => knobs(&[Knob::Partitioner]),
            NodeId::Relay => batching,
            NodeId::Topic(_) => with(knobs(Part::Topic.knobs()), &[Feature::RemoteStorage, Feature::LocalRetention]),
            NodeId::Worker(index) => {
                let mut settings = knobs(Part::Group(0).knobs());
                settings.splice(2..2, [Setting::Isolation, Setting::Retries, Setting::OnError]);
                if self.workers[index].is_processor {
                    [vec![Setting::Rekey], settings, batching].concat()
                } else {
                    with(settings, &[Feature::GroupType, Feature::LockDuration])
                }
            }
            NodeId::Destination(_) => vec![Setting::Write],
            NodeId::Cluster => with(knobs(Part::Cluster.knobs()), &[Feature::FollowerReads]),
        }
    }

    /// The settings that can be changed, and that make a difference now.
    #[must_use]
    pub fn settings(&self, node: NodeId, context: &Context) -> Vec<Setting> {
        let is_transactional =
            |node: Option<NodeId>| node.and_then(|it| self.worker(it)).is_some_and(|it| it.is_transactional());
        let is_in_use = |setting: &Setting| match (node, *setting) {
            (_, Setting::Knob(Knob::Key)) => context.structure.source_key.is_none(),
            (NodeId::Source, Setting::Knob(knob)) => knob != Knob::Partitioner && self.output(NodeId::Relay).is_none(),
            (NodeId::Topic(index), Setting::Knob(Knob::Retention)) => self.topics[index].cleanup.deletes(),
            (NodeId::Topic(index), Setting::Knob(Knob::DeleteRetention)) => self.topics[index].cleanup.compacts(),
            (_, Setting::Knob(Knob::Rebalance | Knob::Static | Knob::MaxPollInterval)) => !self.is_share_group(node),
            (_, Setting::Feature(Feature::LockDuration)) => self.is_share_group(node),
            (_, Setting::Feature(Feature::LocalRetention)) => self.local_retention_ms(node).is_some(),
            (_, Setting::Knob(_) | Setting::Feature(_) | Setting::Rekey) => true,
            (_, Setting::Isolation) => {
                !is_transactional(Some(node)) && is_transactional(self.input(node).and_then(|topic| self.input(topic)))
            }
            (_, Setting::Retries) => self.meets_bad_records(node, context),
            (_, Setting::OnError) => self.meets_bad_records(node, context) && self.dead_letters(node).is_none(),
            (_, Setting::Write) => self.kind(node, context) == NodeKind::Database && self.saves_in() != Some(node),
        };
        self.all_settings(node).into_iter().filter(is_in_use).collect()
    }

    /// A design that has this box's knobs.
    pub(super) fn project(&self, node: NodeId) -> Design {
        Design {
            producer: self.producer_of(node).clone(),
            topic: node.topic().and_then(|index| self.topics.get(index)).cloned().unwrap_or_default(),
            cluster: self.cluster.clone(),
            groups: self.worker(node).map(|it| it.group.clone()).into_iter().collect(),
        }
    }

    /// A value as the text has it.
    #[must_use]
    pub fn get(&self, node: NodeId, setting: Setting) -> String {
        let choice = match (setting, node, self.worker(node)) {
            (Setting::Knob(knob), ..) => return self.project(node).get(Part::Group(0), knob),
            (Setting::Feature(feature), ..) => return self.get_feature(node, feature).unwrap_or_default(),
            (Setting::Rekey, ..) => return self.get(node, Setting::Knob(Knob::Key)),
            (Setting::Retries, _, Some(worker)) => return worker.retries.to_string(),
            (Setting::Isolation, _, Some(worker)) => Some(worker.reads_committed.into()),
            (Setting::OnError, _, Some(worker)) => Some(worker.skips.into()),
            (Setting::Write, NodeId::Destination(index), _) => {
                self.destinations.get(index).and_then(|it| WRITE_MODES.iter().position(|mode| *mode == it.write))
            }
            _ => None,
        };
        choice.map_or("", |index| setting.row().2[index]).to_owned()
    }

    #[must_use]
    pub fn label(&self, node: NodeId, setting: Setting) -> String {
        setting.label(&self.get(node, setting))
    }

    /// Doesn't look for conflicts. The error is what was expected instead.
    pub(super) fn set(&mut self, node: NodeId, setting: Setting, value: &str, context: &Context) -> Result<(), String> {
        if !self.all_settings(node).contains(&setting) {
            return Err("one of this box's settings".to_owned());
        }
        let choices = setting.choices(context);
        let choice = choices
            .iter()
            .position(|it| it == value)
            .or_else(|| choices.iter().position(|it| it.eq_ignore_ascii_case(value)));
        let choice = choice.ok_or_else(|| format!("one of {}", choices.join(", ")));
        match (setting, node) {
            (Setting::Knob(Knob::Key) | Setting::Rekey, _) => self.set_knob(node, Knob::Key, &choices[choice?])?,
            (Setting::Knob(knob), _) => self.set_knob(node, knob, value)?,
            (Setting::Feature(feature), _) => self.set_feature(node, feature, value, choice)?,
            (Setting::Isolation, NodeId::Worker(index)) => self.workers[index].reads_committed = choice? == 1,
            (Setting::OnError, NodeId::Worker(index)) => self.workers[index].skips = choice? == 1,
            (Setting::Retries, NodeId::Worker(index)) => {
                let retries = value.parse().ok().filter(|retries| *retries <= RETRIES_MAX);
                self.workers[index].retries = retries.ok_or(format!("a whole number from 0 to {RETRIES_MAX}"))?;
            }
            (Setting::Write, NodeId::Destination(index)) => self.destinations[index].write = WRITE_MODES[choice?],
            _ => {}
        }
        match &context.structure.source_key {
            Some(key) if node == NodeId::Source && self.producer.key.as_ref() != Some(key) => {
                Err(format!("{key}, the key that this source always uses"))
            }
            _ => Ok(()),
        }
    }

    fn set_knob(&mut self, node: NodeId, knob: Knob, value: &str) -> Result<(), String> {
        let mut design = self.project(node);
        design.set(Part::Group(0), knob, value)?;
        *self.producer_mut(node) = design.producer;
        match node {
            NodeId::Topic(index) => self.topics[index] = design.topic,
            NodeId::Worker(index) => self.workers[index].group = design.groups.remove(0),
            _ => self.set_cluster(design.cluster),
        }
        Ok(())
    }

    /// Real topics lose their assignments when the brokers change.
    pub(super) fn set_cluster(&mut self, cluster: crate::design::Cluster) {
        if (&cluster.brokers, cluster.rack_aware) != (&self.cluster.brokers, self.cluster.rack_aware) {
            self.topics.iter_mut().for_each(|topic| topic.assignment.clear());
        }
        self.cluster = cluster;
    }

    /// The numbers of brokers and zones move each other.
    pub(super) fn note_on_zones(&self, before: &Topology, changed: Setting) -> Option<String> {
        [Knob::Brokers, Knob::Zones].map(Setting::Knob).into_iter().filter(|it| *it != changed).find_map(|other| {
            let now = self.get(NodeId::Cluster, other);
            (now != before.get(NodeId::Cluster, other))
                .then(|| format!("{} is now {now}, because each zone needs a broker.", other.name()))
        })
    }

    /// The box and the setting behind a knob of this topic's hop.
    pub(super) fn locate(&self, topic: usize, part: Part, knob: Knob) -> (NodeId, Setting) {
        let reader = |index| self.readers(topic).nth(index).map(NodeId::Worker);
        let node = match (part, knob) {
            (_, Knob::Key) if self.key_owner(topic) != NodeId::Source => {
                return (self.key_owner(topic), Setting::Rekey);
            }
            (_, Knob::Key) => None,
            (_, Knob::Partitioner) => Some(NodeId::Gateway),
            (Part::Producer, _) => self.input(NodeId::Topic(topic)),
            (Part::Topic, _) => Some(NodeId::Topic(topic)),
            (Part::Cluster, _) => Some(NodeId::Cluster),
            (Part::Group(index) | Part::Sink(index), _) => reader(index),
        };
        (node.unwrap_or(NodeId::Source), Setting::Knob(knob))
    }

    pub(super) fn conflict(&self, context: &Context) -> Option<Conflict> {
        let of_source = self.project(NodeId::Source).conflict(&context.workload).map(|it| Conflict {
            why: it.why,
            ways_out: it.ways_out.map(|(_, knob, value)| (NodeId::Source, Setting::Knob(knob), value)),
        });
        let of_topics = (0..self.topics.len()).filter_map(|topic| {
            let mut hop = self.hop(topic);
            if !self.is_reached(NodeId::Topic(topic)) {
                // Its records may well have a key, once it is connected.
                hop.producer.key.get_or_insert_default();
            }
            let conflict = hop.conflict(&context.workload)?;
            let located = conflict.ways_out.map(|(part, knob, value)| (self.locate(topic, part, knob), value));
            Some(Conflict {
                why: conflict.why,
                ways_out: located.map(|((node, setting), value)| (node, setting, value)),
            })
        });
        let of_workers = self.workers.iter().enumerate().filter_map(|(index, worker)| {
            let (node, stores_offsets) =
                (NodeId::Worker(index), self.destination_of(index)?.write == WriteMode::WithOffset);
            let ways_out = [
                (node, Setting::Knob(Knob::Commit), "after".into()),
                (self.output(node)?, Setting::Write, "insert".into()),
            ];
            let why = "an offset that is saved with its row is committed after the work";
            (stores_offsets && worker.group.commit != Commit::AfterWork).then_some(Conflict { why, ways_out })
        });
        let of_features = self.node_ids().chain([NodeId::Cluster]).filter_map(|node| self.feature_conflict(node));
        of_source.into_iter().chain(of_topics).chain(of_workers).chain(of_features).next()
    }

    /// Other settings give way to the one that was `changed`. Returns a sentence for each.
    pub(super) fn resolve_conflicts(
        &mut self,
        changed: Option<(NodeId, Setting)>,
        context: &Context,
    ) -> Result<Vec<String>, String> {
        let mut notes = Vec::new();
        while let Some(Conflict { why, ways_out: [first, second] }) = self.conflict(context) {
            let (node, setting, value) = if changed == Some((first.0, first.1)) { second } else { first };
            self.set(node, setting, &value, context)?;
            let is_elsewhere = changed.is_none_or(|(other, _)| other != node);
            let place = if is_elsewhere { format!("In {}, ", self.name(node, context)) } else { String::new() };
            notes.push(format!("{place}{} is now {value}, because {why}.", setting.name()));
        }
        Ok(notes)
    }
}

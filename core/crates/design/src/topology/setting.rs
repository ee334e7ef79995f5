//! The settings of each box. Most are a hop's [`Knob`]s, and are read and written through its design.

use super::graph::Program;
use super::{Context, EdgeKind, Feature, NodeId, NodeKind, Parameter, Topology};
use crate::application::WriteMode;
use crate::command::CleanupPolicy;
use crate::design::knob::NO_KEY;
use crate::design::quantity::Unit;
use crate::design::{Knob, Part};

/// The value of [`Setting::Rekey`] that keeps the input's key.
const KEEP_KEY: &str = "none";
const WRITE_MODES: [WriteMode; 3] = [WriteMode::Insert, WriteMode::Upsert, WriteMode::WithOffset];
const RETRIES_MAX: u32 = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    Knob(Knob),
    Feature(Feature),
    Parameter(Parameter),
    /// Whether a topic is for dead letters or for retries.
    Role,
    Rekey,
    Isolation,
    Retries,
    OnError,
    Write,
}

impl Setting {
    fn row(self) -> (&'static str, &'static str, &'static [&'static str]) {
        match self {
            Setting::Knob(knob) => (knob.name(), knob.says(), &[]),
            Setting::Feature(feature) => feature.row(),
            Setting::Parameter(parameter) => parameter.row(),
            Setting::Role => (
                "holds",
                "A dead-letter topic keeps the records that a group has given up on. A retry topic brings them back \
                 after a delay, which frees the queue but gives up their order.",
                &["dead-letters", "retries"],
            ),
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
                 help with a service's brief failures, but never with a bad record.",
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
    pub fn choices(self, topology: &Topology, context: &Context) -> Vec<String> {
        match self {
            Setting::Knob(Knob::Key) | Setting::Rekey => {
                [NO_KEY.to_owned()].into_iter().chain(topology.keys(context).into_iter().map(|key| key.name)).collect()
            }
            Setting::Knob(Knob::Cleanup) if context.is_open() => {
                [Knob::Cleanup.choices(&context.workload), vec![CleanupPolicy::CompactAndDelete.word().into()]].concat()
            }
            Setting::Knob(knob) => knob.choices(&context.workload),
            _ => self.row().2.iter().map(|word| (*word).to_owned()).collect(),
        }
    }

    /// `None` unless its values are amounts.
    fn unit(self) -> Option<Unit> {
        use Knob::*;
        match self {
            Setting::Parameter(parameter) => parameter.unit(),
            Setting::Knob(Partitions | ReplicationFactor | MinInSync | Brokers | Consumers | MaxPollRecords)
            | Setting::Retries => Some(Unit::Count),
            Setting::Knob(Linger | Retention | DeleteRetention | MaxPollInterval)
            | Setting::Feature(Feature::LockDuration | Feature::LocalRetention) => Some(Unit::Milliseconds),
            _ => None,
        }
    }

    /// An example of what can be typed, if it takes other values than its choices.
    #[must_use]
    pub fn example(self, context: &Context) -> Option<&'static str> {
        Some(match (self, self.unit()) {
            (Setting::Knob(Knob::Key) | Setting::Rekey, _) if context.is_open() => "order",
            (_, Some(Unit::Rate)) => "300k or 20/h",
            (Setting::Parameter(Parameter::Disk), _) => "2 TB",
            (Setting::Knob(Knob::Retention | Knob::DeleteRetention) | Setting::Feature(Feature::LocalRetention), _) => {
                "2 days"
            }
            (Setting::Knob(Knob::Linger), _) => "50 ms",
            (Setting::Parameter(Parameter::BadOneIn | Parameter::FailOneIn | Parameter::KeyValues), _) => "500",
            (_, Some(Unit::Count)) => "5",
            (_, Some(Unit::Percent)) => "2.5%",
            (_, Some(Unit::Bytes)) => "2 KB",
            (_, Some(Unit::Milliseconds)) => "45 s",
            (_, Some(Unit::Microseconds)) => "2.5 ms",
            (_, None) => return None,
        })
    }

    /// A value as people say it.
    #[must_use]
    pub fn label(self, value: &str) -> String {
        match (self, value) {
            (Setting::Knob(Knob::Commit), "transaction") => "in a Kafka transaction",
            (Setting::Knob(knob), _) => return knob.label(value),
            (Setting::Feature(feature), _) => return feature.label(value),
            (Setting::Parameter(parameter), _) => return parameter.label(value),
            (Setting::Role, "dead-letters") => "dead letters",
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
        use Parameter::*;
        let knobs = |knobs: &[Knob]| knobs.iter().copied().map(Setting::Knob).collect::<Vec<_>>();
        let features = |features: &[Feature]| features.iter().copied().map(Setting::Feature).collect::<Vec<_>>();
        let parameters = |all: &[Parameter]| all.iter().copied().map(Setting::Parameter).collect::<Vec<_>>();
        let (batching, of_key) = (knobs(&[Knob::Linger, Knob::Compression]), parameters(&[KeyValues, HotPercent]));
        match node {
            _ if !self.contains(node) => Vec::new(),
            NodeId::Source(_) => {
                let mut own = knobs(Part::Producer.knobs());
                own.splice(1..1, [of_key, parameters(&[Client])].concat());
                [parameters(&[Peak, Rate, RecordBytes]), own, parameters(&[BadOneIn, Parameter::Origin])].concat()
            }
            NodeId::Gateway => knobs(&[Knob::Partitioner]),
            NodeId::Relay => batching,
            NodeId::Topic(_) => {
                let tiering = features(&[Feature::RemoteStorage, Feature::LocalRetention]);
                [
                    parameters(&[RetryDelay, RetryAttempts, BranchPercent]),
                    knobs(Part::Topic.knobs()),
                    tiering,
                    vec![Setting::Role],
                ]
                .concat()
            }
            NodeId::Worker(index) => {
                let mut settings = knobs(Part::Group(0).knobs());
                settings.splice(2..2, [Setting::Isolation, Setting::Retries, Setting::OnError]);
                settings.insert(1, Setting::Parameter(Work));
                match self.workers[index].program {
                    Program::Consumer => [settings, features(&[Feature::GroupType, Feature::LockDuration])].concat(),
                    Program::Processor => {
                        let operator = parameters(&[Operator, PassPercent, FanOut, Window, Grace, Emit]);
                        [operator, vec![Setting::Rekey], of_key, settings, parameters(&[ResultBytes]), batching]
                            .concat()
                    }
                    // Only the range assignor gives one member the same partitions of both topics.
                    Program::Join => {
                        settings.retain(|it| *it != Setting::Knob(Knob::Rebalance));
                        [parameters(&[JoinType]), settings, vec![Setting::Rekey], of_key, batching].concat()
                    }
                }
            }
            NodeId::Destination(_) => [
                parameters(&[Sink]),
                vec![Setting::Write],
                parameters(&[Parameter::IdempotencyKey, FailOneIn, FailDuration]),
            ]
            .concat(),
            NodeId::Cluster => [
                knobs(Part::Cluster.knobs()),
                parameters(&[Parameter::Disk, Parameter::Controllers]),
                features(&[Feature::FollowerReads]),
            ]
            .concat(),
        }
    }

    /// The settings that can be changed, and that make a difference now.
    #[must_use]
    pub fn settings(&self, node: NodeId, context: &Context) -> Vec<Setting> {
        let is_transactional = |node| self.worker(node).is_some_and(|it| it.is_transactional());
        let is_in_use = |setting: &Setting| match (node, *setting) {
            (_, Setting::Parameter(parameter)) => self.is_in_use(node, parameter, context),
            (_, Setting::Role) => self.can_hold_failures(node),
            (_, Setting::Knob(Knob::Key)) => node != NodeId::SOURCE || context.structure.source_key.is_none(),
            (NodeId::Source(_), Setting::Knob(Knob::Partitioner)) => self.is_librdkafka(node, context),
            (NodeId::SOURCE, Setting::Knob(_)) => self.output(NodeId::Relay).is_none(),
            (NodeId::Topic(index), Setting::Knob(Knob::Retention)) => self.topics[index].cleanup.deletes(),
            (NodeId::Topic(index), Setting::Knob(Knob::DeleteRetention)) => self.topics[index].cleanup.compacts(),
            (_, Setting::Knob(Knob::Rebalance | Knob::Static | Knob::MaxPollInterval)) => !self.is_share_group(node),
            (_, Setting::Feature(Feature::GroupType)) => self.inputs(node).count() < 2,
            (_, Setting::Feature(Feature::LockDuration)) => self.is_share_group(node),
            (_, Setting::Feature(Feature::LocalRetention)) => self.local_retention_ms(node).is_some(),
            (_, Setting::Knob(_) | Setting::Feature(_) | Setting::Rekey) => true,
            (_, Setting::Isolation) => {
                !is_transactional(node) && self.inputs(node).flat_map(|topic| self.inputs(topic)).any(is_transactional)
            }
            (_, Setting::Retries) => self.meets_failures(node, context),
            (_, Setting::OnError) => self.meets_failures(node, context) && self.dead_letters(node).is_none(),
            (_, Setting::Write) => self.kind(node, context) == NodeKind::Database && self.saves_in() != Some(node),
        };
        self.all_settings(node).into_iter().filter(is_in_use).collect()
    }

    /// A value as the text has it. A parameter that the design hasn't set is empty.
    #[must_use]
    pub fn get(&self, node: NodeId, setting: Setting) -> String {
        let choice = match (setting, node, self.worker(node)) {
            (Setting::Knob(knob), ..) => return self.project(node).get(Part::Group(0), knob),
            (Setting::Feature(feature), ..) => return self.get_feature(node, feature).unwrap_or_default(),
            (Setting::Parameter(it), ..) => {
                return self.parameters.get(&(node, it)).map(|value| it.print(*value)).unwrap_or_default();
            }
            (Setting::Rekey, ..) => return self.get(node, Setting::Knob(Knob::Key)),
            (Setting::Retries, _, Some(worker)) => return worker.retries.to_string(),
            (Setting::Role, ..) => self.holds_failures(node).then(|| (self.holds(node) == EdgeKind::Retries).into()),
            (Setting::Isolation, _, Some(worker)) => Some(worker.reads_committed.into()),
            (Setting::OnError, _, Some(worker)) => Some(worker.skips.into()),
            (Setting::Write, NodeId::Destination(index), _) => {
                self.destinations.get(index).and_then(|it| WRITE_MODES.iter().position(|mode| *mode == it.write))
            }
            _ => None,
        };
        choice.map_or("", |index| setting.row().2[index]).to_owned()
    }

    /// Sets a value as an edit does, where a key can be new. The error is a sentence.
    pub(super) fn choose(
        &mut self,
        node: NodeId,
        setting: Setting,
        value: &str,
        context: &Context,
    ) -> Result<(), String> {
        let expected = |what| format!("Expected {what}.");
        let is_offered = setting.choices(self, context).iter().any(|it| it.eq_ignore_ascii_case(value));
        match setting {
            Setting::Role if is_offered && self.can_hold_failures(node) => {
                let is_for_retries = value.eq_ignore_ascii_case(setting.row().2[1]);
                return self.set_role(
                    node,
                    if is_for_retries { EdgeKind::Retries } else { EdgeKind::DeadLetters },
                    context,
                );
            }
            Setting::Parameter(it) if self.is_locked(node, it, context) => return Err("The brief decides that.".into()),
            Setting::Knob(Knob::Key) | Setting::Rekey if !is_offered && context.is_open() => {
                self.drop_unused_keys();
                self.add_key(value, context).map_err(expected)?;
            }
            _ => {}
        }
        self.set(node, setting, value, context).map_err(expected)
    }

    /// An average can't be above its peak, so the one that is `giving_way` takes the other's value. Returns a note.
    pub(super) fn reconcile_rates(&mut self, node: NodeId, giving_way: Parameter, context: &Context) -> Option<String> {
        let peak = self.parameter(node, Parameter::Peak, context);
        let rate = self.parameters.get(&(node, Parameter::Rate)).copied().filter(|rate| *rate > peak)?;
        let value = if giving_way == Parameter::Peak { rate } else { peak };
        self.set_parameter(node, giving_way, value, context);
        let (name, label) = (self.name(node, context), giving_way.label(&giving_way.print(value)));
        Some(format!("In {name}, {} is now {label}, because an average can't be above its peak.", giving_way.row().0))
    }

    /// Doesn't look for conflicts. The error is what was expected instead.
    pub(super) fn set(&mut self, node: NodeId, setting: Setting, value: &str, context: &Context) -> Result<(), String> {
        if !self.all_settings(node).contains(&setting) {
            return Err("one of this box's settings".to_owned());
        }
        let choices = setting.choices(self, context);
        let choice = choices
            .iter()
            .position(|it| it == value)
            .or_else(|| choices.iter().position(|it| it.eq_ignore_ascii_case(value)));
        let choice = choice.ok_or_else(|| format!("one of {}", choices.join(", ")));
        let plain = &setting.unit().and_then(|unit| unit.parse(value)).map_or(value.to_owned(), |it| it.to_string());
        match (setting, node) {
            (Setting::Knob(Knob::Key) | Setting::Rekey, _) => self.set_knob(node, Knob::Key, &choices[choice?])?,
            (Setting::Knob(knob), _) => self.set_knob(node, knob, plain)?,
            (Setting::Feature(feature), _) => self.set_feature(node, feature, plain, choice)?,
            (Setting::Parameter(it), _) => self.set_parameter(node, it, it.parse(value)?, context),
            (Setting::Role, _) => return Err(choice.map_or_else(|it| it, |_| "a topic for a group's failures".into())),
            (Setting::Isolation, NodeId::Worker(index)) => self.workers[index].reads_committed = choice? == 1,
            (Setting::OnError, NodeId::Worker(index)) => self.workers[index].skips = choice? == 1,
            (Setting::Retries, NodeId::Worker(index)) => {
                let retries = plain.parse().ok().filter(|retries| *retries <= RETRIES_MAX);
                self.workers[index].retries = retries.ok_or(format!("a whole number from 0 to {RETRIES_MAX}"))?;
            }
            (Setting::Write, NodeId::Destination(index)) => self.destinations[index].write = WRITE_MODES[choice?],
            _ => {}
        }
        match &context.structure.source_key {
            Some(key) if node == NodeId::SOURCE && self.producer_of(node).key.as_ref() != Some(key) => {
                Err(format!("{key}, the key that this source always uses"))
            }
            _ => Ok(()),
        }
    }

    /// Whether `read_uncommitted` would matter in this worker, but its transactions rule it out, as in Kafka Streams.
    pub(super) fn ignores_isolation(&self, node: NodeId) -> bool {
        let is_transactional = |node| self.worker(node).is_some_and(|worker| worker.is_transactional());
        self.worker(node).is_some_and(|worker| worker.is_transactional() && !worker.reads_committed)
            && self.inputs(node).flat_map(|topic| self.inputs(topic)).any(is_transactional)
    }

    fn set_knob(&mut self, node: NodeId, knob: Knob, value: &str) -> Result<(), String> {
        let mut design = self.project(node);
        design.set(Part::Group(0), knob, value)?;
        self.producer_mut(node).into_iter().for_each(|it| it.clone_from(&design.producer));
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

    /// The box and the setting behind a knob of this topic's hop, as one of its writers sees it.
    pub(super) fn locate(&self, topic: usize, writer: NodeId, part: Part, knob: Knob) -> (NodeId, Setting) {
        let node = match (part, knob) {
            (_, Knob::Key) => return key_setting(self.key_owners(topic).first().copied().unwrap_or(writer)),
            (_, Knob::Partitioner) => NodeId::Gateway,
            (Part::Producer, _) => writer,
            (Part::Topic, _) => NodeId::Topic(topic),
            (Part::Cluster, _) => NodeId::Cluster,
            (Part::Group(index) | Part::Sink(index), _) => {
                self.readers(topic).nth(index).map_or(writer, NodeId::Worker)
            }
        };
        (node, Setting::Knob(knob))
    }
}

/// The setting by which a source or a worker chooses its key.
pub(super) fn key_setting(owner: NodeId) -> (NodeId, Setting) {
    (owner, if owner.worker().is_some() { Setting::Rekey } else { Setting::Knob(Knob::Key) })
}

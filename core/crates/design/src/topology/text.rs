//! A topology as text. `Display` and `parse` are inverse.
//!
//! It is always printed in the latest version, which has a section for each box, whose `from=` names its input.
//! Versions 2 to 4 are subsets of that, except that version 2 may leave out the first source. Version 1 is a
//! [`Design`]'s text, and has no version line.

use std::fmt;

use super::graph::{Program, Source};
use super::promise::{self, PROMISES_MAX};
use super::{Context, Edge, EdgeKind, NodeId, NodeKind, Parameter, Position, Setting, Topology};
use crate::design::text::{ASSIGNMENT, Line, found, split, statements};
use crate::design::{Design, Knob, Part, Problem};

const INPUTS: [(&str, EdgeKind); 3] =
    [("from", EdgeKind::Records), ("dead-letters-from", EdgeKind::DeadLetters), ("retries-from", EdgeKind::Retries)];
const POSITION: &str = "at";
const PROMISES: &str = "promises";
const SECTIONS: &str = "[producer], [source NAME], [relay], [topic NAME], [processor NAME], [join NAME], [group NAME], \
                        [destination NAME], [cluster], [key NAME] or [promises]";
const VERSION: u8 = 5;

impl fmt::Display for Topology {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "version {VERSION}")?;
        for key in &self.keys {
            let [values, hot] = [Parameter::KeyValues, Parameter::HotPercent].map(|it| it.row().0);
            let percent = key.hot.first().unwrap_or(&0);
            writeln!(f, "\n[key {}]\n{values}={}\n{hot}={percent}", key.name, key.values.unwrap_or(0))?;
        }
        self.node_ids().chain([NodeId::Cluster]).try_for_each(|node| self.print_section(node, f))?;
        let Some(checks) = &self.promises else { return Ok(()) };
        writeln!(f, "\n[{PROMISES}]")?;
        checks.iter().filter_map(promise::print).try_for_each(|(name, value)| writeln!(f, "{name}={value}"))
    }
}

/// From 1 to 5.
pub(crate) fn version_of(text: &str) -> Result<u8, Vec<Problem>> {
    match statements(text).next().map(|(number, line)| (number, split(line))).filter(|(_, (word, _))| word == "version")
    {
        Some((_, (_, "2"))) => Ok(2),
        Some((_, (_, "3"))) => Ok(3),
        Some((_, (_, "4"))) => Ok(4),
        Some((_, (_, "5"))) => Ok(5),
        Some((number, (_, other))) => {
            Err(vec![Problem { line: Some(number), says: found(other, "version 2, 3, 4 or 5, or no version") }])
        }
        None => Ok(1),
    }
}

impl Topology {
    fn print_section(&self, node: NodeId, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "\n[{}]", self.heading(node))?;
        for edge in self.edges_to(node) {
            let name = INPUTS.iter().find(|(_, kind)| *kind == edge.kind).map_or("", |(name, _)| name);
            writeln!(f, "{name}={}", self.heading(edge.from))?;
        }
        let part = match node {
            NodeId::Source(_) => Some(Part::Producer),
            NodeId::Topic(_) => Some(Part::Topic),
            NodeId::Cluster => Some(Part::Cluster),
            _ => None,
        };
        part.map_or(Ok(()), |part| self.project(node).print_settings(part, f))?;
        for setting in self.all_settings(node) {
            let is_printed = match setting {
                Setting::Feature(_) => self.has_features(node),
                Setting::Parameter(it) => self.parameters.contains_key(&(node, it)),
                // The relay has the producer's settings.
                _ => part.is_none() && node != NodeId::Relay,
            };
            if setting == Setting::Isolation && self.ignores_isolation(node) {
                writeln!(f, "# With commit=transaction, it uses read_committed whatever the next line says.")?;
            }
            if is_printed {
                writeln!(f, "{}={}", setting.name(), self.get(node, setting))?;
            }
        }
        self.positions.get(&node).map_or(Ok(()), |at| writeln!(f, "{POSITION}={},{}", at.column, at.row))
    }

    /// Reads a whole design in any version.
    ///
    /// # Errors
    /// Every line that is wrong.
    pub fn parse(text: &str, context: &Context) -> Result<Topology, Vec<Problem>> {
        match version_of(text)? {
            1 => Topology::from_design(&Design::parse(text, &context.workload)?, context).checked(context),
            _ => Topology::empty(context).with(text, context),
        }
    }

    /// Adds or changes the boxes in a text with sections. One that begins with its version is a whole design.
    ///
    /// # Errors
    /// Every line that is wrong.
    pub fn with(&self, text: &str, context: &Context) -> Result<Topology, Vec<Problem>> {
        self.unchecked(text, context)?.checked(context)
    }

    /// A sentence for each value that [`Topology::parse`] has to change.
    #[must_use]
    pub fn notes_on(text: &str, context: &Context) -> Vec<String> {
        Topology::empty(context).unchecked(text, context).map(|mut it| it.raise_peaks(context)).unwrap_or_default()
    }

    fn raise_peaks(&mut self, context: &Context) -> Vec<String> {
        self.source_ids().filter_map(|source| self.reconcile_rates(source, Parameter::Peak, context)).collect()
    }

    fn unchecked(&self, text: &str, context: &Context) -> Result<Topology, Vec<Problem>> {
        let version = version_of(text)?;
        let mut topology = if version == 1 { self.clone() } else { Topology::empty(context) };
        // In an open brief, even the first source is only there if the text has it.
        topology.sources.retain(|source| version < 3 || source.is_given);
        let mut parser = Parser { topology, context, section: None, deferred: Vec::new(), cluster: String::new() };
        let (mut problems, mut refused, mut is_skipping) = (Vec::new(), Vec::new(), false);
        for (number, line) in statements(text).skip((version > 1).into()) {
            let is_heading = line.starts_with('[');
            if is_heading || !is_skipping {
                let problem = parser.line(number, line).err().map(|says| Problem { line: Some(number), says });
                is_skipping = is_heading && problem.is_some();
                refused.extend(is_skipping.then(|| split(line.trim_matches(['[', ']'])).1));
                problems.extend(problem);
            }
        }
        // A refused section's lines, and those that name its box, could only repeat its error.
        let mut deferred = std::mem::take(&mut parser.deferred);
        deferred.retain(|it| !it.value.split_whitespace().any(|word| refused.contains(&word)));
        // A box whose inputs are listed loses those that it had.
        let is_listed = |to| deferred.iter().any(|it| it.section == Section::Box(to) && it.name != ASSIGNMENT);
        parser.topology.edges.retain(|edge| !is_listed(edge.to));
        let inherited = parser.topology.edges.clone();
        for line in &deferred {
            problems
                .extend(parser.resolve(line, &inherited).err().map(|says| Problem { line: Some(line.number), says }));
        }
        if problems.is_empty() { Ok(parser.topology) } else { Err(problems) }
    }

    pub(crate) fn checked(mut self, context: &Context) -> Result<Topology, Vec<Problem>> {
        let problem = |says| vec![Problem { line: None, says }];
        if let Some(source) = self.source_ids().next() {
            let key = self.get(source, Setting::Knob(Knob::Key));
            self.set(source, Setting::Knob(Knob::Key), &key, context).map_err(|it| problem(found(&key, &it)))?;
        }
        self.raise_peaks(context);
        self.put_tables_second();
        self.operator_problem().map_or(Ok(()), |says| Err(problem(says)))?;
        let Some(conflict) = self.conflict(context) else { return Ok(self) };
        let [one, other] =
            conflict.ways_out.map(|(node, it, value)| format!("{}={value} in [{}]", it.name(), self.heading(node)));
        Err(problem(format!("{}; set {one} or {other}", conflict.why)))
    }

    /// Its section's heading, which no other box has.
    pub(super) fn heading(&self, node: NodeId) -> String {
        let kind = match (node, self.worker(node).map(|it| it.program)) {
            (NodeId::Source(_), _) if !self.is_unnamed_source(node) => "source ",
            (NodeId::Topic(_), _) => "topic ",
            (_, Some(Program::Processor)) => "processor ",
            (_, Some(Program::Join)) => "join ",
            (_, Some(Program::Consumer)) => "group ",
            (NodeId::Destination(_), _) => "destination ",
            _ => "",
        };
        format!("{kind}{}", self.identifier(node))
    }

    /// The box with this heading, such as `topic orders`.
    #[must_use]
    pub fn find(&self, heading: &str) -> Option<NodeId> {
        self.node_ids().chain([NodeId::Cluster]).find(|node| split(&self.heading(*node)) == split(heading))
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Section {
    Box(NodeId),
    /// By its index among the design's own.
    Key(usize),
    Promises,
}

/// A line that can refer to a later section.
struct Reference<'a> {
    number: usize,
    section: Section,
    name: String,
    value: &'a str,
}

struct Parser<'a> {
    topology: Topology,
    context: &'a Context,
    section: Option<Section>,
    deferred: Vec<Reference<'a>>,
    /// The cluster's lines so far. They depend on each other, so version 1's parser reads them together.
    cluster: String,
}

impl<'a> Parser<'a> {
    fn line(&mut self, number: usize, line: &'a str) -> Result<(), String> {
        let (name, value) = match Line::parse(line)? {
            Line::Heading(heading) => return self.open(heading).map(|section| self.section = Some(section)),
            Line::Setting(name, value) => (name, value),
        };
        let is_input = INPUTS.iter().any(|(word, _)| *word == name);
        match self.section.ok_or_else(|| found(line, SECTIONS))? {
            Section::Box(NodeId::Cluster)
                if self
                    .topology
                    .all_settings(NodeId::Cluster)
                    .iter()
                    .all(|it| matches!(it, Setting::Knob(_)) || it.name() != name) =>
            {
                let earlier = self.cluster.lines().filter(|it| it.split('=').next() != Some(&name));
                let lines = earlier.flat_map(|it| [it, "\n"]).collect::<String>() + &format!("{name}={value}");
                let design = self.read_version_1(NodeId::Cluster, &format!("[cluster]\n{lines}"))?;
                self.topology.set_cluster(design.cluster);
                self.cluster = lines;
            }
            Section::Box(node) if name == POSITION => {
                let index = |text: &str| text.trim().parse().ok().filter(|it| *it <= Position::INDEX_MAX);
                let at = value.split_once(',').and_then(|(x, y)| Some(Position { column: index(x)?, row: index(y)? }));
                self.topology
                    .positions
                    .insert(node, at.ok_or_else(|| found(value, "a column and a row, such as 2,0"))?);
            }
            Section::Box(node) if !(is_input || name == ASSIGNMENT && node.topic().is_some()) => {
                self.set(node, &name, value)?
            }
            Section::Key(index) => {
                let parameter = [Parameter::KeyValues, Parameter::HotPercent].into_iter().find(|it| it.row().0 == name);
                let parameter = parameter.ok_or_else(|| found(&name, "key-values or hot-percent"))?;
                parameter
                    .set_in(&mut self.topology.keys[index], parameter.parse(value).map_err(|it| found(value, &it))?);
            }
            section => self.deferred.push(Reference { number, section, name, value }),
        }
        Ok(())
    }

    fn set(&mut self, node: NodeId, name: &str, value: &str) -> Result<(), String> {
        let mut settings = self.topology.all_settings(node);
        settings.retain(|it| *it != Setting::Role && !matches!(it, Setting::Parameter(it) if it.is_of_key()));
        let names = || settings.iter().map(|it| it.name()).collect::<Vec<_>>().join(", ");
        let setting = settings.iter().find(|it| it.name() == name);
        let setting = *setting.ok_or_else(|| found(name, &format!("one of {}", names())))?;
        if matches!(setting, Setting::Parameter(_)) && self.topology.is_given(node) && !self.context.is_open() {
            return Err(format!("the brief decides this box's {name}"));
        }
        let mut next = self.topology.clone();
        next.set(node, setting, value, self.context).map_err(|expected| found(value, &expected))?;
        self.topology = next;
        Ok(())
    }

    fn open(&mut self, heading: &str) -> Result<Section, String> {
        if let Some(node) = self.topology.find(heading) {
            return Ok(Section::Box(node));
        }
        let (topology, (word, name)) = (&mut self.topology, split(heading));
        let kind = match word.as_str() {
            PROMISES if !self.context.is_open() => return Err("the brief decides what is promised".to_owned()),
            PROMISES => {
                topology.promises = Some(Vec::new());
                return Ok(Section::Promises);
            }
            "key" => {
                topology.add_key(name, self.context).map_err(|expected| found(name, &expected))?;
                return Ok(Section::Key(topology.keys.iter().take_while(|it| it.name != name).count()));
            }
            "producer" if name.is_empty() => {
                let node = topology.add(NodeKind::Source, "producer", self.context)?;
                topology.sources.last_mut().into_iter().for_each(|it| *it = Source::default());
                return Ok(Section::Box(node));
            }
            "relay" if name.is_empty() => NodeKind::Relay,
            "source" => NodeKind::Source,
            "topic" => NodeKind::Topic,
            "processor" => NodeKind::Processor,
            "join" => NodeKind::Join,
            "group" => NodeKind::Consumer,
            "destination" => NodeKind::Database,
            _ => return Err(found(heading, SECTIONS)),
        };
        topology.add(kind, name, self.context).map(Section::Box)
    }

    fn read_version_1(&self, node: NodeId, text: &str) -> Result<Design, String> {
        // This producer conflicts with nothing.
        let producer = crate::design::Producer { key: Some(String::new()), ..Default::default() };
        let read = Design { producer, ..self.topology.project(node) }.with(text, &self.context.workload);
        read.map_err(|problems| problems.into_iter().map(|it| it.says).next().unwrap_or_default())
    }

    /// A connection replaces any `inherited` one that is in its way.
    fn resolve(
        &mut self,
        Reference { section, name, value, .. }: &Reference<'_>,
        inherited: &[Edge],
    ) -> Result<(), String> {
        let Section::Box(to) = *section else {
            let check = self.topology.parse_promise(name, value, self.context).map_err(|it| found(value, &it))?;
            let checks = self.topology.promises.get_or_insert_default();
            checks.extend((!checks.contains(&check)).then_some(check));
            return if checks.len() > PROMISES_MAX {
                Err(format!("a design can make up to {PROMISES_MAX} promises"))
            } else {
                Ok(())
            };
        };
        let Some((_, kind)) = INPUTS.into_iter().find(|(word, _)| word == name) else {
            let topic = self.read_version_1(to, &format!("[topic]\n{name}={value}"))?.topic;
            self.topology.topics[to.topic().unwrap_or(0)] = topic;
            return Ok(());
        };
        let from =
            self.topology.find(value).ok_or_else(|| found(value, "a section's heading, such as topic orders"))?;
        let edge = Edge { from, to, kind };
        while let Some(other) = self.topology.obstacle(edge).filter(|it| *it != edge) {
            if !inherited.contains(&other) {
                let [from, to] = [other.from, other.to].map(|node| self.topology.heading(node));
                return Err(format!("this conflicts with the connection from [{from}] to [{to}]; remove one of them"));
            }
            self.topology.edges.retain(|it| *it != other);
        }
        self.topology.insert(edge, self.context)
    }
}

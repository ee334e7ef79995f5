//! A problem for the canvas, read from TOML. docs/briefs.md describes the format.

mod syntax;

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::design::text::{NAME, found, is_name};
use crate::design::{Check, Design, GROUPS_MOST, Key, Knob, Part, Problem, Promise, Workload};
use crate::text::without_mark;
use crate::topology::{Context, Structure, Topology, version_of};

/// A brief's text is this long at most, so that it fits in a link.
const BYTES_MOST: usize = 32_000;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Brief {
    /// With 2, its designs are in the format for several topics, and it starts from an empty canvas.
    version: Option<u8>,
    difficulty: Option<u8>,
    #[serde(default)]
    structure: Structure,
    pub title: String,
    pub lead: String,
    /// The design that a learner begins with, as text.
    #[serde(default)]
    start: String,
    workload: Workload,
    #[serde(rename = "promise")]
    promises: Vec<Promise>,
    pub surprise: Option<Surprise>,
    /// Designs that can be defended.
    #[serde(default, rename = "reference")]
    pub references: Vec<Example>,
    /// Designs that look good and aren't.
    #[serde(default)]
    pub tempting: Vec<Example>,
    /// By setting name.
    #[serde(default)]
    model_answers: BTreeMap<String, String>,
}

/// What arrives after the first success.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Surprise {
    pub title: String,
    /// What happens to the learner's system.
    pub says: String,
    /// To whom it has really happened, and the address of their account of it.
    pub story: Option<String>,
    pub source: Option<String>,
    /// What changes in the workload. A key replaces the one with its name.
    peak: Option<u32>,
    librdkafka: Option<bool>,
    other_groups: Option<u8>,
    bad_one_in: Option<u32>,
    /// The source in `structure.sources` that now uses librdkafka.
    librdkafka_source: Option<String>,
    /// How long the flaky service now fails.
    flaky_ms: Option<u32>,
    /// How late the counted records can now be.
    late_ms: Option<u32>,
    /// The brief is complete without it, and its score doesn't change.
    #[serde(default)]
    unscored: bool,
    #[serde(default)]
    keys: Vec<Key>,
    #[serde(default, rename = "promise")]
    promises: Vec<Promise>,
}

/// A design that the brief's author has something to say about.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Example {
    pub name: String,
    pub why: String,
    /// What it changes: in the first reference, from the start; in all others, from the first reference.
    design: String,
    /// Of a tempting design, the id of the promise that it is meant to break. Only tests look at it.
    pub neglects: Option<String>,
}

impl Brief {
    /// The text of the brief for a system that has none, such as a real cluster.
    pub const OWN: &str = include_str!("own.toml");

    /// # Errors
    /// The first thing that is wrong with it.
    pub fn parse(text: &str) -> Result<Brief, Problem> {
        if text.len() > BYTES_MOST {
            return Err(Problem {
                line: None,
                says: format!("a brief can be at most {BYTES_MOST} bytes; this one is {}", text.len()),
            });
        }
        let text = crate::text::lines(without_mark(text)).collect::<Vec<_>>().join("\n");
        let brief: Brief = toml::from_str(&text).map_err(|error| syntax::problem(&text, &error))?;
        brief.check().map_err(|says| Problem { line: None, says })?;
        Ok(brief)
    }

    /// Before the surprise, or after it.
    #[must_use]
    pub fn workload(&self, is_surprised: bool) -> Workload {
        let mut workload = self.workload.clone();
        if let Some(surprise) = self.surprise.as_ref().filter(|_| is_surprised) {
            workload.peak = surprise.peak.or(workload.peak);
            workload.librdkafka = surprise.librdkafka.unwrap_or(workload.librdkafka);
            workload.other_groups = surprise.other_groups.unwrap_or(workload.other_groups);
            for key in &mut workload.keys {
                if let Some(new) = surprise.keys.iter().find(|new| new.name == key.name) {
                    key.clone_from(new);
                }
            }
        }
        workload
    }

    /// Before the surprise, or after it.
    #[must_use]
    pub fn promises(&self, is_surprised: bool) -> Vec<Promise> {
        let more = self.surprise.iter().filter(|_| is_surprised).flat_map(|surprise| &surprise.promises);
        self.promises.iter().chain(more).cloned().collect()
    }

    /// The design that a learner begins with, or the default if that isn't one topic with its clients.
    #[must_use]
    pub fn start(&self) -> Design {
        self.start_topology().as_design().unwrap_or_default()
    }

    #[must_use]
    pub fn context(&self, is_surprised: bool) -> Context {
        let surprise = self.surprise.as_ref().filter(|_| is_surprised);
        let bad_one_in = surprise.and_then(|it| it.bad_one_in).or(self.structure.bad_one_in);
        let mut structure = Structure { bad_one_in, ..self.structure.clone() };
        if let Some(surprise) = surprise {
            structure.counted.iter_mut().for_each(|it| it.late_ms = surprise.late_ms.unwrap_or(it.late_ms));
            structure.flaky.iter_mut().for_each(|it| it.ms = surprise.flaky_ms.unwrap_or(it.ms));
            structure
                .sources
                .iter_mut()
                .for_each(|it| it.librdkafka |= surprise.librdkafka_source.as_ref() == Some(&it.name));
        }
        Context { workload: self.workload(is_surprised), structure }
    }

    /// Whether it has a surprise that counts towards its score and its completion.
    #[must_use]
    pub fn has_scored_surprise(&self) -> bool {
        self.surprise.as_ref().is_some_and(|it| !it.unscored)
    }

    #[must_use]
    pub fn start_topology(&self) -> Topology {
        // `parse` has read it before.
        self.read(None).unwrap_or_default()
    }

    /// From 1 to 3.
    #[must_use]
    pub fn difficulty(&self) -> u8 {
        self.difficulty.unwrap_or(2)
    }

    /// What the brief adds to the model answer for a trade-off about this setting.
    #[must_use]
    pub fn model_answer(&self, knob: Knob) -> Option<&str> {
        self.model_answers.get(knob.name()).map(String::as_str)
    }

    /// One of its references or tempting designs, or the default if that isn't one topic with its clients.
    #[must_use]
    pub fn design_of(&self, example: &Example) -> Design {
        self.topology_of(example).as_design().unwrap_or_default()
    }

    #[must_use]
    pub fn topology_of(&self, example: &Example) -> Topology {
        self.read(Some(example)).unwrap_or_default()
    }

    /// The designs of its references.
    #[must_use]
    pub fn solutions(&self) -> Vec<Topology> {
        self.references.iter().map(|example| self.topology_of(example)).collect()
    }

    /// An example, or else the start.
    fn read(&self, example: Option<&Example>) -> Result<Topology, Vec<Problem>> {
        let context = self.context(false);
        let changes = example.and(self.references.first()).into_iter().chain(example).map(|it| &it.design);
        let texts: Vec<&String> = std::iter::once(&self.start).chain(changes).collect();
        // A text with a version is a whole design, which replaces those before it.
        let last_whole = texts.iter().rposition(|text| version_of(text).is_ok_and(|version| version > 1));
        if self.version == Some(2) || last_whole.is_some() {
            let mut topology = Topology::empty(&context);
            for text in &texts[last_whole.unwrap_or(0)..] {
                topology = topology.with(text, &context)?;
            }
            return Ok(topology);
        }
        let mut design = Design::parse(&self.start, &self.workload)?;
        for text in &texts[1..] {
            design = design.with(text, &self.workload)?;
        }
        Topology::from_design(&design, &context).checked(&context)
    }

    fn check(&self) -> Result<(), String> {
        in_range("version", self.version.unwrap_or(1).into())?;
        in_range("difficulty", self.difficulty().into())?;
        for is_surprised in [false, true] {
            self.context(is_surprised).check().map_err(|says| format!("structure: {says}"))?;
            check_workload(&self.workload(is_surprised)).map_err(|says| format!("workload: {says}"))?;
        }
        let parts = [Part::Producer, Part::Topic, Part::Cluster, Part::Group(0), Part::Sink(0)];
        let is_setting = |name: &str| parts.into_iter().flat_map(Part::knobs).any(|knob| knob.name() == name);
        if let Some(name) = self.model_answers.keys().find(|name| !is_setting(name)) {
            return Err(format!("model-answers: {}", found(name, "the name of a setting")));
        }
        let promises = self.promises(true);
        within("the number of promises", self.promises.len() as u64, 1, 20)?;
        for (place, promise) in promises.iter().enumerate() {
            let is_new = promises.iter().position(|other| other.id == promise.id) == Some(place);
            let checked = if is_new { self.check_promise(promise) } else { Err("this id is used twice".to_owned()) };
            checked.map_err(|says| format!("promise `{}`: {says}", promise.id))?;
        }
        if let Some(surprise) = &self.surprise {
            surprise
                .keys
                .iter()
                .try_for_each(|key| self.check_key(&key.name))
                .map_err(|says| format!("surprise: {says}"))?;
            let is_unknown = |name: &&String| self.structure.sources.iter().all(|it| it.name != **name);
            if let Some(name) = surprise.librdkafka_source.as_ref().filter(is_unknown) {
                return Err(format!("surprise: {}", found(name, "one of the structure's sources")));
            } else if surprise.flaky_ms.is_some() && self.structure.flaky.is_none() {
                return Err("surprise: flaky-ms needs a flaky service in the structure".to_owned());
            } else if surprise.late_ms.is_some() && self.structure.counted.is_none() {
                return Err("surprise: late-ms needs a counted destination in the structure".to_owned());
            }
            if let Some(source) = surprise.source.as_ref().filter(|source| !source.starts_with("https://")) {
                return Err(format!("surprise: {}", found(source, "an address that begins with https://")));
            }
        }
        let first = |name: &str, problems: Vec<Problem>| {
            problems.first().map(|problem| format!("`{name}`, {problem}")).unwrap_or_default()
        };
        self.read(None).map_err(|problems| first("start", problems))?;
        for example in self.references.iter().chain(&self.tempting) {
            self.read(Some(example)).map_err(|problems| first(&example.name, problems))?;
        }
        Ok(())
    }

    fn check_promise(&self, promise: &Promise) -> Result<(), String> {
        in_range("weight", promise.weight.into())?;
        if let Some(group) = promise.check.group().filter(|name| self.workload.groups.iter().all(|of| of.name != *name))
        {
            return Err(found(group, "one of the workload's groups"));
        }
        match &promise.check {
            Check::Durable { failures } => in_range("failures", (*failures).into()),
            Check::Ordered { by } | Check::Rebuild { by, .. } | Check::Deletes { by, .. } => self.check_key(&by.key),
            _ => Ok(()),
        }
    }

    fn check_key(&self, name: &str) -> Result<(), String> {
        self.workload.key(name).map(drop).ok_or_else(|| found(name, "one of the workload's keys"))
    }
}

fn check_workload(workload: &Workload) -> Result<(), String> {
    in_range("producers", workload.producers.into())?;
    in_range("rate", workload.rate.into())?;
    within("peak", workload.peak_rate(), workload.rate.into(), 100_000_000)?;
    // Kafka's default limit is a little more.
    in_range("record-bytes", workload.record_bytes.into())?;
    within("the number of groups", workload.groups.len() as u64, 0, GROUPS_MOST as u64)?;
    workload.groups.iter().try_for_each(|group| within("a group's rate", group.rate.into(), 1, 100_000_000))?;
    check_names(&workload.keys.iter().map(|key| key.name.as_str()).collect::<Vec<_>>())?;
    check_names(&workload.groups.iter().map(|group| group.name.as_str()).collect::<Vec<_>>())?;
    for key in &workload.keys {
        within(
            &format!("the sum of the hot percentages for `{}`", key.name),
            key.hot.iter().copied().map(u64::from).sum(),
            0,
            100,
        )?;
        if key.values.unwrap_or(1) <= key.hot.len() as u64 {
            return Err(format!("`{}` needs more values in total than hot values", key.name));
        }
    }
    Ok(())
}

fn check_names(names: &[&str]) -> Result<(), String> {
    for (place, name) in names.iter().enumerate() {
        if !is_name(name) {
            return Err(found(name, NAME));
        }
        if names[..place].contains(name) || name.eq_ignore_ascii_case(crate::design::knob::NO_KEY) {
            return Err(format!("the name `{name}` is taken"));
        }
    }
    Ok(())
}

fn in_range(key: &str, number: u64) -> Result<(), String> {
    syntax::RANGES
        .iter()
        .filter(|(name, ..)| *name == key)
        .try_for_each(|(_, min, max)| within(key, number, *min, *max))
}

fn within(what: &str, number: u64, least: u64, most: u64) -> Result<(), String> {
    if (least..=most).contains(&number) {
        Ok(())
    } else {
        Err(format!("{what} must be from {least} to {most}, not {number}"))
    }
}

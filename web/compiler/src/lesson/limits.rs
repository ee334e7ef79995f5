//! Limits on the work that a lesson can cause. They count instead of timing, so a lesson that works for its author
//! works for every learner.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kafka_lab_analysis::words;
use kafka_lab_model::ids::Endpoint;
use kafka_lab_sim::command::{Command, Scope, Script, Values};
use kafka_lab_sim::event::EventKind;
use kafka_lab_sim::timeline::Run;
use pulldown_cmark::{Event, Parser, Tag};

use super::{Document, Problem, toml_text};

pub const BYTES_MAX: usize = 64 << 10;
const LINE_BYTES_MAX: usize = 4_000;
const NUMBERS_MAX: usize = 100;
const COMMANDS_MAX: usize = 500;
const VALUE_BYTES_MAX: u32 = 4_000;
const PARTITIONS_MAX: usize = 100;
const TRAFFIC_MINUTES_MAX: u64 = 15;
const SCRIPT_EVENTS_MAX: usize = 100_000;
const LESSON_EVENTS_MAX: usize = 400_000;
const CACHED_RUNS_MAX: usize = 12;
/// Reading it rebuilds the world once for every acknowledgement.
const SLOW_QUANTITY: &str = "fewest-copies";

pub(super) fn check_text(document: &Document) -> Result<(), Problem> {
    if let Some(index) = document.0.lines().position(|line| line.len() > LINE_BYTES_MAX) {
        return Err(Problem::at(index + 1, format!("A line can have at most {LINE_BYTES_MAX} bytes. Split this one.")));
    }
    let mut numbers = 0;
    for file in document.files().into_iter().filter(|file| !file.name.ends_with(".lab")) {
        let texts = if file.name.ends_with(".md") { vec![file.text.to_owned()] } else { toml_text::strings(file.text) };
        for event in texts.iter().flat_map(|text| Parser::new(text)) {
            let (text, count) = match &event {
                Event::Start(Tag::Link { dest_url, .. }) => (dest_url, 1),
                // A reply to wrong answers can list several quantities.
                Event::Code(code) => (code, code.matches(" or ").count()),
                Event::Text(text) => (text, 0),
                _ => continue,
            };
            numbers += count;
            if text.contains(SLOW_QUANTITY) {
                return Err(Problem::at(file.line, format!("`{SLOW_QUANTITY}` is too slow to use in a lesson.")));
            }
        }
        if numbers > NUMBERS_MAX {
            return Err(Problem::at(file.line, format!("A lesson can have at most {NUMBERS_MAX} numbers and links.")));
        }
    }
    Ok(())
}

/// Plays a lesson's scripts within the limits. It keeps the latest runs, so editing the text simulates nothing.
#[derive(Debug)]
pub struct Runs {
    /// The most recently used is last.
    cache: Vec<(String, Arc<Run>)>,
    events_max: usize,
}

impl Default for Runs {
    fn default() -> Self {
        Runs::at_most(SCRIPT_EVENTS_MAX)
    }
}

impl Runs {
    /// With another limit on each script's events, for tests and fuzzing.
    #[must_use]
    pub fn at_most(events_max: usize) -> Self {
        Runs { cache: Vec::new(), events_max }
    }

    /// # Errors
    /// `line N: MESSAGE`, for a command that is invalid, is refused or exceeds a limit.
    pub fn play(&mut self, text: &str) -> Result<Arc<Run>, String> {
        let text = text.trim_end();
        let run = match self.cache.iter().position(|(script, _)| script == text) {
            Some(index) => self.cache.remove(index).1,
            None => Arc::new(Run::play_at_most(&parse(text)?, self.events_max)),
        };
        self.cache.push((text.to_owned(), Arc::clone(&run)));
        while self.cache.len() > CACHED_RUNS_MAX
            || self.cache.iter().map(|(_, run)| run.len()).sum::<usize>() > LESSON_EVENTS_MAX
        {
            self.cache.remove(0);
        }
        check_run(&run)?;
        Ok(run)
    }

    /// Like [`Runs::play`], but also limits the total of all calls.
    pub(super) fn with_budget(&mut self) -> impl FnMut(&str) -> Result<Arc<Run>, String> {
        let mut events = 0;
        move |script: &str| {
            let run = self.play(script)?;
            events += run.len();
            let error = "line 1: together, the lesson's scripts run too long. Shorten a wait or remove a challenge";
            if events > LESSON_EVENTS_MAX { Err(error.to_owned()) } else { Ok(run) }
        }
    }
}

fn parse(text: &str) -> Result<Script, String> {
    let parsed = Script::parse(text);
    if let Some(problem) = parsed.problems.first() {
        return Err(problem.to_string());
    }
    check_commands(&parsed.script)?;
    Ok(parsed.script)
}

/// Plays a script that has been read already. Unlike [`Runs::play`], it lets the cluster refuse commands.
pub(crate) fn play_at_most(script: &Script) -> Result<Run, String> {
    check_commands(script)?;
    let run = Run::play_at_most(script, SCRIPT_EVENTS_MAX);
    check_length(&run)?;
    Ok(run)
}

fn check_commands(script: &Script) -> Result<(), String> {
    if let Some(line) = script.lines.get(COMMANDS_MAX) {
        return Err(format!("line {}: a lesson's script can have at most {COMMANDS_MAX} commands", line.number));
    }
    if let Some(line) = script.lines.iter().find(|line| has_large_values(line.command.unscoped())) {
        return Err(format!("line {}: a lesson's records can have at most {VALUE_BYTES_MAX} bytes", line.number));
    }
    // Events cost more in a large cluster, so its size is checked before anything is played.
    let (mut topics, mut default) = (BTreeMap::new(), 1);
    for line in &script.lines {
        let command = &line.command;
        let (topic, partitions) = match command {
            Command::Cluster { settings: cluster, .. } => {
                default = cluster.broker.num_partitions;
                if cluster.partitions == 0 {
                    check_partitions(default.into(), line.number)?;
                }
                (None, cluster.partitions)
            }
            Command::Topic { topic, partitions: count @ 1.., .. } => (Some(topic), *count),
            Command::Topic { topic, .. } | Command::On { scope: Scope::Topic(topic), .. } => (Some(topic), default),
            _ => continue,
        };
        let count = topics.entry(topic).or_insert(0);
        *count = usize::from(partitions).max(*count);
        check_partitions(topics.values().sum(), line.number)?;
    }
    check_traffic(script)
}

/// Reaching the limit on events takes seconds, so its usual cause is refused before anything is played.
fn check_traffic(script: &Script) -> Result<(), String> {
    let (mut senders, mut traffic_ms) = (BTreeSet::new(), 0);
    for line in &script.lines {
        let command = line.command.unscoped();
        match command {
            Command::Traffic { producer, rate, .. } if rate.thousandths > 0 => _ = senders.insert(producer),
            Command::Traffic { producer, .. } | Command::Crash { at: Endpoint::Producer(producer), .. } => {
                senders.remove(producer);
            }
            Command::Wait { ms } if !senders.is_empty() => traffic_ms += u64::from(*ms),
            _ => {}
        }
        if traffic_ms > TRAFFIC_MINUTES_MAX * 60_000 {
            let advice = "Wait a few minutes at most, or first stop the traffic with rate=0";
            return Err(format!("line {}: this traffic runs too long for a lesson. {advice}", line.number));
        }
    }
    Ok(())
}

fn has_large_values(command: &Command) -> bool {
    match command {
        Command::SendMany { records, .. } | Command::Traffic { records, .. } => {
            matches!(records.values,
                Values::Numbered { size_bytes: Some(bytes) } | Values::Random { size_bytes: bytes }
                if bytes > VALUE_BYTES_MAX)
        }
        _ => false,
    }
}

fn check_partitions(count: usize, line: u32) -> Result<(), String> {
    if count > PARTITIONS_MAX {
        return Err(format!("line {line}: a lesson can have at most {PARTITIONS_MAX} partitions"));
    }
    Ok(())
}

fn line_at(run: &Run, moment: usize) -> u32 {
    run.executed_at(moment).map_or(1, |executed| executed.line.number)
}

fn check_length(run: &Run) -> Result<(), String> {
    if run.is_cut() {
        let (line, seconds) = (line_at(run, run.len()), run.end().tick.0 / 1_000);
        return Err(format!(
            "line {line}: this runs too long for a lesson. It reaches the limit at {seconds} s of simulated time, so \
             wait less or send fewer records"
        ));
    }
    Ok(())
}

fn check_run(run: &Run) -> Result<(), String> {
    check_length(run)?;
    for (event, moment) in run.events().iter().zip(1..) {
        if let EventKind::Refused(refusal) = event.kind {
            let reason = run.end().names().resolve(words::refused(refusal));
            return Err(format!("line {}: the cluster refuses this command. {reason}", line_at(run, moment)));
        }
    }
    if run.end().brokers.is_empty() {
        return Err("line 1: start with a cluster, such as `cluster brokers=3`".to_owned());
    }
    check_partitions(run.end().partitions_of_users().len(), 1)
}

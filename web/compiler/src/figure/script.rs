//! An author's own script: its limits, and the picture that shows what it is about.

use std::sync::Arc;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_analysis::refusal::describe_refusal;
use kafka_lab_model::ids::{Endpoint, PartitionId, TopicName};
use kafka_lab_picture::frame::{CellKind, Frame, ReplicaRole, Term, Terms};
use kafka_lab_picture::ideas::{OMIT, is_election};
use kafka_lab_sim::command::Command;
use kafka_lab_sim::event::{EventKind, LogEvent, TransactionEvent};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;

use super::{Figure, FigureError, Staging, between, marks};
use crate::lesson::{BYTES_MAX, Problem, Runs, limits};
use crate::pacing::beat::Beat;
use crate::picture::{PictureText, View};

const TITLE: &str = "A Kafka scenario";
/// More would take minutes to show one by one.
const SLOW_MOTION_EVENTS_MAX: usize = 150;
/// More logs than this don't fit a figure side by side.
const LANES_MAX: usize = 4;

/// Plays a script within the limits of a teacher's lesson.
///
/// # Errors
/// The first line that is invalid, is refused or exceeds a limit.
pub fn play_script(text: &str) -> Result<Arc<Run>, FigureError> {
    if text.len() > BYTES_MAX {
        return Err(FigureError::new("script", format!("A script can have at most {} KiB.", BYTES_MAX >> 10)));
    }
    Runs::default().play(text).map_err(|error| {
        let Problem { line, message } = Problem::in_script(&error);
        let line = line.map(|number| {
            let written = text.lines().nth(number.saturating_sub(1)).unwrap_or_default();
            (number as u32, written.trim().chars().take(200).collect())
        });
        let hint = line.as_ref().and_then(|(_, written): &(u32, String)| quoting_hint(written, &message));
        FigureError { attribute: "script", line, message: hint.unwrap_or_else(|| for_figure(&message)) }
    })
}

/// What to write instead, if `message` is about the second word of a key or a value without quotes.
fn quoting_hint(line: &str, message: &str) -> Option<String> {
    ["key", "value"].into_iter().find_map(|option| {
        let (_, rest) = line.split_once(&format!(" {option}="))?;
        let mut words = rest.split_whitespace();
        let first = words.next().filter(|word| !word.starts_with('"'))?;
        let more: Vec<&str> = words.take_while(|word| !word.contains('=') && !word.starts_with('#')).collect();
        if !message.contains(&format!("`{}`", more.first()?)) {
            return None;
        }
        Some(format!("A {option} with a space in it needs quotes. Write `{option}=\"{first} {}\"`.", more.join(" ")))
    })
}

fn for_figure(message: &str) -> String {
    message.replace("a lesson", "a figure").replace("A lesson", "A figure")
}

/// Reads the commands of a link in the author's prose, and tries them at this moment.
///
/// # Errors
/// Why they can't be carried out, in words for the reader.
pub fn read_commands(text: &str, run: &Run, moment: usize, cast: &Cast) -> Result<Vec<Command>, String> {
    let (mut script, moment) = run.script_to(moment);
    let world = run.world_at(moment);
    let parse = |line: &dyn Fn(&str) -> String| {
        let lines: Vec<String> = split_commands(text).into_iter().map(line).collect();
        let parsed = script.parse_insertion(world.names(), &lines.join("\n"));
        match parsed.problems.iter().find(|problem| !problem.is_warning()) {
            Some(problem) => {
                let message = Problem::in_script(&problem.to_string()).message;
                Err(lines.iter().find_map(|line| quoting_hint(line, &message)).unwrap_or(message))
            }
            None => Ok(parsed.script),
        }
    };
    // A name may also be a word of the language.
    let added = parse(&|line| cast.to_ids(line)).or_else(|error| parse(&str::to_owned).map_err(|_| error))?;
    let commands: Vec<Command> = added.commands().cloned().collect();
    if commands.is_empty() {
        return Err("There is no command to run.".to_owned());
    }
    script.lines.extend(added.lines);
    let played = limits::play_at_most(&script).map_err(|error| for_figure(&Problem::in_script(&error).message))?;
    let refusal = played.events().iter().skip(moment).find_map(|event| match event.kind {
        EventKind::Refused(refusal) => Some(refusal),
        _ => None,
    });
    match refusal {
        Some(refusal) => Err(cast.caption(for_reader(&describe_refusal(&world, &commands, refusal)))),
        None => Ok(commands),
    }
}

/// Leaves out the advice on what to type, which someone who follows a link can't take.
fn for_reader(refusal: &str) -> String {
    let reason = refusal.split_once("; ").filter(|(_, advice)| advice.contains('`')).map_or(refusal, |it| it.0);
    format!("Nothing happened: {}.", reason.trim_end_matches('.'))
}

/// At new lines, and at semicolons outside quotes.
fn split_commands(text: &str) -> Vec<&str> {
    let (mut is_quoted, mut is_escaped) = (false, false);
    let is_end = |letter: char| {
        is_quoted ^= letter == '"' && !is_escaped;
        is_escaped = letter == '\\' && !is_escaped;
        letter == '\n' || letter == ';' && !is_quoted
    };
    text.split(is_end).map(str::trim).collect()
}

impl Figure {
    /// # Errors
    /// The first attribute that names something that the run doesn't have.
    pub fn of_script(run: &Arc<Run>, staging: &Staging) -> Result<Figure, FigureError> {
        let (world, whole) = (run.end(), 0..run.len());
        let end = staging.stretch(run, whole.clone(), 0)?.end;
        let first_mark = marks(run, &whole).first().map(|(_, moment)| *moment).filter(|moment| *moment < end);
        let moments = staging.stretch(run, whole, first_mark.unwrap_or_else(|| setup_end(run)))?;
        let (view, partition) = if is_about_members(run, moments.start) { (View::Time, None) } else { subject(run) };
        let view = if staging.partition.trim().is_empty() { view } else { View::Logs };
        staging.check_hiding([view].into_iter())?;
        let shown = Beat::all(run).into_iter().take(moments.end).skip(moments.start).filter(|beat| !beat.routine);
        let mut picture = PictureText {
            view,
            subjects: view.whole_subject(),
            partition: partition.map(|id| id.to_string()),
            real_time: view.is_real_time() || shown.count() > SLOW_MOTION_EVENTS_MAX,
            is_recorded: true,
            step_start: moments.start,
            moments: moments.clone(),
            cast: controller_names(world),
            ..PictureText::default()
        };
        staging.apply(&mut picture, run)?;
        picture.ideas.push(format!("{OMIT} {} {}", TopicName::OFFSETS, TopicName::TRANSACTIONS));
        Ok(Figure {
            title: TITLE.to_owned(),
            run: Arc::clone(run),
            terms: staging.terms(relevant_terms(run, moments.start)),
            stops: between(&moments, marks(run, &moments).into_iter().map(|(_, moment)| moment)),
            moments,
            pictures: vec![picture],
        })
    }
}

/// What can be said of a script's logs when the lab has nothing to say about their replicas.
#[must_use]
pub fn caption_of_logs(frame: &Frame) -> Option<String> {
    if frame.tapes.iter().flat_map(|tape| &tape.cells).any(|cell| cell.kind == CellKind::Gap) {
        return Some("Compaction has left gaps. The other records keep their offsets.".to_owned());
    }
    if frame.has_lanes() && frame.tapes.len() > 1 {
        return Some("Each partition is a log with its own offsets.".to_owned());
    }
    let leader = frame.tapes.iter().find(|tape| tape.role == ReplicaRole::Leader)?;
    Some(format!("The next record gets offset {}.", leader.log_end))
}

/// It only declares something, or waits.
fn is_setup(command: &Command) -> bool {
    matches!(
        command.unscoped(),
        Command::NodeIds(_)
            | Command::Cluster { .. }
            | Command::Topic { .. }
            | Command::Name { .. }
            | Command::Producer { .. }
            | Command::Consumer { .. }
            | Command::Config { .. }
            | Command::Network { .. }
            | Command::Schedule(_)
            | Command::Mark { .. }
            | Command::Wait { .. }
    )
}

/// Just before the first command that does more.
fn setup_end(run: &Run) -> usize {
    run.executed().iter().find(|executed| !is_setup(&executed.line.command)).map_or(run.len(), |first| first.from)
}

/// Whether members of a group come or go after `start`, while no broker fails.
fn is_about_members(run: &Run, start: usize) -> bool {
    let later = run.executed().iter().filter(|executed| executed.from >= start);
    let (mut changes_members, mut has_broker_fault) = (false, false);
    for command in later.map(|executed| executed.line.command.unscoped()) {
        match command {
            Command::Consumer { .. } | Command::Close { .. } | Command::Restart { .. } => changes_members = true,
            Command::Crash { at, .. } | Command::Freeze { at } => {
                changes_members |= matches!(at, Endpoint::Consumer(_));
                has_broker_fault |= matches!(at, Endpoint::Broker(_));
            }
            _ => {}
        }
    }
    let world = run.end();
    changes_members && !has_broker_fault && world.groups().len() == 1 && world.consumers.len() > 1
}

/// Whether records with keys are sent one by one, while nothing happens to a broker or a link.
fn is_about_keys(run: &Run) -> bool {
    let mut sends_keys = false;
    for command in run.executed().iter().map(|executed| executed.line.command.unscoped()) {
        match command {
            Command::Send { key, .. } => sends_keys |= key.is_some(),
            command if is_setup(command) => {}
            _ => return false,
        }
    }
    sends_keys
}

/// The replicas of the one partition that is written to. Several are side by side, unless their replicas matter. The
/// cluster has those, but no room for keys.
fn subject(run: &Run) -> (View, Option<PartitionId>) {
    let world = run.end();
    let all = world.partitions_of_users();
    let has_records = |id: &PartitionId| world.partition(*id).brokers().any(|replica| replica.log.log_end().0 > 0);
    let is_replicated =
        |id: &PartitionId| world.partition(*id).brokers().any(|it| it.known.partition.replicas.len() > 1);
    let written: Vec<PartitionId> = all.iter().copied().filter(has_records).collect();
    match (all.as_slice(), written.as_slice()) {
        ([only], _) => (View::Logs, Some(*only)),
        (_, [only]) if is_replicated(only) && world.groups().is_empty() => (View::Logs, Some(*only)),
        _ if all.len() <= LANES_MAX && is_about_keys(run) => (View::Logs, None),
        _ if all.iter().any(is_replicated) => (View::Cluster, None),
        _ => (View::Logs, None),
    }
}

/// Leaves out what plays no part after `start`.
fn relevant_terms(run: &Run, start: usize) -> Terms {
    let mut terms = Terms::ALL.after_scene().without(Term::Batch).without(Term::LogEndOffset);
    terms = terms.without(Term::TransactionLog);
    if !run.events().iter().any(|event| matches!(event.kind, EventKind::Log(LogEvent::SegmentRolled { .. }))) {
        terms = terms.without(Term::Segment);
    }
    if !run.events().iter().any(|event| is_election(&event.kind)) {
        terms = terms.without(Term::LeaderEpoch);
    }
    let is_about_producer_ids = |kind: &EventKind| {
        matches!(
            kind,
            EventKind::Transaction(TransactionEvent::TransactionTurned { .. })
                | EventKind::Log(LogEvent::DuplicateFound { .. })
        )
    };
    if !run.events().iter().any(|event| is_about_producer_ids(&event.kind)) {
        terms = terms.without(Term::ProducerId).without(Term::ProducerEpoch);
    }
    let is_about_controllers = run.events().iter().skip(start).any(|event| is_election(&event.kind));
    if !is_about_controllers && run.end().controllers.len() <= 1 {
        terms = terms.without(Term::Controller);
    }
    terms
}

fn controller_names(world: &World) -> Cast {
    let mut cast = Cast::default();
    for id in world.controllers.keys() {
        cast.rename(&id.to_string(), &format!("controller {}", id.0));
    }
    cast
}

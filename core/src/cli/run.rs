//! `kafka-lab run`: plays a script, or the run in a link, and prints what came of it.

mod fixes;
mod json;
mod refusals;

use super::file_kind::FileKind;
use super::{ERRORS_MAX, Exit, Streams};
use crate::event::{ConsumerEvent, Event, EventKind};
use crate::ids::Tick;
use crate::link;
use crate::parts::{Code, LINK_PARAMETER, code_in_script};
use crate::summary::Summary;
use crate::text;
use crate::timeline::{Moment, Run};
use clap::Args;
use kafka_lab_analysis::words::{Passage, describe_limit, describe_summary, folded_story, story, with_partitions};
use kafka_lab_picture::cluster::Entity;
use kafka_lab_picture::consumer_chart::ConsumerChart;
use kafka_lab_picture::frame::{Window, describe, of_world};
use kafka_lab_play::link::{Decoded, SharedRun};
use kafka_lab_shell::player::Player;
use kafka_lab_sim::application::{Exception, HandlerEvent};
use kafka_lab_sim::command::{Parsed, Script};
use kafka_lab_sim::world::World;
use refusals::Refusals;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

/// Plays a script, or the run in a link. By default it prints the story, then a summary of what went wrong.
#[derive(Debug, Args)]
pub struct RunArgs {
    /// A script file, `-` for standard input, or a link from the lab: the whole address in quotes, or what follows
    /// `run=` in it.
    #[arg(value_name = "SCRIPT|LINK")]
    script: PathBuf,
    /// What happened, one sentence per event, with long repetitions folded.
    #[arg(long)]
    story: bool,
    /// Prints every line of the story, however repetitive.
    #[arg(long)]
    unfold: bool,
    /// The records that were lost, failed, duplicated, reordered, skipped or stuck, and why.
    #[arg(long)]
    summary: bool,
    /// Prints the summary, and then replays the run with each remedy to see whether the harm goes. Ctrl-C stops it.
    #[arg(long)]
    try_fixes: bool,
    /// The chosen moment as text, as a screen reader would read it.
    #[arg(long)]
    frame: bool,
    /// What each consumer was doing until the chosen moment, with long repetitions folded.
    #[arg(long)]
    timeline: bool,
    /// The hash of the simulation's state at the chosen moment.
    #[arg(long)]
    hash: bool,
    /// Every event with its tick, its causes and its sentence.
    #[arg(long)]
    events: bool,
    /// The summary's counts and findings, as JSON.
    #[arg(long, conflicts_with_all = ["story", "unfold", "try_fixes", "frame", "timeline", "hash", "events"])]
    json: bool,
    /// A moment: how many events have happened, or the name of a mark. By default, the link's own moment or the
    /// script's end.
    #[arg(long, value_name = "MOMENT")]
    at: Option<String>,
}

/// What is to be played.
struct Given {
    script: Script,
    /// What is wrong with it.
    problems: Vec<String>,
    /// Whether any problem is more than a warning.
    has_errors: bool,
    /// The lines that couldn't be parsed.
    unparsed: Vec<String>,
    /// The link that it came in.
    shared: Option<SharedRun>,
}

pub(super) fn run(args: &RunArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let text = match read(&args.script) {
        Ok(text) => text,
        Err(error) => {
            let path = args.script.display();
            return streams
                .fail(Exit::Usage, format!("{path}: {error}; give a script file, or a whole link in quotes"));
        }
    };
    let link = read_live(&text).or_else(|| link::find(&text).map(link::read));
    let is_link = link.is_some();
    let Given { script, problems, has_errors, unparsed, shared } = link.map_or_else(|| of_script(&text), of_link);
    let name = if is_link { "link".into() } else { args.script.to_string_lossy() };
    if let Some(advice) = FileKind::Script.redirect(&text, &name).filter(|_| has_errors && !is_link) {
        return streams.fail(Exit::Problems, advice);
    }
    print_problems(&name, &problems, has_errors, streams.err)?;
    if is_link && shared.is_none() {
        let why = "nothing in this link can be played; copy the whole link again, or get the latest lab";
        return streams.fail(Exit::Usage, why);
    }
    let run = match carried_code(&text, is_link) {
        Ok(code) => Run::play_with(&script, code.map(|code| code.rules())),
        Err(error) => {
            writeln!(streams.err, "{name}: its code can't be run: {error}")?;
            return Ok(Exit::Usage);
        }
    };
    let opened = shared.map(|shared| shared.open(&run));
    let moment = match (args.at.as_deref(), opened) {
        (Some(wanted), _) => moment(&run, wanted),
        (None, Some(opened)) => Some(opened.moment),
        (None, None) => Some(run.len()),
    };
    let Some(moment) = moment else {
        let wanted = args.at.as_deref().unwrap_or_default();
        return streams.fail(Exit::Usage, format!("no moment `{wanted}`: expected a mark, or 0 to {}", run.len()));
    };
    let refusals = Refusals::of(&run, &unparsed);
    print(args, &run, moment, &refusals, streams.out)?;
    streams.out.flush()?;
    // A link records what happened, and a fork keeps later lines that may no longer apply. So its refusals are part of
    // the story, not mistakes to fix.
    let refused = if is_link { Vec::new() } else { refusals.messages(&run) };
    for message in &refused {
        writeln!(streams.err, "{name}: {message}")?;
    }
    if problems.is_empty() && opened.is_some_and(|opened| opened.differs) {
        writeln!(streams.err, "kafka-lab: {}", link::DIFFERS)?;
    }
    if let Some(limit) = describe_limit(&run) {
        writeln!(streams.err, "kafka-lab: {limit}")?;
    }
    let full_store = run.events().iter().find(|event| is_store_full(event));
    if let Some(event) = full_store {
        writeln!(streams.err, "kafka-lab: at {}: {}", event.tick, story(event))?;
    }
    let reached_limit = run.is_cut() || full_store.is_some();
    Ok(if has_errors || !refused.is_empty() || reached_limit { Exit::Problems } else { Exit::Fine })
}

fn print_problems(name: &str, problems: &[String], has_errors: bool, err: &mut dyn Write) -> io::Result<()> {
    let shown = if has_errors { ERRORS_MAX } else { problems.len() };
    problems.iter().take(shown).try_for_each(|problem| writeln!(err, "{name}: {problem}"))?;
    match problems.len().saturating_sub(shown) {
        0 => Ok(()),
        more => writeln!(err, "{name}: and {more} more. `kafka-lab reference` describes the script language"),
    }
}

/// This limit of the lab's only stops one handler, so the run isn't cut off.
fn is_store_full(event: &Event) -> bool {
    let EventKind::Consumer(_, ConsumerEvent::Handler(detail)) = &event.kind else { return false };
    matches!(**detail, HandlerEvent::Threw(Exception::StoreFull(_)))
}

/// The custom rules in a script's comments, or in a link's parameter.
fn carried_code(text: &str, is_link: bool) -> Result<Option<Code>, String> {
    let source = if is_link {
        let packed = text.trim().split(['?', '&']).find_map(|it| it.strip_prefix(LINK_PARAMETER)?.strip_prefix('='));
        packed.map(link::read_document).transpose().map_err(|problem| problem.to_string())?
    } else {
        code_in_script(text).map_err(|error| error.to_string())?
    };
    source.as_deref().map(Code::compile).transpose().map_err(|error| error.to_string())
}

fn of_script(text: &str) -> Given {
    let Parsed { script, problems } = Script::parse(text);
    let lines: Vec<_> = text.lines().collect();
    let errors = || problems.iter().filter(|problem| !problem.is_warning());
    let unparsed = errors().filter_map(|error| lines.get(usize::try_from(error.line).ok()?.checked_sub(1)?));
    Given {
        script,
        problems: problems.iter().map(ToString::to_string).collect(),
        has_errors: errors().next().is_some(),
        unparsed: unparsed.map(ToString::to_string).collect(),
        shared: None,
    }
}

/// Plays a link's terminal sessions, if it has any, to get the requests that they send.
fn read_live(address: &str) -> Option<Decoded> {
    link::read_live_with(address, &|packed, time| {
        let rules = carried_code(address, true).ok().flatten().map(|code| code.rules());
        let Some((mut player, mut live)) = Player::open(&link::read_document(packed)?, rules) else {
            return link::unpack_live(packed, time);
        };
        player.seek(&mut live, link::live_time(time));
        Ok((live.script().clone(), live.now()))
    })
}

fn of_link(read: Decoded) -> Given {
    let problems = read.problems.iter().map(ToString::to_string).collect();
    let script = read.shared.as_ref().map(|shared| shared.script.clone()).unwrap_or_default();
    Given { script, problems, has_errors: !read.problems.is_empty(), unparsed: Vec::new(), shared: read.shared }
}

/// The text behind an argument: what a file or standard input holds, or the argument, if it is a link.
fn read(given: &Path) -> io::Result<String> {
    let is_link = |text: &str| link::find(text).is_some() || link::read_live(text).is_some();
    if let Some(link) = given.to_str().filter(|text| is_link(text) && !given.exists()) {
        return Ok(link.to_owned());
    }
    let mut text = Vec::new();
    if given.as_os_str() == "-" {
        io::stdin().read_to_end(&mut text)?;
    } else {
        text = std::fs::read(given)?;
    }
    let read = text::decode(&text).map_err(|other| io::Error::new(io::ErrorKind::InvalidData, other))?;
    Ok(read.text.into_owned())
}

fn moment(run: &Run, wanted: &str) -> Option<Moment> {
    match wanted.parse::<Moment>() {
        Ok(moment) => (moment <= run.len()).then_some(moment),
        Err(_) => run.moment_of_mark(wanted),
    }
}

fn print(args: &RunArgs, run: &Run, moment: Moment, refusals: &Refusals, out: &mut dyn Write) -> io::Result<()> {
    if args.json {
        return writeln!(out, "{:#}", json::report(run, moment));
    }
    let happened = || run.events().iter().take(moment);
    let has_text = args.story || args.summary || args.try_fixes || args.frame || args.events;
    let is_default = !(has_text || args.timeline || args.hash);
    if args.story || is_default {
        let events = happened().map(AsRef::as_ref).filter(|event| !refusals.consequences.contains(&event.id));
        if args.unfold {
            for event in events.filter(|event| !event.kind.is_bookkeeping()) {
                write!(out, "{}", Passage::Line(event))?;
            }
        } else {
            folded_story(events).iter().try_for_each(|passage| write!(out, "{passage}"))?;
        }
    }
    if args.events {
        for event in happened() {
            let sentence = with_partitions(event, story(event));
            writeln!(out, "{:<6} {:>8}  {sentence}{}", event.id.0, event.tick.to_string(), causes(event))?;
        }
    }
    if args.summary || args.try_fixes || (is_default && !run.end().brokers.is_empty()) {
        let gap = if is_default || args.story || args.events { "\n" } else { "" };
        let summary = Summary::of(run, moment);
        write!(out, "{gap}{}", describe_summary(run, &summary))?;
        if args.try_fixes {
            fixes::try_all(run, moment, &summary, out)?;
        }
    }
    if args.frame {
        write!(out, "{}", describe(&of_world(&run.world_at(moment), Window::ALL)))?;
    }
    if args.timeline {
        write!(out, "{}{}", if has_text { "\n" } else { "" }, timelines(&run.world_at(moment)))?;
    }
    if args.hash {
        writeln!(out, "{:016x}", run.world_at(moment).hash())?;
    }
    Ok(())
}

fn timelines(world: &World) -> String {
    let chart = |(id, _)| ConsumerChart::read(world, Entity::Member(id), Tick::ZERO..world.tick, world.tick);
    let texts: Vec<_> = world.timelines().filter_map(chart).map(|chart| chart.describe()).collect();
    if texts.is_empty() { "There are no consumers.\n".to_owned() } else { texts.join("\n") }
}

/// " [by 12, on 7 9]": what set it off, and what it rested on.
fn causes(event: &Event) -> String {
    let Some(trigger) = event.trigger else { return String::new() };
    let rests_on: Vec<String> = event.rests_on.iter().map(|cause| cause.0.to_string()).collect();
    let on = if rests_on.is_empty() { String::new() } else { format!(", on {}", rests_on.join(" ")) };
    format!(" [by {}{on}]", trigger.0)
}

//! `kafka-lab run`: plays a script, or the run in a link, and prints what came of it.

use super::{Exit, Streams};
use crate::command::{Parsed, Script};
use crate::event::Event;
use crate::frame::{Window, of_world};
use crate::link::{self, Shared};
use crate::text;
use crate::timeline::{Moment, Run};
use crate::words::{describe, story};
use clap::Args;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

/// Plays a script, or the run in a link. Without `--story`, `--frame`, `--hash` or `--events` it prints the story.
#[derive(Debug, Args)]
pub struct RunArgs {
    /// A script file, `-` for standard input, or a link from the lab: the whole address in quotes, or what follows
    /// `run=` in it.
    #[arg(value_name = "SCRIPT|LINK")]
    script: PathBuf,
    /// What happened, one sentence per event.
    #[arg(long)]
    story: bool,
    /// The chosen moment as text, as a screen reader would read it.
    #[arg(long)]
    frame: bool,
    /// The hash of the simulation's state at the chosen moment.
    #[arg(long)]
    hash: bool,
    /// Every event with its tick, its causes and its sentence.
    #[arg(long)]
    events: bool,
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
    /// The link that it came in.
    shared: Option<Shared>,
}

pub(super) fn run(args: &RunArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let text = match read(&args.script) {
        Ok(text) => text,
        Err(error) => {
            let path = args.script.display();
            writeln!(streams.err, "kafka-lab: {path}: {error}; give a script file, or a whole link in quotes")?;
            return Ok(Exit::Usage);
        }
    };
    let link = link::find(&text);
    let Given { script, problems, shared } = link.map_or_else(|| of_script(&text), of_link);
    let name = if link.is_some() { "link".into() } else { args.script.to_string_lossy() };
    for problem in &problems {
        writeln!(streams.err, "{name}: {problem}")?;
    }
    if link.is_some() && shared.is_none() {
        writeln!(
            streams.err,
            "kafka-lab: nothing in this link can be played; copy the whole link again, or get the latest lab"
        )?;
        return Ok(Exit::Usage);
    }
    let run = Run::play(&script);
    let opened = shared.map(|shared| shared.open(&run));
    let moment = match (args.at.as_deref(), opened) {
        (Some(wanted), _) => moment(&run, wanted),
        (None, Some(opened)) => Some(opened.moment),
        (None, None) => Some(run.len()),
    };
    let Some(moment) = moment else {
        let wanted = args.at.as_deref().unwrap_or_default();
        writeln!(streams.err, "kafka-lab: no moment `{wanted}`: expected a mark, or 0 to {}", run.len())?;
        return Ok(Exit::Usage);
    };
    print(args, &run, moment, streams.out)?;
    if problems.is_empty() && opened.is_some_and(|opened| opened.differs) {
        writeln!(streams.err, "kafka-lab: {}", link::DIFFERS)?;
    }
    if run.is_cut() {
        writeln!(streams.err, "kafka-lab: the run is cut off after {} events", run.len())?;
    }
    Ok(if problems.is_empty() && !run.is_cut() { Exit::Fine } else { Exit::Problems })
}

fn of_script(text: &str) -> Given {
    let Parsed { script, problems } = Script::parse(text);
    Given { script, problems: problems.iter().map(ToString::to_string).collect(), shared: None }
}

fn of_link(link: &str) -> Given {
    let read = link::read(link);
    let problems = read.problems.iter().map(ToString::to_string).collect();
    let script = read.shared.as_ref().map_or_else(|| Script::of(0, Vec::new()), |shared| shared.script.clone());
    Given { script, problems, shared: read.shared }
}

/// The text behind an argument: what a file or standard input holds, or the argument, if it is a link.
fn read(given: &Path) -> io::Result<String> {
    if let Some(link) = given.to_str().filter(|text| link::find(text).is_some() && !given.exists()) {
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

fn print(args: &RunArgs, run: &Run, moment: Moment, out: &mut dyn Write) -> io::Result<()> {
    let happened = || run.events().iter().take(moment);
    if args.story || !(args.frame || args.hash || args.events) {
        for event in happened().filter(|event| !event.kind.is_bookkeeping()) {
            writeln!(out, "{:>10}  {}", event.tick.to_string(), story(event))?;
        }
    }
    if args.events {
        for event in happened() {
            writeln!(out, "{:<6} {:>8}  {}{}", event.id.0, event.tick.to_string(), story(event), causes(event))?;
        }
    }
    if args.frame {
        write!(out, "{}", describe(&of_world(&run.world_at(moment), Window::ALL)))?;
    }
    if args.hash {
        writeln!(out, "{:016x}", run.world_at(moment).hash())?;
    }
    Ok(())
}

/// " [by 12, on 7 9]": what set it off, and what it rested on.
fn causes(event: &Event) -> String {
    let Some(trigger) = event.trigger else { return String::new() };
    let rests_on: Vec<String> = event.rests_on.iter().map(|cause| cause.0.to_string()).collect();
    let on = if rests_on.is_empty() { String::new() } else { format!(", on {}", rests_on.join(" ")) };
    format!(" [by {}{on}]", trigger.0)
}

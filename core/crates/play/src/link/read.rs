//! Reads the run in a link.

use super::{
    BESIDE, LIVE_SCRIPT, LIVE_TIME, LinkProblem, NOT_PARTED, Opened, Place, checked_text, idle, longest_good,
    read_document,
};
use crate::command::{Command, Line, Script};
use crate::ids::Tick;
use crate::timeline::Run;

/// Lines of a script before its first command: the version and the seed.
const HEAD_LINES: usize = 2;

/// What a link says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedRun {
    pub script: Script,
    /// The moment that the link was made at.
    pub place: Place,
    /// What was seen there. Live links and those of format 1 don't say.
    pub picture: Option<u32>,
    pub beside: Option<Box<Baseline>>,
}

/// The run that a link's run is compared with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Baseline {
    pub shared: SharedRun,
    /// Where the link's run was forked from it, if it was.
    pub parted: Option<Place>,
}

/// The part of a link that is intact, if any, and what is wrong with the rest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decoded {
    pub shared: Option<SharedRun>,
    pub problems: Vec<LinkProblem>,
}

impl SharedRun {
    /// Where the link opens in this engine's run of its script.
    #[must_use]
    pub fn open(&self, run: &Run) -> Opened {
        self.place.open(self.picture, run)
    }
}

/// Reads what follows `run=` in an address.
#[must_use]
pub fn read(link: &str) -> Decoded {
    let mut problems = Vec::new();
    let shared = read_parts(link, &mut problems);
    Decoded { shared, problems }
}

/// The script and the time in a live link's two parameters.
///
/// # Errors
/// The first thing that is wrong with the script.
pub fn unpack_live(script: &str, time: Option<&str>) -> Result<(Script, Tick), LinkProblem> {
    let parsed = Script::parse_saved(&read_document(script)?);
    let time = live_time(time);
    parsed.problems.into_iter().next().map_or(Ok((parsed.script, time)), |problem| Err(LinkProblem::Line(problem)))
}

#[must_use]
pub fn live_time(parameter: Option<&str>) -> Tick {
    Tick(parameter.and_then(|ms| ms.parse::<u32>().ok()).unwrap_or(0).into())
}

/// Reads an address as a run that ends at the link's time. Returns `None` if it isn't a live link.
#[must_use]
pub fn read_live(address: &str) -> Option<Decoded> {
    read_live_with(address, &unpack_live)
}

type Unpack<'a> = &'a dyn Fn(&str, Option<&str>) -> Result<(Script, Tick), LinkProblem>;

/// Like [`read_live`], with another function in place of [`unpack_live`].
#[must_use]
pub fn read_live_with(address: &str, unpack: Unpack<'_>) -> Option<Decoded> {
    let address = Some(address.trim()).filter(|address| !address.contains(char::is_whitespace))?;
    let parameter = |name: &str| address.split(['?', '&']).find_map(|part| part.strip_prefix(name)?.strip_prefix('='));
    Some(match unpack(parameter(LIVE_SCRIPT)?, parameter(LIVE_TIME)) {
        Ok((script, time)) => {
            let script = ending_at(&script, time);
            let shared = SharedRun { place: Place::after(script.lines.len()), script, picture: None, beside: None };
            Decoded { shared: Some(shared), problems: Vec::new() }
        }
        Err(problem) => Decoded { shared: None, problems: vec![problem] },
    })
}

fn ending_at(script: &Script, time: Tick) -> Script {
    let (mut lines, mut remaining_ms) = (Vec::new(), u32::try_from(time.0).unwrap_or(0));
    for command in script.commands() {
        let Some(left_ms) = remaining_ms.checked_sub(command.wait_ms().unwrap_or(0)) else { break };
        remaining_ms = left_ms;
        lines.push(Line::unnumbered(command.clone()));
    }
    lines.push(Line::unnumbered(Command::Wait { ms: remaining_ms }));
    Script { seed: script.seed, lines }
}

fn read_parts(link: &str, problems: &mut Vec<LinkProblem>) -> Option<SharedRun> {
    let (text, is_whole) = checked_text(link, problems)?;
    if is_whole {
        return read_text(&text, problems);
    }
    let (good, line) = longest_good(&text);
    let left_out = text.get(good.len()..).map_or(0, |rest| rest.lines().count());
    problems.push(LinkProblem::KeptUntil { line, left_out });
    read_text(good, problems)
}

fn read_text(text: &str, problems: &mut Vec<LinkProblem>) -> Option<SharedRun> {
    let begins = text.find(&format!("\n{BESIDE} ")).map(|end| end + 1);
    let (here, beside) = begins.map_or((text, None), |begins| (&text[..begins], Some(&text[begins..])));
    let mut shared = read_run("at", here, LinkProblem::Line, problems)?;
    if let Some(beside) = beside {
        shared.beside = read_beside(beside, problems);
        if shared.beside.is_none() {
            problems.push(LinkProblem::BesideLeftOut);
        }
    }
    Some(shared)
}

/// The second run, if all of its lines are there.
fn read_beside(text: &str, problems: &mut Vec<LinkProblem>) -> Option<Box<Baseline>> {
    let (first, script) = text.split_once('\n')?;
    let mut words = first.split(' ').skip(3);
    let (parted, lines) = (words.next()?, words.next()?.parse::<usize>().ok()?);
    if script.lines().filter(|line| !line.starts_with('#')).count() != lines {
        return None;
    }
    let parted = if parted == NOT_PARTED { None } else { Some(parted.parse().ok()?) };
    let shared = read_run(BESIDE, text, LinkProblem::LineBeside, problems)?;
    Some(Box::new(Baseline { shared, parted }))
}

fn read_run(
    word: &str,
    text: &str,
    of_line: fn(crate::command::Problem) -> LinkProblem,
    problems: &mut Vec<LinkProblem>,
) -> Option<SharedRun> {
    let (first, rest) = text.split_once('\n')?;
    let mut words = first.split(' ');
    let place = (words.next() == Some(word)).then(|| words.next()?.parse::<Place>().ok()).flatten();
    let seen = words.next().and_then(|word| u64::from_str_radix(word, 16).ok());
    let (Some(place), Some(seen)) = (place, seen) else {
        problems.push(LinkProblem::NoMoment { found: first.chars().take(40).collect() });
        return None;
    };
    let parsed = Script::parse_saved(rest);
    problems.extend(parsed.problems.into_iter().map(of_line));
    let (place, picture) = match place {
        Place::Events(_) => (after_command(rest, seen).unwrap_or(place), None),
        Place::Command { .. } => (place, u32::try_from(seen).ok()),
    };
    let mut script = parsed.script;
    let is_older = idle::may_skip(&script) && !first.ends_with(idle::MARKER);
    let place = if is_older { idle::pin(&mut script, place) } else { place };
    Some(SharedRun { script, place, picture, beside: None })
}

/// Of a run in format 1, the last command after which the world had this hash, if its comments tell.
fn after_command(script: &str, hash: u64) -> Option<Place> {
    let hash = format!(" {:04x}", hash & 0xffff);
    let checked = script.lines().enumerate().filter(|(_, line)| line.starts_with('#'));
    let (comments, (line, _)) = checked.enumerate().filter(|(_, (_, line))| line.ends_with(&hash)).last()?;
    line.checked_sub(comments + HEAD_LINES).map(Place::after)
}

//! The released readers of links. They report a statement that isn't a command as a problem.

use super::{LinkProblem, Opened, Place};
use crate::command::{Parsed, Problem, Script};
use crate::ids::Tick;
use crate::shared_run::{self, Decoded, SharedRun};
use crate::timeline::Run;

/// What a link says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shared {
    pub script: Script,
    /// The moment that the link was made at.
    pub place: Place,
    /// What was seen there. Links of format 1 do not say.
    pub picture: Option<u32>,
    /// The run that it is compared with.
    pub beside: Option<Box<SharedBeside>>,
}

/// The run that a link's run is compared with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedBeside {
    /// It has none beside itself.
    pub shared: Shared,
    /// Where the link's run was forked from it; none if it came from elsewhere.
    pub parted: Option<Place>,
}

/// What could be read of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Read {
    /// The part that is surely right; nothing, if not even the beginning is.
    pub shared: Option<Shared>,
    /// What is wrong, with its place.
    pub problems: Vec<LinkProblem>,
}

impl Shared {
    /// Where the link opens in this engine's run of its script.
    #[must_use]
    pub fn open(&self, run: &Run) -> Opened {
        self.place.open(self.picture, run)
    }
}

/// Reads a link's text. Total: whatever stands there, the part that is surely right comes back.
#[must_use]
pub fn read(link: &str) -> Read {
    commands_only(shared_run::read(link))
}

/// Reads an address as a run that ends at the link's time. Returns `None` if it isn't this kind of link.
#[must_use]
pub fn read_live(address: &str) -> Option<Read> {
    shared_run::read_live(address).map(commands_only)
}

/// The script and the time in a link's two parameters.
///
/// # Errors
/// The first thing that is wrong with the script.
pub fn unpack(script: &str, time: Option<&str>) -> Result<(Script, Tick), LinkProblem> {
    let (scenario, time) = shared_run::unpack_live(script, time)?;
    let Parsed { script, problems } = scenario.to_script();
    problems.into_iter().next().map_or(Ok((script, time)), |problem| Err(LinkProblem::Line(problem)))
}

fn commands_only(Decoded { shared, mut problems }: Decoded) -> Read {
    Read { shared: shared.map(|run| convert(run, LinkProblem::Line, &mut problems)), problems }
}

fn convert(run: SharedRun, of_line: fn(Problem) -> LinkProblem, problems: &mut Vec<LinkProblem>) -> Shared {
    let parsed = run.scenario.to_script();
    problems.extend(parsed.problems.into_iter().map(of_line));
    let beside = run.beside.map(|it| {
        Box::new(SharedBeside { shared: convert(it.shared, LinkProblem::LineBeside, problems), parted: it.parted })
    });
    Shared { script: parsed.script, place: run.place, picture: run.picture, beside }
}

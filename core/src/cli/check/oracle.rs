//! `kafka-lab check l0 --oracle FILE…`: rows of what TLC counted, each counted anew.
//!
//! Two kinds of file: one with `spec,constants,invariant,result,distinct_states,depth` among its columns, and one with
//! `spec,constants,level,new_distinct_states`.

use super::count::Counted;
use super::l0::verdict;
use crate::cli::{Exit, Streams};
use csv::StringRecord;
use kafka_lab_checker::checker::spec::{Constants, Invariant, Protocol, Spec};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// The columns of each kind of file.
const STATES: [&str; 6] = ["spec", "constants", "invariant", "result", "distinct_states", "depth"];
const LEVELS: [&str; 4] = ["spec", "constants", "level", "new_distinct_states"];

/// A row that could not be judged, or is not equal: what was found, and what was expected.
type Differs = String;

/// The counts of the models that rows have asked for.
#[derive(Debug, Default)]
struct Counts {
    known: Vec<(Spec, Constants, Counted)>,
}

impl Counts {
    fn of(&mut self, spec: Spec, constants: Constants, err: &mut dyn Write) -> &Counted {
        let at = self.known.iter().position(|(known, size, _)| (*known, *size) == (spec, constants));
        let at = at.unwrap_or_else(|| {
            writeln!(err, "{spec}, {constants}").ok();
            let counted = Counted::new(Protocol::new(spec, constants), |search| {
                writeln!(err, "  {} states found, {} left to check", search.states(), search.waiting()).ok();
            });
            self.known.push((spec, constants, counted));
            self.known.len() - 1
        });
        &self.known[at].2
    }
}

/// A row, read by the names of its columns.
#[derive(Clone, Copy)]
struct Row<'a> {
    header: &'a StringRecord,
    cells: &'a StringRecord,
}

impl<'a> Row<'a> {
    fn get(self, column: &str) -> &'a str {
        let place = self.header.iter().position(|known| known.trim() == column);
        place.and_then(|place| self.cells.get(place)).unwrap_or_default().trim()
    }

    fn same(self, column: &str, got: impl ToString) -> Result<(), Differs> {
        let (expected, got) = (self.get(column), got.to_string());
        if expected == got { Ok(()) } else { Err(format!("{column}: expected {expected}, got {got}")) }
    }
}

fn has(header: &StringRecord, columns: &[&str]) -> bool {
    columns.iter().all(|column| header.iter().any(|known| known.trim() == *column))
}

pub(super) fn run(files: &[PathBuf], streams: &mut Streams<'_>) -> io::Result<Exit> {
    let (mut rows, mut equal) = (0_usize, 0_usize);
    let mut exit = Exit::Fine;
    let mut counts = Counts::default();
    for file in files {
        match judge(file, &mut counts, streams)? {
            Ok((in_file, equal_in_file)) => {
                rows += in_file;
                equal += equal_in_file;
            }
            Err(problem) => {
                writeln!(streams.err, "kafka-lab: {}: {problem}", file.display())?;
                exit = Exit::Usage;
            }
        }
    }
    writeln!(streams.out, "{equal} of {rows} rows match")?;
    Ok(if equal < rows { exit.max(Exit::Problems) } else { exit })
}

/// How many rows a file has, and how many are equal; or why it can't be read.
fn judge(file: &Path, counts: &mut Counts, streams: &mut Streams<'_>) -> io::Result<Result<(usize, usize), String>> {
    let (header, mut reader) = match csv::Reader::from_path(file).and_then(|mut it| Ok((it.headers()?.clone(), it))) {
        Ok(opened) => opened,
        Err(error) => return Ok(Err(format!("cannot read: {error}"))),
    };
    if !has(&header, &STATES) && !has(&header, &LEVELS) {
        return Ok(Err(format!("expected the columns {}, or {}", STATES.join(", "), LEVELS.join(", "))));
    }
    let (mut rows, mut equal) = (0, 0);
    let mut levels: Vec<(Spec, Constants, usize)> = Vec::new();
    for (index, row) in reader.records().enumerate() {
        rows += 1;
        let differs = match &row {
            Ok(cells) => compare(Row { header: &header, cells }, &mut levels, counts, streams.err).err(),
            Err(error) => Some(format!("cannot read: {error}")),
        };
        match differs {
            None => equal += 1,
            Some(differs) => {
                let line = row.ok().and_then(|row| row.position().map(csv::Position::line)).unwrap_or(index as u64 + 2);
                writeln!(streams.out, "{}:{line}: {differs}", file.display())?;
            }
        }
    }
    // A level that no row names is a level that TLC did not find.
    for (spec, constants, last) in levels {
        let depth = counts.of(spec, constants, streams.err).depth();
        if last < depth {
            rows += 1;
            let file = file.display();
            writeln!(streams.out, "{file}: {spec}, {constants}: expected {last} levels, got {depth}")?;
        }
    }
    Ok(Ok((rows, equal)))
}

fn compare(
    row: Row<'_>,
    levels: &mut Vec<(Spec, Constants, usize)>,
    counts: &mut Counts,
    err: &mut dyn Write,
) -> Result<(), Differs> {
    let spec = Spec::parse(row.get("spec")).ok_or_else(|| format!("there is no module '{}'", row.get("spec")))?;
    let constants = Constants::parse(row.get("constants")).map_err(|problem| problem.to_string())?;
    let counted = counts.of(spec, constants, err);
    if has(row.header, &LEVELS) {
        let level = row.get("level");
        let number: usize = level.parse().map_err(|_| format!("expected a whole number, found '{level}'"))?;
        match levels.iter_mut().find(|known| (known.0, known.1) == (spec, constants)) {
            Some(known) => known.2 = known.2.max(number),
            None => levels.push((spec, constants, number)),
        }
        let found = number.checked_sub(1).and_then(|index| counted.levels.get(index)).copied().unwrap_or(0);
        return row.same("new_distinct_states", found);
    }
    let name = row.get("invariant");
    if let Some(name) = name.strip_suffix("(stop at first)") {
        // What TLC had counted when it stopped depends on its order; how long the run is does not.
        return row.same("result", first(counted, invariant_of(name.trim())?));
    }
    if name.starts_with("(none") {
        row.same("result", "state space exhausted")?;
    } else {
        row.same("result", verdict(counted, invariant_of(name)?))?;
    }
    row.same("distinct_states", counted.states())?;
    row.same("depth", counted.depth())
}

/// What TLC says when it stops at the first state that breaks an invariant.
fn first(counted: &Counted, invariant: Invariant) -> String {
    counted.violated(invariant).map_or_else(
        || "holds".to_owned(),
        |violated| format!("violated; TLC trace of {} states ({} steps)", violated.level, violated.level - 1),
    )
}

fn invariant_of(name: &str) -> Result<Invariant, Differs> {
    Invariant::parse(name).ok_or_else(|| format!("there is no invariant '{name}'"))
}

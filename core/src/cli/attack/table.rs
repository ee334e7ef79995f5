//! One row per file, for grading a class.

use super::text::printable;
use super::{Outcome, tally};
use crate::parts::attack::{Verdict, promises};
use std::io;

pub(super) struct Row {
    file: String,
    /// The worst of its parts.
    verdict: &'static str,
    counts: [usize; 3],
    details: String,
    warnings: Vec<String>,
}

impl Row {
    /// `parts` are the outcomes of one file.
    pub(super) fn of(parts: &[Outcome]) -> Option<Row> {
        let (counts, details) = (tally(parts), parts.iter().map(detail).collect::<Vec<_>>().join(" "));
        let verdict = match counts {
            [_, 0, 0] => "passed",
            [_, _, 0] => "failed",
            _ => "error",
        };
        let warnings = parts.iter().flat_map(|part| &part.warnings).map(|warning| printable(warning)).collect();
        Some(Row { file: printable(&parts.first()?.file), verdict, counts, details: printable(&details), warnings })
    }
}

fn detail(outcome: &Outcome) -> String {
    match (&outcome.verdict, outcome.part) {
        (Verdict::Passed(_), Some(part)) => format!("{} passed.", part.name()),
        (Verdict::Refuted(it), Some(part)) => format!("{} broke \"{}\".", part.name(), promises(part)[it.promise]),
        (Verdict::CannotRun(failure), Some(part)) => format!("{}: {}", part.name(), failure.error),
        (Verdict::CannotRun(failure), None) => failure.error.to_string(),
        (_, None) => String::new(),
    }
}

pub(super) fn text(rows: &[Row]) -> String {
    let width = rows.iter().map(|row| row.file.chars().count()).fold("File".len(), usize::max);
    let line = |[file, verdict, passed, warnings, details]: [&str; 5]| {
        format!("{file:width$}  {verdict:7}  {passed:6}  {warnings:8}  {details}\n")
    };
    let mut text = line(["File", "Verdict", "Passed", "Warnings", "Details"]);
    text.extend(rows.iter().map(|Row { file, verdict, counts, details, warnings }| {
        let passed = format!("{}/{}", counts[0], counts.iter().sum::<usize>());
        line([file, verdict, &passed, &warnings.len().to_string(), details])
    }));
    text
}

pub(super) fn csv(rows: &[Row]) -> io::Result<Vec<u8>> {
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record(["file", "verdict", "passed", "failed", "errors", "details", "warnings"])?;
    for Row { file, verdict, counts, details, warnings } in rows {
        let [passed, failed, errors] = counts.map(|count| count.to_string());
        let [file, details, warnings] = [file, details, &warnings.join(" ")].map(|text| text_cell(text));
        writer.write_record([file.as_str(), verdict, &passed, &failed, &errors, &details, &warnings])?;
    }
    writer.into_inner().map_err(csv::IntoInnerError::into_error)
}

/// A leading apostrophe stops a spreadsheet from reading a formula or a number. In some locales it splits lines at
/// semicolons, whatever the quoting, so a cell can start there too.
fn text_cell(text: &str) -> String {
    let escape = |cell: &str| match cell.trim_start().chars().next() {
        Some('=' | '+' | '-' | '@' | '"' | '0'..='9' | '＝' | '＋' | '－' | '＠') => format!("'{cell}"),
        _ => cell.to_owned(),
    };
    text.split(';').map(escape).collect::<Vec<_>>().join(";")
}

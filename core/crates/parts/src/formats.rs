//! How code is stored: several parts in one file, and a file inside a script. Both formats are versioned comments.

use crate::{CodeError, ErrorKind, Part};
use kafka_lab_sim::command::Script;

/// The query parameter in which a link carries code.
pub const LINK_PARAMETER: &str = "parts";

const VERSION: &str = "1";
/// Starts a section, as in `// kafka-lab part v1: high_watermark`.
const SECTION_MARKER: &str = "// kafka-lab part v";
/// Starts the code in a script.
const SCRIPT_MARKER: &str = "# kafka-lab code v";
const SCRIPT_PREFIX: &str = "#| ";

/// Code with its own helper functions and constants.
pub(crate) struct Section {
    /// `None` for the text before the first marker.
    pub(crate) part: Option<Part>,
    pub(crate) lines_before: usize,
    pub(crate) text: String,
}

/// One file with a section for each part.
pub fn join<'a>(parts: impl IntoIterator<Item = (Part, &'a str)>) -> String {
    let section = |(part, source): (Part, &str)| {
        format!("{SECTION_MARKER}{VERSION}: {}\n{}\n", part.name(), without_markers(source).trim_end())
    };
    parts.into_iter().map(section).collect::<Vec<_>>().join("\n")
}

/// The inverse of [`join`]. Unmarked code is returned for each part that it names. None of it has to compile.
///
/// # Errors
/// A marker has an unknown version or part.
pub fn split(source: &str) -> Result<Vec<(Part, String)>, CodeError> {
    let mut parts = Vec::new();
    for Section { part, text, .. } in sections(source)? {
        let is_here = |other: &Part| part.map_or_else(|| find_definition(&text, *other).is_some(), |it| it == *other);
        parts.extend(Part::ALL.into_iter().filter(is_here).map(|part| (part, format!("{}\n", text.trim_end()))));
    }
    Ok(parts)
}

/// Removes a byte-order mark, and ends every line with a line feed only.
pub(crate) fn normalize(source: &str) -> String {
    source.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// Blanks any markers that were pasted into a single part, so that they can't start a section.
fn without_markers(source: &str) -> String {
    let source = normalize(source);
    source.lines().flat_map(|line| [if line.starts_with(SECTION_MARKER) { "" } else { line }, "\n"]).collect()
}

pub(crate) fn sections(source: &str) -> Result<Vec<Section>, CodeError> {
    let (mut sections, mut current) = (Vec::new(), Section { part: None, lines_before: 0, text: String::new() });
    for (number, line) in (1..).zip(normalize(source).lines()) {
        let Some(marker) = line.strip_prefix(SECTION_MARKER) else {
            current.text.extend([line, "\n"]);
            continue;
        };
        let name = marker.strip_prefix(VERSION).and_then(|rest| rest.strip_prefix(':'));
        let part = name.and_then(|name| Part::named(name.trim())).ok_or_else(|| unknown_marker(number))?;
        sections.push(current);
        current = Section { part: Some(part), lines_before: number, text: String::new() };
    }
    sections.push(current);
    Ok(sections)
}

fn unknown_marker(line: usize) -> CodeError {
    let message = "The lab doesn't recognise this marker. It was edited, or written by a newer version.";
    CodeError { position: Some((line, 1)), ..CodeError::new(ErrorKind::Syntax, message) }
}

/// The line and column of a part's `fn`.
pub(crate) fn find_definition(source: &str, part: Part) -> Option<(usize, usize)> {
    let is_part = |rest: &str| rest.split('(').next().map(str::trim) == Some(part.name());
    (1..).zip(source.lines()).find_map(|(number, line)| {
        let code = line.split("//").next()?;
        let (start, _) = code.match_indices("fn").find(|(start, _)| is_part(&code[start + 2..]))?;
        Some((number, code[..start].chars().count() + 1))
    })
}

/// `script` with `source` in comments at its end.
pub(crate) fn embed(script: &Script, source: &str) -> String {
    let mut text = format!("{script}\n{SCRIPT_MARKER}{VERSION}\n");
    for line in source.lines() {
        text.extend([format!("{SCRIPT_PREFIX}{line}").trim_end(), "\n"]);
    }
    text
}

/// The code that a script carries, if any. It keeps the script's line numbers.
///
/// # Errors
/// Its marker has an unknown version.
pub fn code_in_script(script: &str) -> Result<Option<String>, CodeError> {
    let lines = || script.lines().map(str::trim_start);
    match (1..).zip(lines()).find_map(|(number, line)| Some((number, line.strip_prefix(SCRIPT_MARKER)?.trim()))) {
        None => Ok(None),
        Some((_, VERSION)) => {
            Ok(Some(lines().flat_map(|line| [line.strip_prefix(SCRIPT_PREFIX).unwrap_or(""), "\n"]).collect()))
        }
        Some((number, _)) => Err(unknown_marker(number)),
    }
}

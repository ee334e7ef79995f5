//! A mistake in a lesson, and the line that it is on.

use std::fmt;

use kafka_lab_analysis::words::sentence_case;
use kafka_lab_sim::command::Expected;

use super::{BYTES_MAX, Document};

const MESSAGE_CHARS_MAX: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// Counted from the start of the lesson, where the first line is 1.
    pub line: Option<usize>,
    pub message: String,
}

impl Problem {
    pub(super) fn new(message: impl AsRef<str>) -> Self {
        Problem { line: None, message: message.as_ref().chars().take(MESSAGE_CHARS_MAX).collect() }
    }

    pub(super) fn at(line: usize, message: impl AsRef<str>) -> Self {
        Problem { line: Some(line), ..Problem::new(message) }
    }

    pub(super) fn too_large() -> Self {
        Problem::new(format!("This lesson is too large. The limit is {} KiB of text.", BYTES_MAX >> 10))
    }

    /// Places one of the compiler's errors, which read `FILE: line N: MESSAGE` or `FILE, HEADING: MESSAGE`.
    pub(super) fn locate(document: &Document, error: &str) -> Self {
        let located = || {
            let (place, message) = error.split_once(": ")?;
            let (name, heading) = place.split_once(", ").unwrap_or((place, ""));
            let file = document.files().into_iter().find(|file| file.name == name)?;
            let (line, message) = split_line(message).unwrap_or_else(|| (search(file.text, heading, message), message));
            Some(Problem::at(file.line + line, as_sentence(message)))
        };
        located().unwrap_or_else(|| Problem::new(error))
    }

    /// Reads `line N: MESSAGE`, about a script that stands alone.
    pub(crate) fn in_script(error: &str) -> Self {
        match split_line(error) {
            Some((line, message)) => Problem::at(line, as_sentence(message)),
            None => Problem::new(as_sentence(error)),
        }
    }
}

/// It leaves out the list of all commands, which would bury the suggestion that follows it.
fn as_sentence(message: &str) -> String {
    let message = message.replace(&Expected::CommandWord.to_string(), "a command");
    let stop = if message.ends_with(['.', '?']) { "" } else { "." };
    sentence_case(format!("{message}{stop}"))
}

fn split_line(message: &str) -> Option<(usize, &str)> {
    let (place, rest) = message.strip_prefix("line ")?.split_once(": ")?;
    Some((place.split(',').next()?.parse().ok()?, rest))
}

/// The line under `heading` that has what the message quotes first, or else the heading's own line, or else 0.
fn search(text: &str, heading: &str, message: &str) -> usize {
    // Prose writes `log-end 1` as `log-end.1`, and TOML has two kinds of quotes.
    let simplify = |text: &str| text.replace(['.', ' ', '"', '\''], "");
    let heading = simplify(heading);
    let mut lines = text.lines().map(simplify).zip(1..).skip_while(|(line, _)| !line.contains(&heading));
    let Some((_, heading_line)) = lines.next() else { return 0 };
    let quoted = message.split('`').nth(1).map(simplify);
    let mut body = lines.take_while(|(line, _)| !line.starts_with("##") && !line.starts_with("[[challenge]]"));
    quoted.and_then(|quoted| body.find(|(line, _)| line.contains(&quoted))).map_or(heading_line, |(_, line)| line)
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "Line {line}: {}", self.message),
            None => f.write_str(&self.message),
        }
    }
}

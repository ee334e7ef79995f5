//! The container: a two-line header, then each file under a line such as `=== prose.md`.

use std::ops::Range;

use kafka_lab_model::text;
use kafka_lab_play::link::{self, LinkProblem};
use kafka_lab_sim::command::has_line;

use super::{BYTES_MAX, PRACTICE, PRACTICE_PROSE, PROSE, Problem, SCRIPT, SETTINGS, is_id};
use crate::Sources;

const MAGIC: &str = "kafka-lab lesson ";
const VERSION: u32 = 2;
const HEADER_LINES: usize = 2;
const FILE_PREFIX: &str = "=== ";
const LATER_VERSION: &str = "This lesson was made with a later version of the lab. Open it in an up-to-date one.";
const DAMAGED_LINK: &str = "This lesson's link is damaged or cut off. Check that all of it was copied.";

/// A lesson's text, which may have mistakes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document(pub String);

pub(super) struct File<'a> {
    pub name: &'a str,
    /// The number of the `===` line.
    pub line: usize,
    pub text: &'a str,
    /// Includes the `===` line.
    range: Range<usize>,
}

impl Document {
    /// A lesson without steps, on the cluster that `setup` starts.
    #[must_use]
    pub fn new(id: &str, title: &str, setup: &str) -> Self {
        let mut document = Document(format!("{MAGIC}{VERSION}\nid {id}\n\n"));
        document.set_setting("title", title);
        document.set_setting("lead", "");
        document.set_file(SCRIPT, setup);
        document.set_file(PROSE, "");
        document
    }

    /// Reads a file's text, with any line endings.
    ///
    /// # Errors
    /// It is too large, isn't a lesson, or has a later version.
    pub fn from_file(content: &str) -> Result<Self, Problem> {
        Self::check_file_size(content.len())?;
        let lines = text::lines(text::without_mark(content).trim_end());
        let document = Document(lines.flat_map(|line| [line, "\n"]).collect());
        document.name()?;
        Ok(document)
    }

    /// # Errors
    /// A file of this size can't be a lesson, even in UTF-16 with CRLF.
    pub fn check_file_size(bytes: usize) -> Result<(), Problem> {
        if bytes > 4 * BYTES_MAX { Err(Problem::too_large()) } else { Ok(()) }
    }

    /// The inverse of [`Document::to_slug`].
    ///
    /// # Errors
    /// It is damaged, too large, or has a later version.
    pub fn from_slug(slug: &str) -> Result<Self, Problem> {
        Self::check_file_size(slug.len())?;
        let (name, packed) = slug.split_once('.').unwrap_or((slug, ""));
        let text = link::read_document(packed).map_err(|problem| match problem {
            LinkProblem::LaterVersion { .. } => Problem::new(LATER_VERSION),
            LinkProblem::Torn { after_bytes } if after_bytes > 4 * BYTES_MAX => Problem::too_large(),
            _ => Problem::new(DAMAGED_LINK),
        })?;
        let document = Self::from_file(&text)?;
        if document.name()? == name { Ok(document) } else { Err(Problem::new(DAMAGED_LINK)) }
    }

    /// The whole lesson as a scene's name in an address: `lesson-<id>.<packed text>`.
    #[must_use]
    pub fn to_slug(&self) -> String {
        format!("{}.{}", self.name().unwrap_or_default(), link::write_document(self.0.trim_end()))
    }

    /// The same lesson in the latest format. In format 1, a script without a `version` line was of version 1.
    #[must_use]
    pub fn upgraded(mut self) -> Self {
        let header = self.0.lines().next().unwrap_or_default();
        if header.trim() != format!("{MAGIC}1") {
            return self;
        }
        self.0.replace_range(..header.len(), &format!("{MAGIC}{VERSION}"));
        let unversioned = |file: &File<'_>| file.name.ends_with(".lab") && !has_line(file.text, "version");
        let starts: Vec<usize> =
            self.files().into_iter().filter(unversioned).map(|file| file.range.end - file.text.len()).collect();
        for start in starts.into_iter().rev() {
            let line_break = if self.0[..start].ends_with('\n') { "" } else { "\n" };
            self.0.insert_str(start, &format!("{line_break}version 1\n"));
        }
        self
    }

    /// A copy that gradebooks treat as a different lesson.
    #[must_use]
    pub fn with_id(&self, id: &str) -> Self {
        let old = self.0.lines().nth(1).filter(|line| line.starts_with("id "));
        Document(old.map_or_else(|| self.0.clone(), |old| self.0.replacen(old, &format!("id {id}"), 1)))
    }

    /// Checks the size and the header, and returns `lesson-<id>`.
    pub(super) fn name(&self) -> Result<String, Problem> {
        if self.0.trim_end().len() > BYTES_MAX {
            return Err(Problem::too_large());
        }
        let mut lines = self.0.lines().map(str::trim);
        match lines.next().and_then(|line| line.strip_prefix(MAGIC)?.parse::<u32>().ok()) {
            Some(1..=VERSION) => {}
            Some(version) if version > VERSION => return Err(Problem::new(LATER_VERSION)),
            _ => return Err(Problem::at(1, format!("This isn't a lesson, which starts with `{MAGIC}{VERSION}`."))),
        }
        let id = lines.next().and_then(|line| line.strip_prefix("id ")).filter(|id| is_id(id));
        let id = id.ok_or_else(|| Problem::at(2, "Expected `id`, then up to 40 letters, digits or hyphens."))?;
        Ok(format!("lesson-{id}"))
    }

    pub(super) fn sources(&self) -> Result<Sources, Problem> {
        let first = self.0.lines().zip(1..).skip(HEADER_LINES).find(|(line, _)| !line.trim().is_empty());
        if let Some((_, number)) = first.filter(|(line, _)| !line.starts_with(FILE_PREFIX)) {
            return Err(Problem::at(number, format!("Expected the first section, `{FILE_PREFIX}{SETTINGS}`.")));
        }
        let (files, known) = (self.files(), [SETTINGS, SCRIPT, PROSE, PRACTICE, PRACTICE_PROSE]);
        for (index, File { name, line, .. }) in files.iter().enumerate() {
            let is_challenge = name.starts_with("challenge-") && name.ends_with(".lab");
            if !known.contains(name) && !is_challenge {
                return Err(Problem::at(*line, format!("Expected {} or challenge-ID.lab.", known.join(", "))));
            }
            if files[..index].iter().any(|earlier| earlier.name == *name) {
                return Err(Problem::at(*line, format!("There is already a section called `{name}`.")));
            }
        }
        Ok(files.iter().map(|file| (file.name.to_owned(), file.text.as_bytes().to_vec())).collect())
    }

    pub(super) fn files(&self) -> Vec<File<'_>> {
        let sections = sections(&self.0, |line| line.strip_prefix(FILE_PREFIX).map(str::trim));
        sections
            .into_iter()
            .map(|it| File { name: it.heading, line: it.line, text: it.body, range: it.range })
            .collect()
    }

    /// Empty if there is no such file.
    pub(super) fn file(&self, name: &str) -> &str {
        self.files().into_iter().find(|file| file.name == name).map_or("", |file| file.text.trim())
    }

    pub(super) fn set_file(&mut self, name: &str, text: &str) {
        // Indenting keeps a line of the text from starting another file.
        let text = format!("\n{}", text.trim()).replace(&format!("\n{FILE_PREFIX}"), &format!("\n {FILE_PREFIX}"));
        let file = format!("{FILE_PREFIX}{name}{}\n\n", text.trim_end());
        match self.range_of(name) {
            Some(range) => self.0.replace_range(range, &file),
            None => self.0 = format!("{}\n\n{file}", self.0.trim_end()),
        }
    }

    pub(super) fn remove_file(&mut self, name: &str) {
        self.0.replace_range(self.range_of(name).unwrap_or_default(), "");
    }

    fn range_of(&self, name: &str) -> Option<Range<usize>> {
        self.files().into_iter().find(|file| file.name == name).map(|file| file.range)
    }
}

/// A heading line and everything up to the next one.
pub(super) struct Section<'a, T> {
    pub heading: T,
    pub line: usize,
    pub body: &'a str,
    pub range: Range<usize>,
}

/// Splits a text at the lines that `heading` recognises.
pub(super) fn sections<'a, T>(text: &'a str, heading: impl Fn(&'a str) -> Option<T>) -> Vec<Section<'a, T>> {
    let (mut sections, mut end, mut body_start) = (Vec::new(), 0, 0);
    for (content, line) in text.split_inclusive('\n').zip(1..) {
        let start = end;
        end += content.len();
        if let Some(heading) = heading(content) {
            sections.push(Section { heading, line, body: "", range: start..end });
            body_start = end;
        } else if let Some(last) = sections.last_mut() {
            (last.body, last.range.end) = (&text[body_start..end], end);
        }
    }
    sections
}

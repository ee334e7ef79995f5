//! The canvas's saved designs. Each is one entry, so its drawing, heading and answers are always saved together.
//!
//! An entry starts with the line `design 1`. Each field then has a line with its name, and its text with `|` before
//! every line.

pub mod flat;

use std::fmt;

use litemap::LiteMap;

use crate::storage::Keep;

pub const PREFIX: &str = "design.";
/// Between a brief's name and the id of one of its designs. The first design has neither.
pub const ID_SEPARATOR: char = '~';
const HEADER: &str = "design 1";

/// The field with the design's text.
pub const DESIGN: &str = "design";
/// Set once the brief's surprise has come.
pub const SURPRISED: &str = "surprised";
/// The design's text at that moment.
pub const LAUNCHED: &str = "launched";

/// Invariant: no field is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedDesign(LiteMap<String, String>);

impl SavedDesign {
    pub fn load(keep: Keep, name: &str) -> Option<Self> {
        Self::parse(&keep.read(&key(name))?)
    }

    /// `None` if the text is damaged or has another version.
    pub fn parse(text: &str) -> Option<Self> {
        let (mut lines, mut design) = (text.split('\n').peekable(), SavedDesign::default());
        lines.next_if_eq(&HEADER)?;
        while let Some(field) = lines.next() {
            let value = std::iter::from_fn(|| lines.next_if(|line| line.starts_with('|')).map(|line| &line[1..]));
            design.set(field, &Some(Vec::from_iter(value).join("\n")).filter(|value| !value.is_empty())?);
        }
        // An entry may only say that the surprise has come. Its design then counts as the launched one.
        if design.get(SURPRISED).is_some() && design.get(LAUNCHED).is_none() {
            let text = design.get(DESIGN).unwrap_or_default().to_owned();
            design.set(LAUNCHED, &text);
        }
        Some(design)
    }

    pub fn get(&self, field: &str) -> Option<&str> {
        self.0.get(field).map(String::as_str)
    }

    /// An empty value removes the field.
    pub fn set(&mut self, field: &str, value: &str) {
        match value {
            "" => self.0.remove(field),
            _ => self.0.insert(field.to_owned(), value.to_owned()),
        };
    }

    #[must_use]
    pub fn with(mut self, field: &str, value: &str) -> Self {
        self.set(field, value);
        self
    }

    pub fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(field, value)| (field.as_str(), value.as_str()))
    }
}

impl fmt::Display for SavedDesign {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(HEADER)?;
        self.fields().try_for_each(|(field, value)| write!(out, "\n{field}\n|{}", value.replace('\n', "\n|")))
    }
}

pub fn key(name: &str) -> String {
    [PREFIX, name].concat()
}

/// A design's name or key without its id.
pub fn without_id(name: &str) -> &str {
    name.split_once(ID_SEPARATOR).map_or(name, |(brief, _)| brief)
}

/// A brief's designs with their names, starting with its first.
pub fn of_brief(keep: Keep, brief: &str) -> Vec<(String, SavedDesign)> {
    let keys = keep.names();
    let names = keys.iter().filter_map(|key| key.strip_prefix(PREFIX)).filter(|name| without_id(name) == brief);
    names.filter_map(|name| Some((name.to_owned(), SavedDesign::load(keep, name)?))).collect()
}

pub fn delete(keep: Keep, name: &str) {
    keep.delete(&key(name));
    flat::delete(keep, name);
}

/// `wanted`, or else the first name or key beside it that is available.
pub fn first_available(wanted: &str, is_available: impl Fn(&str) -> bool) -> String {
    let others = (1..).map(|number| format!("{wanted}{ID_SEPARATOR}f{number}"));
    std::iter::once(wanted.to_owned()).chain(others).find(|name| is_available(name)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_surprised_design_without_a_launch_counts_as_launched() {
        let launch = |text| SavedDesign::parse(text).unwrap().get(LAUNCHED).map(str::to_owned);
        assert_eq!(launch("design 1\ndesign\n|new\nsurprised\n|1").as_deref(), Some("new"));
        assert_eq!(launch("design 1\ndesign\n|new\nlaunched\n|old\nsurprised\n|1").as_deref(), Some("old"));
        assert_eq!(launch("design 1\ndesign\n|new"), None);
    }

    #[test]
    fn version_1_has_named_fields_with_quoted_lines() {
        let design = SavedDesign::default().with("title", "Mine").with("design", "version 4\n").with("launched", "");
        assert_eq!(design.to_string(), "design 1\ndesign\n|version 4\n|\ntitle\n|Mine");
        for text in ["", "design 2\ntitle\n|Mine", "design 1\ntitle", "design 1\n|Mine"] {
            assert_eq!(SavedDesign::parse(text), None, "{text}");
        }
    }

    #[test]
    fn any_text_comes_back_unchanged() {
        for text in ["\n", " ", "|", "a\r\nb\r", "é\ntitle\n|b", "design 1\n\n"] {
            let design = SavedDesign::default().with("description", text).with("title", text);
            assert_eq!(SavedDesign::parse(&design.to_string()), Some(design));
        }
    }
}

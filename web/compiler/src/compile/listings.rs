//! A program that grows from step to step: `listings/`, with a file for each language.
//!
//! `== MARK` starts the listing that is shown from that mark to the next listing or step, and `== STEP 2` the one for
//! that step's second choice. A line starts with `+` if it is new, `-` if it is an attempt that won't last, or a space.
//! It ends with `@poll` or another [`Activity`] if it runs while the consumer is doing that.

use serde::Deserialize;
use serde::de::value::{Error, StrDeserializer};

use crate::Sources;
use crate::activity::Activity;
use crate::model::{BeatText, Change, LanguageText, LineText, ProgramText, SceneText};

/// In the order of the tabs.
const FILES: [(&str, &str); 2] = [("Java", "listings/java.txt"), ("Python", "listings/python.txt")];

struct Listing {
    name: String,
    lines: Vec<LineText>,
}

/// The steps need their choices.
pub(super) fn assign(text: &mut SceneText, sources: &Sources) -> Result<(), String> {
    if !sources.paths().any(|path| path.starts_with("listings/")) {
        return Ok(());
    }
    if !text.programs.is_empty() {
        return Err("a scene can't have both code/ and listings/".to_owned());
    }
    let mut names = Vec::new();
    for (language, path) in FILES {
        let listings = read(&sources.text(path)?).map_err(|problem| format!("{path}: {problem}"))?;
        if names.is_empty() {
            names = listings.iter().map(|listing| listing.name.clone()).collect();
            text.programs = vec![ProgramText { languages: Vec::new(), grows: true }; names.len()];
        } else if !listings.iter().map(|listing| &listing.name).eq(&names) {
            return Err(format!("{path}: every language needs the same listings, in the same order"));
        }
        for (program, Listing { lines, .. }) in text.programs.iter_mut().zip(listings) {
            program.languages.push(LanguageText { name: language.to_owned(), lines });
        }
    }
    let mut shown = Vec::new();
    for step in &mut text.beats {
        shown.extend(place(step, &names));
    }
    match names.iter().enumerate().find(|(index, _)| !shown.contains(index)) {
        Some((_, name)) => Err(format!("listings/: no step, stop or choice is called `{name}`")),
        None => Ok(()),
    }
}

/// Gives each piece and each choice its listing, and returns those.
fn place(step: &mut BeatText, names: &[String]) -> Vec<usize> {
    let named = |wanted: &str| names.iter().position(|name| name == wanted);
    let (mut current, mut shown) = (named(&step.id), Vec::new());
    for piece in &mut step.text {
        piece.program = current;
        current = piece.stop.as_deref().and_then(named).or(current);
    }
    if let Some(ask) = &mut step.ask {
        for (choice, number) in ask.choices.iter_mut().zip(1..).filter(|(choice, _)| !choice.is_right()) {
            choice.program = named(&format!("{} {number}", step.id)).or(current);
            shown.extend(choice.program);
        }
        current = named(&ask.at).or(current);
    }
    for piece in &mut step.after {
        piece.program = current;
        current = piece.stop.as_deref().and_then(named).or(current);
    }
    shown.extend(step.text.iter().chain(&step.after).filter_map(|piece| piece.program));
    shown
}

fn read(source: &str) -> Result<Vec<Listing>, String> {
    let mut listings: Vec<Listing> = Vec::new();
    for (text, number) in source.lines().zip(1..) {
        match (text.strip_prefix("== "), listings.last_mut()) {
            (Some(name), _) => listings.push(Listing { name: name.to_owned(), lines: Vec::new() }),
            (None, Some(listing)) => listing.lines.push(line(text).map_err(|error| format!("line {number}: {error}"))?),
            (None, None) => return Err("it has to start with `== MARK`".to_owned()),
        }
    }
    for listing in &mut listings {
        listing.lines.pop_if(|line| line.text.is_empty());
    }
    Ok(listings)
}

fn line(source: &str) -> Result<LineText, String> {
    let (change, text) = match source.split_at_checked(2) {
        Some(("+ ", text)) => (Change::New, text),
        Some(("- ", text)) => (Change::Discarded, text),
        Some(("  ", text)) => (Change::Kept, text),
        _ if source.is_empty() => (Change::Kept, ""),
        _ => return Err("a line starts with `+`, `-` or a space, and then a space".to_owned()),
    };
    let Some((text, name)) = text.rsplit_once("  @") else {
        return Ok(LineText { text: text.to_owned(), change, ..LineText::default() });
    };
    let activity = Activity::deserialize(StrDeserializer::<Error>::new(name)).map_err(|error| error.to_string())?;
    Ok(LineText { text: text.to_owned(), change, activity: Some(activity), ..LineText::default() })
}

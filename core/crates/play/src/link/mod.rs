//! A run in a link: a script and a moment of it.
//!
//! `2.` format, `.` checksum, `.` then the text: `t` as it is or `z` deflated, in base64url. The text begins with the
//! moment and what is seen there: `at 12.3400.2 9f3a1c22`, a [`Place`] and a [`picture`]. A comment after every few
//! commands is a checksum of all before it, so that of a damaged link the longest part that is surely right can be
//! told from the rest.
//!
//! The engine that made a link finds the moment again exactly. Another engine has other events in between: there a link
//! opens at the nearest moment that shows the same picture. If there is none, it opens at its place, and the reader is
//! told that what is seen differs.
//!
//! Format 1 is read for ever. It counts events, and has hashes of the whole world instead of a picture, which only its
//! own engine can tell anything from. But where the hash at the moment is the one after a command, the moment is the
//! end of that command, however many events come before it now; so open all links that were made at a run's end. The
//! others open after as many events as they say: nine in ten at the same picture, the rest near it. Whether another one
//! is seen can't be known, so nothing is said of it.
//!
//! A run that is compared with another carries that one behind it, in the same manner: `beside`, its moment and
//! picture, where the two parted, how many lines its script has, and the script. Most of their lines are the same, so
//! the link grows by little.

mod idle;
mod picture;
mod place;
mod read;

pub use place::Place;
pub use read::{Baseline, Decoded, SharedRun, live_time, read, read_live, read_live_with, unpack_live};

use crate::timeline::{Moment, Run};
use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use picture::picture;
use std::fmt;

/// The format that links are written in; all before it are read.
pub const LINK_VERSION: u32 = 2;
/// The name that a run has in an address: `#/02/repair?run=2.5c1f0a77.zVY9…`.
pub const RUN: &str = "run";
/// The parameter that has the packed script of a running cluster.
pub const LIVE_SCRIPT: &str = "live";
/// The parameter that has the time at which to show it, in milliseconds.
pub const LIVE_TIME: &str = "ms";
/// What a reader is told where [`Opened::differs`].
pub const DIFFERS: &str = "This link was made with a different version of the lab. The cluster now acts differently in \
                           this run, so what you see may not be exactly what was shared.";
/// A link's text may unpack to this much.
const TEXT_BYTES_MOST: usize = 1 << 20;
/// Commands between two checksums in the text.
const CHECK_EVERY: usize = 8;
/// Texts shorter than this are not deflated.
const DEFLATE_FROM_BYTES: usize = 160;
/// So many events before and after a link's place the same picture is looked for.
const SEARCHED: usize = 100;

/// A run and the moment that it stands at.
#[derive(Clone, Copy, Debug)]
pub struct At<'a> {
    pub run: &'a Run,
    pub moment: Moment,
}

/// Where a link opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Opened {
    pub moment: Moment,
    /// Something else is seen there than when the link was made.
    pub differs: bool,
}

impl Place {
    /// The moment nearest to this place that shows the picture that was `seen`.
    fn open(self, seen: Option<u32>, run: &Run) -> Opened {
        let named = self.moment(run);
        let Some(seen) = seen else { return Opened { moment: named, differs: false } };
        let around = (1..=SEARCHED).flat_map(|away| [named.checked_sub(away), Some(named + away)]);
        let mut near = std::iter::once(named).chain(around.flatten()).filter(|moment| *moment <= run.len());
        let same = near.find(|moment| picture(&run.world_at(*moment)) == seen);
        Opened { moment: same.unwrap_or(named), differs: same.is_none() }
    }
}

/// Something wrong with a link. Places count characters of the link, 0 for the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkProblem {
    /// It does not begin with a version and a checksum.
    NotALink { found: String },
    /// Made by a later lab.
    LaterVersion { version: u32 },
    /// A character that no link has.
    Character { at: usize, found: char },
    /// The text ends in the middle of what was packed.
    Torn { after_bytes: usize },
    /// The text is not what it was when the link was made.
    Checksum { expected: u32, found: u32 },
    /// The text up to here is right; what follows is left out.
    KeptUntil { line: usize, left_out: usize },
    /// The text has no moment, or no picture.
    NoMoment { found: String },
    /// A line that is no command, though the text is undamaged.
    Line(crate::command::Problem),
    /// The same, in the run that it is compared with.
    LineBeside(crate::command::Problem),
    /// The run that it is compared with is not there whole, so it is left out.
    BesideLeftOut,
}

/// The link's text for a run at a moment, without the address in front.
#[must_use]
pub fn write(run: &Run, moment: Moment) -> String {
    let mut text = String::new();
    write_run("at", At { run, moment }, "", &mut text);
    pack(text)
}

/// As [`write`], with the run that it is compared with, and where it was forked from that.
#[must_use]
pub fn write_beside(here: At<'_>, beside: At<'_>, parted: Option<Moment>) -> String {
    let mut text = String::new();
    write_run("at", here, "", &mut text);
    let parted = parted.map_or_else(|| NOT_PARTED.to_owned(), |parted| Place::of(beside.run, parted).to_string());
    let lines = beside.run.script().to_string().lines().count();
    write_run(BESIDE, beside, &format!(" {parted} {lines}"), &mut text);
    pack(text)
}

/// The word that the second run of a link begins with.
const BESIDE: &str = "beside";
/// Stands for the moment of a fork, where there was none.
const NOT_PARTED: &str = "-";

/// A line with the moment and its picture, then the script, with checksums on the way.
fn write_run(word: &str, at: At<'_>, more: &str, text: &mut String) {
    let At { run, moment } = at;
    let marker = if idle::may_skip(&run.script()) { idle::MARKER } else { "" };
    text.push_str(&format!("{word} {} {:08x}{more}{marker}\n", Place::of(run, moment), picture(&run.world_at(moment))));
    let script = run.script().to_string();
    let lines = script.lines().count();
    for (index, line) in script.lines().enumerate() {
        text.push_str(line);
        text.push('\n');
        if index % CHECK_EVERY == CHECK_EVERY - 1 || index + 1 == lines {
            text.push_str(&format!("{}\n", check_of(text)));
        }
    }
}

fn pack(text: String) -> String {
    let checksum = crc32c::crc32c(text.as_bytes());
    let (mode, bytes) = if text.len() < DEFLATE_FROM_BYTES {
        ('t', text.into_bytes())
    } else {
        ('z', miniz_oxide::deflate::compress_to_vec(text.as_bytes(), 9))
    };
    format!("{LINK_VERSION}.{checksum:08x}.{mode}{}", BASE64.encode(&bytes))
}

/// The link that a person pasted: alone, or with the address around it. Nothing, if the text is something else.
#[must_use]
pub fn find(text: &str) -> Option<&str> {
    let text = text.trim();
    if text.contains(char::is_whitespace) {
        return None;
    }
    let mut named = text.split(['?', '&']).filter_map(|part| part.split_once('='));
    let is_alone = || text.split('.').count() == 3 && text.starts_with(|first: char| first.is_ascii_digit());
    named.find(|(name, _)| *name == RUN).map(|(_, link)| link).or_else(|| is_alone().then_some(text))
}

/// Any other text for a link, such as a design, packed as a run is.
#[must_use]
pub fn write_document(text: &str) -> String {
    pack(text.to_owned())
}

/// The inverse of [`write_document`]. Half a design would look like a whole one, so nothing is salvaged.
///
/// # Errors
/// The first thing that is wrong with the link.
pub fn read_document(link: &str) -> Result<String, LinkProblem> {
    let mut problems = Vec::new();
    match checked_text(link, &mut problems) {
        Some((text, true)) => Ok(text),
        _ => Err(problems.into_iter().next().unwrap_or(LinkProblem::Torn { after_bytes: 0 })),
    }
}

/// The text in a link, and whether its checksum is right.
fn checked_text(link: &str, problems: &mut Vec<LinkProblem>) -> Option<(String, bool)> {
    let mut parts = link.splitn(3, '.');
    let (version, checksum, packed) = (parts.next()?.parse::<u32>(), parts.next(), parts.next());
    let (Ok(version @ 1..), Some(checksum), Some(packed)) = (version, checksum, packed) else {
        problems.push(LinkProblem::NotALink { found: link.chars().take(24).collect() });
        return None;
    };
    if version > LINK_VERSION {
        problems.push(LinkProblem::LaterVersion { version });
        return None;
    }
    let text = unpack(packed, link.len() - packed.len(), problems)?;
    let found = crc32c::crc32c(text.as_bytes());
    let expected = u32::from_str_radix(checksum, 16).unwrap_or(0);
    if expected != found {
        problems.push(LinkProblem::Checksum { expected, found });
    }
    Some((text, expected == found))
}

/// The text that was packed, as far as it can be had.
fn unpack(packed: &str, begins_at: usize, problems: &mut Vec<LinkProblem>) -> Option<String> {
    let mode = packed.chars().next();
    let Some(mode @ ('t' | 'z')) = mode else {
        problems.push(LinkProblem::NotALink { found: packed.chars().take(24).collect() });
        return None;
    };
    let body = packed.get(1..)?;
    let good = body.find(|c: char| !(c.is_ascii_alphanumeric() || c == '-' || c == '_'));
    if let Some(found) = good.and_then(|at| body.get(at..)).and_then(|rest| rest.chars().next()) {
        problems.push(LinkProblem::Character { at: begins_at + 1 + good.unwrap_or(0), found });
    }
    let mut body = body.get(..good.unwrap_or(body.len()))?;
    if body.len() % 4 == 1 {
        body = body.get(..body.len() - 1)?;
    }
    let bytes = BASE64.decode(body.as_bytes()).ok()?;
    let bytes = match mode {
        't' => bytes,
        _ => match miniz_oxide::inflate::decompress_to_vec_with_limit(&bytes, TEXT_BYTES_MOST) {
            Ok(text) => text,
            Err(torn) => {
                problems.push(LinkProblem::Torn { after_bytes: torn.output.len() });
                torn.output
            }
        },
    };
    Some(String::from_utf8_lossy(&bytes).into_owned())
}

/// base64url that does not mind where it was cut.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &URL_SAFE,
    GeneralPurposeConfig::new()
        .with_encode_padding(false)
        .with_decode_padding_mode(DecodePaddingMode::RequireNone)
        .with_decode_allow_trailing_bits(true),
);

fn check_of(text_so_far: &str) -> String {
    format!("#{:04x}", crc32c::crc32c(text_so_far.as_bytes()) & 0xffff)
}

/// The text up to the last checksum that is right, and its number of lines.
fn longest_good(text: &str) -> (&str, usize) {
    let (mut good, mut lines_good) = (0, 0);
    let mut at = 0;
    for (index, line) in text.split_inclusive('\n').enumerate() {
        let so_far = text.get(..at).unwrap_or_default();
        if line.starts_with('#') && line.split_whitespace().next() == Some(check_of(so_far).as_str()) {
            (good, lines_good) = (at + line.len(), index + 1);
        }
        at += line.len();
    }
    (text.get(..good).unwrap_or_default(), lines_good)
}

impl fmt::Display for LinkProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LinkProblem::NotALink { found } => {
                write!(f, "`{found}` is not a link from the lab: expected `{LINK_VERSION}.checksum.text`")
            }
            LinkProblem::LaterVersion { version } => write!(
                f,
                "the link was made by a later version of the lab: it has format {version}, and this lab reads formats \
                 up to {LINK_VERSION}"
            ),
            LinkProblem::Character { at, found } => {
                write!(f, "character {at} is `{found}`; expected a letter, a digit, - or _")
            }
            LinkProblem::Torn { after_bytes } => {
                write!(f, "the link is cut off: its text ends after {after_bytes} bytes")
            }
            LinkProblem::Checksum { expected, found } => {
                write!(f, "the link is damaged: its checksum is {found:08x}, expected {expected:08x}")
            }
            LinkProblem::KeptUntil { line, left_out } => {
                write!(f, "its first {line} lines are intact and will play; {left_out} more are left out")
            }
            LinkProblem::NoMoment { found } => write!(f, "found `{found}`; expected `at`, a moment and a picture"),
            LinkProblem::Line(problem) => problem.fmt(f),
            LinkProblem::LineBeside(problem) => write!(f, "in the comparison run, {problem}"),
            LinkProblem::BesideLeftOut => {
                write!(f, "the comparison run is damaged, so it is left out")
            }
        }
    }
}

#[cfg(test)]
mod tests;

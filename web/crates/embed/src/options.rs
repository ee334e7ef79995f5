//! What the address of a frame asks for: `?beat=fold&theme=dark&panels=prose,drawer`.

use kafka_lab_content::figure::Staging;
use kafka_lab_play::link::Place;

use super::address::VISIT;
use super::colors::Colors;
use super::problem::{Expected, Problem};
use web_platform::content::RoundText;
use web_platform::embedder::is_web_origin;
use web_platform::query::PARAMS;
use web_platform::route::Query;

/// Everything that a query of version 1 can say.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Options {
    /// A step's name, not looked up here: the scene is loaded later.
    pub(super) beat: Option<String>,
    pub(super) theme: Theme,
    pub(super) panels: Panels,
    /// Whether the transport stands under the stage.
    pub(super) controls: bool,
    pub(super) autoplay: bool,
    /// What was asked for, if that is not English.
    pub(super) other_language: Option<String>,
    /// The size of the text, in hundredths of the usual one.
    pub(super) text_percent: u32,
    /// Who alone may speak to the frame, if the page around it said so.
    pub(super) origin: Option<String>,
    /// A run of somebody's own, as a link carries it.
    pub(super) run: Option<String>,
    /// A moment of the lesson, as a link carries it.
    pub(super) at: Option<Place>,
    /// Shows `beat` without the other steps.
    pub(super) only: bool,
    /// A step's picture can be handled, even without the drawer.
    pub(super) experiments: bool,
    /// Fills the frame's height instead of asking for one.
    pub(super) fit: bool,
    /// Whether the reader's work may be kept in the browser's storage.
    pub(super) storage: bool,
    /// An attempt that the host has saved, or an empty string for a new one. It replaces the browser's storage.
    pub(super) attempt: Option<String>,
    /// The lowest score that passes.
    pub(super) pass_percent: u32,
    /// The start of every xAPI activity id.
    pub(super) activity: String,
    /// Only the picture of one step or stretch, on the host's background. The host draws the controls.
    pub(super) figure: bool,
    /// The author's own script, as text.
    pub(super) script: Option<String>,
    pub(super) staging: Staging,
    pub(super) colors: Colors,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Theme {
    Light,
    Dark,
    /// As the reader's system has it.
    #[default]
    Auto,
}

/// What is shown beside the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Panels {
    /// The steps with their text and questions.
    pub(super) prose: bool,
    /// What can be changed, the link to the moment, and the drawer.
    pub(super) drawer: bool,
}

const NAMES: &[&str] = &[
    "beat",
    "theme",
    "panels",
    "controls",
    "autoplay",
    "lang",
    "text",
    "origin",
    "run",
    "at",
    "brief",
    "design",
    "surprise",
    "params",
    "only",
    "fit",
    "storage",
    "attempt",
    "pass",
    "activity",
    "experiments",
    "figure",
    "script",
    "view",
    "partition",
    "hide",
    "names",
    "from",
    "to",
    "colors",
];
pub(super) const CHALLENGE_PREFIX: &str = "challenge-";
const PANELS: &[&str] = &["prose", "drawer"];
const SWITCH: &[&str] = &["0", "1"];
const TEXT_PERCENT_LEAST: u32 = 80;
const TEXT_PERCENT_MOST: u32 = 160;
const TEXT_SIZES: Expected = Expected::Size { least: "0.8", most: "1.6" };

impl Theme {
    pub(super) const NAMES: &[&str] = &["light", "dark", "auto"];

    pub(super) fn parse(name: &str) -> Option<Theme> {
        [Theme::Light, Theme::Dark, Theme::Auto].into_iter().find(|theme| theme.name() == name)
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Theme::Light => "light",
            Theme::Dark => "dark",
            Theme::Auto => "auto",
        }
    }
}

impl Default for Options {
    fn default() -> Self {
        Options {
            beat: None,
            theme: Theme::Auto,
            panels: Panels::default(),
            controls: true,
            autoplay: false,
            other_language: None,
            text_percent: 100,
            origin: None,
            run: None,
            at: None,
            only: false,
            experiments: false,
            fit: false,
            storage: true,
            attempt: None,
            pass_percent: 70,
            activity: "urn:kafka-lab:".to_owned(),
            figure: false,
            script: None,
            staging: Staging::default(),
            colors: Colors::default(),
        }
    }
}

impl Options {
    /// Reads a query. Total: what is not understood is as if it were not there, and a problem.
    pub(super) fn of(query: &Query) -> (Options, Vec<Problem>) {
        let mut options = Options::default();
        let mut problems = Vec::new();
        for (name, value) in &query.0 {
            problems.extend(options.read(name, value).err());
        }
        if options.figure {
            let (panels, attempt) = (Panels::default(), None);
            let quiet = Options { panels, attempt, controls: false, autoplay: false, storage: false, ..options };
            return (Options { only: true, fit: true, ..quiet }, problems);
        }
        // An exercise can't be done without its text.
        let is_exercise = |beat: &str| ["build", RoundText::ID].contains(&beat) || beat.starts_with(CHALLENGE_PREFIX);
        if !options.panels.prose && options.beat.as_deref().is_some_and(is_exercise) {
            (options.panels.prose, options.only) = (true, true);
        }
        (options, problems)
    }

    fn read(&mut self, name: &str, value: &str) -> Result<(), Problem> {
        let place = format!("?{name}");
        let not = |expected| Problem::value(place.clone(), value, expected);
        match name {
            "beat" => self.beat = Some(value.to_owned()).filter(|beat| !beat.is_empty()),
            "theme" => self.theme = Theme::parse(value).ok_or_else(|| not(Expected::OneOf(Theme::NAMES)))?,
            "panels" => return self.read_panels(value).then_some(()).ok_or_else(|| not(Expected::OneOf(PANELS))),
            "controls" => self.controls = switch(value).ok_or_else(|| not(Expected::OneOf(SWITCH)))?,
            "autoplay" => self.autoplay = switch(value).ok_or_else(|| not(Expected::OneOf(SWITCH)))?,
            "lang" => self.other_language = Some(value.to_owned()).filter(|tag| !is_english(tag)),
            "text" => {
                let percent = hundredths(value).ok_or_else(|| not(TEXT_SIZES))?;
                self.text_percent = percent.clamp(TEXT_PERCENT_LEAST, TEXT_PERCENT_MOST);
            }
            "origin" => {
                self.origin = Some(value.to_owned()).filter(|origin| is_web_origin(origin));
                self.origin.as_ref().ok_or_else(|| not(Expected::Origin))?;
            }
            "run" => self.run = Some(value.to_owned()),
            "at" => self.at = Some(value.parse().map_err(|_| not(Expected::Count { most: u32::MAX as usize }))?),
            "experiments" => self.experiments = switch(value).ok_or_else(|| not(Expected::OneOf(SWITCH)))?,
            "only" => self.only = switch(value).ok_or_else(|| not(Expected::OneOf(SWITCH)))?,
            "fit" => self.fit = switch(value).ok_or_else(|| not(Expected::OneOf(SWITCH)))?,
            "storage" => self.storage = switch(value).ok_or_else(|| not(Expected::OneOf(SWITCH)))?,
            "attempt" => self.attempt = Some(value.to_owned()),
            "pass" => {
                let percent = hundredths(value).filter(|percent| *percent <= 100);
                self.pass_percent = percent.ok_or_else(|| not(Expected::Size { least: "0", most: "1" }))?;
            }
            "activity" if is_iri(value) => value.clone_into(&mut self.activity),
            "activity" => return Err(not(Expected::Iri)),
            "figure" => self.figure = switch(value).ok_or_else(|| not(Expected::OneOf(SWITCH)))?,
            "script" => self.script = Some(value.to_owned()),
            "view" => value.clone_into(&mut self.staging.view),
            "partition" => value.clone_into(&mut self.staging.partition),
            "hide" => value.clone_into(&mut self.staging.hide),
            "names" => value.clone_into(&mut self.staging.names),
            "from" => value.clone_into(&mut self.staging.from),
            "to" => value.clone_into(&mut self.staging.to),
            "colors" => self.colors = Colors::parse(value).ok_or_else(|| not(Expected::Colors))?,
            // The embedded page reads these itself.
            PARAMS | VISIT => {}
            _ if web_platform::query::IN_LINKS.contains(&name) => {}
            _ => return Err(Problem::name(place, NAMES)),
        }
        Ok(())
    }

    /// False if a panel is named that there is not; the others are shown.
    fn read_panels(&mut self, list: &str) -> bool {
        let mut all_known = true;
        for panel in list.split(',').filter(|panel| !panel.is_empty()) {
            match panel {
                "prose" => self.panels.prose = true,
                "drawer" => self.panels.drawer = true,
                _ => all_known = false,
            }
        }
        all_known
    }
}

/// A decimal number in hundredths, what lies behind them cut off. By hand: the wasm needs no reading of floats then.
fn hundredths(decimal: &str) -> Option<u32> {
    let (whole, part) = decimal.split_once('.').unwrap_or((decimal, ""));
    let digits = |text: &str| text.len() <= 4 && text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !digits(whole) || !digits(part) {
        return None;
    }
    let part: String = part.chars().chain("00".chars()).take(2).collect();
    Some(whole.parse::<u32>().ok()? * 100 + part.parse::<u32>().ok()?)
}

fn switch(value: &str) -> Option<bool> {
    match value {
        "0" => Some(false),
        "1" => Some(true),
        _ => None,
    }
}

/// A language tag: `en`, `en-GB`.
fn is_english(tag: &str) -> bool {
    tag.is_empty() || tag.split('-').next().is_some_and(|language| language.eq_ignore_ascii_case("en"))
}

fn is_iri(text: &str) -> bool {
    let is_scheme = |scheme: &str| !scheme.is_empty() && scheme.bytes().all(|byte| byte.is_ascii_alphabetic());
    text.split_once(':').is_some_and(|(scheme, _)| is_scheme(scheme)) && !text.contains(' ')
}

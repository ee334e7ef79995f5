//! Messages from the page around the frame: `{ns: "kafka-lab", v: 1, id, type, …}`.

use super::options::Theme;
use super::problem::{Expected, Problem, Wrong};
use super::received::{Received, Value};
use super::report::{NAMESPACE, VERSION};
use web_drawing::paint::element::number;
use web_platform::route::EmbedTarget;

/// What the page around the frame can ask for.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Order {
    Load(Load),
    Play,
    /// To a mark.
    PlayTo(String),
    /// Runs these commands at the moment that is shown.
    Do(String),
    Pause,
    Seek(Place),
    /// With the author's colours, if they change too.
    Theme(Theme, Option<String>),
    /// Whether to fill the frame's height instead of asking for one.
    Fit(bool),
    /// The host has received the message with this id.
    Ack(usize),
}

/// Another scene, another step, a run of one's own: what is not said stays.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Load {
    pub(super) scene: Option<EmbedTarget>,
    pub(super) beat: Option<String>,
    pub(super) given: Option<Given>,
}

/// A run that is no lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Given {
    /// In the command language.
    Script(String),
    /// As a link carries it.
    Run(String),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Place {
    Moment(usize),
    /// Of the playing time, from 0 to 1.
    Fraction(f64),
    /// The beginning of a step.
    Beat(String),
}

/// What was understood of a message, and what was not.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Heard {
    /// What its sender calls it; an answer says it again.
    pub(super) id: Value,
    pub(super) order: Option<Order>,
    pub(super) problems: Vec<Problem>,
}

const TYPES: &[&str] = &["load", "play", "pause", "seek", "theme", "fit", "ack", "do"];
const IN_ALL: [&str; 4] = ["ns", "v", "id", "type"];

/// Whether a message means this lab at all.
pub(super) fn is_ours(message: &Received) -> bool {
    message.field("ns").text() == Some(NAMESPACE)
}

/// Reads a message of ours. Total: an order is carried out as far as it was understood.
pub(super) fn read(message: &Received) -> Heard {
    let mut problems = Vec::new();
    let order = kept(version_of(message), &mut problems).and_then(|()| order_of(message, &mut problems));
    Heard { id: message.field("id").clone(), order, problems }
}

fn version_of(message: &Received) -> Result<(), Problem> {
    let version = message.field("v");
    let is_known = version.count() == Some(VERSION.into());
    is_known.then_some(()).ok_or_else(|| Problem::value("v", shown(version), Expected::OneOf(&["1"])))
}

fn order_of(message: &Received, problems: &mut Vec<Problem>) -> Option<Order> {
    let kind = message.field("type");
    let (order, known): (Option<Order>, &'static [&'static str]) = match kind.text() {
        Some("play") => (kept(optional_text("play.to", message.field("to")), problems).map(play), &["to"]),
        Some("do") => (kept(text("do.commands", message.field("commands")), problems).map(Order::Do), &["commands"]),
        Some("pause") => (Some(Order::Pause), &[]),
        Some("seek") => (kept(seek(message), problems).map(Order::Seek), &["moment", "beat", "fraction"]),
        Some("theme") => (kept(theme(message), problems), &["theme", "colors"]),
        Some("fit") => (kept(fit(message), problems).map(Order::Fit), &["fit"]),
        Some("ack") => (kept(count("ack.answers", message.field("answers")), problems).map(Order::Ack), &["answers"]),
        Some("load") => (load(message, problems).map(Order::Load), &["scene", "beat", "script", "run"]),
        _ => {
            problems.push(Problem::value("type", shown(kind), Expected::OneOf(TYPES)));
            return None;
        }
    };
    if let Some(kind) = kind.text() {
        let unknown = message.names().filter(|name| !IN_ALL.contains(name) && !known.contains(name));
        problems.extend(unknown.map(|name| Problem::name(format!("{kind}.{name}"), known)));
    }
    order
}

fn kept<T>(result: Result<T, Problem>, problems: &mut Vec<Problem>) -> Option<T> {
    result.map_err(|problem| problems.push(problem)).ok()
}

fn play(to: Option<String>) -> Order {
    to.map_or(Order::Play, Order::PlayTo)
}

fn seek(message: &Received) -> Result<Place, Problem> {
    match message.field("fraction") {
        Value::Nothing => {}
        Value::Number(fraction) if (0.0..=1.0).contains(fraction) => return Ok(Place::Fraction(*fraction)),
        other => return Err(Problem::value("seek.fraction", shown(other), Expected::Size { least: "0", most: "1" })),
    }
    match (message.field("moment"), message.field("beat")) {
        (moment, Value::Nothing) if *moment != Value::Nothing => count("seek.moment", moment).map(Place::Moment),
        (Value::Nothing, beat) if *beat != Value::Nothing => text("seek.beat", beat).map(Place::Beat),
        (moment, _) => Err(Problem::value("seek", shown(moment), Expected::OneField("moment", "beat"))),
    }
}

fn count(place: &str, value: &Value) -> Result<usize, Problem> {
    value.count().ok_or_else(|| Problem::value(place, shown(value), Expected::Count { most: u32::MAX as usize }))
}

fn fit(message: &Received) -> Result<bool, Problem> {
    match message.field("fit") {
        Value::Flag(fit) => Ok(*fit),
        other => Err(Problem::value("fit.fit", shown(other), Expected::OneOf(&["true", "false"]))),
    }
}

fn theme(message: &Received) -> Result<Order, Problem> {
    let value = message.field("theme");
    let theme = value.text().and_then(Theme::parse);
    let theme = theme.ok_or_else(|| Problem::value("theme.theme", shown(value), Expected::OneOf(Theme::NAMES)))?;
    Ok(Order::Theme(theme, optional_text("theme.colors", message.field("colors"))?))
}

/// `None` if nothing of it is left to be done.
fn load(message: &Received, problems: &mut Vec<Problem>) -> Option<Load> {
    let wanted = |name: &str| Some(message.field(name)).filter(|value| **value != Value::Nothing);
    let mut load = Load::default();
    if let Some(scene) = wanted("scene") {
        // Of a scene that there is not, nothing else can be shown.
        load.scene = Some(kept(written_scene("load.scene", scene), problems)?);
    }
    if let Some(beat) = wanted("beat") {
        load.beat = kept(text("load.beat", beat), problems);
    }
    load.given = match (wanted("script"), wanted("run")) {
        (Some(script), None) => kept(text("load.script", script), problems).map(Given::Script),
        (None, Some(run)) => kept(text("load.run", run), problems).map(Given::Run),
        (Some(_), Some(_)) => {
            problems.push(Problem::value("load", "both", Expected::OneField("script", "run")));
            None
        }
        (None, None) => None,
    };
    (load != Load::default()).then_some(load)
}

fn text(place: &str, value: &Value) -> Result<String, Problem> {
    value.text().map(str::to_owned).ok_or_else(|| Problem::value(place, shown(value), Expected::Text))
}

fn optional_text(place: &str, value: &Value) -> Result<Option<String>, Problem> {
    if *value == Value::Nothing { Ok(None) } else { text(place, value).map(Some) }
}

fn written_scene(place: &str, value: &Value) -> Result<EmbedTarget, Problem> {
    let scene = value.text().and_then(EmbedTarget::parse);
    scene.ok_or_else(|| Problem::value(place, shown(value), scenes()))
}

/// The scenes that a frame can show.
pub(super) fn scenes() -> Expected {
    Expected::Either(EmbedTarget::all().map(|scene| scene.to_string()).collect())
}

/// A value in few words, for a problem.
fn shown(value: &Value) -> String {
    const CHARACTERS_MOST: usize = 40;
    match value {
        Value::Nothing => String::new(),
        Value::Flag(flag) => flag.to_string(),
        Value::Number(value) => number(*value),
        Value::Text(text) => text.chars().take(CHARACTERS_MOST).collect(),
    }
}

/// The problem with what is not ours, said once.
pub(super) fn not_ours() -> Problem {
    Problem { place: "ns".to_owned(), wrong: Wrong::NotOurs }
}

//! xAPI 1.0.3 statements. They have no actor, because only the host knows the reader.

use serde::Serialize;

use web_platform::words::SITE_TITLE;

#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct Statement {
    id: String,
    timestamp: String,
    verb: Verb,
    object: Activity,
    result: Outcome,
    context: Context,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
struct Verb {
    id: String,
    display: English,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
struct English {
    en: String,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Activity {
    object_type: &'static str,
    id: String,
    definition: Definition,
    #[serde(skip)]
    parent: Option<Box<Activity>>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
struct Definition {
    r#type: String,
    name: English,
}

/// The kinds of activity inside a scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Step,
    Question,
    Challenge,
    Part,
    Brief,
}

/// A statement's `result`.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub(super) struct Outcome {
    pub(super) completion: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) duration: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) success: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) score: Option<Score>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) response: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct Score {
    scaled: f64,
    raw: usize,
    min: usize,
    max: usize,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
struct Context {
    platform: &'static str,
    language: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    context_activities: Option<ContextActivities>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
struct ContextActivities {
    parent: Vec<Activity>,
}

/// How an attempt stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(super) struct Grade {
    pub(super) score: usize,
    /// 0 if nothing is asked.
    pub(super) max: usize,
    pub(super) complete: bool,
}

impl Grade {
    pub(super) const UNSCORED: Self = Grade { score: 0, max: 0, complete: true };

    /// For something that is either right or wrong.
    pub(super) fn binary(is_right: bool) -> Self {
        Grade { score: is_right.into(), max: 1, complete: true }
    }

    pub(super) fn passes(self, pass_percent: u32) -> bool {
        self.complete && self.score * 100 >= self.max * pass_percent as usize
    }

    pub(super) fn outcome(self, pass_percent: u32) -> Outcome {
        let Grade { score: raw, max, complete } = self;
        Outcome {
            completion: complete,
            success: (max > 0).then(|| self.passes(pass_percent)),
            score: (max > 0).then(|| Score { scaled: raw as f64 / max as f64, raw, min: 0, max }),
            ..Outcome::default()
        }
    }
}

impl Activity {
    /// `prefix` starts every id.
    pub(super) fn scene(prefix: &str, name: &str, title: &str) -> Self {
        Activity::new(format!("{prefix}{name}/"), "lesson", title)
    }

    pub(super) fn child(&self, kind: Kind, name: &str, title: &str) -> Self {
        let (path, adl_type) = match kind {
            Kind::Step => ("step", "lesson"),
            Kind::Question => ("question", "question"),
            Kind::Challenge => ("challenge", "simulation"),
            Kind::Part => ("part", "assessment"),
            Kind::Brief => ("brief", "assessment"),
        };
        let child = Activity::new(format!("{}{path}/{name}", self.id), adl_type, title);
        Activity { parent: Some(Box::new(self.clone())), ..child }
    }

    fn new(id: String, adl_type: &str, title: &str) -> Self {
        let r#type = format!("http://adlnet.gov/expapi/activities/{adl_type}");
        let definition = Definition { r#type, name: English { en: title.to_owned() } };
        Activity { object_type: "Activity", id, definition, parent: None }
    }
}

impl Statement {
    /// `verb` is one of ADL's.
    pub(super) fn now(verb: &str, object: &Activity, result: Outcome) -> Self {
        let context_activities = object.parent.clone().map(|parent| ContextActivities { parent: vec![*parent] });
        let display = English { en: verb.to_owned() };
        Statement {
            id: random_uuid(),
            timestamp: js_sys::Date::new_0().to_iso_string().into(),
            verb: Verb { id: format!("http://adlnet.gov/expapi/verbs/{verb}"), display },
            object: object.clone(),
            result,
            context: Context { platform: SITE_TITLE, language: "en", context_activities },
        }
    }
}

/// A version 4 UUID. `crypto.randomUUID` is missing on pages that are served over plain HTTP.
fn random_uuid() -> String {
    let random = |bits: u32| (js_sys::Math::random() * (1_u64 << bits) as f64) as u64;
    let variant = 0x8000 | random(14);
    format!("{:08x}-{:04x}-4{:03x}-{variant:04x}-{:012x}", random(32), random(16), random(12), random(48))
}

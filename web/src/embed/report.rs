//! What the frame tells the page around it. Names and fields are version 1's: they do not change.

use serde::{Serialize, Serializer};

use super::problem::Problem;
use super::received::Value;
use super::statement::Statement;
use crate::canvas::Score;
use crate::course::SceneId;

/// What every message of ours carries, in both directions.
pub(super) const NAMESPACE: &str = "kafka-lab";
/// The version of the messages. They change no more; another version would be spoken beside this one.
pub(super) const VERSION: u8 = 1;

/// A message as it is sent.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Message<'a> {
    ns: &'static str,
    v: u8,
    id: usize,
    #[serde(flatten)]
    report: &'a Report,
}

impl<'a> Message<'a> {
    pub(super) fn new(id: usize, report: &'a Report) -> Self {
        Message { ns: NAMESPACE, v: VERSION, id, report }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub(super) enum Report {
    /// A scene is there, and may be told from the steps that it has.
    Ready {
        #[serde(serialize_with = "slug")]
        scene: SceneId,
        title: &'static str,
        beats: Vec<String>,
        end: usize,
    },
    Resize {
        height: f64,
    },
    State(State),
    Progress(Progress),
    Completed {
        #[serde(serialize_with = "slug")]
        scene: SceneId,
        statement: Box<Statement>,
    },
    /// The canvas has attacked a design.
    Promises(Score),
    /// The reader has handed in a decision record.
    Decision {
        brief: String,
        markdown: String,
    },
    Error(Misunderstanding),
}

/// How the stage stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(super) struct State {
    #[serde(serialize_with = "slug")]
    pub(super) scene: SceneId,
    /// The step that it stands in, by name; none before the first begins.
    pub(super) beat: Option<String>,
    pub(super) moment: usize,
    pub(super) end: usize,
    pub(super) playing: bool,
    /// Whether another run than the lesson's is shown.
    pub(super) forked: bool,
}

/// How far the reader has come.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(super) struct Progress {
    #[serde(serialize_with = "slug")]
    pub(super) scene: SceneId,
    /// How many steps the scene has, and in how many of them the stage has stood.
    pub(super) beats: usize,
    pub(super) seen: usize,
    /// All 0 where the prose, which asks, is not shown.
    pub(super) questions: usize,
    pub(super) answered: usize,
    pub(super) right: usize,
}

/// A problem with an address or a message.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct Misunderstanding {
    message: String,
    place: String,
    /// What the sender of the message calls it.
    answers: Value,
    /// In a script.
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    column: Option<u32>,
}

/// A scene's name in links.
fn slug<S: Serializer>(scene: &SceneId, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(scene.entry().slug)
}

impl Progress {
    /// Every step seen, every question that was asked answered.
    pub(super) fn is_complete(&self) -> bool {
        self.seen == self.beats && self.answered == self.questions
    }
}

impl Misunderstanding {
    pub(super) fn of(problem: &Problem, answers: &Value) -> Self {
        let (line, column) = problem.line_and_column().unzip();
        let (message, place) = (problem.to_string(), problem.place.clone());
        Misunderstanding { message, place, answers: answers.clone(), line, column }
    }

    /// Whether it says the same, whatever it answers.
    pub(super) fn is_as(&self, other: &Misunderstanding) -> bool {
        (&self.place, &self.message) == (&other.place, &other.message)
    }
}

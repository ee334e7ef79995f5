//! What the frame tells the page around it. Names and fields are version 1's: they do not change.

use serde::Serialize;

use super::problem::Problem;
use super::received::Value;
use super::statement::{Grade, Statement};
use page_canvas::Score;
use web_platform::exercise::ChallengeResult;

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
#[serde(tag = "type", rename_all = "lowercase", rename_all_fields = "camelCase")]
pub(super) enum Report {
    Ready(Ready),
    Resize {
        height: f64,
        /// The content adapts to a lower frame too.
        flexible: bool,
    },
    State(State),
    Progress {
        scene: String,
        #[serde(flatten)]
        progress: Progress,
    },
    Completed {
        scene: String,
        statement: Box<Statement>,
        restored: bool,
    },
    Statement {
        statement: Box<Statement>,
    },
    /// What to save in order to resume: `attempt` is short, and `full` also has code and written answers.
    Attempt {
        scene: String,
        attempt: String,
        full: String,
        #[serde(flatten)]
        grade: Grade,
        passed: bool,
    },
    /// `response` is in words, and missing after "Show me".
    Answer {
        scene: String,
        beat: String,
        response: Option<String>,
        right: bool,
        scored: bool,
    },
    Challenge {
        scene: String,
        beat: String,
        #[serde(flatten)]
        result: ChallengeResult,
    },
    /// The reader's code has passed "Build it".
    Part {
        scene: String,
        beat: String,
        function: String,
    },
    /// A key that the lab doesn't use.
    Key {
        key: String,
        code: String,
        key_code: u32,
        shift_key: bool,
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

/// What the frame shows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub(super) struct Ready {
    pub(super) scene: String,
    pub(super) title: String,
    pub(super) beats: Vec<String>,
    /// The exercises and other parts that follow the beats.
    pub(super) practice: Vec<String>,
    pub(super) opener: bool,
    pub(super) end: usize,
    #[serde(flatten)]
    pub(super) figure: Option<FigureInfo>,
}

/// What `ready` adds for a figure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub(super) struct FigureInfo {
    pub(super) marks: Vec<String>,
    /// The route that opens it in the lab.
    pub(super) link: String,
}

/// What `state` adds for a figure, whose controls the host draws.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct FigureState {
    /// Of its playing time, from 0 to 1.
    pub(super) fraction: f64,
    pub(super) remaining_ms: f64,
    pub(super) ended: bool,
    pub(super) caption: String,
    /// The last one that was passed.
    pub(super) mark: Option<String>,
    pub(super) drawn: bool,
}

/// How the stage stands.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(super) struct State {
    pub(super) scene: String,
    /// The step that it stands in, by name; none before the first begins.
    pub(super) beat: Option<String>,
    pub(super) moment: usize,
    pub(super) end: usize,
    pub(super) playing: bool,
    /// Whether another run than the lesson's is shown.
    pub(super) forked: bool,
    #[serde(flatten)]
    pub(super) figure: Option<FigureState>,
}

impl State {
    /// What is left if time has merely passed.
    pub(super) fn without_progress(&self) -> State {
        let figure = self.figure.clone().map(|figure| FigureState { fraction: 0.0, remaining_ms: 0.0, ..figure });
        State { moment: 0, figure, ..self.clone() }
    }
}

/// How far the reader has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub(super) struct Progress {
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
    /// There is nothing to show but this, so no `ready` follows.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) fatal: bool,
}

impl Ready {
    pub(super) fn new(scene: &str, title: &str) -> Self {
        Ready { scene: scene.to_owned(), title: title.to_owned(), ..Ready::default() }
    }
}

impl Progress {
    /// It is complete once every step has been seen and every question answered.
    pub(super) fn grade(self) -> Grade {
        let complete = self.seen == self.beats && self.answered == self.questions;
        Grade { score: self.right, max: self.questions, complete }
    }
}

impl Misunderstanding {
    pub(super) fn of(problem: &Problem, answers: &Value) -> Self {
        let (line, column) = problem.line_and_column().unzip();
        let (message, place) = (problem.to_string(), problem.place.clone());
        Misunderstanding { message, place, answers: answers.clone(), line, column, fatal: false }
    }

    /// Whether it says the same, whatever it answers.
    pub(super) fn is_as(&self, other: &Misunderstanding) -> bool {
        (&self.place, &self.message) == (&other.place, &other.message)
    }
}

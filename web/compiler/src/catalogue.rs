//! What a teacher can put in a graded package. It is stored as JSON, because `web/package` reads it too.

use serde::{Deserialize, Serialize};

use crate::OPTIONAL_LESSONS;
use crate::model::{Inline, PartKind, SceneText};

pub const FILE: &str = "catalogue.json";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    Lesson,
    Part,
    Challenge,
    Brief,
    Drill,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Item {
    /// Its name in saved work and reports: `04`, `04/build` or `lesson-failover`.
    pub id: String,
    pub kind: Kind,
    pub title: String,
    /// An embed's `scene`. For a teacher's lesson, it contains the whole text.
    pub scene: String,
    /// The ids of the steps that ask one.
    pub questions: Vec<String>,
    /// An optional lesson or its exercise, which the whole course's package leaves out.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub optional: bool,
}

impl Item {
    /// A brief or a drill.
    #[must_use]
    pub fn new(kind: Kind, scene: &str, beat: &str, title: &str) -> Self {
        let id = format!("{scene}/{beat}");
        Item { id, kind, title: title.to_owned(), scene: scene.to_owned(), questions: Vec::new(), optional: false }
    }

    /// A lesson, followed by its exercises. `scene` is its name in an address.
    #[must_use]
    pub fn of_lesson(scene: &str, text: &SceneText) -> Vec<Self> {
        let optional = OPTIONAL_LESSONS.contains(&scene);
        let number = if scene == text.slug && !optional { format!("{scene} · ") } else { String::new() };
        let item = |id, kind, title: &str, questions| Item {
            id,
            kind,
            title: format!("{number}{title}"),
            scene: scene.to_owned(),
            questions,
            optional,
        };
        let exercises = text.parts.iter().filter_map(|part| {
            let kind = match part.kind {
                PartKind::Build => Kind::Part,
                PartKind::Round | PartKind::Challenge => Kind::Challenge,
                _ => return None,
            };
            Some(item(format!("{}/{}", text.slug, part.id), kind, &Inline::plain(&part.title), Vec::new()))
        });
        let questions = text.beats.iter().filter(|beat| beat.ask.is_some()).map(|beat| beat.answer_id()).collect();
        [item(text.slug.clone(), Kind::Lesson, &text.title, questions)].into_iter().chain(exercises).collect()
    }
}

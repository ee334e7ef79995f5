//! A teacher's lesson is compiled in the browser instead of being fetched.

use std::any::Any;
use std::sync::Arc;

use kafka_lab_content::Scene;
use kafka_lab_content::lesson::{Document, Runs};
use leptos::prelude::document;

use super::{NotFetched, PracticeText, SceneText};
use crate::course::SceneId;
use crate::late::chunk;
use crate::words::notices;

#[derive(Debug, PartialEq)]
pub struct AuthoredLesson {
    pub text: Arc<SceneText>,
    pub practice: Arc<PracticeText>,
}

impl From<Scene> for AuthoredLesson {
    fn from(scene: Scene) -> Self {
        AuthoredLesson { text: Arc::new(scene.text), practice: Arc::new(scene.practice.unwrap_or_default()) }
    }
}

type Loaded = Result<Arc<dyn Any + Send + Sync>, NotFetched>;

/// Gives an [`AuthoredLesson`].
pub(super) async fn load(scene: SceneId) -> Loaded {
    compile_lesson(scene).await.map_err(|_| NotFetched(notices::PART_NOT_LOADED.to_owned()))?
}

chunk! { compiler:
fn compile_lesson(scene: SceneId) -> Loaded {
    compile(scene)
}
}

fn compile(scene: SceneId) -> Loaded {
    let compiled = Document::from_slug(scene.entry().slug).and_then(|lesson| lesson.compile(&mut Runs::default()));
    let lesson = AuthoredLesson::from(compiled.map_err(|problem| NotFetched(problem.to_string()))?);
    scene.set_title(&lesson.text.title);
    document().set_title(&crate::words::page_title(&lesson.text.title));
    Ok(Arc::new(lesson))
}

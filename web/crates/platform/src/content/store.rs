//! What has been fetched, so that it is fetched once.

use std::any::Any;
use std::sync::Arc;

use leptos::prelude::*;
use litemap::LiteMap;
use serde::de::DeserializeOwned;

use super::authored::{self, AuthoredLesson};
use super::{PracticeText, RuleText, SceneText};
use crate::course::SceneId;
use crate::fetch::NotFetched;
#[cfg(not(target_family = "wasm"))]
use crate::route::Route;

/// What was fetched of a file; none while it is on its way.
pub type Fetched<T> = Option<Result<Arc<T>, NotFetched>>;

/// A file that is fetched when it is first read. One type for all contents: each would bring its own code.
type File = ArcLocalResource<Result<Arc<dyn Any + Send + Sync>, NotFetched>>;

/// A handle on everything that was fetched, by the files' names.
#[derive(Clone, Copy, Debug, Default)]
pub struct Content(StoredValue<LiteMap<String, File>>);

impl Content {
    /// Starts with a lesson that has been compiled already.
    pub fn of_lesson(scene: SceneId, lesson: Arc<AuthoredLesson>) -> Self {
        let (content, lesson) = (Content::default(), lesson as Arc<dyn Any + Send + Sync>);
        let file = File::new(move || std::future::ready(Ok(Arc::clone(&lesson))));
        content.0.write_value().insert(scene_file(scene), file);
        content
    }

    /// The one of the surrounding page.
    #[must_use]
    pub fn use_context() -> Self {
        use_context::<Content>().unwrap_or_default()
    }

    /// The scene's words; asks for them if nobody has.
    pub fn scene(self, scene: SceneId) -> Fetched<SceneText> {
        if scene.is_authored() {
            return Some(self.authored(scene)?.map(|lesson| Arc::clone(&lesson.text)));
        }
        self.get(&scene_file(scene))
    }

    /// What there is to do after the scene's beats; asks for it if nobody has.
    pub fn practice(self, scene: SceneId) -> Fetched<PracticeText> {
        if scene.is_authored() {
            return Some(self.authored(scene)?.map(|lesson| Arc::clone(&lesson.practice)));
        }
        self.get(&practice_file(scene))
    }

    fn authored(self, scene: SceneId) -> Fetched<AuthoredLesson> {
        let file = self.file(&scene_file(scene), unpacked::<SceneText>).get()?;
        Some(file.and_then(|held| held.downcast().map_err(|_| NotFetched(scene.name().to_owned()))))
    }

    /// The rules' source text; asks for it if nobody has.
    pub fn rules(self) -> Fetched<Vec<RuleText>> {
        self.get(RuleText::FILE)
    }

    /// Waits for a file that has been requested.
    pub async fn arrival(self, name: &str) {
        if let Some(file) = self.0.with_value(|files| files.get(name).cloned()) {
            drop(file.await);
        }
    }

    /// The file; asks for it if nobody has.
    pub fn get<T: DeserializeOwned + Send + Sync + 'static>(self, name: &str) -> Fetched<T> {
        // A page that is rendered at build time does not wait.
        #[cfg(not(target_family = "wasm"))]
        if let Some(bytes) = super::packed::file(name) {
            return Some(crate::fetch::read(name, bytes).map(Arc::new));
        }
        let file = self.file(name, unpacked::<T>).get()?;
        // A name stands for one type.
        Some(file.and_then(|held| held.downcast().map_err(|_| NotFetched(name.to_owned()))))
    }

    fn file(self, name: &str, unpacked: Unpacked) -> File {
        let known = self.0.with_value(|files| files.get(name).cloned());
        known.unwrap_or_else(|| {
            let wanted = name.to_owned();
            let file = File::new(move || {
                let name = wanted.clone();
                async move {
                    let scene = name.strip_suffix(".bin").and_then(SceneId::from_slug);
                    match scene.filter(|it| it.is_authored()) {
                        Some(lesson) => authored::load(lesson).await,
                        None => unpacked(&name, &crate::fetch::fetch(&name).await?),
                    }
                }
            });
            self.0.write_value().insert(name.to_owned(), file.clone());
            file
        })
    }

    /// Asks once more for a file that was asked for.
    pub fn ask_again(self, name: &str) {
        self.0.with_value(|files| files.get(name).map(File::refetch));
    }
}

type Unpacked = fn(&str, &[u8]) -> Result<Arc<dyn Any + Send + Sync>, NotFetched>;

fn unpacked<T: DeserializeOwned + Send + Sync + 'static>(
    name: &str,
    bytes: &[u8],
) -> Result<Arc<dyn Any + Send + Sync>, NotFetched> {
    crate::fetch::read::<T>(name, bytes).map(|file| Arc::new(file) as Arc<dyn Any + Send + Sync>)
}

/// The file that a page needs before it can be shown.
#[cfg(not(target_family = "wasm"))]
#[must_use]
pub fn file_for(route: &Route) -> Option<String> {
    match route {
        Route::Incidents { .. } => Some(kafka_lab_content::incidents::FILE.to_owned()),
        Route::Scene { scene, .. } if *scene != SceneId::CANVAS => Some(scene_file(*scene)),
        _ => None,
    }
}

fn scene_file(scene: SceneId) -> String {
    SceneText::file(scene.entry().slug)
}

fn practice_file(scene: SceneId) -> String {
    PracticeText::file(scene.entry().slug)
}

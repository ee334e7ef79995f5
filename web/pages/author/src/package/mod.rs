//! Makes a SCORM package of what a teacher chooses. It uses the lesson compiler, so call it only from a chunk.

mod builder;
mod download;
#[path = "../../../../content/package.rs"]
mod words;

use kafka_lab_content::catalogue::Item;
use kafka_lab_content::lesson::{Document, Problem, Runs};
use leptos::prelude::*;

pub(crate) use self::builder::builder;
use self::download::{Course, download_button};
use web_platform::route::Route;

fn lesson_items(lesson: &Document) -> Result<Vec<Item>, Problem> {
    Ok(Item::of_lesson(&lesson.to_slug(), &lesson.compile(&mut Runs::default())?.text))
}

/// A section of the Share dialog for the teacher's lesson at `route`.
pub(crate) fn lesson_section(route: &Route) -> AnyView {
    let Route::Scene { scene, .. } = *route else { return ().into_any() };
    let course = move || {
        let lesson = Document::from_slug(scene.entry().slug)?;
        Ok(Course { title: lesson.setting("title"), completion: 0, seed: 1, items: lesson_items(&lesson)? })
    };
    view! {
        <section>
            <h3>{words::GRADEBOOK}</h3>
            <p class="note">{words::LESSON_NOTE}</p>
            {download_button(move || course().map_err(|problem: Problem| problem.to_string()))}
        </section>
    }
    .into_any()
}

//! Reads the repository's content and packs it into the files that the app fetches.
//!
//! Scenes go through the content compiler (`web/compiler`). The rest only makes sense inside the repository: the rules'
//! source text, the example log files, and the results of comparing the lab with a real Kafka.

mod answers;
mod cache;
mod canvas;
mod catalogue;
mod clients;
mod conformance;
mod disk;
mod examples;
mod fs;
mod incidents;
mod rules;
mod scenes;
mod search;

use std::collections::BTreeMap;
use std::path::Path;

pub use cache::Cache;
use kafka_lab_content::answers::Answers;
use kafka_lab_content::glossary::{Glossary, GlossaryText};
use kafka_lab_content::model::{CanvasText, PracticeText, RuleText, SceneText};
use kafka_lab_content::review::ReviewText;
use kafka_lab_content::search::Index;
use kafka_lab_content::shop::{OpeningDay, Shops};
use serde::Serialize;

/// Packed files by name, such as `02.bin`.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Packs all content of the repository at `root`.
///
/// # Errors
/// The first mistake in the content, with the file that it is in.
pub fn pack(root: &Path, cache: &Cache) -> Result<Files, String> {
    let content = root.join("web/content");
    let mut scenes = scenes::read(&content, &root.join("core/crates/parts/starts"), cache)?;
    let path = content.join("glossary.toml");
    let glossary: Glossary = disk::read_toml(&path)?;
    let definitions = glossary.compile(&scenes).map_err(|error| format!("{}: {error}", path.display()))?;
    scenes.iter_mut().for_each(|scene| glossary.mark(scene));
    let canvas = canvas::read(&content, &root.join("core/crates/design/briefs"), &scenes)?;
    let answers = answers::read(&content)?;
    let incidents = incidents::read(&content, &scenes, &incidents::targets(&scenes, &canvas, &answers)?)?;
    let (errors, tutorials) = (incidents::read_errors(&content)?, clients::read(&content)?);
    let synonyms = glossary.synonyms();
    let compiled = search::Compiled {
        scenes: &scenes,
        glossary: &definitions,
        incidents: &incidents,
        errors: &errors,
        canvas: &canvas,
        tutorials: &tutorials,
        answers: &answers,
    };
    let mut files = Files::from([
        (Answers::FILE.to_owned(), encode(&answers)?),
        (RuleText::FILE.to_owned(), encode(&rules::read(root, cache)?)?),
        (kafka_lab_content::examples::FILE.to_owned(), encode(&examples::read(root)?)?),
        (kafka_lab_content::conformance::FILE.to_owned(), encode(&conformance::read(root, cache)?)?),
        (CanvasText::FILE.to_owned(), encode(&canvas)?),
        (kafka_lab_content::incidents::FILE.to_owned(), encode(&incidents)?),
        (kafka_lab_content::clients::FILE.to_owned(), encode(&tutorials)?),
        (kafka_lab_content::incidents::ERRORS_FILE.to_owned(), encode(&errors)?),
        (Shops::FILE.to_owned(), encode(&disk::read_toml::<Shops>(&content.join("shop.toml"))?)?),
        (OpeningDay::FILE.to_owned(), encode(&disk::read_toml::<OpeningDay>(&content.join("opening-day.toml"))?)?),
        (GlossaryText::FILE.to_owned(), encode(&definitions)?),
        (Index::FILE.to_owned(), encode(&search::lab(&content, &compiled, &synonyms)?)?),
        (Index::MANUAL_FILE.to_owned(), encode(&search::manual(&root.join("docs"), &synonyms, cache)?)?),
        (ReviewText::FILE.to_owned(), encode(&ReviewText::new(&scenes, canvas::titles(&canvas)?))?),
    ]);
    files.insert(kafka_lab_content::catalogue::FILE.to_owned(), catalogue::json(&scenes, &canvas, &incidents)?);
    for scene in &scenes {
        let slug = &scene.text.slug;
        files.insert(SceneText::file(slug), encode(&scene.text)?);
        if let Some(practice) = &scene.practice {
            files.insert(PracticeText::file(slug), encode(practice)?);
        }
    }
    Ok(files)
}

/// Postcard has no field names, so its decoder adds little code to the app.
fn encode(value: &impl Serialize) -> Result<Vec<u8>, String> {
    postcard::to_vec(value).map_err(|error| error.to_string())
}

//! The briefs of the design canvas, and the cards that it quotes. Briefs stay TOML, because readers can edit them.

use std::collections::BTreeMap;
use std::path::Path;

use kafka_lab_content::Scene;
use kafka_lab_content::glossary::StepLink;
use kafka_lab_content::model::CanvasText;
use serde::Deserialize;

use crate::disk;

pub(crate) fn read(content: &Path, briefs: &Path, scenes: &[Scene]) -> Result<CanvasText, String> {
    let briefs = read_briefs(briefs)?;
    let cards =
        scenes.iter().filter_map(|scene| Some((scene.text.slug.clone(), scene.practice.as_ref()?.card.clone())));
    Ok(CanvasText { briefs, cards: cards.collect(), lessons: lessons(&content.join("settings.toml"), scenes)? })
}

/// Each slug and source. A file's name has its place in the order, and then its slug: `05-payments.toml`.
fn read_briefs(folder: &Path) -> Result<Vec<(String, String)>, String> {
    let mut briefs = Vec::new();
    for path in disk::list(folder, 1)? {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if let Some((_, slug)) = name.strip_suffix(".toml").and_then(|stem| stem.split_once('-')) {
            briefs.push((slug.to_owned(), disk::read_text(&path)?));
        }
    }
    Ok(briefs)
}

fn lessons(path: &Path, scenes: &[Scene]) -> Result<Vec<(String, StepLink)>, String> {
    let steps: BTreeMap<String, String> = disk::read_toml(path)?;
    let links = steps.into_iter().map(|(setting, step)| Ok((setting, StepLink::resolve(&step, scenes)?)));
    links.collect::<Result<_, String>>().map_err(|error| format!("{}: {error}", path.display()))
}

/// Each brief's slug and title.
pub(crate) fn titles(canvas: &CanvasText) -> Result<Vec<(String, String)>, String> {
    #[derive(Deserialize)]
    struct Heading {
        title: String,
    }
    let title = |(slug, source): &(String, String)| {
        let Heading { title } = toml::from_str(source).map_err(|error| format!("brief {slug}: {error}"))?;
        Ok((slug.clone(), title))
    };
    canvas.briefs.iter().map(title).collect()
}

//! Builds the index for the site's search.

use std::path::Path;

use kafka_lab_content::Scene;
use kafka_lab_content::glossary::GlossaryText;
use kafka_lab_content::incidents::Incident;
use kafka_lab_content::model::CanvasText;
use kafka_lab_content::search::Index;
use toml::{Table, Value};

use crate::scenes;

pub(crate) fn index(
    content: &Path,
    scenes: &[Scene],
    glossary: &GlossaryText,
    incidents: &[Incident],
    canvas: &CanvasText,
) -> Result<Index, String> {
    let mut index = Index::default();
    scenes.iter().filter(|scene| scenes::is_taught(&scene.text.slug)).for_each(|scene| index.add_scene(scene));
    for (topics, step) in crate::canvas::lessons(&content.join("topics.toml"), scenes)? {
        index.add_topics(&step, &topics);
    }
    index.add_glossary(glossary);
    incidents.iter().for_each(|incident| index.add_incident(incident));
    canvas.lessons.iter().for_each(|(setting, step)| index.add_keywords(step, setting));
    for (slug, source) in &canvas.briefs {
        let mut brief: Table = toml::from_str(source).map_err(|error| format!("{slug}: {error}"))?;
        let [title, lead] = ["title", "lead"].map(|key| brief.remove(key).as_ref().map(strings).unwrap_or_default());
        index.add_brief(slug, &title, &lead, strings(&Value::Table(brief)));
    }
    Ok(index)
}

fn strings(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(strings).collect::<Vec<_>>().join(" "),
        Value::Table(table) => table.values().map(strings).collect::<Vec<_>>().join(" "),
        _ => String::new(),
    }
}

//! Lists everything in the course that can be graded, in the course's order.

use kafka_lab_content::Scene;
use kafka_lab_content::catalogue::{Item, Kind};
use kafka_lab_content::model::CanvasText;

use crate::{canvas, scenes};

pub(crate) fn json(scenes: &[Scene], canvas: &CanvasText) -> Result<Vec<u8>, String> {
    let lessons = scenes.iter().map(|scene| &scene.text).filter(|text| scenes::is_in_course(&text.slug));
    let mut items: Vec<_> = lessons.flat_map(|text| Item::of_lesson(&text.slug, text)).collect();
    items.extend(canvas::titles(canvas)?.iter().map(|(slug, title)| Item::new(Kind::Brief, "09", slug, title)));
    serde_json::to_vec(&items).map_err(|error| error.to_string())
}

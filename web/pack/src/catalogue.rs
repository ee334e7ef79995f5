//! Lists everything that can be graded, in the course's order.

use kafka_lab_content::Scene;
use kafka_lab_content::catalogue::{Item, Kind};
use kafka_lab_content::incidents::Incident;
use kafka_lab_content::model::CanvasText;

use crate::{canvas, scenes};

pub(crate) fn json(scenes: &[Scene], canvas: &CanvasText, incidents: &[Incident]) -> Result<Vec<u8>, String> {
    let lessons = scenes.iter().map(|scene| &scene.text).filter(|text| scenes::is_taught(&text.slug));
    let mut items: Vec<_> = lessons.flat_map(|text| Item::of_lesson(&text.slug, text)).collect();
    items.extend(canvas::titles(canvas)?.iter().map(|(slug, title)| Item::new(Kind::Brief, "09", slug, title)));
    let drills = incidents.iter().filter_map(|incident| incident.drill.as_ref());
    items.extend(drills.map(|drill| Item::new(Kind::Drill, "drills", &drill.slug, &drill.title)));
    serde_json::to_vec(&items).map_err(|error| error.to_string())
}

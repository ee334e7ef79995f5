//! A design as one entry per field, named `canvas.<design>.<field>`. Attempts have this form, as do progress files of
//! version 1 and the storage of releases up to 81ff04e5.

use litemap::LiteMap;

use super::SavedDesign;
use crate::storage::Keep;

const PREFIX: &str = "canvas.";
/// An embed's best score belongs to the brief, so it is no field of a design.
const BEST_SCORE: &str = "best";

pub fn best_score_key(brief: &str) -> String {
    format!("{PREFIX}{brief}.{BEST_SCORE}")
}

/// The design's name and the field, if this is the key of one.
pub(crate) fn parse_key(key: &str) -> Option<(&str, &str)> {
    key.strip_prefix(PREFIX)?.split_once('.').filter(|(_, field)| *field != BEST_SCORE)
}

pub fn entries(name: &str, design: &SavedDesign) -> Vec<(String, String)> {
    design.fields().map(|(field, value)| (format!("{PREFIX}{name}.{field}"), value.to_owned())).collect()
}

/// The designs among these keys, by name, each with the time of its last change. `read` gives a value and its time.
pub(crate) fn assemble(
    keys: &[String],
    read: &dyn Fn(&str) -> Option<(String, u64)>,
) -> LiteMap<String, (SavedDesign, u64)> {
    let mut designs = LiteMap::<String, (SavedDesign, u64)>::new();
    for key in keys {
        if let Some((name, field)) = parse_key(key)
            && let Some((value, saved_ms)) = read(key)
        {
            let (design, latest_ms) = designs.remove(name).unwrap_or_default();
            designs.insert(name.to_owned(), (design.with(field, &value), latest_ms.max(saved_ms)));
        }
    }
    designs
}

pub(crate) fn delete(keep: Keep, name: &str) {
    let is_field = |key: &&String| parse_key(key).is_some_and(|(design, _)| design == name);
    keep.names().iter().filter(is_field).for_each(|key| keep.delete(key));
}

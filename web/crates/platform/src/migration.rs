//! Moves work from the names under which it was once stored to today's. Nothing else knows those names.

use crate::course::SceneId;
use crate::designs::{first_available, flat, key};
use crate::progress::{Attempt, attempt_key};
use crate::storage::{Area, Keep};

/// Two lists for the whole course, such as `02 04` and `02/repair 09/payments`.
const FINISHED: &str = "finished";
const SOLVED: &str = "solved";

/// Call it when a storage has been opened, or filled from an attempt.
pub fn migrate(keep: Keep) {
    split_course_lists(keep);
    join_flat_designs(keep);
}

/// Gives each scene in the lists an attempt, unless it has one. The lists stay until the storage has taken all of them.
fn split_course_lists(keep: Keep) {
    let [finished, solved] = [FINISHED, SOLVED].map(|name| keep.read(name));
    if finished.is_none() && solved.is_none() {
        return;
    }
    let (finished, solved) = (finished.unwrap_or_default(), solved.unwrap_or_default());
    let mut is_stored = true;
    for scene in SceneId::all() {
        let (name, attempt) = (attempt_key(scene), attempt_in_lists(scene.entry().slug, &finished, &solved));
        if !attempt.is_empty() && keep.read(&name).is_none() {
            keep.restore(&name, &attempt.to_string(), 0);
        }
        is_stored &= !keep.is_pending(&name);
    }
    if is_stored {
        keep.delete(FINISHED);
        keep.delete(SOLVED);
    }
}

fn attempt_in_lists(slug: &str, finished: &str, solved: &str) -> Attempt {
    let solved = solved.split(' ').filter_map(|path| path.strip_prefix(slug)?.strip_prefix('/'));
    Attempt {
        is_finished: finished.split(' ').any(|other| other == slug),
        solved: solved.map(str::to_owned).collect(),
        ..Attempt::default()
    }
}

/// Stores each flat design as one entry. Its old entries are only deleted once the new one has been read back.
fn join_flat_designs(keep: Keep) {
    let keys = keep.names();
    let shared = flat::assemble(&keys, &|key| Some((keep.read_from(Area::Shared, key)?, keep.saved_ms(key))));
    // This tab may have a version of its own, which becomes a second design.
    for (name, own) in flat::assemble(&keys, &|key| Some((keep.read(key)?, keep.saved_ms(key)))) {
        if keep.is_pending(&key(&name)) {
            continue;
        }
        let mut is_stored = true;
        for (design, saved_ms) in shared.get(&name).into_iter().chain([&own]) {
            let text = design.to_string();
            let key = first_available(&key(&name), |key| keep.read(key).is_none_or(|stored| stored == text));
            keep.restore(&key, &text, *saved_ms);
            is_stored &= keep.read_from(Area::Shared, &key) == Some(text);
        }
        if is_stored {
            flat::delete(keep, &name);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scene_only_takes_its_own_entries_from_the_lists() {
        let migrated = |slug| attempt_in_lists(slug, "02a 04", "02/repair 02a/twice").to_string();
        assert_eq!(["02", "02a", "05"].map(migrated), ["2 solved:repair", "2 finished solved:twice", "2"]);
    }
}

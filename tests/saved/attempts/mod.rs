//! Links, embeds and attempts name steps by their ids.

use std::collections::BTreeMap;

/// Its address leads to another lesson, as the tests of `Route` check.
const MOVED: (&str, &str) = ("07", "stuck");

#[test]
fn every_released_step_still_exists() {
    let steps = |file| serde_json::from_str::<BTreeMap<String, String>>(&super::sample(file)).unwrap();
    for (scene, ids) in ["attempts/steps-e5477b67.json", "attempts/steps-81ff04e5.json"].into_iter().flat_map(steps) {
        let read = |file| std::fs::read_to_string(format!("../web/content/{scene}/{file}")).unwrap();
        // All of a scene's myths make up one step.
        let text = ["prose.md", "practice.md"].map(read).concat().replace("{#myth-", "{#myths ");
        // The compiler gives every scene a card.
        for id in ids.split(' ').filter(|id| *id != "card" && (scene.as_str(), *id) != MOVED) {
            assert!(['}', ' '].iter().any(|end| text.contains(&format!("{{#{id}{end}"))), "{scene}/{id} is gone");
        }
    }
}

//! Links, embeds and attempts name steps by their ids.

use std::collections::BTreeMap;

#[test]
fn every_released_step_still_exists() {
    let released: BTreeMap<String, String> = serde_json::from_str(&super::sample("e5477b67/steps.json")).unwrap();
    for (scene, ids) in released {
        let read = |file| std::fs::read_to_string(format!("../web/content/{scene}/{file}")).unwrap();
        // All of a scene's myths make up one step.
        let text = ["prose.md", "practice.md"].map(read).concat().replace("{#myth-", "{#myths ");
        // The compiler gives every scene a card.
        for id in ids.split(' ').filter(|id| *id != "card") {
            assert!(['}', ' '].iter().any(|end| text.contains(&format!("{{#{id}{end}"))), "{scene}/{id} is gone");
        }
    }
}

//! Each scene's shop gains its part, does no harm before its trouble, and then shows what its caption says.

use kafka_lab_content::shop::{Shop, Shops};
use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::ensemble::{Judgement, Playthrough};
use kafka_lab_view::cluster::Health;

use super::{assert_legible, assert_played_whole, finish, first_levels, real_seconds};
use crate::content_tests::file;
use web_platform::content::SceneText;
use web_platform::course::SceneId;
use web_shop::lineup::Lineup;
use web_shop::replay::{Picture, Replay, Scope};

fn shows_trouble(scene: &str, Picture { frame, counts, .. }: &Picture) -> bool {
    let mut readers = frame.state.groups.iter().flat_map(|group| &group.members);
    let mut logs = frame.state.brokers.iter().flat_map(|broker| &broker.replicas);
    match scene {
        "01a" => readers.any(|reader| reader.node.health == Health::Crashed),
        "02" | "03" | "04" => counts.pending > 2 && frame.state.brokers.iter().any(|it| it.node.health != Health::Up),
        "02a" | "06" => readers.any(|reader| reader.backlog.records > 10),
        "04a" => counts.lost == 1,
        "05" => logs.any(|log| log.partition.topic.as_str() == "prices" && log.tail.len() > 9),
        "05a" => logs.any(|log| log.tail.iter().any(|cell| cell.diverged)),
        "07" => counts.duplicated > 0,
        _ => false,
    }
}

fn check(shop: &Shop, scene: SceneId, lineup: Lineup) {
    let mut playthrough = Playthrough::new(&shop.script.scenario(), &lineup.compile().unwrap());
    let run = finish(|| playthrough.step());
    assert_played_whole(&shop.script, &run);
    let scope = Scope { scene, terms: file::<SceneText>(&SceneText::file(&shop.scene)).terms() };
    let (replay, mut runs) = Replay::new(&shop.script, Judgement { run, harm: None, blamed: vec![] }, lineup, scope);
    assert!(real_seconds(&replay) <= 30.0, "{scene}");
    assert_eq!(replay.trouble_ms.is_some(), shop.trouble.is_some(), "{scene}");
    let calm_ms = replay.trouble_ms.unwrap_or(replay.end_ms);
    let calm: Vec<_> = (0..calm_ms).step_by(400).chain([calm_ms]).map(|ms| replay.picture(&mut runs, ms)).collect();
    let last = calm.last().unwrap();
    assert_eq!([last.counts.lost, last.counts.duplicated, last.counts.skipped, last.counts.failed], [0; 4], "{scene}");
    assert!(shop.scene != "02" || last.pins.iter().any(|pin| pin.badge.text == "ada 60"), "the table isn't drawn");
    for part in Part::ALL {
        let pin = |picture: &Picture| picture.pins.iter().find(|pin| pin.id == Some(part as usize)).cloned();
        assert_eq!(pin(last).is_some(), scope.includes(part), "{scene} {part:?}");
        if part.scene() == shop.scene {
            assert!(pin(&calm[0]).is_none() && calm.iter().filter_map(pin).any(|it| it.badge.is_lit), "{scene}");
        }
    }
    let end = replay.picture(&mut runs, replay.end_ms);
    [&calm[0], last, &end].into_iter().for_each(assert_legible);
    assert!(!last.frame.state.producers[0].connections.is_empty(), "{scene}: checkout has no wire");
    let troubles = [last, &end].map(|it| shows_trouble(&shop.scene, it));
    assert_eq!(troubles, [false, shop.trouble.is_some()], "{scene}");
}

#[test]
fn every_scene_ends_in_a_shop_that_has_grown() {
    let (Shops { shops }, own) = (file(Shops::FILE), first_levels());
    for scene in SceneId::course().filter(|scene| *scene != SceneId::CANVAS) {
        let shop = shops.iter().find(|shop| shop.scene == scene.name()).unwrap();
        [Lineup::default(), own.clone()].into_iter().for_each(|lineup| check(shop, scene, lineup));
    }
}

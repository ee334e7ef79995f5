//! Each scene's shop gains its part, survives the previous trouble, and then shows what its own trouble's caption says.

use kafka_lab_content::shop::{Shop, Shops};
use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::ensemble::{Judgement, Playthrough};
use kafka_lab_picture::cluster::Health;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;

use super::{assert_legible, assert_played_whole, finish, first_levels, real_seconds};
use crate::content_tests::file;
use web_drawing::pictures::cluster::folded;
use web_drawing::pictures::cluster::legibility::{assert_legible_at, records_in_view};
use web_platform::content::SceneText;
use web_platform::course::SceneId;
use web_shop::lineup::Lineup;
use web_shop::replay::{Picture, Replay, Scope};

/// The picture of an ending in a window of 390 × 664.
const PHONE_BOX: (f64, f64) = (390.0, 356.0);

fn shows_trouble(scene: &str, Picture { frame, counts, .. }: &Picture) -> bool {
    let mut readers = frame.state.groups.iter().flat_map(|group| &group.members);
    let mut logs = frame.state.brokers.iter().flat_map(|broker| &broker.replicas);
    match scene {
        "01a" | "06" => readers.any(|reader| reader.node.health == Health::Crashed),
        "02" | "03" | "04" => counts.pending > 2 && frame.state.brokers.iter().any(|it| it.node.health != Health::Up),
        "02a" => readers.any(|reader| reader.backlog.records > 10),
        "04a" => counts.lost == 1,
        "05" => logs.any(|log| log.partition.topic.as_str() == "prices" && log.tail.len() > 9),
        "05a" => logs.any(|log| log.tail.iter().any(|cell| cell.diverged)),
        "07" => counts.duplicated > 0,
        _ => false,
    }
}

/// How many brokers, controllers, replicas and programs are drawn.
fn size(Picture { frame, .. }: &Picture) -> [usize; 4] {
    let state = &frame.state;
    let replicas = state.brokers.iter().map(|broker| broker.replicas.len()).sum();
    [state.brokers.len(), state.controllers.len(), replicas, state.clients().count()]
}

/// On a phone it is whole, and has records of the topic that its caption is about.
fn assert_shows_its_log(Picture { frame, pins, .. }: &Picture) {
    let logs = || frame.state.brokers.iter().flat_map(|broker| &broker.replicas);
    let is_named = |topic: &&str| {
        frame.caption.contains(topic.trim_end_matches('s')) && logs().any(|log| log.partition.topic.as_str() == *topic)
    };
    let topic = ["prices", "receipts"].into_iter().find(is_named).unwrap_or("orders");
    let drawn = folded(frame, pins, PHONE_BOX);
    let records = records_in_view(&drawn, pins, PHONE_BOX);
    assert!(records.get(topic).is_some_and(|records| *records >= 4), "{records:?} under “{}”", frame.caption);
    assert_legible_at(&drawn, pins, &[PHONE_BOX]);
}

/// Returns the first picture and the last.
fn check(shop: &Shop, previous: Option<&Shop>, scene: SceneId, lineup: Lineup) -> [Picture; 2] {
    let mut playthrough = Playthrough::new(&shop.script.script(), &lineup.compile().unwrap());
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
    let troubled = (calm_ms..replay.end_ms).step_by(800).map(|ms| replay.picture(&mut runs, ms));
    for picture in calm.iter().cloned().chain(troubled).chain([end.clone()]) {
        assert_shows_its_log(&replay.for_phone(picture));
    }
    assert!(!last.frame.state.producers[0].connections.is_empty(), "{scene}: checkout has no wire");
    let troubles = [last, &end].map(|it| shows_trouble(&shop.scene, it));
    assert_eq!(troubles, [false, shop.trouble.is_some()], "{scene}");
    assert!(previous.is_none_or(|previous| !shows_trouble(&previous.scene, last)), "{scene} hasn't recovered");
    [calm[0].clone(), end]
}

#[test]
fn every_scene_ends_in_a_shop_that_has_grown() {
    let (Shops { shops }, own) = (file(Shops::FILE), first_levels());
    let (mut previous, mut seen) = (None, [0; 4]);
    for scene in SceneId::course().filter(|scene| *scene != SceneId::CANVAS) {
        let shop = shops.iter().find(|shop| shop.scene == scene.name()).unwrap();
        check(shop, previous, scene, own.clone());
        let [first, last] = check(shop, previous, scene, Lineup::default()).each_ref().map(size);
        let lesson = Run::play(&Script::parse(&file::<SceneText>(&SceneText::file(&shop.scene)).script).script);
        seen[0] = seen[0].max(lesson.end().brokers.len());
        assert!(first.iter().zip(seen).all(|(now, before)| *now >= before), "{scene}: {first:?} after {seen:?}");
        (previous, seen) = (Some(shop), std::array::from_fn(|index| first[index].max(last[index])));
    }
}

#[test]
fn every_shop_meets_the_previous_trouble_before_its_own() {
    let Shops { shops } = file(Shops::FILE);
    let halves = |shop: &Shop| {
        let script = &shop.script.0;
        let (calm, trouble) = script.split_once("mark trouble").unwrap_or((script, ""));
        (calm.to_owned(), trouble.to_owned())
    };
    for (previous, shop) in shops.iter().zip(&shops[1..]) {
        // A transaction can't take back a parcel, so in 08 it is billing that crashes.
        let victim = if shop.scene == "08" { "billing-1" } else { "packing-2" };
        let (trouble, calm) = (halves(previous).1.replace("packing-2", victim), halves(shop).0);
        let starting = |verbs: &[&str]| -> Vec<&str> {
            trouble.lines().filter(|line| verbs.iter().any(|verb| line.starts_with(verb))).collect()
        };
        let faults = starting(&["crash", "hold"]);
        let causes = if faults.is_empty() { starting(&["traffic"]) } else { faults };
        assert_eq!(causes.is_empty(), previous.trouble.is_none(), "{}", previous.scene);
        assert!(causes.iter().all(|cause| calm.lines().any(|line| line == *cause)), "{}: {causes:?}", shop.scene);
    }
}

//! Checks the glossary and the last page against the compiled scenes.

use kafka_lab_content::glossary::{Body, GlossaryText};
use kafka_lab_content::search::Index;
use kafka_lab_picture::frame::Term;
use serde::de::DeserializeOwned;

use web_platform::content::{Block, Inline, SceneText, packed};
use web_platform::course::{SceneId, words};
use web_platform::route::Route;

fn file<T: DeserializeOwned>(name: &str) -> T {
    postcard::from_bytes(packed::file(name).unwrap()).unwrap()
}

#[test]
fn every_term_on_a_stage_is_defined() {
    let glossary: GlossaryText = file(GlossaryText::FILE);
    let names = glossary.0.iter().flat_map(|entry| entry.spellings.iter().chain([&entry.name]));
    let names: Vec<String> = names.map(|name| name.split(" (").next().unwrap().to_lowercase()).collect();
    // The tape is a way of drawing the metadata log, not a word that readers see.
    for term in Term::ALL.into_iter().filter(|term| *term != Term::MetadataTape) {
        assert!(names.iter().any(|name| name == term.name()), "{term:?}");
    }
}

#[test]
fn every_term_introduced_in_italics_is_defined() {
    const LABELS_AND_STRESS: [&str; 5] = ["active", "open", "idle", "done", "at least"];
    let scenes = SceneId::lessons().skip(1).map(|scene| file::<SceneText>(&SceneText::file(scene.entry().slug)));
    let pieces = scenes.flat_map(|scene| scene.beats).flat_map(|beat| [beat.text, beat.after].concat());
    let spans = pieces.flat_map(|piece| piece.blocks).flat_map(|block| match block {
        Block::Paragraph(spans) => spans,
        Block::List(items) => items.concat(),
    });
    let unmarked =
        spans.filter(|span| matches!(span, Inline::Emphasis(_)) && !LABELS_AND_STRESS.contains(&span.text()));
    assert_eq!(unmarked.collect::<Vec<_>>(), []);
}

#[test]
fn every_link_leads_to_a_step_or_a_page() {
    let definitions = file::<GlossaryText>(GlossaryText::FILE).0.into_iter().filter_map(|entry| match entry.body {
        Body::Definition(_, link) => Some(format!("#/{}/{}", link.scene, link.step)),
        Body::Meanings(_) => None,
    });
    for address in definitions.chain(words::SUGGESTIONS.map(|(address, ..)| address.to_owned())) {
        match Route::parse(&address) {
            Route::Scene { scene, beat: Some(step), .. } if scene != SceneId::CANVAS => {
                let text: SceneText = file(&SceneText::file(scene.entry().slug));
                assert!(text.beats.iter().any(|beat| beat.id == step), "{address}");
            }
            route => assert!(!matches!(route, Route::Unknown { .. }), "{address}"),
        }
    }
}

#[test]
fn a_search_puts_the_best_match_first() {
    let glossary: GlossaryText = file(GlossaryText::FILE);
    let first = |query: &str| glossary.search(query).first().map(|entry| entry.id.as_str());
    assert_eq!([" High-water mark", "epochs", "xyzzy"].map(first), [Some("high-watermark"), Some("epoch"), None]);
    for entry in &glossary.0 {
        assert_eq!(first(&entry.id), Some(entry.id.as_str()));
    }
    assert_eq!(glossary.search("").len(), glossary.0.len());
}

#[test]
fn a_search_has_the_right_step_or_drill_among_its_first_three_results() {
    let index: Index = file(Index::FILE);
    let log_line = "[2026-01-05 10:12:01,345] WARN [Producer clientId=checkout] Got error produce response with \
        correlation id 57 on topic-partition orders-0, retrying (2147483646 attempts left). Error: NOT_ENOUGH_REPLICAS \
        (org.apache.kafka.clients.producer.internals.Sender)";
    let cases = [
        ("max poll", "#/drills/repeated-work"),
        ("max.poll.interval.ms", "#/failing-work/pause"),
        ("dead letter", "#/drills/late-invoices"),
        ("NOT_ENOUGH_REPLICAS", "#/05/"),
        ("NotEnoughReplicasException", "#/drills/failing-writes"),
        (log_line, "#/incidents/not-enough-replicas"),
        ("tombstone", "#/05a/delete"),
        ("Outbox", "#/09/outbox"),
    ];
    for (query, wanted) in cases {
        let found: Vec<_> = index.search(query).iter().take(3).map(|it| it.address.clone()).collect();
        assert!(found.iter().any(|address| address.starts_with(wanted)), "{query}: {found:?}");
    }
    assert_eq!([index.search("").len(), index.search("xylophone").len()], [0, 0]);
}

#[test]
fn a_newcomers_words_find_the_step_that_teaches_them_even_with_a_typo() {
    let index: Index = file(Index::FILE);
    let addresses = |query| Vec::from_iter(index.search(query).into_iter().map(|found| found.address.as_str()));
    assert_eq!(addresses("ordering")[0], "#/03/order");
    let duplicated = addresses("why are messages duplicated");
    assert!(["#/02a/crash", "#/08/sequence"].iter().all(|step| duplicated[..3].contains(step)), "{duplicated:?}");
    for (typo, word) in [("rebalnce", "rebalance"), ("tombstnoe", "tombstone"), ("high watermork", "high watermark")] {
        assert_eq!(addresses(typo)[..3], addresses(word)[..3]);
    }
}

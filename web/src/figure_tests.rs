//! Every step works as a figure, with an author's names, and its HTML keeps their text as text.

use std::sync::Arc;

use kafka_lab_content::figure::Staging;
use leptos::prelude::Owner;

use crate::gallery::{gallery, with_stills};
use web_platform::content::{Content, SceneText};
use web_platform::course::SceneId;
use web_widgets::figure::{FigureCode, FigureOptions, FigureSource};

const SCRIPT: &str = "version 4
cluster brokers=3
topic rides partitions=1 replication.factor=3
wait 200
producer taxi
send taxi key=cab7 value=start
wait 1s";

fn text_of(scene: SceneId) -> Option<Arc<SceneText>> {
    Owner::new().with(|| Content::default().scene(scene))?.ok()
}

fn with_names(names: &str) -> FigureOptions {
    FigureOptions { staging: Staging { names: names.into(), ..Staging::default() }, ..FigureOptions::default() }
}

/// What is written in a picture.
fn labels(svg: &str) -> Vec<&str> {
    svg.split("</text>").filter_map(|before| before.rsplit_once('>')).map(|(_, label)| label).collect()
}

#[test]
fn a_renamed_broker_has_its_name_in_every_step() {
    let mut numbered = Vec::new();
    for (scene, text) in SceneId::all().filter_map(|scene| Some((scene, text_of(scene)?))) {
        let sample = if std::env::var_os("LAB_FULL").is_some() { 1 } else { 4 };
        for step in text.beats.iter().skip(1).step_by(sample) {
            let source = FigureSource::Step { scene, text: Arc::clone(&text), step: step.id.clone() };
            let still = FigureCode::new(&source, &with_names("broker 1=London")).unwrap().still;
            // The metadata log's records keep their own text.
            let drawn = Some(labels(&still.svg)).filter(|labels| !labels.contains(&"metadata log"));
            let texts = drawn.into_iter().flatten().chain([still.description.as_str()]);
            let found = texts.filter(|text| text.to_lowercase().contains("broker 1"));
            numbered.extend(found.map(|text| format!("{scene}/{}: {text}", step.id)));
        }
    }
    assert_eq!(numbered, Vec::<String>::new());
}

#[test]
fn a_renamed_topic_has_its_name_in_the_cluster_view() {
    let mut options = with_names("rides=taxi trips");
    options.staging.view = "cluster".into();
    let still = FigureCode::new(&FigureSource::Script(SCRIPT.into()), &options).unwrap().still;
    assert!(labels(&still.svg).contains(&"taxi trips-0"), "{:?}", labels(&still.svg));
    assert!(!still.description.to_lowercase().contains("rides"), "{}", still.description);
}

#[test]
fn a_scripts_still_has_its_replicas_and_the_styles_that_they_need() {
    let code = FigureCode::new(&FigureSource::Script(SCRIPT.into()), &FigureOptions::default()).unwrap();
    let (svg, labels) = (&code.still.svg, labels(&code.still.svg));
    assert!(["broker 1", "broker 2", "broker 3", "taxi"].iter().all(|name| labels.contains(name)), "{labels:?}");
    assert_eq!(labels.iter().filter(|label| **label == "cab7").count(), 3);
    assert!(!svg.contains("__") && svg.contains(".cv-leading{") && !svg.contains(".cv-rebalancing"));
    for token in svg.split("var(").skip(1).filter_map(|rest| rest.split_once(')')).map(|(name, _)| name) {
        assert!(token.contains(',') || svg.contains(&format!("{token}:")), "{token} has no value");
    }
}

#[test]
fn an_authors_text_stays_text() {
    let options = FigureOptions { caption: "\"><b>".into(), ..with_names("broker 1=<i>'&") };
    let html = |script: String| {
        let code = FigureCode::new(&FigureSource::Script(script), &options).unwrap();
        code.html("https://lab.example/", &code.still.data_url())
    };
    let plain = html(SCRIPT.into());
    assert!(!plain.contains("<b>") && !plain.contains("<i>") && !plain.contains("\n\n") && plain.contains(SCRIPT));
    let closing = html(SCRIPT.replace("value=start", "value=\"</SCRIPT><b>\""));
    assert!(!closing.contains("<b>") && !closing.contains("text/plain") && closing.contains(" run=\""));
}

#[test]
fn the_gallery_has_every_lesson_and_a_still_for_each_figure() {
    let entries = gallery().unwrap().entries;
    for scene in SceneId::all().filter(|scene| ![SceneId::CANVAS, SceneId::TRACER].contains(scene)) {
        assert!(entries.html.contains(&format!("<kafka-lab figure scene=\"{scene}\"")), "{scene}");
    }
    assert_eq!(entries.html.matches("<kafka-lab ").count(), entries.stills.len());
    assert!(entries.stills.iter().all(|(name, _)| entries.html.contains(&format!("src=\"{name}\""))));
}

#[test]
fn a_pages_figures_get_stills_and_its_other_embeds_stay() {
    let other = r#"<kafka-lab scene="04"><a href="04/">Replication</a></kafka-lab>"#;
    let figure = r#"<kafka-lab figure script="rides.lab" names="broker 2=Dublin"><a href="./">Rides</a></kafka-lab>"#;
    let page = with_stills(&format!("{other}{figure}<p>"), &|_| Some(SCRIPT.into())).unwrap();
    assert!(page.html.starts_with(other) && page.html.ends_with("src=\"still-1.svg\"></a></kafka-lab><p>"));
    assert!(labels(&page.stills[0].1).contains(&"Dublin"));
}

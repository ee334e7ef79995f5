//! The prerendered page: the chapters, and the end of the first one under Kafka's rules.

use std::sync::Arc;

use kafka_lab_content::shop::OpeningDay;
use kafka_lab_parts::attack::ensemble::Judgement;
use leptos::prelude::*;

use crate::words;
use web_drawing::pictures::cluster::picture;
use web_platform::course::words::OPENING_DAY;
use web_shop::lineup::Lineup;
use web_shop::replay::{Replay, Scope};

/// It fits the narrowest phone.
const WIDTH_PX: f64 = 320.0;
const HEIGHT_PX: f64 = 480.0;

pub(crate) fn outline(day: &OpeningDay) -> AnyView {
    let chapters = day.chapters.iter().map(|it| format!("{} {}. {}", it.time, it.title, it.promise));
    let chapters = chapters.map(|text| view! { <li>{text}</li> });
    let script = &day.chapters[0].script;
    let judgement = Judgement { run: Arc::new(script.scenario().play()), harm: None, blamed: Vec::new() };
    let (replay, mut runs) = Replay::new(script, judgement, Lineup::default(), Scope::WHOLE);
    let svg = picture(&replay.picture(&mut runs, replay.end_ms).frame, WIDTH_PX, HEIGHT_PX);
    view! {
        <div class="scene">
            <article class="prose">
                <h1 tabindex="-1">{OPENING_DAY}</h1>
                <p>{words::LEAD}</p>
                <ol class="bullets">{chapters.collect_view()}</ol>
            </article>
            <div class="stage-column" inner_html=svg></div>
        </div>
    }
    .into_any()
}

//! The prerendered page: the chapters, and the first one's picture under Kafka's rules.

use kafka_lab_sim::timeline::Run;
use std::sync::Arc;

use kafka_lab_content::shop::OpeningDay;
use kafka_lab_parts::attack::ensemble::Judgement;
use leptos::prelude::*;

use crate::clips::clip;
use crate::state::{Act, Judged};
use crate::words;
use web_platform::course::words::OPENING_DAY;
use web_widgets::by_hand::clip_still;

pub(crate) fn outline(day: &OpeningDay) -> AnyView {
    let chapters = day.chapters.iter().map(|it| format!("{} {}. {}", it.time, it.title, it.promise));
    let chapters = chapters.map(|text| view! { <li>{text}</li> });
    let first = &day.chapters[0];
    let judgement = Judgement { run: Arc::new(Run::play(&first.script.script())), harm: None, blamed: Vec::new() };
    let svg = clip_still(&clip(first, &Judged { judgement, stop: None }, Act::After));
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

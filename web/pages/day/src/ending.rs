//! What a day that has passed shows, and where it leads.

use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::Level;
use kafka_lab_sim::event::{EventKind, ProducerEvent};
use leptos::prelude::*;
use leptos::task::spawn_local;

use crate::state::Day;
use crate::words;
use web_drawing::kit::badge::{Badge, Kind};
use web_drawing::pictures::certificate::{Certificate, Trial};
use web_platform::course::SceneId;
use web_platform::course::words::OPENING_DAY;
use web_platform::links::{href, is_reachable};
use web_platform::parts::link::parameter;
use web_platform::query::flag;
use web_platform::route::{Query, Route};
use web_shop::inspector::exercise_link;
use web_widgets::real_clients::real_clients;
use web_widgets::share::{ShareButton, ShareTarget, download_bytes, picture_files, words::NOT_SAVED};

/// In a link without parts: play Kafka's, not the reader's.
pub(crate) const REPLAY: &str = "replay";

pub(crate) fn certificate(day: Day) -> AnyView {
    let (lineup, trials) = (day.lineup.get(), Vec::from_iter((0..day.chapter_count()).filter_map(|it| trial(day, it))));
    let badge = |part| match day.was_decided_by_hand(part) {
        true => Badge { text: words::by_hand(part), kind: Kind::Value, is_lit: false },
        false => lineup.badge(part),
    };
    let certificate = Certificate {
        heading: words::result(day.survival(), day.is_shared()).to_owned(),
        totals: words::totals(trials.iter().map(|trial| trial.keys.len()).sum()),
        credit: words::credit(day.survival(), day.is_shared()),
        badges: Part::ALL.map(badge).into(),
        trials,
    };
    let has_failed = RwSignal::new(false);
    let save = move |_| {
        spawn_local(async move {
            let saved = match picture_files(".day-certificate > svg", OPENING_DAY).await {
                Ok([_, png]) => download_bytes(words::PICTURE_FILE, png).await,
                Err(error) => Err(error),
            };
            has_failed.try_set(saved.is_err());
        });
    };
    let file = lineup.file();
    let query = if file.is_empty() { flag(REPLAY) } else { Query(vec![parameter(&file)]) };
    let targets = move || vec![ShareTarget::new(OPENING_DAY, OPENING_DAY, Route::OpeningDay { query: query.clone() })];
    view! {
        <div class="day-certificate" tabindex="0" role="group" aria-label=OPENING_DAY
            inner_html=certificate.to_svg()></div>
        <div class="shop-transport">
            <span role="status">{move || has_failed.get().then_some(NOT_SAVED)}</span>
            <button class="button shop-action" type="button" on:click=save>{words::SAVE_PICTURE}</button>
            <ShareButton targets label=words::SHARE class="button"/>
            <button class="button-plain" type="button" hidden=move || day.editing.read().is_some()
                on:click=move |_| day.open_chapter(0)>{words::BACK}</button>
        </div>
    }
    .into_any()
}

fn trial(day: Day, index: usize) -> Option<Trial> {
    let (chapter, run) = (day.chapter(index), day.judgement(index)?.run);
    let keys = run.events().iter().filter_map(|event| match &event.kind {
        EventKind::Producer(_, ProducerEvent::RecordAccumulated { record, .. }) => {
            Some(record.key.as_deref().map(str::to_owned))
        }
        _ => None,
    });
    Some(Trial { time: chapter.time, title: chapter.title, keys: keys.collect() })
}

pub(crate) fn next_steps(day: Day) -> AnyView {
    let (lineup, canvas) = (day.lineup.get(), Route::scene(SceneId::CANVAS));
    let harder = Part::ALL.into_iter().filter(|part| Level::differ_for(*part));
    let harder: Vec<_> =
        harder.filter_map(|part| exercise_link(part, "", web_shop::words::name(part).into())).collect();
    let onward = view! { <a class="button primary" href=href(&canvas)>{words::TO_CANVAS}</a> };
    view! {
        <p class="day-result" role="status">{words::result(day.survival(), day.is_shared())}"."</p>
        {is_reachable(&canvas).then(|| view! { <p class="day-actions">{onward}</p> })}
        <p class="day-levels">{words::LIMITS}" "{(!harder.is_empty()).then_some(words::SECOND_LEVELS)}" "{harder}</p>
        {real_clients(lineup.file())}
    }
    .into_any()
}

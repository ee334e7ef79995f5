//! The end of a scene: the shop gains that scene's piece, and then meets the next scene's trouble.

use std::sync::Arc;

use kafka_lab_content::shop::{Shop, Shops};
use kafka_lab_model::seam::Part;
use kafka_lab_parts::attack::ensemble::{Harm, Judgement, Playthrough};
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;

use crate::lineup::{Author, Lineup};
use crate::replay::{Replay, Scope};
use crate::stage::{Player, stage};
use crate::words;
use web_platform::content::with_file;
use web_platform::late::{Late, chunk};
use web_platform::links::navigate;
use web_platform::parts::Store;
use web_platform::progress::Progress;
use web_platform::route::Route;
use web_platform::slices::Slices;
use web_widgets::contents::next_stop;

pub fn closing_shop(scope: Scope) -> AnyView {
    view! {
        <section class="stage-column shop-column is-simple" aria-label=words::STAGE>
            <Late class="stage-top shop" part=move || late_shop(scope)/>
        </section>
    }
    .into_any()
}

chunk! { shop:
fn late_shop(scope: Scope) -> AnyView {
    with_file(Shops::FILE, move |file: Arc<Shops>| {
        file.shops.iter().find(|shop| shop.scene == scope.scene.name()).map(|it| running(it.clone(), scope)).into_any()
    })
}
}

fn running(shop: Shop, scope: Scope) -> AnyView {
    let mut lineup = Lineup::proven(Store::new(), Progress::use_context());
    Part::ALL.into_iter().filter(|part| !scope.includes(*part)).for_each(|part| lineup.set(part, Author::Kafka, ""));
    let code = loop {
        match lineup.compile() {
            Ok(code) => break code,
            Err((part, _)) => lineup.set(part, Author::Kafka, ""),
        }
    };
    let (run, mut playthrough) = (RwSignal::new(None), Playthrough::new(&shop.script.script(), &code));
    Slices::default().run(move || playthrough.step().map(|done| run.set(Some(done))).is_none());
    let shown = move || match run.get() {
        Some(run) => untrack(|| playing(&shop, run, lineup.clone(), scope)),
        None => view! { <p class="note" role="status">{words::STARTING}</p> }.into_any(),
    };
    view! { {move || shown()} }.into_any()
}

fn playing(shop: &Shop, run: Arc<Run>, lineup: Lineup, scope: Scope) -> AnyView {
    let blamed = Vec::from_iter(run.end().failed_decision().map(|call| call.question.part()));
    let judgement = Judgement { harm: Harm::of_cut_run(&run), run, blamed };
    let player = Player::new(Replay::new(&shop.script, judgement, lineup, scope));
    let trouble_ms = player.replay.read_value().trouble_ms;
    player.play_to(trouble_ms.map_or(player.clock.end_ms, |ms| ms as f64));
    let upcoming = Memo::new(move |_| trouble_ms.filter(|ms| player.now_ms() <= *ms));
    let onward = next_stop(Progress::use_context(), scope.scene.name()).map_or_else(Route::review, |(_, route)| route);
    let onward_label = match onward {
        Route::OpeningDay { .. } => words::TO_OPENING_DAY,
        _ => words::ONWARD,
    };
    // One button does both, so that it keeps the focus.
    let press = move |_| match upcoming.get_untracked() {
        Some(ms) => {
            player.clock.time_ms.set(ms as f64);
            player.play_to(player.clock.end_ms);
        }
        None => navigate(&onward),
    };
    let trouble = shop.trouble.clone();
    let label = move || upcoming.get().and(trouble.clone()).unwrap_or(onward_label.to_owned());
    let action = view! {
        <button class="button shop-action" class:is-trouble=move || upcoming.get().is_some() type="button"
            on:click=press>{move || label()}</button>
    };
    stage(player, words::gains(&shop.gains), action.into_any())
}

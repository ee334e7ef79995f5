//! The page's two columns: the day's chapters, and the open one on the stage.

use std::sync::Arc;

use kafka_lab_content::shop::OpeningDay;
use kafka_lab_parts::attack::ensemble::Judgement;
use leptos::prelude::*;

use crate::chapters::{chapters, compile_error, parts};
use crate::editor::editor;
use crate::ending::{REPLAY, certificate, next_steps};
use crate::state::{Day, Entrance, Status};
use crate::words;
use web_platform::animation::wants_motion;
use web_platform::course::words::OPENING_DAY;
use web_platform::dom::find;
use web_platform::focus::{focus_soon, focus_without_scrolling};
use web_platform::links::{Frame, href};
use web_platform::parts::link::parts_in_link;
use web_platform::parts::words::unreadable;
use web_platform::route::{Query, Route};
use web_shop::lineup::Lineup;
use web_shop::replay::{Replay, Scope};
use web_shop::stage::{Player, stage};
use web_widgets::one_screen::TextCues;
use web_widgets::share::{ShareButton, ShareTarget};

pub(crate) fn page(text: Arc<OpeningDay>, query: &Query) -> AnyView {
    let own_day = || view! { <a href=href(&Route::opening_day())>{words::TO_OWN_DAY}</a> };
    let shared = match parts_in_link(query).transpose() {
        Ok(parts) => parts.or(query.get(REPLAY).map(|_| Vec::new())).map(|parts| Lineup::of_link(&parts)),
        Err(reason) => {
            let problem = view! { <p role="alert">{unreadable(&reason)}" "{own_day()}</p> };
            return view! { <article class="prose"><h1>{OPENING_DAY}</h1>{problem}</article> }.into_any();
        }
    };
    let day = Day::new(text, shared);
    let own = move || day.lineup.read().own_count();
    let lead = move || match own() {
        _ if day.is_shared() => view! { {words::LEAD_OF_LINK}" "{own_day()} }.into_any(),
        0 => words::LEAD_WITHOUT_PARTS.into_any(),
        _ => words::LEAD.into_any(),
    };
    let is_over = Memo::new(move |_| day.current().is_none());
    let column = move || match day.editing.get() {
        Some(part) => untrack(|| editor(day, part)),
        None if is_over.get() => untrack(|| (next_steps(day), parts(day)).into_any()),
        None => view! { <p>{move || lead()}</p> {move || compile_error(day)} {chapters(day)} {parts(day)} }.into_any(),
    };
    let picture = move || match day.open.get() {
        None => untrack(|| certificate(day)),
        Some((index, entrance)) => {
            day.judgement(index).map(|it| untrack(|| playing(day, index, it, entrance))).into_any()
        }
    };
    let is_judging = move || day.judged_count() < day.chapter_count() && day.compile_error.read().is_none();
    let targets = || vec![ShareTarget::new(OPENING_DAY, OPENING_DAY, Route::opening_day())];
    let share = use_context::<Frame>().is_none().then(|| {
        request_animation_frame(|| _ = find("#main h1").inspect(focus_without_scrolling));
        view! { <span class="page-tools"><ShareButton targets/></span> }
    });
    view! {
        <div class="scene one-screen day" class:is-editing=move || day.editing.read().is_some()>
            <article class="prose">
                <div class="scene-head">
                    <p class="kicker">{move || words::ownership(own(), day.is_shared())}</p>{share}
                </div>
                <h1 tabindex="-1">{OPENING_DAY}</h1>
                <div class="day-text">{move || column()}</div>
                <TextCues/>
            </article>
            <section class="stage-column shop-column is-simple" aria-label=web_shop::words::STAGE>
                <div class="stage-top shop">
                    <progress class="day-progress" aria-label=words::JUDGING hidden=move || !is_judging()
                        max=day.chapter_count() value=move || day.judged_count()></progress>
                    {move || picture()}
                </div>
            </section>
        </div>
    }
    .into_any()
}

fn playing(day: Day, index: usize, judgement: Judgement, entrance: Entrance) -> AnyView {
    let (chapter, blamed) = (day.chapter(index), judgement.blamed.first().copied());
    let player = Player::new(Replay::new(&chapter.script, judgement, day.lineup.get(), Scope::WHOLE));
    let clock = player.clock;
    match entrance {
        Entrance::Paused => {}
        Entrance::Playing => player.play_to(clock.end_ms),
        Entrance::AtEnd => clock.time_ms.set(clock.end_ms),
    }
    let advance = move || {
        if find(".shop:focus-within").is_some() {
            focus_soon(".shop-action");
        }
        day.advance();
    };
    // The day goes on by itself when playback reaches the end of a chapter that has passed.
    let (is_at_end, was_skipped) = (Memo::new(move |_| player.is_at_end()), StoredValue::new(false));
    Effect::new(move |was_playing: Option<bool>| {
        if is_at_end.get() {
            day.mark_watched(index);
            let is_free = untrack(|| day.status(index) == Status::Passed && day.editing.read().is_none());
            if is_free && was_playing == Some(true) && wants_motion() && !was_skipped.get_value() {
                advance();
            }
        }
        clock.playing.get()
    });
    let is_waiting = Memo::new(move |_| entrance == Entrance::Paused && player.now_ms() == 0 && !clock.playing.get());
    let label = move || match (is_at_end.get(), blamed) {
        _ if is_waiting.get() => words::START,
        (false, _) => words::SKIP,
        (true, Some(_)) => words::FIX,
        (true, None) => day.next_unpassed().map_or(words::FINISH, |_| words::NEXT),
    };
    let press = move |_| match (is_at_end.get_untracked(), blamed) {
        _ if is_waiting.get_untracked() => player.play_to(clock.end_ms),
        (false, _) => {
            was_skipped.set_value(true);
            clock.time_ms.set(clock.end_ms);
        }
        (true, Some(part)) => day.edit(part),
        (true, None) => advance(),
    };
    let action = view! {
        <button class="button shop-action" class:primary=move || is_waiting.get() || is_at_end.get() type="button"
            on:click=press>{move || label()}</button>
    };
    let on_edit = Callback::new(move |part| day.edit(part));
    stage(player, format!("{} {}", chapter.time, chapter.title), action.into_any(), Some(on_edit))
}

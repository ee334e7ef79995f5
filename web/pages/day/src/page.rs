//! The page's two columns: the day's chapters, and the open one on the stage.

use std::sync::Arc;

use kafka_lab_content::shop::OpeningDay;
use leptos::prelude::*;

use crate::chapters::{chapters, compile_error, parts};
use crate::editor::editor;
use crate::ending::{REPLAY, certificate, next_steps};
use crate::state::Day;
use crate::{play, words};
use web_platform::course::words::OPENING_DAY;
use web_platform::dom::find;
use web_platform::focus::{catch_focus, focus_without_scrolling};
use web_platform::links::{Frame, href};
use web_platform::parts::link::parts_in_link;
use web_platform::parts::words::unreadable;
use web_platform::route::{Query, Route};
use web_shop::lineup::Lineup;
use web_widgets::by_hand::stage_column;
use web_widgets::one_screen::{TextCues, rewind_text};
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
        _ if day.is_shared() => Some(view! { <p>{words::LEAD_OF_LINK}" "{own_day()}</p> }.into_any()),
        _ if day.has_begun.get() => None,
        0 => Some(view! { <p>{words::LEAD_WITHOUT_PARTS}</p> }.into_any()),
        _ => Some(view! { <p>{words::LEAD}</p> }.into_any()),
    };
    let chapter_text = move || {
        let (index, judged, act) = day.scene()?;
        if day.has_begun.get_untracked() {
            rewind_text();
            catch_focus(".day-chapter");
        }
        Some(untrack(|| play::text(day, index, &judged, act)))
    };
    let is_over = Memo::new(move |_| day.current().is_none());
    let column = move || match day.editing.get() {
        Some(part) => untrack(|| editor(day, part)),
        None if is_over.get() => untrack(|| (next_steps(day), parts(day)).into_any()),
        None => view! {
            {move || compile_error(day)}
            <div class="day-chapter round-step" tabindex="-1">{move || lead()} {move || chapter_text()}</div>
            {chapters(day)}
            {parts(day)}
        }
        .into_any(),
    };
    let picture = move || match is_over.get() {
        true => view! {
            <section class="stage-column shop-column is-simple" aria-label=web_shop::words::STAGE>
                <div class="stage-top shop">{untrack(|| certificate(day))}</div>
            </section>
        }
        .into_any(),
        false => chapter_picture(day),
    };
    let is_judging = move || day.judged_count() < day.chapter_count() && day.compile_error.read().is_none();
    let targets = || vec![ShareTarget::new(OPENING_DAY, OPENING_DAY, Route::opening_day())];
    let share = use_context::<Frame>().is_none().then(|| {
        request_animation_frame(|| _ = find("#main h1").inspect(focus_without_scrolling));
        view! { <span class="page-tools"><ShareButton targets/></span> }
    });
    view! {
        <div class="scene one-screen day" class:has-begun=day.has_begun
            class:is-editing=move || day.editing.read().is_some()>
            <article class="prose">
                <div class="scene-head">
                    <p class="kicker">{move || words::ownership(own(), day.is_shared())}</p>{share}
                </div>
                <h1 tabindex="-1">{OPENING_DAY}</h1>
                <div class="day-text">{move || column()}</div>
                <TextCues/>
            </article>
            {move || picture()}
            <progress class="day-progress" aria-label=words::JUDGING hidden=move || !is_judging()
                max=day.chapter_count() value=move || day.judged_count()></progress>
        </div>
    }
    .into_any()
}

fn chapter_picture(day: Day) -> AnyView {
    let heading = move || day.current().map(|it| day.chapter(it)).map(|it| format!("{} {}", it.time, it.title));
    let stage = move || match day.scene() {
        Some((index, judged, act)) => untrack(|| play::stage(day, index, &judged, act)),
        None => view! { <div class="stage-area"><p class="note" role="status">{words::JUDGING}</p></div> }.into_any(),
    };
    stage_column(move || heading().unwrap_or_default(), stage)
}

//! The brief: the problem, its surprise, how the design is doing, and what to do next.

use kafka_lab::design::{Brief, Surprise};
use leptos::prelude::*;

use super::address::{OWN, briefs, slugs};
use super::board::Board;
use super::panels::Tab;
use super::promises::{Promises, Strip};
use super::{attack_words, words};
use crate::platform::course::SceneId;
use crate::platform::focus::focus_soon;
use crate::platform::links::href;
use crate::platform::progress::Progress;
use crate::platform::route::Route;

#[component]
pub(super) fn BriefColumn(board: Board) -> impl IntoView {
    let Brief { title, lead, surprise, .. } = board.opened.get_value().brief;
    let surprise = move || surprise.clone().filter(|_| board.is_surprised.get()).map(|told| surprised(board, told));
    let audit = (board.host.is_none() && board.opened.read_value().slug == OWN)
        .then(|| view! { <p><a class="button" href=href(&Route::Audit)>{words::TO_AUDIT}</a></p> });
    view! {
        <article class="canvas-brief">
            {board.host.is_none().then(|| view! { <Picker board/> })}
            <h2 class="canvas-title" tabindex="-1">{title}</h2>
            <p class="lead">{lead}</p>
            {audit}
            {move || surprise()}
            <p class="canvas-status" role="status" tabindex="-1">{move || status(board)}</p>
            <Promises board/>
            <NextStep board/>
        </article>
    }
}

#[component]
fn Picker(board: Board) -> impl IntoView {
    let (progress, text, here) = (Progress::use_context(), board.text.get_value(), board.opened.read_value().name());
    let items = briefs(&text).filter_map(|(slug, source)| {
        let Brief { title, lead, .. } = Brief::parse(source).ok()?;
        let (address, current) = (href(&Route::beat(SceneId::CANVAS, slug)), (slug == here).then_some("step"));
        let (slug, summary) = (slug.to_owned(), lead.split_inclusive(". ").next().map(str::to_owned));
        let solved = move || progress.is_solved(SceneId::CANVAS, &slug).then_some(words::SOLVED_MARK);
        Some(view! {
            <li><a href=address aria-current=current>{title}</a>{move || solved()}<p class="note">{summary}</p></li>
        })
    });
    let items = items.collect_view();
    view! { <details class="canvas-picker"><summary>{words::OTHER_BRIEFS}</summary><ol>{items}</ol></details> }
}

fn surprised(board: Board, Surprise { title, says, story, source, .. }: Surprise) -> AnyView {
    // A frame may not open windows.
    let source = source.map(|address| match board.host {
        Some(_) => view! { <code>{address}</code> }.into_any(),
        None => view! { <a href=address target="_blank" rel="noreferrer">{words::SOURCE}</a> }.into_any(),
    });
    let story = story.map(|story| view! { <details><summary>{words::REALLY}</summary>{story} " " {source}</details> });
    let go_back = move |_| {
        board.set_launched(false);
        focus_soon(".canvas-status");
    };
    view! {
        <div class="canvas-surprise"><h3 tabindex="-1">{title}</h3><p>{says}</p>{story}</div>
        <p class="canvas-reason">
            {words::IN_PRODUCTION} " " <span class="canvas-bad">{move || board.refusal()}</span> " "
            <button class="canvas-link" type="button" on:click=go_back>{words::UNLAUNCH}</button>
        </p>
    }
    .into_any()
}

fn status(board: Board) -> String {
    match board.score() {
        Some(score) if score.points < score.total => {
            let kept = score.promises.iter().filter(|promise| promise.kept).count();
            return words::score(kept, score.promises.len(), score.points, score.total);
        }
        Some(_) if board.is_surprised.get() => words::SOLVED,
        Some(_) => words::ALL_KEPT,
        None if board.attacking.is_running.get() => words::ATTACKING,
        None if board.attacking.target.with(Option::is_some) && !board.is_current.get() => words::CHANGED,
        None => words::FIRST_STEP,
    }
    .to_owned()
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Step {
    Attack,
    Stop,
    Ship,
    Record,
}

/// One button leads through the whole brief.
#[component]
fn NextStep(board: Board) -> impl IntoView {
    let step = Memo::new(move |_| match board.score() {
        Some(score) if score.solved => Step::Record,
        Some(score) if score.points == score.total => Step::Ship,
        None if board.attacking.is_running.get() => Step::Stop,
        _ => Step::Attack,
    });
    let label = move || match step.get() {
        Step::Attack => words::ATTACK,
        Step::Stop => words::STOP,
        Step::Ship => words::SHIP,
        Step::Record => words::TO_RECORD,
    };
    let press = move |_| match step.get_untracked() {
        Step::Attack => board.attack_in_view(),
        Step::Stop => board.attacking.stop(),
        Step::Ship => {
            board.set_launched(true);
            focus_soon(".canvas-surprise h3");
        }
        Step::Record => {
            board.tab.set(Tab::Record);
            focus_soon(".trade-off textarea");
        }
    };
    let here = board.opened.read_value().name();
    let next = slugs(&board.text.read_value()).into_iter().skip_while(|slug| *slug != here).nth(1);
    let next = next.filter(|_| board.host.is_none()).map(|slug| {
        let address = href(&Route::beat(SceneId::CANVAS, &slug));
        view! { <a class="button" href=address hidden=move || step.get() != Step::Record>{words::NEXT_BRIEF}</a> }
    });
    let finish = board.host.is_none().then(|| {
        view! {
            <a class="button" href=href(&Route::review()) hidden=move || step.get() != Step::Record>
                {attack_words::FINISH_COURSE}
            </a>
        }
    });
    view! {
        <div class="canvas-next">
            <Strip board/>
            <button class="button primary" type="button" on:click=press>{move || label()}</button>
            {next}
            {finish}
        </div>
    }
}

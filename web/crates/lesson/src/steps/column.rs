//! The column of steps: the current one is open, the others are their headings.

use std::cmp::Ordering;
use std::ops::Range;

use leptos::ev::MouseEvent;
use leptos::prelude::*;

use super::announcing::Announcer;
use super::choices::choice_verdict;
use super::goal::goal_card;
use super::knobs::knobs;
use super::more::{MORE_STEP, cards};
use super::program::Program;
use super::{Step, Steps};
use crate::open_batch::open_batch;
use crate::practice::{Unfinished, practice};
use crate::prose::{spans, still};
use crate::question::{AnswerControls, VerdictView};
use web_platform::build::IS_PRERENDER;
use web_platform::content::PartKind;
use web_platform::dom::find;
use web_platform::events::use_window_event;
use web_platform::focus::focus_without_scrolling;
use web_platform::late::{Late, chunk, prerendered};
use web_platform::links::{Frame, href};
use web_platform::signals::on_change;
use web_platform::words::{
    choice::SEE_RIGHT,
    handling::{LEFT_STORY, RESUME},
    scene as words,
    step_goal::NEXT,
};
use web_widgets::contents::next_button;
use web_widgets::one_screen::{TextCues, rewind_text};
use web_widgets::scroll::look_ahead;

const BEING_READ: &str = ".beat.open .piece.being-read";
/// It follows the text that is being read, and belongs in view with it.
const LISTING: &str = ".beat.open .program.grows";

/// The steps as lists: the main beats, the rest of the path, and what is off it.
#[component]
pub fn StepList(steps: Steps) -> impl IntoView {
    let beats = (0..steps.main_count()).map(|index| item(steps, Step::Beat(index)));
    let list = |class, label, all: Vec<Step>| {
        let heading = (all.first()? != &Step::More).then(|| view! { <p class="practice-heading">{label}</p> });
        let items = all.into_iter().map(|step| item(steps, step));
        Some(view! { {heading} <ol class=class aria-label=label>{items.collect_view()}</ol> })
    };
    let practice = list("beats", words::PRACTICE, steps.parts().filter(|part| !steps.is_extra(*part)).collect());
    let lists = if steps.has_ending() {
        [practice, list("beats deeper", words::DEEPER, [vec![Step::More], steps.extras()].concat())]
    } else {
        [list("beats deeper", words::DEEPER, (steps.main_count()..steps.count()).map(Step::Beat).collect()), practice]
    };
    // The picture comes back when it has something new to show.
    let is_expanded = RwSignal::new(false);
    on_change(
        move || (steps.opened.get(), steps.lab.branch(), steps.lab.playback.playing.get()),
        move |_| is_expanded.set(false),
    );
    view! {
        <OpenerControls steps/>
        <div>
            <ol class="beats" aria-label=words::BEATS>{beats.collect_view()}</ol>
            {lists}
        </div>
        <Announcer steps/>
        <TextCues is_expanded/>
    }
}

/// While the opener is on the stage: the way into the first beat.
#[component]
fn OpenerControls(steps: Steps) -> impl IntoView {
    let shown = move || {
        let begin =
            || steps.link(steps.beside(Step::Opener).1, "button primary continue", web_platform::words::opener::ONWARD);
        (steps.opened.get() == Step::Opener).then(|| view! { <p class="beat-controls">{begin()}</p> }.into_any())
    };
    view! { {move || shown()} }
}

/// A step in its list: its heading is the way to it.
#[component]
fn StepItem(
    steps: Steps,
    step: Step,
    id: Option<String>,
    title: Option<AnyView>,
    #[prop(into)] body: Callback<(), AnyView>,
) -> impl IntoView {
    let open = Memo::new(move |_| steps.opened.get() == step);
    let is_on_paper = RwSignal::new(IS_PRERENDER);
    for (event, is) in [("beforeprint", true), ("afterprint", false)] {
        use_window_event(leptos::ev::Custom::<web_sys::Event>::new(event), move |_| is_on_paper.set(is));
    }
    let is_done = move || match (step, steps.opened.get()) {
        (Step::Beat(index), Step::Beat(current)) => index < current,
        (Step::Beat(_), Step::Part(_) | Step::More) => !steps.is_extra(step),
        _ => false,
    };
    view! {
        <li class="beat" class:open=move || open.get() class:done=move || is_done()>
            {move || steps.mark(step).filter(|_| !open.get())}
            <h2 id=id.map(|id| format!("beat-{id}")) tabindex="-1">
                <a href=steps.route_of(step).map(|route| href(&route))
                    aria-current=move || open.get().then_some("step")>{title}</a>
            </h2>
            {move || open.get().then(|| untrack(|| body.run(())))}
            {move || (is_on_paper.get() && !open.get()).then(|| whole_text(steps, step))}
        </li>
    }
}

/// A closed step's text, for print and for a page without scripts.
fn whole_text(steps: Steps, step: Step) -> Option<AnyView> {
    let index = match step {
        Step::Opener | Step::More => return None,
        Step::Beat(index) => index,
        Step::Part(index) => {
            return steps.part(index, |part| view! { <div class="beat-text">{still(&part.printed)}</div> }.into_any());
        }
    };
    steps.beat(index, |beat| {
        let [before, after] =
            [&beat.text, &beat.after].map(|pieces| pieces.iter().map(|it| still(&it.blocks)).collect_view());
        let question = beat.ask.as_ref().map(|ask| view! { <p>{spans(&ask.question)}</p> });
        view! { <div class="beat-text">{before} {question} {after}</div> }.into_any()
    })
}

fn item(steps: Steps, step: Step) -> AnyView {
    let heading = match step {
        Step::Opener => None,
        Step::Beat(index) => steps.beat(index, |beat| (beat.id.clone(), spans(&beat.title))),
        Step::Part(index) => steps.part(index, |part| (part.id.clone(), spans(&part.title))),
        Step::More => Some((MORE_STEP.to_owned(), words::DEEPER.into_any())),
    };
    let (id, title) = heading.unzip();
    let body = move |()| prerendered(move || step_body(steps, step));
    view! { <StepItem steps step id title body/> }.into_any()
}

chunk! { steps:
fn step_body(steps: Steps, step: Step) -> AnyView {
    match step {
        Step::Opener => ().into_any(),
        Step::Beat(index) => view! { <BeatBody steps index/> }.into_any(),
        Step::Part(index) => {
            provide_context(Unfinished::default());
            let part = steps.part(index, Clone::clone).map(|head| {
                let practice = move || practice(steps.lab, steps.scene, steps.route, head.clone());
                view! { <Late class="practice" part=practice/> }
            });
            with_controls(steps, step, part.into_any())
        }
        Step::More => with_controls(steps, step, cards(steps)),
    }
}
}

/// The body of a step that has no pieces to read through.
fn with_controls(steps: Steps, step: Step, content: AnyView) -> AnyView {
    let (before, after) = steps.beside(step);
    let is_ending = steps.part_of_kind(PartKind::Card) == Some(step);
    let more = steps.link(is_ending.then_some(Step::More), "button to-more", words::DEEPER);
    let unfinished = use_context::<Unfinished>().unwrap_or_default();
    let label = move || match step {
        _ if steps.is_extra(step) => words::TO_CARDS,
        _ if steps.is_missing(step) || unfinished.0.get() => words::SKIP_PART,
        _ => words::CONTINUE,
    };
    let route = after.and_then(|after| steps.route_of(after));
    let onward = route.map(|route| view! { <a class="button continue" href=href(&route)>{move || label()}</a> });
    view! {
        <div class="beat-body">
            {content}
            {more}
            <div class="beat-controls">
                {onward}
                {after.is_none().then(|| next_scene(steps))}
                {steps.link(before.filter(|_| before != after), "button-plain step-back", words::BACK)}
                {steps.back_button(step)}
            </div>
        </div>
    }
    .into_any()
}

#[component]
fn BeatBody(steps: Steps, index: usize) -> impl IntoView {
    let asking = Memo::new(move |_| steps.is_asking(index));
    let (before, all) = steps.stretch(index, |stretch| (stretch.before, stretch.len())).unwrap_or_default();
    let pieces = move |range: Range<usize>| range.map(|piece| view! { <Piece steps beat=index piece/> }).collect_view();
    let after = move || (!asking.get()).then(|| pieces(before..all));
    let opens_batch = steps.beat(index, |beat| beat.opens_batch).unwrap_or_default();
    let program = Memo::new(move |_| steps.program_of(index).filter(|program| !steps.is_beside(*program)));
    let batch = opens_batch.then(|| view! { <Late class="open-batch-place" part=move || open_batch(steps.lab)/> });
    let is_at_goal = Memo::new(move |_| steps.is_at_goal(index));
    let aside = move || match is_at_goal.get() {
        true => view! { <Late class="goal-late" part=move || goal_card(steps, index)/> }.into_any(),
        false => steps.is_experimenting().then(|| view! { <p class="note">{LEFT_STORY}</p> }).into_any(),
    };
    let stop = Memo::new(move |_| (steps.reading(index), steps.is_experimenting()));
    on_change(
        move || stop.get(),
        |(_, is_experimenting)| {
            rewind_text();
            if !is_experimenting {
                look_ahead(BEING_READ, if find(LISTING).is_some() { LISTING } else { BEING_READ });
            }
        },
    );
    view! {
        <div class="beat-body" class:is-set-aside=move || steps.is_experimenting()>
            {move || program.get().map(|program| view! { <Program steps program/> })}
            {batch}
            {pieces(0..before)}
            {asked(steps, index, asking)}
            {move || after()}
            {move || aside()}
            <BeatControls steps index asking/>
            {steps.has_knobs(index).then(|| view! { <Late class="knobs-late" part=move || knobs(steps, index)/> })}
            {(index + 1 == steps.main_count() && !steps.has_ending()).then(|| {
                let is_to_come = move || asking.get() || steps.is_to_come(index) || steps.is_experimenting();
                let next = (index + 1 < steps.count()).then_some(Step::Beat(index + 1));
                let deeper = steps.link(next, "", words::DEEPER_FIRST);
                let is_end = steps.scene.is_authored() && steps.beside(Step::Beat(index)).1.is_none();
                let done = if is_end { words::LESSON_ENDS } else { words::DONE };
                view! { <p class="note" hidden=is_to_come>{done} {deeper}</p> }
            })}
        </div>
    }
}

/// Sentences of a beat. On a screen, they appear when they play.
#[component]
fn Piece(steps: Steps, beat: usize, piece: usize) -> impl IntoView {
    let text = steps.beat(beat, |text| text.text.iter().chain(&text.after).nth(piece).map(|text| still(&text.blocks)));
    let class = move || match steps.reading(beat).cmp(&piece) {
        Ordering::Less => "piece to-come",
        Ordering::Equal => "piece being-read",
        Ordering::Greater => "piece",
    };
    view! { <div class=class>{text}</div> }
}

/// The question, and under it the answer's controls or what came of the answer; nothing if the beat asks nothing.
fn asked(steps: Steps, index: usize, asking: Memo<bool>) -> Option<AnyView> {
    let question = steps.beat(index, |beat| beat.ask.as_ref().map(|ask| spans(&ask.question)))??;
    // It comes when the stage stands where it is asked, and stays.
    let is_there = Memo::new(move |was: Option<&bool>| {
        was.copied().unwrap_or_default() || !asking.get() || steps.is_at_question(index)
    });
    let is_to_come = move || !is_there.get();
    if !is_there.get_untracked() {
        steps.stays_at_heading.set_value(false);
    } else if asking.get_untracked() && !steps.stays_at_heading.get_value() {
        focus_question();
    }
    on_change(move || (is_there.get(), steps.is_question_waiting()), |_| focus_question());
    // One answer replaces another when a presentation ends.
    let saved = Memo::new(move |_| steps.answer(index));
    // The question is about the lesson's run, so it can't be answered on a rerun.
    let has_controls = Memo::new(move |_| is_there.get() && !(asking.get() && steps.shows_rerun()));
    let answer = move || match saved.get().is_none() {
        true => view! { <Late class="answer-place" part=move || answer_to(steps, index)/> }.into_any(),
        false => view! { <Late class="verdict-place" part=move || verdict_of(steps, index)/> }.into_any(),
    };
    let has_choices = !steps.choices(index).is_empty();
    Some(
        view! {
            <div class="ask" class:has-choices=has_choices class:piece=is_to_come class:to-come=is_to_come
                hidden=is_to_come role="group" aria-labelledby="ask-text">
                <p id="ask-text" tabindex="-1">{question}</p>
                {move || has_controls.get().then(&answer)}
            </div>
        }
        .into_any(),
    )
}

/// Moves the focus to a new question, after a new step has given it to its heading. [`Steps::ask`] does the scrolling.
fn focus_question() {
    // Whoever is scrubbing, typing or presenting keeps the focus, and so does an embed's host.
    const BUSY: &str = ":is(.track, .transport-back, .transport-step, input, textarea, select):focus, \
        :is(dialog, .explanation, .drawer, .transport-extra):focus-within, [data-presenting]";
    let focus = || {
        if document().has_focus() == Ok(true) && find(BUSY).is_none() {
            find(".ask:has(.answer-place) #ask-text").iter().for_each(focus_without_scrolling);
        }
    };
    request_animation_frame(move || request_animation_frame(focus));
}

chunk! { panels:
fn answer_to(steps: Steps, index: usize) -> AnyView {
    let on_skip = move |()| steps.judge(index, None);
    steps.fit_question(index);
    steps.ask(index).map(|question| view! { <AnswerControls playback=steps.lab.playback question on_skip/> }).into_any()
}
}

chunk! { panels:
fn verdict_of(steps: Steps, index: usize) -> AnyView {
    steps.fit_question(index);
    if steps.choices(index).is_empty() {
        steps.saved_verdict(index).map(|verdict| view! { <VerdictView lab=steps.lab verdict/> }).into_any()
    } else {
        untrack(|| steps.answer(index)).map(|answer| choice_verdict(steps, index, answer)).into_any()
    }
}
}

/// A teacher's lesson leads nowhere.
fn next_scene(steps: Steps) -> Option<AnyView> {
    (!steps.scene.is_authored()).then(|| untrack(|| next_button(steps.progress, steps.scene.entry().slug)))?
}

/// The story's next action, if it has a name.
fn continue_label(steps: Steps, index: usize, is_asking: bool) -> String {
    if steps.is_experimenting() {
        return RESUME.to_owned();
    }
    if steps.shown_choice(index).is_some() {
        return SEE_RIGHT.to_owned();
    }
    if steps.is_question_waiting() {
        return words::TO_QUESTION.to_owned();
    }
    if steps.is_extra(Step::Beat(index)) && !steps.is_to_come(index) {
        return words::TO_CARDS.to_owned();
    }
    // Only an answer gets past a question.
    let is_readable = !is_asking || Some(steps.next_piece(index)) < steps.stretch(index, |stretch| stretch.before);
    let cue = || steps.cue(index).filter(|_| is_readable).map(|cue| cue.label);
    let button = steps.picture_in(index).and_then(|picture| picture.button);
    match button.or_else(cue) {
        // On its own, the story's next action would look like a move towards the goal.
        Some(action) if steps.is_at_goal(index) => format!("{NEXT}{action}"),
        action => action.unwrap_or_else(|| words::CONTINUE.to_owned()),
    }
}

#[component]
fn BeatControls(steps: Steps, index: usize, asking: Memo<bool>) -> impl IntoView {
    if index + 1 == steps.main_count() {
        Effect::new(move |_| {
            let is_read = move || steps.asks(index) || steps.lab.lesson_moment() >= steps.border(index + 1);
            if !asking.get() && is_read() {
                steps.reach_end();
            }
        });
    }
    let (before, after) = steps.beside(Step::Beat(index));
    // While a question or a goal is there, the first thing to press is one of its own buttons.
    let playing = steps.lab.playback.playing;
    let leads_on = Memo::new(move |_| {
        !steps.is_experimenting()
            && !steps.is_at_goal(index)
            && (!asking.get() || !playing.get() && !steps.is_at_question(index))
    });
    // The way to the next step leads through what is still to be read of this one.
    let go_on = move |event: MouseEvent| {
        let elsewhere = event.ctrl_key() || event.meta_key() || event.shift_key();
        if !elsewhere && steps.go_on(index) {
            event.prevent_default();
        }
    };
    let label = Memo::new(move |_| continue_label(steps, index, asking.get()));
    let route = after.and_then(|after| steps.route_of(after));
    let on = match route {
        Some(route) => view! {
            <a class="button continue" class:primary=leads_on href=href(&route) on:click=go_on>
                {move || label.get()}
            </a>
        }
        .into_any(),
        // Nothing comes after the scene's last step but the next scene.
        None => {
            let shown = move || match steps.is_to_come(index) {
                true => view! {
                    <button class="button continue" class:primary=leads_on type="button" on:click=go_on>
                        {move || label.get()}
                    </button>
                }
                .into_any(),
                false => next_scene(steps).into_any(),
            };
            view! { {move || shown()} }.into_any()
        }
    };
    // An embed is graded, so its first answer counts.
    let can_retry = steps.asks(index) && use_context::<Frame>().is_none();
    let again = move || {
        view! {
            <button class="button-plain step-retry" type="button" on:click=move |_| steps.ask_again(index)>
                {words::ASK_AGAIN}
            </button>
        }
    };
    let answered = move || {
        (!asking.get()).then(|| {
            view! {
                <button class="button-plain step-replay" type="button" on:click=move |_| steps.replay(index)>
                    {words::REPLAY}
                </button>
                {can_retry.then(again)}
            }
            .into_any()
        })
    };
    let back_label = if before == Some(Step::More) { words::ALL_CARDS } else { words::BACK };
    let back = steps.link(before, "button-plain step-back", back_label);
    view! { <div class="beat-controls">{on} {back} {steps.back_button(Step::Beat(index))} {move || answered()}</div> }
}

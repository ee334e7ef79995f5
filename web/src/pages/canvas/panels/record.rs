//! The decision record: three questions, the page that their answers go on, and a reference design after it.

use gloo_timers::callback::Timeout;
use kafka_lab::design::{Brief, DecisionRecord, TradeOff, answered_trade_offs};
use leptos::prelude::*;

use super::compare::{Rival, SideBySide};
use super::taking::{copy_button, save_link};
use crate::pages::canvas::board::Board;
use crate::pages::canvas::picture::Picture;
use crate::pages::canvas::promises::mark;
use crate::pages::canvas::{Notice, attack_words, words};

/// How long the host has to acknowledge a record before the reader is warned.
const ACK_TIMEOUT_MS: u32 = 2_000;

#[component]
pub(super) fn Record(board: Board) -> impl IntoView {
    board.keep_attacking();
    let questions = Memo::new(move |_| {
        board.score().map(|_| answered_trade_offs(&board.sizing.get(), &board.attacking.verdicts())).unwrap_or_default()
    });
    let typed = Trigger::new();
    let answers = Memo::new(move |_| {
        typed.track();
        let answered = |(asked, _): (TradeOff, String)| {
            (asked.question.clone(), board.stored(&stored_as(&asked)).unwrap_or_default())
        };
        questions.get().into_iter().map(answered).collect::<Vec<_>>()
    });
    let (brief, mine) = (board.opened.get_value().brief, board.sizing.get_untracked());
    let references = brief.references.iter().map(|example| Rival::of(&brief, example));
    let other = references.max_by_key(|rival| rival.design.differences(&mine.design).len());
    // Any earlier, it would give a solution away.
    let is_solved = Memo::new(move |_| board.score().is_some_and(|score| score.solved));
    let other = move || other.clone().filter(|_| is_solved.get());
    let is_waiting = move || questions.with(Vec::is_empty);
    view! {
        <p class="note">{move || if is_waiting() { words::NEEDS_ATTACK } else { words::QUESTIONS }}</p>
        <div class="canvas-record" hidden=move || is_waiting()>
            <For each=move || questions.get() key=|(asked, model)| format!("{}{model}", asked.question)
                children=move |(asked, model)| question(board, asked, model, typed)/>
            <Taking board answers/>
            <Sheet board answers/>
            {move || other().map(|rival| view! { <h3>{words::ANOTHER_WAY}</h3><SideBySide board rival/> })}
        </div>
    }
}

/// An answer goes with its knob, so it outlives a change to the numbers in its question.
fn stored_as(asked: &TradeOff) -> String {
    format!("answer.{}", asked.knob.name())
}

fn question(board: Board, asked: TradeOff, model: String, typed: Trigger) -> AnyView {
    let (name, scene) = (stored_as(&asked), asked.scene());
    let card = board.text.read_value().cards.iter().find(|(slug, _)| slug == scene).map(|(_, card)| card.clone());
    let (id, answer) = (format!("answer-{scene}"), board.stored(&name).unwrap_or_default());
    let addition = board.opened.read_value().brief.model_answer(asked.knob).map(str::to_owned);
    let is_blank = RwSignal::new(answer.trim().is_empty());
    let on_input = move |event| {
        let answer = event_target_value(&event);
        is_blank.set(answer.trim().is_empty());
        board.store(&name, &answer);
        typed.notify();
    };
    view! {
        <div class="trade-off">
            <label for=id.clone()>{asked.question}</label>
            <p class="note"><i>{words::card(scene)}</i>{card}</p>
            <textarea id=id rows="2" prop:value=answer on:input=on_input></textarea>
            <details class="model-answer" hidden=move || is_blank.get()>
                <summary>{attack_words::SHOW_MODEL_ANSWER}</summary>
                <p>{model} " " {addition}</p>
            </details>
        </div>
    }
    .into_any()
}

#[component]
fn Taking(board: Board, answers: Memo<Vec<(String, String)>>) -> impl IntoView {
    let markdown = Signal::derive(move || {
        let Brief { title, lead, .. } = &board.opened.get_value().brief;
        let (sizing, verdicts) = (&board.sizing.get(), &board.attacking.verdicts());
        DecisionRecord { title, lead, sizing, verdicts, answers: &answers.get(), link: &board.link() }.markdown()
    });
    let sent = RwSignal::new(None::<String>);
    let status = RwSignal::new(words::SENDING);
    let timeout = StoredValue::new_local(None::<Timeout>);
    let on_received = Callback::new(move |()| {
        timeout.set_value(None);
        status.set(words::HANDED_IN);
    });
    let press = move |_| {
        if board.host.is_some() {
            sent.set(Some(markdown.get()));
            status.set(words::SENDING);
            timeout.set_value(Some(Timeout::new(ACK_TIMEOUT_MS, move || status.set(words::NOT_CONFIRMED))));
            board.tell(Notice::Decided {
                brief: board.opened.read_value().name(),
                markdown: markdown.get(),
                on_received,
            });
        } else {
            // A browser that can't print still has the Markdown.
            let _ = window().print();
        }
    };
    let label = if board.host.is_some() { words::HAND_IN } else { words::PRINT };
    let is_sent = move || sent.get().is_some_and(|sent| sent == markdown.get());
    view! {
        <div class="canvas-row">
            <button class="button primary" type="button" on:click=press>{label}</button>
            {save_link(board, words::SAVE_MARKDOWN.to_owned(), "decision-record.md".to_owned(), markdown)}
            {copy_button(words::COPY_MARKDOWN.to_owned(), markdown)}
            <span class="note" role="status">{move || is_sent().then(|| status.get())}</span>
        </div>
    }
}

/// All that is printed.
#[component]
fn Sheet(board: Board, answers: Memo<Vec<(String, String)>>) -> impl IntoView {
    let Brief { title, lead, .. } = board.opened.get_value().brief;
    let promises = move || {
        let rows = board.attacking.verdicts().into_iter().map(|(promise, verdict)| {
            let reason = (!verdict.is_kept()).then_some(verdict.says);
            view! { <li>{mark(Some(verdict.outcome))} {promise.says} " " <span class="canvas-bad">{reason}</span></li> }
        });
        rows.collect_view()
    };
    let answer = |(question, answer): (String, String)| {
        let answer = if answer.trim().is_empty() { words::NOT_ANSWERED.to_owned() } else { answer };
        view! { <dt>{question}</dt><dd>{answer}</dd> }
    };
    view! {
        <article class="canvas-sheet">
            <h2>{format!("{}: {title}", words::RECORD)}</h2>
            <p>{lead}</p>
            <Picture board is_live=false/>
            <h3>{words::PROMISES}</h3>
            <ul>{move || promises()}</ul>
            <h3>{words::TRADE_OFFS}</h3>
            <dl>{move || answers.get().into_iter().map(answer).collect_view()}</dl>
        </article>
    }
}

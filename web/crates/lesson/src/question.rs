//! A question of a beat: answered on the stage or in the prose, judged by the run.

use kafka_lab_analysis::goal::{Fate, Quantity, Sight};
use kafka_lab_analysis::words;
use kafka_lab_model::ids::{Endpoint, PartitionId};
use kafka_lab_picture::frame::picture::Host;
use kafka_lab_picture::frame::{Frame, ReplicaRole, Tape, TapeId, Window, of_world};
use kafka_lab_sim::event::Event;
use kafka_lab_sim::timeline::Run;
use leptos::prelude::*;
use std::sync::Arc;

use super::prose::spans;
use web_drawing::pictures::stage::{Asks, Place, Question};
use web_platform::content::{Ask, Inline, WrongText};
use web_platform::lists::unique;
use web_platform::signals::{on_change, set_if_changed};
use web_platform::words::scene as say;
use web_playback::player::Playback;
use web_playback::run::lab::Lab;
use web_widgets::controls::choice_button;

/// What came of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// What was asked.
    measure: Quantity,
    /// None if the learner asked to be shown.
    answer: Option<i64>,
    pub(crate) actual: i64,
    /// What the author says to this wrong answer.
    said: Option<Vec<Inline>>,
    /// The event that the author names as what decides.
    because: Option<Arc<Event>>,
    /// Only a new verdict takes the focus. A restored one would take it from an embed's host page.
    pub is_new: bool,
}

impl Verdict {
    /// Judges an answer by the run: `asked` is where it was given, `answered` where it can be seen.
    pub(crate) fn of(
        run: &Run,
        ask: &Ask,
        measure: &Quantity,
        asked: &Sight,
        answered: &Sight,
        answer: Option<i64>,
    ) -> Option<Self> {
        let actual = measure.read(answered)?;
        let wrong = answer.filter(|answer| *answer != actual).map(|answer| measure.format_value(answer));
        let fits = |wrong: &&WrongText, answer: &String| {
            let answers = wrong.answers(measure, asked);
            answers.is_empty() || answers.contains(answer)
        };
        let said = wrong.and_then(|answer| ask.wrong.iter().find(|wrong| fits(wrong, &answer)));
        let is_exclusive = matches!(measure, Quantity::HighWatermark(_) | Quantity::LogEnd(_) | Quantity::End(_));
        let is_off_by_one = answer == Some(actual - 1) && is_exclusive;
        let off_by_one = || is_off_by_one.then(|| vec![Inline::Text(say::OFF_BY_ONE.to_owned())]);
        let said = said.map(|wrong| wrong.text.clone()).or_else(off_by_one);
        let because = run.event(ask.because).cloned();
        Some(Verdict { measure: measure.clone(), answer, actual, said, because, is_new: false })
    }

    pub(crate) fn is_right(&self) -> bool {
        self.answer == Some(self.actual)
    }
}

/// What the stage is asked: which mark of which tape is moved, or which row, and from where; or which brokers. None for
/// what is on no tape and in no table.
pub fn stage_question(quantity: &Quantity, asked_at: &Sight) -> Option<Question> {
    if let Quantity::OfFeature(_) = quantity.unscoped() {
        let place = if quantity.brokers(0).is_some() { Place::AtBrokers { set: false } } else { Place::Count };
        return Some(Question { place, start: 0 });
    }
    if is_yes_or_no(quantity) {
        let choices = [1, 0].map(|number| (number, yes_or_no(number).to_owned()));
        return Some(Question { place: Place::OneOf(choices.into()), start: -1 });
    }
    let frame = of_world(&asked_at.world, Window::ALL);
    let on_tape = |asks| Some(Place::OnTape { tape: tape_of(quantity, &frame)?.id.clone(), asks });
    let (place, start) = match quantity {
        Quantity::HighWatermark(_) => (on_tape(Asks::HighWatermark)?, quantity.read(asked_at)?),
        Quantity::End(_) | Quantity::LogEnd(_) => (on_tape(Asks::LogEnd)?, quantity.read(asked_at)?),
        // An empty log has no newest record.
        Quantity::Newest(_) => (on_tape(Asks::Cell)?, quantity.read(asked_at).unwrap_or(0)),
        Quantity::LogStart(_) | Quantity::Position(_) | Quantity::Committed(_) => {
            (on_tape(Asks::Cell)?, quantity.read(asked_at)?)
        }
        // A share consumer has no position to start from, and a close-up no tape to drag on.
        Quantity::Got(_) if asked_at.world.features().is_some() => (Place::Count, 0),
        // It may be given the same record again.
        Quantity::Got(consumer) => (on_tape(Asks::Cell)?, Quantity::Position(*consumer).read(asked_at)?),
        // Where it stands now may be the answer: the border begins at the log's start.
        Quantity::EpochEnd(id, _) | Quantity::AgreeTo(id, _) => {
            (on_tape(Asks::Border)?, Quantity::LogStart(*id).read(asked_at)?)
        }
        Quantity::Row(id, key) => (Place::InTable { consumer: *id, key: key.clone() }, quantity.read(asked_at)?),
        // Nobody is chosen at first: who is in sync or leads now may be the answer.
        Quantity::InSync => (Place::AtBrokers { set: true }, 0),
        Quantity::Leader => (Place::AtBrokers { set: false }, 0),
        Quantity::In(_, inner) if inner.brokers(0).is_some() => {
            return stage_question(inner, asked_at);
        }
        Quantity::Partition(_) => (Place::AtPartitions, -1),
        // What it is now may be the answer.
        Quantity::Lag(_)
        | Quantity::Homes(_)
        | Quantity::Read(_)
        | Quantity::Repeated(_)
        | Quantity::InHand(_)
        | Quantity::Skipped(_)
        | Quantity::Records(_)
        | Quantity::Rows(_)
        | Quantity::Visible(_)
        | Quantity::VisibleOf(..)
        | Quantity::ReadAborted(_)
        | Quantity::Stored
        | Quantity::Requests(_)
        | Quantity::LastEpoch(_)
        | Quantity::LeaderEpoch
        | Quantity::Batches => (Place::Count, 0),
        Quantity::OfGroup(of) => {
            let choices = of.choices(&asked_at.world);
            (if choices.is_empty() { Place::Count } else { Place::OneOf(choices) }, 0)
        }
        // No word is chosen at first: what is so now need not be in the end.
        Quantity::Fate(producer) => (Place::OfRecord { producer: *producer }, -1),
        _ => return None,
    };
    Some(Question { place, start })
}

fn is_yes_or_no(quantity: &Quantity) -> bool {
    matches!(quantity.unscoped(), Quantity::TakesWrites | Quantity::Quorum | Quantity::IsInSync(_))
}

fn yes_or_no(number: i64) -> &'static str {
    say::NO_OR_YES[usize::from(number != 0)]
}

fn run_of(playback: Playback) -> Option<Arc<Run>> {
    playback.reel.with_untracked(|reel| Some(Arc::clone(&reel.source.as_ref()?.run)))
}

/// The tape that the quantity is drawn on. A reader's is one that is up: what it reads next stands there.
fn tape_of<'a>(quantity: &Quantity, frame: &'a Frame) -> Option<&'a Tape> {
    let carries = |tape: &&Tape| match quantity {
        Quantity::LogStart(id) | Quantity::HighWatermark(id) | Quantity::LogEnd(id) => {
            let is_led = matches!(tape.id, TapeId::Partition(PartitionId::FIRST)) && tape.led_by == Some(*id);
            tape.id == TapeId::Broker(*id) || is_led
        }
        Quantity::EpochEnd(id, _) | Quantity::AgreeTo(id, _) => tape.id == TapeId::Broker(*id),
        Quantity::End(partition) | Quantity::Newest(partition) => tape.id == TapeId::Partition(*partition),
        Quantity::Position(consumer) | Quantity::Committed(consumer) | Quantity::Got(consumer) => {
            tape.marks.iter().any(|mark| mark.consumer == *consumer)
        }
        _ => false,
    };
    let is_up = |tape: &&Tape| tape.standing.as_ref().is_none_or(|standing| !standing.health.is_down());
    let leads = |tape: &&Tape| tape.role == ReplicaRole::Leader && is_up(tape);
    let drawn_on = frame.tapes.iter().find(carries)?;
    let is_reader = matches!(quantity, Quantity::Position(_) | Quantity::Committed(_) | Quantity::Got(_));
    if is_reader && !is_up(&drawn_on) { frame.tapes.iter().find(leads).or(Some(drawn_on)) } else { Some(drawn_on) }
}

/// The answer's controls, beside the stage: the two are one. `on_skip`: the learner would rather see it.
#[component]
pub(crate) fn AnswerControls(
    playback: Playback,
    question: Question,
    #[prop(into)] on_skip: Callback<()>,
) -> impl IntoView {
    let given = match question.place {
        Place::AtBrokers { .. } => view! { <BrokerChoice playback question/> }.into_any(),
        Place::AtPartitions => view! { <PartitionChoice playback/> }.into_any(),
        Place::OfRecord { .. } => {
            let word = |fate| words::sentence_case(words::fate_sentence(fate).to_owned());
            let choices = Fate::ALL.map(|fate| (fate.number(), word(fate))).into();
            view! { <WordChoice playback choices label=say::ANSWER_FATE/> }.into_any()
        }
        Place::OneOf(ref choices) => {
            let mut choices = choices.clone();
            if let Some(run) = run_of(playback) {
                choices
                    .iter_mut()
                    .for_each(|(_, word)| *word = playback.cast().label(run.end().names().resolve(&word)));
            }
            view! { <WordChoice playback choices label=say::ANSWER_WORD/> }.into_any()
        }
        Place::OnTape { .. } | Place::InTable { .. } | Place::Count => {
            view! { <NumberField playback question/> }.into_any()
        }
    };
    let candidate = playback.candidate;
    let nothing_chosen = move || candidate.get().is_none();
    // Who would go on from here is taken to what has to be answered first, and told so.
    let (is_told, is_one_screen) = (RwSignal::new(false), web_widgets::one_screen::use_one_screen());
    let point_here = move |_| {
        is_told.set(true);
        // A field would bring up a phone's keyboard, which covers the question.
        let first = if is_one_screen.get_untracked() { "button" } else { ":is(input, .ask-words button)" };
        web_platform::focus::focus(&format!(".ask-controls {first}"));
        web_widgets::scroll::look_at(".ask", ".ask");
    };
    on_change(move || playback.held.get(), point_here);
    on_change(move || candidate.get(), move |_| set_if_changed(is_told, false));
    let check = move |_| if untrack(nothing_chosen) { playback.point_to_question() } else { playback.commit_answer() };
    view! {
        <div class="ask-controls">
            {given}
            <button class="button primary" type="button" disabled=move || nothing_chosen() && !is_one_screen.get()
                on:click=check>
                {say::COMMIT}
            </button>
            <button class="button-plain" type="button" on:click=move |_| on_skip.run(())>{say::SHOW_ME}</button>
            <p class="note" class:is-unanswered=nothing_chosen role="status">
                {move || is_told.get().then(|| if nothing_chosen() { say::ANSWER_FIRST } else { say::CHECK_FIRST })}
            </p>
        </div>
    }
}

/// A button for each broker of the stage, pressed if the answer names it.
#[component]
fn BrokerChoice(playback: Playback, question: Question) -> impl IntoView {
    let candidate = playback.candidate;
    let frame = untrack(|| playback.frame.get());
    let brokers = frame.tapes.iter().filter_map(|tape| match tape.id {
        TapeId::Broker(id) => Some(id),
        TapeId::Partition(_) | TapeId::File(_) => None,
    });
    // A broker may be drawn with instruments in place of its log.
    let hosts = frame.picture.instruments.iter().map(|(host, _)| host);
    let hosts = hosts.filter_map(|host| if let Host::Node(Endpoint::Broker(id)) = host { Some(*id) } else { None });
    let mut brokers = unique(brokers.chain(hosts), PartialEq::eq);
    // A teacher's picture may leave out the broker that is the answer, and a close-up isn't drawn from the frame.
    let lists_all = untrack(|| playback.picture()).is_some_and(|it| it.is_recorded || it.view.close_up().is_some());
    if let Some(run) = run_of(playback).filter(|_| lists_all) {
        brokers = run.end().brokers.keys().copied().collect();
    }
    let choice = brokers.into_iter().map(|id| {
        let (asked, chosen) = (question.clone(), question.clone());
        let is_chosen = move || candidate.get().is_some_and(|number| chosen.names(number, id));
        let choose = move |_| {
            let number = asked.with_broker(candidate.get_untracked().unwrap_or(asked.start), id);
            if let Some(number) = number {
                playback.set_candidate(number);
            }
        };
        view! {
            <button class="button" type="button" aria-label=format!("{}{id}", say::BROKER)
                aria-pressed=move || is_chosen().to_string() on:click=choose>
                {id.to_string()}
            </button>
        }
    });
    let is_set = question.place == (Place::AtBrokers { set: true });
    let nobody = (!is_set).then(|| choice_button("button", say::NOBODY, candidate, Some(0)));
    let label = if is_set { say::ANSWER_BROKERS } else { say::ANSWER_BROKER };
    view! { <span class="ask-number ask-words" role="group" aria-label=label>{choice.collect_view()} {nobody}</span> }
}

/// A button for each partition of the stage.
#[component]
fn PartitionChoice(playback: Playback) -> impl IntoView {
    let candidate = playback.candidate;
    let frame = untrack(|| playback.frame.get());
    let partitions = frame.tapes.iter().filter_map(|tape| match tape.id {
        TapeId::Partition(id) => Some(id.index),
        TapeId::Broker(_) | TapeId::File(_) => None,
    });
    let of_group = frame.groups.first().into_iter().flat_map(|group| &group.lanes).map(|lane| lane.partition.index);
    let choice = partitions.chain(of_group).map(|index| {
        let number = i64::from(index);
        view! {
            <button class="button" type="button" aria-label=format!("{}{index}", say::PARTITION)
                aria-pressed=move || (candidate.get() == Some(number)).to_string()
                on:click=move |_| playback.set_candidate(number)>
                {index.to_string()}
            </button>
        }
    });
    view! {
        <span class="ask-number ask-words" role="group" aria-label=say::ANSWER_PARTITION>{choice.collect_view()}</span>
    }
}

/// A button for each word that may be the answer.
#[component]
fn WordChoice(playback: Playback, choices: Vec<(i64, String)>, label: &'static str) -> impl IntoView {
    let buttons =
        choices.into_iter().map(|(value, word)| choice_button("button", word, playback.candidate, Some(value)));
    view! { <span class="ask-number ask-words" role="group" aria-label=label>{buttons.collect_view()}</span> }
}

#[component]
fn NumberField(playback: Playback, question: Question) -> impl IntoView {
    let candidate = playback.candidate;
    let is_offset = question.on_tape().is_some();
    let least = if is_offset || question.place == Place::Count { 0 } else { i64::MIN };
    let question = StoredValue::new(question);
    // Text that isn't a number yet, such as a minus sign, stays in the field.
    let field = NodeRef::<leptos::html::Input>::new();
    Effect::new(move |_| {
        let (Some(field), number) = (field.get(), candidate.get()) else { return };
        if field.value().parse().ok() != number {
            field.set_value(&number.map(|number: i64| number.to_string()).unwrap_or_default());
        }
    });
    let set = move |number: i64| playback.set_candidate(number.max(least));
    let step = move |by| set(question.with_value(|question| question.stepped(candidate.get_untracked(), by)));
    let typed = move |event| {
        let number = event_target_value(&event).parse().ok();
        set_if_changed(candidate, number.map(|number: i64| number.max(least)));
    };
    let on_key = move |event: leptos::ev::KeyboardEvent| {
        if event.key() == "Enter" {
            playback.commit_answer();
        }
    };
    let [label, less, more] = if is_offset {
        [say::ANSWER, say::LESS, say::MORE]
    } else {
        [say::ANSWER_NUMBER, say::NUMBER_LESS, say::NUMBER_MORE]
    };
    view! {
        <span class="ask-number">
            <button class="button" type="button" aria-label=less on:click=move |_| step(-1)>"\u{2212}"</button>
            <input type="number" min=is_offset.then_some("0") inputmode="numeric" aria-label=label
                node_ref=field on:input=typed on:keydown=on_key/>
            <button class="button" type="button" aria-label=more on:click=move |_| step(1)>"+"</button>
        </span>
    }
}

/// Right or wrong, what the author says to it, and the event that decides.
#[component]
pub(crate) fn VerdictView(lab: Lab, verdict: Verdict) -> impl IntoView {
    let right = verdict.is_right();
    // What comes of a record is a sentence, all else a number.
    let fate = Fate::ALL.into_iter().find(|fate| fate.number() == verdict.actual);
    let fate = fate.filter(|_| matches!(verdict.measure, Quantity::Fate(_))).map(words::fate_sentence);
    let number = |number: i64| {
        let word = fate.or_else(|| is_yes_or_no(&verdict.measure).then(|| yes_or_no(number)));
        let said = word.map_or_else(|| verdict.measure.format_value(number), str::to_owned);
        let said = lab.playback.cast().label(lab.lesson().end().names().resolve(said));
        let (noun, said) = match (verdict.measure.brokers(number), said.rsplit_once(", ")) {
            (Some(_), Some((others, last))) => (say::BROKERS, format!("{others} and {last}")),
            (Some(brokers), None) if !brokers.is_empty() => (say::BROKER, said),
            _ => ("", said),
        };
        // Without an answer before it, it begins the line.
        let said = if verdict.answer.is_none() && fate.is_some() { words::sentence_case(said) } else { said };
        view! { {noun} <b>{said}</b> }
    };
    let first = match verdict.answer {
        Some(_) if fate.is_some() => if right { say::YES } else { say::NO }.into_any(),
        None if fate.is_some() => ().into_any(),
        Some(_) if right => say::RIGHT.into_any(),
        Some(_) if is_yes_or_no(&verdict.measure) => say::WRONG_YES_OR_NO.into_any(),
        Some(_) => say::WRONG.into_any(),
        None => say::SHOWN.into_any(),
    };
    // The wrong answer comes right before the author's reply to it.
    let wrong = verdict.answer.filter(|_| !right && fate.is_none());
    let wrong = wrong.map(|answer| view! { {say::YOU_SAID} {number(answer)} ". " }.into_any());
    // The reason is in the author's reply and in the next paragraph. The event is for those who look inside.
    let because = verdict.because.map(|event| {
        let ask = move |_| lab.ask_why(event.id);
        view! {
            <p class="verdict-event"><button class="event-link" type="button" on:click=ask>{say::SEE_EVENT}</button></p>
        }
    });
    let first = view! { {first} {number(verdict.actual)} "." }.into_any();
    let said = verdict.said.map(|said| spans(&said));
    let reply = (wrong.is_some() || said.is_some()).then(|| view! { <p>{wrong} {said}</p> });
    verdict_frame(verdict.answer.map(|_| right), verdict.is_new, first, (reply, because).into_any())
}

/// What every kind of verdict is shown in. `is_right` is `None` if the learner asked to be shown.
pub(crate) fn verdict_frame(is_right: Option<bool>, is_new: bool, first: AnyView, why: AnyView) -> AnyView {
    let class = match is_right {
        None => "verdict shown",
        Some(true) => "verdict right",
        Some(false) => "verdict",
    };
    // A second press on "Check answer" would hit whatever takes its place.
    let is_checked = is_new && is_right.is_some();
    // The controls that were pressed have gone. A screen reader reads a focused group in order, unlike a live region.
    if is_new {
        web_platform::focus::catch_focus(".verdict-place .verdict");
    }
    view! {
        <div class=class class:is-just-checked=is_checked role="group" tabindex="-1" aria-labelledby="verdict-first"
            aria-describedby="verdict-why">
            <p class="verdict-first" id="verdict-first">{first}</p>
            <div class="verdict-why" id="verdict-why">{why}</div>
            {web_widgets::contents::back_to_review()}
        </div>
    }
    .into_any()
}

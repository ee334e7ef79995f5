//! Why: the chain of causes of an event, and the reason for what has not happened.

use kafka_lab_analysis::cleanup::{Answer, Removals, about_record, about_segment};
use kafka_lab_analysis::explain::{About, Question, Remedy, explain_in, questions_in};
use kafka_lab_analysis::words::{self, Noun};
use kafka_lab_model::ids::{BrokerId, Endpoint, PartitionId, RecordId};
use kafka_lab_picture::frame::{Frame, TapeId, Term};
use kafka_lab_sim::event::{ControllerEvent, Event, EventKind};
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::{PartitionView, World};
use leptos::prelude::*;
use std::sync::Arc;

use web_drawing::pictures::stage::{MarkName, Subject};
use web_drawing::sentence::with_identifiers;
use web_drawing::sentence::{seconds, sentence};
use web_platform::words::drawer as say;
use web_playback::run::lab::{Lab, event_at};

/// Longest chain that is printed; what lies before it can be clicked to.
const LINKS_MOST: usize = 12;

#[component]
pub(super) fn Why(lab: Lab) -> impl IntoView {
    let asked = Memo::new(move |_| lab.playback.selected.get());
    // Of a thing on the stage: who touched it last. Of nothing: the event at hand.
    let event = move || match (lab.chosen(), asked.get().and_then(|thing| touched(lab, &thing))) {
        (None, Some(event)) => Some(event),
        _ => lab.event(),
    };
    let chained = move || match event() {
        Some(event) => view! { <Chain lab event/> }.into_any(),
        None => view! { <p class="note">{say::NOTHING_YET}</p> }.into_any(),
    };
    let reasons = move || {
        let (world, partition, questions) = open_questions(lab, asked.get().as_ref());
        if questions.is_empty() {
            return view! { <p class="note">{say::ALL_WELL}</p> }.into_any();
        }
        let reasons = questions.into_iter().map(|question| reason(lab, world.partition(partition), question));
        let caveat = world.rules().map(|_| view! { <p class="note">{say::CUSTOM_RULES}</p> });
        view! { {caveat} <dl class="reasons">{reasons.collect_view()}</dl> }.into_any()
    };
    view! {
        {move || cleanup_answer(lab, &asked.get()?)}
        {move || chained()}
        <h2 class="why-not">{say::NOT}</h2>
        {move || reasons()}
        {move || asked.get().is_none().then(|| view! { <p class="note">{say::WHY_HINT}</p> }.into_any())}
    }
}

/// What hasn't happened to a thing, as far as the reader knows the terms for it.
fn open_questions(lab: Lab, thing: Option<&Subject>) -> (World, PartitionId, Vec<Question>) {
    // Within a handler it isn't settled what becomes of a request.
    let run = lab.run();
    let world = run.world_at(run.next_boundary(lab.playback.moment.get().0));
    let (partition, mut questions) = about(&world, &lab.playback.frame.get(), thing, lab.playback.unfolded.get());
    let knows_mark = lab.playback.knows(Term::HighWatermark);
    questions
        .retain(|question| !matches!(question, Question::NotInSync(_)) || lab.playback.knows(Term::InSyncReplicas));
    questions.retain(|question| knows_mark || !words::question(*question).speaks_of(Noun::HighWatermark));
    (world, partition, questions)
}

/// The first of those questions, with its answer.
pub fn first_reason(lab: Lab, thing: &Subject) -> Option<AnyView> {
    let (world, partition, questions) = open_questions(lab, Some(thing));
    let question = *questions.first().filter(|_| world.rules().is_none())?;
    let [question, answer] =
        [words::question(question), words::why_not(question, &explain_in(world.partition(partition), question))]
            .map(|text| named(lab, text.keep_to(lab.playback.terms.get_untracked())));
    Some(view! { <p><em>{question}</em> " " {answer}</p> }.into_any())
}

/// Why a record or a segment is still there, or where it went. It starts closed, because it can be ahead of the lesson.
pub fn cleanup_answer(lab: Lab, thing: &Subject) -> Option<AnyView> {
    let (Subject::Cell { tape, offset }
    | Subject::Batch { tape, base: offset }
    | Subject::Segment { tape, base: offset }) = thing
    else {
        return None;
    };
    let (run, world) = (lab.run(), lab.world());
    let partition = lab.playback.unfolded.get().or_else(|| world.partitions_of_users().first().copied())?;
    let (view, broker) = tape.locate(world.partition(partition))?;
    let is_segment = matches!(thing, Subject::Segment { .. });
    let Answer { question, text } = match is_segment {
        true => about_segment(view, broker, *offset),
        false => about_record(view, broker, *offset, &Removals::of(run.events().get(..lab.playback.moment.get().0)?))?,
    };
    let answer = view! {
        <details class="cleanup-answer" open=is_segment><summary>{question}</summary>{with_identifiers(&text)}</details>
    };
    Some(answer.into_any())
}

/// Why something has not happened, and the event that it waits on since.
fn reason(lab: Lab, view: PartitionView<'_>, question: Question) -> AnyView {
    let (world, explained) = (view.world, explain_in(view, question));
    let touched = explained.last_touch.and_then(|id| event_at(&lab.run(), id).cloned());
    let because = named(lab, words::why_not(question, &explained));
    let helping: Vec<AnyView> = explained.remedies.into_iter().map(|remedy| helps(lab, world, remedy)).collect();
    view! {
        <dt>{named(lab, words::question(question))}</dt>
        <dd>{because} {touched.map(|event| view! { " " <EventLink lab event/> })}</dd>
        {(!helping.is_empty()).then(|| view! { <dd class="helps">{say::HELPS} {helping}</dd> })}
    }
    .into_any()
}

/// What would let it go on: a command that can be given at once, or the time at which it does so by itself.
fn helps(lab: Lab, world: &World, remedy: Remedy) -> AnyView {
    match remedy {
        Remedy::Do(command) => {
            let label = world.names().resolve(&command);
            let act = move |_| {
                lab.act(&Vec::from_iter([command.clone()].into_iter().chain(lab.what_comes())));
            };
            view! { <button class="button" type="button" on:click=act>{label}</button> }.into_any()
        }
        Remedy::Until(_) => view! { <span>{sentence(words::remedy(&remedy))}</span> }.into_any(),
    }
}

/// An event, what set it off, and so on back to the command; beside each what it rested on.
#[component]
fn Chain(lab: Lab, event: Arc<Event>) -> impl IntoView {
    let run = untrack(|| lab.run());
    let finding = lab.finding_at(event.id).map(|text| view! { <li>{sentence(text)}</li> });
    let links = std::iter::successors(Some(event), |event| cause_of(&run, event));
    let links = links.take(LINKS_MOST).enumerate().map(|(place, event)| {
        let rests_on: Vec<Arc<Event>> = event.rests_on.iter().filter_map(|id| event_at(&run, *id).cloned()).collect();
        let rests_on = (!rests_on.is_empty()).then(|| {
            let items = rests_on.into_iter().map(|event| view! { <li><EventLink lab event/></li> });
            view! { <p class="chain-word">{say::RESTS_ON}</p><ul class="rests-on">{items.collect_view()}</ul> }
        });
        view! {
            <li>
                {(place > 0).then(|| view! { <span class="chain-word">{say::BECAUSE}</span> })}
                <EventLink lab event/>
                {rests_on}
            </li>
        }
    });
    view! { <ol class="chain">{finding}{links.collect_view()}</ol> }
}

/// An event's sentence; a click goes there.
#[component]
fn EventLink(lab: Lab, event: Arc<Event>) -> impl IntoView {
    let id = event.id;
    view! {
        <button class="event-link" type="button" on:click=move |_| lab.choose(id)>
            <span class="story-time">{seconds(event.tick)} " "</span>
            {sentence(untrack(|| lab.story(&event)))}
        </button>
    }
}

/// An event's trigger. One decision can write a metadata record for each of many partitions; the run chains those
/// records, but none of them causes the next.
fn cause_of(run: &Run, event: &Event) -> Option<Arc<Event>> {
    let trigger = |event: &Event| event_at(run, event.trigger?).cloned();
    let is_record =
        |event: &Event| matches!(event.kind, EventKind::Controller(ControllerEvent::MetadataAppended { .. }));
    std::iter::successors(trigger(event), |earlier| trigger(earlier))
        .find(|earlier| !(is_record(event) && is_record(earlier)))
}

/// The event that last touched a thing on the stage.
pub fn touched(lab: Lab, thing: &Subject) -> Option<Arc<Event>> {
    use kafka_lab_sim::event::Subject as Of;
    let frame = lab.playback.frame.get();
    let world = lab.world();
    let on_stage = world.partition(lab.playback.unfolded.get().unwrap_or(PartitionId::FIRST));
    let on_tape = |tape: &TapeId, of: &dyn Fn(BrokerId) -> Of| {
        let (view, broker) = tape.locate(on_stage)?;
        view.last_touch(of(broker))
    };
    let touch = match thing {
        Subject::Tape(tape) | Subject::Batch { tape, .. } | Subject::Segment { tape, .. } => on_tape(tape, &Of::Log),
        Subject::Mark { tape, mark } => on_tape(tape, &|id| match mark {
            MarkName::HighWatermark => Of::HighWatermark(id),
            MarkName::LogEnd | MarkName::LastStable => Of::Log(id),
            MarkName::Position(consumer) => Of::Position(*consumer),
            MarkName::Committed(consumer) => Of::CommittedOffset(*consumer),
        }),
        Subject::Cell { tape, offset } => {
            let mut cells = frame.tapes.iter().filter(|other| other.id == *tape).flat_map(|it| &it.cells);
            let record =
                cells.find(|cell| cell.offset == *offset).map_or_else(|| stored_record(lab, thing), |it| it.record)?;
            world.last_touch_anywhere(Of::Record(record))
        }
        Subject::Actor(Endpoint::Producer(id)) => world.last_touch_anywhere(Of::Producer(*id)),
        Subject::Actor(Endpoint::Consumer(id)) => world.last_touch_anywhere(Of::Position(*id)),
        Subject::Table(id) => world.last_touch_anywhere(Of::Table(*id)),
        Subject::Message(id) => world.last_touch_anywhere(Of::Message(*id)),
        Subject::Link(link) => world.last_touch_anywhere(Of::Link(*link)),
        Subject::Actor(Endpoint::Broker(id)) => world.last_touch_anywhere(Of::Log(*id)),
        Subject::Actor(Endpoint::Controller(_)) => world.last_touch_anywhere(Of::Partition),
        Subject::Isr => world.last_touch_anywhere(Of::Isr),
        Subject::Knob(_) => None,
    };
    touch.and_then(|id| event_at(&lab.run(), id).cloned())
}

/// The record in a log's cell. A marker is none.
pub(crate) fn stored_record(lab: Lab, thing: &Subject) -> Option<RecordId> {
    let (Subject::Cell { tape, offset }, world) = (thing, lab.world()) else { return None };
    let partition = lab.playback.unfolded.get().or_else(|| world.partitions_of_users().first().copied())?;
    let (view, broker) = tape.locate(world.partition(partition)).filter(|(view, _)| !view.id.topic.is_internal())?;
    let stored =
        view.broker(broker)?.replica.log.batches_from(*offset).next().filter(|it| !it.batch.attributes.is_control())?;
    stored.batch.records.iter().zip(&stored.names).find(|(record, _)| record.offset == *offset).map(|(_, id)| *id)
}

/// What could be asked about a thing; of nothing in particular, about the cluster. And the partition that is meant:
/// the thing's own, the one that is open on the stage, or else the first with anything to ask.
fn about(
    world: &World,
    frame: &Frame,
    thing: Option<&Subject>,
    open: Option<PartitionId>,
) -> (PartitionId, Vec<Question>) {
    let on_stage = world.partition(open.unwrap_or(PartitionId::FIRST));
    let tape = match thing {
        Some(Subject::Cell { tape, .. } | Subject::Tape(tape) | Subject::Mark { tape, .. }) => Some(tape),
        _ => None,
    };
    if let Some((view, broker)) = tape.and_then(|tape| tape.locate(on_stage)) {
        return (view.id, questions_in(view, about_log(frame, broker, thing)));
    }
    let message = match thing {
        Some(Subject::Message(id)) => world.network.on_the_way.get(id).map(|travel| &travel.message),
        _ => None,
    };
    if let Some(message) = message {
        return (message.partition, questions_in(world.partition(message.partition), About::Message(message)));
    }
    let about = match thing {
        Some(Subject::Actor(Endpoint::Consumer(consumer)) | Subject::Table(consumer)) => About::Consumer(*consumer),
        Some(Subject::Actor(Endpoint::Producer(producer))) => About::Producer(*producer),
        Some(Subject::Actor(Endpoint::Broker(id))) => About::Broker(*id),
        _ => About::Cluster,
    };
    let mut partitions = open.map_or_else(|| world.partitions(), |open| vec![open]);
    partitions.sort_by_key(|partition| partition.topic.is_internal());
    let mut all = partitions.into_iter().map(|id| (id, questions_in(world.partition(id), about)));
    all.find(|(_, questions)| !questions.is_empty()).unwrap_or((on_stage.id, Vec::new()))
}

/// Something on a broker's log.
fn about_log<'a>(frame: &Frame, broker: BrokerId, thing: Option<&Subject>) -> About<'a> {
    match thing {
        Some(Subject::Cell { tape, offset }) => {
            let tape = frame.tapes.iter().find(|other| other.id == *tape);
            let cell = tape.and_then(|tape| tape.cells.iter().find(|cell| cell.offset == *offset));
            About::Record { at: broker, offset: *offset, record: cell.and_then(|cell| cell.record) }
        }
        Some(Subject::Mark { mark: MarkName::Position(consumer), .. }) => About::Consumer(*consumer),
        Some(Subject::Mark { mark: MarkName::HighWatermark, .. }) => About::Mark,
        Some(Subject::Tape(_)) => About::Broker(broker),
        _ => About::Cluster,
    }
}

fn named(lab: Lab, text: words::Sentence) -> AnyView {
    sentence(lab.playback.cast().sentence(text.with_names(untrack(|| lab.run()).end().names())))
}

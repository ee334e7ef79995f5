//! A close-up as a step's picture. It follows the lesson's player.

use kafka_lab_model::ids::Offset;
use std::sync::Arc;

use kafka_lab_picture::close_up::{CloseUp, Kind};
use kafka_lab_picture::cluster::Target;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::TapeId;
use kafka_lab_picture::record_card::{Log, RecordLocation};
use leptos::prelude::*;

use super::lesson_cluster::stage_subject;
use super::stage::Stage;
use web_drawing::pictures::close_up::{CloseUpView, Press};
use web_drawing::pictures::stage::Subject;
use web_platform::late::{chunk, prerendered};
use web_playback::run::lab::Lab;

/// The stage, or the close-up that the lesson asks for instead.
pub fn stage_or_close_up(lab: Lab) -> AnyView {
    let is_close_up = Memo::new(move |_| lab.playback.picture().is_some_and(|it| it.view.close_up().is_some()));
    let picture = move || match is_close_up.get() {
        true => prerendered(move || lesson_close_up(lab)),
        false => view! { <Stage playback=lab.playback/> }.into_any(),
    };
    picture.into_any()
}

chunk! { close_up:
fn lesson_close_up(lab: Lab) -> AnyView {
    view! { <LessonCloseUp lab/> }.into_any()
}
}

#[component]
fn LessonCloseUp(lab: Lab) -> impl IntoView {
    let playback = lab.playback;
    playback.in_sight.set(true);
    let now = playback.use_clock();
    let folded = StoredValue::new(FoldedRun::new(untrack(|| lab.run())));
    let frame = Memo::new(move |_| {
        let (run, picture, mut folded) = (lab.run(), playback.picture().unwrap_or_default(), folded.write_value());
        folded.follow(&run);
        // The picture can change to another view just before this one is removed.
        let Some(mut frame) = picture.close_up(&mut folded, playback.moment.get().0, now.get()) else {
            return Arc::new(CloseUp::at(Kind::Queue, folded.run(), 0, None));
        };
        if let Some(caption) = playback.caption_override() {
            frame.caption = caption;
        }
        Arc::new(frame)
    });
    let clicked = RwSignal::new(None);
    // What was pressed as an answer is marked for as long as that is the answer.
    let selected = Signal::derive(move || match clicked.get()? {
        (target, Some(answer)) => {
            (playback.question().read().is_some() && playback.candidate.get() == Some(answer)).then_some(target)
        }
        (target, None) => playback.selected.read().is_some().then_some(target),
    });
    let copies = Memo::new(move |_| playback.record.get().map(|it| it.copies(&lab.world())).unwrap_or_default());
    let on_select = Callback::new(move |Press { target, record, link, .. }| {
        let (subject, question) = (target.and_then(subject_of), playback.question().get_untracked());
        let pointed_at = subject.clone().or_else(|| cell_of(record?));
        let answer =
            question.and_then(|it| it.with(playback.candidate.get_untracked().unwrap_or(it.start), &pointed_at?));
        clicked.set(target.map(|target| (target, answer)));
        if let Some(number) = answer {
            return playback.set_candidate(number);
        }
        playback.record.set(record);
        playback.selected.set(subject.or(link.map(Subject::Link)));
    });
    let playing = Signal::derive(move || now.get().is_some());
    view! { <CloseUpView frame playing selected copies on_select/> }
}

fn subject_of(target: Target) -> Option<Subject> {
    match target {
        Target::Entity(entity) => stage_subject(entity),
        Target::Segment { partition, broker, base } => Some(Subject::Segment {
            tape: broker.map_or(TapeId::Partition(partition), TapeId::Broker),
            base: Offset(base),
        }),
        _ => None,
    }
}

/// As the answer to a question, a machine's records stand for the machine.
fn cell_of(record: RecordLocation) -> Option<Subject> {
    match (record.holder, record.log) {
        (Some(server), _) => Some(Subject::Actor(server)),
        (None, Log::Partition(id)) => {
            Some(Subject::Cell { tape: TapeId::Partition(id), offset: Offset(record.offset) })
        }
        (None, Log::Metadata) => None,
    }
}

//! The cluster view as a step's picture. It follows the lesson's player.

use std::sync::Arc;

use kafka_lab_analysis::cast::Cast;
use kafka_lab_content::picture::cluster_entities;
use kafka_lab_model::ids::{Endpoint, PartitionId, Tick};
use kafka_lab_picture::cluster::{ClusterFrame, ClusterState, Entity, Lesson, Note};
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_picture::frame::{TapeId, Terms};
use leptos::prelude::*;

use web_drawing::paint::subject::endpoint;
use web_drawing::pictures::cluster::{ClusterView, Selection};
use web_drawing::pictures::stage::Subject;
use web_platform::content::PictureText;
use web_platform::late::chunk;
use web_playback::run::lab::Lab;

chunk! { lesson_cluster:
pub fn lesson_cluster(lab: Lab) -> AnyView {
    view! { <LessonCluster lab/> }.into_any()
}
}

/// `now` is the simulated time during playback, and `None` at rest.
pub fn lesson_frame(
    folded: &mut FoldedRun,
    (moment, now): (usize, Option<Tick>),
    picture: &PictureText,
    terms: Terms,
) -> ClusterFrame {
    let has_traffic = folded.seek(moment, |_| None).producers.values().any(|producer| producer.traffic().is_some());
    let mut frame = folded.frame(now.unwrap_or(Tick::ZERO), None);
    // A single record that stopped halfway would seem not to have arrived.
    if now.is_none() && !has_traffic {
        frame.transfers.clear();
    }
    let subjects =
        picture.subjects.iter().filter_map(|name| cluster_entities(name, folded.run().end())).flatten().collect();
    let cast = picture.cast.for_run(folded.run());
    frame.adapt_to(Lesson { terms, subjects, mentions: picture.mentions(), cast: cast.clone() });
    label(&mut frame, &cast, picture.marks_at(moment));
    frame
}

fn label(frame: &mut ClusterFrame, cast: &Cast, marks: &[(Endpoint, String)]) {
    let ClusterState { controllers, brokers, producers, groups, .. } = &mut frame.state;
    let members =
        groups.iter_mut().flat_map(|it| it.node.iter_mut().chain(it.members.iter_mut().map(|it| &mut it.node)));
    let others = brokers.iter_mut().map(|it| &mut it.node).chain(producers.iter_mut().map(|it| &mut it.node));
    let is_renamed = |partition: &PartitionId| cast.label_of(partition.topic.as_str()).is_some();
    for node in members.chain(others).chain(controllers) {
        let own = marks.iter().filter(|(client, _)| node.entity == (*client).into());
        node.notes.splice(..0, Vec::from_iter(own.map(|(_, harm)| Note::Finding(harm.clone()))));
        node.name = cast.name(&node.name);
        for note in &mut node.notes {
            match note {
                Note::Unreachable(peers) => peers.iter_mut().for_each(|peer| *peer = cast.name(peer)),
                Note::WritesTo(topic) => *topic = cast.name(topic),
                Note::Assigned(partitions) if partitions.iter().any(is_renamed) => {
                    *note = Note::Detail(cast.label(&note));
                }
                _ => {}
            }
        }
    }
    frame.caption = cast.caption(&frame.caption);
}

#[component]
fn LessonCluster(lab: Lab) -> impl IntoView {
    let playback = lab.playback;
    playback.in_sight.set(true);
    let now = playback.use_clock();
    let folded = StoredValue::new(FoldedRun::new(untrack(|| lab.run())));
    let frame = Memo::new(move |_| {
        let (run, mut folded) = (lab.run(), folded.write_value());
        folded.follow(&run);
        let (picture, at) = (playback.picture().unwrap_or_default(), (playback.moment.get().0, now.get()));
        let mut frame = lesson_frame(&mut folded, at, &picture, playback.terms.get());
        if let Some(caption) = playback.caption_override() {
            frame.caption = caption;
        }
        playback.record.get().inspect(|record| frame.state.mark(&record.copies(folded.logs().0)));
        Arc::new(frame)
    });
    let clicked = RwSignal::new(None);
    let selected = Signal::derive(move || clicked.get().filter(|_| playback.selected.with(Option::is_some)));
    let on_select = move |selection: Selection| {
        clicked.set(Some(selection.entity));
        playback.record.set(selection.record(&frame.read_untracked().state));
        playback.selected.set(stage_subject(selection.entity));
    };
    view! { <ClusterView frame selected on_select playing=playback.playing/> }
}

pub(super) fn stage_subject(entity: Entity) -> Option<Subject> {
    match entity {
        Entity::Partition(id) => Some(Subject::Tape(TapeId::Partition(id))),
        _ => endpoint(entity).map(Subject::Actor),
    }
}

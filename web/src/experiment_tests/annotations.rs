//! Every bubble and mark on a stage tells of something that has happened in this run by the moment on screen.

use std::sync::Arc;

use kafka_lab_model::ids::Endpoint;
use kafka_lab_picture::frame::TapeId;
use kafka_lab_picture::frame::picture::{Annotation, Verdict};
use kafka_lab_sim::event::{Event, EventKind, LogEvent, NetworkEvent};
use kafka_lab_sim::world::{Body, Message};
use web_platform::content::View;

use super::findings::press;
use super::picture::frame_at;
use super::trial::{Stop, Trial};
use crate::content_tests::file;

/// The moments of an experiment at which its picture is checked, besides the last.
const SAMPLES: usize = 3;

/// Close-ups and the cluster have no annotations of a step's: they are drawn from the run alone.
pub(super) fn disagreements(Trial { next, experiment, .. }: &Trial) -> Vec<String> {
    if !matches!(next.picture.view, View::Logs | View::Time) {
        return Vec::new();
    }
    let own = &next.run.events()[experiment.forked_at..];
    let is_reply = |event: &Arc<Event>| sent(event).is_some_and(|it| matches!(it.body, Body::ProduceResponse { .. }));
    let replies = own.iter().enumerate().filter(|(_, event)| is_reply(event)).map(|(index, _)| index + 1).take(1);
    let moments = (1..=SAMPLES).map(|sample| own.len() * sample / SAMPLES).chain(replies);
    moments.flat_map(|count| at_moment(next, experiment.forked_at + count)).collect()
}

pub(super) fn at_moment(stop: &Stop, moment: usize) -> Vec<String> {
    let (frame, events) = (frame_at(stop, moment), &stop.run.events()[..moment]);
    let bubbles = frame.picture.verdicts.iter().filter(|verdict| !is_told_by(events, verdict));
    let marks = frame.picture.annotations.iter().filter(|(log, mark)| !is_marked_by(events, log, mark));
    let bubbles = bubbles.map(|verdict| format!("bubble: {}", verdict.headline));
    bubbles.chain(marks.map(|(log, mark)| format!("mark: {mark:?} on {log:?}"))).collect()
}

fn sent(event: &Event) -> Option<&Message> {
    if let EventKind::Network(NetworkEvent::MessageSent { message, .. }) = &event.kind { Some(message) } else { None }
}

fn is_told_by(events: &[Arc<Event>], Verdict { from, to, headline, .. }: &Verdict) -> bool {
    let latest =
        |is_wanted: &dyn Fn(&Message) -> bool| events.iter().rev().filter_map(|it| sent(it)).find(|it| is_wanted(it));
    let question = || latest(&|message| matches!(message.body, Body::OffsetForLeaderEpoch { .. }));
    if headline.starts_with("where did epoch") {
        return question().is_some_and(|message| {
            let Body::OffsetForLeaderEpoch { asked, .. } = message.body else { return false };
            (Some(message.id.from), message.id.to) == (*from, *to) && headline.contains(&format!("epoch {asked} "))
        });
    }
    if headline.contains("ended at offset") {
        return question().is_some_and(|message| (Some(message.id.to), message.id.from) == (*from, *to));
    }
    if headline.starts_with("acknowledged with") {
        let is_write = |message: &Message| Some(message.id.from) == *from && is_produce(message);
        let request = latest(&is_write).map(|message| message.id);
        let is_reply = |body: &Body| match body {
            Body::ProduceResponse { request: answered, answer } => Some(*answered) == request && answer.is_ok(),
            _ => false,
        };
        return events.iter().any(|event| match &event.kind {
            EventKind::Network(NetworkEvent::MessageDelivered { message }) => {
                message.parts().any(|(_, body)| is_reply(body))
            }
            _ => false,
        });
    }
    from.is_none_or(|from| latest(&|message| (message.id.from, message.id.to) == (from, *to)).is_some())
}

fn is_produce(message: &Message) -> bool {
    matches!(message.id.from, Endpoint::Producer(_)) && message.parts().any(|it| matches!(it.1, Body::Produce { .. }))
}

fn is_marked_by(events: &[Arc<Event>], log: &TapeId, mark: &Annotation) -> bool {
    match mark {
        Annotation::Truncation { at, dropped, .. } if !dropped.is_empty() => {
            let latest_cut = events.iter().rev().find_map(|event| match event.kind {
                EventKind::Log(LogEvent::LogTruncated { broker, from, to, .. })
                    if TapeId::Broker(broker) == *log && to < from =>
                {
                    Some(to)
                }
                _ => None,
            });
            latest_cut == Some(*at)
        }
        Annotation::EpochEnd { .. } => events
            .iter()
            .filter_map(|it| sent(it))
            .any(|it| matches!(it.body, Body::OffsetForLeaderEpochResponse { .. })),
        _ => true,
    }
}

fn bubbles(stop: &Stop, moment: usize) -> Vec<String> {
    let verdicts = frame_at(stop, moment).picture.verdicts.into_iter();
    verdicts.map(|verdict| format!("to {}: {}", verdict.to, verdict.headline)).collect()
}

#[test]
fn a_learners_own_truncation_has_its_own_dialogue() {
    let trials = press("06/stamp", 9, "Cut both ways, Send, Crash (broker 1), Restore, Start (broker 1)");
    for Trial { next, .. } in &trials[..4] {
        assert_eq!(bubbles(next, next.run.len()), [""; 0], "{}", next.name);
    }
    let end = &trials[4].next;
    assert_eq!(bubbles(end, end.run.len()), ["to 2: where did epoch 2 end?", "to 1: it ended at offset 6"]);
    assert_eq!(disagreements(&trials[4]), [""; 0]);
}

#[test]
fn a_write_is_acknowledged_when_its_reply_arrives_and_a_crash_loses_the_reply() {
    let trial = press("04/commit", 2, "Crash (broker 1)").pop().unwrap();
    assert_eq!(bubbles(&trial.next, trial.experiment.forked_at), ["to 1: the reply is on its way"]);
    assert_eq!(bubbles(&trial.next, trial.next.run.len()), ["to p1: stored, but the reply was lost"]);
}

#[test]
fn no_story_draws_what_has_yet_to_happen() {
    for stop in ["04", "05", "06"].into_iter().flat_map(|slug| Stop::all(&file(&format!("{slug}.bin")))) {
        if matches!(stop.picture.view, View::Logs) {
            let problems = at_moment(&stop, stop.picture.moments.end);
            // A story may follow one of several followers.
            assert!(problems.iter().all(|it| it.contains(" end")), "{}: {problems:?}", stop.name);
        }
    }
}

#[test]
fn the_leaders_boundary_reaches_the_follower_before_its_tail_goes() {
    let stop = Stop::all(&file("06.bin")).into_iter().rfind(|stop| stop.name == "06/stamp").unwrap();
    let mut seen: Vec<(usize, i64)> = (stop.picture.step_start..=stop.picture.moments.end)
        .map(|moment| frame_at(&stop, moment))
        .map(|frame| {
            let lines = frame.picture.annotations.iter().filter(|(_, it)| matches!(it, Annotation::EpochEnd { .. }));
            (lines.count(), frame.tapes[1].log_end.0)
        })
        .collect();
    seen.dedup();
    assert_eq!(seen, [(0, 8), (1, 8), (2, 8), (2, 5), (2, 6)]);
}

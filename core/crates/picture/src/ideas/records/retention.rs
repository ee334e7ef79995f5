//! The start of a log: its segment files, and the records that have been deleted.

use super::{Context, announce, draw, logs, partition_of};
use crate::event::{ConsumerEvent, EventKind, LogEvent};
use crate::frame::picture::{Annotation, Host, Tone};
use crate::frame::{Frame, ReaderMarkKind};
use crate::ids::Offset;
use crate::rules::retention::Verdict;
use crate::words::{count, duration};

/// The records before the log start.
pub(super) fn deleted(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for log in logs(context.world, frame) {
        let offsets = Offset::ZERO..log.tape.log_start;
        log.ghosts(context, frame, offsets.clone());
        draw::span(frame, &log.tape.id, offsets, "deleted", Tone::Danger);
    }
}

/// The records that a consumer has committed past, and that are still in the log.
pub(super) fn kept(context: &Context<'_>, _: &[&str], frame: &mut Frame) {
    for log in logs(context.world, frame) {
        let commits = log.tape.marks.iter().filter(|mark| mark.kind == ReaderMarkKind::Committed);
        let Some(end) = commits.map(|mark| mark.offset).max().filter(|end| *end > log.tape.log_start) else { continue };
        let has_jumped_ahead = context.events().iter().any(|event| {
            matches!(event.kind, EventKind::Consumer(_, ConsumerEvent::PositionSought { from, to }) if to > from)
        });
        let label = if has_jumped_ahead { "committed" } else { "read and committed" };
        draw::span(frame, &log.tape.id, log.tape.log_start..end, label, Tone::Good);
        let headline = format!("{} still here", count(end.0 - log.tape.log_start.0, "record"));
        announce(frame, log.leader, headline, "", Tone::Good);
    }
}

/// Each segment as a file, including the deleted ones. `segments age` adds the oldest one's age.
pub(super) fn segments(context: &Context<'_>, args: &[&str], frame: &mut Frame) {
    for log in logs(context.world, frame) {
        let Some((_, replica)) = context.world.leader_of(log.partition) else { continue };
        let Some(broker) = context.partition().broker(log.leader) else { continue };
        let (mut bases, mut expired) = (Vec::new(), 0);
        for (moment, event) in context.events().iter().enumerate() {
            if let EventKind::Log(LogEvent::SegmentsDeleted { broker, files, why, .. }) = &event.kind
                && (*broker, partition_of(event)) == (log.leader, log.partition)
            {
                bases.extend(files.iter().copied());
                if moment >= context.step_start && *why == Verdict::TooOld {
                    expired += files.len();
                }
            }
        }
        let deleted = bases.len();
        bases.extend(replica.log.segments.iter().map(|segment| segment.base).chain([log.tape.log_end]));
        log.edit(frame, |tape| tape.segments.clear());
        log.ghosts(context, frame, Offset::ZERO..log.tape.log_start);
        for (index, (&base, &end)) in bases.iter().zip(&bases[1..]).enumerate() {
            let (state, tone) = if index < deleted { (" deleted", Tone::Danger) } else { ("", Tone::Accent) };
            let label =
                format!("{}{base}.log{state}", if end.0 - base.0 > 1 && index >= deleted { "file " } else { "" });
            draw::annotate(frame, &log.tape.id, Annotation::Region { offsets: base..end, label, tone });
        }
        let settings = broker.known.log.filter(|settings| settings.cleanup.deletes() && settings.retention_ms >= 0);
        let (Some(settings), ["age"]) = (settings, args) else { continue };
        let limit = duration(settings.retention_ms);
        let oldest = replica.log.segments.iter().next();
        if let Some((base, newest_ms)) = oldest.and_then(|file| Some((file.base, file.largest_timestamp_ms?))) {
            let age_ms = context.world.tick.0 + broker.node.clock_ahead_ms - newest_ms;
            let tone = if age_ms > settings.retention_ms { Tone::Warning } else { Tone::Normal };
            let (label, text) = (format!("age of {base}.log:"), format!("{}, limit {limit}", duration(age_ms)));
            draw::gauge(frame, Host::Top, &label, text, (age_ms, settings.retention_ms), tone);
        }
        if expired > 0 {
            let headline = format!("{} deleted", count(expired, "whole file"));
            announce(frame, log.leader, headline, format!("older than {limit}, read or not"), Tone::Danger);
        }
    }
}

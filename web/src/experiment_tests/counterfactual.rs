//! Tests what a caption claims by playing on, or by playing again without its cause.

use std::mem::discriminant;
use std::sync::Arc;

use kafka_lab_analysis::summary::{Cause, Client, FindingKind, Summary};
use kafka_lab_analysis::waits::Wait;
use kafka_lab_model::ids::MessageKind;
use kafka_lab_picture::fold::FoldedRun;
use kafka_lab_play::outcome::{Change, Deadline, Outcome, kafka_default};
use kafka_lab_sim::command::{Command, Line, Script};
use kafka_lab_sim::event::{
    ControllerEvent, EventKind, GroupEvent, LogEvent, NetworkEvent, ProducerEvent, ReplicaEvent, TransactionEvent,
};
use kafka_lab_sim::features::{ShareCause, ShareEvent};
use kafka_lab_sim::timeline::Run;

use super::trial::Trial;

/// Whether the first change is gone without the action. `None` if its cause doesn't name the action.
pub(super) fn needs_the_action(trial: &Trial, folded: &mut FoldedRun) -> Option<bool> {
    let (first, run, from) = (trial.outcome.changes.first()?, &trial.next.run, trial.experiment.forked_at);
    let is_named = match first {
        Change::Broke(outage) => {
            let is_fault = matches!(
                trial.action.command()?,
                Command::Crash { .. } | Command::Freeze { .. } | Command::Cut { .. } | Command::Hold { .. }
            );
            is_fault
                && matches!(
                    outage.wait,
                    Wait::Blocked(_)
                        | Wait::NoReplicaRunning(_)
                        | Wait::NoMajority { .. }
                        | Wait::LeaderNotReplaced { .. }
                        | Wait::Follower { .. }
                )
        }
        Change::Harm(finding) => {
            finding.origins.iter().any(|it| matches!(it.cause, Cause::Fault(_)) && it.event.0 as usize >= from)
        }
        _ => false,
    };
    (is_named && !trial.action.is_wait()).then(|| {
        let (mut script, start) = (run.script(), run.script_to(from).0.lines.len());
        script.lines.drain(start..start + trial.action.commands.len());
        folded.follow(&Arc::new(run.resume(&script)));
        !Outcome::since(folded, from).changes.iter().any(|other| match (first, other) {
            (Change::Harm(own), Change::Harm(other)) => {
                (own.kind, own.client, own.records, own.cause) == (other.kind, other.client, other.records, other.cause)
            }
            _ => first == other,
        })
    })
}

/// Whether Kafka's default changes the harm. `None` unless the caption names a setting that the script spells out.
pub(super) fn needs_the_setting(trial: &Trial) -> Option<bool> {
    let (Change::Harm(finding), run) = (trial.outcome.changes.first()?, &trial.next.run) else { return None };
    let named =
        finding.settings().into_iter().find(|it| trial.report.caption.contains(&format!("Here {} ", it.name)))?;
    let (script, default) = (run.script().to_string(), format!(" {}={}", named.name, kafka_default(named.name)?));
    // Another consumer's line doesn't count as spelling it out.
    let bystanders = run.end().consumers.values().filter(|it| finding.client != Some(Client::Group(it.group())));
    let others: Vec<_> = bystanders.map(|it| format!("consumer {} ", run.end().names().resolve(it.id))).collect();
    let change = |line: &str| match others.iter().any(|start| line.starts_with(start)) {
        true => line.to_owned(),
        false => line.replace(&format!(" {named}"), &default),
    };
    let changed = Some(script.split_inclusive('\n').map(change).collect::<String>())
        .filter(|it| *it != script && finding.kind < FindingKind::Stuck)?;
    let harm = |run: &Run| -> usize {
        let same = Summary::of(run, run.len())
            .findings
            .into_iter()
            .filter(|it| it.kind == finding.kind && discriminant(&it.cause) == discriminant(&finding.cause));
        same.map(|it| it.records).sum()
    };
    Some(
        harm(&Run::play(&Some(Script::parse_saved(&changed)).filter(|it| it.problems.is_empty())?.script)) != harm(run),
    )
}

/// Whether what the timer announces happens in its last second or just after. `None` without a timer.
pub(super) fn timer_runs_out(trial: &Trial) -> Option<bool> {
    let (timer, mut run) = (trial.outcome.timer?, Run::clone(&trial.next.run));
    // A long wait is rounded up to minutes.
    let due_ms = trial.report.wait_ms?.min((timer.remaining_ms as u32).next_multiple_of(1_000));
    run.extend(Line::unnumbered(Command::Wait { ms: due_ms.saturating_sub(1_200) }));
    let from = run.len();
    run.extend(Line::unnumbered(Command::Wait { ms: 2_500 }));
    Some(run.events()[from..].iter().any(|event| match (timer.deadline, &event.kind) {
        (
            Deadline::Request(id) | Deadline::Delivery(id),
            EventKind::Producer(producer, ProducerEvent::SendFailed { .. }),
        )
        | (Deadline::Request(id), EventKind::Producer(producer, ProducerEvent::SendWillBeRetried { .. })) => {
            id == *producer
        }
        (Deadline::ReplicaLag(id), EventKind::Replica(ReplicaEvent::IsrProposed { isr, .. })) => !isr.contains(id),
        (Deadline::Refetch(id), EventKind::Network(NetworkEvent::MessageSent { message, .. })) => {
            message.id.from == id.into()
                && matches!(message.id.kind, MessageKind::Fetch | MessageKind::OffsetForLeaderEpoch)
        }
        (Deadline::Cleaning, EventKind::Log(LogEvent::LogCleaned { cleaned, .. })) => !cleaned.gone.is_empty(),
        (Deadline::Lock(_, offset), kind) => matches!(
            kind,
            EventKind::Share(_, ShareEvent::RecordsChanged { cause: ShareCause::LockExpired(_), records, .. })
                if records.iter().any(|it| it.offset == offset)
        ),
        (Deadline::Retention { .. }, EventKind::Log(LogEvent::SegmentsDeleted { .. }))
        | (Deadline::BrokerSession(_), EventKind::Controller(ControllerEvent::MetadataAppended { .. }))
        | (Deadline::MemberSession(_), EventKind::Group(GroupEvent::GroupTurned { .. }))
        | (Deadline::Transaction, EventKind::Transaction(TransactionEvent::TransactionTurned { .. })) => true,
        _ => false,
    }))
}

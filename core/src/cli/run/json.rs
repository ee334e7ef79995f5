//! `--json`: the summary as data.

use serde_json::{Value, json};

use crate::summary::{Counts, Finding, FindingKind, Summary};
use crate::timeline::{Moment, Run};
use kafka_lab_analysis::words::describe_finding;

pub(super) fn report(run: &Run, moment: Moment) -> Value {
    let summary = Summary::of(run, moment);
    let Counts { sent, acknowledged, pending, read, lost, failed, duplicated, skipped, replayed, .. } = summary.counts;
    json!({
        "version": 1,
        "moment": moment,
        "time_ms": run.world_at(moment).tick.0,
        "reached_limit": run.is_cut(),
        "counts": {
            "sent": sent, "acknowledged": acknowledged, "pending": pending, "read": read, "lost": lost,
            "failed": failed, "duplicated": duplicated, "skipped": skipped, "replayed": replayed,
        },
        "findings": Vec::from_iter(summary.findings.iter().map(|it| finding(run, it))),
    })
}

fn finding(run: &Run, finding: &Finding) -> Value {
    let text = describe_finding(run, finding);
    let kind = match finding.kind {
        FindingKind::Lost => "lost",
        FindingKind::LostSilently => "lost-silently",
        FindingKind::Skipped => "skipped",
        FindingKind::Failed => "failed",
        FindingKind::FailedButStored => "failed-but-stored",
        FindingKind::Duplicated => "duplicated",
        FindingKind::Reprocessed => "reprocessed",
        FindingKind::Reordered => "reordered",
        FindingKind::Stuck => "stuck",
        FindingKind::Note => "note",
        _ => "warning",
    };
    json!({
        "kind": kind,
        "records": finding.records,
        "partitions": Vec::from_iter(finding.partitions.iter().map(|it| run.end().names().resolve(it))),
        "event": finding.event.0,
        "time_ms": finding.tick.0,
        "says": text.text,
        "settings": text.settings,
    })
}

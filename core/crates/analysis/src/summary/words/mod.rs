//! A run's summary in words.

pub(crate) mod causes;
mod group_causes;
mod signals;
mod stream_causes;
mod work_causes;

use crate::ids::{GroupId, Names};
use crate::narration::partitions::partition_list;
use crate::narration::{count, counted, duration, endpoint_name, sentence_case, story, with_partitions};
use crate::summary::{
    Account, Cause, Client, Counts, Culprit, Finding, FindingKind, GroupCause, OperatorCounts, SetAsideCounts,
    ShareCounts, Summary, WorkCause,
};
use crate::timeline::Run;
use causes::{explain, explain_origins};
use kafka_lab_sim::client::EXTERNAL_PRODUCER;
use std::fmt::Write;

/// What a summary says about the records if it has no findings, or only notes.
pub const NO_FINDINGS: &str = "No record was lost, duplicated, reordered, skipped or stuck, and no send failed.";

/// A finding in words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FindingText {
    /// One word, such as "Lost".
    pub label: &'static str,
    /// What happened, and why.
    pub text: String,
    /// "Setting: acks=1", if any setting is behind it.
    pub settings: Option<String>,
}

/// The whole summary, as `kafka-lab run` prints it.
#[must_use]
pub fn describe_summary(run: &Run, summary: &Summary) -> String {
    if run.end().brokers.is_empty() {
        return "Summary: no cluster was started, so there is no result.\n".to_owned();
    }
    let mut out = format!("Summary: {}\n", describe_counts(summary.counts));
    for line in describe_account(&summary.account, run.end().names()) {
        let _ = writeln!(out, "  {line}");
    }
    if run.is_cut() {
        let time = duration(run.end().tick.0);
        let _ = writeln!(out, "The run was cut off at {time}. What the rest of its script would do isn't known.");
    } else if summary.problems().next().is_none() {
        let _ = writeln!(out, "{NO_FINDINGS}");
    }
    for finding in &summary.findings {
        let FindingText { label, text, settings } = describe_finding(run, finding);
        let _ = writeln!(out, "\n{label}: {text}");
        for event in finding.events().into_iter().filter_map(|(id, _)| run.event(id.0 as usize)) {
            let _ =
                writeln!(out, "  Event {}, at {}: {}", event.id.0, event.tick, with_partitions(event, story(event)));
        }
        if let Some(settings) = settings {
            let _ = writeln!(out, "  {settings}");
        }
    }
    out += if run.is_cut() { "\nChecked until the run was cut off:\n" } else { "\nChecked over the whole run:\n" };
    for (signal, times) in describe_signals(summary) {
        let _ = writeln!(out, "  {signal:<33}{times}");
    }
    out
}

/// What the summary has checked: each signal's name, and its count or "none".
#[must_use]
pub fn describe_signals(summary: &Summary) -> Vec<(&'static str, String)> {
    let row = |&(signal, times): &(_, usize)| {
        let internal = summary.internal_signals.iter().find(|(of, times)| *of == signal && *times > 0);
        let text = match (times, internal) {
            (0, None) => "none".into(),
            (_, None) => counted(times as u64),
            (0, Some((_, internal))) => format!("none, apart from {} in internal topics", counted(*internal as u64)),
            (_, Some((_, internal))) => {
                format!("{}, and {} in internal topics", counted(times as u64), counted(*internal as u64))
            }
        };
        (signals::label(signal), text)
    };
    summary.signals.iter().map(row).collect()
}

/// "3 records sent, 3 acknowledged, 2 read, 1 lost."
#[must_use]
pub fn describe_counts(counts: Counts) -> String {
    let Counts { sent, acknowledged, pending, read, lost, failed, duplicated, skipped, replayed, resent } = counts;
    let mut out = format!("{} sent", count(sent.saturating_sub(resent), "record"));
    let [acks, failures] = if resent == 0 {
        ["acknowledged", "failed"]
    } else {
        let _ = write!(out, " in {}", count(sent, "attempt"));
        ["of those acknowledged", if failed == 1 { "attempt failed" } else { "attempts failed" }]
    };
    let unusual = [
        (pending, "pending"),
        (lost, "lost"),
        (failed, failures),
        (duplicated, "duplicated"),
        (skipped, "skipped"),
        (replayed, "replayed"),
    ];
    for (number, what) in [(acknowledged, acks), (read, "read")].iter().chain(unusual.iter().filter(|it| it.0 > 0)) {
        let _ = write!(out, ", {} {what}", counted(*number as u64));
    }
    out + "."
}

/// A line for each group, and for each producer, database or tiered topic that has records:
/// "Group g1: 7 processed, 3 waiting."
#[must_use]
pub fn describe_account(account: &Account, names: &Names) -> Vec<String> {
    let line = |subject: String, states: &[(usize, &str)]| {
        let states = states.iter().filter(|(records, _)| *records > 0);
        let states: Vec<_> = states.map(|(records, state)| format!("{} {state}", counted(*records as u64))).collect();
        (!states.is_empty()).then(|| names.resolve(format!("{}: {}.", sentence_case(subject), states.join(", "))))
    };
    let producers = account.producers.iter().map(|(id, it)| {
        let states = [
            (it.stored, "stored"),
            (it.in_transaction, "in an open transaction"),
            (it.pending, "pending"),
            (it.aborted, "aborted"),
            (it.interrupted, "interrupted"),
            (it.failed, "failed"),
            (it.lost, "lost"),
        ];
        let resent = account.resent.iter().any(|(other, _)| other == id);
        let attempts = if resent { format!(", in {}", count(it.total(), "attempt")) } else { String::new() };
        line(client_name(Client::Producer(*id)) + &attempts, &states)
    });
    let groups = account.groups.iter().map(|(id, it)| {
        let set_aside = account.set_aside.iter().find(|(group, _)| group == id).map_or(0, |(_, counts)| counts.total());
        let states = [
            (it.processed.saturating_sub(set_aside), "processed"),
            (set_aside, "set aside"),
            (it.in_progress, "in progress"),
            (it.waiting, "waiting"),
            (it.exempt, "not due to be read"),
            (it.skipped, "skipped"),
        ];
        let name = client_name(Client::Group(*id));
        line(name.clone(), &states).or_else(|| Some(names.resolve(format!("{}: no records.", sentence_case(name)))))
    });
    let operators = account.operators.iter().map(|(id, counts)| {
        line(format!("the records of {}", client_name(Client::Group(*id))), &operator_states(counts))
    });
    let databases = account.databases.iter().map(|(name, it)| {
        let rows = if it.rows == 1 { "row" } else { "rows" };
        line(
            format!("database {name}"),
            &[(it.rows, rows), (it.duplicates, "duplicated"), (it.outbox, "in its outbox")],
        )
    });
    let shares = account.shares.iter().map(|(name, counts)| line(format!("share group {name}"), &share_states(counts)));
    // A topic's own line counts its dead letters.
    let set_aside = account.set_aside.iter().filter(|(_, it)| it.dead_lettered < it.total()).map(|(id, counts)| {
        line(format!("the records that {} set aside", client_name(Client::Group(*id))), &set_aside_states(counts))
    });
    let services = account.services.iter().map(|(name, it)| {
        let records = if it.records == 1 { "record served" } else { "records served" };
        line(format!("service {name}"), &[(it.records, records), (it.duplicates, "more than once")])
    });
    let tiers = account.tiers.iter().map(|(topic, it)| {
        let states =
            [(it.only_remote, "only in the remote store"), (it.both, "in both tiers"), (it.only_local, "only on disk")];
        line(format!("topic {topic}"), &states)
    });
    let zones = account.cross_zone.map(|it| {
        let [written, replicated, read] = [it.produce, it.replication, it.consume].map(counted);
        format!("Bytes across zones: {written} written, {replicated} replicated, {read} read.")
    });
    let letters =
        account.dead_letters.iter().map(|(topic, it)| line(format!("topic {topic}"), &[(*it, "dead-lettered")]));
    let compression = account.compression.iter().map(|(id, codec, sizes)| {
        let [before, after] = sizes.map(counted);
        Some(names.resolve(format!("Producer {id}'s batches: {after} bytes with {}, {before} without.", codec.name())))
    });
    let clients = producers.chain(compression).chain(groups).chain(operators).chain(shares);
    let ends = set_aside.chain(letters).chain(services).chain(databases).chain(tiers);
    clients.chain(ends).flatten().chain(zones).collect()
}

fn share_states(counts: &ShareCounts) -> [(usize, &'static str); 8] {
    [
        (counts.accepted, "accepted"),
        (counts.locked, "locked"),
        (counts.waiting, "waiting"),
        (counts.exempt, "not due to be read"),
        (counts.rejected, "rejected"),
        (counts.at_limit, "given up at the delivery limit"),
        (counts.deleted, "deleted first"),
        (counts.redelivered, if counts.redelivered == 1 { "redelivery" } else { "redeliveries" }),
    ]
}

fn set_aside_states(counts: &SetAsideCounts) -> [(usize, &'static str); 6] {
    [
        (counts.processed, "processed later"),
        (counts.waiting, "waiting for a retry"),
        (counts.unread, "in a retry topic that nobody reads"),
        (counts.dead_lettered, "dead-lettered"),
        (counts.skipped, "skipped"),
        (counts.deleted, "deleted unread"),
    ]
}

fn operator_states(counts: &OperatorCounts) -> [(usize, &'static str); 8] {
    [
        (counts.passed, "passed on"),
        (counts.counted, "counted"),
        (counts.filtered, "filtered out"),
        (counts.late, "dropped as late"),
        (counts.without_row, "without a row"),
        (counts.ignored, "without a key or a value"),
        (counts.table_updates, if counts.table_updates == 1 { "table update" } else { "table updates" }),
        (counts.overcounts, "counted again"),
    ]
}

pub(super) fn client_name(client: Client) -> String {
    match client {
        Client::Producer(EXTERNAL_PRODUCER) => "external clients".into(),
        Client::Producer(id) => endpoint_name(id.into()),
        Client::Group(GroupId::Alone(id)) => endpoint_name(id.into()),
        Client::Group(GroupId::Named(id)) => format!("group {id}"),
    }
}

/// What happened, without why.
pub fn finding_headline(finding: &Finding) -> String {
    headline(finding.client.map(client_name).unwrap_or_default(), finding).1
}

/// One finding of this run's summary.
#[must_use]
pub fn describe_finding(run: &Run, finding: &Finding) -> FindingText {
    FindingText::new(finding, run.end().names())
}

impl FindingText {
    #[must_use]
    pub fn new(finding: &Finding, names: &Names) -> Self {
        FindingText::about(finding.client.map(client_name).unwrap_or_default(), finding, names)
    }

    pub fn about(client: String, finding: &Finding, names: &Names) -> Self {
        let (label, headline) = headline(client, finding);
        let text = format!("{headline} {}{}", circumstances(finding), explanation(finding));
        let settings: Vec<_> = finding.settings().iter().map(|it| names.resolve(it)).collect();
        let settings = match settings.as_slice() {
            [] => None,
            [only] => Some(format!("Setting: {only}")),
            several => Some(format!("Settings: {}", several.join(", "))),
        };
        FindingText { label, text: names.resolve(text.trim_start()), settings }
    }
}

/// The cause, and then what led to it.
fn explanation(finding: &Finding) -> String {
    let mut origins = finding.origins.clone();
    // A full disk has its own finding, which says why it filled up.
    if let Some(index) = origins.iter().position(|origin| matches!(origin.cause, Cause::DiskFull { .. })) {
        origins
            .retain(|origin| !matches!(origin.cause, Cause::RetentionExceedsDisk { .. } | Cause::DiskFilledBy { .. }));
        origins.drain(index.saturating_sub(1)..index);
    }
    let mut sentences = vec![explain(finding.cause)];
    sentences.extend(explain_origins(&origins));
    if origins.is_empty()
        && matches!(finding.cause, Cause::CountFellBack { .. } | Cause::Group(GroupCause::FallingBehind { .. }))
    {
        sentences.push(explain(Cause::Unexplained));
    }
    sentences.join(" ")
}

/// For the findings whose kind alone would give a wrong impression.
fn headline_by_cause(finding: &Finding, subject: &str, records: &str, place: &str) -> Option<(&'static str, String)> {
    let is = if finding.records == 1 { "is" } else { "are" };
    Some(match finding.kind {
        _ if let Some(Culprit::LateRow { database, .. }) = finding.culprit => (
            "Reordered",
            format!("Database {database} got {records} from {place} after a later one with the same key."),
        ),
        _ if let Cause::Circling { .. } = finding.cause => {
            ("Stuck", format!("{records} from {place} {is} going round in circles."))
        }
        _ if let Cause::SharedDatabase { database, .. } = finding.cause => {
            ("Duplicated", format!("{subject} gave database {database} a second row for {records} in {place}."))
        }
        _ if let Cause::Work(WorkCause::CalledAgain { service, .. }) = finding.cause => (
            "Duplicated",
            format!("{subject} had service {service} do the work for {records} in {place} more than once."),
        ),
        FindingKind::Stuck
            if finding.records > 0
                && matches!(
                    finding.cause,
                    Cause::Work(WorkCause::SlowRecord { .. } | WorkCause::RetryTopicUnread { .. })
                ) =>
        {
            ("Stuck", format!("{subject} hasn't processed {records} in {place}."))
        }
        _ => return None,
    })
}

fn headline(client: String, finding: &Finding) -> (&'static str, String) {
    let subject = sentence_case(client.clone());
    let (records, place) = (count(finding.records, "record"), partition_list(finding.partitions.iter().copied()));
    let is = if finding.records == 1 { "is" } else { "are" };
    let attempts = match finding.retries {
        0 => String::new(),
        retries => format!(", in {}", count(finding.records + retries, "attempt")),
    };
    match finding.kind {
        _ if let Some(headline) = headline_by_cause(finding, &subject, &records, &place) => headline,
        FindingKind::Lost => {
            let records = count(finding.records, "acknowledged record");
            ("Lost", format!("{records} from {client} {is} missing from {place}."))
        }
        FindingKind::LostSilently => {
            ("Lost", format!("{records} from {client} {is} missing from {place}, and no error was reported."))
        }
        FindingKind::Skipped
            if matches!(
                finding.cause,
                Cause::AbortedWithoutRewind { .. }
                    | Cause::CommittedOutsideTransaction { .. }
                    | Cause::OutputMissing { .. }
            ) =>
        {
            ("Skipped", format!("{subject} committed past {records} in {place} without any committed output."))
        }
        FindingKind::Stuck if matches!(finding.cause, Cause::AbortedWithoutRewind { .. }) => {
            ("Stuck", format!("{subject} has no committed output for {records} in {place}."))
        }
        FindingKind::Stuck
            if matches!(finding.cause, Cause::InOutbox { .. })
                || matches!(finding.culprit, Some(Culprit::OutboxRow { .. })) =>
        {
            ("Stuck", format!("{records} from {client} {is} still in its outbox."))
        }
        FindingKind::Duplicated
            if let Cause::RelayResent { topic } | Cause::RelayBatchFailed { topic } = finding.cause =>
        {
            ("Duplicated", format!("{subject} sent {records} to {topic} more than once."))
        }
        FindingKind::Skipped => ("Skipped", format!("{subject} never processed {records} in {place}.")),
        FindingKind::Failed if place.is_empty() => ("Failed", format!("{subject} couldn't send {records}{attempts}.")),
        FindingKind::Failed => ("Failed", format!("{subject} couldn't write {records} to {place}{attempts}.")),
        FindingKind::FailedButStored => {
            ("Failed", format!("{subject} gave up on {records}, which {is} in {place} anyway."))
        }
        FindingKind::Duplicated => ("Duplicated", format!("{records} from {client} {is} in {place} more than once.")),
        FindingKind::Reprocessed => ("Duplicated", format!("{subject} processed {records} in {place} more than once.")),
        FindingKind::Reordered => ("Reordered", format!("{records} from {client} {is} out of order in {place}.")),
        FindingKind::Stuck if finding.records == 0 && finding.cause.is_missed_poll() => {
            ("Stuck", format!("{subject} keeps repeating its work in {place}, and never commits it."))
        }
        FindingKind::Stuck if finding.records == 0 => ("Stuck", format!("{subject} is blocked.")),
        FindingKind::Stuck if matches!(finding.client, Some(Client::Producer(_))) => {
            ("Stuck", format!("{subject} can't deliver {records} to {place}."))
        }
        FindingKind::Stuck => ("Stuck", format!("{subject} can't read {records} in {place}.")),
        FindingKind::Warning => ("Warning", harmless_headline(client, finding, "Check")),
        FindingKind::Note => ("Note", harmless_headline(client, finding, "About")),
    }
}

/// Such a finding only has records if a producer sent them again, or a group's lookup dropped them.
fn harmless_headline(client: String, finding: &Finding, opening: &str) -> String {
    let (records, place) = (count(finding.records, "record"), partition_list(finding.partitions.iter().copied()));
    match finding.client {
        _ if finding.records == 0 => {
            let about: Vec<_> = [client, place].into_iter().filter(|part| !part.is_empty()).collect();
            if about.is_empty() { String::new() } else { format!("{opening} {}.", about.join(" in ")) }
        }
        Some(Client::Group(_)) => format!("{} found no row for {records} in {place}.", sentence_case(client)),
        _ => format!("The application of {client} had to send {records} to {place} again, and that succeeded."),
    }
}

/// Names the record behind a finding, and the write that its cause is about.
fn circumstances(finding: &Finding) -> String {
    let times =
        |number: usize| if number == 1 { "once".to_owned() } else { format!("{} times", counted(number as u64)) };
    let culprit = finding.culprit.as_ref().map(|culprit| match *culprit {
        Culprit::Blocker { partition, offset, failures } => {
            format!("It is blocked by offset {offset} of {partition}, which has failed {}. ", times(failures))
        }
        Culprit::OutboxRow { database, row, failures } => {
            format!("It is blocked by row {} of database {database}, which has failed {}. ", row + 1, times(failures))
        }
        Culprit::Circling { partition, offset, laps } => {
            format!("The one from offset {offset} of {partition} has come back {}. ", times(laps))
        }
        Culprit::Overdue { partition, offset, ref key, ms } => {
            let what = match finding.cause {
                Cause::StaleValue { is_deleted: true, .. } => "a tombstone deleted it",
                Cause::StaleValue { .. } => "it was replaced",
                _ => "it was written",
            };
            let ms = if ms >= 120_000 { ms - ms % 60_000 } else { ms };
            let place = format!("offset {offset} of {partition}");
            format!("The value at {place}, with key {key:.40}, is still readable {} after {what}. ", duration(ms))
        }
        Culprit::LateRow { partition, offset, ref key, .. } => {
            format!("The first is offset {offset} of {partition}, with key {key:.40}. ")
        }
    });
    culprit.into_iter().chain(finding.failed_write.map(|topic| format!("The write to {topic} failed. "))).collect()
}

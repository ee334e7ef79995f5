//! `kafka-lab verify FILE…`: rows of inputs and of what Kafka's own classes answered, compared with what the lab
//! computes. A file is known by its columns.

mod assignors;
mod batches;
mod checksums;
mod cleaner;
mod config;
mod election;
mod epoch_cache;
mod fetch;
mod fields;
mod groups_classic;
mod groups_consumer;
mod index;
mod keys;
mod log_ops;
mod partition;
mod producer;
mod retention;
mod row;
mod sent;
mod transactions;
mod varints;

use std::io;
use std::path::{Path, PathBuf};

use clap::Args;
use serde_json::Value;

use super::{Exit, Streams, read_text};
use row::{Compared, CsvRow, shortened};

/// How many differing rows are printed unless all are asked for.
const PRINTED_ROWS: usize = 3;

/// The command's arguments.
#[derive(Debug, Args)]
pub struct VerifyArgs {
    /// Files of inputs and answers. Their columns say what they are.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Print every row that differs, not only the first three.
    #[arg(long)]
    all: bool,
}

pub(super) fn run(args: &VerifyArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let mut exit = Exit::Fine;
    for path in &args.files {
        exit = exit.max(verify_file(path, args.all, streams)?);
    }
    Ok(exit)
}

/// A kind of vector file that this version knows.
#[derive(Debug)]
struct Table {
    /// The file's name in the documentation of the vectors.
    name: &'static str,
    /// It is known by having these columns, or fields in its first row.
    columns: &'static [&'static str],
    check: Check,
}

/// How a row is judged: a JSON object a line, or a row of a CSV file whose first line names the columns.
#[derive(Clone, Copy, Debug)]
enum Check {
    Json(fn(&str) -> Compared),
    Csv(fn(&CsvRow) -> Compared),
}

const TABLES: &[Table] = &[
    json("assignors.jsonl", &["assignor", "topics", "members", "order"], assignors::check),
    json("batches.jsonl", &["what", "hex", "records", "crc"], batches::check),
    json("epoch_cache.jsonl", &["ops", "end_offset_for", "epoch_for_offset", "prev_next"], epoch_cache::check),
    csv("election.csv", &["replicas", "isr", "elr", "last_known_elr", "election"], election::check),
    json("retention.jsonl", &["ops", "cleanup_policy", "retention_ms", "retention_bytes"], retention::check),
    json("cleaner.jsonl", &["ops", "delete_retention_ms", "min_compaction_lag_ms", "map_capacity"], cleaner::check),
    json("groups_classic.jsonl", &["seq", "name", "initial_delay_ms", "steps"], groups_classic::check),
    json("groups_consumer.jsonl", &["seq", "name", "topics", "steps"], groups_consumer::check),
    json("transactions.jsonl", &["seq", "name", "cluster_tv", "steps"], transactions::check),
    json("index.jsonl", &["index_interval_bytes", "batches", "lookup", "translate"], index::check),
    json("partition.jsonl", &["ops", "replicas", "min_insync_replicas", "log_end_at_start"], partition::check),
    json("fetch.jsonl", &["segments", "batches", "epoch_ends", "fetches"], fetch::check),
    json("producer.jsonl", &["ops", "verification", "state", "aborted"], producer::check),
    json(
        "log_ops.jsonl",
        &["ops", "segment_bytes", "segment_ms", "max_message_bytes", "timestamp_type"],
        log_ops::check,
    ),
    json("config.jsonl", &["kind", "set", "props", "accepted"], config::check),
    csv("varints.csv", &["kind", "value", "bytes_hex", "size"], varints::check),
    csv("crc32c.csv", &["bytes_hex", "crc32c"], checksums::check),
    csv("murmur2.csv", &["key_hex", "murmur2", "to_positive"], keys::check),
];

const fn json(name: &'static str, columns: &'static [&'static str], check: fn(&str) -> Compared) -> Table {
    Table { name, columns, check: Check::Json(check) }
}

const fn csv(name: &'static str, columns: &'static [&'static str], check: fn(&CsvRow) -> Compared) -> Table {
    Table { name, columns, check: Check::Csv(check) }
}

impl Table {
    /// By the first line: a JSON object's names, or a CSV header.
    fn of_first_line(line: &str) -> Option<&'static Table> {
        let object = match serde_json::from_str(line) {
            Ok(Value::Object(object)) => Some(object),
            _ => None,
        };
        let columns: Vec<&str> = line.trim().split(',').collect();
        TABLES.iter().find(|table| match (table.check, &object) {
            (Check::Json(_), Some(object)) => table.columns.iter().all(|name| object.contains_key(*name)),
            (Check::Csv(_), None) => table.columns.iter().all(|name| columns.contains(name)),
            (Check::Json(_), None) | (Check::Csv(_), Some(_)) => false,
        })
    }
}

fn verify_file(path: &Path, all: bool, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let shown = path.display();
    let text = match read_text(path) {
        Ok(text) => text,
        Err(error) => return streams.fail(Exit::Usage, format!("{shown}: cannot read: {error}")),
    };
    let mut lines: Vec<&str> = text.lines().collect();
    // A column may be empty, so only lines of nothing at the end are dropped.
    while lines.pop_if(|line| line.is_empty()).is_some() {}
    let head = lines.first().copied().unwrap_or_default();
    let Some(table) = Table::of_first_line(head) else {
        let known = TABLES.iter().map(|table| table.name).collect::<Vec<_>>().join(", ");
        return streams.fail(Exit::Usage, format!("{shown}: found unknown columns, expected those of {known}"));
    };
    let mut rows = 0_usize;
    let mut differing = 0_usize;
    for (number, line) in (1..).zip(lines) {
        let compared = match table.check {
            Check::Json(check) => check(line),
            Check::Csv(_) if number == 1 => continue,
            Check::Csv(check) => CsvRow::new(head, line).and_then(|row| check(&row)),
        };
        rows += 1;
        let Err(checks) = compared else { continue };
        differing += 1;
        if all || differing <= PRINTED_ROWS {
            writeln!(streams.out, "{shown}:{number}: {} differs", shortened(&checks.input))?;
            for difference in checks.differences {
                writeln!(streams.out, "  {difference}")?;
            }
        }
    }
    if differing > PRINTED_ROWS && !all {
        writeln!(streams.out, "{shown}: {} more rows differ (--all prints them)", differing - PRINTED_ROWS)?;
    }
    writeln!(streams.out, "{shown}: {} of {rows}", rows - differing)?;
    Ok(if differing == 0 { Exit::Fine } else { Exit::Problems })
}

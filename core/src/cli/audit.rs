//! `kafka-lab audit`: the risks in a real cluster's settings, each with its fix and the run that proves it.

use std::ffi::OsStr;
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use clap::Args;

use super::file_kind::FileKind;
use super::{Exit, Streams};
use crate::audit::{
    Audit, CheckStatus, Client, Cluster, FixStep, MAX_INPUT_BYTES, Options, Provider, Report, Severity, Source, Version,
};
use kafka_lab_analysis::words::count;

const FOLDER_FILES_MAX: usize = 1_000;
const EXIT_CODES: &str = "\
Exit codes:
  0  No finding reaches --fail-on. A finding that rests on a guess never counts.
  1  A finding reaches --fail-on.
  2  The audit is incomplete, because something that the verdict depends on wasn't read; or the command is wrong.";

/// The arguments of `kafka-lab audit`.
#[derive(Debug, Args)]
#[command(after_help = EXIT_CODES)]
pub struct AuditArgs {
    /// One cluster's files: output of Kafka's tools or kcat -L, properties, client logs, Strimzi and Kubernetes
    /// manifests, Compose files, Bitnami Helm values, Terraform or Spring settings. `-` is standard input. A folder
    /// stands for the .properties, .yaml, .yml and .tf files in it and below it.
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// Prints only the run for the finding with this number, as a script for `kafka-lab run`.
    #[arg(long, value_name = "NUMBER")]
    script: Option<usize>,
    /// Prints only what was read: each topic as a design for the canvas.
    #[arg(long, conflicts_with = "script")]
    designs: bool,
    /// Prints the report as JSON.
    #[arg(long, conflicts_with_all = ["script", "designs"])]
    json: bool,
    /// Lists the steps of each finding's run.
    #[arg(long)]
    steps: bool,
    /// The lowest severity that exits with 1.
    #[arg(long, value_name = "SEVERITY", default_value = "warning")]
    #[arg(value_parser = ["critical", "warning", "advice", "never"])]
    fail_on: String,
    /// Leaves out topics. `*` matches any text. Repeat the flag, or separate patterns with commas.
    #[arg(long, value_name = "PATTERN", value_delimiter = ',')]
    exclude: Vec<String>,
    /// Overrides the brokers' Kafka version, as in 3.6.
    #[arg(long, value_name = "VERSION")]
    kafka_version: Option<Version>,
    /// Overrides whose defaults the brokers have: apache, msk or confluent-cloud.
    #[arg(long)]
    provider: Option<Provider>,
    /// Overrides the producers' library: java or librdkafka.
    #[arg(long)]
    client: Option<Client>,
    /// Overrides the Java client's version.
    #[arg(long, value_name = "VERSION")]
    client_version: Option<Version>,
}

pub(super) fn run(args: &AuditArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let (mut sources, mut unreadable, mut size) = (Vec::new(), Vec::new(), 0);
    for (path, listed) in args.files.iter().flat_map(|path| expand(path)) {
        match listed.and_then(|()| load(&path, &mut size)) {
            Ok(source) => {
                let kind = FileKind::of(&source.text).filter(|it| matches!(it, FileKind::Script | FileKind::Part));
                if let Some(advice) = kind.map(|kind| kind.advice(&source.name)) {
                    writeln!(streams.err, "kafka-lab: {advice}").ok();
                }
                sources.push(source);
            }
            Err(error) => {
                writeln!(streams.err, "kafka-lab: {}: {error}", path.display()).ok();
                unreadable.push((path.display().to_string(), error.to_string()));
            }
        }
    }
    if !unreadable.is_empty() && (args.designs || args.script.is_some()) {
        return Ok(Exit::Usage);
    }
    let mut options = Options::default();
    (options.kafka_version, options.provider) = (args.kafka_version, args.provider);
    (options.client, options.client_version) = (args.client, args.client_version);
    options.exclude.clone_from(&args.exclude);
    let mut audit = Audit::from_sources(&sources, &options);
    unreadable.iter().for_each(|(name, reason)| audit.add_unreadable(name, reason));
    if args.designs {
        return print_designs(&audit.cluster(), streams);
    }
    while audit.work() {}
    let report = audit.report();
    if let Some(number) = args.script {
        return print_script(&report, number, streams);
    }
    let printed = if args.json {
        writeln!(streams.out, "{}", serde_json::to_string_pretty(&report)?)
    } else {
        print_report(&report, args.steps, streams)
    };
    match printed {
        // A closed pipe must not turn a failing audit into a passing one.
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error),
        _ if !report.unread.is_empty() => Ok(Exit::Usage),
        _ if args.fail_on.parse::<Severity>().is_ok_and(|threshold| report.fails(threshold)) => Ok(Exit::Problems),
        _ => Ok(Exit::Fine),
    }
}

/// A file, or those in a folder, each with whether it could be listed.
fn expand(path: &Path) -> Vec<(PathBuf, io::Result<()>)> {
    let mut files = Vec::new();
    let listed = if path.is_dir() { collect(path, &mut files) } else { return vec![(path.to_owned(), Ok(()))] };
    files.sort();
    match listed {
        Ok(()) if !files.is_empty() => files.into_iter().map(|file| (file, Ok(()))).collect(),
        Ok(()) => vec![(path.to_owned(), Err(io::Error::other("it has no .properties, .yaml, .yml or .tf files")))],
        Err(error) => vec![(path.to_owned(), Err(error))],
    }
}

/// It skips hidden folders, builds and links to folders.
fn collect(folder: &Path, files: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let (entry, is_one_of) =
            (entry?, |text: &OsStr, all: &[&str]| all.iter().any(|it| text.eq_ignore_ascii_case(it)));
        let (path, name) = (entry.path(), entry.file_name());
        if name.as_encoded_bytes().starts_with(b".") || is_one_of(&name, &["target", "build", "node_modules"]) {
            continue;
        } else if entry.file_type()?.is_dir() {
            collect(&path, files)?;
        } else if path.extension().is_some_and(|it| is_one_of(it, &["properties", "yaml", "yml", "tf"])) {
            files.push(path);
        }
        if files.len() > FOLDER_FILES_MAX {
            return Err(io::Error::other(format!("it has over {FOLDER_FILES_MAX} files. Name one cluster's folder")));
        }
    }
    Ok(())
}

/// `total` counts the bytes of all files so far.
fn load(path: &Path, total: &mut u64) -> io::Result<Source> {
    let (name, input): (String, Box<dyn Read>) = if path == Path::new("-") {
        ("standard input".to_owned(), Box::new(io::stdin()))
    } else {
        let file = File::open(path)?;
        Source::check_size(*total + file.metadata()?.len()).map_err(io::Error::other)?;
        (path.display().to_string(), Box::new(file))
    };
    let mut content = Vec::new();
    *total += input.take(MAX_INPUT_BYTES as u64 + 1).read_to_end(&mut content)? as u64;
    Source::check_size(*total).and_then(|()| Source::decode(&name, &content)).map_err(io::Error::other)
}

fn print_designs(cluster: &Cluster, streams: &mut Streams<'_>) -> io::Result<Exit> {
    cluster.notes.iter().try_for_each(|note| writeln!(streams.err, "{note}"))?;
    for topic in &cluster.topics {
        topic.assumed.iter().try_for_each(|says| writeln!(streams.out, "# {says}"))?;
        writeln!(streams.out, "{}", topic.design)?;
    }
    Ok(if cluster.topics.is_empty() { Exit::Usage } else { Exit::Fine })
}

fn print_script(report: &Report, number: usize, streams: &mut Streams<'_>) -> io::Result<Exit> {
    report.unread.iter().try_for_each(|message| writeln!(streams.err, "{message}"))?;
    match number.checked_sub(1).and_then(|index| report.findings.get(index)?.proof.as_ref()) {
        Some(proof) => write!(streams.out, "{}", proof.script).map(|()| Exit::Fine),
        None => {
            let all = count(report.findings.len(), "finding");
            writeln!(streams.err, "kafka-lab: there is no run for finding {number}; the audit has {all}")?;
            Ok(Exit::Usage)
        }
    }
}

fn print_report(report: &Report, with_steps: bool, Streams { out, err }: &mut Streams<'_>) -> io::Result<()> {
    writeln!(out, "{}", report.headline)?;
    print_section(out, "Not read", &report.unread)?;
    for (number, risk) in (1..).zip(&report.findings) {
        writeln!(out, "\n{number}. {}\n   {}: {}", risk.title, risk.severity.label(), risk.consequence)?;
        risk.places().iter().try_for_each(|place| writeln!(out, "   - {place}"))?;
        print_fix(out, &risk.abridged_fix())?;
        writeln!(out, "   Cost: {}", risk.cost)?;
        if let Some(proof) = risk.proof.as_ref().filter(|_| with_steps) {
            writeln!(out, "   How it happens:")?;
            proof.steps.iter().try_for_each(|step| writeln!(out, "   - {step}"))?;
        }
    }
    for status in [CheckStatus::NotChecked, CheckStatus::Failed, CheckStatus::Passed, CheckStatus::NotApplicable] {
        print_section(out, status.label(), &report.check_lines(status))?;
    }
    print_section(out, "Judged as", &report.context)?;
    print_section(out, "Assumptions", &report.assumptions)?;
    writeln!(out, "\n{}", Report::SCOPE)?;
    if let Some((number, _)) = (1..).zip(&report.findings).find(|(_, risk)| risk.proof.is_some()) {
        writeln!(
            out,
            "To see a run, add --steps, or play it: kafka-lab audit FILE… --script {number} | kafka-lab run -"
        )?;
    }
    out.flush()?;
    print_section(err, "Notes", &report.notes)
}

fn print_fix(out: &mut dyn Write, steps: &[FixStep]) -> io::Result<()> {
    let bullet = if steps.len() > 1 { "\n   -" } else { "" };
    write!(out, "   Fix:")?;
    for step in steps {
        write!(out, "{bullet} {step}")?;
        let code = step.code.as_deref().unwrap_or_default();
        let gap =
            if code.contains('\n') || code.starts_with("- ") || step.location.is_none() { "\n       " } else { " " };
        code.lines().try_for_each(|line| write!(out, "{gap}{line}"))?;
    }
    writeln!(out)
}

fn print_section(out: &mut dyn Write, heading: &str, lines: &[impl Display]) -> io::Result<()> {
    if !lines.is_empty() {
        writeln!(out, "\n{heading}:")?;
    }
    lines.iter().try_for_each(|line| writeln!(out, "- {line}"))
}

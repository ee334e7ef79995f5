//! `kafka-lab audit`: the worst settings of a real cluster, each with the run that proves it.

use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use clap::Args;

use super::{Exit, Streams};
use crate::audit::{self, Audit, BYTES_MOST, Cluster, Finding, Source, listed};
use crate::design::units::bytes;
use crate::text;
use crate::words::count;

/// Exits with 1 if a setting breaks a promise or a partition is unhealthy, and with 2 if no topic could be read.
#[derive(Debug, Args)]
pub struct AuditArgs {
    /// Output of kafka-topics.sh, kafka-configs.sh or kafka-consumer-groups.sh with --describe, or properties files.
    /// `-` is standard input.
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// Prints only the run for the finding with this number, as a script for `kafka-lab run`.
    #[arg(long, value_name = "NUMBER")]
    script: Option<usize>,
    /// Prints only what was read: each topic as a design for the canvas.
    #[arg(long, conflicts_with = "script")]
    designs: bool,
}

pub(super) fn run(args: &AuditArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let mut sources = Vec::new();
    for path in &args.files {
        match source(path) {
            Ok(source) => sources.push(source),
            Err(error) => {
                writeln!(streams.err, "kafka-lab: {}: {error}", path.display())?;
                return Ok(Exit::Usage);
            }
        }
    }
    let cluster = audit::read(&sources);
    cluster.notes.iter().try_for_each(|note| writeln!(streams.err, "{note}"))?;
    if cluster.topics.is_empty() {
        return Ok(Exit::Usage);
    }
    if args.designs {
        for topic in &cluster.topics {
            topic.assumed.iter().try_for_each(|says| writeln!(streams.out, "# {says}"))?;
            writeln!(streams.out, "{}", topic.design)?;
        }
        return Ok(Exit::Fine);
    }
    let mut audit = Audit::new(&cluster);
    while audit.work() {}
    audit.unjudged().iter().try_for_each(|says| writeln!(streams.err, "{says}"))?;
    let findings = audit.findings();
    if let Some(number) = args.script {
        return print_script(&findings, number, streams);
    }
    print_report(&cluster, &findings, streams.out)?;
    let is_fine = findings.is_empty() && cluster.topics.iter().all(|topic| topic.health.is_empty());
    Ok(if is_fine { Exit::Fine } else { Exit::Problems })
}

fn source(path: &Path) -> io::Result<Source> {
    let (name, input): (String, Box<dyn Read>) = match path.to_str() {
        Some("-") => ("standard input".to_owned(), Box::new(io::stdin())),
        _ => (path.display().to_string(), Box::new(File::open(path)?)),
    };
    let (mut content, most) = (Vec::new(), BYTES_MOST as u64);
    if input.take(most + 1).read_to_end(&mut content)? > BYTES_MOST {
        return Err(io::Error::other(format!("larger than {}; describe fewer topics at a time", bytes(most))));
    }
    let text = match text::decode(&content) {
        Ok(read) => read.text.into_owned(),
        // Java's own encoding for properties is ISO 8859-1.
        Err(other) if other.looks_like.is_some() && !content.contains(&0) => {
            content.iter().copied().map(char::from).collect()
        }
        Err(other) => return Err(io::Error::other(other)),
    };
    Ok(Source { name, text })
}

fn print_script(findings: &[Finding], number: usize, streams: &mut Streams<'_>) -> io::Result<Exit> {
    match number.checked_sub(1).and_then(|place| findings.get(place)?.verdict.script.as_ref()) {
        Some(script) => write!(streams.out, "{script}").map(|()| Exit::Fine),
        None => {
            let all = count(findings.len(), "finding");
            writeln!(streams.err, "kafka-lab: there is no run for finding {number}; the audit has {all}")?;
            Ok(Exit::Usage)
        }
    }
}

fn print_report(cluster: &Cluster, findings: &[Finding], out: &mut dyn Write) -> io::Result<()> {
    let name = |place: &usize| cluster.topics[*place].design.topic.name.as_str();
    writeln!(out, "{}, {}.", count(cluster.topics.len(), "topic"), count(findings.len(), "finding"))?;
    for (number, Finding { topics, setting, promise, verdict }) in (1..).zip(findings) {
        writeln!(out, "\n{number}. {setting} in {}", topics.iter().map(name).collect::<Vec<_>>().join(", "))?;
        let first = topics.first().map(name).unwrap_or_default();
        writeln!(out, "   Broken in {first}: {promise}\n   {}", verdict.says)?;
        verdict.steps.iter().try_for_each(|step| writeln!(out, "   - {step}"))?;
    }
    if cluster.topics.iter().any(|topic| !topic.health.is_empty()) {
        writeln!(out, "\nRight now:")?;
    }
    let mut assumed = std::collections::BTreeMap::<&str, Vec<&str>>::new();
    for topic in &cluster.topics {
        let name = &topic.design.topic.name;
        topic.health.iter().try_for_each(|says| writeln!(out, "- {name}: {says}"))?;
        topic.assumed.iter().for_each(|says| assumed.entry(says).or_default().push(name));
    }
    if !assumed.is_empty() {
        writeln!(out, "\nAssumptions:")?;
    }
    for (says, names) in assumed {
        let whose = if names.len() == cluster.topics.len() { String::new() } else { listed(names) + ": " };
        writeln!(out, "- {whose}{says}")?;
    }
    if !findings.is_empty() {
        writeln!(out, "\nTo play a finding's run: kafka-lab audit FILE… --script 1 | kafka-lab run -")?;
    }
    Ok(())
}

//! The command-line program `kafka-lab`: one module a subcommand.
//!
//! Results go to standard output, what is wrong with the input to standard error.

mod attack;
mod audit;
mod check;
mod clean;
mod design;
mod dump;
mod file_kind;
mod help;
mod inspect;
mod java_text;
mod live;
mod open;
mod parts_file;
mod pipeline;
mod progress;
mod reference;
mod run;
mod serve;
mod shell;
mod site;
mod soak;
mod verify;

use std::ffi::OsString;
use std::fmt::Display;
use std::io::{self, Write};
use std::path::Path;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};

pub use audit::AuditArgs;
pub use check::CheckArgs;
pub use clean::CleanArgs;
pub use dump::DumpArgs;
pub use inspect::InspectArgs;
pub use java_text::java_utf8;
pub use pipeline::PipelineArgs;
pub use run::RunArgs;
pub use soak::SoakArgs;
pub use verify::VerifyArgs;

/// How a command ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Exit {
    /// All is well.
    Fine,
    /// Something is wrong with the input.
    Problems,
    /// The command was not understood, or names a file that is not there or not of a kind it reads.
    Usage,
}

impl Exit {
    /// The process's exit code.
    #[must_use]
    pub fn code(self) -> u8 {
        match self {
            Exit::Fine => 0,
            Exit::Problems => 1,
            Exit::Usage => 2,
        }
    }
}

/// Where a command writes.
pub(crate) struct Streams<'a> {
    pub(crate) out: &'a mut dyn Write,
    pub(crate) err: &'a mut dyn Write,
}

impl Streams<'_> {
    /// Says why the command ends this way.
    fn fail(&mut self, exit: Exit, why: impl Display) -> io::Result<Exit> {
        writeln!(self.err, "kafka-lab: {why}").map(|()| exit)
    }
}

/// After this many, the rest of a file's errors are only counted.
const ERRORS_MAX: usize = 10;

/// A file's text, from UTF-8 or from what its byte-order mark names.
fn read_text(path: &Path) -> io::Result<String> {
    Ok(crate::text::decode(&std::fs::read(path)?).map_err(io::Error::other)?.text.into_owned())
}

/// A simulated Apache Kafka cluster to learn from, break and test against.
#[derive(Debug, Parser)]
#[command(name = "kafka-lab", version, arg_required_else_help = true)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Test your own version of one of Kafka's rules.
    Attack(attack::AttackArgs),
    /// Find the risks in a cluster's configuration, or in the output of Kafka's tools.
    Audit(AuditArgs),
    /// Search for a run in which these settings lose a record.
    Check(CheckArgs),
    /// Compact a copy of a partition's folder, and list what was removed and why.
    Clean(CleanArgs),
    /// Judge a design from the canvas, or export it as a project that runs.
    Design(design::DesignArgs),
    /// Print log segments the way Kafka's own dump tool does.
    Dump(DumpArgs),
    /// Check a partition's folder or a broker's data folder, or compare two partitions.
    Inspect(InspectArgs),
    /// Show the lab in your browser.
    Open(open::OpenArgs),
    /// Search for runs that break a transactional pipeline, with or without Kafka's fences.
    Pipeline(PipelineArgs),
    /// Print the script language's commands and options.
    Reference,
    /// Play a script and print what happened.
    Run(RunArgs),
    /// Run a simulated cluster in real time, with ports that real Kafka clients connect to.
    Serve(serve::ServeArgs),
    /// Run Kafka's own commands, such as kafka-topics.sh, against a simulated cluster.
    Shell(shell::ShellArgs),
    /// Play random runs full of faults and check every step.
    Soak(SoakArgs),
    /// Compare what the lab computes with answers from Kafka's own classes.
    Verify(VerifyArgs),
}

/// Runs one command line, the program's name first.
pub fn run(args: impl IntoIterator<Item = OsString>, out: &mut dyn Write, err: &mut dyn Write) -> Exit {
    let matches = help::with_help(Cli::command()).try_get_matches_from(args);
    let cli = match matches.and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => cli,
        Err(refusal) => return refuse(&refusal, out, err),
    };
    let mut streams = Streams { out, err };
    let outcome = match &cli.command {
        Command::Attack(args) => attack::run(args, &mut streams),
        Command::Audit(args) => audit::run(args, &mut streams),
        Command::Check(args) => check::run(args, &mut streams),
        Command::Clean(args) => clean::run(args, &mut streams),
        Command::Design(args) => design::run(args, &mut streams),
        Command::Dump(args) => dump::run(args, &mut streams),
        Command::Inspect(args) => inspect::run(args, &mut streams),
        Command::Open(args) => open::run(args, &mut streams),
        Command::Reference => reference::run(&mut streams),
        Command::Run(args) => run::run(args, &mut streams),
        Command::Pipeline(args) => pipeline::run(args, &mut streams),
        Command::Serve(args) => serve::run(args, &mut streams),
        Command::Shell(args) => shell::run(args, &mut streams),
        Command::Soak(args) => soak::run(args, &mut streams),
        Command::Verify(args) => verify::run(args, &mut streams),
    };
    match outcome {
        Ok(exit) => exit,
        // The reader of our output has gone away: nothing is left to do, and nothing is wrong.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Exit::Fine,
        Err(error) => {
            writeln!(streams.err, "kafka-lab: cannot write: {error}").ok();
            Exit::Problems
        }
    }
}

/// `--help` and `--version` are answered on standard output; everything else is wrong usage.
fn refuse(refusal: &clap::Error, out: &mut dyn Write, err: &mut dyn Write) -> Exit {
    if refusal.use_stderr() {
        write!(err, "{refusal}").ok();
        Exit::Usage
    } else {
        write!(out, "{refusal}").ok();
        Exit::Fine
    }
}

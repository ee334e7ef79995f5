//! Kafka's command-line tools. Their output and exit codes are those of 4.3.1, quirks included.

mod args;
mod configs;
mod console_consumer;
mod console_producer;
mod delete_records;
mod dump_log;
mod features;
mod get_offsets;
mod groups;
mod json;
mod leader_election;
mod log_dirs;
mod metadata_quorum;
mod reassign_partitions;
mod text;
mod topics;
mod transactions;

pub(crate) use get_offsets::TIMES;
pub(crate) use text::join;

use crate::client::admin::Admin;
use crate::failure::{Exception, Failure, Outcome};
use crate::host::Task;
use crate::process::Process;
use crate::terminal::SessionMode;
use args::Args;

pub(crate) static TOOLS: [Tool; 17] = [
    topics::TOOL,
    console_producer::TOOL,
    console_consumer::TOOL,
    groups::consumer::TOOL,
    console_consumer::share::TOOL,
    groups::share::TOOL,
    groups::list::TOOL,
    configs::TOOL,
    get_offsets::TOOL,
    delete_records::TOOL,
    reassign_partitions::TOOL,
    leader_election::TOOL,
    metadata_quorum::TOOL,
    transactions::TOOL,
    features::TOOL,
    log_dirs::TOOL,
    dump_log::TOOL,
];

/// Every broker's `log.dirs`.
const LOG_DIR: &str = kafka_lab_sim::client::admin::LOG_DIR;

const CONNECTION_FLAGS: &str = "
    bootstrap-server HOST:PORT: Where to connect, such as localhost:9092.
    command-config FILE: Client properties.";
const COMMON_FLAGS: &str = "
    help: Prints this.
    version: Prints the version of Kafka that the lab follows.";

pub(crate) struct Tool {
    pub name: &'static str,
    pub summary: &'static str,
    /// Each subcommand's name, its flags and what it does.
    pub commands: &'static [(&'static str, &'static str, &'static str)],
    /// One `name VALUE: Help.` per line. A value in brackets is optional.
    flags: &'static str,
    /// Kafka's other flags and subcommands.
    unsupported: &'static str,
    run: for<'a> fn(&'a Process, &'a Args) -> Task<'a, Outcome>,
    /// Prints an exception from `run`, and decides the exit code.
    report: fn(&Process, &Args, &Exception) -> Failure,
}

#[derive(Clone, Copy)]
pub(crate) struct Flag {
    pub name: &'static str,
    pub value: &'static str,
    pub help: &'static str,
}

impl Flag {
    pub(crate) fn needs_value(self) -> bool {
        !self.value.is_empty() && !self.value.starts_with('[')
    }
}

pub(crate) fn find(path: &str) -> Option<&'static Tool> {
    TOOLS.iter().find(|tool| tool.name == crate::syntax::base_name(path))
}

impl Tool {
    pub(crate) fn flags(&self) -> impl Iterator<Item = Flag> {
        let connection = if self.name == dump_log::TOOL.name { "" } else { CONNECTION_FLAGS };
        [self.flags, connection, COMMON_FLAGS].into_iter().flat_map(str::lines).filter_map(|line| {
            let (synopsis, help) = line.trim().split_once(": ")?;
            let (name, value) = synopsis.split_once(' ').unwrap_or((synopsis, ""));
            Some(Flag { name, value, help })
        })
    }

    pub(crate) fn flag(&self, name: &str) -> Option<Flag> {
        self.flags().find(|flag| flag.name == name)
    }

    pub(crate) fn help(&self) -> String {
        format!("{}\n{}", self.summary, self.options())
    }

    fn options(&self) -> String {
        let mut rows = vec![("Option".to_owned(), "Description"), ("------".to_owned(), "-----------")];
        rows.extend(self.commands.iter().map(|(name, _, help)| (name.to_string(), *help)));
        rows.extend(self.flags().map(|flag| (format!("--{} {}", flag.name, flag.value), flag.help)));
        let width = rows.iter().map(|(synopsis, _)| synopsis.len()).max().unwrap_or(0);
        let table = join(rows.iter().map(|(synopsis, help)| format!("{synopsis:<width$}  {help}")), "\n");
        match self.unsupported {
            "" => table,
            names => format!("{table}\nNot supported in the lab: {}", join(names.split_whitespace(), ", ")),
        }
    }

    pub(crate) async fn execute(&'static self, process: &Process, words: &[String]) -> Outcome {
        match self.parse_and_run(process, words).await {
            Err(Failure::Usage(message)) => Err(Failure::Terse(format!("{message}\n{}", self.options()))),
            outcome => outcome,
        }
    }

    async fn parse_and_run(&'static self, process: &Process, words: &[String]) -> Outcome {
        let args = Args::parse(self, process, words)?;
        if args.has("help") && !self.commands.is_empty() {
            outln!(process, "{}", self.help());
        } else if args.has("help") || words.is_empty() {
            return Err(Failure::Usage(self.summary.into()));
        } else if args.has("version") {
            outln!(process, "4.3.1");
        } else {
            args.check_command()?;
            // Runbooks rely on a JVM's start to let the previous command take effect.
            process.host.sleep(if process.terminal.mode == SessionMode::Batch { 1_000 } else { 20 }).await;
            return (self.run)(process, &args).await.map_err(|failure| match failure {
                Failure::Thrown(exception) => (self.report)(process, &args, &exception),
                other => other,
            });
        }
        Ok(())
    }
}

/// How most tools report an exception.
fn message_and_trace(exception: &Exception) -> Failure {
    Failure::Terse(format!("{}\n{}", exception.message, exception.trace()))
}

fn connect<'a>(process: &'a Process, args: &Args) -> Outcome<Admin<'a>> {
    Admin::new(process, args.file_properties(process, "command-config")?, args.required("bootstrap-server")?)
}

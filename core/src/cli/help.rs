//! The help's examples, groups of commands and exit codes.

use clap::Command;

const EXAMPLES: &str = "\
Examples:
  kafka-lab open                            Take the course in your browser
  kafka-lab serve                           Start three brokers that real clients connect to
  kafka-lab run outage.lab                  Play a script, and say what was lost and why
  kafka-lab check --acks 1                  Find the shortest run in which these settings lose a record
  kafka-lab audit compose.yaml              Rank the risks in a real cluster's configuration";

const GROUPS: [(&str, &[&str]); 5] = [
    ("Learn and experiment", &["open", "run", "reference", "shell", "attack"]),
    ("Test clients, settings and designs", &["serve", "design", "check", "pipeline"]),
    ("Read a real cluster's files", &["audit", "inspect", "dump", "clean"]),
    ("Check the lab itself", &["soak", "verify"]),
    ("Help", &["help"]),
];

const EXIT_CODES: &str = "\
Exit codes:
  0  It worked. `run` and `check` also exit with 0 when they find a loss.
  1  It found a problem in the input.
  2  The command is wrong, or a file is missing or of the wrong kind.

`kafka-lab help COMMAND` has a command's options and its own exit codes.";

/// When each exits with 1. The others describe their codes themselves.
const PROBLEMS: [(&str, &str); 11] = [
    ("check", "A number is out of range, or --script has no run to print. Finding a loss exits with 0."),
    ("clean", "The cleaner had to stop."),
    ("dump", "A file has a problem."),
    ("inspect", "It found a problem."),
    ("open", "The port is taken."),
    ("pipeline", "A promise is broken."),
    ("run", "A line can't be parsed, a command is refused, or the run reaches a limit. A loss exits with 0."),
    ("serve", "The script has an error, a port is taken, or a custom rule fails."),
    ("shell", "The script has an error, or the last command fails."),
    ("soak", "An invariant is broken."),
    ("verify", "A row differs."),
];

/// It loses a record.
pub(super) const SAMPLE_SCRIPT: &str = "\
version 4
cluster brokers=3
topic orders replication.factor=3
wait 1s
producer shop acks=1
send shop topic=orders key=ada value=+50
wait 1s
cut 1-2
cut 1-3
send shop topic=orders key=bo value=+20
wait 100
crash 1
wait 20s
";

pub(super) fn indented_sample() -> String {
    SAMPLE_SCRIPT.lines().map(|line| format!("    {line}\n")).collect()
}

pub(super) fn with_help(mut program: Command) -> Command {
    for (name, problem) in PROBLEMS {
        let sample = match name {
            "run" => format!("A script to try. `kafka-lab reference` lists the commands.\n\n{}\n", indented_sample()),
            _ => String::new(),
        };
        let codes = format!("  0  It worked.\n  1  {problem}\n  2  The command is wrong, or a file can't be read.");
        program = program.mut_subcommand(name, |command| command.after_help(format!("{sample}Exit codes:\n{codes}")));
    }
    let line = |name: &&str| {
        let about = program.find_subcommand(name).and_then(Command::get_about).map(ToString::to_string);
        format!("  {name:<10} {}\n", about.as_deref().unwrap_or("Print this, or a command's help"))
    };
    let groups = GROUPS.map(|(title, names)| format!("{title}:\n{}\n", String::from_iter(names.iter().map(line))));
    let template = format!(
        "{{about}}\n\n{EXAMPLES}\n\n{{usage-heading}} {{usage}}\n\n{}Options:\n{{options}}\n\n{EXIT_CODES}\n",
        groups.concat()
    );
    program.help_template(template)
}

//! `kafka-lab attack`: judges the parts in learners' files, as “Attack it” does in a scene.

pub(super) mod files;
mod json;
mod start;
mod table;
mod text;

use super::{Exit, Streams};
use crate::parts::attack::{Attack, Failure, Verdict};
use crate::parts::{Code, CodeError, ErrorKind, Part, Question, script_with_code};
use clap::Args;
use std::io;
use std::path::{Path, PathBuf};

const EXIT_CODES: &str = "\
Exit codes (with several parts or files, the highest):
  0  Every part keeps its promises.
  1  A part breaks a promise or gives an impossible answer. The failing script is printed.
  2  The code can't be read, compiled or run, or defines no part; or the command is wrong.";

#[derive(Debug, Args)]
#[command(after_help = after_help())]
pub(super) struct AttackArgs {
    /// Rhai code with one or more parts, such as an export from My Kafka, or a folder of such files.
    /// `-` is standard input.
    #[arg(value_name = "FILE", required_unless_present = "start")]
    files: Vec<PathBuf>,
    /// Prints the results as JSON.
    #[arg(long)]
    json: bool,
    /// Prints only the first failing script, for `kafka-lab run`. The report goes to standard error.
    #[arg(long, conflicts_with = "json")]
    script: bool,
    /// Prints only a table with one row per file. This is the default for a folder.
    #[arg(long, conflicts_with_all = ["json", "script"])]
    table: bool,
    /// Prints that table as CSV.
    #[arg(long, conflicts_with_all = ["json", "script", "table"])]
    csv: bool,
    /// Only attacks this part, which every file must define. PART is a function's name or its scene.
    #[arg(long, value_name = "PART", value_parser = parse_part)]
    part: Option<Part>,
    /// Prints a part's starting file: its inputs, its promises and a version that is wrong.
    #[arg(long, value_name = "PART", value_parser = parse_part, exclusive = true)]
    start: Option<Part>,
}

impl AttackArgs {
    fn wants_table(&self) -> bool {
        self.table || self.csv || !self.script && self.files.iter().any(|path| path.is_dir())
    }
}

fn after_help() -> String {
    let parts =
        Part::ALL.map(|part| format!("  {:<4} {}({})\n", part.scene(), part.name(), part.parameters().join(", ")));
    format!("A function's name picks the part (see docs/parts.md):\n{}\n{EXIT_CODES}", parts.concat())
}

fn parse_part(text: &str) -> Result<Part, String> {
    let part = Part::ALL.into_iter().find(|part| part.name() == text || part.scene() == text);
    part.ok_or_else(|| format!("expected a scene such as 04a, or one of {}", Part::ALL.map(Part::name).join(", ")))
}

/// The verdict on one part, or on a file whose parts couldn't be found.
struct Outcome {
    file: String,
    part: Option<Part>,
    verdict: Verdict,
    /// The failing script, including the code.
    script: Option<String>,
    warnings: Vec<String>,
    /// The output of the call that the verdict shows, or else of the first call that printed.
    printed: Option<(Question, Vec<String>)>,
}

impl Outcome {
    fn of_attack(file: &str, part: Part, code: &Code) -> Self {
        let verdict = Attack::new(part, code).finish();
        let script = match &verdict {
            Verdict::Refuted(refutation) => Some(script_with_code(&refutation.script, &code.only(part))),
            Verdict::Passed(_) | Verdict::CannotRun(_) => None,
        };
        let mut warnings: Vec<_> = code.warnings().iter().map(ToString::to_string).collect();
        if let Verdict::Passed(pass) = &verdict {
            warnings.extend_from_slice(&pass.warnings);
        }
        let calls = shown_call(&verdict).cloned().into_iter().chain(code.first_printing_call());
        let printed = calls.map(|call| (call.clone(), code.output(&call))).find(|(_, lines)| !lines.is_empty());
        Outcome { file: file.to_owned(), part: Some(part), verdict, script, warnings, printed }
    }

    fn of_error(file: &str, part: Option<Part>, error: CodeError) -> Self {
        Outcome {
            file: file.to_owned(),
            part,
            verdict: Verdict::CannotRun(Failure { error, question: None }),
            script: None,
            warnings: Vec::new(),
            printed: None,
        }
    }

    fn exit(&self) -> Exit {
        match self.verdict {
            Verdict::Passed(_) => Exit::Fine,
            Verdict::Refuted(_) => Exit::Problems,
            Verdict::CannotRun(_) => Exit::Usage,
        }
    }
}

fn shown_call(verdict: &Verdict) -> Option<&Question> {
    match verdict {
        Verdict::Passed(pass) => Some(&pass.difference.as_ref()?.example.question),
        Verdict::Refuted(refutation) => Some(&refutation.decision.as_ref()?.question),
        Verdict::CannotRun(failure) => failure.question.as_ref(),
    }
}

pub(super) fn run(args: &AttackArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    if let Some(part) = args.start {
        return write!(streams.out, "{}", start::file(part)).map(|()| Exit::Fine);
    }
    let (mut outcomes, mut rows, mut printed) = (Vec::new(), Vec::new(), Ok(()));
    let wants_reports = !args.json && !args.wants_table();
    for (path, listed) in args.files.iter().flat_map(|path| files::list(path)) {
        let parts = attack_file(&path, listed, args.part);
        for outcome in parts.iter().filter(|_| wants_reports) {
            let is_aside = args.script || outcome.exit() == Exit::Usage;
            let stream = if is_aside { &mut *streams.err } else { &mut *streams.out };
            printed = printed.and_then(|()| text::print(outcome, !args.script, stream));
        }
        rows.extend(table::Row::of(&parts));
        outcomes.extend(parts);
    }
    match printed.and_then(|()| print_ending(args, &outcomes, &rows, streams)) {
        // A closed pipe must not turn a failure into a pass.
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error),
        _ => Ok(outcomes.iter().map(Outcome::exit).max().unwrap_or(Exit::Usage)),
    }
}

fn print_ending(
    args: &AttackArgs,
    outcomes: &[Outcome],
    rows: &[table::Row],
    Streams { out, .. }: &mut Streams<'_>,
) -> io::Result<()> {
    if args.json {
        writeln!(out, "{:#}", json::report(outcomes))
    } else if args.script {
        write!(out, "{}", outcomes.iter().find_map(|outcome| outcome.script.as_deref()).unwrap_or_default())
    } else if args.csv {
        out.write_all(&table::csv(rows)?)
    } else if outcomes.len() > 1 || args.wants_table() {
        if rows.len() > 1 || args.wants_table() {
            writeln!(out, "{}", table::text(rows))?;
        }
        let [passed, failed, errors] = tally(outcomes);
        writeln!(out, "{passed} passed, {failed} failed, {errors} couldn't be run.")
    } else {
        Ok(())
    }
}

fn tally(outcomes: &[Outcome]) -> [usize; 3] {
    [Exit::Fine, Exit::Problems, Exit::Usage].map(|exit| outcomes.iter().filter(|it| it.exit() == exit).count())
}

fn attack_file(path: &Path, listed: io::Result<()>, only: Option<Part>) -> Vec<Outcome> {
    let file = if path == Path::new("-") { "standard input".into() } else { path.to_string_lossy() };
    let mut parts = match listed.and_then(|()| files::read(path)) {
        Ok(source) => Code::compile_each(&source),
        Err(error) => vec![(None, Err(CodeError::new(ErrorKind::Syntax, format!("The file can't be read: {error}."))))],
    };
    if let Some(only) = only {
        parts.retain(|(part, _)| part.is_none_or(|part| part == only));
        if parts.is_empty() {
            let message = format!("The file doesn't define `{}`.", only.name());
            parts.push((Some(only), Err(CodeError::new(ErrorKind::Syntax, message))));
        }
    }
    let outcomes = parts.into_iter().flat_map(|(part, code)| match code {
        Ok(code) => part.map(|part| Outcome::of_attack(&file, part, &code)),
        Err(error) => Some(Outcome::of_error(&file, part, error)),
    });
    outcomes.collect()
}

//! The report for a terminal.

use super::{Outcome, shown_call};
use crate::parts::attack::{Verdict, promises};
use crate::parts::{Question, rule_owner};
use crate::world::Decision;
use kafka_lab_analysis::words::sentence_case;
use std::io::{self, Write};

/// A longer script is left to `--script`.
const SCRIPT_LINES_MAX: usize = 100;

pub(super) fn print(outcome: &Outcome, with_script: bool, out: &mut dyn Write) -> io::Result<()> {
    let mut lines = verdict_lines(outcome);
    if let Some((call, printed)) = &outcome.printed {
        if shown_call(&outcome.verdict) != Some(call) {
            lines.push("  The first call that printed:".to_owned());
            lines.extend(input_lines(call));
        }
        lines.extend(printed.iter().map(|line| format!("    Printed: {line}")));
    }
    lines.extend(outcome.warnings.iter().map(|warning| format!("  Warning: {warning}")));
    if let Some(script) = outcome.script.as_ref().filter(|_| with_script) {
        let (length, replay) =
            (script.lines().count(), "to replay it: kafka-lab attack FILE --script | kafka-lab run -");
        if length > SCRIPT_LINES_MAX {
            lines.push(format!("  The failing script has {length} lines ({replay})."));
        } else {
            lines.extend([format!("  The failing script ({replay}):"), String::new()]);
            lines
                .extend(script.lines().map(|line| format!("    {}", line.replace('\t', "    ")).trim_end().to_owned()));
        }
    }
    lines.iter().try_for_each(|line| writeln!(out, "{}", printable(line)))?;
    writeln!(out)?;
    out.flush()
}

/// A submission must not be able to redraw the teacher's terminal, or to add or reorder lines.
pub(super) fn printable(text: &str) -> String {
    text.replace(|c: char| c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}'), "\u{fffd}")
}

fn verdict_lines(Outcome { file, part, verdict, .. }: &Outcome) -> Vec<String> {
    let subject = part.map_or_else(|| file.clone(), |part| format!("{file}: {}", part.name()));
    let (promises, mut lines) = (part.map(promises).unwrap_or_default(), Vec::new());
    match verdict {
        Verdict::Passed(pass) => {
            lines.push(format!("{subject}: passed"));
            lines.extend(promises.iter().map(|promise| format!("  Kept: {promise}.")));
            lines.extend(pass.tried.iter().map(|tried| format!("  Tried: {tried}")));
            if let Some(difference) = &pass.difference {
                lines.push(format!("  Differs from Kafka: {}", difference.summary));
                lines.push("  For example:".to_owned());
                lines.extend(call_lines(&difference.example));
            }
        }
        Verdict::Refuted(refutation) => {
            lines.push(format!("{subject}: FAILED"));
            lines.push(format!("  Broken promise: {}.", promises[refutation.promise]));
            lines.push(format!("  {}", refutation.harm));
            if let Some(call) = &refutation.decision {
                lines.push(format!("  The deciding call, at moment {}:", call.moment));
                lines.extend(call_lines(call));
            }
        }
        Verdict::CannotRun(failure) => {
            lines.push(format!("{subject}: can't be run"));
            lines.push(format!("  {}", failure.error.to_string().replace('\n', " ")));
            if let Some(question) = &failure.question {
                lines.push("  It was called with:".to_owned());
                lines.extend(input_lines(question));
            }
        }
    }
    lines
}

fn input_lines(question: &Question) -> Vec<String> {
    question.inputs().iter().map(|(name, value)| format!("    {name} = {value}")).collect()
}

fn call_lines(call: &Decision) -> Vec<String> {
    let mut lines = input_lines(&call.question);
    lines.extend(call.answer.iter().map(|answer| format!("    Your result: {answer}")));
    let owner = sentence_case(rule_owner(call.question.part()).to_owned());
    lines.push(format!("    {owner} result: {}", call.question.kafka_answer()));
    lines
}

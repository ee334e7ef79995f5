//! `--try-fixes`. Each result is printed as soon as it is known, so an interrupt loses only the current replay.

use std::io::{self, Write};

use kafka_lab_analysis::remedy::{Outcome, Remedy, Trial, propose};

use crate::cli::progress::Progress;
use crate::summary::{Finding, FindingKind, Summary};
use crate::timeline::{Moment, Run};
use kafka_lab_analysis::words::describe_finding;

pub(super) fn try_all(run: &Run, moment: Moment, summary: &Summary, out: &mut dyn Write) -> io::Result<()> {
    let (mut script, moment) = run.script_to(moment);
    let world = run.world_at(moment);
    // A moment inside a wait is a number of steps, which means another time in a changed run.
    if moment < run.len() && script.lines.pop_if(|line| line.command.counts_steps()).is_some() {
        let ms = u32::try_from(world.tick.0 - script.duration_ms()).unwrap_or(0);
        script.lines.push(kafka_lab_sim::command::Line::unnumbered(crate::command::Command::Wait { ms }));
    }
    let mut remedies: Vec<(Remedy, Vec<&Finding>)> = Vec::new();
    for finding in &summary.findings {
        let proposed = propose(finding, summary, &world);
        if proposed.is_empty() && finding.kind != FindingKind::Note {
            writeln!(out, "\nNo fix to try for {}", headline(run, finding))?;
        }
        for remedy in proposed {
            match remedies.iter_mut().find(|(known, _)| *known == remedy) {
                Some((_, findings)) => findings.push(finding),
                None => remedies.push((remedy, vec![finding])),
            }
        }
    }
    for (number, (remedy, findings)) in (1..).zip(&remedies) {
        writeln!(out, "\nFix {number} of {}: {}.", remedies.len(), remedy.text)?;
        out.flush()?;
        let Some(changed) = remedy.apply(&script, world.names()) else {
            writeln!(out, "  {}", Outcome::NOT_APPLIED)?;
            continue;
        };
        let (mut trial, mut progress) = (Trial::new(&changed, run), Progress::new());
        while trial.step() {
            progress.show(trial.percent().unsigned_abs(), "replayed");
        }
        let replay = trial.finish();
        let after = Summary::of(&replay, replay.len());
        progress.end();
        let outcomes =
            Vec::from_iter(findings.iter().map(|finding| {
                Outcome::new(finding, remedy, [summary, &after], replay.end().names(), replay.is_cut())
            }));
        for (finding, outcome) in findings.iter().zip(&outcomes) {
            writeln!(out, "  {} {outcome}", headline(run, finding))?;
        }
        for line in outcomes[0].costs(remedy) {
            writeln!(out, "  {line}")?;
        }
    }
    Ok(())
}

/// A finding's label, and its text as far as the harm.
fn headline(run: &Run, finding: &Finding) -> String {
    let text = describe_finding(run, finding);
    let sentences = 1 + usize::from(["Check ", "About "].iter().any(|opening| text.text.starts_with(opening)));
    let start: String = text.text.split_inclusive(". ").take(sentences).collect();
    format!("\"{}: {}\"", text.label, start.trim_end())
}

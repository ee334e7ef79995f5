//! `kafka-lab soak`: random runs full of faults, checked after every step.

#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "a program may say how fast it is")]

use super::{Exit, Streams};
use crate::parts::{Code, Part, equivalence, script_with_code};
use crate::world::Premise;
use clap::Args;
use kafka_lab_analysis::words::{premise_words, property_words, violation_words};
use kafka_lab_sim::soak::{Found, Reached, Soaked, Tally, features, shorten, soak};
use std::io::{self, Write};
use std::ops::Range;
use std::time::Instant;

/// Plays one run per seed and checks every step. Half of the runs give up a premise, and their violations are counted.
#[derive(Debug, Args)]
pub struct SoakArgs {
    /// A range of seeds, such as 0..1000. The end is exclusive.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Range<u64>,
    /// Steps per run; a step is one handler.
    #[arg(long, default_value_t = 200)]
    steps: u32,
    /// After this many runs, print the progress and the seed to continue from.
    #[arg(long, value_name = "RUNS", default_value_t = 10_000)]
    progress: u64,
    /// Instead, compare the built-in rules with the ten parts' reference versions, event by event.
    #[arg(long)]
    parts: bool,
    /// Instead, play runs with share groups, tiered storage and reads from followers.
    #[arg(long, conflicts_with_all = ["parts", "steps"])]
    features: bool,
}

pub(super) fn seeds(text: &str) -> Result<Range<u64>, String> {
    let ends = text.split_once("..").and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    ends.filter(|ends: &Range<u64>| !ends.is_empty()).ok_or_else(|| "expected two numbers, as in 0..1000".to_owned())
}

pub(super) fn run(args: &SoakArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    if args.parts {
        return compare_parts(args, streams);
    }
    if args.features {
        return soak_features(args, streams);
    }
    let began = Instant::now();
    let mut tally = Tally::default();
    for seed in args.seeds.clone() {
        let soaked = soak(seed, args.steps);
        tally.add(&soaked);
        if let Some(found) = soaked.broken() {
            tell_broken(&soaked, found, streams.out)?;
            tell_tally(&tally, began, streams.out)?;
            return Ok(Exit::Problems);
        }
        let next = seed + 1;
        if tally.runs.is_multiple_of(args.progress.max(1)) && next < args.seeds.end {
            let (steps, pace) = (tally.steps, pace(&tally, began));
            writeln!(
                streams.err,
                "{} runs, {steps} steps, {pace} a second. To continue from here: --seeds {next}..{}",
                tally.runs, args.seeds.end
            )?;
        }
    }
    tell_tally(&tally, began, streams.out)?;
    writeln!(streams.out, "Every property held within its premises.")?;
    Ok(Exit::Fine)
}

fn soak_features(args: &SoakArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let (Range { start, end }, mut reached) = (args.seeds.clone(), features::Reached::new());
    for seed in start..end {
        tell_progress(args, seed, streams)?;
        if let Err(problem) = features::soak(seed, &mut reached) {
            writeln!(streams.out, "{problem}\n\n{}", features::script(seed))?;
            return Ok(Exit::Problems);
        }
    }
    reached.iter().try_for_each(|(what, count)| writeln!(streams.out, "{count:>9}  {what}"))?;
    writeln!(streams.out, "Seeds {start}..{end} kept every invariant.")?;
    Ok(Exit::Fine)
}

/// Also fails if a part was never called, because then nothing is known about it.
fn compare_parts(args: &SoakArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let (code, mut totals) = (Code::reference(), [0; Part::ALL.len()]);
    let Range { start, end } = args.seeds;
    for seed in start..end {
        tell_progress(args, seed, streams)?;
        let script = equivalence::script(seed, args.steps);
        match equivalence::compare(&script, &code) {
            Ok(calls) => totals.iter_mut().zip(calls).for_each(|(total, calls)| *total += calls),
            Err(difference) => {
                writeln!(streams.out, "seed {seed}: {difference}\n\n{}", script_with_code(&script, &code))?;
                return Ok(Exit::Problems);
            }
        }
    }
    writeln!(streams.out, "{:>9}  part", "calls")?;
    for (part, calls) in Part::ALL.iter().zip(totals) {
        writeln!(streams.out, "{calls:>9}  {}", part.name())?;
    }
    writeln!(
        streams.out,
        "Seeds {start}..{end} gave the same events with the reference parts as with the built-in rules."
    )?;
    if totals.contains(&0) {
        writeln!(streams.out, "Some parts were never called. Use more seeds.")?;
        return Ok(Exit::Problems);
    }
    Ok(Exit::Fine)
}

fn tell_progress(args: &SoakArgs, seed: u64, streams: &mut Streams<'_>) -> io::Result<()> {
    let Range { start, end } = args.seeds;
    if seed > start && (seed - start).is_multiple_of(args.progress.max(1)) {
        writeln!(streams.err, "{} runs. To continue from here: --seeds {seed}..{end}", seed - start)?;
    }
    Ok(())
}

fn pace(tally: &Tally, began: Instant) -> u128 {
    u128::from(tally.steps) * 1_000 / began.elapsed().as_millis().max(1)
}

/// What broke, where, and the shortest script that was found to break it.
fn tell_broken(soaked: &Soaked, found: &Found, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "seed {}, step {}: {}", soaked.seed, found.step, violation_words(found.violation))?;
    let given_up: Vec<Premise> = found.given_up.iter().collect();
    writeln!(out, "premises given up that aren't the cause: {}", listed(&given_up))?;
    let script = shorten(&soaked.script, found.violation.of(), true);
    writeln!(out, "this script reproduces it:\n\n{script}")
}

fn listed(premises: &[Premise]) -> String {
    if premises.is_empty() {
        return "nothing".to_owned();
    }
    premises.iter().map(|premise| premise_words(*premise)).collect::<Vec<_>>().join(" and ")
}

fn tell_tally(tally: &Tally, began: Instant, out: &mut dyn Write) -> io::Result<()> {
    let (seconds, pace) = (began.elapsed().as_secs(), pace(tally, began));
    writeln!(out, "{} runs, {} steps checked in {seconds} s, {pace} a second", tally.runs, tally.steps)?;
    let Reached { leaders, appended, acknowledged, read, truncated, isr_changes, crashes, controllers, assigned } =
        tally.reached;
    writeln!(
        out,
        "a broker became leader {leaders} times, the controller changed {controllers} times, {crashes} processes \
        crashed,\nthe ISR changed {isr_changes} times, {appended} batches were written, {acknowledged} acknowledged,\n\
        {read} polls read something, logs were truncated {truncated} times, a member got a partition {assigned} times"
    )?;
    if !tally.counts.is_empty() {
        writeln!(out, "\nOutside the premises:")?;
        writeln!(out, "{:>9}  {:>9}  {:<58}  given up", "runs", "first", "did not hold")?;
    }
    for count in &tally.counts {
        let (property, because) = (property_words(count.property), listed(&count.because));
        writeln!(out, "{:>9}  {:>9}  {property:<58}  {because}", count.runs, count.seed)?;
    }
    Ok(())
}

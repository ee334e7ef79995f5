//! `kafka-lab pipeline`: which runs break a program that consumes, processes and produces in transactions.

use super::{Exit, Streams};
use crate::command::TransactionVersion;
use crate::rules::fences::Fences;
use clap::{Args, ValueEnum};
use kafka_lab_analysis::words::promise_words;
use kafka_lab_sim::pipeline::{Pipeline, PipelineSearch, Promise, soak};
use std::io;
use std::ops::Range;

/// Searches every schedule of a transactional pipeline for one that breaks a promise.
#[derive(Debug, Args)]
pub struct PipelineArgs {
    /// The fences that brokers ignore.
    #[arg(long, value_name = "FENCE", value_delimiter = ',')]
    without: Vec<Fence>,
    /// `transaction.version`.
    #[arg(long, value_name = "1 or 2", default_value_t = 2)]
    transaction_version: i16,
    /// The maximum number of faults in a run.
    #[arg(long, default_value_t = 1)]
    faults: u8,
    /// Prints the scripts, too.
    #[arg(long)]
    scripts: bool,
    /// Instead of searching, plays a long random run for each seed in this range, such as 0..1000.
    #[arg(long, value_name = "A..B", value_parser = super::soak::seeds, conflicts_with = "faults")]
    seeds: Option<Range<u64>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Fence {
    Sequence,
    ProducerEpoch,
    Generation,
}

pub(super) fn run(args: &PipelineArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let looks = |fence| !args.without.contains(&fence);
    let fences = Fences {
        sequence: looks(Fence::Sequence),
        producer_epoch: looks(Fence::ProducerEpoch),
        generation: looks(Fence::Generation),
    };
    if let Some(seeds) = args.seeds.clone() {
        return play(seeds, fences, args.scripts, streams);
    }
    let pipeline = Pipeline { fences, version: TransactionVersion::of_level(args.transaction_version) };
    let mut search = PipelineSearch::new(pipeline, args.faults);
    while search.work(1_000) {}
    for promise in Promise::ALL {
        match search.found().iter().find(|found| found.promise == promise) {
            None => writeln!(streams.out, "kept: {}", promise_words(promise))?,
            Some(found) => {
                let (faults, steps) = found.cost;
                writeln!(streams.out, "broken: {} (faults: {faults}, steps: {steps})", promise_words(promise))?;
                if args.scripts {
                    writeln!(streams.out, "\n{}", found.script)?;
                }
            }
        }
    }
    writeln!(streams.out, "States: {}. Faults per run: at most {}.", search.states(), args.faults)?;
    Ok(if search.found().is_empty() { Exit::Fine } else { Exit::Problems })
}

/// So many things happen in a run before everything is made right again.
const COMMANDS: u32 = 60;

fn play(seeds: Range<u64>, fences: Fences, scripts: bool, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let (mut runs, mut faults, mut results, mut unfinished) = (0_u64, 0_u64, 0, 0_u64);
    for seed in seeds.clone() {
        let soaked = soak(seed, COMMANDS, fences);
        (runs, faults, results) = (runs + 1, faults + u64::from(soaked.faults), results + soaked.results);
        if let Some(promise) = soaked.broken.first() {
            writeln!(streams.out, "seed {seed}: broken: {}\n\n{}", promise_words(*promise), soaked.script)?;
            return Ok(Exit::Problems);
        }
        if !soaked.is_over {
            unfinished += 1;
            writeln!(streams.out, "seed {seed}: did not finish in time")?;
            if scripts {
                writeln!(streams.out, "\n{}", soaked.script)?;
            }
        }
        if runs.is_multiple_of(10_000) {
            writeln!(streams.err, "{runs} runs. To continue from here: --seeds {}..{}", seed + 1, seeds.end)?;
        }
    }
    writeln!(streams.out, "{runs} runs with {faults} faults kept every promise. Results that count: {results}.")?;
    writeln!(streams.out, "Runs that didn't finish in time: {unfinished}.")?;
    Ok(Exit::Fine)
}

//! `kafka-lab check`: a learner's settings, and the shortest run in which they lose a record.

#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "a program may say how long it took")]

use super::answer::Answer;
use crate::cli::{Exit, Streams};
use crate::command::Acks;
use crate::rules::truncation_rule::TruncationRule;
use clap::Args;
use kafka_lab_checker::checker::durability::{
    Bounds, Fault, Guard, Harm, Inquiry, Knobs, OutOfRange, Question, Removed,
};
use std::io;
use std::time::Instant;

/// The settings, and how far to look.
#[derive(Clone, Debug, Args)]
pub(super) struct QuestionArgs {
    /// Replicas of the partition.
    #[arg(long, default_value_t = 3)]
    rf: u8,
    /// 0, 1, or all (also -1).
    #[arg(long, value_parser = acks, default_value = "all", allow_negative_numbers = true)]
    acks: Acks,
    /// `min.insync.replicas`
    #[arg(long, default_value_t = 2)]
    min_isr: u8,
    /// `unclean.leader.election.enable`
    #[arg(long, default_value_t = false, action = clap::ArgAction::Set)]
    unclean: bool,
    /// How a replica truncates records that its leader doesn't have: high-watermark, kip-101, kip-279 or kip-320.
    #[arg(long, value_parser = |word: &str| choose(&TruncationRule::ALL, TruncationRule::word, word))]
    #[arg(default_value = "kip-320")]
    truncation: TruncationRule,
    /// Eligible leader replicas (KIP-966).
    #[arg(long, default_value_t = true, action = clap::ArgAction::Set)]
    elr: bool,
    /// A crash may take the end of a log with it.
    #[arg(long, default_value_t = false, action = clap::ArgAction::Set)]
    power_loss: bool,
    /// How many replicas are in sync at the start. By default, all of them.
    #[arg(long)]
    initial_isr: Option<u8>,
    #[arg(long, default_value_t = 3)]
    max_faults: u8,
    /// The maximum number of records to write.
    #[arg(long, default_value_t = 1)]
    records: u8,
    /// The maximum number of leader epochs.
    #[arg(long, default_value_t = 4)]
    epochs: u8,
    /// The harm to look for: lost, gone or diverged.
    #[arg(long, value_parser = |word: &str| choose(&Harm::ALL, Harm::word, word), default_value = "lost")]
    find: Harm,
    /// Leave out one of the protocol's guards, to see what it is for.
    #[arg(long, value_parser = |word: &str| choose(&Guard::ALL, Guard::word, word), value_name = "GUARD")]
    without: Vec<Guard>,
    /// A kind of fault to leave out: crash, power-loss, fence, drop-follower or elect-preferred.
    #[arg(long, value_parser = |word: &str| choose(&Fault::ALL, Fault::word, word), value_name = "FAULT")]
    without_fault: Vec<Fault>,
    /// Search again with each setting changed, and without each kind of fault, to see what would have saved the record.
    #[arg(long)]
    what_if: bool,
    /// Print the answer as JSON.
    #[arg(long, conflicts_with = "script")]
    json: bool,
    /// Print the run as a script of commands, as the simulator played it.
    #[arg(long)]
    script: bool,
}

/// The one of `all` that goes by this word.
fn choose<T: Copy>(all: &[T], word_of: fn(T) -> &'static str, word: &str) -> Result<T, String> {
    let known = || all.iter().copied().map(word_of).collect::<Vec<_>>().join(", ");
    all.iter().copied().find(|it| word_of(*it) == word).ok_or_else(|| format!("choose from {}", known()))
}

fn acks(word: &str) -> Result<Acks, String> {
    match word {
        "0" => Ok(Acks::None),
        "1" => Ok(Acks::Leader),
        "all" | "-1" => Ok(Acks::All),
        _ => Err("choose from 0, 1, all".to_owned()),
    }
}

impl QuestionArgs {
    fn knobs(&self) -> Knobs {
        Knobs {
            replicas: self.rf,
            acks: self.acks,
            min_isr: self.min_isr,
            unclean: self.unclean,
            truncation: self.truncation,
            elr: self.elr,
            power_loss: self.power_loss,
            initial_isr: self.initial_isr.unwrap_or(self.rf),
            removed: self.without.iter().fold(Removed::default(), |removed, guard| removed.with(*guard)),
            bounds: Bounds { records: self.records, epochs: self.epochs, faults: self.max_faults },
        }
    }

    fn question(&self) -> Result<Question, OutOfRange> {
        Ok(self.without_fault.iter().copied().fold(Question::new(self.knobs())?, Question::without))
    }
}

pub(super) fn run(args: &QuestionArgs, streams: &mut Streams<'_>) -> io::Result<Exit> {
    let began = Instant::now();
    let asked = args.question().and_then(|question| Inquiry::new(question, args.find));
    let mut inquiry = match asked {
        Ok(inquiry) => inquiry,
        Err(wrong) => {
            writeln!(streams.err, "--{} {}: expected {} to {}", wrong.name, wrong.found, wrong.from, wrong.to)?;
            return Ok(Exit::Problems);
        }
    };
    while inquiry.advance(1 << 18) {
        let (states, waiting, cost) = (inquiry.states(), inquiry.waiting(), inquiry.cost());
        // Progress is a courtesy: a reader who has gone away is no reason to stop.
        writeln!(streams.err, "{states} states, {waiting} waiting, {} faults, {} steps", cost.faults, cost.steps).ok();
    }
    let ms = began.elapsed().as_millis().max(1);
    let answer = Answer::new(&inquiry);
    if args.script {
        return answer.print_script(streams);
    }
    if args.json {
        writeln!(streams.out, "{}", answer.json(args.what_if))?;
        return Ok(Exit::Fine);
    }
    answer.print(streams.out)?;
    if args.what_if {
        answer.print_what_if(streams.out)?;
    }
    let states = inquiry.states() as u128;
    writeln!(
        streams.out,
        "{ms} ms, {} states a second, {} bytes a state",
        states * 1000 / ms,
        inquiry.bytes() as u128 / states
    )?;
    Ok(Exit::Fine)
}

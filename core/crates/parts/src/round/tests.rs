//! CI plays a few seeds. `ROUNDS=200` plays more.

use std::collections::BTreeSet;

use kafka_lab_analysis::summary::Summarizer;
use kafka_lab_model::ids::{BrokerId, ConsumerIndex, Offset};
use kafka_lab_model::seam::{Question, Rules};
use kafka_lab_sim::command::Acks;
use kafka_lab_sim::event::{ConsumerEvent, EventKind, LogEvent, ReplicaEvent};
use kafka_lab_sim::world::{BrokerView, PartitionView};

use super::*;
use crate::attack::Random;
use crate::{Code, naive_version};

const ANSWERS_MAX: usize = 100;

fn seeds(in_ci: u64) -> std::ops::Range<u64> {
    0..option_env!("ROUNDS").map_or(in_ci, |count| count.parse().unwrap())
}

fn parts() -> impl Iterator<Item = Part> {
    Part::ALL.into_iter().filter(|part| has_round(*part))
}

fn is_harmful(turn: &Turn, answer: &Answer) -> bool {
    turn.play(answer).harm.is_some()
}

/// Every answer that the board allows, or a sample.
fn answers(board: &Board, seed: u64) -> Vec<Answer> {
    let mut all = vec![Vec::new()];
    for field in board.fields() {
        all = all.iter().flat_map(|start| field.clone().map(move |next| [&start[..], &[next]].concat())).collect();
    }
    Random::new(seed).shuffle(&mut all);
    all.into_iter().take(ANSWERS_MAX).map(Answer).collect()
}

#[test]
fn kafka_passes_every_round_and_neither_the_naive_version_nor_doing_nothing_does() {
    for (part, seed) in parts().flat_map(|part| seeds(4).map(move |seed| (part, seed))) {
        let (turns, naive) = (draw(part, seed), Code::compile_part(part, naive_version(part)).unwrap());
        assert_eq!(turns.len(), 3, "{part:?} {seed}");
        for turn in &turns {
            let outcome = turn.play(&turn.stop.board.kafka_answer());
            assert!(outcome.harm.is_none(), "{part:?} {seed}: {:?}\n{}", outcome.harm, turn.opening());
            assert!(outcome.run.end().decisions().iter().all(|call| !call.differs()), "{part:?} {seed}");
        }
        let naive_answer = |board: &Board| {
            board.answer_of(&board.questions.iter().map(|it| naive.answer(it).unwrap()).collect::<Vec<_>>())
        };
        assert!(turns.iter().any(|turn| is_harmful(turn, &naive_answer(&turn.stop.board))), "{part:?} {seed}");
        assert!(turns.iter().any(|turn| is_harmful(turn, &turn.stop.board.untouched())), "{part:?} {seed}");
    }
}

/// The same number in every field, counted from the start of its range or from the end.
#[test]
fn always_giving_the_same_answer_fails() {
    for (part, seed) in parts().flat_map(|part| seeds(2).map(move |seed| (part, seed))) {
        let turns = draw(part, seed);
        for (step, is_from_end) in (0..=6).flat_map(|step| [(step, false), (step, true)]) {
            let fails = |turn: &Turn| {
                let fields = turn.stop.board.fields().into_iter();
                let answer =
                    Answer(fields.map(|it| if is_from_end { it.end() - step } else { it.start() + step }).collect());
                !turn.stop.board.allows(&answer) || is_harmful(turn, &answer)
            };
            assert!(turns.iter().any(fails), "{part:?} {seed}: {step} {is_from_end}");
        }
    }
}

#[test]
fn a_cut_that_keeps_more_than_kafkas_does_harm() {
    for turn in seeds(3).flat_map(|seed| draw(Part::TruncateTo, seed)) {
        let board = &turn.stop.board;
        for cut in board.kafka_answer().0[0] + 1..=*board.fields()[0].end() {
            assert!(is_harmful(&turn, &Answer(vec![cut])), "{cut} after:\n{}", turn.opening());
        }
    }
}

#[test]
fn keeping_an_expired_tombstone_does_harm_however_long_ago_it_expired() {
    let mut overdue_days = BTreeSet::new();
    for turn in (0..6).flat_map(|seed| draw(Part::KeepRecord, seed)) {
        for (field, question) in turn.stop.board.questions.iter().enumerate() {
            if let Question::KeepRecord { is_tombstone: true, delete_horizon_ms: Some(horizon), now_ms, .. } = question
            {
                let mut answer = turn.stop.board.kafka_answer();
                answer.0[field] = 0;
                assert!(turn.play(&answer).harm.unwrap().text.contains("although it expired"));
                overdue_days.insert((now_ms - horizon) / 86_400_000);
            }
        }
    }
    assert_eq!(overdue_days, [1, 3, 8].into());
}

#[test]
fn a_second_order_that_is_taken_for_a_retry_is_told_apart_from_the_first() {
    let turn = &draw(Part::CheckBatch, 7)[0];
    let harm = turn.play(&Answer(vec![1])).harm.unwrap().text;
    assert!(harm.ends_with("But the log only has the earlier one."), "{harm}");
}

#[test]
fn seeds_bring_new_decisions() {
    for part in parts() {
        let openings = |seed| draw(part, seed).iter().map(|turn| turn.opening().to_owned()).collect::<Vec<_>>();
        assert_eq!(openings(1), openings(1));
        assert!((2..5).map(openings).any(|others| others != openings(1)), "{part:?}");
    }
}

#[test]
fn every_verdict_agrees_with_a_second_reading_of_its_run() {
    let mut harmless_differences = BTreeSet::new();
    for (part, seed) in parts().flat_map(|part| seeds(1).take(10).map(move |seed| (part, seed))) {
        for turn in draw(part, seed) {
            let board = &turn.stop.board;
            for answer in answers(board, seed) {
                let Outcome { run, harm, .. } = turn.play(&answer);
                let context = format!("{answer:?} to {:?}: {harm:?}\n{}", board.question(), turn.opening());
                assert!(!run.is_cut(), "{context}");
                assert_eq!(board.answer_of(&board.values(&answer)), answer);
                assert_eq!(harm.is_some(), shows_harm(&turn.stop, &run), "{context}");
                assert!(harm.as_ref().is_none_or(|harm| harm.moment > turn.stop.moment), "{context}");
                if harm.is_none() && answer != board.kafka_answer() {
                    harmless_differences.insert(part);
                }
            }
        }
    }
    assert!(harmless_differences.is_superset(&[Part::TruncateTo, Part::AssignPartitions].into()));
}

/// Reads the logs, the clients and the summary's counts, without the judges.
fn shows_harm(stop: &Stop, run: &Run) -> bool {
    let mut summarizer = Summarizer::default();
    run.events().iter().for_each(|event| summarizer.push(event));
    let counts = summarizer.counts();
    let id = stop.calls[0].partition;
    let (before, after) = (run.world_at(stop.moment), run.end());
    let (then, now) = (before.partition(id), after.partition(id));
    let later = || run.events()[stop.moment..].iter().map(|event| &event.kind);
    let own_end = |partition| leader(partition).map(|it| it.log.log_end());
    match stop.board.question() {
        Question::HighWatermark { current, .. } => {
            let moved = later().find_map(|event| match event {
                EventKind::Replica(ReplicaEvent::HighWatermarkAdvanced { broker, to, .. })
                    if stop.calls[0].by == (*broker).into() =>
                {
                    Some(*to)
                }
                _ => None,
            });
            // The slowest follower in the ISR has taken over, so its log is what survives.
            Some(moved.unwrap_or(*current)) != own_end(now)
        }
        Question::ChooseLeader { isr, live, .. } => {
            let elected = later().find_map(|event| match event {
                EventKind::Replica(ReplicaEvent::BecameLeader { broker, .. }) => Some(*broker),
                _ => None,
            });
            let was_prompt = elected.is_some_and(|id| live.contains(&id));
            let chose_the_dead = run.end().decisions().iter().any(|call| is_dead_choice(&call.question, &call.answer));
            counts.lost > 0 || chose_the_dead || !isr.is_empty() && !was_prompt
        }
        Question::HandleWrite { acks, isr_size, min_isr, .. } if *acks == Acks::All && isr_size < min_isr => {
            later().any(|event| matches!(event, EventKind::Log(LogEvent::BatchAppended { .. })))
        }
        Question::HandleWrite { .. } => counts.lost > 0 || counts.acknowledged < counts.sent,
        Question::TruncateTo { .. } => {
            let follower = now.brokers().find(|broker| stop.calls[0].by == broker.id.into());
            counts.lost > 0 || follower.map(records) != leader(now).map(records)
        }
        Question::KeepRecord { now_ms, .. } => {
            let kept = leader(now).map(records).unwrap_or_default();
            stop.board.log.iter().zip(&stop.board.questions).any(|(entry, question)| {
                let Question::KeepRecord { offset, latest_offset, delete_horizon_ms, .. } = question else {
                    return true;
                };
                let (is_kept, overdue) =
                    (kept.iter().any(|it| it.0 == *offset), delete_horizon_ms.map(|it| now_ms - it));
                match (offset == latest_offset, &entry.value) {
                    (true, None) if overdue > Some(0) => is_kept,
                    (is_latest, _) => is_kept != is_latest,
                }
            })
        }
        Question::AssignPartitions { members, partitions } => {
            let readers: Vec<_> = (0..*partitions as u16).map(|partition| last_reader(run, partition)).collect();
            let share = *partitions as usize / members.len();
            let is_even =
                readers.iter().all(|it| it.is_some() && readers.iter().filter(|other| *other == it).count() == share);
            let handed_over = later()
                .filter(|event| matches!(event, EventKind::Consumer(_, ConsumerEvent::PartitionAssigned { .. })))
                .count();
            !is_even || handed_over > members.iter().map(|member| share.saturating_sub(member.owned.len())).sum()
        }
        Question::CheckBatch { epoch, producer, .. } if producer.as_ref().is_some_and(|it| it.epoch > *epoch) => {
            let stored = |partition| leader(partition).map(records).unwrap_or_default().len();
            // The commit adds a marker.
            counts.lost > 0 || stored(now) > stored(then) + 1
        }
        _ => counts.lost + counts.duplicated > 0 || counts.acknowledged < counts.sent,
    }
}

fn last_reader(run: &Run, partition: u16) -> Option<ConsumerIndex> {
    let mut last = run.events().iter().rev().filter(|it| it.partition.map_or(0, |id| id.index) == partition);
    last.find_map(|event| match event.kind {
        EventKind::Consumer(consumer, ConsumerEvent::PartitionAssigned { .. }) => Some(Some(consumer)),
        EventKind::Consumer(_, ConsumerEvent::PartitionRevoked { .. }) => Some(None),
        _ => None,
    })?
}

fn is_dead_choice(question: &Question, answer: &Result<crate::Value, crate::CodeError>) -> bool {
    let (Question::ChooseLeader { live, .. }, Ok(answer)) = (question, answer) else { return false };
    answer.as_int().is_some_and(|id| !live.contains(&BrokerId(id as u8)))
}

fn leader(partition: PartitionView<'_>) -> Option<BrokerView<'_>> {
    partition.leader().map(|(leader, _)| leader)
}

/// Each record's offset and key.
fn records(broker: BrokerView<'_>) -> Vec<(Offset, Option<Vec<u8>>)> {
    let records = broker.log.batches_from(Offset::ZERO).flat_map(|batch| &batch.batch.records);
    records.map(|record| (record.offset, record.key.as_deref().map(<[u8]>::to_vec))).collect()
}

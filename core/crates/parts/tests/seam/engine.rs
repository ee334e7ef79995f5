//! Worlds that run on custom rules.

use crate::function;
use kafka_lab_analysis::summary::{Cause, Summary};
use kafka_lab_analysis::words::{describe_limit, describe_summary, story};
use kafka_lab_model::ids::Tick;
use kafka_lab_model::random::{Purpose, draw};
use kafka_lab_parts::seam::MemberInput;
use kafka_lab_parts::{Code, CodeError, Part, Question, Rules, SharedRules, Value, equivalence};
use kafka_lab_picture::frame::{Window, describe, of_partition, of_world};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::{Command, Script};
use kafka_lab_sim::sample;
use kafka_lab_sim::timeline::{Limit, Run, Timeline};
use kafka_lab_sim::world::World;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::Arc;

fn script(text: &str) -> Script {
    let parsed = Script::parse(&format!("version 1\n{text}"));
    assert_eq!(parsed.problems, []);
    parsed.script
}

fn code(part: Part, body: &str) -> Code {
    Code::compile(&function(part, body)).expect("the test's code compiles")
}

/// Set `SEEDS` for a longer run.
fn seeds() -> std::ops::Range<u64> {
    0..std::env::var("SEEDS").ok().and_then(|count| count.parse().ok()).unwrap_or(50)
}

#[test]
fn the_references_give_the_same_runs_as_the_built_in_rules() {
    let (code, mut totals) = (Code::reference(), [0; 10]);
    for seed in seeds() {
        for script in [equivalence::script(seed, 200), sample::script(seed, 60)] {
            let calls = equivalence::compare(&script, &code).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
            totals.iter_mut().zip(calls).for_each(|(total, calls)| *total += calls);
        }
    }
    assert!(!totals.contains(&0), "{totals:?}");
}

#[test]
fn the_reference_assignor_agrees_with_the_sticky_assignor() {
    let code = Code::reference();
    let sizes = (0..300).map(|case| (1 + case % 5, 1 + case % 13)).chain([(12, 100)]);
    for (seed, (members, partitions)) in (0..).zip(sizes) {
        let owner = |partition: u32| draw(seed, 0, Purpose::Script, partition.into(), u64::from(members) + 1);
        let owned = |id: u32| (0..partitions).filter(|partition| owner(*partition) == u64::from(id)).collect();
        let members = (0..members).map(|id| MemberInput { id: id.to_string(), owned: owned(id) }).collect();
        let question = Question::AssignPartitions { members, partitions };
        assert_eq!(code.answer(&question), Ok(question.kafka_answer()), "{question:?}");
    }
}

#[test]
fn retention_is_checked_while_idle_time_is_skipped() {
    let script = script("cluster brokers=3 controllers=1 retention.ms=86400000\nproducer p1\nsend p1 value=1\nwait 2d");
    assert_eq!(equivalence::compare(&script, &Code::reference()).unwrap()[Part::SegmentsToDelete as usize], 3);
    let hasty = code(Part::SegmentsToDelete, "if segments[0].newest_age_ms > 3600000 { 1 } else { 0 }");
    assert_eq!(Run::play_with(&script, Some(hasty.rules())).end().decisions()[0].tick, Tick(3_630_000));
    assert!(equivalence::compare(&script, &hasty).is_err());
}

/// Gives valid but arbitrary answers, for a set of parts that depends on the seed.
#[derive(Debug)]
struct Arbitrary(u64);

impl Rules for Arbitrary {
    fn replaces(&self, part: Part) -> bool {
        draw(self.0, 0, Purpose::Script, part as u64, 3) > 0
    }

    fn call(&self, question: &Question) -> Result<Value, CodeError> {
        let hash = BuildHasherDefault::<DefaultHasher>::default().hash_one((self.0, question));
        let nth = |count, max: i64| draw(hash, 0, Purpose::Script, count, max.unsigned_abs() + 1).cast_signed();
        let index = |len: usize| nth(1, len as i64 - 1) as usize;
        Ok(match question {
            _ if nth(0, 1) == 0 => question.kafka_answer(),
            Question::ApplyRecord { .. } => [None, Some(0), Some(i64::MIN), Some(i64::MAX)][index(4)].into(),
            Question::SegmentsToDelete { segments, .. } => nth(1, segments.len() as i64).into(),
            Question::PartitionForKey { partitions, .. } => nth(1, i64::from(*partitions) - 1).into(),
            Question::HighWatermark { leader_end: end, .. } | Question::TruncateTo { log_end: end, .. } => {
                nth(1, end.0).into()
            }
            Question::ChooseLeader { replicas, .. } => replicas.get(index(replicas.len() + 1)).copied().into(),
            Question::HandleWrite { .. } => ["reject", "wait", "ack"][index(3)].into(),
            Question::KeepRecord { .. } => (index(2) == 0).into(),
            Question::AssignPartitions { members, partitions } => {
                Value::list((1..).take(members.len()).map(|member| {
                    Value::list((0..nth(member, 3)).map(|at| nth(member * 9 + at as u64, i64::from(*partitions) - 1)))
                }))
            }
            Question::CheckBatch { .. } => ["append", "duplicate", "fence", "out of order"][index(4)].into(),
        })
    }
}

#[test]
fn arbitrary_answers_play_to_the_end_and_can_be_shown() {
    let mut deviations = [0; 10];
    for seed in seeds() {
        let rules: SharedRules = Arc::new(Arbitrary(seed));
        for script in [equivalence::script(seed, 200), sample::script(seed, 60)] {
            let run = Run::play_in(World::new(seed).with_rules(rules.clone()), &script, 8_000);
            assert_eq!(run.end().failed_decision(), None, "seed {seed}");
            assert!(!describe_summary(&run, &Summary::of(&run, run.len())).is_empty());
            run.events().iter().filter(|event| !event.kind.is_bookkeeping()).for_each(|event| _ = story(event));
            for (index, decision) in run.end().decisions().iter().filter(|decision| decision.differs()).enumerate() {
                deviations[decision.question.part() as usize] += 1;
                if index.is_power_of_two() {
                    let world = run.world_at(run.next_boundary(decision.moment + 1));
                    _ = [of_partition(&world, decision.partition, Window::ALL), of_world(&world, Window::ALL)]
                        .map(|frame| describe(&frame));
                }
            }
        }
        let mut live = LiveCluster::start(&equivalence::script(seed, 20), Some(rules));
        for second in 0..10 {
            live.seek(Tick(second * 1_000));
            _ = live.frame();
        }
    }
    assert!(!deviations.contains(&0), "{deviations:?}");
}

const ONE_WRITE: &str = "cluster brokers=2 controllers=1\nproducer p1 acks=all\nsend p1 key=ada value=5\nwait 100";

#[test]
fn truncating_to_the_high_watermark_loses_an_acknowledged_record() {
    let failover = "cluster brokers=3 controllers=1\nproducer p1 acks=all\nsend p1 value=5\nwait 100
        crash 1\ncrash 2\nfence 1\nwait 100\nfence 2\nwait 1000";
    let records = |run: Run| run.end().default_partition().leader().map(|(leader, _)| leader.log.log_end().0);
    assert_eq!(records(Run::play(&script(failover))), Some(1));
    let run = Run::play_with(&script(failover), Some(code(Part::TruncateTo, "high_watermark").rules()));
    assert_eq!(Summary::of(&run, run.len()).findings[0].cause, Cause::CustomRule(Part::TruncateTo));
    assert_eq!(records(run), Some(0));
}

#[test]
fn an_error_stops_runs_and_live_clusters_at_its_first_call() {
    let (script, rules) = (script(ONE_WRITE), code(Part::HighWatermark, "leader_end + 1").rules());
    let run = Run::play_with(&script, Some(rules.clone()));
    let failed = run.end().failed_decision().unwrap();
    assert_eq!((run.limit_reached(), run.end().decisions().len()), (Some(Limit::CodeError), 1));
    assert_eq!(run.next_boundary(failed.moment), run.len());
    assert!(describe_limit(&run).unwrap().ends_with("returned `1`, but it must return an offset from 0 to 0."));

    let mut live = LiveCluster::start(&script, Some(rules));
    live.seek(Tick(60_000));
    assert_eq!((live.is_at_limit(), live.now()), (true, failed.tick));
}

#[test]
fn forks_rewinds_and_recordings_keep_the_rules() {
    let (script, rules) = (script(ONE_WRITE), code(Part::HighWatermark, "0").rules());
    let is_stuck = |world: &World| world.default_partition().leader().unwrap().0.high_watermark.0 == 0;
    assert!(!is_stuck(Run::play(&script).end()));

    let run = Arc::new(Run::play_with(&script, Some(rules.clone())));
    let mut timeline = Timeline::of_runs(run.clone(), None);
    for branch in
        [timeline.fork(Timeline::TRUNK, run.len(), &[Command::Wait { ms: 5 }]).0, timeline.add_script(&script, None)]
    {
        assert!(is_stuck(timeline.run(branch).end()));
        assert_eq!(timeline.run(branch).end().decisions(), run.end().decisions());
    }

    let mut live = LiveCluster::start(&script, Some(rules));
    live.revert_to(script, Tick::ZERO);
    live.seek(Tick(2_000));
    assert!(is_stuck(live.world()));
    let mut recorder = live.recorder(Tick::ZERO);
    recorder.advance(Tick(100));
    assert_eq!(recorder.finish().0.end().decisions(), run.end().decisions());
}

use super::metered::SLICE_OPERATIONS;
use super::testing::{EXHAUSTIVE, assert_refuted, compile, summary};
use super::*;
use crate::{Question, Value};
use kafka_lab_sim::event::{Event, EventKind, ProcessEvent, ProducerEvent};
use kafka_lab_sim::world::World;

const PART: Part = Part::HighWatermark;

fn source(body: &str) -> String {
    format!("fn high_watermark(current, leader_end, followers, isr_size, min_isr) {{\n{body}\n}}")
}

fn verdict(body: &str) -> Verdict {
    Attack::new(PART, &compile(PART, &source(body))).finish()
}

/// Has one padded case, and objects to any acknowledgement or crash.
struct NoAcknowledgements {
    fault: &'static str,
}

impl Judge for NoAcknowledgements {
    fn promises(&self) -> &'static [&'static str] {
        &["Nothing is acknowledged", "Nothing crashes"]
    }

    fn case_count(&self) -> usize {
        1
    }

    fn case(&self, _: usize) -> Case {
        let mut steps = vec!["wait 7".to_owned(); 20];
        (steps[3], steps[11]) = (self.fault.to_owned(), "send p1 key=ada value=+50".to_owned());
        Case { setup: "cluster brokers=2\nproducer p1".to_owned(), steps, ending: "wait 200".to_owned() }
    }

    fn check(&self, run: &Run) -> Vec<Violation> {
        let violation = |(moment, event): (usize, &Arc<Event>)| match event.kind {
            EventKind::Process(ProcessEvent::Crashed { .. }) => Some(Violation::new(1, "It crashed.", moment)),
            EventKind::Producer(_, ProducerEvent::Acknowledged { .. }) => {
                Some(Violation::new(0, "It was acknowledged.", moment))
            }
            _ => None,
        };
        (1..).zip(run.events()).filter_map(violation).collect()
    }

    /// The code doesn't replace this part, so nothing is suspect.
    fn probes(&self, code: &Code) -> Option<Probes> {
        judge(Part::ApplyRecord).probes(code)
    }

    fn tried(&self) -> Vec<String> {
        Vec::new()
    }
}

#[test]
fn shrinking_keeps_only_what_separates_the_code_from_kafka() {
    let code = compile(PART, &source("leader_end"));
    let verdict = Attack::with_judge(&NoAcknowledgements { fault: "freeze 2" }, PART, &code).finish();
    assert!(
        summary(&verdict).ends_with("mark show\nfreeze 2\nsend p1 key=ada value=+50\nwait 200\n"),
        "{}",
        summary(&verdict)
    );
}

#[test]
fn a_case_that_kafka_fails_too_refutes_nothing() {
    let code = compile(PART, &source("leader_end"));
    let verdict = Attack::with_judge(&NoAcknowledgements { fault: "wait 1" }, PART, &code).finish();
    assert!(matches!(verdict, Verdict::Passed(_)));
}

#[test]
fn slow_code_gets_the_same_verdict_in_short_slices() {
    let code = compile(PART, &source("let sum = 0; for i in 0..1500 { sum += i; } leader_end"));
    let mut attack = Attack::new(PART, &code);
    let slow = loop {
        let (operations, done) = (code.operations(), attack.progress().done);
        if let Some(verdict) = attack.step() {
            break verdict;
        }
        assert!(code.operations() - operations < 2 * SLICE_OPERATIONS);
        assert!((done..=attack.progress().total).contains(&attack.progress().done));
    };
    assert!(code.operations() > 3 * SLICE_OPERATIONS);
    assert_eq!(summary(&slow), summary(&verdict("leader_end")));
}

#[test]
fn code_that_fails_is_reported_with_its_inputs() {
    let failing = [("loop {}", ErrorKind::Limit), ("true", ErrorKind::WrongType), ("followers[9]", ErrorKind::Runtime)];
    for (body, kind) in failing {
        let Verdict::CannotRun(failure) = verdict(body) else { panic!("{body} ran") };
        assert_eq!((failure.error.kind, failure.question.map(|question| question.part())), (kind, Some(PART)));
    }
}

#[test]
fn a_missing_part_does_not_pass_on_kafkas_rule() {
    let verdict = Attack::new(Part::TruncateTo, &compile(PART, &source("current"))).finish();
    assert!(matches!(verdict, Verdict::CannotRun(_)));
}

#[test]
fn an_impossible_answer_plays_up_to_its_call() {
    let refutation = assert_refuted(PART, &source("leader_end + 1"), promises(PART).len() - 1);
    assert_eq!(refutation.decision, refutation.run.end().failed_decision());
}

#[test]
fn kafka_breaking_another_promise_is_no_excuse() {
    let code = compile(PART, &source("leader_end"));
    let verdict = Attack::with_judge(&NoAcknowledgements { fault: "crash 2" }, PART, &code).finish();
    assert!(summary(&verdict).starts_with("promise 0"), "{}", summary(&verdict));
}

#[test]
fn a_fault_that_is_too_far_away_to_play_is_a_warning() {
    let part = Part::KeepRecord;
    let source = crate::describe(part).reference.replace("< latest_offset", "< min(latest_offset, 0x7fffffff)");
    let Verdict::Passed(pass) = Attack::new(part, &compile(part, &source)).finish() else { panic!("nothing plays") };
    assert!(pass.warnings[0].contains("too long to play"), "{pass:?}");
}

#[test]
fn generated_inputs_occur_in_their_scripts() {
    let per_part: i64 = if EXHAUSTIVE { 200 } else { 8 };
    let mut missing = Vec::new();
    for part in Part::ALL {
        let code = Code::reference().only(part);
        let mut probes = judge(part).probes(&code).unwrap();
        let situations = std::iter::repeat_with(|| probes.draw()).filter(|(size, _)| *size < 25 * per_part);
        for (_, probe) in situations.take(per_part as usize) {
            let mut asked = Vec::new();
            let suspect = probe(&mut |question| {
                asked.push(question.clone());
                Some(question.kafka_answer())
            });
            assert_eq!(suspect, None, "Kafka's answer is suspect: {asked:?}");
            let Some(last) = asked.last() else { continue };
            let mut answers = asked[..asked.len() - 1].iter().map(Question::kafka_answer);
            let script = probe(&mut |_| answers.next()).unwrap().script();
            let run = Run::play_in(World::without_causes(script.seed).with_rules(code.rules()), &script, usize::MAX);
            // Even Kafka fails a write that is overtaken before the broker knows its producer.
            let excused =
                usize::from(matches!(asked[0], Question::CheckBatch { producer: None, first_sequence: 1.., .. }));
            let violations = judge(part).check(&run);
            assert!(violations.len() <= excused, "{violations:?}\n{script}");
            let calls = run.end().decisions();
            let refusal = run.events().iter().map(|event| &event.kind).find(|it| matches!(it, EventKind::Refused(_)));
            let absent = asked.iter().find(|question| calls.iter().all(|call| call.question != **question));
            if refusal.is_some() || absent.is_some() {
                println!(
                    "{part:?}, refusal: {refusal:?}\n{script}wanted {}",
                    Value::list(absent.unwrap_or(last).arguments())
                );
                calls
                    .iter()
                    .rev()
                    .take(5)
                    .for_each(|call| println!("found  {}", Value::list(call.question.arguments())));
                missing.push(part);
            }
        }
    }
    assert_eq!(missing, []);
}

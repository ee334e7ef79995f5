//! Assertions for the judges' tests. Run them with `--nocapture` to proofread the verdicts.

use super::{Attack, Pass, Refutation, Verdict, violations_in};
use crate::Code;
use crate::attack::judges::judge;
use kafka_lab_model::seam::Part;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;

/// Set by `./lab mutants --parts`. Otherwise the slow tests only check a sample.
pub(crate) const EXHAUSTIVE: bool = option_env!("EXHAUSTIVE").is_some();

pub(crate) fn compile(part: Part, source: &str) -> Code {
    Code::compile_part(part, source).unwrap_or_else(|error| panic!("{error}\n{source}"))
}

pub(crate) fn function(part: Part, body: &str) -> String {
    format!("fn {}({}) {{ {body} }}", part.name(), part.parameters().join(", "))
}

/// Leaves out the run, whose debug output is huge.
pub(crate) fn summary(verdict: &Verdict) -> String {
    match verdict {
        Verdict::Refuted(Refutation { promise, harm, script, .. }) => format!("promise {promise}: {harm}\n{script}"),
        other => format!("{other:?}"),
    }
}

#[track_caller]
pub(crate) fn assert_passes(part: Part, source: &str) -> Pass {
    let verdict = Attack::new(part, &compile(part, source)).finish();
    println!("{source}\n{}\n", summary(&verdict));
    let Verdict::Passed(pass) = verdict else { panic!("this should pass:\n{source}") };
    assert!(pass.warnings.is_empty(), "{:?}\n{source}", pass.warnings);
    pass
}

/// Also checks that the printed script shows the same harm with the code, and none with Kafka's rule.
#[track_caller]
pub(crate) fn assert_refuted(part: Part, source: &str, promise: usize) -> Refutation {
    let refutation = refutation(part, source);
    assert_eq!(refutation.promise, promise, "{}\n{source}", refutation.harm);
    refutation
}

#[track_caller]
pub(crate) fn refutation(part: Part, source: &str) -> Refutation {
    let code = compile(part, source);
    let verdict = Attack::new(part, &code).finish();
    println!("{source}\n{}", summary(&verdict));
    let Verdict::Refuted(refutation) = verdict else { panic!("this should be refuted:\n{source}") };
    let promise = refutation.promise;

    let script = Script::parse(&refutation.script.to_string()).script;
    let run = Run::play_with(&script, Some(code.rules()));
    let replayed = violations_in(judge(part), &run)
        .into_iter()
        .find(|it| it.promise == promise)
        .expect("the script breaks the promise");
    assert_eq!((&replayed.harm, replayed.moment), (&refutation.harm, refutation.harm_moment));
    // A run that stopped at an impossible answer has no ending to judge.
    assert!(
        run.is_cut() || judge(part).check(&Run::play(&script)).iter().all(|it| it.promise != promise),
        "Kafka's rule fails too"
    );
    let decision = refutation.decision.as_ref().expect("a call is blamed");
    assert!(run.end().decisions().contains(decision));
    assert!((refutation.start..=refutation.harm_moment).contains(&decision.moment));
    refutation
}

/// A case that Kafka's rule fails can't refute anything.
#[track_caller]
pub(crate) fn assert_kafka_is_clean(part: Part) {
    let judge = judge(part);
    for index in 0..judge.case_count() {
        let script = judge.case(index).script();
        let violation = judge.check(&Run::play_in(World::without_causes(script.seed), &script, usize::MAX));
        assert!(violation.is_empty(), "case {index}: {violation:?}\n{script}");
    }
}

//! A setting is only blamed if one of its values helps, and the hints lead to a solution.

use std::sync::Arc;

use expect_test::expect_file;
use kafka_lab::design::{Brief, Case, Check, Diagnosis, Effect, Fix, Gauge, Knob, Part, Sizing};

use super::{brief, briefs, changed, find, finish};

const STEPS_MAX: usize = 25;
const PAYMENTS: &str = "A payments ledger";
const EXCHANGE: &str = "An exchange";

fn case(sizing: Sizing, check: Check) -> Case {
    Case { finding: find(&sizing, &check, None), sizing: Arc::new(sizing), launched: None, check }
}

fn start(title: &str, changes: &str) -> Sizing {
    let brief = brief(title);
    changed(&brief, &brief.start(), changes, false)
}

fn diagnose(mut diagnosis: Diagnosis) -> Option<Fix> {
    finish(|searched| diagnosis.work(searched))
}

fn guess(case: &Case, part: Part, knob: Knob) -> Option<(String, Effect)> {
    diagnose(Diagnosis::guess(case.clone(), part, knob)).map(|fix| (fix.changes[0].value.clone(), fix.effect))
}

/// Always takes the hint for the first broken promise, or always for the last. Returns what it did.
fn follow_hints(brief: &Brief, from_last: bool) -> String {
    let (mut design, mut launched, mut log) = (brief.start(), None::<Arc<Sizing>>, String::new());
    for _ in 0..STEPS_MAX {
        let sizing = Arc::new(Sizing::new(design.clone(), brief.workload(launched.is_some())));
        let mut promises = brief.promises(launched.is_some());
        if from_last {
            promises.reverse();
        }
        let mut findings = promises.into_iter().map(|it| (find(&sizing, &it.check, launched.as_deref()), it));
        match findings.find(|(finding, _)| !finding.verdict.is_kept()) {
            None if launched.is_some() => return log,
            None => {
                log += "  launch\n";
                launched = Some(sizing);
            }
            Some((finding, promise)) if finding.is_migration() => {
                log += &format!("  {}: go back to before launch\n", promise.id);
                launched = None;
            }
            Some((finding, promise)) => {
                let case = Case { sizing, launched: launched.clone(), check: promise.check, finding };
                let fix = diagnose(Diagnosis::hint(case.clone(), &brief.solutions()));
                let fix = fix.unwrap_or_else(|| panic!("{}: no hint for {}\n{log}", brief.title, promise.id));
                let [change] = &fix.changes[..] else { panic!("{}: {:?}", brief.title, fix.changes) };
                assert!(guess(&case, change.part, change.knob).is_some(), "a learner may blame {change:?} too");
                log += &format!("  {}: {}={} {:?}\n", promise.id, change.knob.name(), change.value, fix.effect);
                design.turn(change.part, change.knob, &change.value, &case.sizing.workload).expect("an offered value");
            }
        }
    }
    panic!("{}: the hints go round in circles\n{log}", brief.title)
}

/// `hints.txt` is for proofreading.
#[test]
fn the_hints_alone_solve_every_brief() {
    let logs = briefs().into_iter().map(|brief| format!("{}\n{}", brief.title, follow_hints(&brief, false)));
    expect_file!["hints.txt"].assert_eq(&logs.collect::<String>());
}

#[test]
fn the_hints_also_work_from_the_last_promise_up() {
    for brief in briefs() {
        assert!(follow_hints(&brief, true).contains("launch"));
    }
}

#[test]
fn a_setting_that_is_already_at_its_best_is_never_blamed() {
    let case = case(start(EXCHANGE, ""), Check::Latency { ms: 10 });
    assert_eq!(guess(&case, Part::Producer, Knob::Linger), None);
    assert_eq!(guess(&case, Part::Cluster, Knob::Zones), Some(("1".to_owned(), Effect::Kept)));
    for solutions in [brief(EXCHANGE).solutions(), Vec::new()] {
        let fix = diagnose(Diagnosis::hint(case.clone(), &solutions)).unwrap();
        assert_ne!(fix.changes[0].knob, Knob::Linger);
        assert!(find(&Sizing::new(fix.design, case.sizing.workload.clone()), &case.check, None).verdict.is_kept());
    }
}

#[test]
fn closing_the_hole_shown_is_progress_but_a_wider_hole_is_not() {
    let case = case(start(PAYMENTS, ""), Check::Durable { failures: 2 });
    assert_eq!(guess(&case, Part::Producer, Knob::Acks), Some(("all".to_owned(), Effect::Closed)));
    for knob in [Knob::MinInSync, Knob::ReplicationFactor, Knob::UncleanElections, Knob::Retention] {
        assert_eq!(guess(&case, Part::Topic, knob), None, "{knob:?}");
    }
    assert_eq!(find(&start(PAYMENTS, "[producer];acks=0"), &case.check, None).effect_since(&case.finding), None);
}

#[test]
fn a_worse_key_is_no_fix_for_different_hashes() {
    let brief = brief(EXCHANGE);
    let sizing = changed(&brief, &brief.start(), "[producer];key=symbol", true);
    let case = case(sizing, Check::Ordered { by: "symbol".to_owned() });
    assert_eq!(guess(&case, Part::Producer, Knob::Key), None);
    assert_eq!(guess(&case, Part::Producer, Knob::Partitioner), Some(("murmur2_random".to_owned(), Effect::Kept)));
}

#[test]
fn a_figure_is_reported_whichever_way_it_moves() {
    let check = Check::Latency { ms: 10 };
    let [slow, fast] = ["[producer];linger.ms=20", ""].map(|changes| find(&start(EXCHANGE, changes), &check, None));
    let changed = |from: &str, to: &str, is_better| {
        Some(Effect::Changed { figure: "the write latency", from: from.into(), to: to.into(), is_better })
    };
    assert_eq!(fast.effect_since(&slow), changed("28 ms", "13 ms", true));
    assert_eq!(slow.effect_since(&fast), changed("13 ms", "28 ms", false));
    assert_eq!(slow.effect_since(&slow), None);
}

#[test]
fn a_hint_names_two_settings_if_neither_helps_alone() {
    let case = case(start(PAYMENTS, "[topic];replication.factor=1"), Check::Durable { failures: 1 });
    let fix = diagnose(Diagnosis::hint(case, &[])).unwrap();
    assert_eq!(fix.changes.iter().map(|change| change.knob).collect::<Vec<_>>(), [Knob::ReplicationFactor, Knob::Acks]);
}

#[test]
fn a_gauge_is_over_its_limit_exactly_when_its_promise_is_broken() {
    let mut seen = [0, 0];
    for brief in briefs() {
        let sizing = Sizing::new(brief.start(), brief.workload(false));
        for promise in brief.promises(false) {
            let Some(gauge) = Gauge::of(&sizing, &promise.check) else { continue };
            let verdict = find(&sizing, &promise.check, None).verdict;
            assert_eq!(gauge.total() <= gauge.limit, verdict.is_kept(), "{}", brief.title);
            assert!(verdict.says.contains(&gauge.format(gauge.total())), "{}", verdict.says);
            seen[usize::from(verdict.is_kept())] += 1;
        }
    }
    assert!(seen[0] > 0 && seen[1] > 0);
}

//! A setting is only blamed if one of its values helps, and the hints lead to a solution.

use std::sync::Arc;

use expect_test::expect_file;
use kafka_lab_design::brief::Brief;
use kafka_lab_design::design::{Check, Effect, Knob};
use kafka_lab_design::topology::{Case, Diagnosis, Fix, MaskedCause, NodeId, Setting, SideEffects, System};

use super::{brief, briefs, changed, find, finish, own_system};

const STEPS_MAX: usize = 25;
const PAYMENTS: &str = "A payments ledger";
const EXCHANGE: &str = "An exchange";

fn case(system: System, check: Check) -> Case {
    Case { finding: find(&system, &check, None), system: Arc::new(system), launched: None, check }
}

fn start(title: &str, changes: &str) -> System {
    let brief = brief(title);
    changed(&brief, &brief.start_topology(), changes, false)
}

fn diagnose(mut diagnosis: Diagnosis) -> Option<Fix> {
    finish(|searched| diagnosis.work(searched))
}

fn guess(case: &Case, node: NodeId, knob: Knob) -> Option<(String, Effect)> {
    let setting = Setting::Knob(knob);
    diagnose(Diagnosis::guess(case.clone(), node, Some(setting)))
        .map(|fix| (fix.topology.get(node, setting), fix.effect))
}

/// Always takes the hint for the first broken promise, or always for the last. Returns what it did.
fn follow_hints(brief: &Brief, from_last: bool) -> String {
    let (mut design, mut launched, mut log) = (brief.start_topology(), None::<Arc<System>>, String::new());
    for _ in 0..STEPS_MAX {
        let system = Arc::new(System::new(design.clone(), brief.context(launched.is_some())));
        let mut promises = system.promises(&brief.promises(launched.is_some()));
        if from_last {
            promises.reverse();
        }
        let mut findings = promises.into_iter().map(|it| (find(&system, &it.check, launched.as_deref()), it));
        match findings.find(|(finding, _)| !finding.verdict.is_kept()) {
            None if launched.is_some() => return log,
            None => {
                log += "  launch\n";
                launched = Some(system);
            }
            Some((finding, promise)) if finding.is_migration() => {
                log += &format!("  {}: go back to before launch\n", promise.id);
                launched = None;
            }
            Some((finding, promise)) => {
                let case = Case { system, launched: launched.clone(), check: promise.check, finding };
                let fix = diagnose(Diagnosis::hint(case.clone(), &brief.solutions()));
                let fix = fix.unwrap_or_else(|| panic!("{}: no hint for {}\n{log}", brief.title, promise.id));
                assert!(
                    diagnose(Diagnosis::guess(case.clone(), fix.at, fix.setting)).is_some(),
                    "a learner may blame this too: {}",
                    fix.says
                );
                log += &format!("  {}: {}. {:?}\n", promise.id, fix.says, fix.effect);
                fix.edits
                    .iter()
                    .for_each(|edit| _ = design.apply(edit, &case.system.context).expect("an offered edit"));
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
    let stride = if std::env::var_os("LAB_FULL").is_some() { 1 } else { 3 };
    for brief in briefs().into_iter().step_by(stride) {
        assert!(follow_hints(&brief, true).contains("launch"));
    }
}

#[test]
fn a_setting_that_is_already_at_its_best_is_never_blamed() {
    let case = case(start(EXCHANGE, ""), Check::Latency { ms: 10 });
    assert_eq!(guess(&case, NodeId::SOURCE, Knob::Linger), None);
    assert_eq!(guess(&case, NodeId::Cluster, Knob::Zones), Some(("1".to_owned(), Effect::Kept)));
    for solutions in [brief(EXCHANGE).solutions(), Vec::new()] {
        let fix = diagnose(Diagnosis::hint(case.clone(), &solutions)).unwrap();
        assert_ne!(fix.setting, Some(Setting::Knob(Knob::Linger)));
        assert!(find(&case.system.with_topology(fix.topology), &case.check, None).verdict.is_kept());
    }
}

#[test]
fn closing_the_hole_shown_is_progress_but_a_wider_hole_is_not() {
    let case = case(start(PAYMENTS, ""), Check::Durable { failures: 2 });
    assert_eq!(guess(&case, NodeId::SOURCE, Knob::Acks), Some(("all".to_owned(), Effect::Closed)));
    for knob in [Knob::MinInSync, Knob::ReplicationFactor, Knob::UncleanElections, Knob::Retention] {
        assert_eq!(guess(&case, NodeId::Topic(0), knob), None, "{knob:?}");
    }
    assert_eq!(find(&start(PAYMENTS, "[producer];acks=0"), &case.check, None).effect_since(&case.finding), None);
}

#[test]
fn a_fix_says_which_hole_it_opens_and_which_promises_it_breaks() {
    let design = "version 5;[source s];acks=all;enable.idempotence=true;[topic t];from=source s;replication.factor=3;\
                  min.insync.replicas=2;[group g];from=topic t;commit=after;[destination d];from=group g;write=insert;\
                  [cluster];brokers=3;[promises];exactly-once=destination d;at-least-once=destination d";
    let system = own_system(design);
    let checks = Vec::from_iter(system.promises(&[]).into_iter().map(|promise| promise.check));
    let case = case(system, checks[0].clone());
    let judge = |node, setting| {
        let fix = diagnose(Diagnosis::guess(case.clone(), node, setting)).expect("a fix");
        let mut side_effects = SideEffects::new(&case, &fix, checks.clone());
        (fix.opens.is_some(), finish(|searched| side_effects.work(searched)))
    };
    assert_eq!(judge(NodeId::Worker(0), Some(Setting::Knob(Knob::Commit))), (true, vec![1]));
    assert_eq!(judge(NodeId::Destination(0), None), (false, vec![]));
}

#[test]
fn a_cause_that_another_failure_hides_is_not_dismissed() {
    let case = case(start(PAYMENTS, ""), Check::Durable { failures: 2 });
    let is_needed = |knob| {
        let solutions = brief(PAYMENTS).solutions();
        let mut cause = MaskedCause::new(case.clone(), NodeId::Topic(0), Some(Setting::Knob(knob)), solutions);
        finish(|searched| cause.work(searched))
    };
    assert_eq!([Knob::MinInSync, Knob::Retention].map(is_needed), [true, false]);
}

#[test]
fn a_worse_key_is_no_fix_for_different_hashes() {
    let brief = brief(EXCHANGE);
    let system = changed(&brief, &brief.start_topology(), "[producer];key=symbol", true);
    let case = case(system, Check::Ordered { by: "symbol".into() });
    assert_eq!(guess(&case, NodeId::SOURCE, Knob::Key), None);
    assert_eq!(guess(&case, NodeId::Gateway, Knob::Partitioner), Some(("murmur2_random".to_owned(), Effect::Kept)));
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
    let case = case(start(PAYMENTS, "[topic payments];replication.factor=1"), Check::Durable { failures: 1 });
    let fix = diagnose(Diagnosis::hint(case, &[])).unwrap();
    assert!(
        fix.edits.len() == 2 && fix.says.contains("Set replication.factor") && fix.says.contains("Set acks"),
        "{fix:?}"
    );
}

#[test]
fn a_gauge_is_over_its_limit_exactly_when_its_promise_is_broken() {
    let mut seen = [0, 0];
    for brief in briefs() {
        let system = System::new(brief.start_topology(), brief.context(false));
        for promise in brief.promises(false).into_iter().filter(|_| system.gap().is_none()) {
            let Some(gauge) = system.gauge(&promise.check) else { continue };
            let verdict = find(&system, &promise.check, None).verdict;
            assert_eq!(gauge.total() <= gauge.limit, verdict.is_kept(), "{}", brief.title);
            assert!(verdict.says.contains(&gauge.format(gauge.total())), "{}", verdict.says);
            seen[usize::from(verdict.is_kept())] += 1;
        }
    }
    assert!(seen[0] > 0 && seen[1] > 0);
}

#[test]
fn a_box_is_only_to_blame_if_one_of_its_settings_or_remedies_helps() {
    for (title, culprits) in [
        ("Orders that nobody can read", &["billing"][..]),
        ("Two places, one truth", &["checkout", "shop DB"]),
        ("One very busy shop", &["marketplace", "updates"]),
    ] {
        let brief = brief(title);
        let system = changed(&brief, &brief.topology_of(&brief.tempting[0]), "", false);
        let (mut nodes, case) = (system.nodes(), case(system, brief.promises(false).remove(0).check));
        nodes.retain(|node| diagnose(Diagnosis::guess(case.clone(), node.id, None)).is_some());
        assert_eq!(nodes.iter().map(|node| &node.name).collect::<Vec<_>>(), culprits);
        // Without a reference design to steer by, the hint is still a change of structure.
        assert_eq!(diagnose(Diagnosis::hint(case, &[])).map(|fix| fix.setting), Some(None), "{title}");
    }
}

//! Crashing the parts of the live model, and raising its traffic.

use std::sync::Arc;

use kafka_lab_design::design::{Check, Outage};
use kafka_lab_design::topology::{CrashTarget, Flow, LiveModel, NodeId, ReplicaState, System, Tally, WorkedDesign};

use super::runs::{contents, total};
use super::{brief, busiest, changed, own_verdicts, worked};

const LEDGER: NodeId = NodeId::Destination(0);
const GROUP: CrashTarget = CrashTarget::Node(NodeId::Worker(0));

fn payments(changes: &str) -> System {
    let brief = brief("A payments ledger");
    changed(&brief, &brief.solutions()[0], changes, true)
}

fn running(system: &System, checks: Vec<Check>) -> LiveModel {
    let mut model = LiveModel::new(Arc::new(system.clone())).with_checks(checks);
    model.advance(3_000);
    model
}

fn after(model: &mut LiveModel, ms: u32) -> Flow {
    model.advance(ms);
    model.frame()
}

fn tally(flow: &Flow, node: NodeId) -> Tally {
    flow.tallies.iter().find(|(end, _)| *end == node).expect("a destination").1
}

fn stored(flow: &Flow) -> usize {
    total(flow, NodeId::Topic(0))
}

/// One fault at a time, which every promise allows for. Only a zone needs a promise of its own.
fn assert_keeps_its_promises(system: &System, kept: &[Check], name: &str) {
    let mut model = running(system, kept.to_vec());
    let is_available = |down| kept.contains(&Check::Available { down });
    for (turn, target) in (0..).zip(system.crash_targets()) {
        let must_flow = match target {
            CrashTarget::Zone(_) if !is_available(Outage::Zone) => continue,
            CrashTarget::Zone(_) => true,
            CrashTarget::Broker(_) => is_available(Outage::Broker) || is_available(Outage::Zone),
            CrashTarget::Node(_) => false,
        };
        // Each crash comes at another point in a record's work.
        model.advance(130 * (turn % 7));
        model.crash(target);
        let (early, late) = (after(&mut model, 2_500), after(&mut model, 2_000));
        assert!(late.down.contains(&target), "{name}, {target:?}");
        let flows = stored(&late) > stored(&early) && late.caption.contains("writes go on");
        assert!(flows || !must_flow, "{name}, {target:?}: {}", late.caption);
        model.start(target);
        let is_whole = |flow: Flow| flow.replicas.iter().all(|it| it.state != ReplicaState::OutOfSync);
        assert!((0..20).any(|_| is_whole(after(&mut model, 1_000))), "{name}: {target:?} never catches up");
    }
    let (before, end) = (model.frame(), after(&mut model, 20_000));
    assert!(!end.tallies.is_empty() && end.down.is_empty(), "{name}");
    let arrived = |flow: &Flow| flow.tallies.iter().map(|(node, _)| total(flow, *node)).sum::<usize>();
    assert!(arrived(&end) > arrived(&before), "{name} has stopped: {}", end.caption);
    for &(node, tally) in &end.tallies {
        let is_here = |heading: &str| heading.rsplit(' ').next() == Some(system.topology.identifier(node));
        for check in kept {
            let harm = match check {
                Check::ExactlyOnce { group } if is_here(group) => tally.missing + tally.duplicated,
                Check::AtLeastOnce { group } if is_here(group) => tally.missing,
                Check::Ordered { by } if by.destination.as_deref().is_none_or(is_here) => tally.reordered.unwrap_or(0),
                _ => 0,
            };
            assert_eq!(harm, 0, "{name}, {check:?}: {tally:?} in {}", contents(&end, node));
        }
    }
    if kept.iter().any(|check| matches!(check, Check::Durable { .. })) {
        let leaders = |flow: &Flow| flow.replicas.iter().filter(|it| it.state == ReplicaState::Leader).count();
        assert_eq!(leaders(&end), leaders(&running(system, Vec::new()).frame()), "{name}");
        assert!(end.tallies.iter().all(|(_, tally)| tally.missing == 0), "{name}: {:?}", end.tallies);
    }
}

#[test]
fn no_live_fault_breaks_a_promise_that_a_worked_design_keeps() {
    for design in WorkedDesign::all() {
        let system = worked(design.title);
        let kept = own_verdicts(&system).into_iter().filter(|(_, verdict)| verdict.is_kept());
        assert_keeps_its_promises(&system, &kept.map(|(it, _)| it.check).collect::<Vec<_>>(), design.title);
    }
}

#[test]
fn nor_one_of_the_payments_ledger() {
    let checks: Vec<_> = brief("A payments ledger").promises(true).into_iter().map(|it| it.check).collect();
    assert_keeps_its_promises(&payments(""), &checks, "payments");
}

#[test]
fn a_lost_zone_hands_its_partitions_over_and_its_copies_catch_up_later() {
    let mut model = running(&payments(""), Vec::new());
    model.crash(CrashTarget::Zone(1));
    assert_eq!(model.frame().caption, "Zone B is down. The controller hasn't noticed yet, so some records wait.");
    let flow = after(&mut model, 6_000);
    let count = |flow: &Flow, state| flow.replicas.iter().filter(|it| it.state == state).count();
    assert_eq!([ReplicaState::Leader, ReplicaState::InSync, ReplicaState::Down].map(|it| count(&flow, it)), [3; 3]);
    assert!(flow.caption.starts_with("Zone B is down. Every partition still has 2 copies in sync, so writes go on."));
    assert!(flow.caption.contains("proves nothing"), "{}", flow.caption);
    model.start_all();
    assert_eq!(count(&after(&mut model, 6_000), ReplicaState::InSync), 6);
}

#[test]
fn too_few_copies_hold_records_up_but_lose_none() {
    for (changes, target, says) in [
        ("[cluster];rack-aware=false", None, "has 1 copy in sync and needs 2"),
        ("[topic payments];min.insync.replicas=3", Some(CrashTarget::Zone(0)), "has 2 copies in sync and needs 3"),
        ("[topic payments];replication.factor=1;min.insync.replicas=1", Some(CrashTarget::Zone(0)), "has no leader"),
        ("[cluster];zones=1", Some(CrashTarget::Zone(0)), "Every broker is down."),
    ] {
        let system = payments(changes);
        let running_in = |zone| system.brokers_of(zone).iter().filter(|it| system.live_brokers().contains(it)).count();
        let target = target.or((0..3).map(CrashTarget::Zone).max_by_key(|zone| running_in(*zone))).unwrap();
        let mut model = running(&system, Vec::new());
        model.crash(target);
        let blocked = after(&mut model, 8_000);
        assert!(blocked.caption.contains(says) && !blocked.caption.contains("No harm"), "{}", blocked.caption);
        assert_eq!(tally(&blocked, LEDGER).missing, 0, "{changes}: a record that waits isn't missing");
        model.start_all();
        let end = after(&mut model, 20_000);
        assert!(total(&end, LEDGER) > total(&blocked, LEDGER) + 15, "{changes}: {}", end.caption);
        assert_eq!(tally(&end, LEDGER).missing, 0, "{changes}");
    }
}

#[test]
fn a_consumer_that_commits_first_loses_the_record_that_it_was_working_on() {
    for (commit, missing) in [("before", 1), ("after", 0)] {
        let mut model = running(&payments(&format!("[group ledger];commit={commit}")), Vec::new());
        model.advance(200);
        model.crash(GROUP);
        model.advance(2_000);
        model.start(GROUP);
        let flow = after(&mut model, 4_000);
        assert_eq!(tally(&flow, LEDGER).missing, missing, "{}", flow.caption);
        assert_eq!(contents(&flow, LEDGER).matches("missing").count(), missing);
        assert_eq!(flow.caption.contains("In ledger DB: 1 record missing."), missing > 0, "{}", flow.caption);
        assert!(!tally(&flow, NodeId::Destination(1)).is_harmed(), "the other group is unaffected");
    }
}

#[test]
fn a_backlog_is_read_out_of_order_unless_the_promised_key_chooses_the_partition() {
    for (key, is_reordered) in [("payment", true), ("account", false)] {
        let checks = vec![Check::Ordered { by: "account".into() }];
        let mut model = running(&payments(&format!("[producer];key={key}")), checks);
        model.crash(GROUP);
        model.advance(20_000);
        model.start(GROUP);
        assert_eq!(tally(&after(&mut model, 30_000), LEDGER).reordered > Some(0), is_reordered, "{key}");
    }
}

#[test]
fn more_traffic_raises_the_loads_and_leaves_a_crash_in_place() {
    let system = payments("");
    let [normal, doubled] = [100, 200].map(|percent| busiest(&system.with_traffic(percent), NodeId::Worker(0)));
    assert!(normal == busiest(&system, NodeId::Worker(0)) && doubled.abs_diff(2 * normal) < 10, "{normal} {doubled}");
    let mut model = running(&system, Vec::new());
    model.crash(CrashTarget::Zone(0));
    model.set_traffic(200);
    let flow = after(&mut model, 15_000);
    assert!(total(&flow, NodeId::Worker(0)) >= 6 && flow.down.contains(&CrashTarget::Zone(0)), "{}", flow.caption);
}

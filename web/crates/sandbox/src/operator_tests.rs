//! An operator's jobs, done through the menus.

use kafka_lab_analysis::summary::{Anomaly, Cause, Finding, FindingKind};
use kafka_lab_model::ids::{Offset, Tick};
use kafka_lab_picture::cluster::{Series, Slot};
use kafka_lab_play::actions::menu::menu;

use super::session::Session;
use super::tests::{act, assert_equals_its_link, small_start, targets};

fn wait(session: &mut Session, ms: i64) -> String {
    session.seek(session.live().now().plus_ms(ms));
    let frame = session.live().frame();
    format!("{}\n{}", frame.caption, frame.describe())
}

fn choose(session: &mut Session, title: &str, label: &str) {
    let world = session.live().world();
    let target = targets(world).into_iter().find(|target| menu(world, *target).title == title).expect(title);
    let item = session.menu(target).rows.into_iter().flat_map(|row| row.items).find(|item| item.label == label);
    act(session, &item.expect(label).script);
}

#[track_caller]
fn assert_shows(picture: &str, text: &str) {
    assert!(picture.contains(text), "{picture}");
}

#[test]
fn a_rolling_deploy_moves_between_any_two_protocols_and_skips_nothing() {
    let mut session = small_start(0);
    for protocol in ["cooperative", "KIP-848", "eager", "KIP-848", "cooperative", "eager"] {
        choose(&mut session, "Group billing", protocol);
        assert!(!wait(&mut session, 1_000).contains("Consumer billing-1:"));
        assert_shows(&wait(&mut session, 29_000), &format!("Group billing: stable, {protocol}, lag"));
    }
    assert_equals_its_link(&session);
    // A cooperative member keeps reading after the commit that precedes a rebalance.
    let findings = session.live().summarizer().summary(session.live().world()).findings;
    let (signals, harms): (Vec<_>, Vec<_>) = findings.iter().partition(|it| matches!(it.cause, Cause::Signal(_)));
    assert!(harms.iter().all(|finding| finding.kind == FindingKind::Reprocessed), "{findings:?}");
    // Six deploys in three minutes are worth a word.
    assert!(matches!(signals[..], [Finding { cause: Cause::Signal(Anomaly::Rebalances { .. }), .. }]), "{signals:?}");
}

#[test]
fn a_rolling_restart_keeps_handlers_and_later_actions_and_is_one_change() {
    let mut session = small_start(5);
    session.seek(Tick(40_000));
    act(&mut session, "crash 3");
    session.seek(Tick(15_000));
    choose(&mut session, "Group fraud", "Rolling restart");
    let picture = wait(&mut session, 24_999);
    assert!(picture.contains("writes approved") && !picture.contains("crashed"), "{picture}");
    assert_shows(&wait(&mut session, 1), "Broker 3 crashed");
    assert_equals_its_link(&session);
    assert_eq!(session.undo(), Some(Tick(15_000)));
    assert!(!session.document().contains("close"));
}

#[test]
fn a_group_says_that_it_waits_for_a_killed_member() {
    for deploy in ["Rolling restart", "KIP-848"] {
        let mut session = small_start(0);
        choose(&mut session, "Group billing", deploy);
        wait(&mut session, 30_000);
        act(&mut session, "restart billing-1");
        let picture = wait(&mut session, 20_000);
        assert_shows(&picture, "restarted without leaving");
        assert_shows(&picture, "waits for old billing-1");
        assert_shows(&wait(&mut session, 40_000), "Group billing: stable");
    }
}

#[test]
fn uneven_leadership_is_pointed_out_and_fixed_at_once() {
    let mut session = small_start(0);
    act(&mut session, "stop 1\nwait 5s\nstart 1");
    assert_shows(&wait(&mut session, 25_000), "A preferred election would");
    choose(&mut session, "Cluster", "Elect preferred leaders");
    let picture = wait(&mut session, 9_000);
    assert!(picture.contains("Broker 1: leads 2") && !picture.contains("preferred"), "{picture}");
}

#[test]
fn compaction_and_retention_say_what_they_removed() {
    let mut session = small_start(0);
    let slots = |session: &Session, slot: Slot| {
        let world = session.live().world();
        let log = &world.leader_of(world.partitions_of_users()[0]).unwrap().1.log;
        (0..log.log_end().0).filter(|offset| Slot::read(log, Offset(*offset)) == slot).count()
    };
    choose(&mut session, "Partition orders-0", "Compact");
    let picture = wait(&mut session, 8_000);
    assert_shows(&picture, &format!("orders-0: leader on broker 1, {} compacted", slots(&session, Slot::Compacted)));
    choose(&mut session, "Partition orders-0", "Keep 5 s");
    wait(&mut session, 30_000);
    choose(&mut session, "Partition orders-0", "Apply retention now");
    let picture = wait(&mut session, 100);
    assert_shows(&picture, &format!("deleted to {0}, from {0}, ", slots(&session, Slot::Deleted)));
}

#[test]
fn lag_grows_while_a_consumer_keeps_up_without_committing() {
    let mut session = small_start(0);
    wait(&mut session, 6_000);
    act(&mut session, "close billing-1\nclose billing-2\nconsumer c9 group.id=billing enable.auto.commit=false");
    let picture = wait(&mut session, 30_000);
    let latest = session.live().samples().pop().unwrap();
    let lag = latest.value(Series::CommittedLag);
    assert!((149..=152).contains(&lag), "{lag}");
    assert_eq!(latest.value(Series::RecordsPerSecond), 5);
    assert_shows(&picture, &format!("eager, lag {lag}."));
    assert_shows(&picture, "to do 0");
}

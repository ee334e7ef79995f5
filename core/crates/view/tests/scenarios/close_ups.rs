//! What the close-ups, the cluster's picture and the menus make of share groups, tiered storage and follower reads.

use expect_test::expect;
use kafka_lab_sim::event::EventKind;
use kafka_lab_view::close_up::{CloseUp, Kind};
use kafka_lab_view::cluster::ClusterFrame;
use kafka_lab_view::fold::FoldedRun;
use kafka_lab_view::menu::{Target, menu, parse_lines};

use super::play;

const QUEUE: &str = include_str!("../../../../../web/content/sandbox-share-group.lab");
const TIERS: &str = include_str!("../../../../../web/content/sandbox-tiered-storage.lab");
const ZONES: &str = include_str!("../../../../../web/content/sandbox-follower-reads.lab");

fn close_up(kind: Kind, script: &str) -> String {
    let run = play(script);
    assert!(!run.events().iter().any(|event| matches!(event.kind, EventKind::Refused(_))), "{script}");
    let close_up = CloseUp::at(kind, &run, run.len(), None);
    format!("{}\n{}", close_up.describe(), close_up.caption)
}

fn cluster(script: &str) -> ClusterFrame {
    let mut folded = FoldedRun::new(play(script));
    let now = folded.seek(usize::MAX, |_| None).tick;
    folded.frame(now, None)
}

/// The script after choosing an item from a menu, all of whose items must parse.
fn choose(script: &str, owner: &str, label: &str) -> String {
    let (run, entity) = (play(script), cluster(script).state.nodes().find(|it| it.name == owner).expect(owner).entity);
    let items: Vec<_> = menu(run.end(), Target::Entity(entity)).rows.into_iter().flat_map(|row| row.items).collect();
    items.iter().for_each(|it| assert!(parse_lines(run.scenario(), run.end(), &it.script).is_some(), "{}", it.script));
    format!("{script}{}\nwait 6s\n", items.iter().find(|it| it.label == label).expect(label).script)
}

#[test]
fn a_slow_job_stays_in_view_while_a_share_group_moves_on() {
    let script =
        choose(&choose(QUEUE, "group workers", "Add a member"), "group workers", "Send a job that always fails");
    expect![].assert_eq(&close_up(Kind::Queue, &script));
    assert!(cluster(QUEUE).describe().contains("Group workers: share group"));
}

#[test]
fn a_slow_job_holds_up_a_consumer_group() {
    let script = "version 4\ncluster brokers=3\ntopic jobs\nwait 200\nproducer p1\n\
        consumer c1 group.id=g1 work.ms=100 slow.on=slow slow.ms=20s\nconsumer c2 group.id=g1 slow.on=slow slow.ms=20s\n\
        wait 8s\nsend p1 value=a\nsend p1 value=slow\nsend p1 value=b\nwait 5s";
    expect![].assert_eq(&close_up(Kind::Queue, script));
}

#[test]
fn a_new_replica_gets_only_the_local_tail() {
    let empty = cluster(TIERS).state.brokers.into_iter().find(|it| it.replicas.is_empty()).unwrap();
    let script = choose(TIERS, &empty.node.name, "orders-0") + "remote-store down\n";
    expect![].assert_eq(&close_up(Kind::Tiers, &choose(&script, "billing-1", "Read again from the start")));
}

#[test]
fn a_consumer_keeps_its_zone_and_rack_through_restarts() {
    let script = choose(&choose(ZONES, "reports-1", "c"), "group fraud", "Rolling restart");
    expect![].assert_eq(&close_up(Kind::Zones, &choose(&script, "website", "b")));
}

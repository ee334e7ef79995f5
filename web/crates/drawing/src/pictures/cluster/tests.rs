//! Plays scripts, and checks what the picture and its description show.

mod pages;

use kafka_lab_model::ids::{Endpoint, Tick};
use kafka_lab_picture::cluster::{ClusterFrame, HOP_MS, RECORDS_MAX, ReplicaCounts};
use kafka_lab_play::live::LiveCluster;
use kafka_lab_sim::command::Script;

use super::buttons::buttons;
use super::layout::{Layout, grow};
use super::legibility::{assert_legible_at, contains};
use super::{changes, layers, picture};
use crate::paint::shape::{Ink, Shape};

const SIZES: [(f64, f64); 5] = [(320.0, 400.0), (390.0, 400.0), (700.0, 500.0), (820.0, 860.0), (1440.0, 600.0)];

const SHOP: &str = "version 3
    cluster brokers=3 racks=a,b,c default.replication.factor=3 offsets.topic.num.partitions=3
    delete-topic t1
    topic orders partitions=3
    wait 1s
    producer checkout acks=1
    consumer mailer-1 group.id=billing topic=orders
    consumer mailer-2 group.id=billing topic=orders
    wait 8s";
const TRAFFIC: &str = "traffic checkout topic=orders rate=5 keys=20\nwait 2s";
const LOSS: &str = "cut 1-2 both=true\ncut 1-3 both=true\nwait 3s\ncrash 1\nwait 11s";

fn play(parts: &[&str]) -> ClusterFrame {
    let parsed = Script::parse(&parts.join("\n"));
    assert_eq!(parsed.problems, []);
    let mut live = LiveCluster::start(&parsed.script, None);
    live.seek(Tick(parsed.script.duration_ms()));
    live.frame()
}

fn assert_legible(frame: &ClusterFrame) {
    assert_legible_at(frame, &[], &SIZES);
}

/// After `script`, both the picture and its description have `words`, and the picture has a mark of this class.
fn check(script: &str, words: &str, class: &str, caption: &str) {
    let frame = play(&[SHOP, TRAFFIC, script]);
    let svg = picture(&frame, 1440.0, 600.0);
    let (_, drawing) = svg.split_once('>').unwrap();
    assert!(frame.describe().contains(words), "{}", frame.describe());
    assert!(drawing.contains(words) && drawing.contains(class), "{words} or {class} isn't drawn");
    assert!(frame.caption.contains(caption), "{}", frame.caption);
    assert_legible(&frame);
}

#[test]
fn labels_and_buttons_never_overlap_or_clip() {
    for brokers in 1..=12 {
        let (name, clients) = if brokers % 2 == 0 { ("a-remarkably-long-name-for-it", 9) } else { ("a", 1) };
        let racks: Vec<_> = (0..brokers).map(|broker| format!("eu-west{}", broker % 3)).collect();
        let (racks, copies) = (racks.join(","), brokers.min(3));
        let mut script = format!(
            "version 2\ncluster brokers={brokers} controllers={} racks={racks} replication.factor={copies} \
             offsets.topic.num.partitions=1
             topic {name} partitions=47 replication.factor={copies}\nwait 200\n",
            1 + brokers % 5
        );
        for client in 0..clients {
            script += &format!("producer {name}-p{client}\nsend {name}-p{client} topic={name} count=5 keys=5\n");
            script += &format!("consumer {name}-c{client} group.id={name}-g{} topic={name} ", client % 3);
            script += "group.protocol=consumer\n";
        }
        let faults = format!("wait 300\ncut 1-k1 both=true\ncut {name}-p0-1 both=true\nfreeze {name}-c0");
        let mut frame = play(&[&script, &faults, &format!("crash {brokers}")]);
        assert_eq!(frame.state.brokers.iter().flat_map(|broker| &broker.replicas).count(), 48 * copies);
        assert_eq!(frame.state.clients().count(), 2 * clients);
        for partitions in [48, 36, 24, 16, 12, 8, 6, 4, 3, 2, 1] {
            for broker in &mut frame.state.brokers {
                broker.replicas.retain(|at| at.partition.topic.as_str() == "t1" || at.partition.index + 1 < partitions);
                broker.counts = ReplicaCounts { followers: broker.replicas.len(), ..ReplicaCounts::default() };
            }
            assert_legible(&frame);
        }
    }
}

#[test]
fn no_text_is_smaller_than_12_px_with_12_brokers_and_24_partitions() {
    let frame = play(&[
        "version 1\ncluster brokers=12 controllers=1 partitions=24 replication.factor=3\nproducer p1\nwait 200",
    ]);
    assert_legible(&frame);
    for (width, height) in SIZES {
        let layout = Layout::new(&frame.state, width, height);
        let inks = layers::still(&frame.state, &layout).into_iter().flat_map(|shape| shape.inks);
        let sizes = Vec::from_iter(
            inks.filter_map(|ink| if let Ink::Text(line) = ink { Some(line.style.size_px()) } else { None }),
        );
        assert!(layout.bounds.width <= width && sizes.len() > 12 && sizes.iter().all(|px| *px >= 12.0), "at {width}");
    }
}

#[test]
fn a_controller_is_called_that() {
    let drawn = |script| picture(&play(&[script]), 1440.0, 600.0).split_once('>').unwrap().1.to_owned();
    let [one, three] =
        ["version 1\ncluster brokers=1 controllers=1\ncut 1-k1", "version 1\ncluster brokers=1 controllers=3"]
            .map(drawn);
    assert!(one.contains(">controller<") && one.contains("reach controller<") && !one.contains(">k1<"));
    assert!(three.contains(">controller 3<"));
}

#[test]
fn copies_travel_outside_the_cards() {
    let mut frame = play(&[SHOP, TRAFFIC]);
    frame.transfers.retain(|it| matches!((it.from, it.to), (Endpoint::Broker(_), Endpoint::Broker(_))));
    for (width, height) in SIZES {
        let layout = Layout::new(&frame.state, width, height);
        let moving = layers::moving(&frame, frame.now, &layout, true);
        let copies: Vec<_> = moving.iter().filter(|shape| shape.key.as_str().starts_with("record/")).collect();
        let is_outside = |copy: &&Shape| layout.cards.iter().all(|card| !grow(card.bounds, -0.5).contains(copy.at));
        assert!(!copies.is_empty() && copies.iter().all(is_outside), "at {width}");
    }
}

#[test]
fn a_client_only_opens_up_for_a_backlog() {
    let member = |script| {
        let state = play(&[SHOP, TRAFFIC, script]).state;
        Layout::new(&state, 1440.0, 600.0).card(state.groups[0].members[0].node.entity).unwrap().clone()
    };
    let [calm, lagging] = ["wait 1s", "work mailer-1 ms=2000\nwait 5s"].map(member);
    assert!(calm.trend.is_none() && lagging.trend.is_some() && calm.bounds.height < lagging.bounds.height);
}

#[test]
fn a_healthy_cluster_says_so() {
    check("wait 8s", "3/3 in sync", "cv-leader", "every replica is in sync");
}

#[test]
fn a_crash_starts_a_countdown_that_ends_in_an_election() {
    check("crash 2\nwait 4s", "session expires in", "cv-crashed", "Broker 2 crashed. The controller won't react");
    check("crash 2\nwait 11s", "new leader", "cv-elected", "replacing broker 2");
}

#[test]
fn a_frozen_leader_does_not_know_that_it_was_replaced() {
    check("freeze 2\nwait 11s", "stale leader", "cv-frozen", "replacing broker 2");
}

#[test]
fn a_cut_link_leaves_followers_behind() {
    check("cut 1-2\nwait 4s", "behind", "wire cut", "Broker 1 can no longer reach broker 2.");
    check("cut 1-2\nwait 9s", "needs broker 2", "cv-missing", "can't commit until broker 2 catches up");
}

#[test]
fn a_crashed_member_keeps_its_session_while_its_partitions_go_unread() {
    check("crash mailer-1\nwait 3s", "unread", "session expires in", "It stays in its group");
}

#[test]
fn a_new_member_starts_a_rebalance() {
    check("consumer c3 group.id=billing topic=orders\nwait 100", "joining", "cv-rebalancing", "is rebalancing");
}

#[test]
fn lag_counts_the_records_that_a_group_has_not_read() {
    let stop = "traffic checkout rate=0\nwait 6s\nfreeze mailer-1\nfreeze mailer-2";
    check(&format!("{stop}\nsend checkout topic=orders count=17 keys=9\nwait 2s"), "lag 17", "cv-warning", "froze");
}

#[test]
fn unreplicated_records_are_lost_and_later_truncated() {
    check(LOSS, " lost", "cell-lost", "lost so far");
    check(
        &format!("{LOSS}\nheal 1-2 both=true\nheal 1-3 both=true\nstart 1\nwait 3s"),
        "truncated",
        "cv-tear",
        "dropping",
    );
}

#[test]
fn a_record_travels_to_the_leader_then_to_followers_then_to_a_consumer() {
    let mut frame = play(&[SHOP, "send checkout topic=orders key=ada\nwait 200"]);
    let start = frame.transfers[0].start;
    let hops = frame.transfers.iter().map(|hop| (matches!(hop.to, Endpoint::Broker(_)), hop.start.0 - start.0));
    assert_eq!(Vec::from_iter(hops), [(true, 0), (true, HOP_MS), (true, HOP_MS), (false, 2 * HOP_MS)]);

    let layout = Layout::new(&frame.state, 1440.0, 600.0);
    let mut x = |ms, motion| {
        frame.now = start.plus_ms(ms);
        layers::moving(&frame, frame.now, &layout, motion).last().unwrap().at.x
    };
    assert!(x(100, true) < x(500, true));
    assert_eq!(x(100, false), x(500, false));
    assert_eq!(play(&[SHOP, "send checkout topic=orders key=ada\nwait 3s"]).transfers, []);
}

#[test]
fn a_frame_only_has_the_end_of_a_long_log() {
    let frame = play(&[SHOP, "send checkout topic=orders count=900 keys=50\nwait 1s"]);
    let replicas = &frame.state.brokers[0].replicas;
    assert_eq!(replicas.iter().map(|row| row.log_end).sum::<i64>(), 900);
    assert!(replicas.iter().all(|row| row.tail.len() == usize::from(RECORDS_MAX)));
}

#[test]
fn moving_records_cover_no_text() {
    let mut frame = play(&[SHOP, TRAFFIC]);
    let start = frame.now;
    for (width, height) in SIZES {
        let layout = Layout::new(&frame.state, width, height);
        let still = layers::still(&frame.state, &layout);
        for ms in (0..HOP_MS).step_by(20) {
            frame.now = start.plus_ms(ms);
            let mut frame = frame.clone();
            frame.transfers.retain(|transfer| frame.now < transfer.start.plus_ms(HOP_MS));
            assert!(!frame.transfers.is_empty());
            for shape in layers::moving(&frame, frame.now, &layout, true) {
                let Ink::Rect { bounds, .. } = shape.inks[0] else { panic!("{shape:?}") };
                let mut texts = still.iter().flat_map(Shape::text_bounds);
                assert_eq!(texts.find(|(_, text)| text.overlaps(bounds.moved(shape.at))), None, "at {width}");
            }
        }
    }
}

#[test]
fn a_backlog_includes_polled_records_until_they_are_processed_and_leaves_a_trend() {
    let burst = "work mailer-1 ms=1000\nwork mailer-2 ms=1000\nsend checkout topic=orders count=9 key=ada";
    assert!(play(&[SHOP, burst, "wait 2500"]).describe().contains("to do 7 (up to 9 in the last 30 s)"));
    check(
        &format!("traffic checkout rate=0\n{burst}\nwait 15s"),
        "last 30 s",
        "cv-trend",
        "very partition has a leader",
    );
}

#[test]
fn a_small_window_turns_to_what_has_failed_or_arrived() {
    let [calm, crashed, grown] = ["", "crash mailer-2", "add-broker\nwait 500"].map(|it| play(&[SHOP, it]).state);
    assert_eq!(changes::trouble(None, &calm), None);
    assert_eq!(changes::trouble(Some(&calm), &crashed), Some(crashed.groups[0].members[1].node.entity));
    assert_eq!(changes::trouble(Some(&crashed), &crashed), None);
    let [old, new] = [&calm, &grown].map(|it| Layout::new(it, 390.0, 200.0));
    let added = grown.brokers.iter().find(|it| it.node.name == "broker 4").unwrap();
    assert_eq!(changes::arrival(&old, &new), changes::bounds_of(added.node.entity, &new));
}

#[test]
fn a_dead_brokers_logs_stay_as_they_were() {
    let records = |wait: &str| {
        let frame = play(&[SHOP, "traffic checkout topic=orders rate=40 keys=20\nwait 5s\ncrash 1", wait]);
        let (layout, broker) = (Layout::new(&frame.state, 1440.0, 600.0), &frame.state.brokers[0]);
        let rows = broker.replicas.iter().zip(&layout.card(broker.node.entity).unwrap().tiles);
        Vec::from_iter(
            rows.map(|(row, tile)| row.tail.iter().rfind(|it| tile.cell(it.offset).is_some()).map(|it| it.offset)),
        )
    };
    assert!(records("wait 1").iter().all(Option::is_some));
    assert_eq!(records("wait 20s"), records("wait 1"));
}

#[test]
fn a_frozen_replica_lines_up_with_its_leader() {
    let frame = play(&[SHOP, "traffic checkout topic=orders rate=40 keys=20\nwait 5s\nfreeze 1\nwait 15s"]);
    let layout = Layout::new(&frame.state, 1440.0, 600.0);
    let tiles = Vec::from_iter(layout.cards.iter().flat_map(|card| &card.tiles));
    assert_eq!((tiles.len(), tiles.iter().filter(|tile| tile.leads && tile.window.start > 0).count()), (9, 3));
    for leader in tiles.iter().filter(|tile| tile.leads) {
        assert!(tiles.iter().filter(|it| it.partition == leader.partition).all(|it| it.window == leader.window));
    }
}

#[test]
fn a_follower_stripes_what_it_does_not_know_to_be_committed() {
    let frame = play(&[SHOP, "crash 3\nsend checkout topic=orders partition=0\nwait 500"]);
    let stripes = |frame: &ClusterFrame| picture(frame, 1440.0, 600.0).matches("class=\"cell-box is-striped").count();
    assert_eq!(stripes(&frame) - stripes(&play(&[SHOP])), 2);
}

#[test]
fn a_row_shows_that_its_log_has_older_records() {
    let chevrons = |count: u8| {
        let frame = play(&[SHOP, &format!("send checkout topic=orders partition=0 count={count}\nwait 1s")]);
        picture(&frame, 1440.0, 600.0).matches("class=\"cv-older").count()
    };
    assert_eq!([2, 200].map(chevrons), [0, 3]);
}

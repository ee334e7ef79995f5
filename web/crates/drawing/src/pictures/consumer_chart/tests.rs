use std::collections::BTreeSet;

use kafka_lab_picture::cluster::Entity;
use kafka_lab_picture::consumer_chart::ConsumerChart;
use kafka_lab_sim::command::Script;
use kafka_lab_sim::timeline::Run;
use kafka_lab_sim::world::World;

use super::{ChartBox, ChartCard};
use crate::paint::shape::{Shape, collisions, grow, rect};

const SHOP: &str = "version 4\ncluster brokers=1 offsets.topic.replication.factor=1 offsets.topic.num.partitions=1\n\
                    topic orders partitions=3\nwait 200\nproducer checkout\n";
const RETRIES: &str = "service=cards retries=100 retry.backoff.ms=1000 retry.backoff.max.ms=8000";

/// Each member is a name and its handler's options.
fn play(members: &[(&str, &str)], work_ms: u32, then: &str) -> World {
    let member = |(name, options): &(&str, &str)| {
        format!(
            "consumer {name} group.id=shop topic=orders enable.auto.commit=false max.poll.interval.ms=10000 \
             work.ms={work_ms}\nprocess {name} {options}\n"
        )
    };
    let parsed = Script::parse(&format!("{SHOP}{}wait 7s\n{then}", members.iter().map(member).collect::<String>()));
    assert!(parsed.problems.is_empty(), "{:?}", parsed.problems);
    Run::play(&parsed.script).end().clone()
}

fn card(world: &World, subject: Entity, length_ms: i64, (width, height): (f64, f64)) -> ChartCard {
    let chart = ConsumerChart::latest(world, subject, length_ms, world.tick).expect("a chart");
    ChartCard::new(&chart, ChartBox { area: rect(0.0, 0.0, width, height), control_px: 100.0 })
}

fn billing(world: &World) -> Entity {
    Entity::Member(world.names().consumer("billing").expect("billing"))
}

fn group(world: &World) -> Entity {
    Entity::Group(world.names().group("shop").expect("a group"))
}

fn texts(card: &ChartCard) -> Vec<&str> {
    card.shapes.iter().flat_map(Shape::texts).collect()
}

#[test]
fn records_failures_and_waits_are_named_where_there_is_room() {
    let outage = "send checkout key=ada value=50\nwait 2s\nservice cards down\nsend checkout key=cy value=70\nwait 7s";
    let world = play(&[("billing", &format!("{RETRIES} retry.wait=pause"))], 800, outage);
    let card = card(&world, billing(&world), 10_000, (1_000.0, 300.0));
    for text in ["What billing has been doing", "ada", "cy", "waits 1 s", "waits 2 s", "paused", "now"] {
        assert!(texts(&card).iter().any(|it| it.contains(text)), "{text}: {:?}", texts(&card));
    }
    assert_eq!(card.shapes.iter().filter(|shape| shape.key.as_str().contains("/failure/")).count(), 3);
}

#[test]
fn no_label_covers_another_or_leaves_the_card() {
    let pausing = format!("{RETRIES} retry.wait=pause");
    let members = [("billing", RETRIES), ("a-member-with-a-rather-long-name", &*pausing), ("pool", "workers=3")];
    let trouble = "traffic checkout rate=3 keys=5 topic=orders\nwait 4s\nservice cards down ms=14s\nwait 8s\n\
                   freeze pool\nwait 3s\nthaw pool\nwait 5s\ncrash pool\nwait 4s";
    let world = play(&members, 400, trouble);
    let subjects = world.consumers.keys().map(|id| Entity::Member(*id)).chain([group(&world)]);
    for subject in subjects {
        for length_ms in [2_000, 10_000, 60_000, 600_000] {
            for size in [(288.0, 200.0), (358.0, 330.0), (608.0, 480.0), (940.0, 900.0)] {
                let card = card(&world, subject, length_ms, size);
                let labels: Vec<_> = card.shapes.iter().flat_map(Shape::text_bounds).collect();
                let place = format!("{subject:?} over {length_ms} ms in {size:?}");
                assert_eq!(collisions(&labels), Vec::<String>::new(), "{place}");
                let whole = grow(card.bounds, -1.0);
                assert!(labels.iter().all(|(_, area)| whole.union(*area) == whole), "{place}: {labels:?}");
                let keys: BTreeSet<_> = card.shapes.iter().map(|shape| &shape.key).collect();
                assert_eq!(keys.len(), card.shapes.len(), "{place}");
            }
        }
    }
}

#[test]
fn a_low_box_keeps_a_lane_for_each_member() {
    let world = play(&[("billing", ""), ("second", ""), ("third", "")], 100, "");
    let [roomy, low] = [900.0, 260.0].map(|height| card(&world, group(&world), 10_000, (358.0, height)));
    assert!(low.bounds.height <= 260.0 && texts(&roomy).contains(&"owns") && !texts(&low).contains(&"owns"));
    assert!(["billing", "second", "third"].iter().all(|name| texts(&low).contains(name)), "{:?}", texts(&low));
}

#[test]
fn a_thousand_spans_take_few_inks() {
    let world = play(&[("billing", "")], 10, "traffic checkout rate=20 keys=5 topic=orders\nwait 40s");
    let chart = ConsumerChart::latest(&world, billing(&world), 60_000, world.tick).expect("a chart");
    assert!(chart.members[0].lanes[0].spans.len() > 1_000);
    let card = card(&world, billing(&world), 60_000, (608.0, 480.0));
    let inks: usize = card.shapes.iter().map(|shape| shape.inks.len()).sum();
    assert!(inks < 40 && card.to_svg("").len() < 30_000, "{inks} inks, {} bytes", card.to_svg("").len());
}

//! No text in a close-up collides, and nothing leaves the picture.

use kafka_lab::cluster::LiveCluster;
use kafka_lab::ids::Tick;
use kafka_lab_sim::scenario::Scenario;
use kafka_lab_view::close_up::{CloseUp, Focus, Kind};

use super::fit;
use crate::drawing::stage::shape::{Bounds, Shape, grow};

pub(crate) fn assert_legible(close_up: &CloseUp) {
    for size in [(320.0, None), (390.0, None), (460.0, Some(560.0)), (920.0, Some(620.0)), (1_440.0, Some(520.0))] {
        let (drawing, context) = (fit(close_up, size), format!("at {size:?}:\n{}", close_up.describe()));
        let is_inside =
            |it: Bounds| it.x >= 0.0 && it.y >= 0.0 && it.right() <= drawing.width && it.bottom() <= drawing.height;
        assert!(drawing.width * drawing.scale <= size.0 + 0.5, "too wide {context}");
        let texts: Vec<_> = drawing.shapes.iter().flat_map(Shape::text_bounds).collect();
        for (index, (text, bounds)) in texts.iter().enumerate() {
            assert!(is_inside(*bounds), "`{text}` is clipped {context}");
            let hit = texts[..index].iter().find(|(_, other)| other.overlaps(grow(*bounds, -0.1)));
            assert_eq!(hit, None, "`{text}` collides {context}");
        }
        for (index, button) in drawing.buttons.iter().enumerate() {
            let is_free = drawing.buttons[..index].iter().all(|it| !it.bounds.overlaps(grow(button.bounds, -0.1)));
            assert!(is_free && is_inside(button.bounds) && button.bounds.height >= 24.0, "{button:?} {context}");
        }
        for (index, shape) in drawing.shapes.iter().enumerate() {
            assert!(drawing.shapes[..index].iter().all(|it| it.key != shape.key), "two of {} {context}", shape.key);
        }
    }
}

#[test]
fn the_starting_points_stay_legible_from_an_empty_cluster_through_a_failover() {
    for (kind, script) in [
        (Kind::Queue, include_str!("../../../content/sandbox-share-group.lab")),
        (Kind::Tiers, include_str!("../../../content/sandbox-tiered-storage.lab")),
        (Kind::Zones, include_str!("../../../content/sandbox-follower-reads.lab")),
    ] {
        let script =
            script.replace("cluster", "cluster offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1");
        let scenario = Scenario::parse(&format!("{script}wait 5s\ncrash 1\nwait 12s")).scenario;
        let mut live = LiveCluster::start(&scenario, None);
        for ms in (0..scenario.duration_ms()).step_by(1_300) {
            live.seek(Tick(ms));
            assert_legible(&live.close_up(Focus { kind, partition: None, group: None }));
        }
    }
}

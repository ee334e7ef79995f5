//! In a large cluster, each broker's replicas as one bar. All bars have the same scale.

use kafka_lab_picture::cluster::{ClusterState, Health};

use crate::paint::path::Path;
use crate::paint::shape::{Bounds, Shape};
use crate::pictures::cluster::layout::Layout;

const PITCH_MAX: f64 = 24.0;
/// Replicas that are any narrower merge.
const PITCH_MIN: f64 = 4.0;

pub(super) fn bars(state: &ClusterState, layout: &Layout) -> Vec<Shape> {
    let most = state.brokers.iter().map(|broker| broker.counts.total()).fold(1, usize::max);
    let shapes = state.brokers.iter().filter_map(|broker| {
        let (card, counts) = (layout.card(broker.node.entity)?, broker.counts);
        let bar = card.bar?;
        let (pitch, mut x) = ((bar.width / most as f64).min(PITCH_MAX), bar.x);
        let class = if broker.node.health == Health::Up { "cv-bar" } else { "cv-bar cv-bar-down" };
        let mut shape = Shape::new(format!("bar/{}", broker.node.name), card.origin(), class);
        for (count, class) in [
            (counts.healthy_leaders, "cv-notice"),
            (counts.under_replicated_leaders, "cv-warning"),
            (counts.followers, "cv-notice cv-pale"),
            (counts.out_of_sync, "cv-warning cv-pale"),
            (counts.offline, "cv-danger"),
        ] {
            shape = shape.rect(Bounds { x, width: count as f64 * pitch, ..bar }, 0.0, class);
            x += count as f64 * pitch;
        }
        let gap = |index| Path::at(bar.x + index as f64 * pitch, bar.y).vertical_to(bar.bottom());
        Some(shape.path((1..counts.total()).filter(|_| pitch >= PITCH_MIN).map(gap).collect::<Path>(), "cv-bar-gaps"))
    });
    shapes.collect()
}

//! The strip on the left of every broker, where copies travel from leaders to followers.

use kafka_lab_model::ids::PartitionId;
use kafka_lab_view::cluster::ClusterState;

use super::Card;
use crate::paint::shape::{Point, point};

const PITCH: f64 = 11.0;
/// Each rail needs this much of a broker's width. With less, all partitions share one.
const BROKER_PX_PER_RAIL: f64 = 90.0;

#[derive(Debug, Default)]
pub(crate) struct Rails {
    /// The partition of each rail. Any other partition uses the first.
    partitions: Vec<PartitionId>,
}

impl Rails {
    pub(super) fn new(state: &ClusterState, broker_width: f64) -> Self {
        let (mut seen, mut partitions) = (Vec::new(), Vec::new());
        for row in state.brokers.iter().flat_map(|broker| &broker.replicas) {
            match (seen.binary_search(&row.partition), partitions.binary_search(&row.partition)) {
                (Err(index), _) => seen.insert(index, row.partition),
                (Ok(_), Err(index)) => partitions.insert(index, row.partition),
                (Ok(_), Ok(_)) => {}
            }
        }
        if broker_width < 420.0 || partitions.len() as f64 * BROKER_PX_PER_RAIL > broker_width {
            partitions.truncate(1);
        }
        Rails { partitions }
    }

    pub(crate) fn width(&self) -> f64 {
        if self.partitions.is_empty() { 0.0 } else { self.partitions.len() as f64 * PITCH + 3.0 }
    }

    /// Where a broker's replica joins its rail.
    pub(crate) fn junction(&self, broker: &Card, partition: PartitionId) -> Point {
        let rail = self.partitions.binary_search(&partition).unwrap_or(0);
        point(broker.bounds.x + (12.0 + rail as f64 * PITCH).min(self.width()), broker.level(Some(partition)))
    }
}

//! The strip to the left of the brokers, where copies travel from leaders to followers.

use kafka_lab_model::ids::PartitionId;
use kafka_lab_picture::cluster::ClusterState;

use crate::kit::wire::Route;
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
    /// Beside brokers that have this width to share with it.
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

    /// One for all partitions.
    pub(super) fn shared(state: &ClusterState) -> Self {
        Rails::new(state, 0.0)
    }

    pub(crate) fn width(&self) -> f64 {
        self.partitions.len() as f64 * PITCH
    }

    /// Where the stub from a replica's port joins its rail.
    pub(crate) fn junction(&self, port: Point, partition: PartitionId) -> Point {
        let rail = self.partitions.binary_search(&partition).unwrap_or(0);
        point(port.x - (rail + 1) as f64 * PITCH, port.y)
    }

    pub(crate) fn route(&self, from: Point, to: Point, partition: PartitionId) -> Route {
        Route::new(from, &[from, to].map(|port| self.junction(port, partition)), to, 8.0)
    }
}

//! The ways that records take through a toy's close-up.

use kafka_lab_model::ids::{BrokerId, Endpoint, PartitionId};
use kafka_lab_picture::cluster::{Health, KeyColours};
use kafka_lab_picture::frame::FlyingMessage;

use super::drawing::Drawing;
use crate::kit::trip::{Lane, Trip};
use crate::kit::wire::Route;
use crate::paint::shape::{Bounds, Point, point};

/// The side of a record on a wire, and at a port.
const RECORD_PX: f64 = 22.0;
const SMALL_PX: f64 = 12.0;

/// Who writes a partition's records to its leader, or fetches them from there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Client {
    Node(Endpoint),
    AnyProducer,
}

#[derive(Clone, Debug)]
pub(super) struct Way {
    client: Client,
    partition: PartitionId,
    /// In the direction in which records travel. Replies go back along it.
    wire: Route,
    /// Instead of the usual one to its log's [`Landing`].
    lane: Option<Lane>,
}

/// Where a log's next record goes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Landing {
    pub partition: Option<PartitionId>,
    /// `None` if the picture has one copy of the log.
    pub holder: Option<BrokerId>,
    /// The area of its records.
    pub log: Bounds,
    pub slot: Bounds,
}

impl Landing {
    pub(super) fn moved(self, by: Point) -> Landing {
        Landing { log: self.log.moved(by), slot: self.slot.moved(by), ..self }
    }

    /// It runs above the records. A full log has to scroll, so the lane ends at its last slot.
    fn lane(self, entrance: Point) -> Lane {
        let gap = SMALL_PX / 2.0 + 1.0;
        let slot = Bounds { x: self.slot.x.min(self.log.right() - self.slot.width), ..self.slot };
        let spine_x = if entrance.x < self.log.x { (self.log.x - gap).max(entrance.x) } else { entrance.x };
        Lane { spine_x, ..lane(entrance, self.log.y - gap, slot.center()) }
    }
}

impl Way {
    pub(super) fn moved(self, by: Point) -> Way {
        Way { wire: self.wire.moved(by), lane: self.lane.map(|lane| lane.moved(by)), ..self }
    }

    fn carries(&self, message: &FlyingMessage) -> bool {
        let ends = [message.id.from, message.id.to];
        let client = if matches!(ends[0], Endpoint::Producer(_)) { ends[0] } else { ends[1] };
        let is_its_client = match self.client {
            Client::Node(node) => node == client,
            Client::AnyProducer => matches!(client, Endpoint::Producer(_)),
        };
        is_its_client && message.lane == Some(self.partition)
    }
}

/// A lane that leads along this height to a slot.
pub(super) fn lane(entrance: Point, y: f64, slot: Point) -> Lane {
    Lane { entrance, spine_x: entrance.x, y, slot, window: f64::NEG_INFINITY..f64::INFINITY }
}

impl Drawing {
    pub(super) fn is_flowing(&self) -> bool {
        self.toy.is_some()
    }

    pub(super) fn add_way(&mut self, client: Client, partition: Option<PartitionId>, wire: Route, lane: Option<Lane>) {
        if let Some(partition) = partition.filter(|_| self.is_flowing()) {
            self.ways.push(Way { client, partition, wire, lane });
        }
    }

    /// `None` if the picture has no way for it.
    pub(super) fn trip(&self, message: &FlyingMessage) -> Option<Trip> {
        let way = self.ways.iter().find(|way| way.carries(message))?;
        let is_reply = message.records.is_empty();
        let lands = !is_reply && self.wiring.health(message.id.to) == Health::Up;
        let is_its_log = |landing: &&Landing| {
            let is_at = |holder: BrokerId| message.id.to == holder.into();
            landing.partition == message.lane
                && landing.holder.map_or(matches!(message.id.to, Endpoint::Broker(_)), is_at)
        };
        let usual_lane = self.landings.iter().find(is_its_log).map(|landing| landing.lane(way.wire.ends()[1]));
        Some(Trip {
            message: message.clone(),
            class: "message",
            wire: if is_reply { way.wire.clone().reversed() } else { way.wire.clone() },
            lane: way.lane.clone().or(usual_lane).filter(|_| lands),
            meets_cut: message.meets_cut(&self.wiring.faulty),
            size: point(RECORD_PX, RECORD_PX),
            small_px: SMALL_PX,
            is_steady: true,
            draws_lane: true,
            colours: KeyColours::default(),
        })
    }
}

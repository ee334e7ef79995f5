//! A partition's replicas and clients by zone, and the records that travel between them.

use kafka_lab_sim::features::ZoneBytes;

use super::{Body, Scene, consumers, size};
use crate::cluster::{KeyHash, Tone, Transfer, records_from, zone_label};
use crate::command::Link;
use crate::ids::{BrokerId, Endpoint, Offset, Rack};
use crate::queries::{live_position, read_source};
use crate::world::Process;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Zones {
    pub zones: Vec<Zone>,
    pub flows: Vec<Flow>,
    pub transfers: Vec<Transfer>,
    /// In the whole cluster.
    pub crossed: ZoneBytes,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Zone {
    pub rack: Option<Rack>,
    pub residents: Vec<Resident>,
}

impl Zone {
    #[must_use]
    pub fn name(&self) -> String {
        self.rack.map_or_else(|| "no zone".into(), zone_label)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resident {
    pub id: Endpoint,
    pub body: Body,
    pub tail: Option<Tail>,
}

/// The newest records that a broker has, or that a consumer has read. All tails start at the same offset,
/// except that a dead broker's stays as it was.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tail {
    pub first: i64,
    pub records: Vec<(i64, Option<KeyHash>)>,
    /// A broker's own high watermark, or a consumer's position.
    pub mark: i64,
}

impl Tail {
    pub const SLOTS: i64 = 6;
}

/// A route that records take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flow {
    pub link: Link,
    /// `None` if either end has no zone.
    pub crosses: Option<bool>,
    pub is_broken: bool,
}

impl Scene<'_> {
    pub(super) fn zones(self) -> Zones {
        let (world, view) = (self.world, self.view);
        let (mut residents, mut flows) = (Vec::new(), Vec::new());
        for producer in world.producers.values().filter(|it| !it.is_closed()) {
            let id = Endpoint::from(producer.id);
            if producer.traffic().is_none_or(|traffic| traffic.to.topic == view.id.topic) {
                residents.push(Resident { id, body: self.body(id).saying("writes", Tone::Quiet), tail: None });
                // A producer whose metadata is stale finds the leader with its next write.
                let leader = self.leader().or_else(|| view.leader_known(id)?.leader);
                flows.extend(leader.map(|leader| self.flow(id, leader.into())));
            }
        }
        for &id in self.replicas() {
            residents.push(Resident { id: id.into(), body: self.broker(id), tail: self.tail(id, None) });
            flows.extend(self.leader().filter(|leader| *leader != id).map(|it| self.flow(it.into(), id.into())));
        }
        let unused = self.shown_brokers().filter(|id| !self.replicas().contains(id));
        residents.extend(unused.map(|id| Resident { id: id.into(), body: self.broker(id), tail: None }));
        for id in consumers(view).map(|consumer| consumer.id) {
            let source = read_source(view, id);
            let flow = source.map(|broker| self.flow(broker.into(), id.into()));
            let (status, tone) = match flow.map(|it| it.crosses) {
                Some(Some(true)) => ("cross-zone", Tone::Warning),
                Some(Some(false)) => ("same zone", Tone::Quiet),
                Some(None) => ("reads", Tone::Quiet),
                None => ("not reading", Tone::Quiet),
            };
            let position = live_position(view, id);
            let tail = position.and_then(|_| self.tail(self.leader().or(source)?, position));
            residents.push(Resident { id: id.into(), body: self.body(id).saying(status, tone), tail });
            flows.extend(flow);
        }
        let mut zones: Vec<Zone> = Vec::new();
        for resident in residents {
            let rack = world.zone_of(resident.id);
            match zones.binary_search_by_key(&rack, |zone| zone.rack) {
                Ok(index) => zones[index].residents.push(resident),
                Err(index) => zones.insert(index, Zone { rack, residents: vec![resident] }),
            }
        }
        let mut transfers = self.fold.activity.transfers(self.now);
        transfers.retain(|it| it.partition == view.id && !it.dropped);
        Zones { zones, flows, transfers, crossed: world.features().map(|it| it.cross_zone).unwrap_or_default() }
    }

    fn flow(self, from: Endpoint, to: Endpoint) -> Flow {
        let (world, link) = (self.world, Link { from, to });
        let is_blocked = |link: &Link| world.network.cut.contains_key(link) || world.network.held.contains_key(link);
        let is_down = [from, to].into_iter().any(|end| world.process(end) != Process::Up);
        let crosses = world.zone_of(from).zip(world.zone_of(to)).map(|(here, there)| here != there);
        Flow { link, crosses, is_broken: is_down || [link, link.back()].iter().any(is_blocked) }
    }

    fn tail(self, broker: BrokerId, position: Option<Offset>) -> Option<Tail> {
        let replicas = &self.view.state.replicas;
        let replica = replicas.get(&broker)?;
        let is_down = position.is_none() && matches!(self.world.process(broker.into()), Process::Down { .. });
        let end = if is_down { replica.log.log_end() } else { replicas.values().map(|it| it.log.log_end()).max()? };
        let first = (end.0 - Tail::SLOTS).max(0);
        let records = records_from(&replica.log, Offset(first)).map(|(_, it)| (it.offset.0, KeyHash::of(it)));
        let records = records.filter(|(offset, _)| position.is_none_or(|end| *offset < end.0)).collect();
        Some(Tail { first, records, mark: position.unwrap_or(replica.high_watermark).0 })
    }
}

impl Zones {
    pub const METERS_LABEL: &'static str = "Bytes across zones";

    #[must_use]
    pub fn meters(&self) -> [(&'static str, u64); 3] {
        [("reads", self.crossed.consume), ("replication", self.crossed.replication), ("writes", self.crossed.produce)]
    }

    pub(super) fn caption(&self) -> String {
        let reads = || self.flows.iter().filter(|it| matches!(it.link.to, Endpoint::Consumer(_)) && !it.is_broken);
        match reads().filter(|it| it.crosses == Some(true)).count() {
            0 if reads().next().is_none() => "No consumer is reading.".into(),
            0 if reads().any(|it| it.crosses.is_none()) => "A client without a zone isn't counted.".into(),
            0 => "No consumer reads from another zone.".into(),
            1 => "One consumer reads from another zone.".into(),
            several => format!("{several} consumers read from another zone."),
        }
    }

    pub(super) fn describe(&self) -> Vec<String> {
        let all = || self.zones.iter().flat_map(|zone| zone.residents.iter().map(move |it| (zone, it)));
        let residents = all().map(|(zone, Resident { id, body, tail })| {
            let mark = if matches!(id, Endpoint::Broker(_)) { "high watermark" } else { "position" };
            let flow = self.flows.iter().find(|it| it.link.to == *id && matches!(it.link.from, Endpoint::Broker(_)));
            let source = flow.and_then(|flow| all().find(|(_, it)| it.id == flow.link.from));
            let details = [
                Some(format!("in {}", zone.name())),
                source.map(|(_, it)| format!("fetches from {}", it.body.name)),
                tail.as_ref().map(|tail| format!("{mark} {}", tail.mark)),
            ];
            body.describe(details.into_iter().flatten())
        });
        let meters = self.meters().map(|(name, bytes)| format!("{name} {}", size(bytes)));
        residents.chain([format!("{}: {}.", Self::METERS_LABEL, meters.join(", "))]).collect()
    }
}

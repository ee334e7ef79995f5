//! What one's own design needs besides its topics, to get through an outage: the exported cluster's internal topics, a
//! majority of its controllers, and no luck in where Kafka puts the copies.

use super::Finding;
use super::plan::{Plan, Task};
use crate::design::attack::{Failure, capacity};
use crate::design::configuration::{internal_min_isr, internal_replicas};
use crate::design::{Cluster, Knob, Outage};
use crate::topology::{NodeId, Parameter, Setting};
use crate::words::count;

/// The fewest of a partition's copies that survive, wherever Kafka may put them.
fn copies_left(cluster: &Cluster, copies: u8, outage: Outage) -> usize {
    let in_zone = |zone: &&str| cluster.brokers.iter().filter(|broker| broker.zone == *zone).count();
    let (sizes, copies) = (Vec::from_iter(cluster.zones().iter().map(in_zone)), usize::from(copies));
    let lost = match outage {
        Outage::Broker => 1,
        // It takes one broker from each zone in turn, and skips a zone that has none left.
        Outage::Zone if cluster.rack_aware => (1..copies)
            .find(|turns| sizes.iter().map(|size| size.min(turns)).sum::<usize>() >= copies)
            .unwrap_or(copies),
        Outage::Zone => sizes.into_iter().max().unwrap_or(0),
    };
    copies.saturating_sub(lost)
}

impl Plan<'_> {
    pub(super) fn cluster_outage(&self, outage: Outage) -> Vec<Task> {
        let findings = [self.unlucky_topic(outage), Some(self.internal_topics(outage)), self.controllers(outage)];
        findings.into_iter().flatten().filter(|_| self.system.context.is_open()).map(Task::from).collect()
    }

    fn unlucky_topic(&self, outage: Outage) -> Option<Finding> {
        let cluster = &self.system.topology.cluster;
        self.system.hops().filter(|_| outage == Outage::Zone && !cluster.rack_aware).find_map(|(index, hop)| {
            let topic = Some(&hop.design.topic).filter(|topic| topic.assignment.is_empty())?;
            let (left, needed) = (copies_left(cluster, topic.replication_factor, outage), topic.needs_in_sync());
            let says = format!(
                "Kafka doesn't know the zones, so a partition of {} may be left with {}, and it needs {needed}.",
                topic.name,
                count(left, "copy")
            );
            let found = self.system.broken(
                Failure::TooFewInSync,
                (NodeId::Cluster, Some(Setting::Knob(Knob::RackAware))),
                says,
            );
            (left < needed.into()).then(|| found.pinned(NodeId::Topic(index), "nothing gets through"))
        })
    }

    fn internal_topics(&self, outage: Outage) -> Finding {
        let design = self.system.topology.project(NodeId::Cluster);
        let (cluster, needed) = (&design.cluster, usize::from(internal_min_isr(&design)));
        let left = copies_left(cluster, internal_replicas(cluster), outage);
        let says =
            format!("The internal topics, such as __consumer_offsets, keep {} and need {needed}.", count(left, "copy"));
        let knob = match outage {
            _ if left >= needed => return Finding::new(capacity::calculated(&says)),
            Outage::Zone if cluster.zones().len() < 3 => Knob::Zones,
            Outage::Zone => Knob::RackAware,
            Outage::Broker => Knob::Brokers,
        };
        let says = format!("{says} So groups can't commit, and stop reading.");
        self.system
            .broken(Failure::TooFewInSync, (NodeId::Cluster, Some(Setting::Knob(knob))), says)
            .pinned(NodeId::Cluster, "no group can commit")
    }

    fn controllers(&self, outage: Outage) -> Option<Finding> {
        let [first, second, third] = self.system.topology.controller_zones(&self.system.context);
        let zone = first.filter(|_| outage == Outage::Zone)?;
        if first != third {
            return Some(Finding::new(crate::design::attack::Finding::kept(
                "Two of the three controllers are left.".to_owned(),
            )));
        }
        let setting =
            if first == second { Setting::Knob(Knob::Zones) } else { Setting::Parameter(Parameter::Controllers) };
        let says = format!(
            "Zone {zone} has the majority of the controllers. Without it, nobody can choose new leaders. \
             They need three sites."
        );
        Some(
            self.system
                .broken(Failure::NoCopyLeft, (NodeId::Cluster, Some(setting)), says)
                .pinned(NodeId::Cluster, "no controller is active"),
        )
    }
}

//! The released sizing and decision record, which are about one topic and count whole records a second. They convert
//! and call the canvas's.

use crate::design::{Design, Figure, Group, Hop, Placement, Promise, TradeOff, Verdict, Workload, decision};
use crate::topology::{Context, System, Topology};

/// One page to take away.
#[derive(Clone, Copy, Debug)]
pub struct DecisionRecord<'a> {
    pub title: &'a str,
    pub lead: &'a str,
    pub sizing: &'a Sizing,
    pub verdicts: &'a [(Promise, Verdict)],
    /// Questions, and the author's answers.
    pub answers: &'a [(String, String)],
    /// The address that opens the design.
    pub link: &'a str,
}

impl DecisionRecord<'_> {
    /// The picture is a Mermaid diagram, which code hosts and wikis draw.
    #[must_use]
    pub fn markdown(&self) -> String {
        let DecisionRecord { title, lead, sizing, verdicts, answers, link } = *self;
        let context = Context::new(sizing.workload.clone());
        let system = &System::new(Topology::from_design(&sizing.design, &context), context);
        crate::topology::DecisionRecord {
            title,
            lead,
            system,
            verdicts,
            decision: None,
            neighbours: &[],
            answers,
            link,
        }
        .markdown()
    }
}

/// A design under a workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sizing {
    pub design: Design,
    pub workload: Workload,
    pub placement: Placement,
    /// Each partition's share of the records.
    pub shares: Vec<u64>,
}

impl Sizing {
    #[must_use]
    pub fn new(design: Design, workload: Workload) -> Sizing {
        let Hop { design, workload, placement, shares, .. } = Hop::new(design, workload);
        Sizing { design, workload, placement, shares }
    }

    pub(crate) fn hop(&self) -> Hop {
        let Sizing { design, workload, placement, shares } = self.clone();
        Hop::placed(design, workload, placement, shares)
    }

    /// Records a second that one consumer of this group can process.
    #[must_use]
    pub fn consumer_speed(&self, group: &Group) -> u64 {
        self.hop().consumer_speed(group).times(1).max(1)
    }

    /// Records a second for its busiest consumer at the peak, in the worst assignment.
    #[must_use]
    pub fn consumer_load(&self, group: &Group) -> u64 {
        self.hop().consumer_load(group).rounded()
    }

    /// By how many records a second that consumer falls behind.
    #[must_use]
    pub fn lag_growth(&self, group: &Group) -> u64 {
        self.consumer_load(group).saturating_sub(self.consumer_speed(group))
    }
}

macro_rules! forward {
    ($($(#[$doc:meta])* $name:ident($($argument:ident: $type:ty),*) -> $result:ty;)*) => {
        impl Sizing {$(
            $(#[$doc])*
            #[must_use]
            pub fn $name(&self, $($argument: $type),*) -> $result {
                self.hop().$name($($argument),*)
            }
        )*}
    };
}

forward! {
    /// The share of the fullest partition.
    fullest() -> u64;
    /// How many partitions get any records: more consumers than that have nothing to do.
    partitions_in_use() -> usize;
    /// Records in a batch, in hundredths: the first, and those that arrive for it within `linger.ms`, until it is full.
    batch_hundredths() -> u64;
    /// The bytes of one record on the network and on disk, with its part of the batch's header.
    stored_bytes() -> u64;
    /// The size of one copy of the topic; none if it grows without end.
    topic_bytes() -> Option<u64>;
    /// On the fullest broker. Only whole segments are deleted, so each replica has up to one more.
    disk_bytes() -> Option<u64>;
    /// Bytes a second through the busiest broker at the peak, in its busier direction.
    network() -> u64;
    /// The same while the broker is replaced whose loss hurts most.
    network_degraded() -> u64;
    /// How long an empty broker takes to copy what a lost one had, under average traffic; none if it never does.
    recovery_ms() -> Option<u64>;
    /// How long a crashed broker's partitions have no leader; none if they have to wait for that broker.
    failover_ms() -> Option<u64>;
    /// Dollars a month: for brokers, for consumers, and for replication between zones.
    costs() -> [u64; 3];
    cost() -> u64;
    /// The fewest copies that a record has when its producer takes it as sent.
    copies_at_least() -> u8;
    /// How many brokers can be down while every partition is written and read.
    brokers_to_spare() -> u8;
    /// Whether every partition is written and read while any one zone is down.
    can_spare_a_zone() -> bool;
    /// With acks=0 a producer hears of no failure, so it never retries.
    retries_duplicate() -> bool;
    retries_reorder() -> bool;
    /// How often a record takes effect in this group's sink.
    delivery(group: &Group) -> &'static str;
    /// A rule of thumb for one message, one way.
    hop_ms() -> u64;
    /// How long the first record of a batch waits for its acknowledgement, with so many replicas in sync.
    latency_ms(in_sync: u8) -> u64;
    /// Always the same ones in the same order, for one set of groups.
    figures() -> Vec<Figure>;
}

/// Questions about what this design has traded for what.
#[must_use]
pub fn trade_offs(sizing: &Sizing, verdicts: &[(Promise, Verdict)]) -> Vec<TradeOff> {
    decision::trade_offs(&sizing.hop(), verdicts)
}

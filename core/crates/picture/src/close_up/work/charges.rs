//! What the service has charged lately, in the order in which it did so.

use kafka_lab_sim::application::{CallEffect, HandlerEvent};

use super::Order;
use crate::close_up::Scene;
use crate::event::{ConsumerEvent, Event, EventKind};
use crate::goal::orders::{OrderBook, OrderEntry};
use crate::ids::{Offset, PartitionId};

const CHARGES_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charge {
    /// The input's copy.
    pub order: Order,
    /// From 1, among the charges of this order.
    pub number: u32,
    pub fault: Option<ChargeFault>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChargeFault {
    Repeated,
    /// A later order of the same customer was charged before it.
    Overtaken,
}

/// The record for which this event has charged a card.
fn charged_record(event: &Event) -> Option<(PartitionId, Offset)> {
    let EventKind::Consumer(_, ConsumerEvent::Handler(detail)) = &event.kind else { return None };
    let (HandlerEvent::Processed { offset, call: Some(call), .. } | HandlerEvent::CallFailed { offset, call }) =
        **detail
    else {
        return None;
    };
    if call.effect? == CallEffect::Deduplicated {
        return None;
    }
    Some((event.partition.unwrap_or(PartitionId::FIRST), offset))
}

impl Scene<'_> {
    pub(super) fn charges(self, book: &OrderBook<'_>) -> Vec<Charge> {
        let records = self.events.iter().rev().filter_map(|event| charged_record(event));
        let told = records.filter_map(|(partition, offset)| book.original(book.entry_at(partition, offset)?.origin));
        // A live run has forgotten its older events, so those charges follow in the order of the log.
        let times = |entry: &OrderEntry<'_>| book.times_charged(entry.origin);
        let untold = book.input.entries.iter().rev().flat_map(|it| std::iter::repeat_n(it, times(it) as usize));
        let mut charges: Vec<Charge> = Vec::new();
        for entry in told.chain(untold) {
            let later = charges.iter().filter(|charge| charge.order.origin == entry.origin).count();
            let number = times(entry).saturating_sub(later as u32);
            if number > 0 {
                charges.insert(0, Charge { order: self.order(book, entry), number, fault: None });
            }
            if charges.len() == CHARGES_MAX {
                break;
            }
        }
        for index in 0..charges.len() {
            let Charge { order, number, .. } = &charges[index];
            let overtakes = |earlier: &Charge| earlier.order.key == order.key && earlier.order.offset > order.offset;
            if *number > 1 {
                charges[index].fault = Some(ChargeFault::Repeated);
            } else if charges[..index].iter().any(overtakes) {
                charges[index].fault = Some(ChargeFault::Overtaken);
            }
        }
        charges
    }
}

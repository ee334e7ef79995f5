//! A producer's timers.

use super::{Due, Soonest};
use crate::world::{Producer, World};

impl World {
    pub(super) fn due_at_producer(&self, producer: &Producer, soonest: &mut Soonest) {
        if producer.ended {
            return;
        }
        let id = producer.id;
        self.due_metadata(id.into(), soonest);
        soonest.offer_if(self.application_due(producer), Due::ProducerCall(id));
        soonest.offer_if(self.relay_due(producer), Due::Relay(id));
        if let Some(transacting) = &producer.transacting {
            soonest.offer_time_out(transacting.asking.asked());
            soonest.offer_if(self.transaction_request_due(producer), Due::Transacting(id));
            soonest.offer_if(producer.application.call_deadline, Due::MaxBlock(id));
        } else if producer.needs_producer_id() && self.producer_id_issuer().is_some() {
            soonest.offer(self.tick, Due::InitProducerId(id));
        }
        self.due_batches(producer, soonest);
    }

    fn due_batches(&self, producer: &Producer, soonest: &mut Soonest) {
        let (id, accumulator) = (producer.id, &producer.accumulator);
        let Some((expires_at, oldest)) = accumulator.next_expiry() else { return };
        soonest.offer_in(oldest, expires_at, Due::DeliveryOver(id));
        for (request, in_flight) in accumulator.in_flight.iter() {
            if let Some(partition) = in_flight.partitions.first() {
                soonest.offer_in(*partition, in_flight.timeout_at, Due::TimeOut(*request));
            }
        }
        for (route, partitions) in accumulator.routes() {
            if let Some(&(at, partition)) = partitions.first()
                && producer.may_drain()
                && self.can_send_more(producer, route.leader)
            {
                if route.is_retry {
                    soonest.offer_in(partition, at, Due::SendAgain(id));
                } else {
                    soonest.offer_in(
                        partition,
                        if producer.is_buffer_exhausted() { self.tick } else { at },
                        Due::Linger(id),
                    );
                }
            }
        }
    }
}

//! A producer's timers.

use super::{Due, Soonest};
use crate::ids::{BrokerId, ProducerIndex};
use crate::world::{Producer, World};

impl World {
    pub(super) fn due_at_producer(&self, producer: &Producer, soonest: &mut Soonest) {
        self.due_metadata(producer.id.into(), soonest);
        if let Some(transacting) = producer.transacting.as_ref() {
            soonest.offer_time_out(transacting.asking.asked());
            soonest.offer_if(self.transacting_due(producer.id), Due::Transacting(producer.id));
        }
    }

    /// Whether a producer has to wait before it sends more to this broker.
    pub(super) fn is_crowded(&self, id: ProducerIndex, to: BrokerId) -> bool {
        let Some(settings) = self.producer_settings(id) else { return false };
        let most = usize::try_from(settings.max_in_flight).unwrap_or(usize::MAX);
        !self.may_send_batches(id) || self.in_flight(id).get(&to).is_some_and(|waiting| *waiting >= most)
    }
}

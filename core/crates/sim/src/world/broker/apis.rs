//! The entry to a broker's request handlers, whoever sent the request (Kafka: `KafkaApis.handle`).

use super::read::PartitionData;
use crate::ids::BrokerId;
use crate::state::{Body, Message};
use crate::world::Acting;
use crate::world::handlers;

impl Acting<'_> {
    pub(in crate::world) fn handle_request(&mut self, broker: BrokerId, message: &Message) {
        let fields = message.fields();
        let (request, Some((_, first))) = (message.id, message.parts().next()) else { return };
        match first {
            Body::Metadata => self.metadata_for_client(broker, request),
            Body::Produce { .. } => self.handle_produce(broker, message),
            Body::Fetch { .. } => {
                let fetches =
                    message.parts().filter_map(|(partition, body)| Some((partition, PartitionData::of(body)?)));
                self.handle_fetch(broker, request, &fetches.collect::<Vec<_>>());
            }
            Body::OffsetForLeaderEpoch { .. } => self.handle_offset_for_leader_epoch(broker, message),
            Body::OffsetCommit { who, .. } => self.handle_offset_commit(broker, request, who.as_deref(), fields),
            Body::TxnOffsetCommit { said, .. } => self.handle_txn_offset_commit(broker, request, said, fields),
            Body::ShareAcknowledge { .. } => (handlers::features().answer_acknowledgement)(self, broker, message),
            Body::Group { group, said } => self.group_asked(broker, request, *group, said),
            Body::Transaction { id, said } => self.transaction_asked(broker, request, *id, said),
            Body::WriteTxnMarkers { marker, coordinator_epoch, .. } => {
                self.marker_asked(broker, request, *marker, *coordinator_epoch);
            }
            _ => {}
        }
    }
}

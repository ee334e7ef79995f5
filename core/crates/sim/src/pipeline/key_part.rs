//! What each value contributes to the search key.

use crate::fingerprint::Fingerprint;
use crate::ids::{Endpoint, Offset, PartitionId, ProducerIdAndEpoch, RecordId};
use crate::rules::verification::Verification;
use crate::state::TxnOffsets;
use crate::transactions::TransactionRequest;

/// Unlike a derived hash, this leaves out fields that can't affect the search, so that equivalent states merge.
pub(super) trait KeyPart {
    fn feed(&self, into: &mut Fingerprint);

    fn key(&self) -> u64 {
        let mut into = Fingerprint::default();
        self.feed(&mut into);
        into.finish()
    }
}

impl<T: KeyPart> KeyPart for Option<T> {
    fn feed(&self, into: &mut Fingerprint) {
        into.flag(self.is_some());
        if let Some(value) = self {
            value.feed(into);
        }
    }
}

impl KeyPart for Offset {
    fn feed(&self, into: &mut Fingerprint) {
        into.number(self.0);
    }
}

impl KeyPart for PartitionId {
    fn feed(&self, into: &mut Fingerprint) {
        into.bytes(self.topic.as_str().as_bytes());
        into.number(self.index);
    }
}

impl KeyPart for RecordId {
    fn feed(&self, into: &mut Fingerprint) {
        let RecordId { producer, count } = self;
        into.number(producer.0);
        into.number(*count);
    }
}

impl KeyPart for Endpoint {
    fn feed(&self, into: &mut Fingerprint) {
        let (kind, number) = match self {
            Endpoint::Broker(id) => (1, id.0),
            Endpoint::Producer(id) => (2, id.0),
            Endpoint::Consumer(id) => (3, id.0),
            Endpoint::Controller(id) => (4, id.0),
        };
        into.word(kind);
        into.number(number);
    }
}

impl KeyPart for ProducerIdAndEpoch {
    fn feed(&self, into: &mut Fingerprint) {
        into.number(self.id.0);
        into.number(self.epoch.0);
    }
}

impl KeyPart for Verification {
    fn feed(&self, into: &mut Fingerprint) {
        into.number(self.epoch.0);
        into.number(self.lowest_sequence);
    }
}

impl KeyPart for TransactionRequest {
    fn feed(&self, into: &mut Fingerprint) {
        match self {
            TransactionRequest::InitProducerId(init) => init.expected.feed(into),
            TransactionRequest::AddPartitions { producer, partitions, .. } => {
                producer.feed(into);
                partitions.iter().for_each(|partition| partition.feed(into));
            }
            TransactionRequest::VerifyPartition { producer, partition } => {
                producer.feed(into);
                partition.feed(into);
            }
            TransactionRequest::EndTxn(end) => {
                end.producer.feed(into);
                into.flag(end.aborts);
            }
        }
    }
}

impl KeyPart for TxnOffsets {
    fn feed(&self, into: &mut Fingerprint) {
        self.producer.feed(into);
        into.number(self.consumer.0);
        into.number(self.who.as_ref().map_or(-1, |who| who.generation));
        for (partition, offset) in &self.offsets {
            partition.feed(into);
            offset.feed(into);
        }
    }
}

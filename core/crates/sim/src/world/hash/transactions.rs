//! Transactions, as far as a world has any.

use crate::fingerprint::{Fingerprint, Fingerprinted};
use crate::ids::ProducerIdAndEpoch;
use crate::rules::verification::Verification;
use crate::state::{Body, CoordinatedTransaction, HeldBatch, Transacting, TransactionAsk, TxnOffsets};
use crate::transactions::{TransactionError, TransactionRequest};

impl Fingerprinted for TransactionError {
    fn feed(&self, into: &mut Fingerprint) {
        into.bytes(self.name().as_bytes());
    }
}

impl Fingerprinted for ProducerIdAndEpoch {
    fn feed(&self, into: &mut Fingerprint) {
        into.number(self.id.0);
        into.number(self.epoch.0);
    }
}

impl Fingerprinted for TransactionRequest {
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

impl Fingerprinted for TxnOffsets {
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

impl Fingerprinted for Transacting {
    fn feed(&self, into: &mut Fingerprint) {
        let Transacting { client, requests, asking, ends } = self;
        client.identity().feed(into);
        into.number(client.step_number());
        for ask in requests {
            match ask {
                TransactionAsk::Transaction(said) => said.feed(into),
                TransactionAsk::Offsets(said) => said.feed(into),
            }
        }
        asking.feed(into);
        into.number(ends.map_or(-1, i32::from));
    }
}

impl Fingerprinted for CoordinatedTransaction {
    fn feed(&self, into: &mut Fingerprint) {
        let CoordinatedTransaction { transaction, awaits, marker: _, markers, unwritten } = self;
        into.bytes(&transaction.metadata().value());
        awaits.feed(into);
        for (partition, asking) in markers {
            partition.feed(into);
            asking.feed(into);
        }
        into.number(unwritten.as_ref().map_or(-1, |(at, _)| at.0));
    }
}

impl Fingerprinted for HeldBatch {
    fn feed(&self, into: &mut Fingerprint) {
        self.produced.request.feed(into);
        self.produced.batch.feed(into);
        into.flag(self.is_guarded);
    }
}

impl Fingerprinted for Verification {
    fn feed(&self, into: &mut Fingerprint) {
        into.number(self.epoch.0);
        into.number(self.lowest_sequence);
    }
}

impl Body {
    pub(super) fn feed_in_transactions(&self, into: &mut Fingerprint) {
        match self {
            Body::Transaction { id, said } => {
                into.number(id.0);
                said.feed(into);
            }
            Body::TransactionResponse { answer, .. } => match answer {
                Ok(identity) => identity.unwrap_or_default().feed(into),
                Err(error) => error.feed(into),
            },
            Body::WriteTxnMarkers { id, marker, coordinator_epoch } => {
                into.number(id.0);
                marker.producer.feed(into);
                into.flag(marker.aborts);
                into.number(*coordinator_epoch);
            }
            Body::WriteTxnMarkersResponse { answer, .. } => into.flag(answer.is_ok()),
            Body::TxnOffsetCommit { said, .. } => said.feed(into),
            Body::TxnOffsetCommitResponse { answer, .. } => {
                into.number(answer.map_or_else(|error| -i64::from(error.code()), |()| 0));
            }
            // All others are fed elsewhere.
            _ => {}
        }
    }
}

//! Runs the programs around simulated clients. They only make the calls that a script could make.

mod database;
mod handler;
mod inputs;
mod manual;
mod restore;
mod task;
mod topics;
mod workers;

use crate::application::{ApplicationRefusal, Database, DatabaseName, Handler, OutageKind, Phase, Row, ServiceState};
use crate::bytes::Record;
use crate::command::{Keys, Polls, RecordTemplate, Timestamp, Values};
use crate::event::{ClusterEvent, EventKind, Refusal};
use crate::ids::{ConsumerIndex, GroupId, Offset, PartitionId, ProducerIndex, RecordId, Tick};
use crate::state::{BlockingCall, Call, CommitKind, Destination, Process, SendCall};
use crate::world::{Acting, World};
use litemap::LiteMap;
use rpds::RedBlackTreeMapSync;
use std::sync::Arc;

/// What outlives every client's process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Stores {
    pub databases: LiteMap<DatabaseName, Database>,
    /// The origin of each record that a handler or a relay sent.
    pub origins: RedBlackTreeMapSync<RecordId, RecordId>,
    /// How often each record in a retry topic has been sent there. It stands for a header.
    pub deferrals: RedBlackTreeMapSync<RecordId, u32>,
    pub services: LiteMap<DatabaseName, ServiceState>,
    /// The records that have advanced a group's stream time. It stands for the metadata of committed offsets.
    pub stream_times: RedBlackTreeMapSync<(GroupId, PartitionId, Offset), Tick>,
}

impl World {
    pub(super) fn handler(&self, id: ConsumerIndex) -> Option<&Handler> {
        self.consumers.get(&id)?.handler()
    }

    #[must_use]
    pub fn databases(&self) -> &LiteMap<DatabaseName, Database> {
        &self.stores.databases
    }

    /// The services that handlers call.
    #[must_use]
    pub fn services(&self) -> &LiteMap<DatabaseName, ServiceState> {
        &self.stores.services
    }

    /// The record that this one was made from, through any number of handlers and relays.
    #[must_use]
    pub fn origin_of(&self, record: RecordId) -> RecordId {
        self.stores.origins.get(&record).copied().unwrap_or(record)
    }

    /// A stored record, as a handler sees it.
    pub(super) fn row_of(&self, id: RecordId, record: &Record) -> Row {
        let text = |bytes: Option<&[u8]>| bytes.map(|bytes| String::from_utf8_lossy(bytes).into_owned());
        Row { origin: self.origin_of(id), key: text(record.key.as_deref()), value: text(record.value.as_deref()) }
    }

    /// The call that a consumer's program is waiting in. An idle poll loop doesn't count.
    #[must_use]
    pub fn blocking_call(&self, id: ConsumerIndex) -> Option<&'static str> {
        let consumer = self.consumers.get(&id).filter(|it| it.process() == Process::Up)?;
        let producer = self.handler_producer(id);
        Some(match producer.and_then(|it| it.transacting.as_ref()?.blocking_call()) {
            Some(BlockingCall::InitTransactions) => "initTransactions()",
            Some(BlockingCall::Commit) => "commitTransaction()",
            Some(BlockingCall::Abort) => "abortTransaction()",
            Some(BlockingCall::SendOffsets) => "sendOffsets()",
            None if producer.is_some_and(|it| it.blocked_send().is_some()) => "send()",
            None if consumer.handler().is_some_and(|it| it.phase == Phase::Flushing) => "flush()",
            None if consumer.commits.pending.iter().any(|it| it.kind == CommitKind::Sync) => "commitSync()",
            None if consumer.settings.polls == Polls::ByHand && !consumer.fetcher.in_flight.is_empty() => "poll()",
            None => return None,
        })
    }

    /// The consumer whose handler writes with this producer.
    #[must_use]
    pub fn handler_with(&self, producer: ProducerIndex) -> Option<ConsumerIndex> {
        let mut consumers = self.consumers.values();
        consumers.find(|it| it.handler().is_some_and(|it| it.settings.producer == Some(producer))).map(|it| it.id)
    }
}

impl Acting<'_> {
    /// The `service` command.
    pub(super) fn set_outage(
        &mut self,
        service: DatabaseName,
        outage: Option<OutageKind>,
        ms: Option<u32>,
    ) -> Result<(), Refusal> {
        if !self.world.services().contains_key(&service) {
            return Err(ApplicationRefusal::NoSuchService(service).into());
        }
        self.emit(EventKind::Cluster(ClusterEvent::ServiceSet { service, outage, ms }));
        Ok(())
    }

    /// The callers have checked that the producer can send.
    fn send_row(&mut self, producer: ProducerIndex, to: Destination, row: Row, timestamp: Option<Tick>) {
        let records = RecordTemplate {
            keys: Keys::Fixed(row.key),
            values: Values::Fixed(row.value),
            timestamp: timestamp.map(Timestamp::At),
        };
        let records = Arc::new(records);
        let result = self.call_producer(producer, Call::Send(SendCall { to, records, count: 1 }));
        debug_assert_eq!(result, Ok(()));
    }
}

impl From<ApplicationRefusal> for Refusal {
    fn from(refusal: ApplicationRefusal) -> Self {
        Refusal::Application(refusal)
    }
}

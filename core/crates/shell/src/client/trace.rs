//! What a console client is reading or writing, judging by its requests.

use super::config::Config;
use crate::process::Process;
use crate::terminal::ClientTrace;
use kafka_lab_model::ids::{BrokerId, PartitionId, TopicName};
use kafka_lab_picture::external::ClientState;
use kafka_lab_sim::client::{NodeId, Request, Response, TopicPartition, TopicRef};
use std::cell::RefCell;
use std::rc::Rc;

fn broker_id(process: &Process, node: NodeId) -> Option<BrokerId> {
    process.host.gateway.borrow().nodes().find(|(_, id)| *id == node).map(|(broker, _)| broker)
}

fn partition_id(_index: usize, partition: &TopicPartition) -> Option<PartitionId> {
    let TopicRef::Name(name) = &partition.topic else { return None };
    Some(PartitionId { topic: TopicName::handle(name)?, index: partition.partition.try_into().ok()? })
}

impl ClientTrace {
    /// The terminal lists a producer or consumer for as long as the result lives.
    pub(crate) fn register(process: &Process, config: &Config) -> Rc<Self> {
        let state = ClientState { is_producer: config.role == "Producer", ..ClientState::default() };
        let trace = Rc::new(ClientTrace { state: RefCell::new(Rc::new(state)), deliveries: RefCell::default() });
        let mut clients = process.terminal.clients.borrow_mut();
        clients.retain(|client| client.strong_count() > 0);
        clients.extend(matches!(config.role, "Producer" | "Consumer" | "ShareConsumer").then(|| Rc::downgrade(&trace)));
        trace
    }

    pub(crate) fn on_request(&self, process: &Process, node: NodeId, request: &Request) {
        let Some(broker) = broker_id(process, node) else { return };
        Rc::make_mut(&mut self.state.borrow_mut()).observe(broker, request, &partition_id);
    }

    pub(crate) fn on_response(&self, process: &Process, node: NodeId, request: &Request, response: &Response) {
        let Some(broker) = broker_id(process, node) else { return };
        let deliveries = Rc::make_mut(&mut self.state.borrow_mut()).receive(broker, request, response, &partition_id);
        self.deliveries.borrow_mut().extend(deliveries.into_iter().map(|it| (it.partition, it)));
    }
}

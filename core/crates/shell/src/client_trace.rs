//! What a console client is reading or writing, judging by its requests.

use crate::client::config::Config;
use crate::process::Process;
use kafka_lab_model::ids::{BrokerId, PartitionId, TopicName};
use kafka_lab_sim::client::{NodeId, Request, Response, TopicPartition, TopicRef};
use kafka_lab_view::cluster::KeyHash;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

const KEYS_MAX: usize = 3;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ClientState {
    pub is_producer: bool,
    pub group: Option<String>,
    pub is_joining: bool,
    pub leaders: BTreeMap<PartitionId, BrokerId>,
}

/// One partition's records in a fetch response.
#[derive(Clone, Debug)]
pub(crate) struct Delivery {
    pub partition: PartitionId,
    pub broker: BrokerId,
    pub offsets: Range<i64>,
    pub keys: Vec<Option<KeyHash>>,
}

pub(crate) struct ClientTrace {
    pub state: RefCell<Rc<ClientState>>,
    /// Only the latest of each partition, because nobody may be taking them.
    pub deliveries: RefCell<BTreeMap<PartitionId, Delivery>>,
}

fn partition_id(partition: &TopicPartition) -> Option<PartitionId> {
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
        clients.extend(matches!(config.role, "Producer" | "Consumer").then(|| Rc::downgrade(&trace)));
        trace
    }

    pub(crate) fn on_request(&self, process: &Process, node: NodeId, request: &Request) {
        let Some((broker, _)) = process.host.gateway.borrow().nodes().find(|(_, id)| *id == node) else { return };
        let on_broker = |partition: &TopicPartition| Some((partition_id(partition)?, broker));
        let mut shared = self.state.borrow_mut();
        let state = Rc::make_mut(&mut shared);
        match request {
            Request::Produce(it) => state.leaders.extend(it.partitions.iter().filter_map(|it| on_broker(&it.0))),
            Request::Fetch(it) => state.leaders.extend(it.partitions.iter().filter_map(|it| on_broker(&it.0))),
            Request::JoinGroup(it) => {
                (state.group, state.is_joining) = (Some(it.member.group_id.clone()), true);
                state.leaders.clear();
            }
            Request::SyncGroup(_) => state.is_joining = false,
            Request::ConsumerGroupHeartbeat(it) => {
                state.group = Some(it.member.group_id.clone());
                if let Some(owned) = &it.owned_partitions {
                    state.leaders.retain(|id, _| owned.iter().any(|it| it.partition == i32::from(id.index)));
                }
            }
            _ => {}
        }
    }

    pub(crate) fn on_response(&self, request: &Request, response: &Response) {
        let (Request::Fetch(request), Response::Fetch(results)) = (request, response) else { return };
        let deliveries = request.partitions.iter().zip(results).filter_map(|((name, from), result)| {
            let (partition, batches) = (partition_id(name)?, &result.as_ref().ok()?.batches);
            let last = batches.iter().map(|it| it.decoded()).rfind(|it| !it.attributes.is_control())?;
            let keys = last.records.iter().rev().take(KEYS_MAX).map(|it| it.key.as_deref().map(KeyHash::new)).collect();
            let offsets = from.fetch_offset.0..last.records.last()?.offset.0 + 1;
            let broker = *self.state.borrow().leaders.get(&partition)?;
            Some((partition, Delivery { partition, broker, offsets, keys }))
        });
        self.deliveries.borrow_mut().extend(deliveries);
    }
}

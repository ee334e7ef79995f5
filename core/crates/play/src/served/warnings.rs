//! Where the lab treats a real client otherwise than Kafka would, and the client may not be told why.

use crate::event::{Event, EventKind, ProducerEvent};
use crate::narration::printable::printable;
use crate::words::story;
use kafka_lab_sim::client::admin::{AdminRequest, AdminResponse, AdminResult, ConfigResource};
use kafka_lab_sim::client::{ErrorCode, OVERFLOW_CLIENT_ID, Request, Response};
use kafka_lab_sim::event::ConnectionEventKind;
use kafka_lab_sim::features::FaultEvent;

/// Each is worded so that it repeats for the same cause.
#[must_use]
pub fn warnings(event: &Event) -> Vec<String> {
    let kind = match &event.kind {
        EventKind::Producer(_, ProducerEvent::External(event)) => &event.kind,
        EventKind::Fault(FaultEvent::Overflowed { .. }) => {
            return vec![story(event).to_string()];
        }
        _ => return Vec::new(),
    };
    match kind {
        ConnectionEventKind::NameBound { name, .. } if name == OVERFLOW_CLIENT_ID => {
            vec![format!("too many client ids are connected, so further ones count as `{name}`, also in fault rules")]
        }
        ConnectionEventKind::AutoCreationRefused(reason) => vec![format!("didn't create a topic on demand: {reason}")],
        ConnectionEventKind::RequestSent { envelope, .. } if let Request::Admin(_, request) = &*envelope.request => {
            let ignored = settings(request).into_iter().filter(|(resource, name)| !resource.simulates(name));
            ignored.map(|(_, name)| format!("a client set `{}`, which has no effect here", printable(name))).collect()
        }
        ConnectionEventKind::ResponseReceived(envelope) => {
            let reason = policy_violation(&envelope.response);
            reason
                .map(|reason| format!("refused a client's {}: {reason}", envelope.api_key.name()))
                .into_iter()
                .collect()
        }
        _ => Vec::new(),
    }
}

/// The settings that a request changes.
fn settings(request: &AdminRequest) -> Vec<(ConfigResource, &str)> {
    fn names<T>(resource: ConfigResource, all: &[(String, T)]) -> impl Iterator<Item = (ConfigResource, &str)> {
        all.iter().map(move |(name, _)| (resource.clone(), name.as_str()))
    }
    match request {
        AdminRequest::CreateTopics(it) if !it.validate_only => {
            it.topics.iter().flat_map(|it| names(ConfigResource::Topic(it.name.clone()), &it.configs)).collect()
        }
        AdminRequest::AlterConfigs(it) if !it.validate_only => {
            it.resources.iter().flat_map(|(resource, all)| names(resource.clone(), all)).collect()
        }
        AdminRequest::IncrementalAlterConfigs(it) if !it.validate_only => {
            it.resources.iter().flat_map(|(resource, all)| names(resource.clone(), all)).collect()
        }
        _ => Vec::new(),
    }
}

/// The lab's limits are reported as `POLICY_VIOLATION`, with a message that most responses have no field for.
fn policy_violation(response: &Response) -> Option<&str> {
    fn first<'a, T: 'a>(results: impl IntoIterator<Item = &'a AdminResult<T>>) -> Option<&'a str> {
        let errors = results.into_iter().filter_map(|result| result.as_ref().err());
        errors.filter(|it| it.error == ErrorCode::PolicyViolation).find_map(|it| it.message.as_deref())
    }
    let Response::Admin { result, .. } = response else {
        return response.first_error().filter(|it| it.error == ErrorCode::PolicyViolation)?.message;
    };
    match &**result {
        Ok(AdminResponse::CreateTopics(results)) => first(results),
        Ok(AdminResponse::CreatePartitions(results)) => first(results),
        Ok(AdminResponse::DeleteTopics(topics)) => first(topics.iter().map(|topic| &topic.result)),
        other => first([other]),
    }
}

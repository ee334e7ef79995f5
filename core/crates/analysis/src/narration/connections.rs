//! Sentences about an external client's connections.

use super::names::broker;
use super::{Noun, Sentence};
use kafka_lab_sim::client::CloseReason;
use kafka_lab_sim::event::{ConnectionEvent, ConnectionEventKind as Kind};

pub(super) fn sentence(client: Sentence, event: &ConnectionEvent) -> Option<Sentence> {
    let (before, after) = match &event.kind {
        Kind::NameBound { name, .. } => {
            return Some(Sentence::new().say("a client uses the name ").noun(Noun::Data, name).say("."));
        }
        Kind::Opened => (" connects to ".into(), "."),
        Kind::RequestSent { envelope, .. } => (format!(" sends {:?} to ", envelope.request.api_key()), "."),
        Kind::RequestRead(api_key) => (format!("'s {api_key:?} request reaches "), "."),
        Kind::ConfigsChanged(_) => (" changes settings through ".into(), "."),
        Kind::FetchRescheduled { .. } => (" updates a replication quota through ".into(), "."),
        Kind::OffsetDeleted { .. } => (" deletes a committed offset at ".into(), "."),
        Kind::RequestValidated(..) | Kind::RequestDelayed(_) => ("'s request is being handled by ".into(), "."),
        Kind::AutoCreationRefused(_) => (" asks ".into(), " for a topic that the lab has no room for."),
        Kind::ProducerIdIssued(id) => (format!(" is given producer id {id} by "), "."),
        Kind::RequestCompleted { .. } => ("'s request is completed by ".into(), "."),
        Kind::ResponseReceived(envelope) => {
            let received =
                client.say(format!(" gets its {:?} response from ", envelope.api_key)).span(broker(event.broker));
            let Some(error) = envelope.response.first_error() else { return Some(received.say(".")) };
            let detail = error.message.map_or_else(|| ".".into(), |message| format!(" ({message})."));
            return Some(received.say(": ").noun(Noun::Danger, error.error.name()).say(detail));
        }
        Kind::MessageLost { .. } => ("'s connection to ".into(), " loses a message."),
        Kind::ClosedByClient => (" starts closing its connection to ".into(), "."),
        Kind::Closed(CloseReason::ByClient) => (" disconnects from ".into(), "."),
        Kind::Closed(CloseReason::ProduceFailed) => {
            (" is disconnected by ".into(), ", because a produce with acks=0 has failed.")
        }
        Kind::Closed(_) => (" loses its connection to ".into(), "."),
    };
    Some(client.say(before).span(broker(event.broker)).say(after))
}
